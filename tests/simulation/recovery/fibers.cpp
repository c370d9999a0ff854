#include "tests/simulation/recovery/fibers.hpp"

#include <utility>

namespace parley::simulation {

namespace {

constexpr size_t fiber_stack_bytes = 512 << 10;

/// makecontext(3) cannot pass a pointer.
thread_local fibers* entered_fibers = nullptr;

} // namespace

void fibers::spawn(std::function<void()> body) {
  auto x = fibers_.emplace(
    fibers_.end(),
    fiber{std::move(body), std::make_unique_for_overwrite<char[]>(fiber_stack_bytes)});
  ::getcontext(&x->context);
  x->context.uc_stack = {x->stack.get(), 0, fiber_stack_bytes};
  x->context.uc_link = &scheduler_;
  ::makecontext(&x->context, enter, 0);
  after({}, [this, x] { resume(x); });
}

void fibers::enter() {
  auto& own = *entered_fibers->running_;
  own.body();
  own.has_ended = true;
}

void fibers::resume(std::list<fiber>::iterator x) {
  entered_fibers = this;
  running_ = x;
  ::swapcontext(&scheduler_, &x->context);
  if (x->has_ended)
    fibers_.erase(x);
}

void fibers::sleep(duration time) {
  after(time, [this, x = running_] { resume(x); });
  ::swapcontext(&running_->context, &scheduler_);
}

void fibers::after(duration time, std::function<void()> what) {
  agenda_.plan(now_ + time, std::move(what));
}

void fibers::run_for(duration time) {
  auto end = now_ + time;
  while (!agenda_.empty() && agenda_.next() <= end) {
    now_ = agenda_.next();
    agenda_.take()();
  }
  now_ = end;
}

void fibers::finish() {
  while (!agenda_.empty())
    run_for(agenda_.next() - now_);
}

} // namespace parley::simulation
