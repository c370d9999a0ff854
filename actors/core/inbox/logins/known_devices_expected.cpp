// The devices that a short token names, before their first login over a socket.

#include "actors/core/inbox/logins/known_devices.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

void known_devices::expect(device_id id) {
  if (is_temporary(id))
    return;
  if (auto& key = state_.account->token_key; std::exchange(expected_under_, key) != key)
    expected_.clear();
  std::erase(expected_, id);
  if (expected_.size() == limits::devices_per_user)
    expected_.erase(expected_.begin());
  expected_.push_back(id);
}

bool known_devices::note_short_token(record::device& known, const origin& from) const {
  constexpr std::chrono::microseconds precision = std::chrono::days{1};
  auto before = known.grant;
  auto is_same_issuer = before.issuer == from.grant.issuer;
  auto ends = state_.now.trusted() + from.lasts.count();
  known.grant = {from.grant.issuer, is_same_issuer ? std::max(before.ends, ends) : ends};
  return !is_same_issuer || known.grant.ends - before.ends > precision.count();
}

complaint known_devices::add_expected(const origin& from) {
  auto now = state_.now.trusted();
  auto is_expected =
    expected_under_ == state_.account->token_key && std::ranges::count(expected_, from.device) != 0;
  if (auto known = state_.known_device(from.device)) {
    constexpr std::chrono::microseconds often = limits::quiet_use_noted_every;
    if (is_expected && (now - known->last_used >= often.count() || has_expired(*known))) {
      known->last_used = now;
      io_.commit(state_.account_row(), [] {});
    }
    return ec::none;
  }
  if (state_.account->token_key.empty())
    return ec::revoked;
  if (!is_expected)
    return {ec::retry, "the node must check the short token again; send it with a new login"};
  std::string unused_token;
  auto added = add({}, false, unused_token, from.device);
  if (added == nullptr)
    return ec::too_many_devices;
  note_short_token(*added, from);
  io_.commit(state_.account_row(), [this, id = from.device] {
    if (auto known = state_.known_device(id))
      announce(*known);
  });
  return ec::none;
}

} // namespace parley::core
