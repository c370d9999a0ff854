#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include <sys/types.h>

namespace parley {

/// Reads or writes several sockets with one system call, through io_uring. No call blocks, and
/// nothing is in flight when it returns. Without io_uring it makes one plain call for each socket.
/// For one thread.
class socket_batch {
public:
  /// A batch has each socket at most once.
  struct transfer {
    int socket = -1;
    std::span<char> bytes{};
    ssize_t result = 0; ///< The number of bytes, or a negated errno.
  };

  /// Returns false if io_uring is missing or forbidden, even by a seccomp filter that kills.
  static bool can_use_io_uring();

  socket_batch();
  ~socket_batch();

  /// Requires can_use_io_uring(). If the ring fails, now or later, that is logged and plain calls
  /// replace it.
  void use_io_uring();

  /// The best size of a batch: the maximum of io_uring, or 1 for plain calls.
  size_t capacity() const noexcept;

  void receive(std::span<transfer> batch);
  void send(std::span<transfer> batch);

private:
  enum class direction : uint8_t { in, out };
  class ring;

  void run(direction way, std::span<transfer> batch);

  std::unique_ptr<ring> ring_;
};

} // namespace parley
