#include "actors/core/access/access_table.hpp"
#include "actors/core/room/permissions.hpp"
#include "actors/core/session/requests.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/files.hpp"
#include "tests/actors/client_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <functional>
#include <optional>
#include <set>

BOOST_AUTO_TEST_SUITE(rights_suite)

using namespace parley;
using namespace parley::core;

// The roles of a room, and what strangers learn. tests/node/access has the matrix of all callers.

namespace {

enum class asking_as : uint8_t { nobody, stranger, member, admin, owner };

constexpr std::array<std::string_view, 5> names{"", "eve", "mia", "ada", "olga"};

constexpr uint64_t number = 77;

constexpr std::string_view link_code = "sixteen bytes ..";

struct place {
  conversation_id room;
  seq_t message = 0; ///< Of kit.
};

/// An open room of olga, its owner, ada, an admin, and mia and kit, who are members.
struct node_with_room : client_fixture {
  std::array<caf::io::connection_handle, 5> people;
  place at;

  node_with_room() {
    dir->agreed_format = record::format_version;
    dir->search = dir->notices = dir->sealing = dir->strangers.directory = true;
    for (auto name : {"eve", "mia", "ada", "olga", "kit"})
      tokens[name] = import(name);
    people[0] = connect();
    say(people[0], 1, wire::hello{});
    for (size_t i = 1; i < names.size(); ++i)
      people[i] = log_in(std::string{names[i]}, tokens[std::string{names[i]}]);
    auto olga = people[4];
    auto made = answer(olga, wire::create_room{1, "room", {"mia", "ada", "kit"}, true});
    at.room = std::get<wire::change>(made).room;
    answer(olga, wire::change_members{
                   at.room, {"ada"}, wire::member_change::role, wire::room_role::admin});
    answer(olga, wire::change_links{at.room, wire::link_change::make, link_code});
    auto kit = log_in("kit", tokens["kit"]);
    at.message =
      std::get<wire::sent>(answer(kit, wire::send{at.room, {}, 1, 0, {{}, "words"}})).seq;
    answer(kit, wire::grow{at.room, {}, 7, wire::grow_step::piece, 0, {{}, "half"}, true});
  }

  wire::server_body answer(caf::io::connection_handle who, const wire::client_body& what) {
    say(who, number, what);
    for (auto tries = 0; tries < 4; ++tries) { // A change of members waits for whom it concerns.
      for (auto& bytes : heard(who)) {
        auto decoded = *wire::decode_server(bytes);
        if (decoded.request == number) {
          kept.push_back(bytes);
          return decoded.body;
        }
      }
      pass(limits::pending_after);
    }
    BOOST_FAIL("no answer");
    return {};
  }

  ec outcome(asking_as who, const wire::client_body& what) {
    auto body = answer(people[static_cast<size_t>(who)], what);
    auto error = std::get_if<wire::error>(&body);
    return error == nullptr ? ec::none : error->code;
  }

