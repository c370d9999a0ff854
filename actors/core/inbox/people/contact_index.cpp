#include "actors/core/inbox/people/contact_index.hpp"

#include "actors/core/inbox/list/list_layout.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <iterator>

namespace parley::core {

namespace {

// DO NOT CHANGE: they are on disk.
constexpr uint64_t snapshot_row = 0;
constexpr uint64_t exceptions_row = 1;

static_assert(std::endian::native == std::endian::little && sizeof(user_id) == 16);

/// A rescue changes contacts, and its shards count their epochs anew.
uint64_t epoch_of(const inbox_state& state) {
  return digest_of("contacts", state.signing->incarnation) + state.epoch;
}

std::vector<user_id> unpack(const std::string& bytes) {
  std::vector<user_id> users(bytes.size() / sizeof(user_id));
  if (!users.empty())
    std::memcpy(users.data(), bytes.data(), users.size() * sizeof(user_id));
  return users;
}

} // namespace

query contact_index::query_of(user_id user) {
  return {keys::list_view(user, list_layout::contacts)};
}

void contact_index::invalidate(user_id user, effect& to) {
  to.erase(keys::list_entry(user, list_layout::contacts, exceptions_row, {}));
}

std::optional<std::vector<user_id>> contact_index::load(const inbox_state& state,
                                                        const std::vector<row>& found) {
  if (found.size() != 2)
    return std::nullopt;
  auto snapshot = record::decode<record::contact_index>(found[snapshot_row].value.bytes());
  auto changes = record::decode<record::contact_index>(found[exceptions_row].value.bytes());
  if (!snapshot || !changes || snapshot->stamp != changes->stamp
      || snapshot->epoch != epoch_of(state))
    return std::nullopt;
  stamp_ = snapshot->stamp;
  exceptions_ = unpack(changes->users);
  auto plain = unpack(snapshot->users);
  if (exceptions_.empty())
    return plain;
  std::vector<user_id> unchanged;
  unchanged.reserve(plain.size());
  std::ranges::set_difference(plain, exceptions_, std::back_inserter(unchanged));
  return unchanged;
}

void contact_index::create(inbox_state& state, const std::vector<user_id>& plain,
                           std::vector<user_id> exceptions, effect& to) {
  stamp_ = static_cast<uint64_t>(state.next_ticket());
  exceptions_ = std::move(exceptions);
  put(state, snapshot_row, plain, to);
  put(state, exceptions_row, exceptions_, to);
}

/// Also writes an unchanged list: if the append of create() was dropped, this invalidates the rows
/// that it was to replace.
void contact_index::add_exceptions(const inbox_state& state, const std::vector<user_id>& users,
                                   effect& to) {
  for (auto user : users)
    if (auto at = std::ranges::lower_bound(exceptions_, user);
        at == exceptions_.end() || *at != user)
      exceptions_.insert(at, user);
  put(state, exceptions_row, exceptions_, to);
}

void contact_index::put(const inbox_state& state, uint64_t number,
                        const std::vector<user_id>& users, effect& to) const {
  std::string bytes(reinterpret_cast<const char*>(users.data()), users.size() * sizeof(user_id));
  to.put(keys::list_entry(state.id, list_layout::contacts, number, {}),
         record::encode(record::contact_index{stamp_, epoch_of(state), std::move(bytes)}));
}

} // namespace parley::core
