#include "tools/parleyctl/setup/plan.hpp"

#include "actors/core/push/credentials.hpp"
#include "actors/core/push/signing_key.hpp"
#include "actors/core/settings/push_changes.hpp"
#include "schema/identity.hpp"
#include "tools/parleyctl/commands/push_key_files.hpp"

namespace parley::ctl::setup {

namespace {

/// Lets `take` read the key that `field` names. Returns false if a stand-in has to do.
template <class Take>
bool read_push_key(table& in, const char* field, bool stand_ins, Take take, change_push& to) {
  auto found = in.outside(field, stand_ins);
  if (stand_ins)
    return false;
  try {
    take(found->origin, found->text + "\n", to);
  } catch (const command_failed& why) {
    in.refuse(why.what(), field);
  }
  return true;
}

void read_apple_app(table& in, bool stand_ins, change_push& to) {
  auto& x = to.values;
  if (!read_push_key(in, "apns", stand_ins, take_apns_key, to))
    x.key = core::signing_key::generate();
  x.key_id = in.text("key_id");
  x.issuer = in.text("team");
  x.topic = in.text("topic");
  x.url = in.text("url");
  if (in.flag("sandbox").value_or(false)) {
    in.refuse_if(x.url.empty() ? "" : "an app has either 'sandbox' or 'url'", "url");
    x.url = apns_sandbox;
  }
}

void read_firebase_app(table& in, bool stand_ins, change_push& to) {
  auto& x = to.values;
  x.provider = wire::push_provider::fcm;
  x.url = in.text("url");
  if (read_push_key(in, "fcm", stand_ins, take_service_account, to))
    return;
  x.key = core::signing_key::generate_rsa();
  x.issuer = "stand-in@example.invalid";
  x.topic = "stand-in";
}

/// Returns the addition of a complete and checked app.
change_push read_push_app(table& in, bool stand_ins) {
  if (std::ranges::count_if(std::array{"apns", "fcm", "web"}, [&in](auto x) { return in.has(x); })
      != 1)
    in.refuse("a push app has exactly one of 'apns', 'fcm' and 'web'");
  change_push result{.values = {std::string{in.name()}}};
  auto& x = result.values;
  if (in.has("apns")) {
    read_apple_app(in, stand_ins, result);
  } else if (in.has("fcm")) {
    read_firebase_app(in, stand_ins, result);
  } else {
    x.provider = wire::push_provider::web;
    x.issuer = in.text("web");
    x.hosts = copies_of(in.texts("hosts"));
  }
  x.text = in.flag("text").value_or(in.has("web"));
  x.off = in.choice("state", "off", "on").value_or(false);
  in.end();
  core::complete_app(x);
  in.refuse_if(core::check_app(x));
  return result;
}

/// Turns an addition into the change of `now`, and returns the names of what differs.
std::vector<std::string> reduce_to_change(change_push& x, const table& in, const push_app& now) {
  x = {change_push::verb::change, x.values};
  auto as_shown = x.values;
  as_shown.key = in.has("web") ? now.key : hash_token(as_shown.key);
  as_shown.off = in.has("state") ? as_shown.off : now.off;
  std::vector<std::string> result;
  auto compare = [&](const char* field, uint16_t bit, auto member) {
    if (as_shown.*member == now.*member)
      return;
    x.sets |= bit;
    result.emplace_back(field);
  };
  compare("state", change_push::off, &push_app::off);
  compare("text", change_push::text, &push_app::text);
  compare("key", change_push::key, &push_app::key);
  compare("key_id", change_push::key_id, &push_app::key_id);
  compare("account", change_push::issuer, &push_app::issuer);
  compare("topic", change_push::topic, &push_app::topic);
  compare("url", change_push::url, &push_app::url);
  compare("token_url", change_push::token_url, &push_app::token_url);
  compare("hosts", change_push::hosts, &push_app::hosts);
  return result;
}

void plan_push_app(table& in, plan& out) {
  auto change = read_push_app(in, out.given.stand_ins);
  step made{"add", "push app", change.values.name};
  if (auto now = out.settings.push.find(in.name())) {
    made.verb = "change";
    made.fields = reduce_to_change(change, in, *now);
    if (made.fields.empty())
      return;
  }
  if (facts shown; core::apply(change, out.settings.push, shown) != ec::none)
    in.refuse(text_in(shown, "reason"));
  made.run = [&out, change] { out.ask_every_shard(change); };
  out.steps.push_back(std::move(made));
}

} // namespace

void plan_push_apps(table& file, plan& out) {
  auto wanted = file.named("push_apps");
  std::erase_if(out.settings.push.apps, [&](const push_app& x) {
    auto remove = [&out, name = x.name] {
      out.ask_every_shard(change_push{change_push::verb::remove, {name}});
    };
    return !has_name(wanted, x.name) && out.add_extra("push app", x.name, remove);
  });
  for (auto& in : wanted)
    plan_push_app(in, out);
}

} // namespace parley::ctl::setup
