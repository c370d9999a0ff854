#include "tests/actors/core/room/room_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"

// Pins, mentions of all members, and who has reacted.

BOOST_AUTO_TEST_SUITE(room_marks_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using kind = wire::revision_kind;
using seqs = std::vector<seq_t>;
using reactors = std::map<std::string, std::string>;

struct fixture : with_clocks<room_on_disk> {
  ec pin(seq_t seq, bool pinned = true) {
    return refusal("ada", wire::pin_message{id, seq, pinned});
  }

  seqs pins(const std::string& who) {
    return seqs_in(who, {.conversation = id, .pinned = true});
  }

  void let_members_mention_all() {
    say("ada", wire::change_room{.room = id,
                                 .what = wire::room_change::members_mention_all,
                                 .members_mention_all = true});
  }

  ec call_all(const std::string& who) {
    return refusal(who, text(who, "listen", {.mention_all = true}));
  }

  void react(const std::string& who, seq_t seq, std::string_view with, kind how = kind::react) {
    BOOST_REQUIRE(refusal(who, change(who, {seq, how, {}, with})) == ec::none);
  }

  /// Reads all pages.
  reactors reactions(const std::string& who, seq_t seq, uint32_t limit = 0) {
    reactors result;
    for (wire::reactions_page page{.conversation = id, .more = true}; page.more;) {
      auto after = page.reactions.empty() ? user_id{} : page.reactions.back().user;
      page = std::get<wire::reactions_page>(ask(who, wire::list_reactions{id, seq, after, limit}));
      BOOST_REQUIRE(limit == 0 || page.reactions.size() <= limit);
      for (auto& x : page.reactions)
        for (auto with : x.with)
          result[std::string{x.name}] += with;
    }
    return result;
  }
};

/// Returns the bytes of the append of a message that mentions all of so many members.
size_t append_of_mention_all(size_t members) {
  fixture x;
  x.make("ada", {});
  for (size_t made = 1; made < members;) {
    std::vector<std::string> names;
    while (names.size() < limits::names_per_request && made < members)
      names.push_back("u" + std::to_string(made++));
    x.say("ada", wire::invite{x.id, {names.begin(), names.end()}});
  }
  BOOST_REQUIRE(x.rows_in(keys::members(x.id)).size() == members);
  x.write("ada", "first");
  x.largest_append = x.appends = 0;
  BOOST_REQUIRE(x.call_all("ada") == ec::none);
  BOOST_TEST(x.appends == 1u);
  return x.largest_append;
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_newcomer_cannot_read_an_older_pinned_message) {
  make("ada", {"bob"});
  auto older = write("bob", "before");
  say("ada", wire::invite{id, {"eve"}});
  auto newer = write("bob", "after");
  BOOST_TEST((pin(newer) == ec::none && pin(older) == ec::none));
  wake();
  BOOST_TEST(pins("bob") == (seqs{older, newer}));
  BOOST_TEST(pins("eve") == seqs{newer});
  auto told = std::get<wire::event>(history("eve").back().body);
  BOOST_TEST((told.kind == wire::event_kind::pinned && told.target == older && told.text.empty()));
}

BOOST_AUTO_TEST_CASE(only_a_message_is_pinned_and_a_recall_unpins_it) {
  make("ada", {"bob"});
  auto seq = write("bob", "words");
  BOOST_TEST(pin(1) == ec::unknown_message);
  BOOST_TEST(pin(seq + 1) == ec::unknown_message);
  BOOST_TEST((pin(seq) == ec::none && pin(seq) == ec::none));
  BOOST_TEST(history("bob").size() == seq + 1);
  BOOST_TEST(refusal("bob", change("bob", {seq, kind::recall})) == ec::none);
  wake();
  BOOST_TEST(pins("ada").empty());
  BOOST_TEST(pin(seq) == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(a_pin_too_many_is_refused_with_the_limit) {
  make("ada", {"bob"});
  for (size_t i = 0; i < limits::pins_per_room; ++i)
    BOOST_REQUIRE(pin(write("bob", "words")) == ec::none);
  auto seq = write("bob", "one more");
  auto refused = std::get<wire::error>(ask("ada", wire::pin_message{id, seq, true}));
  BOOST_TEST(refused.code == ec::too_many_pins);
  BOOST_TEST(refused.text.find(std::to_string(limits::pins_per_room)) != std::string_view::npos);
  BOOST_TEST((pin(2, false) == ec::none && pin(seq) == ec::none));
  BOOST_TEST(pins("bob").size() == limits::pins_per_room);
}

BOOST_AUTO_TEST_CASE(mentioning_all_appends_the_same_with_10_and_100000_members) {
  BOOST_TEST(append_of_mention_all(10) == append_of_mention_all(100'000));
}

BOOST_AUTO_TEST_CASE(all_are_mentioned_once_a_minute_and_by_members_if_the_owner_allows) {
  make("ada", {"bob"});
  BOOST_TEST(call_all("bob") == ec::forbidden);
  let_members_mention_all();
  BOOST_TEST(call_all("bob") == ec::none);
  pass(limits::mention_all_every - 1s);
  BOOST_TEST(call_all("bob") != ec::none);
  write("bob", "plain words go on");
  pass(1s);
  BOOST_TEST(call_all("bob") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_members_mention_of_all_does_not_delay_an_admins) {
  make("ada", {"bob"});
  let_members_mention_all();
  BOOST_REQUIRE(call_all("bob") == ec::none);
  pass(1s);
  BOOST_TEST(call_all("ada") == ec::none);
  pass(limits::mention_all_every - 1s);
  BOOST_TEST((call_all("ada") != ec::none && call_all("bob") != ec::none));
  pass(1s);
  BOOST_TEST(call_all("ada") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_member_does_not_use_up_an_admins_correction) {
  make("ada", {"bob"});
  let_members_mention_all();
  auto announcement = write("ada", "words") + 1;
  BOOST_REQUIRE(call_all("ada") == ec::none);
  say("ada", change("ada", {announcement, wire::revision_kind::recall}));
  BOOST_REQUIRE(call_all("bob") == ec::none);
  BOOST_TEST(call_all("ada") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_recalled_mention_of_all_can_be_corrected_once) {
  make("ada", {"bob"});
  auto recall = [this](seq_t seq) {
    say("ada", change("ada", {seq, wire::revision_kind::recall}));
  };
  auto other = write("ada", "words");
  BOOST_REQUIRE(call_all("ada") == ec::none);
  recall(other);
  BOOST_TEST(call_all("ada") != ec::none);
  recall(other + 1);
  auto correction = write("ada", "more words") + 1;
  BOOST_TEST(call_all("ada") == ec::none);
  recall(correction);
  BOOST_TEST(call_all("ada") != ec::none);
}

BOOST_AUTO_TEST_CASE(pages_list_each_user_who_reacts_once) {
  make("ada", {"bob", "cyd", "dot"});
  auto seq = write("ada", "words");
  for (const auto* who : {"ada", "bob", "cyd", "dot"})
    react(who, seq, "a");
  react("bob", seq, "b");
  react("cyd", seq, "a", kind::unreact);
  for (uint32_t limit : {0, 1, 3})
    BOOST_TEST(
      (reactions("cyd", seq, limit) == reactors{{"ada", "a"}, {"bob", "ab"}, {"dot", "a"}}));
  BOOST_TEST(refusal("eve", wire::list_reactions{id, seq}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_reaction_made_during_a_block_stays_hidden) {
  auto seq = seq_of(ask("bob", wire::send{{}, "ada", ++counters["bob"], 0, {{}, "words"}}));
  react("ada", seq, "before ");
  say("bob", wire::change_contact{"ada", wire::contact_change::block});
  react("ada", seq, "during ");
  say("bob", wire::change_contact{"ada", wire::contact_change::unblock});
  react("ada", seq, "after");
  BOOST_TEST((reactions("bob", seq) == reactors{{"ada", "before after"}}));
  BOOST_TEST((reactions("ada", seq) == reactors{{"ada", "before during after"}}));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
