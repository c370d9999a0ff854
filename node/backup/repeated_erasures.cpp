#include "node/backup/repeated_erasures.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley {

namespace {

/// Returns the id that follows `mark` in a finding's name, or the one that the name begins with.
template <class Id>
Id id_in(std::string_view name, std::string_view mark = {}) {
  constexpr size_t digits = 2 * sizeof(Id);
  auto at = name.find(mark);
  return at == std::string_view::npos
           ? Id{}
           : parse_hex<Id>(name.substr(at + mark.size(), digits)).value_or(Id{});
}

/// Messages that were written since the restore may have the seqs that the order names.
std::vector<admin::give_command> repeat_order(std::string_view bytes, time_us restored) {
  auto order = record::decode<record::outbox>(bytes);
  if (!order)
    return {};
  auto& until = order->wipe.until;
  until = until == 0 ? restored + 1 : std::min(until, restored + 1);
  auto encoded = record::encode(*order);
  return {{nobody_in({0}), repeat_wipe{std::string{encoded.bytes()}}}};
}

std::vector<admin::give_command> repeat_for_messages(const review_finding& x, time_us restored) {
  if (!x.later_hash.empty())
    return repeat_order(x.later_hash, restored);
  if (x.name.ends_with(" all"))
    return {{id_in<conversation_id>(x.name), repeat_erasure{}}};
  if (auto user = id_in<user_id>(x.name, "of user id:"))
    return {{user, erase_user{x.until}}};
  return {};
}

} // namespace

std::vector<admin::give_command> commands_to_repeat(const review_finding& x, time_us restored) {
  using enum review_finding::kind;
  auto user = x.user.empty() ? id_in<user_id>(x.name, "id:") : user_of(x.user);
  switch (x.what) {
    case closed_account:
      return {{user, close_for_good{}}};
    case erased_account:
      return {{user, repeat_erasure{}}};
    case deleted_tenant:
      return {{tenant_owner(x.name), repeat_tenant_erasure{}}};
    case erased_messages:
      return repeat_for_messages(x, restored);
    case erased_file:
      if (!x.later_hash.empty())
        return {{admin::every_shard{}, erase_file{x.later_hash}}};
      return {};
    default:
      return {};
  }
}

} // namespace parley
