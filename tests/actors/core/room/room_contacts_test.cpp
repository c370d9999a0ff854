#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/people.hpp"

// What is between two users, decided in the room of their direct chat.

BOOST_AUTO_TEST_SUITE(room_contacts_test)

using namespace parley;
using namespace parley::testing;

namespace {

using how = wire::contact_change;
using state = wire::contact_state;

struct fixture : room_on_disk {
  ec does(const std::string& who, std::string_view whom, how what, std::string_view words = {}) {
    auto number = say(who, wire::change_contact{whom, what, words});
    if (!answers.contains(number))
      return ec::none; // Waits for the lists of both.
    auto body = answer_to(number);
    auto error = std::get_if<wire::error>(&body);
    return error ? error->code : ec::none;
  }

  void befriend() {
    does("ada", "bob", how::request, "hi");
    does("bob", "ada", how::accept);
  }

  ec writes(const std::string& who, std::string_view whom) {
    return refusal(who, wire::send{{}, whom, ++counters[who], 0, {{}, "words"}});
  }

  void restart() {
    outbox.clear();
    wake();
  }

  /// As the operator does; with `forget`, as the deletion of the account does.
  void erase(const std::string& who, bool forget = false) {
    record::wipe what{.by = "service",
                      .users = {user_of(who)},
                      .until = wire::for_ever,
                      .forget = forget,
                      .all_words = true};
    step(room_event{wipe_order{{id, 1, {}}, std::make_shared<const record::wipe>(what)}});
  }

  /// The names that the list of `whose` is given when the account of `gone` is deleted.
  std::vector<std::string> told_of_deletion(const std::string& whose, const std::string& gone) {
    wake();
    outbox.clear();
    erase(gone, true);
    return told(whose);
  }

