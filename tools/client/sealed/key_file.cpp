#include "tools/client/sealed/key_file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

namespace parley::sealing {

key_file::descriptor::descriptor(const std::filesystem::path& file, int flags)
    : number(::open(file.c_str(), flags | O_CLOEXEC, 0600)) {
  // nop
}

key_file::descriptor& key_file::descriptor::operator=(descriptor&& other) noexcept {
  std::swap(number, other.number);
  return *this;
}

key_file::descriptor::~descriptor() {
  if (number >= 0)
    ::close(number);
}

key_file::key_file(std::filesystem::path file) : file_(std::move(file)) {
  if (!file_.has_parent_path())
    file_ = "." / file_;
}

status key_file::load(std::optional<bytes>& newer) {
  descriptor in{file_, O_RDONLY};
  if (in.number < 0 && (errno == ENOENT || errno == ENOTDIR)) {
    if (known_.number >= 0)
      newer.emplace();
    known_ = {};
    return {};
  }
  struct stat is = {};
  struct stat was = {};
  if (in.number < 0 || ::fstat(in.number, &is) != 0)
    return failure("read");
  if (::fstat(known_.number, &was) == 0 && was.st_ino == is.st_ino)
    return {};
  bytes all(static_cast<size_t>(is.st_size), '\0');
  if (::read(in.number, all.data(), all.size()) != is.st_size)
    return failure("read");
  newer = std::move(all);
  known_ = std::move(in);
  return {};
}

status key_file::save(view state) {
  auto fresh = file_.string() + ".new";
  ::unlink(fresh.c_str()); // One that is left over may have another mode.
  descriptor out{fresh, O_WRONLY | O_CREAT | O_EXCL};
  if (out.number < 0)
    return failure("write");
  while (!state.empty()) {
    auto written = ::write(out.number, state.data(), state.size());
    if (written <= 0)
      return failure("write");
    state.remove_prefix(static_cast<size_t>(written));
  }
  if (::fsync(out.number) != 0 || ::rename(fresh.c_str(), file_.c_str()) != 0
      || ::fsync(descriptor{file_.parent_path(), O_RDONLY | O_DIRECTORY}.number) != 0)
    return failure("write");
  known_ = std::move(out);
  return {};
}

status key_file::lock() {
  std::error_code ignored;
  if (std::filesystem::create_directories(file_.parent_path(), ignored))
    ::chmod(file_.parent_path().c_str(), 0700);
  descriptor held{file_.string() + ".lock", O_RDWR | O_CREAT};
  if (held.number < 0)
    return failure("lock");
  while (::flock(held.number, LOCK_EX) != 0)
    if (errno != EINTR)
      return failure("lock");
  lock_ = std::move(held);
  return {};
}

void key_file::unlock() noexcept {
  lock_ = {};
}

status key_file::failure(std::string_view verb) const {
  auto why = std::generic_category().message(errno);
  return {ec::storage_failed, "cannot " + std::string{verb} + " " + file_.string() + ": " + why};
}

} // namespace parley::sealing
