#include "node/machine.hpp"

#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

#include <sched.h>

BOOST_AUTO_TEST_SUITE(machine_test)

using namespace parley;

namespace {

/// What a kernel says below /proc and /sys, as far as it is written here.
struct told : testing::temp_dir {
  void write(const std::string& file, const std::string& text) const {
    std::filesystem::create_directories((path() / file).parent_path());
    std::ofstream{path() / file} << text << "\n";
  }

  machine look() const {
    return look_at_machine(path());
  }
};

const machine whole = told{}.look();

} // namespace

BOOST_AUTO_TEST_CASE(the_least_of_what_a_group_and_those_above_it_allow_counts) {
  told by;
  by.write("proc/self/cgroup", "0::/machine/node");
  by.write("sys/fs/cgroup/machine/cpu.max", "50000 100000");
  by.write("sys/fs/cgroup/machine/memory.max", "300000000");
  by.write("sys/fs/cgroup/machine/node/cpu.max", "max 100000");
  by.write("sys/fs/cgroup/machine/node/memory.max", "200000000");
  BOOST_TEST(by.look().cores == 1u);
  BOOST_TEST(by.look().memory == 200'000'000u);
}

BOOST_AUTO_TEST_CASE(a_container_has_its_limits_at_the_root) {
  told by;
  by.write("proc/self/cgroup", "0::/docker/0123456789ab");
  by.write("sys/fs/cgroup/cpu.max", "100000 100000");
  by.write("sys/fs/cgroup/memory.max", "100000000");
  BOOST_TEST(by.look().cores == 1u);
  BOOST_TEST(by.look().memory == 100'000'000u);
}

BOOST_AUTO_TEST_CASE(groups_of_version_1_count_as_well) {
  told by;
  by.write("proc/self/cgroup", "4:memory:/node\n2:cpu,cpuacct:/node\n1:name=systemd:/node");
  by.write("sys/fs/cgroup/cpu/node/cpu.cfs_quota_us", "20000");
  by.write("sys/fs/cgroup/cpu/node/cpu.cfs_period_us", "100000");
  by.write("sys/fs/cgroup/memory/node/memory.limit_in_bytes", "100000000");
  BOOST_TEST(by.look().cores == 1u);
  BOOST_TEST(by.look().memory == 100'000'000u);
}

BOOST_AUTO_TEST_CASE(without_a_limit_it_is_all_that_there_is) {
  told by;
  by.write("proc/self/cgroup", "0::/node\n2:cpu:/node");
  by.write("sys/fs/cgroup/node/cpu.max", "max 100000");
  by.write("sys/fs/cgroup/node/memory.max", "max");
  by.write("sys/fs/cgroup/cpu/node/cpu.cfs_quota_us", "-1");
  by.write("sys/fs/cgroup/cpu/node/cpu.cfs_period_us", "100000");
  BOOST_TEST(by.look().cores == whole.cores);
  BOOST_TEST(by.look().memory == whole.memory);
}

BOOST_AUTO_TEST_CASE(cores_that_the_process_may_not_run_on_do_not_count) {
  cpu_set_t before;
  BOOST_REQUIRE(::sched_getaffinity(0, sizeof before, &before) == 0);
  auto first = 0;
  while (!CPU_ISSET(first, &before))
    ++first;
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(first, &one);
  BOOST_REQUIRE(::sched_setaffinity(0, sizeof one, &one) == 0);
  auto cores = look_at_machine().cores;
  ::sched_setaffinity(0, sizeof before, &before);
  BOOST_TEST(cores == 1u);
}

BOOST_AUTO_TEST_CASE(clients_leave_the_store_and_the_node_their_files) {
  for (size_t files : {64, 256, 1024, 4096, 200'000}) {
    auto shares = share_files(files);
    BOOST_TEST(shares.connections + shares.store < files);
    BOOST_TEST(shares.connections >= files / 4);
    BOOST_TEST(shares.store == std::min<size_t>(files / 2, 512));
  }
}

BOOST_AUTO_TEST_SUITE_END()
