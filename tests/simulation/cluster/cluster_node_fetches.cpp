#include "schema/record.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"

#include <algorithm>

// What actors/cluster/fetcher.cpp does.

namespace parley::simulation {

void cluster_node::start_fetcher() {
  auto place_of = [this](group_id x) {
    auto leader = groups_[x].core->role().leader;
    return core::row_place{has_current(x), leader == id, leader};
  };
  auto view_of = [this](group_id x) {
    auto at = groups_.find(x);
    return at == groups_.end() ? core::read_view{} : at->second.reads.get();
  };
  auto peers = [this] {
    std::vector<node_id> result;
    for (auto& [node, x] : peers_)
      if (x.reported.open)
        result.push_back(node);
    return result;
  };
  fetcher_.emplace(place_of, core::node_access{id, view_of, peers});
}

/// A load of the latest rows also reads how far each of its shards was applied.
void cluster_node::begin_fetch(writer_id reader, load x) {
  auto& added = fetches_.emplace(++fetches_made_, fetch{reader}).first->second;
  for (auto of : world_.shards())
    if (x.latest && std::ranges::any_of(x.queries, [of](const query& y) {
          return keys::group_of(y.range.from) == of;
        })) {
      added.acknowledged.emplace_back(of, world_.acknowledged[of]);
      x.queries.push_back(query::of_row(keys::applied(of)));
    }
  core::fetcher_actions out;
  fetcher_->begin(fetches_made_, x, world_.now.steady, out);
  carry_out(std::move(out));
}

void cluster_node::check_freshness(const fetch& x, rows& found) {
  auto asked = found.results.size() - x.acknowledged.size();
  for (auto i = asked; auto [of, acknowledged] : x.acknowledged) {
    auto& row = found.results[i++];
    auto applied = row.empty() ? 0 : record::decode<record::counter>(row[0].value.bytes())->value;
    if (found.code == ec::none && (found.absent & mask_of(of)) == 0 && applied < acknowledged)
      throw cluster_violation{"a fetch of shard " + std::to_string(of.value) + " has entry "
                              + std::to_string(applied) + ", but " + std::to_string(acknowledged)
                              + " was acknowledged before it began"};
  }
  found.results.resize(asked);
}

void cluster_node::carry_out(core::fetcher_actions&& out) {
  name self{'F', 0, 0};
  for (auto& [of, x] : out.loads)
    if (x.latest)
      hand(self, {'L', of.value, 0},
           [this, of = of, x = std::move(x)]() mutable { take(of, std::move(x), part_taker_); });
    else
      hand(self, {'H', 0, 0},
           [this, x = std::move(x)]() mutable { read(part_taker_, std::move(x)); });
  for (auto& [to, message] : out.messages) {
    auto is_joint = message.kind == node_message_kind::node_read_request;
    ++world_.counts.of[is_joint ? "reads of a whole node" : "reads elsewhere"];
    hand(self, {'P', to.value, 0},
         [this, to = to, message = std::move(message)]() mutable { say(to, std::move(message)); });
  }
  for (auto& [ticket, found] : out.answers) {
    auto ended = fetches_.extract(ticket).mapped();
    auto reader = ended.reader;
    check_freshness(ended, found);
    hand(self, name_of(reader),
         [this, reader, found = std::move(found)]() mutable { answer(reader, std::move(found)); });
  }
}

} // namespace parley::simulation
