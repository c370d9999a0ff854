#include "actors/core/cluster/node_reader.hpp"

#include "schema/limits/cluster.hpp"

namespace parley::core {

node_reader::node_reader(std::function<read_view(group_id)> view_of)
    : view_of_(std::move(view_of)) {
  // nop
}

void node_reader::begin(node_id from, const read_request& x, node_reader_actions& out) {
  auto id = ++tokens_;
  auto& reply = requests_.emplace(id, request{from, {{x.token, ec::none, {}}}}).first->second.reply;
  reply.found.results.resize(x.queries.size());
  reply.terms.resize(group_count);
  auto asked = places_by_group(x.queries);
  std::vector<size_t> idle;
  for (uint8_t i = 0; i < group_count; ++i) {
    auto view = view_of_({i});
    reply.terms[i] = view.term;
    auto places = view.leads ? asked.find({i}) : asked.end();
    if (places == asked.end())
      continue;
    reply.led.push_back({{i}, std::move(view.servers)});
    if (view.is_written)
      idle.insert(idle.end(), places->second.begin(), places->second.end());
    else
      read(id, x, std::move(places->second), true, out);
  }
  if (!idle.empty())
    read(id, x, std::move(idle), false, out);
  reply_if_done(id, out);
}

void node_reader::read(uint64_t id, const read_request& x, std::vector<size_t> places, bool waits,
                       node_reader_actions& out) {
  auto group = keys::group_of(x.queries[places.front()].range.from);
  load what{.group = group, .token = ++tokens_, .queries{}, .latest = waits, .unconfirmed = waits};
  what.queries.reserve(places.size());
  for (auto i : places)
    what.queries.push_back(x.queries[i]);
  out.loads.emplace_back(group, std::move(what));
  parts_.emplace(tokens_, part{id, std::move(places)});
  ++requests_.at(id).missing;
}

void node_reader::add(rows&& x, node_reader_actions& out) {
  auto done = parts_.extract(x.token);
  if (done.empty())
    return;
  auto& [id, places] = done.mapped();
  auto& whole = requests_.at(id);
  if (x.code != ec::none)
    whole.reply.led.clear();
  for (size_t i = 0; x.code == ec::none && i < places.size(); ++i) {
    for (auto& found : x.results[i])
      whole.bytes += weight_of_row(found.value.size_bytes());
    whole.reply.found.results[places[i]] = std::move(x.results[i]);
  }
  --whole.missing;
  reply_if_done(id, out);
}

/// After a reply without groups, the fetcher asks for each by itself.
void node_reader::reply_if_done(uint64_t id, node_reader_actions& out) {
  if (requests_.at(id).missing != 0)
    return;
  auto done = std::move(requests_.extract(id).mapped());
  if (done.bytes > limits::node_read_bytes)
    done.reply.led.clear();
  if (done.reply.led.empty())
    done.reply.found.results.clear();
  out.replies.emplace_back(done.from, std::move(done.reply));
}

std::map<group_id, std::vector<size_t>> places_by_group(const std::vector<query>& queries) {
  std::map<group_id, std::vector<size_t>> result;
  for (size_t i = 0; i < queries.size(); ++i)
    result[keys::group_of(queries[i].range.from)].push_back(i);
  return result;
}

} // namespace parley::core
