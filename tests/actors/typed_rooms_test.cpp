// Random room types, roles and requests on a whole node, against a model of the table.

#include "schema/rights.hpp"
#include "tests/actors/client_fixture.hpp"
#include "tests/support/codes.hpp"

#include <boost/test/unit_test.hpp>

#include <functional>
#include <random>
#include <set>

BOOST_AUTO_TEST_SUITE(typed_rooms_test)

using namespace parley;

namespace {

using names = std::set<std::string_view>;

/// The model of a room in which ada acts on bob.
struct situation {
  conversation_id room;
  seq_t of_ada = 0;
  seq_t of_bob = 0;
  uint64_t counter = 0;
};

struct deed {
  std::vector<std::string_view> needs;
  std::function<wire::client_body(const situation&)> make;
  bool needs_rank = false; ///< Above that of bob.
};

wire::client_body message(const situation& at, wire::content_extra extra) {
  return wire::send{at.room,
                    {},
                    at.counter,
                    0,
                    {{}, "words", std::make_shared<const wire::content_extra>(std::move(extra))}};
}

wire::client_body revision(const situation& at, seq_t target, wire::revision_kind kind) {
  wire::revision what{target, kind};
  what.content.body = kind == wire::revision_kind::edit ? "other words" : "";
  what.reaction = kind == wire::revision_kind::react ? "+1" : "";
  return wire::revise{at.room, at.counter, 0, what};
}

deed setting(std::string_view needs, wire::room_change what, wire::room_access access = {}) {
  return {{needs}, [=](auto& at) { return wire::change_room{at.room, what, "words", access}; }};
}

deed to_bob(std::string_view needs, wire::member_change what, bool needs_rank = true) {
  return {
    {needs}, [=](auto& at) { return wire::change_members{at.room, {"bob"}, what}; }, needs_rank};
}

const std::string file_hash(32, 'h');

const std::vector<deed> deeds{
  {{"write"}, [](auto& at) { return message(at, {}); }},
  {{"reply"}, [](auto& at) { return message(at, {.thread = at.of_bob}); }},
  {{"write", "attach"},
   [](auto& at) { return message(at, {.attachments{{"a.txt", "text/plain", 1, file_hash}}}); }},
  {{"write", "mention_all"}, [](auto& at) { return message(at, {.mention_all = true}); }},
  {{"react"}, [](auto& at) { return revision(at, at.of_bob, wire::revision_kind::react); }},
  {{"edit"}, [](auto& at) { return revision(at, at.of_ada, wire::revision_kind::edit); }},
  {{"recall_own"}, [](auto& at) { return revision(at, at.of_ada, wire::revision_kind::recall); }},
  {{"recall_others"},
   [](auto& at) { return revision(at, at.of_bob, wire::revision_kind::recall); },
   true},
  {{"pin"}, [](auto& at) { return wire::pin_message{at.room, at.of_bob, true}; }},
  {{"invite"}, [](auto& at) { return wire::invite{at.room, {"cleo"}}; }},
  {{"remove"}, [](auto& at) { return wire::kick{at.room, {"bob"}}; }, true},
  {{"leave"}, [](auto& at) { return wire::leave{at.room}; }},
  {{"see_members"}, [](auto& at) { return wire::list_members{at.room, {}}; }},
  {{"see_members"}, [](auto& at) { return wire::list_readers{at.room, at.of_ada}; }},
  {{"see_log"}, [](auto& at) { return wire::read_room_log{at.room}; }},
  {{"set_timer"}, [](auto& at) { return wire::set_disappearing{at.room, {}, 60}; }},
  to_bob("ban", wire::member_change::ban),
  to_bob("mute", wire::member_change::mute),
  to_bob("approve", wire::member_change::approve, false),
  setting("rename", wire::room_change::title),
  setting("announce", wire::room_change::announcement),
  setting("quiet", wire::room_change::quiet),
  setting("close", wire::room_change::access),
  setting("set_access", wire::room_change::access, wire::room_access::open),
  setting("pace", wire::room_change::slow),
  setting("set_retention", wire::room_change::keep),
  setting("share_history", wire::room_change::history),
  setting("dissolve", wire::room_change::dissolve),
};

constexpr std::array<std::string_view, 4> roles{"member", "admin", "teacher", "helper"};

/// The table as the manual describes it.
struct model {
  explicit model(std::mt19937& dice) {
    for (auto role : roles) {
      auto is_built_in = role == "member" || role == "admin";
      if (is_built_in && dice() % 3 == 0)
        continue;
      auto& listed = type.roles.emplace_back(wire::typed_role{role});
      listed.rank = is_built_in || dice() % 2 == 0 ? 0 : static_cast<uint32_t>(1 + dice() % 99);
      for (auto& row : permissions)
        if (dice() % 3 != 0)
          listed.can.push_back(row.name);
    }
    type.hide_member_events = dice() % 2 == 0;
  }

