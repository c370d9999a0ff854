#include "actors/core/timeline/timer_rows.hpp"

#include "schema/limits/rich.hpp"

#include <utility>

namespace parley::core {

bool timer_rows::add(const task& x, effect& to) {
  to.put(keys::task(owner_, x.at, x.number), record::encode(x.what));
  return (first_ == 0 || x.at < first_) && move_to(x.at, to);
}

query timer_rows::next_tasks() const {
  return {keys::tasks(owner_, first_, INT64_MAX), limits::tasks_at_once + 1};
}

std::vector<timer_rows::task> timer_rows::due_among(const std::vector<row>& found, time_us now) {
  std::vector<task> result;
  for (auto& x : found) {
    auto at = keys::time_of_timer(x.key.bytes());
    if (at > now || result.size() == limits::tasks_at_once)
      break;
    result.push_back({at, keys::seq_at_end(x.key.bytes()),
                      record::decode<record::task>(x.value.bytes()).value_or(record::task{})});
  }
  return result;
}

void timer_rows::erase(const task& x, effect& from) const {
  from.erase(keys::task(owner_, x.at, x.number));
}

bool timer_rows::advance(const std::vector<row>& found, size_t done, effect& in) {
  return move_to(done < found.size() ? keys::time_of_timer(found[done].key.bytes()) : 0, in);
}

bool timer_rows::move_to(time_us at, effect& in) {
  if (at == first_)
    return false;
  if (auto before = std::exchange(first_, at); before != 0)
    in.erase(keys::timer(owner_, before));
  if (at != 0)
    in.put(keys::timer(owner_, at), record::encode(record::counter{1}));
  return true;
}

} // namespace parley::core
