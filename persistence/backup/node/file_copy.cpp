#include "persistence/backup/node/file_copy.hpp"

#include "schema/identity.hpp"
#include "schema/limits/files.hpp"

#include <algorithm>

#include <fcntl.h>
#include <sys/stat.h>

namespace parley {

file_copy::file_copy(const std::filesystem::path& from, const std::filesystem::path& to,
                     uint64_t size)
    : from_(from), to_(to), size_(size) {
  // nop
}

bool file_copy::step(status& result) {
  result = go_on();
  return !result.ok() || at_ == size_;
}

status file_copy::go_on() {
  if (!source_)
    source_ = open_file{from_, O_RDONLY};
  if (!source_)
    return source_.failure("open");
  if (!to_.empty() && !copy_) {
    copy_ = open_file{to_, O_RDWR | O_CREAT | O_EXCL};
    if (!copy_)
      return copy_.failure("make");
  }
  auto wanted = std::min<uint64_t>(limits::file_step_bytes, size_ - at_);
  if (auto read = source_.read(at_, wanted, bytes_); !read.ok())
    return read;
  if (bytes_.size() != wanted)
    return {ec::file_damaged, from_.string() + " is cut short"};
  hash_.feed(bytes_);
  if (copy_) {
    if (auto written = copy_.write(at_, bytes_); !written.ok())
      return written;
    copy_.sync_soon(at_, wanted); // Or the sync at the end would keep others waiting.
  }
  at_ += wanted;
  return at_ == size_ && copy_ ? finish() : status{};
}

status file_copy::finish() {
  struct stat info{};
  if (::stat(from_.c_str(), &info) != 0)
    return source_.failure("look at");
  timespec both[] = {info.st_atim, info.st_mtim};
  if (::utimensat(AT_FDCWD, to_.c_str(), both, 0) != 0)
    return copy_.failure("set the time of");
  return {};
}

std::string file_copy::sum() {
  return to_hex(hash_.finish());
}

} // namespace parley
