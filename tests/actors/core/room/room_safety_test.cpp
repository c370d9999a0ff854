#include "tests/actors/core/room/room_on_disk.hpp"

#include "actors/core/room/members/membership.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

BOOST_AUTO_TEST_SUITE(room_safety_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using wire::room_change;

/// An open room of olga, who owns it, and the members mia and max. Sue is a stranger.
struct fixture : room_on_disk {
  fixture() {
    make("olga", {"mia", "max"});
  }

  /// A change whose answer waits for the lists of members counts as done.
  wire::error does(const std::string& who, wire::client_body what) {
    auto number = say(who, std::move(what));
    if (!answers.contains(number))
      return {};
    auto body = answer_to(number);
    auto error = std::get_if<wire::error>(&body);
    return error ? *error : wire::error{};
  }

  ec tries(const std::string& who, wire::client_body what) {
    return does(who, std::move(what)).code;
  }

  void pass(std::chrono::microseconds time) {
    now.wall += time.count();
    now.steady += time;
  }

  void set(room_change what, uint32_t seconds) {
    BOOST_REQUIRE(tries("olga", wire::change_room{.room = id, .what = what, .seconds = seconds})
                  == ec::none);
  }

  void close() {
    BOOST_REQUIRE(tries("olga", wire::change_room{id, room_change::access}) == ec::none);
  }

  uint64_t make_link(const std::string& who, uint32_t seconds, uint32_t uses) {
    ++code[0];
    auto made = ask(who, wire::change_links{id, wire::link_change::make, code, seconds, uses});
    return std::get<wire::links>(made).all.at(0).id;
  }

  /// As the relay does, until the order is confirmed.
  void carry_out_wipes() {
    confirmed.clear();
    for (auto& row : std::exchange(outbox, {}))
      if (!row.wiped.empty())
        step(room_event{wipe_order{{row.conversation, row.version, as_confirmer(id)},
                                   std::make_shared<const record::wipe>(row.wipe)}});
  }

  /// Sue's list keeps the name of who invited her until it is told of the end.
  void invite_sue() {
    full.invited_only = true;
    does("mia", wire::invite{id, {"sue"}});
    BOOST_REQUIRE(outbox.back().invitation.by == "mia");
  }

  bool has_ended_invitation() const {
    return std::ranges::any_of(outbox, [](const record::outbox& x) {
      return x.invited == std::vector{user_of("sue")} && x.invitation.until == 0;
    });
  }

  bool is_recalled(seq_t seq) {
    return std::holds_alternative<wire::tombstone>(shown("olga", seq).body);
  }

  std::vector<wire::event_kind> log() {
    std::vector<wire::event_kind> kinds;
    auto page = std::get<wire::room_log_page>(ask("olga", wire::read_room_log{id}));
    for (auto bytes : page.records) {
      auto entry = std::get<wire::message>(wire::decode_server(bytes)->body);
      kinds.push_back(std::get<wire::event>(entry.body).kind);
    }
    return kinds;
  }

  std::string code = "a of 16 bytes .."; ///< Of the last link.
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(slow_mode_says_how_long_to_wait_and_the_same_counter_succeeds_then) {
  set(room_change::slow, 30);
  write("mia", "one");
  auto second = text("mia", "two");
  pass(10s);
  auto refused = does("mia", second);
  BOOST_TEST(refused.code == ec::too_fast);
  BOOST_TEST(refused.retry_after_ms / 1000 == 20u);
  write("olga", "admins");
  write("olga", "are free");
  pass(20s);
  auto seq = seq_of(ask("mia", second));
  BOOST_TEST(seq_of(ask("mia", second)) == seq); // A repeat is not slowed.
}

BOOST_AUTO_TEST_CASE(newcomers_wait_unless_an_admin_added_them) {
  set(room_change::newcomers, 60);
  does("sue", wire::join{id});
  does("olga", wire::invite{id, {"ivy"}});
  wake();
  write("ivy", "at once");
  auto early = text("sue", "spam");
  BOOST_TEST(tries("sue", early) == ec::too_fast);
  pass(60s);
  BOOST_TEST(tries("sue", early) == ec::none);
}

BOOST_AUTO_TEST_CASE(who_is_removed_stays_out_until_invited) {
  does("olga", wire::kick{id, {"mia"}});
  wake();
  BOOST_TEST(tries("mia", wire::join{id}) == ec::forbidden);
  does("max", wire::invite{id, {"mia"}});
  write("mia", "back");
}

BOOST_AUTO_TEST_CASE(one_comes_back_twice_a_day_also_after_a_restart) {
  for (unsigned i = 0; i < limits::returns_per_day; ++i) {
    does("mia", wire::leave{id});
    BOOST_TEST(tries("mia", wire::join{id}) == ec::none);
  }
  does("mia", wire::leave{id});
  wake();
  auto refused = does("mia", wire::join{id});
  BOOST_TEST(refused.code == ec::too_fast);
  pass(std::chrono::milliseconds{refused.retry_after_ms});
  BOOST_TEST(tries("mia", wire::join{id}) == ec::none);
}

BOOST_AUTO_TEST_CASE(a_ban_tells_its_reason_and_ends_in_time) {
  does("olga", wire::expel{id, {"mia"}, now.wall + 60'000'000, "spoilers"});
  wake();
  auto refused = does("mia", wire::join{id});
  BOOST_TEST(refused.code == ec::banned);
  BOOST_TEST(refused.text.find("spoilers") != std::string_view::npos);
  pass(60s);
  BOOST_TEST(tries("mia", wire::join{id}) == ec::none);
}

BOOST_AUTO_TEST_CASE(a_wipe_recalls_only_what_the_banned_wrote_in_its_time) {
  auto old = write("mia", "of long ago");
  pass(11min);
  auto fresh = write("mia", "spam");
  auto other = write("max", "innocent");
  ask("mia", change("mia", {other, wire::revision_kind::react, {}, "rude"}));
  does("olga", wire::expel{id, {"mia"}, 0, {}, 600});
  wake();
  carry_out_wipes();
  BOOST_TEST(!confirmed.empty());
  BOOST_TEST(!is_recalled(old));
  BOOST_TEST(is_recalled(fresh));
  BOOST_REQUIRE(!is_recalled(other));
  auto left = shown("olga", other);
  auto revised = std::get_if<wire::revised>(&left.body);
  BOOST_TEST((revised == nullptr || revised->reactions.empty()));
}

BOOST_AUTO_TEST_CASE(a_wipe_that_is_ordered_again_writes_nothing) {
  write("mia", "spam");
  does("olga", wire::expel{id, {"mia"}, 0, {}, 600});
  auto orders = outbox;
  carry_out_wipes();
  auto length = history("olga").size();
  outbox = orders;
  wake();
  carry_out_wipes();
  BOOST_TEST(history("olga").size() == length);
  BOOST_TEST(!confirmed.empty());
}

BOOST_AUTO_TEST_CASE(an_admin_takes_a_reaction_away_by_its_record) {
  auto seq = write("max", "words");
  ask("mia", change("mia", {seq, wire::revision_kind::react, {}, "rude"}));
  wake();
  auto record = std::get<wire::revised>(shown("olga", seq).body).reactions.at(0).record;
  BOOST_TEST(tries("max", change("max", {record, wire::revision_kind::recall})) == ec::forbidden);
  auto recall = seq_of(ask("olga", change("olga", {record, wire::revision_kind::recall})));
  BOOST_TEST(std::get<wire::revision>(shown("max", recall).body).message == seq);
  BOOST_TEST(is_recalled(record));
  auto left = shown("max", seq);
  auto revised = std::get_if<wire::revised>(&left.body);
  BOOST_TEST((revised == nullptr || revised->reactions.empty()));
}

BOOST_AUTO_TEST_CASE(authors_recall_after_they_were_put_out_and_see_no_record_of_it) {
  auto seq = write("mia", "my address");
  does("olga", wire::expel{id, {"mia"}});
  BOOST_TEST(seq_of(ask("mia", change("mia", {seq, wire::revision_kind::recall}))) == 0u);
  BOOST_TEST(is_recalled(seq));
}

BOOST_AUTO_TEST_CASE(only_admins_read_the_log) {
  does("olga", wire::expel{id, {"sue"}});
  does("olga", wire::change_members{id, {"sue"}, wire::member_change::unban});
  wake();
  BOOST_TEST((log() == std::vector{wire::event_kind::unbanned, wire::event_kind::banned}));
  BOOST_TEST(tries("mia", wire::read_room_log{id}) == ec::forbidden);
  BOOST_TEST(history("mia").size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_request_to_join_is_deleted_with_its_entry_in_the_log) {
  does("olga", wire::change_room{id, room_change::access, {}, wire::room_access::by_request});
  does("sue", wire::join{id});
  BOOST_REQUIRE(read_row(disk, keys::outsider(id, user_of("sue"))));
  pass(limits::room_log_for + 1s);
  wake();
  step(room_event{tick{}});
  BOOST_TEST(!read_row(disk, keys::outsider(id, user_of("sue"))));
  BOOST_TEST(!read_row(disk, keys::room_log_entry(id, 1)));
}

BOOST_AUTO_TEST_CASE(an_invitation_that_runs_out_ends_in_the_list_of_the_guest) {
  invite_sue();
  pass(limits::invitation_for - 1h);
  step(room_event{tick{}});
  BOOST_TEST(!has_ended_invitation());
  pass(2h);
  step(room_event{tick{}});
  BOOST_TEST(has_ended_invitation());
}

BOOST_AUTO_TEST_CASE(asking_to_join_ends_an_invitation_that_has_run_out) {
  does("olga", wire::change_room{id, room_change::access, {}, wire::room_access::by_request});
  invite_sue();
  pass(limits::invitation_for + 1s);
  does("sue", wire::join{id});
  BOOST_TEST(has_ended_invitation());
}

BOOST_AUTO_TEST_CASE(deleting_a_dissolved_room_ends_its_invitations) {
  rules.format = record::format_version;
  rules.keep.dissolved = 1;
  invite_sue();
  does("olga", wire::change_room{id, room_change::dissolve});
  pass(1h);
  finish_jobs();
  BOOST_REQUIRE(!read_row(disk, keys::member(id, user_of("mia"))));
  BOOST_TEST(has_ended_invitation());
}

BOOST_AUTO_TEST_CASE(a_dissolved_room_is_deleted_when_the_operator_says) {
  auto wait = [this](std::chrono::seconds time) {
    pass(time);
    finish_jobs();
  };
  rules.format = record::format_version;
  rules.keep.dissolved = 86'400;
  write("mia", "last words");
  does("olga", wire::change_room{id, room_change::dissolve});
  wait(23h);
  BOOST_TEST(history("mia").size() == 3u);
  wait(1h);
  BOOST_TEST(tries("mia", wire::read_history{id, 1}) == ec::unknown_conversation);
  BOOST_TEST(!read_row(disk, keys::member(id, user_of("mia"))));
  BOOST_TEST(!read_row(disk, keys::message(id, 2)));
}

BOOST_AUTO_TEST_CASE(words_that_came_with_the_end_of_a_room_are_not_in_the_row_that_stays) {
  auto olga = std::make_shared<const origin>(on_behalf_of("olga"));
  step(room_event{requests{olga,
                           {{1, wire::send{id, {}, 99, 0, {{}, "last words"}}, {}},
                            {2, wire::change_room{id, room_change::dissolve}, {}}}}});
  std::vector<row> last;
  BOOST_REQUIRE(run_query(disk, {.range = keys::messages(id, 3, 3), .whole = true}, last).ok());
  BOOST_TEST(last.at(0).value.bytes().find("last words") == std::string_view::npos);
}

BOOST_AUTO_TEST_CASE(a_member_whose_account_is_deleted_leaves_and_writes_no_more) {
  record::wipe what{
    .by = "service", .users = {user_of("mia")}, .until = wire::for_ever, .forget = true};
  step(
    room_event{wipe_order{{id, 1, as_confirmer(id)}, std::make_shared<const record::wipe>(what)}});
  auto row = read_row(disk, keys::member(id, user_of("mia")));
  BOOST_TEST(record::decode<record::member>(row.value())->left != 0u);
  BOOST_TEST(tries("mia", wire::join{id}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_user_with_too_many_notes_is_not_invited_or_banned_from_outside) {
  full.unlisted_full = full.invited_only = true;
  BOOST_TEST(tries("mia", wire::invite{id, {"sue"}}) == ec::too_many_conversations);
  auto refused = std::get<wire::error>(ask("olga", wire::expel{id, {"sue"}}));
  BOOST_TEST(refused.text.find(std::to_string(limits::unlisted_per_user)) != refused.text.npos);
  BOOST_TEST(notes.empty());
  BOOST_TEST(tries("olga", wire::expel{id, {"mia"}}) == ec::none);
}

BOOST_AUTO_TEST_CASE(a_room_remembers_so_many_authors_of_titles_and_then_suspects_all) {
  record::conversation x;
  for (uint64_t i = 1; i <= limits::earlier_titles; ++i)
    core::give_title(x, {1, i}, 1);
  BOOST_TEST(!core::may_have_titled(x, {2, 2}));
  for (uint64_t i = 1; i <= 5; ++i)
    core::give_title(x, {2, i}, 1);
  BOOST_TEST(x.titled_before.size() == limits::earlier_titles);
  BOOST_TEST(core::may_have_titled(x, {2, 2}));
}

BOOST_AUTO_TEST_CASE(an_offer_changes_nothing_until_it_is_claimed_in_time) {
  wire::change_room claim{id, room_change::claim};
  wire::change_room offer{id, room_change::transfer, "mia"};
  BOOST_TEST(tries("mia", claim) == ec::forbidden);
  does("olga", offer);
  BOOST_TEST(tries("max", claim) == ec::forbidden);
  pass(limits::offer_for);
  BOOST_TEST(tries("mia", claim) == ec::forbidden);
  does("olga", offer);
  BOOST_TEST(tries("mia", claim) == ec::none);
  BOOST_TEST(tries("olga", wire::change_room{id, room_change::dissolve}) == ec::forbidden);
}

BOOST_AUTO_TEST_CASE(who_comes_after_the_owner_left_cannot_take_the_room) {
  does("olga", wire::leave{id});
  does("sue", wire::join{id});
  BOOST_TEST(tries("sue", wire::change_room{id, room_change::claim}) == ec::forbidden);
  BOOST_TEST(tries("max", wire::change_room{id, room_change::claim}) == ec::none);
}

BOOST_AUTO_TEST_CASE(a_link_opens_a_closed_room_as_often_as_it_says) {
  close();
  make_link("olga", 0, 1);
  wake();
  BOOST_TEST(tries("sue", wire::enter{id, "another code ...."}) == ec::unknown_conversation);
  BOOST_TEST(std::get<wire::invitation>(ask("sue", wire::enter{id, code, true})).members == 3u);
  BOOST_TEST(tries("sue", wire::enter{id, code}) == ec::none);
  BOOST_TEST(tries("sue", wire::enter{id, code}) == ec::none); // A repeat.
  wake();
  BOOST_TEST(tries("ivy", wire::enter{id, code}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_link_ends_by_time_by_revoking_and_with_the_right_of_its_maker) {
  auto holds = [this] { return tries("sue", wire::enter{id, code, true}) == ec::none; };
  make_link("mia", 60, 0);
  BOOST_TEST(holds());
  pass(60s);
  BOOST_TEST(!holds());
  auto link = make_link("mia", 60, 0);
  BOOST_TEST(holds());
  ask("olga", wire::change_links{id, wire::link_change::revoke, {}, 0, 0, link});
  BOOST_TEST(!holds());
  make_link("mia", 60, 0);
  does("olga", wire::change_room{
                 .room = id, .what = room_change::inviters, .inviters = wire::room_role::admin});
  BOOST_TEST(!holds());
  BOOST_TEST(tries("mia", wire::invite{id, {"sue"}}) == ec::forbidden);
}

BOOST_AUTO_TEST_CASE(a_link_lets_in_nobody_who_is_banned) {
  make_link("olga", 0, 0);
  does("olga", wire::expel{id, {"sue"}});
  BOOST_TEST(tries("sue", wire::enter{id, code}) == ec::banned);
}

BOOST_AUTO_TEST_CASE(evidence_is_not_changed_by_edits_and_recalls) {
  auto seq = write("mia", "a threat");
  BOOST_TEST(tries("max", wire::report{id, {seq}, {}, wire::report_reason::threat}) == ec::none);
  auto evidence = read_row(disk, keys::evidence(id, seq)).value();
  BOOST_TEST(evidence.find("a threat") != std::string::npos);
  ask("mia", change("mia", {seq, wire::revision_kind::edit, {{}, "a joke"}}));
  ask("mia", change("mia", {seq, wire::revision_kind::recall}));
  wake();
  BOOST_TEST(is_recalled(seq));
  BOOST_TEST(read_row(disk, keys::evidence(id, seq)).value() == evidence);
}

BOOST_AUTO_TEST_CASE(nobody_reports_what_they_cannot_see) {
  auto seq = write("mia", "before sue");
  does("sue", wire::join{id});
  BOOST_TEST(tries("sue", wire::report{id, {seq}}) == ec::unknown_message);
  auto later = write("mia", "after sue");
  BOOST_TEST(tries("sue", wire::report{id, {later}}) == ec::none);
  BOOST_TEST(read_row(disk, keys::evidence(id, later))->find("before sue") == std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
