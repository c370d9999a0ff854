#include "tools/parleyctl/setup/plan.hpp"

#include "actors/core/settings/webhook_changes.hpp"
#include "actors/core/webhooks/webhook_check.hpp"
#include "actors/webhooks/http_client.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"
#include "schema/text/base64.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

namespace parley::ctl::setup {

// Webhooks and feeds.

namespace {

constexpr std::string_view secret_mark = "whsec_";

/// Calls `visit` with the name, the bit and the member of each field of a webhook's table.
template <class Visit>
void for_webhook_fields(Visit visit) {
  using bit = change_webhook;
  visit("name", bit::name, &webhook::name);
  visit("url", bit::url, &webhook::url);
  visit("events", bit::events, &webhook::events);
  visit("rooms", bit::rooms, &webhook::rooms);
  visit("users", bit::users, &webhook::users);
  visit("kinds", bit::kinds, &webhook::kinds);
  visit("tags", bit::tags, &webhook::tags);
  visit("with", bit::with, &webhook::with);
  visit("tenant", bit::tenant, &webhook::tenant);
  visit("content", bit::content, &webhook::content);
  visit("own_key", bit::own_key, &webhook::own_key);
  visit("state", bit::off, &webhook::off);
  visit("fail", bit::fails_open, &webhook::fails_open);
  visit("timeout_ms", bit::timeout, &webhook::timeout_ms);
  visit("secret", bit::secret, &webhook::secret);
}

struct wanted_webhook {
  table in;
  change_webhook addition{}; ///< It sets what the table names.
  webhook_id known{};        ///< The webhook of the node that stands for it, if any.
};

// -- reading --------------------------------------------------------------------------------------

void read_receiver(table& in, bool stand_ins, webhook& x) {
  if (!in.has_table("url"))
    x.url = in.text("url");
  else if (auto found = in.outside("url", stand_ins))
    x.url = found->text;
  else
    x.url = "https://example.invalid/" + x.name;
  if (in.has("url"))
    in.refuse_if(http_client{{}}.why_not(x.url, false), "url");
  if (auto found = in.outside("secret", stand_ins)) {
    x.secret = found->text.starts_with(secret_mark)
                 ? from_base64(found->text.substr(secret_mark.size()))
                 : "";
    if (x.secret.empty())
      in.refuse(
        found->origin
          + " has no secret of a webhook; make one with: echo whsec_$(openssl rand -base64 32)",
        "secret");
  }
  x.before_send = in.flag("before_send").value_or(false);
}

void read_filters(table& in, const options& how, webhook& x) {
  x.tenant = in.text("tenant");
  if (in.has("tenant"))
    in.refuse_if(admin::why_no_tenant(x.tenant), "tenant");
  auto names = names_at_node(how).within(x.tenant);
  for (auto room : in.texts("rooms")) {
    auto id = read_conversation(names.conversation(room));
    if (!id)
      in.refuse("a room is key:KEY, or an id of 32 hexadecimal digits", "rooms");
    x.rooms.push_back(*id);
  }
  x.kinds = copies_of(in.texts("kinds"));
  if (x.before_send)
    return;
  for (auto user : in.texts("users"))
    x.users.push_back(names.user(user));
  x.events = copies_of(in.texts("events"));
  x.tags = copies_of(in.texts("tags"));
  x.own_key = in.text("own_key");
  x.content = in.flag("content").value_or(true);
}

change_webhook read_webhook(table& in, bool is_feed, const plan& of) {
  change_webhook result{.values = {.pull = is_feed, .name = std::string{in.name()}}};
  auto& x = result.values;
  if (!is_feed)
    read_receiver(in, of.given.stand_ins, x);
  read_filters(in, of.how, x);
  if (x.before_send) {
    x.fails_open = in.choice("fail", "open", "closed").value_or(false);
    auto timeout = in.number("timeout_ms");
    x.timeout_ms = in.has("timeout_ms") ? timeout : limits::before_send_within.count();
  }
  x.with = copies_of(in.texts("with"));
  x.off = in.choice("state", "off", "on").value_or(false);
  in.end();
  for_webhook_fields([&](const char* field, uint16_t bit, auto member) {
    if (bit == change_webhook::secret ? x.secret.empty()
                                      : bit != change_webhook::name && !in.has(field))
      return;
    result.sets |= bit;
    change_webhook alone{change_webhook::verb::change, {}, bit}; // So that an error has its line.
    alone.values.*member = x.*member;
    in.refuse_if(core::check_change(alone), field);
  });
  in.refuse_if(core::check_change(result));
  return result;
}

// -- comparing ------------------------------------------------------------------------------------

/// Returns the change that makes `now` equal to the table. A state or a secret that the table does
/// not name stays.
change_webhook difference(const change_webhook& wanted, const webhook& now) {
  change_webhook result{change_webhook::verb::change, wanted.values};
  result.values.id = now.id;
  auto as_shown = wanted.values;
  as_shown.secret = hash_token(as_shown.secret);
  for_webhook_fields([&](const char*, uint16_t bit, auto member) {
    auto stays = (bit & (change_webhook::off | change_webhook::secret) & ~wanted.sets) != 0;
    if (!stays && as_shown.*member != now.*member)
      result.sets |= bit;
  });
  return result;
}

bool has_same_name(const change_webhook& wanted, const webhook& now) {
  return now.name == wanted.values.name;
}

/// A webhook that was made by hand or under another name keeps its id, its secret and its events.
bool has_same_job(const change_webhook& wanted, const webhook& now) {
  if (now.pull)
    return (difference(wanted, now).sets & ~(change_webhook::name | change_webhook::off)) == 0;
  return now.url == wanted.values.url && now.tenant == wanted.values.tenant;
}

bool is_wanted(const std::vector<wanted_webhook>& all, webhook_id id) {
  return std::ranges::count(all, id, &wanted_webhook::known) != 0;
}

void find_known(std::vector<wanted_webhook>& all, const cluster_settings& known) {
  for (auto is_same : {has_same_name, has_same_job})
    for (auto& x : all)
      for (auto& now : known.webhooks)
        if (!x.known && !is_wanted(all, now.id) && now.pull == x.addition.values.pull
            && now.before_send == x.addition.values.before_send && is_same(x.addition, now))
          x.known = now.id;
}

// -- planning -------------------------------------------------------------------------------------

void plan_extra_webhooks(const std::vector<wanted_webhook>& wanted, plan& out) {
  std::erase_if(out.settings.webhooks, [&](const webhook& x) {
    auto remove = [&out, id = x.id] {
      out.ask_every_shard(change_webhook{change_webhook::verb::remove, {.id = id}});
    };
    return !is_wanted(wanted, x.id) && x.url != listener_url
           && out.add_extra(x.pull ? "feed" : "webhook",
                            x.name.empty() ? std::to_string(x.id.value) : x.name, remove);
  });
}

void plan_webhook(const wanted_webhook& x, plan& out) {
  auto& values = x.addition.values;
  auto section = values.pull ? "feeds" : "webhooks";
  auto change = x.known ? difference(x.addition, *out.settings.find(x.known)) : x.addition;
  if (x.known)
    out.results[section][values.name]["id"] = x.known.value;
  if (change.sets == 0)
    return;
  facts ignored;
  if (auto code = core::apply(change, out.settings, 0, ignored); code != ec::none)
    x.in.refuse(
      code == ec::too_many
        ? "a deployment has at most " + std::to_string(limits::webhooks) + " webhooks and feeds"
        : "another webhook has this URL or name, or there is a before-send hook already; --prune deletes those that the file lacks");
  step made{x.known ? "change" : "add", values.pull ? "feed" : "webhook", values.name};
  for_webhook_fields([&](const char* field, uint16_t bit, auto) {
    if (x.known && (change.sets & bit) != 0)
      made.fields.emplace_back(field);
  });
  made.run = [&out, change, section] {
    auto shown = out.ask_every_shard(change);
    auto& result = out.results[section][change.values.name];
    result["id"] = static_cast<uint64_t>(number_in(shown, "id"));
    if (auto secret = text_in(shown, "secret");
        !secret.empty() && (change.values.secret.empty() || out.given.stand_ins))
      result["secret"] = secret;
  };
  out.steps.push_back(std::move(made));
}

} // namespace

void plan_webhooks(table& file, plan& out) {
  std::vector<wanted_webhook> wanted;
  for (auto is_feed : {false, true})
    for (auto& in : file.named(is_feed ? "feeds" : "webhooks"))
      wanted.push_back({in, read_webhook(in, is_feed, out)});
  find_known(wanted, out.settings);
  plan_extra_webhooks(wanted, out);
  // A change may free the URL of an addition.
  std::stable_partition(wanted.begin(), wanted.end(),
                        [](auto& x) { return static_cast<bool>(x.known); });
  for (auto& x : wanted)
    plan_webhook(x, out);
}

} // namespace parley::ctl::setup
