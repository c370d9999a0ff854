#include "actors/core/cluster/disk_watch.hpp"

#include "schema/limits/disk.hpp"

#include <utility>

namespace parley::core {

std::string disk_watch::look(const disk_look& x) {
  slow_for_ -= slow_for_ != 0;
  faulty_for_ -= faulty_for_ != 0;
  if (x.longest_write >= limits::slow_write && ++slow_seconds_ >= limits::slow_seconds)
    slow_for_ = limits::unfit_seconds_after_slow;
  if (x.longest_write.count() != 0 && x.longest_write < limits::slow_write)
    slow_seconds_ = 0;
  if (std::exchange(failures_, x.failures) != x.failures)
    faulty_for_ = limits::unfit_seconds_after_error;
  if (!x.condition.ok())
    return x.condition.text;
  if (faulty_for_ != 0)
    return "the disk has failed a read or a write, or is damaged";
  return slow_for_ != 0 ? "the disk is very slow" : "";
}

} // namespace parley::core
