#include "node/machine.hpp"

#include "schema/limits/disk.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>

#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

namespace parley {

namespace {

namespace fs = std::filesystem;

/// The first words of a file that are numbers; fewer, or none, if others come before.
template <size_t N>
std::optional<std::array<uint64_t, N>> numbers_in(const fs::path& file) {
  std::ifstream in{file};
  std::array<uint64_t, N> result{};
  for (auto& x : result) {
    std::string word; // "max" and -1: no limit.
    if (!(in >> word) || word.find_first_not_of("0123456789") != word.npos || word.size() > 19)
      return {};
    x = std::stoull(word);
  }
  return result;
}

/// Of a process that is allowed `quota` microseconds of CPU time in each `period`.
void limit_cores(uint64_t quota, uint64_t period, machine& out) {
  if (period != 0)
    out.cores = std::clamp<size_t>((quota + period - 1) / period, 1, out.cores);
}

void limit_by_version_2(const fs::path& group, machine& out) {
  if (auto x = numbers_in<2>(group / "cpu.max"))
    limit_cores((*x)[0], (*x)[1], out);
  for (auto name : {"memory.max", "memory.high"})
    if (auto x = numbers_in<1>(group / name))
      out.memory = std::min(out.memory, x->front());
}

void limit_by_version_1(const fs::path& group, machine& out) {
  auto quota = numbers_in<1>(group / "cpu.cfs_quota_us");
  auto period = numbers_in<1>(group / "cpu.cfs_period_us");
  if (quota && period)
    limit_cores(quota->front(), period->front(), out);
  if (auto x = numbers_in<1>(group / "memory.limit_in_bytes"))
    out.memory = std::min(out.memory, x->front());
}

/// A group is bounded by those above it as well. In a container its path may be that of the
/// machine, and the group itself what is mounted.
template <class Limit>
void limit_by_all(const fs::path& mounted, fs::path group, machine& out, Limit limit) {
  for (group = group.relative_path(); !group.empty(); group = group.parent_path())
    limit(mounted / group, out);
  limit(mounted, out);
}

} // namespace

machine look_at_machine(const fs::path& root) {
  machine result;
  cpu_set_t cores;
  if (::sched_getaffinity(0, sizeof cores, &cores) == 0)
    result.cores = std::max(CPU_COUNT(&cores), 1);
  else // More than fit into the set.
    result.cores = static_cast<size_t>(std::max(::sysconf(_SC_NPROCESSORS_ONLN), 1L));
  result.memory = static_cast<uint64_t>(::sysconf(_SC_PHYS_PAGES))
                  * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE));
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) == 0)
    result.files = files.rlim_cur;
  auto groups = root / "sys/fs/cgroup";
  std::ifstream in{root / "proc/self/cgroup"};
  for (std::string line; std::getline(in, line);) { // ID:CONTROLLERS:PATH; none: version 2.
    std::istringstream parts{line};
    std::string id;
    std::string controllers;
    std::string path;
    std::getline(std::getline(std::getline(parts, id, ':'), controllers, ':'), path);
    if (controllers.empty())
      limit_by_all(groups, path, result, limit_by_version_2);
    for (auto name : {"cpu", "memory"})
      if (("," + controllers + ",").find("," + std::string{name} + ",") != std::string::npos)
        limit_by_all(groups / name, path, result, limit_by_version_1);
  }
  return result;
}

file_shares share_files(size_t files) {
  auto store = std::min(limits::store_files, files / 2);
  auto node = std::min(limits::node_files, files / 4);
  return {store, files - store - node};
}

} // namespace parley
