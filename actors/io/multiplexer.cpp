#include "actors/io/multiplexer.hpp"

#include "actors/io/connection.hpp"
#include "actors/log.hpp"
#include "actors/threads/held_wakeups.hpp"
#include "actors/threads/loop_runner.hpp"
#include "actors/threads/stalls.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/storms.hpp"

#include <caf/io/doorman.hpp>
#include <caf/io/network/acceptor.hpp>

#include <algorithm>
#include <cerrno>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

namespace parley {

namespace {

/// Accepts. Without a file for the next connection the loop would be told of it again and again:
/// it is taken all the same, with one that is kept for that, and closed.
class acceptance {
public:
  ~acceptance() {
    ::close(spare_);
  }

  /// Returns true if the last call of try_accept got a connection.
  bool has_accepted() const noexcept {
    return has_accepted_;
  }

  bool try_accept(int& result, int listening) {
    result = ::accept4(listening, nullptr, nullptr, SOCK_CLOEXEC);
    if (result == -1 && (errno == EMFILE || errno == ENFILE)) {
      ::close(spare_);
      ::close(::accept(listening, nullptr, nullptr));
      spare_ = any_file();
    }
    has_accepted_ = result != -1;
    return has_accepted_;
  }

private:
  static int any_file() {
    return ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  }

  int spare_ = any_file();
  bool has_accepted_ = false;
};

/// CAF's own acceptor takes one connection in each round.
class batch_acceptor final : public net::acceptor {
public:
  using acceptor::acceptor;

  void handle_event(net::operation what) override {
    size_t count = 0;
    do
      handle_event_impl(what, policy_);
    while (policy_.has_accepted() && ++count < limits::accepts_per_round);
  }

private:
  acceptance policy_;
};

} // namespace

/// Takes connections, which begin with a handshake where there is a certificate.
class multiplexer::entrance final : public caf::io::doorman {
public:
  entrance(multiplexer& loop, native_socket fd)
      : doorman(net::accept_hdl_from_socket(fd)), loop_(loop), acceptor_(loop, fd) {
    // nop
  }

  bool new_connection() override {
    if (detached())
      return false;
    auto certificate = loop_.certificate_of(acceptor_.fd());
    auto made = caf::make_counted<connection>(
      loop_, acceptor_.accepted_socket(),
      certificate ? std::make_unique<core::tls>(std::move(certificate)) : nullptr);
    auto handle = made->hdl();
    parent()->add_scribe(std::move(made));
    return doorman::new_connection(&loop_, handle);
  }

  void launch() override {
    acceptor_.start(this);
  }

  void add_to_loop() override {
    acceptor_.activate(this);
  }

  void remove_from_loop() override {
    acceptor_.passivate();
  }

  void graceful_shutdown() override {
    acceptor_.graceful_shutdown();
    detach(&loop_, false);
  }

  std::string addr() const override {
    auto known = net::local_addr_of_fd(acceptor_.fd());
    return known ? *known : std::string{};
  }

  uint16_t port() const override {
    auto known = net::local_port_of_fd(acceptor_.fd());
    return known ? *known : uint16_t{0};
  }

private:
  multiplexer& loop_;
  batch_acceptor acceptor_;
};

/// Ends the loop's wait for sockets.
class multiplexer::timer final : public net::event_handler {
public:
  explicit timer(multiplexer& loop)
      : event_handler(loop, ::timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC)) {
    // nop
  }

  void ring_at(std::chrono::steady_clock::time_point when) {
    if (std::exchange(rings_at_, when) == when)
      return;
    constexpr long second = 1'000'000'000;
    auto ns = std::chrono::nanoseconds{when.time_since_epoch()}.count();
    itimerspec at{{}, {ns / second, ns % second}};
    ::timerfd_settime(fd(), TFD_TIMER_ABSTIME, &at, nullptr);
    activate();
  }

  void handle_event(net::operation) override {
    passivate();
  }

  void removed_from_loop(net::operation) override {
    // nop
  }

  void graceful_shutdown() override {
    // nop
  }

private:
  std::chrono::steady_clock::time_point rings_at_{};
};

multiplexer::multiplexer(caf::actor_system* system)
    : default_multiplexer(system), timer_(std::make_unique<timer>(*this)),
      arrived_(limits::session_read_bytes) {
  // nop
}

multiplexer::~multiplexer() = default;

void multiplexer::serve_tls(native_socket listening,
                            std::shared_ptr<core::tls_context> certificate) {
  std::lock_guard lock{mutex_};
  certificates_[listening] = std::move(certificate);
}

void multiplexer::serve_nodes(node_certificate certificate) {
  between_nodes_ = std::move(certificate);
}

std::shared_ptr<core::tls_context> multiplexer::certificate_of(native_socket listening) const {
  if (between_nodes_)
    return between_nodes_();
  std::lock_guard lock{mutex_};
  auto known = certificates_.find(listening);
  return known == certificates_.end() ? nullptr : known->second;
}

/// Strangers shall not fill the log.
void multiplexer::log_refused(const std::string& peer, const std::string& why) {
  ++refused_;
  auto now = std::chrono::steady_clock::now();
  if (now < log_refused_at_)
    return;
  log_refused_at_ = now + limits::log_refused_every;
  log::info("event=tls-refused count={} peer={} reason={}", std::exchange(refused_, 0), peer, why);
}

caf::io::scribe_ptr multiplexer::new_scribe(native_socket fd) {
  auto certificate = between_nodes_ ? between_nodes_() : nullptr;
  return caf::make_counted<connection>(
    *this, fd, certificate ? core::tls::to_node(std::move(certificate)) : nullptr);
}

