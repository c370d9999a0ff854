#include "actors/core/settings/push_changes.hpp"

#include "schema/limits/push.hpp"

#include <algorithm>

namespace parley::core {

namespace {

using wire::push_provider;

ec refuse_app(ec code, const std::string& reason, facts& shown) {
  shown = {{"reason", reason}};
  return code;
}

fact hosts_of(const push_app& x) {
  fact result{"hosts", fact::list{x.hosts.size()}};
  for (auto& host : x.hosts)
    result.facts.emplace_back("host", host);
  return result;
}

facts facts_of_app(const push_app& x) {
  auto with = [&x](std::string_view provider, const facts& own) {
    facts result{{"provider", provider}, {"state", x.off ? "off" : "on"}, {"text", x.text}};
    result.insert(result.end(), own.begin(), own.end());
    return result;
  };
  if (x.provider == push_provider::apns)
    return with("apns",
                {{"key-id", x.key_id}, {"team", x.issuer}, {"topic", x.topic}, {"url", x.url}});
  if (x.provider == push_provider::fcm)
    return with("fcm", {{"key-id", x.key_id},
                        {"account", x.issuer},
                        {"project", x.topic},
                        {"url", x.url},
                        {"token-url", x.token_url}});
  return with("web", {{"contact", x.issuer}, {"public-key", x.public_key}, hosts_of(x)});
}

ec show_changed_app(const push_app& x, facts& shown) {
  shown = facts_of_app(x);
  shown.insert(shown.begin(), {"name", x.name});
  return ec::none;
}

ec add_app(const push_app& x, push_settings& to, facts& shown) {
  if (to.find(x.name) != nullptr)
    return refuse_app(ec::conflict, "there is a push app named " + x.name + " already", shown);
  if (to.apps.size() >= limits::push_apps)
    return refuse_app(ec::too_many,
                      "a cluster has at most " + std::to_string(limits::push_apps) + " push apps",
                      shown);
  return show_changed_app(to.apps.emplace_back(x), shown);
}

ec change_app(const change_push& x, push_app& to, facts& shown) {
  constexpr uint16_t of_all_providers = change_push::off | change_push::text;
  if ((x.sets & ~of_all_providers) != 0 && x.values.provider != to.provider)
    return refuse_app(ec::conflict, to.name + " is an app of another provider", shown);
  if ((x.sets & change_push::key) != 0 && to.provider == push_provider::web)
    return refuse_app(ec::forbidden,
                      "the key of Web Push never changes, because subscriptions depend on it",
                      shown);
  set_app_values(x, to);
  return show_changed_app(to, shown);
}

ec set_push_delay(uint32_t delay_ms, push_settings& to, facts& shown) {
  if (std::chrono::milliseconds{delay_ms} > limits::push_delay_max)
    return refuse_app(
      ec::malformed,
      "the delay is at most " + std::to_string(limits::push_delay_max.count()) + " seconds", shown);
  to.delay_ms = delay_ms;
  shown = {{"delay-ms", delay_ms}};
  return ec::none;
}

} // namespace

void set_app_values(const change_push& x, push_app& to) {
  auto set = [&](uint16_t bit, auto member) {
    if ((x.sets & bit) != 0)
      to.*member = x.values.*member;
  };
  set(change_push::off, &push_app::off);
  set(change_push::text, &push_app::text);
  set(change_push::key, &push_app::key);
  set(change_push::key_id, &push_app::key_id);
  set(change_push::issuer, &push_app::issuer);
  set(change_push::topic, &push_app::topic);
  set(change_push::url, &push_app::url);
  set(change_push::token_url, &push_app::token_url);
  set(change_push::hosts, &push_app::hosts);
}

ec apply(const change_push& x, push_settings& to, facts& shown) {
  auto& name = x.values.name;
  if (x.what > change_push::verb::delay)
    return refuse_app(ec::unsupported, "there is no such change of push apps", shown);
  if (x.what == change_push::verb::delay)
    return set_push_delay(x.delay_ms, to, shown);
  if (x.what == change_push::verb::add)
    return add_app(x.values, to, shown);
  auto app = std::ranges::find(to.apps, name, &push_app::name);
  if (app == to.apps.end())
    return refuse_app(ec::no_request, "there is no push app named " + name, shown);
  if (x.what == change_push::verb::change)
    return change_app(x, *app, shown);
  to.apps.erase(app);
  shown = {{"removed", name}};
  return ec::none;
}

facts describe(const push_settings& x) {
  fact apps{"apps", fact::list{x.apps.size()}};
  for (auto& app : x.apps)
    apps.facts.emplace_back("name", app.name, facts_of_app(app));
  return {{"delay-ms", x.delay_ms}, std::move(apps)};
}

} // namespace parley::core
