#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/engine.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/raft.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

BOOST_AUTO_TEST_SUITE(room_revisions_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using kind = wire::revision_kind;

/// A room of ada, who owns it, and bob; the first message is #2.
struct fixture : room_on_disk {
  fixture() {
    make("ada", {"bob"});
  }

  ec edit(const std::string& who, seq_t seq, std::string_view words) {
    return refusal(who, change(who, {seq, kind::edit, {{}, words}}));
  }

  ec recall(const std::string& who, seq_t seq) {
    return refusal(who, change(who, {seq, kind::recall}));
  }

  ec react(const std::string& who, seq_t seq, std::string_view with, kind how = kind::react) {
    return refusal(who, change(who, {seq, how, {}, with}));
  }

  /// What is shown in the place of a message.
  template <class T>
  T shown_as(const std::string& who, seq_t seq) {
    auto x = shown(who, seq);
    BOOST_REQUIRE(std::holds_alternative<T>(x.body));
    return std::get<T>(x.body);
  }

  std::string text_shown(seq_t seq) {
    return std::string{shown_as<wire::revised>("bob", seq).content.body};
  }

  std::string reactions_of(seq_t seq) {
    std::string words;
    for (auto& x : shown_as<wire::revised>("bob", seq).reactions)
      words += std::string{x.what} + std::to_string(x.count) + " ";
    return words;
  }

  /// Whether these words are anywhere on disk.
  bool on_disk(std::string_view words) {
    auto found = false;
    key_range all{key{}.byte(0), key{}.byte(keys::node_range)};
    (void)disk.scan(all, [&](auto, std::string_view value) {
      found = found || value.find(words) != std::string_view::npos;
      return true;
    });
    return found;
  }

  void pass(std::chrono::microseconds x) {
    now.wall += x.count();
    now.steady += x;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

// -- edits --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(an_edit_has_a_place_of_its_own_and_history_shows_the_newest_words) {
  auto seq = write("ada", "helo");
  write("bob", "what?");
  BOOST_TEST(edit("ada", seq, "hallo") == ec::none);
  BOOST_TEST(edit("ada", seq, "hello") == ec::none);
  auto all = history("bob");
  BOOST_REQUIRE(all.size() == 5u);
  BOOST_TEST(text_shown(seq) == "hello");
  BOOST_TEST(shown_as<wire::revised>("bob", seq).edited == seq + 3);
  auto record = shown_as<wire::revision>("bob", seq + 2);
  BOOST_TEST(record.target == seq);
  BOOST_TEST(record.content.body == "hallo");
}

BOOST_AUTO_TEST_CASE(members_can_ask_what_it_said_before) {
  auto seq = write("ada", "helo");
  edit("ada", seq, "hallo");
  edit("ada", seq, "hello");
  auto number = say("bob", wire::read_versions{id, seq});
  auto page = std::get<wire::versions_page>(answer_to(number));
  BOOST_REQUIRE(page.records.size() == 3u);
  auto first = wire::decode_server(page.records[0]);
  BOOST_TEST(std::get<wire::content>(std::get<wire::message>(first->body).body).body == "helo");
  auto second = wire::decode_server(page.records[1]);
  BOOST_TEST(std::get<wire::revision>(std::get<wire::message>(second->body).body).content.body
             == "hallo");
  BOOST_TEST(refusal("eve", wire::read_versions{id, seq}) == ec::unknown_conversation);
  BOOST_TEST(refusal("bob", wire::read_versions{id, seq + 9}) == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(changes_are_not_counted_as_messages) {
  auto seq = write("ada", "one");
  edit("ada", seq, "two");
  react("bob", seq, "+1");
  recall("ada", seq);
  write("ada", "three");
  BOOST_TEST(history("bob").back().ordinal == 2u);
}

BOOST_AUTO_TEST_CASE(who_did_not_write_it_neither_edits_nor_recalls_it) {
  auto seq = write("ada", "mine");
  BOOST_TEST(edit("bob", seq, "yours") == ec::forbidden);
  BOOST_TEST(recall("bob", seq) == ec::forbidden);
  BOOST_TEST(edit("eve", seq, "ours") == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(what_is_old_is_changed_no_more) {
  auto seq = write("ada", "mine");
  pass(limits::edit_within);
  BOOST_TEST(edit("ada", seq, "just in time") == ec::none);
  pass(1us);
  BOOST_TEST(edit("ada", seq, "late") == ec::too_late);
  pass(limits::recall_within - limits::edit_within);
  BOOST_TEST(recall("ada", seq) == ec::too_late);
  BOOST_TEST(react("ada", seq, "+1") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_message_is_edited_so_many_times) {
  auto seq = write("ada", "0");
  for (size_t i = 0; i < limits::edits_per_message; ++i)
    BOOST_TEST(edit("ada", seq, "again") == ec::none);
  BOOST_TEST(edit("ada", seq, "once more") == ec::too_many);
}

BOOST_AUTO_TEST_CASE(a_service_edits_for_ever_and_a_recall_erases_every_version) {
  rules.search = rules.forget_digests = true;
  rules.format = 13;
  say("ada", wire::invite{id, {"service"}});
  auto seq = write("service", "parcel packed");
  auto is_indexed = [this](const std::string& word) {
    return !rows_in(keys::postings(id, number_of_term(word), UINT64_MAX)).empty();
  };
  auto stop = [](int i) { return "stop" + std::to_string(100 + i); };
  for (int i = 0; i < 30; ++i) {
    pass(72h);
    BOOST_REQUIRE(edit("service", seq, "parcel at " + stop(i)) == ec::none);
    BOOST_TEST(text_shown(seq) == "parcel at " + stop(i));
    if (i % 7 == 0)
      wake();
  }
  BOOST_TEST(is_indexed("at"));
  for (int i = 0; i < 30; ++i)
    BOOST_TEST((on_disk(stop(i)) == (i >= 22) && is_indexed(stop(i)) == (i >= 22)), stop(i));
  BOOST_TEST(recall("service", seq) == ec::none);
  BOOST_TEST((!on_disk("parcel") && !is_indexed("at") && !is_indexed(stop(29))));
  for (auto& x : rows_in(keys::client_ids(id, user_of("service"))))
    for (auto& one : record::decode_client_ids(x.value.bytes()))
      BOOST_TEST((one.digest == 0u || one.seq == seq + 31));
}

BOOST_AUTO_TEST_CASE(nobody_learns_of_a_deletion_before_it_is_durable) {
  rules.format = 13;
  rules.backends = quiet = true;
  api_keys["shop"] = scope::rooms | scope::users;
  holds_commits = true;
  say("shop", wire::delete_conversation{id});
  auto read = say("bob", wire::read_history{id, 1, 0, 0});
  BOOST_TEST(!answers.contains(read));
  release_commits();
  BOOST_TEST(std::get<wire::error>(answer_to(read)).code == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_room_whose_deletion_was_refused_writes_nothing_for_later_orders) {
  rules.format = 13;
  rules.backends = quiet = true;
  api_keys["shop"] = scope::rooms | scope::users;
  holds_commits = true;
  say("shop", wire::delete_conversation{id});
  step(committed{0, ec::retry});
  auto before = appends;
  job_news order;
  order.what.what = record::job_order::verb::delete_conversation;
  order.confirms = {id, 1, as_confirmer(id)};
  step(room_event{order});
  BOOST_TEST(appends == before);
}

BOOST_FIXTURE_TEST_CASE(requests_that_join_a_deletion_are_authorized_and_bounded, room_on_disk) {
  ask("ada", wire::send{{}, "bob", 1, 0, {{}, "words"}});
  rules.format = 13;
  rules.backends = quiet = true;
  api_keys["shop"] = scope::rooms | scope::users;
  holds_commits = true;
  say("shop", wire::delete_conversation{id, 1}); // It stays pending, because no list confirms it.
  auto by_user = say("ada", wire::delete_conversation{id, 1});
  std::vector<wire::client_body> repeats;
  for (uint64_t key = 0; key <= limits::backlog; ++key)
    repeats.emplace_back(wire::delete_conversation{id, key + 2});
  auto numbers = say_at_once("shop", std::move(repeats));
  BOOST_TEST(!answers.contains(numbers.front()));
  release_commits();
  BOOST_TEST(std::get<wire::error>(answer_to(by_user)).code == ec::forbidden);
  BOOST_TEST(std::get<wire::change>(answer_to(numbers[limits::backlog - 1])).pending);
  BOOST_TEST(std::get<wire::error>(answer_to(numbers.back())).code == ec::overloaded);
  BOOST_TEST(largest_append <= 2 * limits::append_bytes);
}

BOOST_AUTO_TEST_CASE(a_recall_leaves_nothing_that_tells_what_was_said) {
  rules.search = rules.forget_digests = true;
  wake();
  auto seq = write("ada", "the code is 4711");
  edit("ada", seq, "no, it is 4712");
  auto other = write("ada", "hello");
  auto digests = [this] {
    std::map<seq_t, uint64_t> result;
    std::vector<row> found;
    BOOST_REQUIRE(run_query(disk, {keys::client_ids(id, user_of("ada"))}, found).ok());
    for (auto& x : found)
      for (auto& one : record::decode_client_ids(x.value.bytes()))
        result[one.seq] = one.digest;
    return result;
  };
  auto before = digests();
  BOOST_TEST(before[seq] != 0u);
  BOOST_TEST(recall("ada", seq) == ec::none);
  auto after = digests();
  BOOST_TEST(after[seq] == 0u);
  BOOST_TEST(after[seq + 1] == 0u);
  BOOST_TEST(after[other] == before[other]);
  for (auto word : {"code", "4711", "4712", "is"}) {
    std::vector<row> found;
    BOOST_REQUIRE(
      run_query(disk, {keys::postings(id, number_of_term(word), UINT64_MAX)}, found).ok());
    BOOST_TEST(found.empty(), word);
  }
}

BOOST_AUTO_TEST_CASE(a_late_repeat_of_what_was_recalled_gets_its_first_answer) {
  rules.forget_digests = true;
  auto what = text("ada", "never mind");
  auto seq = seq_of(ask("ada", what));
  recall("ada", seq);
  BOOST_TEST(seq_of(ask("ada", what)) == seq);
  wake();
  BOOST_TEST(seq_of(ask("ada", what)) == seq);
}

BOOST_AUTO_TEST_CASE(digests_stay_until_all_nodes_know_of_it) {
  auto what = text("ada", "never mind");
  recall("ada", seq_of(ask("ada", what)));
  what.content.body = "something else";
  BOOST_TEST(refusal("ada", what) == ec::conflict);
}

BOOST_AUTO_TEST_CASE(events_changes_and_what_is_not_there_cannot_be_changed) {
  auto seq = write("ada", "mine");
  edit("ada", seq, "still mine");
  BOOST_TEST(edit("ada", 1, "an event") == ec::unknown_message);
  BOOST_TEST(edit("ada", seq + 1, "an edit") == ec::unknown_message);
  BOOST_TEST(edit("ada", seq + 100, "nothing") == ec::unknown_message);
  BOOST_TEST(react("bob", 0, "+1") == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(who_came_later_changes_nothing_from_before) {
  auto seq = write("ada", "old");
  say("eve", wire::join{id});
  BOOST_TEST(react("eve", seq, "+1") == ec::unknown_message);
  BOOST_TEST(refusal("eve", wire::read_versions{id, seq}) == ec::unknown_message);
}

// -- once -----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_repeated_change_is_stored_once_and_answered_alike) {
  auto seq = write("ada", "mine");
  wire::revise what{id, 77, 0, {seq, kind::react, {}, "+1"}};
  auto first = seq_of(ask("ada", what));
  BOOST_TEST(seq_of(ask("ada", what)) == first);
  wake();
  BOOST_TEST(seq_of(ask("ada", what)) == first);
  what.what.reaction = "-1";
  BOOST_TEST(refusal("ada", what) == ec::conflict);
  BOOST_TEST(reactions_of(seq) == "+11 ");
}

BOOST_AUTO_TEST_CASE(a_change_waits_for_what_it_changes) {
  holds_commits = true;
  auto numbers = say_at_once("ada", {text("ada", "helo"), change("ada", {2, kind::recall})});
  BOOST_TEST(!answers.contains(numbers[1]));
  release_commits();
  BOOST_TEST(seq_of(answer_to(numbers[1])) == 3u);
  BOOST_TEST(!on_disk("helo"));
}

BOOST_AUTO_TEST_CASE(changes_that_are_not_durable_yet_count_for_the_next) {
  auto seq = write("ada", "mine");
  react("bob", seq, "+1");
  holds_commits = true;
  auto numbers = say_at_once("ada", {change("ada", {seq, kind::react, {}, "+1"}),
                                     change("ada", {seq, kind::react, {}, "+1"}),
                                     change("ada", {seq, kind::unreact, {}, "+1"}),
                                     change("ada", {seq, kind::react, {}, "+1"})});
  release_commits();
  BOOST_TEST(std::get<wire::error>(answer_to(numbers[1])).code == ec::unchanged);
  BOOST_TEST(seq_of(answer_to(numbers[3])) == seq + 4);
  BOOST_TEST(reactions_of(seq) == "+12 ");
}

// -- recalls ----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_recall_leaves_tombstones_and_no_words) {
  auto seq = write("ada", "secret one");
  edit("ada", seq, "secret two");
  edit("ada", seq, "secret three");
  BOOST_TEST(on_disk("secret"));
  BOOST_TEST(recall("ada", seq) == ec::none);
  BOOST_TEST(!on_disk("secret"));
  for (auto at : {seq, seq + 1, seq + 2}) {
    auto grave = shown_as<wire::tombstone>("bob", at);
    BOOST_TEST((grave.why == wire::tombstone_kind::recalled));
    BOOST_TEST(grave.by == seq + 3);
  }
  BOOST_TEST(edit("ada", seq, "back") == ec::unknown_message);
  BOOST_TEST(react("bob", seq, "+1") == ec::unknown_message);
  BOOST_TEST(recall("ada", seq) == ec::unknown_message);
  BOOST_TEST(refusal("bob", wire::read_versions{id, seq}) == ec::unknown_message);
  wake();
  BOOST_TEST(edit("ada", seq, "back") == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(neighbours_in_the_row_of_what_is_recalled_stay) {
  wake();
  std::vector<wire::client_body> burst;
  for (auto words : {"first", "second", "third", "fourth"})
    burst.push_back(text("ada", words));
  say_at_once("ada", burst);
  say_at_once("ada", {change("ada", {3, kind::recall}), change("ada", {4, kind::recall})});
  auto all = history("bob");
  BOOST_REQUIRE(all.size() == 7u);
  BOOST_TEST(std::get<wire::content>(all[1].body).body == "first");
  BOOST_TEST((std::get<wire::tombstone>(all[2].body).by == 6));
  BOOST_TEST((std::get<wire::tombstone>(all[3].body).by == 7));
  BOOST_TEST(std::get<wire::content>(all[4].body).body == "fourth");
  BOOST_TEST(all[2].ordinal == 2u); // It counts as it did.
  BOOST_TEST(!on_disk("second"));
  BOOST_TEST(!on_disk("third"));
}

BOOST_AUTO_TEST_CASE(a_recall_of_the_longest_texts_fits_into_a_log_entry) {
  std::string longest(limits::text_bytes, 'x');
  auto seq = write("ada", longest);
  for (size_t i = 0; i < limits::edits_per_message; ++i)
    edit("ada", seq, longest);
  largest_append = 0;
  BOOST_TEST(recall("ada", seq) == ec::none);
  BOOST_TEST(!on_disk("xxxxxxxx"));
  BOOST_TEST(largest_append > 0u);
  BOOST_TEST(largest_append <= limits::raft_entry_bytes);
}

// -- reactions --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(reactions_are_counted_once_for_each_member) {
  auto seq = write("ada", "good news");
  BOOST_TEST(react("ada", seq, "+1") == ec::none);
  BOOST_TEST(react("bob", seq, "+1") == ec::none);
  BOOST_TEST(react("bob", seq, "-1") == ec::none);
  BOOST_TEST(reactions_of(seq) == "+12 -11 ");
  BOOST_TEST(react("bob", seq, "+1") == ec::unchanged);
  BOOST_TEST(react("ada", seq, "-1", kind::unreact) == ec::unchanged);
  BOOST_TEST(react("bob", seq, "-1", kind::unreact) == ec::none);
  BOOST_TEST(reactions_of(seq) == "+12 ");
  auto record = shown_as<wire::revision>("bob", seq + 2);
  BOOST_TEST(record.count == 2u);
  wake();
  BOOST_TEST(react("bob", seq, "+1") == ec::unchanged);
  BOOST_TEST(react("bob", seq, "+1", kind::unreact) == ec::none);
  BOOST_TEST(reactions_of(seq) == "+11 ");
}

BOOST_AUTO_TEST_CASE(reactions_have_their_limits) {
  auto seq = write("ada", "good news");
  for (size_t i = 0; i < limits::reactions_per_member; ++i)
    BOOST_TEST(react("ada", seq, "ada" + std::to_string(i)) == ec::none);
  BOOST_TEST(react("ada", seq, "more") == ec::too_many);
  std::vector<std::string> crowd;
  for (size_t i = 1; i * limits::reactions_per_member < limits::reactions_per_message; ++i) {
    crowd.push_back("user" + std::to_string(i));
    say(crowd.back(), wire::join{id});
  }
  auto later = write("ada", "more news");
  for (auto& who : crowd)
    for (size_t i = 0; i < limits::reactions_per_member; ++i)
      BOOST_TEST(react(who, later, who + std::to_string(i)) == ec::none);
  for (size_t i = 0; i < limits::reactions_per_member; ++i)
    BOOST_TEST(react("ada", later, "ada" + std::to_string(i)) == ec::none);
  BOOST_TEST(react("bob", later, "one more") == ec::too_many);
  BOOST_TEST(react("bob", later, "ada0") == ec::none);
}

BOOST_AUTO_TEST_CASE(what_is_not_remembered_any_more_is_read_again) {
  std::vector<seq_t> seqs;
  for (size_t i = 0; i < limits::revised_in_memory + 10; ++i)
    seqs.push_back(write("ada", "text"));
  for (auto way : {kind::react, kind::unreact})
    for (auto seq : seqs) {
      now.steady += 1ms;
      BOOST_REQUIRE(react("bob", seq, "+1", way) == ec::none);
    }
}

// -- pages ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_page_has_so_many_edited_messages_and_the_next_one_goes_on) {
  std::vector<seq_t> seqs;
  for (size_t i = 0; i < limits::edited_per_page + 2; ++i)
    seqs.push_back(write("ada", "text"));
  for (auto seq : seqs)
    edit("ada", seq, "new " + std::to_string(seq));
  auto first = history("bob");
  BOOST_TEST(more);
  BOOST_TEST(first.back().seq == seqs[limits::edited_per_page - 1]);
  BOOST_TEST(text_shown(first.back().seq) == "new " + std::to_string(first.back().seq));
  auto second = history("bob", first.back().seq + 1);
  BOOST_TEST(!more);
  BOOST_TEST(second.front().seq == first.back().seq + 1);
  BOOST_TEST(text_shown(seqs.back()) == "new " + std::to_string(seqs.back()));
}

BOOST_AUTO_TEST_CASE(edits_make_no_page_larger_than_pages_are) {
  std::vector<seq_t> seqs;
  for (size_t i = 0; i < 8; ++i)
    seqs.push_back(write("ada", "short"));
  std::string longest(limits::text_bytes, 'x');
  for (auto seq : seqs)
    edit("ada", seq, longest);
  auto page = history("bob");
  BOOST_TEST(more);
  BOOST_TEST(page.size() <= 1 + limits::page_bytes / limits::text_bytes);
  BOOST_TEST(page.size() > 2u);
}

// -- for oneself --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_one_hides_others_see) {
  auto seq = write("ada", "boring");
  tells.clear();
  auto done = ask("bob", wire::hide{id, {seq}});
  BOOST_TEST(std::holds_alternative<wire::done>(done));
  BOOST_REQUIRE(tells.size() == 1u);
  BOOST_TEST((tells[0].to == std::vector{user_of("bob")}));
  auto grave = shown_as<wire::tombstone>("bob", seq);
  BOOST_TEST((grave.why == wire::tombstone_kind::hidden));
  BOOST_TEST(shown_as<wire::content>("ada", seq).body == "boring");
  BOOST_TEST(refusal("bob", wire::hide{id, {seq, seq + 1}}) == ec::unknown_message);
  BOOST_TEST(refusal("eve", wire::hide{id, {seq}}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(who_writes_is_shown_to_the_others_now_and_then) {
  tells.clear();
  BOOST_TEST(refusal("ada", wire::typing{id, {}}) == ec::none);
  BOOST_REQUIRE(tells.size() == 1u);
  BOOST_TEST((tells[0].to == std::vector{user_of("bob")}));
  BOOST_TEST(std::get<show>(tells[0].what).droppable);
  BOOST_TEST(refusal("ada", wire::typing{id, {}}) == ec::none);
  BOOST_TEST(tells.size() == 1u);
  pass(limits::typing_every);
  ask("ada", wire::typing{id, {}});
  BOOST_TEST(tells.size() == 2u);
  BOOST_TEST(refusal("eve", wire::typing{id, {}}) == ec::unknown_conversation);
  BOOST_TEST(history("bob").size() == 1u);
}

BOOST_AUTO_TEST_CASE(answers_are_to_what_one_can_see) {
  auto answer = [this](seq_t to) {
    auto x = text("ada", "answer");
    x.content.extra =
      std::make_shared<const wire::content_extra>(wire::content_extra{{}, to, {}, {}});
    return refusal("ada", x);
  };
  auto seq = write("bob", "question");
  BOOST_TEST(answer(seq) == ec::none);
  BOOST_TEST(answer(seq + 2) == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(mentions_of_other_members_have_rows_until_the_recall) {
  auto x = text("ada", "hear");
  x.content.extra = std::make_shared<const wire::content_extra>(
    wire::content_extra{{}, 0, {"bob", "BOB", "ada", "eve"}, {}});
  auto seq = seq_of(ask("ada", x));
  auto mentioned = [&](const std::string& who) {
    return read_row(disk, keys::mention(id, user_of(who), seq)).has_value();
  };
  BOOST_TEST(mentioned("bob"));
  BOOST_TEST(!mentioned("ada"));
  BOOST_TEST(!mentioned("eve"));
  recall("ada", seq);
  BOOST_TEST(!mentioned("bob"));
}

// -- wipes --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_wipe_recalls_many_messages_in_one_append_and_leaves_no_trace) {
  constexpr size_t count = 4 * limits::recalls_at_once;
  rules.search = rules.forget_digests = true;
  auto kept = write("ada", "stays");
  std::vector<wire::client_body> burst;
  burst.reserve(count);
  for (size_t i = 0; i < count; ++i)
    burst.emplace_back(text("bob", "spam"));
  auto last = seq_of(answer_to(say_at_once("bob", burst).back())); // They share rows.
  edit("bob", last, "more spam");
  react("bob", kept, "spam");
  auto before = appends;
  record::wipe what{.by = "service", .users = {user_of("bob")}, .until = wire::for_ever};
  step(room_event{wipe_order{{id, 1, {}}, std::make_shared<const record::wipe>(what)}});
  BOOST_TEST(confirmed.size() == 1u);
  BOOST_TEST(appends - before < count / 8);
  BOOST_TEST(!on_disk("spam"));
  BOOST_TEST(on_disk("stays"));
  std::vector<row> results;
  BOOST_REQUIRE(run_query(disk, {keys::client_ids(id, user_of("bob"))}, results).ok());
  BOOST_REQUIRE(!results.empty());
  for (auto& row : results)
    for (auto& x : record::decode_client_ids(row.value.bytes()))
      BOOST_TEST(x.digest == 0u);
}

// -- who is out ---------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(who_was_let_out_is_not_shown_what_was_written_since) {
  auto seq = write("ada", "helo");
  edit("ada", seq, "hello");
  say("ada", wire::kick{id, {"bob"}});
  edit("ada", seq, "bob is gone");
  BOOST_TEST(text_shown(seq) == "hello");
  auto number = say("bob", wire::read_versions{id, seq});
  BOOST_TEST(std::get<wire::versions_page>(answer_to(number)).records.size() == 2u);
  recall("ada", seq);
  BOOST_TEST((shown_as<wire::tombstone>("bob", seq).why == wire::tombstone_kind::recalled));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