  names table_of(std::string_view role) const {
    if (auto listed = find_named(type.roles, role))
      return {listed->can.begin(), listed->can.end()};
    names result;
    for (auto& row : permissions)
      if (row.lowest == wire::room_role::member
          || (role == "admin" && row.lowest == wire::room_role::admin))
        result.insert(row.name);
    result.erase("invite"); // The rooms are managed.
    return result;
  }

  names can(std::string_view role, bool is_quiet, bool is_muted) const {
    auto result = table_of(role);
    if (is_muted || (is_quiet && !result.contains("write_in_quiet")))
      for (auto name : {"write", "reply", "react", "attach", "edit", "invite"})
        result.erase(name);
    return result;
  }

  uint32_t rank_of(std::string_view role) const {
    if (role == "member" || role == "admin")
      return role == "member" ? 10 : 50;
    auto rank = find_named(type.roles, role)->rank;
    return rank != 0 ? rank : 20;
  }

  wire::room_type type{"class"};
};

wire::roster_entry entry_for(std::string_view user, std::string_view role) {
  if (role == "member" || role == "admin")
    return {user, role == "admin" ? wire::room_role::admin : wire::room_role::member};
  return {user, wire::room_role::member, role};
}

struct school : client_fixture {
  school() {
    dir->agreed_format = record::format_version;
    record::account service{"app", record::role::service, {}, {}, 1};
    service.keys.push_back({"key", hash_token("key"), scope::rooms | scope::configure, 1});
    effect change;
    change.put(keys::account(user_of("app")), record::encode(service));
    BOOST_REQUIRE(disk->write({&change, 1}).ok());
    import("cleo");
    ada = log_in("ada", import("ada"));
    bob = log_in("bob", import("bob"));
    backend = connect();
    say(backend, 1, wire::hello{});
    must(backend, wire::quiet_login{{"app", {}, "key", {}}});
  }

  wire::server_body ask(caf::io::connection_handle who, const wire::client_body& what) {
    say(who, ++number, what);
    std::optional<wire::server_body> result;
    for (auto& bytes : heard(who)) {
      auto said = *wire::decode_server(kept.emplace_back(bytes));
      if (auto news = std::get_if<wire::can_change>(&said.body); news && who == ada)
        pushed_to_ada[news->conversation] = {news->can.begin(), news->can.end()};
      if (auto pushed = std::get_if<wire::message>(&said.body))
        ack(who, pushed->conversation, pushed->seq);
      if (said.request == number)
        result = said.body;
    }
    BOOST_REQUIRE(result.has_value());
    return *result;
  }

  wire::server_body must(caf::io::connection_handle who, const wire::client_body& what) {
    auto result = ask(who, what);
    auto refused = std::get_if<wire::error>(&result);
    BOOST_TEST_REQUIRE(refused == nullptr, (refused ? refused->text : ""));
    return result;
  }

  /// Both write while the room has no type.
  situation room_with(std::string_view role_of_ada, std::string_view role_of_bob) {
    situation at;
    wire::create_room made{
      .nonce = ++number, .title = "room", .members{"ada", "bob"}, .managed = true};
    at.room = std::get<wire::change>(must(backend, made)).room;
    at.of_bob = std::get<wire::sent>(must(bob, wire::send{at.room, {}, 1, 0, {{}, "one"}})).seq;
    at.of_ada = std::get<wire::sent>(must(ada, wire::send{at.room, {}, 1, 0, {{}, "two"}})).seq;
    at.counter = 2;
    must(backend, wire::set_roster{at.room,
                                   "room",
                                   {entry_for("ada", role_of_ada), entry_for("bob", role_of_bob)},
                                   "class"});
    return at;
  }

