#include "actors/core/settings/settings_row.hpp"

#include "actors/core/settings/operations_changes.hpp"
#include "actors/core/settings/push_changes.hpp"
#include "actors/core/settings/takeover_changes.hpp"
#include "actors/core/settings/webhook_changes.hpp"
#include "schema/identity.hpp"
#include "schema/text/base64.hpp"

#include <memory>
#include <utility>

namespace parley::core {

void settings_row::load(const std::vector<row>& found) {
  for (auto& x : found)
    current_ = decode_settings(x.value.bytes());
}

void settings_row::copy(const settings_ptr& original, effect& change) {
  if (take_newer(current_, original))
    change.put(keys::settings(shard_), encode(*current_));
}

template <class Apply>
outcome settings_row::revise(effect& change, Apply apply) {
  auto next = current_ ? *current_ : cluster_settings{};
  outcome result;
  result.code = apply(next, result.facts);
  if (result.code != ec::none)
    return result;
  result.facts.emplace_back("version", ++next.version);
  copy(std::make_shared<const cluster_settings>(std::move(next)), change);
  return result;
}

outcome settings_row::decide(const change_webhook& x, time_us now, effect& change) {
  return revise(change,
                [&](cluster_settings& next, facts& shown) { return apply(x, next, now, shown); });
}

outcome settings_row::decide(const change_push& x, time_us, effect& change) {
  return revise(change,
                [&](cluster_settings& next, facts& shown) { return apply(x, next.push, shown); });
}

outcome settings_row::decide(const change_operations& x, time_us now, effect& change) {
  return revise(change, [&](cluster_settings& next, facts& shown) {
    return apply_takeover(x, next, now) ? ec::none : apply(x, next.operations, now, shown);
  });
}

ec settings_row::change_rights(const std::function<ec(rights_settings&)>& apply, effect& change) {
  auto apply_and_count = [&apply](cluster_settings& next, facts&) {
    ++next.rights.version;
    return apply(next.rights);
  };
  return revise(change, apply_and_count).code;
}

ec settings_row::change_app(const std::function<ec(cluster_settings&)>& apply, effect& change) {
  return revise(change, [&apply](cluster_settings& next, facts&) { return apply(next); }).code;
}

outcome settings_row::show(const show_webhooks& x) const {
  outcome result;
  for (auto& hook : current_ ? current_->webhooks : std::vector<webhook>{})
    if (!x.id || x.id == hook.id)
      result.facts.emplace_back("id", hook.id.value, describe(hook));
  if (x.id && result.facts.empty())
    result.code = ec::no_request;
  return result;
}

outcome settings_row::show(const show_push&) const {
  return {.facts = describe(current_ ? current_->push : push_settings{})};
}

outcome settings_row::show(const show_setup&) const {
  auto shown = current_ ? *current_ : cluster_settings{};
  shown.operations = {};
  shown.issuers = {};
  for (auto& hook : shown.webhooks) {
    hook.secret = hash_token(hook.secret);
    hook.old_secret.clear();
  }
  for (auto& app : shown.push.apps)
    app.key = hash_token(app.key);
  return {.facts = {{"settings", to_base64(encode(shown).bytes())}}};
}

} // namespace parley::core
