#include "actors/core/timeline/room_order.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

user_id label_of(std::string kind, std::string_view tenant, std::string_view name) {
  return user_of(
    kind.append(std::to_string(tenant.size())).append("/").append(tenant).append(name));
}

} // namespace

user_id tag_label(std::string_view tenant, std::string_view tag) {
  return label_of("tag/", tenant, tag);
}

user_id type_label(std::string_view tenant, std::string_view type) {
  return label_of("type/", tenant, type);
}

void order_rows::load(conversation_id id, const record::conversation& x) {
  if (x.active == 0 || !has_labels(x))
    return;
  auto time = x.indexed_time != 0 ? x.indexed_time : x.active;
  for (auto& tag : x.tags)
    keys_.push_back(keys::active_room(tag_label(x.tenant, tag), time, id));
  if (!x.type.empty())
    keys_.push_back(keys::active_room(type_label(x.tenant, x.type), time, id));
}

void order_rows::follow(conversation_id id, const record::conversation& x, effect& change) {
  auto before = std::exchange(keys_, {});
  load(id, x);
  for (auto& entry : before)
    if (std::ranges::count(keys_, entry) == 0)
      change.erase(entry);
  for (auto& entry : keys_)
    if (std::ranges::count(before, entry) == 0)
      change.put(entry, record::encode(record::counter{1}));
}

} // namespace parley::core
