#include "actors/core/webhooks/event_rows.hpp"

#include "actors/core/webhooks/event_reader.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"

#include <memory>
#include <set>

namespace parley::core {

namespace {

struct reading {
  dispatcher_io& io;
  webhook_id hook;
  bool with_people;
  bool with_rooms;
  std::vector<events_wait> waiting;
  std::function<void(event_rows&)> then;
  event_rows read{};
  size_t loads = 0;
};

using reading_ptr = std::shared_ptr<reading>;

void add_users(const events_wait& x, const std::vector<std::vector<row>>& found,
               std::set<user_id>& out) {
  auto add = [&out](const std::vector<std::string_view>& names) {
    for (auto name : names)
      out.insert(user_of(name));
  };
  if (x.in)
    for (auto& party : x.in->parties)
      add({party.name});
  for (auto& rows : found)
    for (auto& row : rows)
      if (auto record = x.in ? wire::decode_server(row.value) : std::nullopt)
        add(names_in(std::get<wire::message>(record->body)));
      else if (auto event = x.in ? std::nullopt : decode_stored_event(row.value.bytes()))
        add(names_in(*event));
}

void take_context(reading& x, const rows& found, size_t users) {
  for (size_t i = 0; i < found.results.size(); ++i)
    for (auto& row : found.results[i]) {
      auto at = row.key.bytes();
      if (auto account =
            i < users ? record::decode<record::account>(row.value.bytes()) : std::nullopt)
        x.read.context.people.emplace(keys::user_at_end(at), *std::move(account));
      else if (auto room =
                 i < users ? std::nullopt : record::decode<record::conversation>(row.value.bytes()))
        x.read.context.rooms.emplace(keys::conversation_at_end(at), *std::move(room));
    }
}

void read_context(const reading_ptr& x) {
  std::set<user_id> users;
  for (size_t i = 0; x->with_people && i < x->waiting.size(); ++i)
    add_users(x->waiting[i], x->read.found[i], users);
  std::vector<query> queries;
  queries.reserve(users.size());
  for (auto user : users)
    queries.push_back(query::of_row(keys::account(user)));
  for (auto& each : x->waiting)
    if (x->with_rooms && each.in && each.in->parties.empty())
      queries.push_back(query::of_row(keys::conversation(same_bits<conversation_id>(each.source))));
  if (queries.empty())
    return x->then(x->read);
  x->io.load_elsewhere(x->hook, std::move(queries), [x, count = users.size()](const rows* found) {
    if (found != nullptr)
      take_context(*x, *found, count);
    else
      x->read = {decltype(x->read.found)(x->waiting.size()), {}, false};
    x->then(x->read);
  });
}

/// These parts are of one shard.
void read_shard(const reading_ptr& x, const std::vector<size_t>& parts) {
  std::vector<query> queries;
  std::vector<std::pair<size_t, size_t>> ends;
  for (auto i : parts) {
    add_queries(x->waiting[i], queries);
    ends.emplace_back(i, queries.size());
  }
  x->io.load(x->hook, std::move(queries), [x, ends = std::move(ends)](rows* found) {
    x->read.is_whole = x->read.is_whole && found != nullptr;
    for (size_t at = 0; auto [i, end] : ends)
      for (; found != nullptr && at != end; ++at)
        x->read.found[i].push_back(std::move(found->results[at]));
    if (--x->loads == 0)
      read_context(x);
  });
}

} // namespace

void read_event_rows(dispatcher_io& io, const webhook& hook,
                     const std::vector<events_wait>& waiting,
                     std::function<void(event_rows&)> then) {
  auto x = std::make_shared<reading>(reading{io, hook.id, hook.has_extra(wire::with_people),
                                             hook.has_extra(with_room), waiting, std::move(then)});
  std::map<shard_id, std::vector<size_t>> by_shard;
  for (size_t i = 0; i < waiting.size(); ++i)
    by_shard[shard_of(waiting[i].source)].push_back(i);
  x->read.found.resize(waiting.size());
  x->loads = by_shard.size();
  for (auto& [shard, parts] : by_shard)
    read_shard(x, parts);
}

} // namespace parley::core
