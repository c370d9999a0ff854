#include "actors/io/socket_batch.hpp"

#include "actors/log.hpp"
#include "schema/limits/connections.hpp"

#include <array>
#include <cerrno>
#include <string>
#include <system_error>

#include <liburing.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace parley {

namespace {

// With MSG_DONTWAIT the kernel completes an operation during its submission.
constexpr int receive_flags = MSG_DONTWAIT;
constexpr int send_flags = MSG_DONTWAIT | MSG_NOSIGNAL;

/// Failed submissions of one batch, by EINTR or EAGAIN, after which the ring is given up.
constexpr int submit_attempts = 8;

bool succeeds_in_child_process(bool (*probe)()) {
  auto child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_DUMPABLE, 0);
    ::_exit(probe() ? 0 : 1);
  }
  int status = 0;
  return child > 0 && ::waitpid(child, &status, 0) == child && status == 0;
}

} // namespace

class socket_batch::ring {
public:
  ring()
      : error_(-::io_uring_queue_init(limits::sockets_per_batch, &ring_, 0)),
        is_open_(error_ == 0) {
    // nop
  }

  ring(const ring&) = delete;
  ring& operator=(const ring&) = delete;

  ~ring() {
    if (is_open_)
      ::io_uring_queue_exit(&ring_);
  }

  /// Returns how many transfers, from the first on, the kernel has accepted and completed. If that
  /// is not all, the ring must be closed, because it still holds the others.
  size_t run(direction way, std::span<transfer> batch) {
    if (!is_open_)
      return 0;
    for (auto& x : batch) {
      auto entry = ::io_uring_get_sqe(&ring_);
      if (way == direction::in)
        ::io_uring_prep_recv(entry, x.socket, x.bytes.data(), x.bytes.size(), receive_flags);
      else
        ::io_uring_prep_send(entry, x.socket, x.bytes.data(), x.bytes.size(), send_flags);
      ::io_uring_sqe_set_data(entry, &x);
    }
    size_t done = 0;
    for (int failures = 0; done < batch.size() && failures < submit_attempts;) {
      auto submitted = ::io_uring_submit(&ring_); // What it does not take stays in the ring.
      for (int i = 0; i < submitted; ++i, ++done)
        take_completion();
      if (submitted > 0)
        continue;
      ++failures;
      error_ = submitted == 0 ? EAGAIN : -submitted;
      if (error_ != EINTR && error_ != EAGAIN)
        break;
    }
    return done;
  }

  /// Says why run() has not completed its batch.
  std::string failure() const {
    return std::generic_category().message(error_);
  }

  /// Kernels before 5.6 have rings, but no operations on sockets.
  static bool can_send() {
    std::array<int, 2> pair{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair.data()) != 0)
      return false;
    char byte = 0;
    transfer probe{pair[0], {&byte, 1}};
    ring{}.run(direction::out, {&probe, 1});
    for (auto x : pair)
      ::close(x);
    return probe.result == 1;
  }

private:
  void take_completion() {
    io_uring_cqe* done = nullptr;
    while (auto error = -::io_uring_wait_cqe(&ring_, &done))
      if (error != EINTR && error != EAGAIN) // The kernel may still use the buffers.
        throw std::system_error{error, std::generic_category(), "io_uring_wait_cqe"};
    static_cast<transfer*>(::io_uring_cqe_get_data(done))->result = done->res;
    ::io_uring_cqe_seen(&ring_, done);
  }

  io_uring ring_{};
  int error_;
  bool is_open_;
};

bool socket_batch::can_use_io_uring() {
  auto is_filtered = ::prctl(PR_GET_SECCOMP) > 0;
  return is_filtered ? succeeds_in_child_process(ring::can_send) : ring::can_send();
}

socket_batch::socket_batch() = default;
socket_batch::~socket_batch() = default;

void socket_batch::use_io_uring() {
  ring_ = std::make_unique<ring>();
}

size_t socket_batch::capacity() const noexcept {
  return ring_ ? limits::sockets_per_batch : 1;
}

void socket_batch::receive(std::span<transfer> batch) {
  run(direction::in, batch);
}

void socket_batch::send(std::span<transfer> batch) {
  run(direction::out, batch);
}

void socket_batch::run(direction way, std::span<transfer> batch) {
  if (ring_ && batch.size() > 1) { // A single plain call is faster.
    batch = batch.subspan(ring_->run(way, batch));
    if (!batch.empty()) {
      log::warn("event=io-uring-failed text={}", ring_->failure());
      ring_.reset();
    }
  }
  for (auto& x : batch) {
    auto count = way == direction::in
                   ? ::recv(x.socket, x.bytes.data(), x.bytes.size(), receive_flags)
                   : ::send(x.socket, x.bytes.data(), x.bytes.size(), send_flags);
    x.result = count < 0 ? -errno : count;
  }
}

} // namespace parley
