#include "actors/core/inbox/logins/known_devices.hpp"

#include "actors/core/inbox/logins/short_tokens.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>
#include <tuple>

namespace parley::core {

known_devices::known_devices(inbox_state& state, inbox_io& io, online_sessions& sessions,
                             disconnect drop)
    : state_(state), io_(io), sessions_(sessions), disconnect_(std::move(drop)) {
  // nop
}

record::device* known_devices::add(const wire::login& what, bool quiet, std::string& token,
                                   device_id given) {
  token = make_token();
  auto now = state_.now.trusted();
  device_id id{random_number()};
  if (given)
    id = given;
  else if (what.temporary)
    id = temporary_device(day_of(now), id.value);
  else if (!what.device.empty())
    id = device_of(state_.id, what.device);
  if (auto again = state_.known_device(id)) {
    again->token_hash = hash_token(token);
    again->last_used = now;
    describe(*again, what, !quiet && !given);
    return again;
  }
  auto& known = state_.account->devices;
  if (!make_place(is_temporary(id)))
    return nullptr;
  auto& added =
    known.emplace_back(record::device{id, hash_token(token), now, state_.places.total() == 0});
  added.created = now;
  if (is_temporary(id))
    added.tenure = record::tenure::temporary;
  else if (quiet && what.device.empty())
    added.tenure = record::tenure::spare;
  describe(added, what, !quiet && !given);
  tell_webhooks(event_type::device_added, added);
  return &added;
}

/// Temporary devices that have left go, and if there are too many others, the one that is missed
/// least. Temporary and other devices each have their own limit. Returns whether there is a place.
bool known_devices::make_place(bool temporary) {
  auto& known = state_.account->devices;
  auto forget = [this, &known](auto at) {
    forget_cursors(at->id);
    tell_webhooks(event_type::device_revoked, *at);
    return known.erase(at);
  };
  for (auto at = known.begin(); at != known.end();)
    at = is_temporary(at->id) && has_expired(*at) ? forget(at) : at + 1;
  auto is_alike = [temporary](const record::device& x) { return is_temporary(x.id) == temporary; };
  if (static_cast<size_t>(std::ranges::count_if(known, is_alike)) < limits::devices_per_user)
    return true;
  auto least = known.end();
  auto worth = [](const record::device& x) {
    return std::pair{x.tenure == record::tenure::lasting, x.last_used};
  };
  for (auto at = known.begin(); at != known.end(); ++at)
    if (is_alike(*at) && !state_.is_online(at->id)
        && (least == known.end() || worth(*at) < worth(*least)))
      least = at;
  if (least == known.end())
    return false;
  forget(least);
  return true;
}

effect known_devices::forget(const std::vector<device_id>& which) {
  effect change;
  end_short_tokens_at_logout(*state_.account);
  for (auto id : which) {
    forget_cursors(id);
    if (auto known = state_.known_device(id))
      tell_webhooks(event_type::device_revoked, *known);
    if (state_.is_online(id))
      sessions_.end(change, id);
  }
  std::erase_if(state_.account->devices, [&which](const record::device& x) {
    return std::find(which.begin(), which.end(), x.id) != which.end();
  });
  change.put(keys::account(state_.id), record::encode(*state_.account));
  return change;
}

effect known_devices::forget_all() {
  std::vector<device_id> all;
  all.reserve(state_.account->devices.size());
  for (auto& x : state_.account->devices)
    all.push_back(x.id);
  return forget(all);
}

void known_devices::tell_webhooks(event_type type, const record::device& x) {
  if (state_.settings && !is_temporary(x.id))
    io_.tell_webhooks(type,
                      {{"device", in_hex(x.id)}, {"kind", name_of(x.kind)}, {"label", x.label}});
}

void known_devices::forget_cursors(device_id of) {
  io_.load({{keys::cursors(state_.id, of)}}, [this](const rows& found) {
    effect change;
    for (auto& row : found.results[0])
      change.erase(row.key);
    io_.write_droppable(std::move(change));
  });
}

bool known_devices::describe(record::device& known, const wire::login& what, bool shows_library) {
  auto kind = kind_of(known, what);
  auto derives = shows_library ? !what.takes_ticket_key : known.derives_ticket_key;
  auto news = kind != known.kind || derives != known.derives_ticket_key
              || (!what.label.empty() && what.label != known.label);
  known.kind = kind;
  known.derives_ticket_key = derives;
  if (!what.label.empty())
    known.label = what.label;
  return news;
}

wire::device_kind known_devices::kind_of(const record::device& known, const wire::login& what) {
  return what.kind == wire::device_kind::other ? known.kind : what.kind;
}

time_us known_devices::expiry_of(const record::device& x) const {
  if (is_temporary(x.id)) {
    constexpr std::chrono::microseconds away = limits::temporary_device_for;
    constexpr std::chrono::microseconds most = limits::days_kept * std::chrono::hours{24};
    return std::min(x.last_used + away.count(), x.created + most.count());
  }
  auto life = rules_.token_life.count();
  if (constexpr std::chrono::microseconds most = limits::issued_token_unused_for;
      x.grant.issuer != 0)
    life = life == 0 ? most.count() : std::min(life, most.count());
  auto lasts = life == 0 || x.last_used == 0 || state_.account->role == record::role::service;
  return lasts ? 0 : x.last_used + life;
}

bool known_devices::has_expired(const record::device& x) const {
  auto at = expiry_of(x);
  return at != 0 && state_.now.earliest() > at && !state_.is_online(x.id);
}

std::vector<device_id> known_devices::rivals_of(device_id id, wire::device_kind kind) const {
  std::vector<device_id> result;
  for (auto& known : state_.account->devices)
    if (known.kind == kind && known.id != id && state_.is_online(known.id))
      result.push_back(known.id);
  return result;
}

bool known_devices::may_come(device_id id, wire::device_kind kind) const {
  return rules_.second_of(kind) != second_login::reject || rivals_of(id, kind).empty();
}

wire::device known_devices::shown(const record::device& x, device_id to) const {
  auto online = state_.is_online(x.id);
  return {x.id,         x.kind, x.label,    x.created, online ? state_.now.trusted() : x.last_used,
          expiry_of(x), online, x.id == to, x.address, x.has_keys};
}

void known_devices::announce(const record::device& x) const {
  if (!is_temporary(x.id))
    state_.show_everywhere({wire::encode_answer(0, wire::device_added{shown(x)})});
}

void known_devices::announce_since(const online_device& to, time_us away_since) const {
  for (auto& x : state_.account->devices)
    if (x.created > away_since && x.id != to.id && !is_temporary(x.id))
      state_.out->answer(to.who->session, 0, wire::encode_answer(0, wire::device_added{shown(x)}));
}

void known_devices::decide(const waiting_request& x, const wire::list_devices&) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  wire::devices result;
  for (auto& known : state_.account->devices) {
    if (is_temporary(known.id) && has_expired(known))
      continue;
    result.all.push_back(shown(known, x.from->device));
  }
  std::sort(result.all.begin(), result.all.end(), [](const wire::device& a, const wire::device& b) {
    return std::tie(b.online, b.last_used, a.id.value)
           < std::tie(a.online, a.last_used, b.id.value);
  });
  io_.answer_from_memory(x, std::move(result));
}

void known_devices::decide(const waiting_request& x, const wire::revoke& body) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  std::vector<device_id> gone;
  for (auto& known : state_.account->devices) {
    auto named =
      std::find(body.devices.begin(), body.devices.end(), known.id.value) != body.devices.end();
    if (body.others ? known.id != x.from->device : named)
      gone.push_back(known.id);
  }
  io_.commit_for(x, io_.audited(x, forget(gone)), [this, x, gone] {
    io_.answer(x, wire::done{});
    disconnect_(gone, ec::revoked);
  });
}

} // namespace parley::core
