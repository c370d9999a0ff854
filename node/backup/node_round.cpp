#include "node/backup/node_round.hpp"

#include <utility>

namespace parley {

status ask_round(const step_asker& ask, const std::vector<node_id>& nodes,
                 const admin::backup_step& step, median_clock& clock, node_parts& out) {
  status result;
  std::vector<time_us> times;
  auto asked = wall_clock();
  auto answers = ask(nodes, step);
  for (auto& x : answers.items) {
    auto reply = admin::decode_reply(x.reply).value_or(admin::reply{});
    auto error = std::get_if<admin::error>(&reply.body);
    auto is_silent = error != nullptr && error->code == ec::unresponsive;
    if (auto part = std::get_if<admin::backup_part>(&reply.body)) {
      if (part->time != 0) // Release 0.3.0 names none.
        times.push_back(part->time);
      out[x.node] = std::move(*part);
    } else if (error == nullptr) {
      result = {ec::internal, "node " + std::to_string(x.node.value) + " gives no known answer"};
    } else if (result.ok() && !(is_silent && nodes.empty())) {
      result = {is_silent ? ec::retry : error->code, std::string{error->text}};
    }
  }
  if (nodes.empty())
    clock.adjust(std::move(times), answers.items.size(), asked, wall_clock());
  return result;
}

status check_cover(const node_parts& all, const std::string& otherwise) {
  for (size_t shard = 0; shard < shard_count; ++shard)
    if (std::ranges::count_if(all, [shard](auto& x) { return x.second.shards[shard]; }) != 1)
      return {ec::retry, "shard " + std::to_string(shard) + " " + otherwise};
  return {};
}

} // namespace parley