  std::map<std::string, std::string> tokens;
  std::vector<frame> kept; ///< What views point into.
};

/// A request that would do no wrong if it came from the right one.
struct probe {
  std::function<wire::client_body(const place&)> make;
  std::optional<permission> what{}; ///< In a room.
};

using wire::member_change;
using wire::room_change;

const std::string hash(limits::file_hash_bytes, 'h');
const std::string cursor = feed_cursor{{1, 2}, 3}.bytes();

probe with_room(room_change x, permission what) {
  return {[x, what](const place& at) {
            auto access =
              what == permission::close ? wire::room_access::closed : wire::room_access::open;
            auto text = x == room_change::transfer ? "kit" : "words";
            return wire::change_room{at.room, x, text, access, true};
          },
          what};
}

probe with_members(member_change x, permission what) {
  return {[x](const place& at) {
            return wire::change_members{at.room, {"kit"}, x, wire::room_role::admin, 0};
          },
          what};
}

template <class T>
probe plain(const T& x) {
  return {[x](const place&) { return x; }};
}

/// The request about the message of kit.
template <class T>
probe about_message() {
  return {[](const place& at) { return T{at.room, at.message}; }};
}

const std::vector<probe> probes{
  plain(wire::hello{}),
  plain(wire::register_account{"new", "a password"}),
  plain(wire::login{"mia", "a password", {}, {}}),
  plain(wire::logout{}),
  plain(wire::change_password{"a password", "another one"}),
  plain(wire::import_account{"new"}),
  {[](auto at) { return wire::send{at.room, {}, 1, 0, {{}, "hello"}}; }, permission::write},
  {[](auto at) { return wire::read{{at.room, 1}}; }},
  plain(wire::list_conversations{}),
  {[](auto at) { return wire::read_history{at.room, 1}; }},
  plain(wire::create_room{2, "another", {}}),
  {[](auto at) { return wire::invite{at.room, {"kit"}}; }, permission::invite},
  {[](auto at) { return wire::kick{at.room, {"kit"}}; }, permission::remove},
  {[](auto at) { return wire::join{at.room}; }},
  {[](auto at) { return wire::leave{at.room}; }},
  {[](auto at) { return wire::list_members{at.room, {}, 0}; }},
  {[](auto at) { return wire::list_members{at.room, {}, 0, wire::member_list::asking}; },
   permission::see_log},
  plain(wire::ping{}),
  {[](auto at) {
     wire::revision what;
     what.target = at.message;
     what.kind = wire::revision_kind::react;
     what.reaction = "+1";
     return wire::revise{at.room, 2, 0, what};
   },
   permission::write},
  {[](auto at) {
     wire::revision what;
     what.target = at.message;
     what.kind = wire::revision_kind::recall;
     return wire::revise{at.room, 2, 0, what};
   },
   permission::recall_others},
  about_message<wire::read_versions>(),
  {[](auto at) { return wire::hide{at.room, {at.message}}; }},
  {[](auto at) { return wire::typing{at.room, {}}; }},
  {[](auto at) { return wire::grow{at.room, {}, 7, wire::grow_step::piece, 0, {{}, "a"}}; },
   permission::write},
  {[](auto at) { return wire::read_growing{at.room, user_of("kit"), 7}; }},
  with_room(room_change::title, permission::rename),
  with_room(room_change::announcement, permission::announce),
  with_room(room_change::access, permission::set_access),
  with_room(room_change::access, permission::close),
  with_room(room_change::slow, permission::pace),
  with_room(room_change::newcomers, permission::pace),
  with_room(room_change::inviters, permission::pace),
  with_room(room_change::quiet, permission::quiet),
  with_room(room_change::transfer, permission::transfer),
  with_room(room_change::dissolve, permission::dissolve),
  with_room(room_change::keep, permission::set_retention),
  with_room(room_change::history, permission::share_history),
  with_members(member_change::ban, permission::ban),
  with_members(member_change::unban, permission::ban),
  with_members(member_change::role, permission::appoint),
  with_members(member_change::mute, permission::mute),
  with_members(member_change::approve, permission::approve),
  with_members(member_change::refuse, permission::approve),
  plain(wire::put_file{hash, limits::file_bytes_max, 0}), // Too large, so no disk is asked.
  about_message<wire::get_file>(),
  about_message<wire::keep_file>(),
  plain(wire::change_contact{"kit"}),
  plain(wire::list_contacts{}),
  plain(wire::set_presence{}),
  plain(wire::ask_presence{{"kit"}}),
  {[](auto at) { return wire::change_conversation{at.room}; }},
  {[](auto at) { return wire::list_readers{at.room, at.message}; }},
  plain(wire::list_devices{}),
  plain(wire::revoke{{12345}}),
  plain(wire::set_profile{"A Name"}),
  plain(wire::ask_profile{"kit"}),
  plain(wire::read_online_times{}),
  {[](auto at) { return wire::search{at.room, "words"}; }},
  plain(wire::broadcast{1, 0, {{}, "to all"}}),
  plain(wire::read_notices{0, 0}),
  plain(wire::confirm_notices{}),
  plain(wire::prove{"kit", 7, "a challenge of thirty-two bytes."}),
  plain(wire::quiet_login{{"mia", "a password", {}, {}}}),
  plain(wire::ticket_login{"mia", {1}, {{1, 2}, 3}, 4, "sixteen bytes .."}),
  plain(wire::act_for{"mia"}),
  plain(wire::list_accounts{}),
  plain(wire::list_rooms{}),
  plain(wire::close_account{}),
  plain(wire::get_avatar{"kit", hash}),
  plain(wire::set_privacy{}),
  plain(wire::ask_privacy{}),
  plain(wire::list_invitations{}),
  plain(wire::list_reports{}),
  plain(wire::report{.user = "kit"}),
  {[](auto at) { return wire::enter{at.room, link_code}; }},
  {[](auto at) { return wire::expel{at.room, {"kit"}}; }, permission::ban},
  {[](auto at) { return wire::change_links{at.room}; }},
  {[](auto at) { return wire::change_links{at.room, wire::link_change::make, link_code}; },
   permission::invite},
  {[](auto at) { return wire::read_room_log{at.room}; }, permission::see_log},
  plain(wire::resolve{"id:7"}),
  {[](auto at) { return wire::get_room{at.room}; }},
  plain(wire::put_user{"new"}),
  plain(wire::issue_token{"mia"}),
  plain(wire::ask_people{{"kit"}}),
  plain(wire::find_people{{"ki", "public"}}),
  plain(wire::find_rooms{{"ro", "public"}}),
  plain(wire::list_blocks{"kit"}),
  {[](auto at) { return wire::stop_growing{{at.room, user_of("kit"), 7}}; }},
  plain(wire::import_batch{.key = "order-1", .start = 2}),
  {[](auto at) { return wire::export_page{at.room}; }},
  plain(wire::list_chats{}),
  plain(wire::pull{1}),
  plain(wire::settle{1, cursor}),
  plain(wire::set_keys{hash, false, hash, "a package"}),
  plain(wire::ask_keys{{"kit"}}),
  {[](auto at) { return wire::commit_keys{at.room, {}, 0, at.message}; }, permission::seal},
  {[](auto at) { return wire::read_key_log{at.room}; }},
  {[](auto at) { return wire::pin_message{at.room, at.message, true}; }, permission::pin},
  {[](auto at) { return wire::set_disappearing{at.room, {}, 60}; }, permission::set_timer},
  with_room(room_change::members_mention_all, permission::open_mention_all),
  about_message<wire::list_reactions>(),
  {[](auto at) { return wire::list_threads{at.room}; }},
  about_message<wire::change_thread>(),
  plain(wire::set_push{}),
  plain(wire::ask_push{}),
  plain(wire::quiet_hours{}),
  plain(wire::use_vault{}),
  plain(wire::put_tenant{"school"}),
  plain(wire::get_tenant{"school"}),
  plain(wire::delete_tenant{{"school"}}),
  plain(wire::list_tenants{}),
  plain(wire::room_type{"class"}),
  plain(wire::delete_room_type{"class"}),
  plain(wire::rights_profile{"pupil"}),
  plain(wire::delete_profile{"pupil"}),
  plain(wire::ask_rights{}),
  plain(wire::put_words{{wire::word_action::mask, "class"}, "darn"}),
  plain(wire::ask_words{wire::word_action::mask, "class"}),
  plain(wire::find_cases{}),
  about_message<wire::get_case>(),
  about_message<wire::judge_case>(),
  {[](auto at) { return wire::annotate{at.room, at.message, "label", "{}"}; }},
  about_message<wire::vote>(),
  {about_message<wire::end_poll>().make, permission::write},
  {[](auto at) { return wire::send_signal{at.room, "waving"}; }, permission::write},
  {[](auto at) { return wire::schedule{at.room, {}, 1, 1, {{}, "later"}}; }, permission::write},
  {[](auto at) { return wire::unschedule{at.room, 1}; }, permission::write},
  {[](auto at) { return wire::list_scheduled{at.room}; }, permission::write},
  about_message<wire::remind>(),
  about_message<wire::list_files>(),
  plain(wire::search_all{"words"}),
  plain(wire::unread_threads{}),
  plain(wire::read_all{}),
  plain(wire::query_rooms{{"open"}}),
  {[](auto at) { return wire::ask_delivery{at.room, 1, "kit"}; }},
  {[](auto at) { return wire::delete_conversation{at.room}; }},
  plain(wire::export_user{"kit"}),
  plain(wire::erase_account{"kit"}),
  plain(wire::get_erasure{{"kit"}}),
  plain(wire::get_user_deletion{{"kit"}}),
  {[](auto at) { return wire::erase_conversation{{at.room}}; }},
  {[](auto at) { return wire::get_conversation_deletion{at.room}; }},
  plain(wire::erase_tenant{{"school"}}),
  plain(wire::get_tenant_deletion{{"school"}}),
  {[](auto at) { return wire::delete_case{at.room, 1}; }},
  plain(wire::schedule_tenant_deletion{"school", 30}),
  plain(wire::cancel_tenant_deletion{{"school"}}),
  plain(wire::deactivate_user{"kit"}),
  plain(wire::reactivate_user{"kit"}),
  plain(wire::list_audit_records{}),
  {[](auto at) { return wire::watch{at.room}; }},
  plain(wire::unwatch{{{7, 7}}}),
  plain(wire::browse_rooms{}),
  {[](auto at) { return wire::issue_viewer_token{{at.room}}; }},
  {[](auto at) { return wire::clear_live{at.room, {"kit"}}; }},
  plain(wire::put_settings{}),
  plain(wire::ask_settings{}),
  plain(wire::put_app_words{wire::word_action::mask, "darn"}),
  plain(wire::ask_app_words{wire::word_action::mask}),
  plain(wire::get_usage{"school"}),
  plain(wire::put_quotas{"school"}),
  {[](auto at) { return wire::add_outsiders{at.room, {"eve"}}; }},
  {[](auto at) { return wire::set_roster{at.room, "room"}; }},
};

} // namespace

