#include "actors/core/inbox/inbox_io.hpp"

#include "actors/core/access/audit_events.hpp"
#include "schema/identity.hpp"

namespace parley::core {

void inbox_io::load_partial(std::vector<query> queries, bool latest,
                            std::function<void(const rows&)> then) {
  auto own = shard_of(state_.id);
  auto is_own = [own](const query& x) { return keys::group_of(x.range.from) == own; };
  auto confirms = latest && state_.in_cluster && std::ranges::any_of(queries, is_own);
  auto take = [this, own, confirms, then = std::move(then)](const rows& found) {
    state_.list.absent.add(found.absent);
    if (confirms && found.code == ec::none && (found.absent & mask_of(own)) == 0)
      confirming_token_ = std::max(confirming_token_, found.token);
    then(found);
  };
  load_elsewhere(std::move(queries), std::move(take), latest, true);
}

record::audit inbox_io::about_account(record::audit x) const {
  if (!state_.account)
    return x;
  x.tenant = state_.account->tenant;
  if (state_.account->role == record::role::service)
    x.target = "service " + state_.account->name;
  if (state_.account->role == record::role::service && x.actor.empty())
    x.actor = state_.account->name;
  return x;
}

effect inbox_io::audited(const waiting_request& x, effect change) {
  return writer_io::audited(about_account(audit_record_of(*x.from, x.what.body)),
                            std::move(change));
}

effect inbox_io::audited(const command& x, effect change) {
  return x.audit ? writer_io::audited(about_account(*x.audit), std::move(change)) : change;
}

void inbox_io::hash(std::string password, std::string hash,
                    std::function<void(const hashed&)> then) {
  (*hashes_)[next_token()] = [this, reserve = uses_reserve(), then = std::move(then)](auto& done) {
    reserve_scope inherited{*this, reserve};
    then(done);
  };
  state_.out->hashes.push_back({state_.id, last_token(), std::move(password), std::move(hash)});
}

void inbox_io::check_jwt(std::string token, std::string name,
                         std::function<void(const hashed&)> then) {
  (*hashes_)[next_token()] = std::move(then);
  state_.out->hashes.push_back({state_.id, last_token(), std::move(token), {}, std::move(name)});
}

void inbox_io::take(const hashed& x) {
  if (auto waiting = hashes_->extract(x.token); !waiting.empty())
    waiting.mapped()(x);
}

void inbox_io::tell_webhooks(event_type type, facts what, conversation_id in) {
  if (!state_.settings)
    return;
  if (state_.account)
    what.insert(what.begin(), {"user", state_.account->name});
  put_event(type, std::move(what), in, state_.tenant());
}

} // namespace parley::core
