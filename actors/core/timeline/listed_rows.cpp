#include "actors/core/timeline/listed_rows.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/operators.hpp"
#include "schema/record.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace parley::core {

using listed_kind = admin::list_entries::kind;

bool listed_rows::is_full() const noexcept {
  auto most =
    asked_.limit == 0 ? limits::listed_entries : std::min(asked_.limit, limits::listed_entries);
  return items_.size() >= most || read_ >= limits::listed_rows;
}

std::vector<query> listed_rows::next_queries() {
  if (shard_ == shard_count || is_full())
    return {};
  if (asked_.what == listed_kind::tenants)
    return spread_page::queries(keys::tenants_prefix(), keys::tenant(after_),
                                limits::listed_entries);
  auto of_rooms = asked_.what == listed_kind::rooms;
  shard_id shard{static_cast<uint8_t>(shard_)};
  if (asked_.what == listed_kind::keys || (of_rooms && asked_.tenant.empty())) {
    if (!cataloged_)
      cataloged_.emplace(shard, of_rooms ? catalog::topic::all_rooms : catalog::topic::services,
                         after_, limits::listed_entries);
    return cataloged_->queries;
  }
  if (asked_.tenant.empty())
    return {query{keys::accounts(shard, after_), limits::listed_entries, limits::copy_page_bytes}};
  if (!entries_) {
    auto tenant = tenant_owner(asked_.tenant);
    auto kind = of_rooms ? keys::entry_kind::room : keys::entry_kind::user;
    return spread_page::queries(keys::entries_prefix(tenant, kind),
                                keys::tenant_entry(tenant, kind, after_), limits::listed_entries);
  }
  std::vector<query> result;
  for (auto& entry : entries_->rows) {
    auto at = entry.key.bytes();
    result.push_back(query::of_row(of_rooms ? keys::conversation(keys::conversation_at_end(at))
                                            : keys::account(keys::user_at_end(at))));
  }
  return result;
}

void listed_rows::add(const std::vector<std::vector<row>>& found) {
  if (asked_.what == listed_kind::tenants) {
    spread_page tenants{found, limits::listed_entries};
    if (add_rows(tenants.rows) && !tenants.more)
      shard_ = shard_count;
  } else if (cataloged_) {
    add_cataloged(found);
  } else if (asked_.tenant.empty()) {
    shard_ += found.front().empty() ? 1 : 0;
    add_rows(found.front());
  } else if (entries_) {
    add_indexed(found);
  } else if (entries_.emplace(found, limits::listed_entries).rows.empty()) {
    shard_ = shard_count;
  }
}

void listed_rows::add_cataloged(const std::vector<std::vector<row>>& found) {
  cataloged_->add(found);
  if (!cataloged_->queries.empty())
    return;
  auto done = *std::exchange(cataloged_, std::nullopt);
  if (!add_rows(done.rows))
    return;
  if (done.next)
    after_ = done.next;
  else
    ++shard_;
}

/// A row may have been deleted since its entry was read.
void listed_rows::add_indexed(const std::vector<std::vector<row>>& found) {
  auto entries = *std::exchange(entries_, std::nullopt);
  for (auto& one : found)
    if (!add_rows(one))
      return;
  after_ = keys::user_at_end(entries.rows.back().key.bytes());
  if (!entries.more)
    shard_ = shard_count;
}

/// Returns false if the page is full before the last row.
bool listed_rows::add_rows(const std::vector<row>& found) {
  for (auto& x : found) {
    if (is_full())
      return false;
    ++read_;
    after_ = keys::user_at_end(x.key.bytes());
    if (asked_.what == listed_kind::tenants)
      add_tenant(x.value.bytes());
    else if (asked_.what == listed_kind::rooms)
      add_room(same_bits<conversation_id>(after_), x.value.bytes());
    else
      add_account(after_, x.value.bytes());
  }
  return true;
}

void listed_rows::add_item(fact x, const std::string& tenant) {
  if (!tenant.empty())
    x.facts.emplace_back("tenant", tenant);
  items_.push_back(std::move(x));
}

bool listed_rows::matches(std::string_view text) const {
  auto same = [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); };
  auto& part = asked_.containing;
  return part.empty()
         || std::search(text.begin(), text.end(), part.begin(), part.end(), same) != text.end();
}

/// Returns true if the search is for id: or key: and the beginning of this id or key.
bool listed_rows::is_asked_for(std::string_view mark, std::string_view id) const {
  std::string_view part = asked_.containing;
  return !id.empty() && part.starts_with(mark) && id.starts_with(part.substr(mark.size()));
}

void listed_rows::add_account(user_id id, std::string_view row) {
  auto x = record::decode<record::account>(row);
  if (!x || (!asked_.tenant.empty() && x->tenant != asked_.tenant)
      || !(matches(x->name) || matches(x->profile.display_name) || matches(x->subject)
           || is_asked_for(app_id_mark, x->subject)))
    return;
  if (asked_.what == listed_kind::users)
    return add_item({"name",
                     x->name,
                     {{"id", in_hex(id)},
                      {"display-name", x->profile.display_name},
                      {"service", x->role == record::role::service},
                      {"created", fact::moment{x->created}},
                      {"last-seen", fact::moment{x->last_seen}},
                      {"closed", x->closed != 0},
                      {"app-id", app_id_of(*x)},
                      {"deactivated", x->deactivated}}},
                    x->tenant);
  for (auto& key : x->keys)
    add_item({"key",
              key.name,
              {{"service", x->name},
               {"scopes", scope::in_words(key.scopes)},
               {"created", fact::moment{key.created}},
               {"last-used", fact::moment{key.last_used}},
               {"expires", fact::moment{key.expires}}}},
             x->tenant);
}

void listed_rows::add_room(conversation_id id, std::string_view row) {
  auto x = record::decode<record::conversation>(row);
  if (x && x->created != 0 && x->kind != wire::conversation_kind::direct
      && (matches(x->title) || matches(x->key) || is_asked_for(room_key_mark, x->key)))
    add_item({"id",
              in_hex(id),
              {{"title", x->title},
               {"creator", x->creator},
               {"created", fact::moment{x->created}},
               {"keep-seconds", x->keep.seconds},
               {"keep-messages", x->keep.messages},
               {"dissolved", x->dissolved},
               {"key", x->key}}},
             x->tenant);
}

void listed_rows::add_tenant(std::string_view row) {
  constexpr std::array<std::string_view, 3> states{"active", "suspended", "deleting"};
  auto x = record::decode<record::tenant>(row);
  if (!x || !matches(x->name))
    return;
  auto state = static_cast<size_t>(x->state);
  items_.push_back({"tenant",
                    x->name,
                    {{"state", state < states.size() ? states[state] : "unknown"},
                     {"created", fact::moment{x->created}},
                     {"deleted-conversations", x->deleted_conversations},
                     {"deleted-users", x->deleted_users},
                     {"delete-at", fact::moment{x->delete_at}}}});
}

facts listed_rows::page() const {
  constexpr std::array<std::string_view, 4> names{"users", "rooms", "keys", "tenants"};
  facts result{{names[static_cast<size_t>(asked_.what)], fact::list{items_.size()}, items_}};
  if (shard_ != shard_count)
    result.emplace_back("next", in_hex(after_));
  return result;
}

} // namespace parley::core