BOOST_AUTO_TEST_CASE(each_request_in_a_room_needs_its_permission) {
  using wire::room_role;
  const std::set<ec> refusals{ec::forbidden, ec::not_member, ec::unknown_conversation,
                              ec::unknown_message};
  for (auto [who, role] : {std::pair{asking_as::member, room_role::member},
                           {asking_as::admin, room_role::admin},
                           {asking_as::owner, room_role::owner}})
    for (auto& x : probes) {
      if (!x.what)
        continue;
      node_with_room node;
      auto what = x.make(node.at);
      auto code = node.outcome(who, what);
      BOOST_TEST(!refusals.contains(code) == may(role, *x.what),
                 row_of(what).name << " " << permissions[static_cast<size_t>(*x.what)].name
                                   << " as " << names[static_cast<size_t>(who)] << ": "
                                   << name_of(code));
    }
}

/// A closed room, a direct chat of others, and an id that nobody has.
BOOST_AUTO_TEST_CASE(a_stranger_is_told_the_same_of_what_is_hidden_and_of_what_is_not) {
  node_with_room node;
  auto eve = node.people[static_cast<size_t>(asking_as::stranger)];
  auto mia = node.people[static_cast<size_t>(asking_as::member)];
  auto closed = std::get<wire::change>(node.answer(mia, wire::create_room{9, "closed", {"kit"}}));
  auto chat = std::get<wire::sent>(node.answer(mia, wire::send{{}, "kit", 1, 0, {{}, "hi"}}));
  for (auto& x : probes) {
    auto what = x.make(node.at);
    if (access::rule_for(what).callers.heading != access::sender::member
        && !std::holds_alternative<wire::join>(what) && !std::holds_alternative<wire::leave>(what))
      continue;
    auto told = [&](conversation_id of) {
      node.answer(eve, x.make({of, 1}));
      return std::string{node.kept.back().bytes()};
    };
    auto of_nothing = told({77, 77});
    auto name = request_table[what.index()].name;
    BOOST_TEST((told(closed.room) == of_nothing), name << " in a closed room");
    BOOST_TEST((told(chat.conversation) == of_nothing), name << " in a chat of others");
  }
}

/// Over HTTP every user is logged in like this.
BOOST_AUTO_TEST_CASE(a_user_who_is_logged_in_for_requests_only_acts_for_nobody) {
  node_with_room node;
  auto line = node.connect();
  node.say(line, 1, wire::hello{});
  node.answer(line, wire::quiet_login{{"eve", {}, node.tokens["eve"], {}}});
  auto said = node.answer(line, wire::act_for{"olga"});
  BOOST_TEST((std::get<wire::error>(said).code == ec::forbidden));
}

BOOST_AUTO_TEST_CASE(every_request_is_tried) {
  std::set<size_t> tried;
  for (auto& x : probes)
    tried.insert(x.make({}).index());
  for (auto& row : request_table) {
    auto unanswered = row.name == "none" || row.name == "ack" || row.name == "pong";
    BOOST_TEST(tried.contains(row.index) != unanswered, row.name);
  }
}

BOOST_AUTO_TEST_SUITE_END()
