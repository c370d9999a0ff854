#include "actors/core/shard/search_sweep.hpp"

#include "actors/core/timeline/term_rows.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/rooms.hpp"

#include <utility>

namespace parley::core {

void search_sweep::follow(record::search_level level, moment now) {
  if (std::exchange(level_, level) == level)
    return;
  is_reading_ = false;
  waits_ = 0;
  rest_ = keys::conversations(shard_, {});
  next_at_ = level == record::search_level::none ? never : now.steady + limits::search_sweep_every;
}

void search_sweep::tick(moment now, actions& out) {
  if (now.steady < next_at_)
    return;
  is_reading_ = true;
  next_at_ = now.steady + limits::ask_again_after;
  out.loads.push_back({shard_, token, {{rest_, limits::search_sweep_page}}});
}

std::vector<conversation_id> search_sweep::answered(const rows& found, moment now) {
  if (found.code != ec::none || !std::exchange(is_reading_, false))
    return {};
  auto& page = found.results.front();
  std::vector<conversation_id> due;
  auto gives_up = ++waits_ > limits::search_sweep_waits;
  for (auto& row : page) {
    auto what = record::decode<record::conversation>(row.value.bytes());
    if (!std::exchange(gives_up, false) && what && term_rows::lacks_index(*what, level_)
        && due.size() < limits::search_sweep_rooms)
      due.push_back(keys::conversation_at_end(row.key.bytes()));
    if (due.empty()) {
      rest_.from = key{row.key}.byte(0);
      waits_ = 0;
    }
  }
  auto is_over = due.empty() && page.size() < limits::search_sweep_page;
  next_at_ = is_over ? never : now.steady + limits::search_sweep_every;
  return due;
}

} // namespace parley::core