  std::vector<std::string> told(const std::string& whose) const {
    std::vector<std::string> result;
    for (auto& x : outbox)
      for (auto& y : x.contacts)
        if (y.user == user_of(whose))
          result.push_back(y.what.name);
    return result;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_request_is_for_the_lists_of_both_and_makes_no_conversation) {
  does("ada", "bob", how::request, "hi");
  BOOST_REQUIRE(outbox.size() == 1u);
  BOOST_TEST(outbox[0].members.empty());
  BOOST_REQUIRE(outbox[0].contacts.size() == 2u);
  BOOST_TEST((outbox[0].contacts[0].what.state == state::asking));
  BOOST_TEST((outbox[0].contacts[1].what.state == state::asked));
  BOOST_TEST(outbox[0].contacts[1].what.name == "ada");
  BOOST_TEST(outbox[0].contacts[1].what.greeting == "hi");
  BOOST_TEST((refusal("ada", wire::read_history{id, 1, 0, 0}) == ec::unknown_conversation));
}

BOOST_AUTO_TEST_CASE(to_accept_makes_the_conversation_of_both_and_says_hello_once) {
  befriend();
  BOOST_REQUIRE(outbox.size() == 3u);
  BOOST_TEST(outbox[1].members.size() == 2u);
  BOOST_TEST(outbox[2].contacts.size() == 2u);
  auto all = history("bob");
  BOOST_REQUIRE(all.size() == 1u);
  BOOST_TEST(all[0].sender_name == "ada");
  BOOST_TEST(std::get<wire::content>(all[0].body).body == "hi");
  restart();
  does("bob", "ada", how::accept);
  BOOST_TEST(history("bob").size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_request_is_noted_for_its_author_unless_a_node_would_not_understand) {
  rules.upgrading = true;
  does("ada", "bob", how::request, "hi");
  does("ada", "bob", how::withdraw);
  BOOST_TEST(notes.empty());
  rules.upgrading = false;
  does("ada", "bob", how::request);
  BOOST_REQUIRE(notes.size() == 1u);
  BOOST_TEST((notes[0].invited == std::vector{user_of("ada")}));
}

BOOST_AUTO_TEST_CASE(the_greeting_of_a_request_that_ran_out_is_erased_with_its_author_only) {
  does("ada", "bob", how::request, "hi");
  now.wall += std::chrono::microseconds{2 * limits::contact_request_for}.count();
  restart();
  auto greets_after_erasing = [this](const char* name) {
    erase(name);
    std::optional<std::string> row;
    BOOST_REQUIRE(read_row(disk, keys::conversation(id), row).ok());
    auto pair = record::decode<record::conversation>(*row)->pair;
    return !pair.lower.greeting.empty() || !pair.higher.greeting.empty();
  };
  BOOST_TEST(greets_after_erasing("bob"));
  BOOST_TEST(!greets_after_erasing("ada"));
  BOOST_TEST(outbox.back().erases);
}

BOOST_AUTO_TEST_CASE(erasing_a_user_leaves_a_request_that_has_no_words) {
  does("ada", "bob", how::request);
  erase("ada");
  BOOST_TEST((does("bob", "ada", how::accept) == ec::none));
}

BOOST_AUTO_TEST_CASE(a_request_that_was_withdrawn_loses_the_name_of_a_deleted_account) {
  does("ada", "bob", how::request);
  does("ada", "bob", how::withdraw);
  BOOST_TEST((told_of_deletion("bob", "ada") == std::vector{std::string{deleted_name}}));
}

BOOST_AUTO_TEST_CASE(a_request_that_ran_out_loses_the_name_of_a_deleted_account) {
  does("ada", "bob", how::request);
  now.wall += std::chrono::microseconds{2 * limits::contact_request_for}.count();
  BOOST_TEST((told_of_deletion("bob", "ada") == std::vector{std::string{deleted_name}}));
}

BOOST_AUTO_TEST_CASE(a_request_outlives_the_room) {
  does("ada", "bob", how::request, "hi");
  restart();
  BOOST_TEST((does("bob", "ada", how::accept) == ec::none));
  BOOST_TEST(history("ada").size() == 1u);
  restart();
  BOOST_TEST((does("ada", "bob", how::withdraw) == ec::no_request));
}

BOOST_AUTO_TEST_CASE(what_the_lists_did_not_get_is_given_out_again) {
  does("ada", "bob", how::request, "hi");
  restart();
  BOOST_REQUIRE(outbox.size() == 1u);
  BOOST_TEST(outbox[0].contacts.size() == 2u);
}

BOOST_AUTO_TEST_CASE(nothing_is_answered_or_told_before_it_is_durable) {
  holds_commits = true;
  auto number = say("ada", wire::change_contact{"bob", how::request, "hi"});
  BOOST_TEST(outbox.empty());
  BOOST_TEST(!answers.contains(number));
  release_commits();
  BOOST_TEST(outbox.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_greeting_goes_to_a_chat_that_is_there_already) {
  BOOST_TEST((writes("ada", "bob") == ec::none));
  befriend();
  BOOST_TEST(history("bob").size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_block_refuses_who_blocks_and_keeps_from_them_what_the_other_does) {
  befriend();
  auto length = history("bob").size();
  does("bob", "ada", how::block);
  restart();
  BOOST_TEST((writes("bob", "ada") == ec::blocked));
  BOOST_TEST((writes("ada", "bob") == ec::none));
  BOOST_TEST((refusal("ada", text("ada", "words")) == ec::none));
  BOOST_TEST(
    (refusal("ada", change("ada", {1, wire::revision_kind::react, {}, "+1"})) == ec::none));
  BOOST_TEST((refusal("ada", change("ada", {1, wire::revision_kind::recall})) == ec::none));
  does("bob", "ada", how::unblock);
  BOOST_TEST(history("bob").size() == length);
  auto after = write("ada", "after");
  BOOST_TEST(history("bob", length + 1).at(0).seq == after);
}

BOOST_AUTO_TEST_CASE(what_was_refused_for_good_stays_refused) {
  befriend();
  does("ada", "bob", how::block);
  auto words = text("ada", "words");
  auto plus = change("ada", {1, wire::revision_kind::react, {}, "+1"});
  auto more = text("ada", "more words");
  BOOST_TEST((refusal("ada", words) == ec::blocked));
  BOOST_TEST((refusal("ada", plus) == ec::blocked));
  does("ada", "bob", how::unblock);
  auto length = history("bob").size();
  restart();
  BOOST_TEST((refusal("ada", words) == ec::blocked)); // Came late, over a connection that broke.
  BOOST_TEST((refusal("ada", plus) == ec::blocked));
  more.previous = plus.counter;
  BOOST_TEST((refusal("ada", more) == ec::none));
  BOOST_TEST((refusal("ada", words) == ec::blocked));
  BOOST_TEST(history("bob").size() == length + 1);
}

BOOST_AUTO_TEST_CASE(a_refusal_is_answered_when_it_will_be_remembered) {
  befriend();
  does("ada", "bob", how::block);
  holds_commits = true;
  auto number = say("ada", text("ada", "words"));
  BOOST_TEST(!answers.contains(number));
  release_commits();
  BOOST_TEST(answers.contains(number));
}

BOOST_AUTO_TEST_CASE(nothing_is_kept_of_a_stranger_who_is_refused) {
  befriend();
  BOOST_TEST((refusal("eve", text("eve", "words")) == ec::unknown_conversation));
  auto rows = 0;
  auto count = [&rows](std::string_view, std::string_view) { return ++rows, true; };
  BOOST_TEST(disk.scan(keys::client_ids(id, user_of("eve")), count).ok());
  BOOST_TEST(rows == 0);
}

BOOST_AUTO_TEST_CASE(who_is_blocked_before_the_first_word_has_the_conversation_alone) {
  does("bob", "ada", how::block);
  outbox.clear();
  BOOST_TEST((writes("ada", "bob") == ec::none));
  BOOST_TEST((does("ada", "bob", how::request) == ec::none));
  BOOST_TEST(history("ada").size() == 1u);
  BOOST_TEST(told("bob").empty());
  for (auto& row : outbox)
    for (auto& x : row.members)
      BOOST_TEST((x.user == user_of("ada")));
}

BOOST_AUTO_TEST_CASE(who_is_blocked_is_not_told) {
  does("bob", "ada", how::block);
  BOOST_TEST((told("bob") == std::vector<std::string>{"ada"}));
  BOOST_TEST(told("ada").empty());
}

BOOST_AUTO_TEST_CASE(where_only_contacts_write_others_are_refused) {
  rules.writing = parley::writing::contacts;
  restart();
  BOOST_TEST((writes("ada", "bob") == ec::not_contact));
  befriend();
  BOOST_TEST((writes("ada", "bob") == ec::none));
  BOOST_TEST((writes("bob", "ada") == ec::none));
  does("ada", "bob", how::remove);
  BOOST_TEST((writes("bob", "ada") == ec::not_contact));
}

BOOST_AUTO_TEST_CASE(where_only_contacts_write_one_writes_to_oneself) {
  rules.writing = parley::writing::contacts;
  restart();
  BOOST_TEST((writes("ada", "ada") == ec::none));
  BOOST_TEST((refusal("ada", text("ada", "words")) == ec::none));
}

BOOST_AUTO_TEST_CASE(full_lists_refuse_before_anything_changes) {
  full.asking_full = true;
  BOOST_TEST((does("ada", "bob", how::request) == ec::too_many_requests));
  full = {};
  does("ada", "bob", how::request);
  full.contacts_full = true;
  BOOST_TEST((does("bob", "ada", how::accept) == ec::too_many_contacts));
  full = {};
  full.chats_full = true;
  BOOST_TEST((does("bob", "ada", how::accept) == ec::too_many_conversations));
  full = {};
  full.blocks_full = true;
  BOOST_TEST((does("bob", "ada", how::block) == ec::too_many_contacts));
  full = {};
  BOOST_TEST((does("bob", "ada", how::accept) == ec::none));
}

BOOST_AUTO_TEST_CASE(nobody_asks_themselves_or_somebody_who_is_not_there) {
  BOOST_TEST((does("ada", "ada", how::request) == ec::forbidden));
  nobody = user_of("nobody");
  BOOST_TEST((does("ada", "nobody", how::request) == ec::unknown_user));
  BOOST_TEST((does("ada", "nobody", how::block) == ec::unknown_user));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
