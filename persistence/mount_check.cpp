#include "persistence/mount_check.hpp"

#include <algorithm>
#include <array>
#include <memory>

#include <mntent.h>

namespace parley {

namespace {

/// Returns the deepest mount point in `table` that contains `dir`, or an empty path.
std::filesystem::path mount_point_of(const std::filesystem::path& dir, const char* table) {
  std::filesystem::path result;
  std::unique_ptr<FILE, int (*)(FILE*)> file{::setmntent(table, "re"), ::endmntent};
  mntent entry{};
  std::array<char, 4096> line{};
  while (file && ::getmntent_r(file.get(), &entry, line.data(), line.size()) != nullptr) {
    auto point = (std::filesystem::path{entry.mnt_dir} / "").lexically_normal().parent_path();
    if (std::ranges::mismatch(point, dir).in1 == point.end())
      result = std::max(result, point);
  }
  return result;
}

} // namespace

status check_mounted(const std::filesystem::path& dir) {
  std::error_code error;
  if (std::filesystem::directory_iterator{dir, error} != std::filesystem::directory_iterator{})
    return {};
  auto resolved = std::filesystem::weakly_canonical(std::filesystem::absolute(dir, error), error);
  auto actual = mount_point_of(resolved, "/proc/self/mounts"); // Empty in a chroot.
  auto expected = mount_point_of(resolved, "/etc/fstab");
  if (actual.empty() || expected <= actual)
    return {};
  return {ec::storage_failed, "cannot use " + dir.string() + ": " + expected.string()
                                + " is in /etc/fstab, but is not mounted"};
}

} // namespace parley
