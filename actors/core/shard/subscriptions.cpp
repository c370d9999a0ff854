#include "actors/core/shard/subscriptions.hpp"

#include "actors/core/timeline/room_order.hpp"
#include "schema/codec.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// So many subscribers of a conversation are searched linearly, so small ones need no index.
constexpr size_t unindexed_subscribers = 16;

std::shared_ptr<const std::vector<user_id>> blocked_by(const record::member& x) {
  if (x.blocks.empty())
    return nullptr;
  auto result = std::make_shared<std::vector<user_id>>();
  for (auto& block : x.blocks)
    result->push_back(block.user);
  return result;
}

void add_members_part(const record::member& member, const record::conversation& room, head& to) {
  to.sort_time = sort_time_for(member, room, to.ordinal, to.time);
  for (auto& x : member.thread_mentions)
    if (x.root >= room.first)
      to.thread_mentions.push_back(x.by);
}

notes_found sort_out(const resting_rooms& asked, const std::vector<row>& notes) {
  notes_found result{asked.ticket};
  result.unchanged.reserve(asked.rooms.size());
  for (auto& x : asked.rooms) {
    auto is_noted = !notes.empty()
                    && std::ranges::binary_search(notes, keys::change_note(asked.user, x.id),
                                                  std::less<>{}, &row::key);
    (is_noted ? result.changed : result.unchanged).push_back(x.id);
  }
  return result;
}

} // namespace

size_t subscriptions::place_of(conversation_id conversation, const subscribers& known,
                               user_id user) const {
  for (size_t i = 0; i < std::min(known.size(), unindexed_subscribers); ++i)
    if (known[i].user == user)
      return i;
  auto at =
    known.size() > unindexed_subscribers ? places_.find({conversation, user}) : places_.end();
  return at == places_.end() ? known.size() : at->second;
}

bool subscriptions::add(conversation_id conversation, const subscribe& x) {
  auto& known = subscribers_[conversation];
  auto place = place_of(conversation, known, x.user);
  if (place == known.size()) {
    known.push_back(x);
    if (place >= unindexed_subscribers)
      places_[{conversation, x.user}] = place;
  } else if (x.epoch < known[place].epoch) {
    return false;
  }
  known[place] = x;
  return true;
}

/// The last subscriber takes the free place.
bool subscriptions::remove(conversation_id conversation, const unsubscribe& x) {
  auto at = subscribers_.find(conversation);
  if (at == subscribers_.end())
    return false;
  auto& known = at.value();
  auto place = place_of(conversation, known, x.user);
  if (place == known.size() || known[place].epoch > x.epoch)
    return false;
  if (place >= unindexed_subscribers) {
    places_[{conversation, known.back().user}] = place;
    places_.erase({conversation, x.user});
  } else if (known.size() > unindexed_subscribers) {
    places_.erase({conversation, known.back().user});
  }
  known[place] = known.back();
  known.pop_back();
  if (known.empty())
    subscribers_.erase(conversation); // By iterator, the map would search for the next entry.
  return true;
}

void subscriptions::clear() {
  subscribers_.clear();
  places_.clear();
  asked_.clear();
  asked_for_notes_.clear();
}

std::span<const subscribe> subscriptions::of(conversation_id conversation) const {
  auto at = subscribers_.find(conversation);
  if (at == subscribers_.end())
    return {};
  return {at->second.data(), at->second.size()};
}

void subscriptions::ask(std::vector<question> questions, actions& out) {
  if (questions.empty())
    return;
  load what{shard_of(questions.front().conversation), ++tokens_, {}};
  what.queries.reserve(4 * questions.size());
  for (auto& [conversation, x] : questions) {
    what.queries.push_back({.range = keys::messages(conversation, 0, UINT64_MAX), .last = true});
    what.queries.push_back(query::of_row(keys::member(conversation, x.user)));
    if (x.want_own) {
      what.queries.push_back({keys::client_ids(conversation, x.user)});
      what.queries.push_back(query::of_row(keys::conversation(conversation)));
    }
  }
  asked_.emplace(what.token, std::move(questions));
  out.loads.push_back(std::move(what));
}

void subscriptions::ask(resting_rooms what, actions& out) {
  auto shard = shard_of(what.rooms.front().id);
  out.loads.push_back({shard, ++tokens_, {query{keys::change_notes(what.user, shard)}}});
  asked_for_notes_.emplace(tokens_, std::move(what));
}

void subscriptions::answered(const rows& found, actions& out) {
  if (auto asked = asked_for_notes_.extract(found.token); asked && found.code == ec::none)
    return out.inboxes.push_back({asked.mapped().user, sort_out(asked.mapped(), found.results[0])});
  auto asked = asked_.extract(found.token);
  if (asked.empty() || found.code != ec::none)
    return; // The inbox asks again.
  auto next = found.results.begin();
  for (auto& [conversation, x] : asked.mapped()) {
    head answer;
    answer.conversation = conversation;
    answer.ticket = x.ticket;
    for (auto& row : *next++)
      if (auto last = wire::decode_server(row.value)) {
        auto& message = std::get<wire::message>(last->body);
        answer.seq = message.seq;
        answer.ordinal = message.ordinal;
        answer.time = message.time;
      }
    auto knows = true;
    std::optional<record::member> member;
    for (auto& row : *next++)
      if (member = record::decode<record::member>(row.value.bytes()); member) {
        knows = member->joined == x.joined && member->left == 0;
        answer.told = {x.user, member->shown, member->truly, member->discreet, blocked_by(*member)};
        answer.revisions = member->hides;
        if (member->own) {
          answer.own_seq = member->own->seen;
          answer.own_ordinal = member->own->seen_ordinal;
        }
      }
    answer.has_own = x.want_own;
    if (x.want_own)
      for (auto& row : *next++)
        for (auto& result : record::decode_client_ids(row.value.bytes()))
          if (result.seq > answer.own_seq && !result.apart) {
            answer.own_seq = result.seq;
            answer.own_ordinal = result.ordinal;
          }
    if (x.want_own)
      for (auto& row : *next++)
        if (auto room = record::decode<record::conversation>(row.value.bytes())) {
          answer.revisions += room->revisions;
          answer.first = room->first;
          if (member)
            add_members_part(*member, *room, answer);
        }
    // Who was let out, and perhaps in again, hears of that first: the inbox asks
    // again then.
    if (knows)
      out.inboxes.push_back({x.user, answer});
  }
}

} // namespace parley::core
