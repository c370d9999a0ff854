#pragma once

#include <boost/test/tree/test_unit.hpp>

#include <filesystem>
#include <string>

namespace parley::testing {

/// A process that is linked with this has mounts of its own: what it mounts nobody else sees,
/// and it goes with the process. Tests that mount have this for a precondition, for not every
/// system lets us.
boost::test_tools::assertion_result mounts_allowed(boost::unit_test::test_unit_id);

/// Mounts a file system in memory over `dir`. Options as of mount(8), for example "size=64m".
bool mount_memory(const std::filesystem::path& dir, const std::string& options);

/// Shows `file` in place of `target`.
bool mount_file(const std::filesystem::path& file, const std::filesystem::path& target);

/// Makes what is mounted there read-only.
bool make_read_only(const std::filesystem::path& dir);

void unmount(const std::filesystem::path& dir);

} // namespace parley::testing