  caf::io::connection_handle backend;
  caf::io::connection_handle ada;
  caf::io::connection_handle bob;
  uint64_t number = 10;
  std::vector<frame> kept;
  std::map<conversation_id, names> pushed_to_ada;
};

} // namespace

BOOST_AUTO_TEST_CASE(random_types_roles_and_requests_follow_the_table) {
  std::mt19937 dice{87};
  school node;
  std::map<std::pair<size_t, bool>, size_t> tried;
  for (size_t trial = 0; trial < 20 * deeds.size(); ++trial) {
    model table{dice};
    auto own = roles[dice() % roles.size()];
    auto theirs = roles[dice() % roles.size()];
    auto is_quiet = dice() % 5 == 0;
    auto is_muted = dice() % 8 == 0;
    node.must(node.backend, table.type);
    auto at = node.room_with(own, theirs);
    if (is_quiet)
      node.must(node.backend, wire::change_room{
                                .room = at.room, .what = wire::room_change::quiet, .quiet = true});
    if (is_muted)
      node.must(node.backend, wire::change_members{
                                at.room, {"ada"}, wire::member_change::mute, {}, wire::for_ever});

    auto can = table.can(own, is_quiet, is_muted);
    auto shown = std::get<wire::room>(node.must(node.ada, wire::get_room{at.room})).can;
    BOOST_TEST((names{shown.begin(), shown.end()} == can), "the room of trial " << trial);
    BOOST_TEST((node.pushed_to_ada[at.room] == can || can == table.table_of("no role")),
               "the push of trial " << trial);

    auto& [needs, make, needs_rank] = deeds[trial % deeds.size()];
    auto has = [&can](std::string_view name) { return can.contains(name); };
    auto allowed = std::ranges::all_of(needs, has)
                   && (!needs_rank || table.rank_of(own) > table.rank_of(theirs));
    auto said = node.ask(node.ada, make(at));
    auto refused = std::get_if<wire::error>(&said);
    auto code = refused == nullptr || refused->code == ec::unknown_file ? ec::none : refused->code;
    ++tried[{trial % deeds.size(), allowed}];
    BOOST_TEST_CONTEXT("trial " << trial << ": " << needs.back() << " as " << own) {
      BOOST_TEST((allowed ? code == ec::none : code == ec::forbidden || code == ec::muted),
                 name_of(code));
      if (auto name = needs.front(); refused != nullptr && !table.table_of(own).contains(name))
        BOOST_TEST(refused->text.find("'" + std::string{name} + "'") != std::string_view::npos,
                   refused->text);
    }
  }
  BOOST_TEST(tried.size() == 2 * deeds.size(), "each request was both allowed and refused");
}

BOOST_AUTO_TEST_CASE(nobody_gives_a_role_as_high_as_their_own) {
  school node;
  node.must(node.backend,
            wire::room_type{"class", {{"teacher", {"appoint"}, 30}, {"helper", {}, 20}}});
  auto at = node.room_with("teacher", "member");
  auto give = [&](wire::member_change what, wire::room_role role, std::string_view app_role) {
    auto said =
      node.ask(node.ada, wire::change_members{at.room, {"bob"}, what, role, 0, {}, app_role});
    return std::holds_alternative<wire::change>(said);
  };
  BOOST_TEST(!give(wire::member_change::role, wire::room_role::admin, {}));
  BOOST_TEST(!give(wire::member_change::app_role, {}, "teacher"));
  BOOST_TEST(!give(wire::member_change::app_role, {}, "janitor"));
  BOOST_TEST(give(wire::member_change::app_role, {}, "helper"));
}

BOOST_AUTO_TEST_CASE(members_may_do_nothing_once_the_type_is_deleted) {
  school node;
  node.must(node.backend, wire::room_type{"class"});
  auto at = node.room_with("admin", "member");
  node.must(node.backend, wire::delete_room_type{"class"});
  BOOST_TEST(std::get<wire::room>(node.must(node.ada, wire::get_room{at.room})).can.empty());
  BOOST_TEST(std::holds_alternative<wire::error>(node.ask(node.ada, message(at, {}))));
}

BOOST_AUTO_TEST_SUITE_END()
