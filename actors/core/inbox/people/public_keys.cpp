#include "actors/core/inbox/people/public_keys.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/people/finder.hpp"
#include "actors/core/inbox/people/user_vault.hpp"
#include "actors/core/inbox/tenants/seen_accounts.hpp"
#include "schema/identity.hpp"
#include "schema/limits/sealed.hpp"
#include "schema/sealed/credential.hpp"

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

namespace parley::core {

namespace {

/// Returns the row of a query for one row, if there is one.
template <class Row>
std::optional<Row> row_among(const std::vector<row>& found) {
  return found.empty() ? std::nullopt : record::decode<Row>(found[0].value.bytes());
}

bool is_listed(const record::account& account, device_id device) {
  auto known = std::ranges::find(account.devices, device, &record::device::id);
  return known != account.devices.end() && known->has_keys;
}

/// Returns the signed history key. A row that has none yet may have one in a package.
std::string history_key_of(user_id user, const record::user_keys& x) {
  if (!x.history.empty())
    return x.history;
  for (auto& y : x.devices)
    if (auto found = sealing::signed_history_key_in(y.package);
        sealing::verified_owner(found, user, x.identity))
      return {found.begin(), found.end()};
  return {};
}

} // namespace

public_keys::public_keys(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people) {
  // nop
}

// -- the user's own -------------------------------------------------------------------------

void public_keys::decide(const waiting_request& x, const wire::set_keys& body) {
  if (is_temporary(x.from->device))
    return io_.refuse(
      x, forbidden("a temporary device cannot have keys",
                   "log in without 'temporary', or with a short token that names a device"));
  if (own_)
    return publish(x, body);
  io_.load({query::of_row(keys::user_keys(state_.id))}, [this, x, body](const rows& found) {
    if (!own_)
      own_ = std::make_unique<record::user_keys>(
        row_among<record::user_keys>(found.results[0]).value_or(record::user_keys{}));
    publish(x, body);
  });
}

void public_keys::publish(const waiting_request& x, const wire::set_keys& body) {
  auto device = state_.is_open() ? state_.known_device(x.from->device) : nullptr;
  if (device == nullptr)
    return io_.refuse(x, ec::revoked);
  auto is_other_identity = !own_->identity.empty() && own_->identity != body.identity;
  if (is_other_identity && !body.replace)
    return io_.refuse(x, {ec::conflict, "the user has another identity key"});
  auto is_renewal = !is_other_identity && device->has_keys
                    && std::ranges::any_of(own_->devices, [&](const record::device_keys& y) {
                         return y.device == device->id && y.key == body.key;
                       });
  if (!is_renewal && !count_change(x))
    return;
  state_.account->keys_version += is_renewal ? 0 : 1;
  own_->history = is_other_identity ? std::string{} : history_key_of(state_.id, *own_);
  own_->identity = body.identity;
  std::erase_if(own_->devices, [&](const record::device_keys& y) {
    return is_other_identity || y.device == device->id || !is_listed(*state_.account, y.device)
           || y.key == body.key; // The holder of this key has logged in anew.
  });
  if (own_->devices.size() >= limits::keyed_devices)
    drop_least_recently_used();
  own_->devices.push_back({device->id, std::string{body.key}, std::string{body.package}});
  own_->history = history_key_of(state_.id, *own_);
  for (auto& known : state_.account->devices)
    known.has_keys = std::ranges::count(own_->devices, known.id, &record::device_keys::device) != 0;
  auto change = state_.account_row();
  if (is_other_identity)
    empty_vault(state_, change);
  change.put(keys::user_keys(state_.id), record::encode(*own_));
  if (!is_renewal)
    change = io_.audited(x, std::move(change));
  io_.commit_for(x, std::move(change), [this, x] { io_.answer(x, wire::done{}); });
}

/// Counts a new device key against the limit of the hour, or refuses the request.
bool public_keys::count_change(const waiting_request& x) {
  constexpr auto hour = std::chrono::microseconds{std::chrono::hours{1}}.count();
  auto now = state_.now.trusted();
  if (auto current = static_cast<uint32_t>(now / hour);
      std::exchange(own_->changes_in, current) != current)
    own_->changes = 0;
  if (own_->changes < limits::device_keys_per_hour) {
    ++own_->changes;
    return true;
  }
  auto text = "a user sets up keys at most " + std::to_string(limits::device_keys_per_hour)
              + " times an hour";
  auto refusal = wire::make_error(ec::too_fast, text);
  refusal.retry_after_ms = static_cast<uint32_t>((hour - now % hour) / 1000 + 1);
  io_.answer(x, refusal);
  return false;
}

void public_keys::drop_least_recently_used() {
  auto use_of = [this](const record::device_keys& x) {
    return std::pair{state_.is_online(x.device), state_.known_device(x.device)->last_used};
  };
  own_->devices.erase(std::ranges::min_element(own_->devices, {}, use_of));
}

// -- those of others ------------------------------------------------------------------------

/// A user who may not ask for strangers gets the keys of those who share the named conversation.
void public_keys::decide(const waiting_request& x, const wire::ask_keys& body) {
  std::vector<query> queries;
  std::set<user_id> strangers;
  for (auto name : body.names) {
    auto user = user_of(*normalize_name(name));
    queries.push_back(query::of_row(keys::account(user)));
    queries.push_back(query::of_row(keys::user_keys(user)));
    if (x.what.probing && is_stranger(user))
      strangers.insert({user, state_.id});
  }
  if (queries.empty())
    return answer(x, body.packages, {});
  auto of_users = queries.size();
  for (auto user : strangers)
    queries.push_back(query::of_row(keys::member(body.conversation, user)));
  auto then = [this, x, packages = body.packages, of_users](const rows& found) {
    std::span all{found.results};
    if (found.code != ec::none)
      io_.answer(x, wire::make_error(ec::retry));
    else if (std::ranges::any_of(all.subspan(of_users), [](auto& y) { return y.empty(); }))
      refuse_probing(x, io_);
    else
      answer(x, packages, all.first(of_users));
  };
  read_seen(io_, *x.from, std::move(queries), true, then);
}

bool public_keys::is_stranger(user_id user) const {
  auto known = people_.find(user);
  return user != state_.id && (known == nullptr || !known->contact)
         && !state_.list.contains(direct_conversation(state_.id, user));
}

/// `found` has the account and the keys of each user in turn.
void public_keys::answer(const waiting_request& x, bool packages,
                         std::span<const std::vector<row>> found) {
  std::deque<std::pair<std::string, record::user_keys>> shown;
  wire::keys_page page;
  for (size_t i = 0; i < found.size(); i += 2) {
    auto account = row_among<record::account>(found[i]);
    if (!account || account->closed != 0)
      continue;
    auto& [name, published] = shown.emplace_back(
      account->name, row_among<record::user_keys>(found[i + 1]).value_or(record::user_keys{}));
    auto& out = page.users.emplace_back(wire::user_keys{user_of(name), name, published.identity});
    out.history = published.history = history_key_of(out.user, published);
    for (auto& y : published.devices) {
      if (!is_listed(*account, y.device))
        continue;
      out.keys.push_back(y.key);
      if (packages)
        out.packages.push_back(y.package);
    }
  }
  auto misses = found.size() / 2 - page.users.size();
  io_.answer(x, std::move(page));
  state_.out->parcel_for(x.from->session).misses += static_cast<uint16_t>(misses);
}

} // namespace parley::core
