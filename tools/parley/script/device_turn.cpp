#include "tools/parley/script/device_turn.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <thread>

namespace parley::chat {

namespace {

constexpr auto poll = std::chrono::milliseconds{5};

/// A token of somebody else's may only be readable; that is enough for a lock.
int open_lock(const std::filesystem::path& file) {
  auto fd = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd >= 0 || errno != ENOENT)
    return fd;
  std::error_code ignored;
  if (std::filesystem::create_directories(file.parent_path(), ignored))
    std::filesystem::permissions(file.parent_path(), std::filesystem::perms::owner_all, ignored);
  return ::open(file.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
}

} // namespace

device_turn::device_turn(const std::filesystem::path& file) : fd_(open_lock(file)) {
  // nop
}

device_turn::~device_turn() {
  if (fd_ >= 0)
    ::close(fd_);
}

bool device_turn::take(std::chrono::duration<double> patience) {
  auto until = std::chrono::steady_clock::now() + patience;
  while (fd_ >= 0 && ::flock(fd_, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK && errno != EINTR)
      return true; // A file system without locks.
    if (std::chrono::steady_clock::now() >= until)
      return false;
    std::this_thread::sleep_for(poll);
  }
  return true;
}

void device_turn::give_up() {
  if (fd_ >= 0)
    ::flock(fd_, LOCK_UN);
}

} // namespace parley::chat
