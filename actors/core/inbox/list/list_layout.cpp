#include "actors/core/inbox/list/list_layout.hpp"

#include "actors/core/inbox/list/list_places.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace parley::core {

uint64_t list_layout::tenant_of(std::string_view tenant) {
  return tenant.empty() ? 2 : tenant_tag(tenant); // Tags are odd.
}

uint64_t list_layout::scope_of(uint64_t tenant, std::string_view tag) {
  return tag.empty() ? tenant : digest_of(std::to_string(tenant), tag) | 1;
}

uint8_t list_layout::group_of(const list_entry& x) {
  auto has_left = x.box.left != 0 && x.box.kind != wire::conversation_kind::direct;
  auto is_unread = x.unread() != 0 || x.box.settings.unread_from != 0;
  return (x.hidden() ? hidden : 0) | (has_left ? left_room : 0) | (is_unread ? unread : 0);
}

record::rest list_layout::rest_of(const list_entry& x, time_us now) {
  record::rest result{.seq = x.head,
                      .ordinal = x.head_ordinal,
                      .time = x.head_time,
                      .revisions = x.revisions,
                      .first = x.first,
                      .delivered = x.delivered,
                      .wrote = x.wrote,
                      .preview = x.preview,
                      .unread = x.unread(),
                      .muted = x.box.is_muted(now),
                      .group = group_of(x),
                      .place = place_of(x.box),
                      .active = x.active(),
                      .since = x.box.since,
                      .changed = x.box.stamp.changed,
                      .scopes = {scope_of(x.box.tenant, {})}};
  result.sort_time = x.sort_time() != x.active() ? x.sort_time() : 0;
  for (auto& tag : x.box.tags)
    if (auto scope = scope_of(x.box.tenant, tag); std::ranges::count(result.scopes, scope) == 0)
      result.scopes.push_back(scope);
  return result;
}

list_entry list_layout::entry_of(record::mailbox box) {
  list_entry result;
  result.box = std::move(box);
  if (!result.box.rest)
    return result;
  auto& rest = *result.box.rest;
  result.head = result.preview_upto = rest.seq;
  result.head_ordinal = rest.ordinal;
  result.head_time = rest.time;
  result.head_sort_time = rest.sort_time != 0 ? rest.sort_time : rest.time;
  result.revisions = rest.revisions;
  result.first = rest.first;
  result.delivered = rest.delivered;
  result.wrote = rest.wrote;
  result.preview = rest.preview;
  result.counted = {.read = result.box.read_seq,
                    .head = rest.seq,
                    .gone = result.behind() - std::min(result.behind(), rest.unread)};
  return result;
}

std::vector<key> list_layout::keys_of(user_id user, conversation_id id, const record::rest& x) {
  std::vector result{keys::list_entry(user, rested, x.number, id),
                     keys::list_entry(user, changed, x.changed, id)};
  if (x.place >= record::list_place::guest_room)
    result.push_back(keys::list_entry(user, by_age(x.place), static_cast<uint64_t>(x.since), id));
  for (auto scope : x.scopes) {
    auto add = [&](uint32_t view, time_us time) {
      result.push_back(keys::list_entry(user, view, newest_first(time), id));
    };
    if (x.sort_time == 0) {
      add(view_of(scope, x.group, false), x.active);
    } else {
      add(split_view_of(scope, x.group, false), x.active);
      add(split_view_of(scope, x.group, true), x.sort_time);
    }
    result.push_back(keys::list_entry(user, view_of(scope, x.group, true), 0, id));
  }
  return result;
}

record::list_totals list_layout::totals_in(const std::vector<row>& found) {
  record::list_totals result;
  for (auto& x : found)
    result = record::decode<record::list_totals>(x.value.bytes()).value_or(result);
  for (auto sums :
       {&result.conversations, &result.unread, &result.muted_unread, &result.with_sort_time})
    sums->resize(groups);
  return result;
}

void list_layout::add(record::list_totals& to, const record::rest& x) {
  ++to.conversations[x.group % groups];
  to.with_sort_time[x.group % groups] += x.sort_time != 0;
  (x.muted ? to.muted_unread : to.unread)[x.group % groups] += x.unread;
}

void list_layout::subtract(record::list_totals& from, const record::rest& x) {
  --from.conversations[x.group % groups];
  from.with_sort_time[x.group % groups] -= x.sort_time != 0;
  (x.muted ? from.muted_unread : from.unread)[x.group % groups] -= x.unread;
}

} // namespace parley::core
