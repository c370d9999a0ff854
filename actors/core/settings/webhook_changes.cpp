#include "actors/core/settings/webhook_changes.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"
#include "schema/text/base64.hpp"

#include <algorithm>

namespace parley::core {

namespace {

using verb = change_webhook::verb;

void set_values(const change_webhook& x, webhook& to) {
  auto set = [&x, &to](uint16_t which, auto member) {
    if ((x.sets & which) != 0)
      to.*member = x.values.*member;
  };
  set(change_webhook::url, &webhook::url);
  set(change_webhook::url, &webhook::by_key);
  set(change_webhook::events, &webhook::events);
  set(change_webhook::rooms, &webhook::rooms);
  set(change_webhook::users, &webhook::users);
  set(change_webhook::kinds, &webhook::kinds);
  set(change_webhook::content, &webhook::content);
  set(change_webhook::own_key, &webhook::own_key);
  set(change_webhook::off, &webhook::off);
  set(change_webhook::fails_open, &webhook::fails_open);
  set(change_webhook::timeout, &webhook::timeout_ms);
  set(change_webhook::tags, &webhook::tags);
  set(change_webhook::with, &webhook::with);
  set(change_webhook::tenant, &webhook::tenant);
  set(change_webhook::name, &webhook::name);
  to.settle();
}

void replace_secret(webhook& x, std::string secret, time_us now) {
  x.old_secret = std::exchange(x.secret, std::move(secret));
  x.old_until = now + std::chrono::microseconds{limits::webhook_old_secret_for}.count();
}

bool sets_secret(const change_webhook& x) {
  return (x.sets & change_webhook::secret) != 0;
}

/// Whether the change is one for this kind of webhook.
bool suits(const change_webhook& x, const webhook& hook) {
  constexpr auto of_events = change_webhook::events | change_webhook::users
                             | change_webhook::content | change_webhook::own_key
                             | change_webhook::tags;
  constexpr auto of_questions = change_webhook::fails_open | change_webhook::timeout;
  if (hook.before_send)
    return (x.sets & of_events) == 0 && x.what != verb::replay && hook.url != listener_url;
  return (x.sets & of_questions) == 0
         && (!hook.pull || (hook.url.empty() && x.what != verb::renew_secret && !sets_secret(x)));
}

bool clashes(const webhook& x, const cluster_settings& with) {
  return std::ranges::any_of(with.webhooks, [&x](const webhook& other) {
    if (other.id != x.id && !x.name.empty() && other.name == x.name && other.pull == x.pull)
      return true;
    return other.id != x.id && other.before_send == x.before_send
           && (x.before_send
               || (other.url == x.url && other.tenant == x.tenant && x.url != listener_url
                   && !x.pull));
  });
}

webhook& add_to(cluster_settings& all, const change_webhook& x) {
  auto& added = all.webhooks.emplace_back();
  added.id = {++all.last_id.value};
  added.before_send = x.values.before_send;
  added.timeout_ms = added.before_send ? limits::before_send_within.count() : 0;
  added.pull = x.values.pull;
  added.secret = added.pull ? "" : sets_secret(x) ? x.values.secret : make_token();
  return added;
}

/// Nothing of one that lets everything through.
void add_filter(std::string_view name, const std::vector<std::string>& words, facts& out) {
  facts items;
  for (auto& x : words)
    items.emplace_back(name, x);
  if (!items.empty())
    out.push_back({name, fact::list{words.size()}, std::move(items)});
}

} // namespace

ec apply(const change_webhook& x, cluster_settings& to, time_us now, facts& shown) {
  if (x.what == verb::add && to.webhooks.size() >= limits::webhooks)
    return ec::too_many;
  auto id = x.what == verb::add ? add_to(to, x).id : x.values.id;
  auto hook = std::ranges::find(to.webhooks, id, &webhook::id);
  if (hook == to.webhooks.end())
    return ec::no_request;
  set_values(x, *hook);
  if (!suits(x, *hook))
    return ec::forbidden;
  if (clashes(*hook, to))
    return ec::conflict;
  if ((x.sets & change_webhook::off) != 0 && hook->off) // A takeover must not switch it on.
    std::erase(to.operations.takeover.paused_webhooks, id);
  if (x.what == verb::renew_secret) {
    replace_secret(*hook, make_token(), now);
  } else if (sets_secret(x) && x.values.secret != hook->secret) {
    replace_secret(*hook, x.values.secret, now);
  } else if (x.what == verb::replay) {
    ++hook->replays;
    hook->replay_since = x.values.replay_since;
  }
  shown = describe(*hook);
  shown.insert(shown.begin(), {"id", id.value});
  if ((x.what == verb::add && !hook->pull) || x.what == verb::renew_secret)
    shown.emplace_back("secret", "whsec_" + to_base64(hook->secret));
  if (x.what == verb::remove) {
    shown = {{"removed", id.value}};
    to.webhooks.erase(hook);
  }
  return ec::none;
}

facts describe(const webhook& x) {
  facts result{{"url", x.url},
               {"state", x.off ? "off" : "on"},
               {"before-send", x.before_send},
               {"set-by", x.by_key ? "key" : "operator"}};
  if (x.before_send)
    result.insert(result.end(),
                  {{"fail", x.fails_open ? "open" : "closed"}, {"timeout-ms", x.timeout_ms}});
  else
    result.insert(result.end(), {{"content", x.content}, {"own-key", x.own_key}});
  if (x.pull)
    result.emplace_back("pull", true);
  if (!x.tenant.empty())
    result.emplace_back("tenant", x.tenant);
  if (!x.name.empty())
    result.emplace_back("name", x.name);
  std::vector<std::string> rooms;
  rooms.reserve(x.rooms.size());
  for (auto id : x.rooms)
    rooms.push_back(in_hex(id));
  add_filter("events", x.events, result);
  add_filter("rooms", rooms, result);
  add_filter("users", x.users, result);
  add_filter("kinds", x.kinds, result);
  add_filter("tags", x.tags, result);
  add_filter("with", x.with, result);
  return result;
}

} // namespace parley::core
