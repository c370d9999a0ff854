#pragma once

#include "actors/threads/held_wakeups.hpp"

#include <caf/detail/private_thread.hpp>
#include <caf/execution_unit.hpp>
#include <caf/intrusive/inbox_result.hpp>
#include <caf/logger.hpp>
#include <caf/mailbox_element.hpp>

#include <utility>

namespace parley {

/// Any base of actors, fitted to Parley's threads: a sender may hold back the wake-up of a detached
/// actor, as it does that of a worker.
template <class Base>
class scheduled : public Base {
public:
  using Base::Base;
  using Base::enqueue;

  void enqueue(caf::mailbox_element_ptr what, caf::execution_unit* on) override {
    if (this->getf(Base::is_detached_flag) && !what->mid.is_request())
      enqueue_for_own_thread(std::move(what));
    else
      Base::enqueue(std::move(what), on);
  }

  /// CAF's log is compiled out, but a thread that has a logger still tells it of every actor that
  /// it runs or sends to, under a lock that all threads share.
  void initialize() override {
    caf::logger::set_current_actor_system(nullptr);
    Base::initialize();
  }

private:
  void enqueue_for_own_thread(caf::mailbox_element_ptr what) {
    if (this->mailbox().push_back(std::move(what))
        != caf::intrusive::inbox_result::unblocked_reader)
      return;
    intrusive_ptr_add_ref(this->ctrl()); // Its thread releases it.
    held_wakeups::wake(this, [thread = this->private_thread_] { thread->resume(); });
  }
};

} // namespace parley
