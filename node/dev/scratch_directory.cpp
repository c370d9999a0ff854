#include "node/dev/scratch_directory.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace parley {

namespace {

constexpr std::string_view scratch_prefix = "parley-dev-";

/// Its owner makes this file once it holds the lock of the directory.
constexpr auto scratch_mark = "removed-when-parleyd-has-ended";

int open_scratch(const std::filesystem::path& dir) {
  return ::open(dir.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

void remove_if_abandoned(const std::filesystem::path& dir) {
  std::error_code ignored;
  if (!dir.filename().string().starts_with(scratch_prefix)
      || !std::filesystem::exists(dir / scratch_mark, ignored))
    return;
  auto lock = open_scratch(dir);
  if (lock < 0)
    return;
  if (struct stat found{}; ::fstat(lock, &found) == 0 && found.st_uid == ::geteuid()
                           && ::flock(lock, LOCK_EX | LOCK_NB) == 0)
    std::filesystem::remove_all(dir, ignored);
  ::close(lock);
}

} // namespace

status make_scratch_directory(std::filesystem::path& out) {
  std::error_code wrong;
  auto parent = std::filesystem::temp_directory_path(wrong);
  if (wrong)
    return {ec::storage_failed, "--dev needs a temporary directory (TMPDIR): " + wrong.message()};
  for (std::filesystem::directory_iterator at{parent, wrong}, end; at != end; at.increment(wrong))
    remove_if_abandoned(at->path());
  static auto made = (parent / scratch_prefix).string() + "XXXXXX";
  if (::mkdtemp(made.data()) == nullptr)
    return {ec::storage_failed, "--dev cannot make a directory in " + parent.string()
                                  + " (TMPDIR): " + std::strerror(errno)};
  out = made;
  if (::flock(open_scratch(out), LOCK_EX) == 0) // The lock lasts as long as the process.
    std::ofstream{out / scratch_mark}.flush();
  std::at_quick_exit([] {
    std::error_code ignored;
    std::filesystem::remove_all(made, ignored);
  });
  return {};
}

} // namespace parley
