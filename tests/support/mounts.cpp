#include "tests/support/mounts.hpp"

#include <sched.h>
#include <sys/mount.h>

namespace parley::testing {

namespace {

/// Before threads start, for it holds for the thread that asks and those it starts.
const bool can_mount =
  ::unshare(CLONE_NEWNS) == 0 && ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0;

} // namespace

boost::test_tools::assertion_result mounts_allowed(boost::unit_test::test_unit_id) {
  boost::test_tools::assertion_result result{can_mount};
  if (!can_mount)
    result.message() << "this system does not let us mount";
  return result;
}

bool mount_memory(const std::filesystem::path& dir, const std::string& options) {
  return ::mount("parley-test", dir.c_str(), "tmpfs", 0, options.c_str()) == 0;
}

bool mount_file(const std::filesystem::path& file, const std::filesystem::path& target) {
  return ::mount(file.c_str(), target.c_str(), nullptr, MS_BIND, nullptr) == 0;
}

bool make_read_only(const std::filesystem::path& dir) {
  return ::mount(nullptr, dir.c_str(), nullptr, MS_REMOUNT | MS_RDONLY, nullptr) == 0;
}

void unmount(const std::filesystem::path& dir) {
  ::umount2(dir.c_str(), MNT_DETACH);
}

} // namespace parley::testing
