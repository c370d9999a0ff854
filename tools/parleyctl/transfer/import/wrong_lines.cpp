#include "tools/parleyctl/transfer/import/wrong_lines.hpp"

#include "tools/parleyctl/transfer/shared_progress.hpp"
#include "tools/text/printable.hpp"

namespace parley::ctl::transfer {

command_failed failure_at(uint64_t line, const std::string& why, exit_status status) {
  return {status, "line " + std::to_string(line) + ": " + text::printable(why)};
}

void wrong_lines::add(uint64_t line, const std::string& why) {
  std::scoped_lock lock{mutex_};
  ++count_;
  first_.emplace(line, why);
  if (first_.size() > shown)
    first_.erase(std::prev(first_.end()));
}

void wrong_lines::report() const {
  if (count_ == 0)
    return;
  for (auto& [line, why] : first_)
    fail(failed, failure_at(line, why).what());
  auto more = count_ > shown ? ", of which these are the first " + std::to_string(shown) : "";
  throw command_failed{failed, counted(count_, "error") + more + "; nothing was written"};
}

} // namespace parley::ctl::transfer
