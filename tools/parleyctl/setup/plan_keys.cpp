#include "tools/parleyctl/setup/plan.hpp"

#include "schema/admin/operator_names.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/times.hpp"
#include "schema/limits/logins.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <map>
#include <set>

namespace parley::ctl::setup {

// API keys. A setup file names one SERVICE/KEY.

namespace {

struct known_key {
  std::string scopes;
  std::string fingerprint;
  time_us expires = 0;
};

struct known_service {
  std::string tenant;
  std::map<std::string, known_key> keys{};
};

add_key read_key(table& in, bool stand_ins) {
  auto name = in.name();
  auto slash = std::min(name.find('/'), name.size());
  add_key x{std::string{name.substr(0, slash)},
            std::string{name.substr(std::min(slash + 1, name.size()))}};
  if (normalize_name(x.user) != x.user || normalize_name(x.name) != x.name)
    in.refuse(R"(a key is named SERVICE/KEY, each of a-z 0-9 . _ -, as in [keys."shop/backend"])");
  for (auto word : in.texts("scopes")) {
    auto at = std::ranges::find(scope::names, word);
    if (at == scope::names.end())
      in.refuse("'" + std::string{word} + "' is none of " + scope::in_words(scope::all), "scopes");
    x.allows |= static_cast<scopes>(1 << (at - scope::names.begin()));
  }
  x.tenant = in.text("tenant");
  x.successor_of = in.text("successor_of");
  if (auto expires = in.text("expires"); in.has("expires"))
    in.refuse_if(wire::read_moment(expires, x.expires), "expires");
  if (auto found = in.outside("secret", stand_ins)) {
    auto start = std::string{api_key_mark} + x.user + "~";
    x.token =
      found->text.starts_with(start) ? from_hex(found->text.substr(start.size())).value_or("") : "";
    if (x.token.size() != limits::token_bytes)
      in.refuse(found->origin + " has no API key of this service; make one with: echo " + start
                  + "$(openssl rand -hex 32)",
                "secret");
  }
  in.end();
  if (x.allows == scope::none)
    in.refuse("a key needs 'scopes'", "scopes");
  if (in.has("tenant"))
    in.refuse_if(admin::why_no_tenant(x.tenant), "tenant");
  if (in.has("tenant") && (x.allows & (scope::webhooks | scope::configure)) != 0)
    in.refuse("a key of a tenant cannot have the scopes webhooks and configure", "scopes");
  return x;
}

/// Nodes before 0.6.0 do not have the fact.
time_us expiry_of(const fact& key) {
  auto expires = find_fact(key.facts, "expires");
  return expires != nullptr ? std::get<fact::moment>(expires->value).at : 0;
}

/// A service that does not exist yet gets the tenant of its first key.
known_service service_at_node(const table& in, const add_key& first, plan& of) {
  auto said = of.node.try_asking(admin::give_command{first.user, inspect_state{}});
  if (said.code == ec::unknown_user)
    return {first.tenant};
  auto found = std::get_if<facts>(&said.body);
  if (found == nullptr)
    throw command_failed{said.status, said.text};
  if (!std::get<bool>(find_fact(*found, "service")->value))
    in.refuse("a person has the name " + first.user + "; name another service");
  known_service result{text_in(*found, "tenant")};
  for (auto& key : find_fact(*found, "keys")->facts)
    result.keys[in_words(key.value)] = {text_in(key.facts, "scopes"),
                                        text_in(key.facts, "fingerprint"), expiry_of(key)};
  return result;
}

void plan_key(const table& in, add_key x, known_service& service, plan& out) {
  if (service.tenant != x.tenant)
    in.refuse("all keys of a service must have the tenant of its first key, or none; name another "
              "service for this key",
              "tenant");
  if (service.keys.contains(x.name) || !service.keys.contains(x.successor_of))
    x.successor_of.clear(); // It applies once, so that a later new secret ends the tokens.
  auto [at, is_new] = service.keys.try_emplace(x.name);
  auto& now = at->second;
  if (service.keys.size() > limits::keys_per_service)
    in.refuse("a service has at most " + std::to_string(limits::keys_per_service) + " keys");
  step made{is_new ? "add" : "change", "key", std::string{in.name()}};
  auto fingerprint = x.token.empty() ? now.fingerprint : in_hex(token_name(hash_token(x.token)));
  for (auto& [name, other] : service.keys)
    if (!x.token.empty() && name != x.name && other.fingerprint == fingerprint)
      in.refuse("the key " + x.user + "/" + name + " has the same secret", "secret");
  x.keeps_token = std::exchange(now.fingerprint, fingerprint) == fingerprint && !is_new;
  if (!is_new && now.scopes != scope::in_words(x.allows))
    made.fields.emplace_back("scopes");
  if (!is_new && !x.keeps_token)
    made.fields.emplace_back("secret");
  if (!is_new && now.expires != x.expires)
    made.fields.emplace_back("expires");
  if (!is_new && made.fields.empty())
    return;
  if (x.expires != 0 && x.expires <= ctl::now())
    in.refuse("the expiry of a key must be in the future", "expires");
  if (x.expires != 0)
    require_key_expiry(out.how);
  else if (now.expires != 0)
    x.expires = wire::for_ever;
  made.run = [&out, x, name = made.name] {
    auto key = text_in(out.node.ask(admin::give_command{x.user, x}), "key");
    if (!key.empty() && (x.token.empty() || out.given.stand_ins))
      out.results["keys"][name] = key;
  };
  out.steps.push_back(std::move(made));
}

/// Adds the keys of all services.
void add_other_keys(plan& of, std::map<std::string, known_service>& to) {
  for (admin::list_entries request{admin::list_entries::kind::keys};;) {
    auto page = of.node.ask(request);
    for (auto& key : find_fact(page, "keys")->facts)
      to[text_in(key.facts, "service")].keys.try_emplace(in_words(key.value));
    if (!from_hex(text_in(page, "next"), request.after))
      return;
  }
}

} // namespace

/// Deletions come last, so that a service always has a key that works.
void plan_keys(table& file, plan& out) {
  auto wanted = file.named("keys");
  std::map<std::string, known_service> services;
  for (auto& in : wanted) {
    auto x = read_key(in, out.given.stand_ins);
    if (!services.contains(x.user))
      services[x.user] = service_at_node(in, x, out);
    plan_key(in, x, services[x.user], out);
  }
  if (out.given.prune)
    add_other_keys(out, services);
  for (auto& [service, known] : services)
    for (auto& [key, now] : known.keys)
      if (auto name = std::string{service}.append("/").append(key); !has_name(wanted, name))
        out.add_extra("key", name, [&out, order = admin::give_command{service, remove_key{key}}] {
          out.node.ask(order);
        });
}

} // namespace parley::ctl::setup
