#include "actors/core/timeline/listed_rows.hpp"

#include "schema/id_text.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/operators.hpp"
#include "schema/record.hpp"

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

std::optional<query> listed_rows::next_query() const {
  if (shard_ == shard_count || is_full())
    return std::nullopt;
  shard_id shard{static_cast<uint8_t>(shard_)};
  return query{asked_.what == listed_kind::rooms
                 ? keys::conversations(shard, same_bits<conversation_id>(after_))
                 : keys::accounts(shard, after_),
               limits::listed_entries, limits::copy_page_bytes};
}

void listed_rows::add(const std::vector<row>& found) {
  shard_ += found.empty() ? 1 : 0;
  for (auto& x : found) {
    if (is_full())
      return;
    ++read_;
    after_ = keys::user_at_end(x.key.bytes());
    if (asked_.what == listed_kind::rooms)
      add_room(same_bits<conversation_id>(after_), x.value.bytes());
    else
      add_account(after_, x.value.bytes());
  }
}

bool listed_rows::matches(std::string_view text) const {
  auto same = [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); };
  auto& part = asked_.containing;
  return part.empty()
         || std::search(text.begin(), text.end(), part.begin(), part.end(), same) != text.end();
}

void listed_rows::add_account(user_id id, std::string_view row) {
  auto x = record::decode<record::account>(row);
  if (!x || !(matches(x->name) || matches(x->profile.display_name) || matches(x->subject)))
    return;
  if (asked_.what == listed_kind::users)
    return items_.push_back({"name",
                             x->name,
                             {{"id", in_hex(id)},
                              {"display-name", x->profile.display_name},
                              {"service", x->role == record::role::service},
                              {"created", fact::moment{x->created}},
                              {"last-seen", fact::moment{x->last_seen}},
                              {"closed", x->closed != 0}}});
  for (auto& key : x->keys)
    items_.push_back({"key",
                      key.name,
                      {{"service", x->name},
                       {"scopes", scope::in_words(key.scopes)},
                       {"created", fact::moment{key.created}},
                       {"last-used", fact::moment{key.last_used}}}});
}

void listed_rows::add_room(conversation_id id, std::string_view row) {
  auto x = record::decode<record::conversation>(row);
  if (x && x->created != 0 && x->kind != wire::conversation_kind::direct && matches(x->title))
    items_.push_back({"id",
                      in_hex(id),
                      {{"title", x->title},
                       {"creator", x->creator},
                       {"created", fact::moment{x->created}},
                       {"keep-seconds", x->keep.seconds},
                       {"keep-messages", x->keep.messages},
                       {"dissolved", x->dissolved}}});
}

facts listed_rows::page() const {
  constexpr std::array<std::string_view, 3> names{"users", "rooms", "keys"};
  facts result{{names[static_cast<size_t>(asked_.what)], fact::list{items_.size()}, items_}};
  if (shard_ != shard_count)
    result.emplace_back("next", in_hex(after_));
  return result;
}

} // namespace parley::core