caf::io::doorman_ptr multiplexer::new_doorman(native_socket fd) {
  return caf::make_counted<entrance>(*this, fd);
}

void multiplexer::run_actors_of(scheduler& engine) {
  post([this, &engine] { runner_ = std::make_unique<loop_runner>(*this, engine); });
}

void multiplexer::use_io_uring() {
  post([this] {
    sockets_.use_io_uring();
    arrived_.resize(limits::batch_read_bytes);
  });
}

void multiplexer::run() {
  held_wakeups held;
  while (has_work()) {
    auto blocks = may_block();
    if (blocks)
      poll_once(true);
    auto began = step_clock::now();
    if (!blocks)
      poll_once(false);
    read_all();
    admit_and_end_some();
    write_what_was_flushed();
    turned_at_ = std::chrono::steady_clock::now();
    write_slow_output();
    if (runner_)
      runner_->take_turn(reads_);
    held.release();
    auto ended = std::max<step_clock::time>(turned_at_.time_since_epoch(), step_clock::last());
    if (is_stall(began, ended)) [[unlikely]]
      record_slow_turn(began, ended);
  }
  slow_output_ = {};
  runner_.reset();
}

/// Names the longer part of the turn.
void multiplexer::record_slow_turn(step_clock::time began, step_clock::time ended) const {
  auto middle = turned_at_.time_since_epoch();
  record_stall({.what = core::stall::kind::turn,
                .actor = "io_loop",
                .of = between_nodes_ ? "nodes"
                      : runner_      ? "clients"
                                     : "operators",
                .work = ended - middle > middle - began ? "actors" : "sockets"},
               began, ended);
}

bool multiplexer::has_work() const {
  size_t bells = runner_ ? 1 : 0;
  return num_socket_handlers() > bells || !came_.empty() || !ended_.empty();
}

bool multiplexer::may_block() {
  return !std::exchange(posted_, false) && slow_output_.empty()
         && (!runner_ || runner_->fall_asleep());
}

void multiplexer::exec_later(caf::resumable* job) {
  if (std::this_thread::get_id() != thread_id()) {
    held_wakeups::wake(job, [this, job] { default_multiplexer::exec_later(job); });
  } else {
    posted_ = true;
    default_multiplexer::exec_later(job);
  }
}

void multiplexer::read_all() {
  reads_ = readable_.size();
  if (readable_.empty())
    return;
  for (std::span rest{readable_}; !rest.empty();) {
    auto count = std::min(rest.size(), sockets_.capacity());
    auto share = arrived_.size() / count;
    incoming_.clear();
    for (size_t i = 0; i < count; ++i)
      incoming_.push_back(rest[i]->begin_read(std::span{arrived_}.subspan(i * share, share)));
    sockets_.receive(incoming_);
    for (size_t i = 0; i < count; ++i)
      rest[i]->end_read(incoming_[i]);
    rest = rest.subspan(count);
  }
  handle_internal_events();
  readable_.clear();
}

void multiplexer::admit_and_end_some() {
  if (came_.empty() && ended_.empty())
    return;
  auto now = std::chrono::steady_clock::now();
  if (std::exchange(spoken_, false))
    quiet_at_ = now + limits::quiet_after;
  if (now >= change_at_) {
    change_at_ = now + limits::connections_change_every;
    auto most = now < quiet_at_ ? limits::connections_changed_beside : limits::connections_changed;
    admit(most, now);
    for (size_t i = 0; i < most && !ended_.empty(); ++i) {
      auto next = std::move(ended_.front());
      ended_.pop_front();
      next->fail();
    }
  }
  if (!came_.empty() || !ended_.empty())
    timer_->ring_at(change_at_);
  handle_internal_events();
}

/// Handshakes get all the time that established connections leave. If those have more to read than
/// a round takes, they get half of it.
void multiplexer::admit(size_t most, std::chrono::steady_clock::time_point now) {
  if (came_.empty() || (reads_ >= limits::busy_round_reads && now < yields_until_))
    return;
  // Newest first never reaches these, and they count against the limits of connections.
  for (size_t i = 0; i < limits::accepts_per_round; ++i)
    if (came_.is_overloaded(now) && came_.oldest()->is_abandoned())
      came_.take_oldest()->begin();
    else
      break;
  auto began = std::chrono::steady_clock::now();
  now = began;
  for (; most != 0 && !came_.empty() && now < began + limits::handshake_time_per_round; --most) {
    came_.take_next(now)->begin();
    now = std::chrono::steady_clock::now();
  }
  yields_until_ = now + (now - began);
}

void multiplexer::write_what_was_flushed() {
  if (flushed_.empty())
    return;
  while (!flushed_.empty())
    write_oldest();
  handle_internal_events(); // Who is to wait for what, before the loop sleeps.
}

void multiplexer::write_oldest() {
  for (size_t i = 0; i < sockets_.capacity() && !flushed_.empty(); ++i, flushed_.pop_front()) {
    auto& oldest = flushed_.front();
    if (!oldest->is_flushed()) // It was written at once, and may be in the queue twice.
      continue;
    if (auto x = oldest->begin_write(); !x.bytes.empty()) {
      outgoing_.push_back(x);
      writers_.push_back(std::move(oldest));
    }
  }
  sockets_.send(outgoing_);
  for (size_t i = 0; i < writers_.size(); ++i)
    writers_[i]->end_write(outgoing_[i].result);
  outgoing_.clear();
  writers_.clear();
}

void multiplexer::write_slow_output() {
  if (slow_output_.empty()
      || !slow_output_.write_some(turned_at_, {reads_, runner_ && runner_->makes_slow_output()}))
    return;
  write_what_was_flushed();
  handle_internal_events();
}

} // namespace parley
