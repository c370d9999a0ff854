#include "node/http/people_routes.hpp"

#include "node/http/route_table.hpp"
#include "schema/admin/operator_names.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace parley {

namespace {

using people_request = admin::request_body;

admin::addressee user_in_path(const route_input& x) {
  auto& text = x.names.front();
  if (text.starts_with('@'))
    return text.substr(1);
  if (auto id = parse_hex<user_id>(text))
    return *id;
  throw wire::bad_json{
    "a user in a path must be @NAME, or an id of 32 hexadecimal digits, or id:ID"};
}

uint64_t number_in_path(std::string_view text, uint64_t most = UINT64_MAX) {
  uint64_t result = 0;
  auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), result);
  if (wrong != std::errc{} || end != text.data() + text.size() || result > most)
    throw wire::bad_json{"'" + std::string{text}
                         + "' in the path must be a number in the valid range"};
  return result;
}

template <class What>
people_request to_user(const route_input& x) {
  return admin::give_command{user_in_path(x), What{}};
}

template <class What>
people_request to_conversation(const route_input& x) {
  return admin::give_command{conversation_named(x.names.front()), What{}};
}

template <class What>
people_request to_session(const route_input& x) {
  return admin::give_command{session_id{number_in_path(x.names.front())}, What{}};
}

template <admin::list_entries::kind What>
people_request read_list(const route_input& x) {
  return admin::list_entries{What, x.text("containing"), x.in.get<user_id>("after"),
                             x.in.get<uint32_t>("limit"),
                             What == admin::list_entries::kind::tenants ? "" : x.text("tenant")};
}

people_request read_new_key(const route_input& x) {
  add_key key{{}, x.needed_text("name")};
  key.tenant = x.text("tenant");
  key.expires = x.in.get<time_us>("expires");
  key.successor_of = x.text("successor_of");
  if (x.in.has("tenant") && key.tenant.empty()) // Such a key would open all tenants.
    throw wire::bad_json{admin::why_no_tenant(key.tenant)};
  for (auto word : x.in.need<std::vector<std::string_view>>("scopes")) {
    auto at = std::ranges::find(scope::names, word);
    if (at == scope::names.end())
      throw wire::bad_json{"'scopes' can contain only " + scope::in_words(scope::all)};
    key.allows |= static_cast<scopes>(1 << (at - scope::names.begin()));
  }
  return admin::give_command{user_in_path(x), std::move(key)};
}

/// The message is SEQ, or DEVICE/COUNTER.
people_request read_way(const route_input& x) {
  admin::ask_way way{conversation_named(x.names.front()), {}};
  (x.names.size() == 2 ? way.which.seq : way.which.counter) = number_in_path(x.names.back());
  if (x.names.size() == 3 && !from_hex(x.names[1], way.which.device))
    throw wire::bad_json{"a device must be an id of 16 hexadecimal digits"};
  return way;
}

people_request read_trace(const route_input& x) {
  trace_rule rule;
  if (x.in.only_of({"conversation", "user"}) == "user")
    rule.whom = std::string{wire::user_in(x.in, "user")};
  else
    rule.whom = conversation_named(x.needed_text("conversation"));
  rule.every = x.in.get<uint32_t>("every", 1);
  rule.until = x.now + time_us{x.in.get<uint32_t>("seconds", 600)} * 1'000'000;
  return admin::follow{std::move(rule)};
}

people_request read_push_switch(const route_input& x) {
  change_push change{change_push::verb::change, {x.names.front()}, change_push::off};
  change.values.off = x.in.need<bool>("off");
  return admin::give_command{admin::every_shard{}, std::move(change)};
}

const std::array people_routes = std::to_array<operator_route>({
  {"GET users", read_list<admin::list_entries::kind::users>},
  {"GET users/*", to_user<inspect_state>},
  {"POST users/*/close", to_user<close_for_good>},
  {"POST users/*/doze", to_user<passivate>},
  {"POST users/*/test-push", to_user<test_push>},
  {"GET keys", read_list<admin::list_entries::kind::keys>},
  {"POST users/*/keys", read_new_key},
  {"DELETE users/*/keys/*",
   [](const route_input& x) -> people_request {
     return admin::give_command{user_in_path(x), remove_key{x.names.back()}};
   }},
  {"GET rooms", read_list<admin::list_entries::kind::rooms>},
  {"GET tenants", read_list<admin::list_entries::kind::tenants>},
  {"GET tenant-traffic", read_list<admin::list_entries::kind::tenant_traffic>},
  {"GET tenants/*/usage",
   [](const route_input& x) -> people_request {
     return admin::give_command{tenant_owner(x.names.front()), show_usage{x.text("month")}};
   }},
  {"GET conversations/*", to_conversation<inspect_state>},
  {"POST conversations/*/close", to_conversation<dissolve>},
  {"POST conversations/*/doze", to_conversation<passivate>},
  {"GET conversations/*/messages/*", read_way},
  {"GET conversations/*/messages/*/*", read_way},
  {"GET users/*/delivery",
   [](const route_input& x) -> people_request {
     return admin::give_command{user_in_path(x),
                                explain_delivery{conversation_named(x.needed_text("conversation")),
                                                 x.in.need<uint64_t>("seq")}};
   }},
  {"POST traces", read_trace},
  {"DELETE traces", [](const route_input&) -> people_request { return admin::stop_following{}; }},
  {"GET sessions/*", to_session<inspect_state>},
  {"POST sessions/*/kick", to_session<disconnect_devices>},
  {"GET shards/*",
   [](const route_input& x) -> people_request {
     shard_id shard{static_cast<uint8_t>(number_in_path(x.names.front(), shard_count - 1))};
     return admin::give_command{shard, inspect_state{}};
   }},
  {"GET journal",
   [](const route_input&) -> people_request {
     return admin::give_command{admin::the_journal{}, inspect_state{}};
   }},
  {"GET push",
   [](const route_input&)
     -> people_request { return admin::give_command{admin::every_shard{}, show_push{}}; }},
  {"PATCH push/*", read_push_switch},
});

} // namespace

conversation_id conversation_named(std::string_view text) {
  if (auto id = parse_hex<conversation_id>(text))
    return *id;
  auto comma = std::min(text.find(','), text.size());
  auto one = normalize_name(text.substr(0, comma));
  auto other = normalize_name(text.substr(std::min(comma + 1, text.size())));
  if (!one || !other)
    throw wire::bad_json{
      "a conversation must be an id of 32 hexadecimal digits, or NAME,NAME, or key:KEY"};
  return direct_conversation(user_of(*one), user_of(*other));
}

std::optional<admin::request_body> read_people_call(std::string_view method,
                                                    const std::vector<std::string>& path,
                                                    wire::fields& in, time_us now) {
  return read_route(people_routes, method, path, in, now);
}

} // namespace parley
