#include "actors/core/timeline/actor_names.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "schema/app_ids.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// Returns the user as operators write it.
std::string operator_name_of(const record::account& x) {
  auto id = app_id_of(x);
  if (id.empty())
    return x.name;
  auto tenant = x.tenant.empty() ? "" : std::string{tenant_mark} + x.tenant + "/";
  return tenant.append(app_id_mark).append(id);
}

} // namespace

void actor_names::want(user_id x) {
  unread_users_.insert(x);
}

void actor_names::want(conversation_id x) {
  unread_conversations_.push_back(x);
}

std::vector<query> actor_names::next_queries() {
  std::vector<query> result;
  for (auto id : unread_conversations_) {
    result.push_back(query::of_row(keys::conversation(id)));
    result.push_back({keys::members(id), 2});
  }
  if (result.empty())
    for (auto id : std::exchange(unread_users_, {}))
      result.push_back(query::of_row(keys::account(id)));
  return result;
}

void actor_names::add(const std::vector<std::vector<row>>& found) {
  if (auto ids = std::exchange(unread_conversations_, {}); !ids.empty()) {
    for (size_t i = 0; i < ids.size() && 2 * i + 1 < found.size(); ++i)
      add_conversation(ids[i], found[2 * i], found[2 * i + 1]);
    return;
  }
  for (auto& one : found)
    for (auto& x : one)
      if (auto account = record::decode<record::account>(x.value.bytes()))
        users_[keys::user_at_end(x.key.bytes())] = operator_name_of(*account);
}

void actor_names::add_conversation(conversation_id id, const std::vector<row>& own,
                                   const std::vector<row>& members) {
  auto x = own.empty() ? std::nullopt : record::decode<record::conversation>(own[0].value.bytes());
  if (x && x->kind != wire::conversation_kind::direct) {
    rooms_[id] = x->title;
    return;
  }
  for (auto& member : members)
    want(direct_chats_[id].emplace_back(keys::user_at_end(member.key.bytes())));
}

std::string actor_names::of(user_id x) const {
  auto at = users_.find(x);
  return at == users_.end() ? std::string{} : at->second;
}

std::string actor_names::of(conversation_id x) const {
  if (auto room = rooms_.find(x); room != rooms_.end())
    return room->second;
  auto chat = direct_chats_.find(x);
  if (chat == direct_chats_.end())
    return {};
  auto one = of(chat->second.front());
  auto other = of(chat->second.back());
  return one.empty() || other.empty() ? "" : std::min(one, other) + "," + std::max(one, other);
}

} // namespace parley::core
