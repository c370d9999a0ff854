#include "tests/support/ctl.hpp"
#include "tests/support/mounts.hpp"
#include "tests/support/refusal.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

// A disk that /etc/fstab lists has failed to mount. Nothing may be written below its mount point.

using namespace parley::testing;

namespace fs = std::filesystem;

namespace {

boost::test_tools::assertion_result can_replace_fstab(boost::unit_test::test_unit_id id) {
  return fs::exists("/etc/fstab") && mounts_allowed(id);
}

struct listed_disk {
  temp_dir place;
  fs::path disk = fs::canonical(place.path()) / "disk";

  listed_disk() {
    fs::create_directory(disk);
  }

  listed_disk(const listed_disk&) = delete;
  listed_disk& operator=(const listed_disk&) = delete;

  ~listed_disk() {
    unmount("/etc/fstab");
    unmount(disk);
  }

  void list_in_fstab(const fs::path& point) const {
    std::ofstream{place.path() / "fstab"} << "# Disks\n/dev/sda2 none swap sw 0 0\n"
                                          << "nas:/chat " << point.string() << "/ nfs nofail 0 0\n";
    BOOST_REQUIRE(mount_file(place.path() / "fstab", "/etc/fstab"));
  }

  static std::string error_for(const fs::path& point) {
    return point.string() + " is in /etc/fstab, but is not mounted";
  }

  static void expect_no_start(const fs::path& data, const fs::path& point) {
    auto ended =
      run({PARLEYD, "--listen", "127.0.0.1:" + std::to_string(free_port()), "--admin-listen",
           "127.0.0.1:" + std::to_string(free_port()), "--data-dir", data});
    BOOST_TEST(ended.status == 1);
    BOOST_TEST(ended.err.find(error_for(point)) != std::string::npos, ended.err);
    BOOST_TEST(fs::is_empty(point));
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(missing_mount_test, listed_disk,
                         *boost::unit_test::precondition(can_replace_fstab))

BOOST_AUTO_TEST_CASE(a_node_starts_only_once_its_disk_is_mounted) {
  list_in_fstab(disk);
  fs::create_directory_symlink(disk, place.path() / "link");
  for (auto& data : {disk, disk / "parley" / "data", place.path() / "link" / "data"})
    expect_no_start(data, disk);
  BOOST_TEST(node_process{place.path() / "disk2"}.running());
  BOOST_REQUIRE(mount_memory(disk, "size=2g"));
  BOOST_TEST(node_process{disk / "data"}.running());
}

BOOST_AUTO_TEST_CASE(a_node_does_not_start_without_the_disk_of_its_files) {
  auto data = disk / "data";
  node_process{data}.stop();
  fs::remove_all(data / "files");
  fs::create_directory(data / "files");
  list_in_fstab(data / "files");
  expect_no_start(data, data / "files");
}

BOOST_AUTO_TEST_CASE(data_that_is_already_below_the_mount_point_stays_usable) {
  node_process node{disk / "data"};
  node.stop();
  list_in_fstab(disk);
  node.start();
  BOOST_TEST(node.running());
}

BOOST_AUTO_TEST_CASE(backups_and_restores_fail_until_the_disk_is_mounted) {
  node_process node;
  auto backups = place.path() / "backups";
  BOOST_REQUIRE(ctl(node, {"backup", "create", backups}).status == 0);
  list_in_fstab(disk);
  auto error = error_for(disk);
  BOOST_TEST(refused(ctl(node, {"backup", "create", disk / "node"}), error));
  BOOST_TEST(refused(ctl(node, {"backup", "create", "--cluster", disk / "cluster"}), error));
  BOOST_TEST(refused(ctl_offline({"backup", "restore", backups, disk / "data"}), error));
  BOOST_TEST(refused(ctl_offline({"backup", "list", disk / "node"}), error));
  BOOST_TEST(refused(ctl(node, {"backup", "verify", disk / "cluster"}), error));
  BOOST_TEST(fs::is_empty(disk));
  BOOST_REQUIRE(mount_memory(disk, "size=2g"));
  BOOST_TEST(ctl(node, {"backup", "create", "--cluster", disk / "cluster"}).status == 0);
}

BOOST_AUTO_TEST_SUITE_END()
