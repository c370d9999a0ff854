#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/growing.hpp"
#include "tests/support/callers.hpp"

#include <algorithm>

BOOST_AUTO_TEST_SUITE(room_growing_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using wire::grow_step;

/// Mia writes, mostly under the counter 7.
struct writing_room : room_on_disk {
  std::string peer; ///< To whom, in a direct chat.

  wire::grow piece(uint32_t offset, std::string_view words, uint64_t counter = 7) const {
    return {id, peer, counter, grow_step::piece, offset, {{}, words}};
  }

  wire::grow end(std::string_view words, uint64_t counter = 7) const {
    return {id, peer, counter, grow_step::end, 0, {{}, words}};
  }

  uint32_t held(const wire::grow& what) {
    return std::get<wire::grown>(ask("mia", what)).held;
  }

  /// With a tick at each deadline, as a shard gives them.
  void pass(std::chrono::microseconds time) {
    for (auto until = now.steady + time; now.steady < until;) {
      auto next = std::clamp(room->next_deadline(), now.steady + 1ms, until + 1ms);
      now.wall += (next - now.steady).count();
      now.steady = next;
      step(room_event{tick{}});
    }
  }

  /// The pieces that a user was sent, as "offset:text" or "over".
  std::string pushed(const std::string& to) const {
    std::string result;
    for (auto& x : tells)
      if (auto shown = std::get_if<show>(&x.what); shown && std::ranges::count(x.to, user_of(to))) {
        auto body = wire::decode_server(shown->bytes)->body;
        if (auto y = std::get_if<wire::piece>(&body))
          result +=
            y->over ? "over " : std::to_string(y->offset) + ":" + std::string{y->text} + " ";
      }
    return result;
  }

  /// All texts in a user's history; "~" marks one that was interrupted.
  std::string stored(const std::string& who = "olga") {
    std::string result;
    for (auto& x : history(who))
      if (auto content = std::get_if<wire::content>(&x.body))
        result += std::string{content->body} + (content->is_interrupted() ? "~ " : " ");
    return result;
  }

  /// What a session sends when its connection ends.
  void disconnect(session_id which) {
    auto from = parley::testing::logged_in(origin{which, user_of("mia"), {1}, {}, "mia"});
    step(room_event{requests{from, {{0, wire::grow{id, {}, 7, grow_step::interrupt}, {}}}}});
  }

  wire::read_growing so_far() const {
    return {id, user_of("mia"), 7};
  }
};

/// An open room of olga, who owns it, and the members mia and max.
struct fixture : writing_room {
  fixture() {
    make("olga", {"mia", "max"});
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(the_message_is_stored_once_and_where_it_ended, fixture) {
  BOOST_TEST(held(piece(0, "Let")) == 3u);
  counters["mia"] = 100;
  write("mia", "between");
  pass(limits::growing_pause);
  BOOST_TEST(held(piece(3, " me")) == 6u);
  BOOST_TEST(stored() == "between ");
  auto seq = seq_of(ask("mia", end("Let me.")));
  wake();
  BOOST_TEST(seq_of(ask("mia", end("Let me."))) == seq);
  BOOST_TEST(refusal("mia", piece(0, "Let")) == ec::conflict);
  BOOST_TEST(stored() == "between Let me. ");
  BOOST_TEST(pushed("max") == "0:Let 3: me over ");
}

BOOST_FIXTURE_TEST_CASE(pieces_may_be_repeated_but_not_changed_or_skipped, fixture) {
  BOOST_TEST(held(piece(3, "late")) == 0u);
  BOOST_TEST(held(piece(0, "\u00e9a")) == 3u);
  BOOST_TEST(held(piece(2, "ab")) == 4u);
  BOOST_TEST(held(piece(9, "far")) == 4u);
  BOOST_TEST(refusal("mia", piece(1, "\u00e9ab")) == ec::conflict);
  BOOST_TEST(refusal("mia", end("something else")) == ec::conflict);
  BOOST_TEST(refusal("mia", end("\u00e9abc")) == ec::none);
}

BOOST_FIXTURE_TEST_CASE(fast_pieces_leave_together_and_silence_has_a_beat, fixture) {
  for (uint32_t i = 0; i < 4; ++i)
    held(piece(i, "a"));
  BOOST_TEST(std::get<wire::piece>(ask("max", so_far())).text == "a");
  pass(limits::growing_pause + limits::growing_beat);
  BOOST_TEST(pushed("max") == "0:a 1:aaa 4: ");
  BOOST_TEST(std::get<wire::piece>(ask("max", so_far())).text == "aaaa");
}

BOOST_FIXTURE_TEST_CASE(nothing_is_shown_before_the_log_has_answered, fixture) {
  holds_commits = true;
  auto number = say("mia", piece(0, "a"));
  BOOST_TEST((!answers.contains(number) && pushed("max").empty()));
  release_commits();
  BOOST_TEST(pushed("max") == "0:a ");
}

BOOST_FIXTURE_TEST_CASE(a_silent_writer_is_interrupted_and_its_end_is_a_conflict, fixture) {
  for (auto name : {"olga", "mia", "max"})
    step(room_event{unsubscribe{user_of(name), 1}});
  held(piece(0, "half"));
  pass(limits::growing_silence - 1s);
  held(piece(4, ""));
  pass(limits::growing_silence - 1s);
  BOOST_TEST(!room->idle(now));
  BOOST_TEST(stored() == "");
  pass(1s);
  BOOST_TEST(stored() == "half~ ");
  wake();
  BOOST_TEST(refusal("mia", end("half")) == ec::conflict);
  BOOST_TEST(refusal("mia", wire::grow{id, {}, 7, grow_step::interrupt}) == ec::none);
  BOOST_TEST(stored() == "half~ ");
}

BOOST_FIXTURE_TEST_CASE(no_message_grows_for_ever, fixture) {
  held(piece(0, "long"));
  for (auto passed = 0s; passed < limits::growing_for; passed += 20s) {
    held(piece(4, ""));
    pass(20s);
  }
  BOOST_TEST(stored() == "long~ ");
}

BOOST_FIXTURE_TEST_CASE(a_writer_may_come_back_soon_after_its_connection_ended, fixture) {
  held(piece(0, "half"));
  disconnect(make_session({1}, 2)); // An earlier one.
  pass(limits::growing_grace);
  disconnect(make_session({1}, 1));
  held(piece(4, ""));
  pass(limits::growing_grace);
  BOOST_TEST(stored() == "");
  disconnect(make_session({1}, 1));
  pass(limits::growing_grace);
  BOOST_TEST(stored() == "half~ ");
}

BOOST_FIXTURE_TEST_CASE(a_removed_member_gets_no_more, fixture) {
  held(piece(0, "a"));
  holds_commits = true;
  say("olga", wire::kick{id, {"max"}});
  pass(limits::growing_pause);
  say("mia", piece(1, "b"));
  release_commits();
  BOOST_TEST(pushed("max") == "0:a ");
  BOOST_TEST(pushed("olga") == "0:a 1:b ");
  BOOST_TEST(refusal("max", so_far()) == ec::not_member);
  BOOST_TEST(refusal("sue", so_far()) == ec::unknown_conversation);
}

BOOST_FIXTURE_TEST_CASE(the_text_of_a_muted_writer_is_dropped, fixture) {
  held(piece(0, "rude"));
  say("olga", wire::change_members{id, {"mia"}, wire::member_change::mute, {}, wire::for_ever});
  BOOST_TEST(refusal("max", so_far()) == ec::unknown_message);
  pass(limits::growing_beat);
  BOOST_TEST(pushed("max") == "0:rude over ");
  BOOST_TEST(refusal("mia", piece(4, "r")) == ec::muted);
  pass(limits::growing_silence);
  BOOST_TEST(stored() == "");
}

BOOST_FIXTURE_TEST_CASE(a_wipe_drops_what_its_user_is_writing, fixture) {
  held(piece(0, "secret"));
  auto what = std::make_shared<const record::wipe>(record::wipe{"service", {}, {user_of("mia")}});
  step(room_event{wipe_order{{id, 1, as_confirmer(id)}, what}});
  pass(limits::growing_silence);
  BOOST_TEST(stored() == "");
}

BOOST_FIXTURE_TEST_CASE(slow_mode_counts_the_first_piece_and_not_the_end, fixture) {
  say("olga", wire::change_room{.room = id, .what = wire::room_change::slow, .seconds = 60});
  held(piece(0, "a"));
  BOOST_TEST(held(piece(1, "b")) == 2u);
  BOOST_TEST(refusal("mia", piece(0, "c", 8)) == ec::too_fast);
  BOOST_TEST(refusal("mia", end("c", 8)) == ec::too_fast);
  BOOST_TEST(refusal("mia", end("ab")) == ec::none);
}

BOOST_FIXTURE_TEST_CASE(a_full_room_takes_no_more_pieces_but_ends, fixture) {
  for (uint64_t i = 1; i <= limits::growing_per_room; ++i)
    held(piece(0, "a", i));
  BOOST_TEST(refusal("mia", piece(0, "b", 99)) == ec::too_fast);
  BOOST_TEST(refusal("mia", end("b", 99)) == ec::none);
}

BOOST_FIXTURE_TEST_CASE(an_interrupted_answer_still_names_its_question, fixture) {
  auto first = piece(0, "Yes");
  auto question = write("max", "Is it?");
  first.content.extra =
    std::make_shared<const wire::content_extra>(wire::content_extra{.reply_to = question});
  held(first);
  auto seq = seq_of(ask("mia", wire::grow{id, {}, 7, grow_step::interrupt}));
  auto content = std::get<wire::content>(shown("max", seq).body);
  BOOST_TEST((content.is_interrupted() && content.extra->reply_to == question));
}

BOOST_FIXTURE_TEST_CASE(a_first_piece_makes_the_chat_and_a_block_is_silent, writing_room) {
  peer = "max";
  held(piece(0, "a"));
  step(room_event{subscribe{user_of("max"), 1, 1}});
  pass(limits::growing_beat);
  say("max", wire::change_contact{"mia", wire::contact_change::block});
  pass(limits::growing_pause);
  BOOST_TEST(held(piece(1, "b")) == 2u);
  BOOST_TEST(refusal("max", so_far()) == ec::unknown_message);
  BOOST_TEST(refusal("mia", end("ab")) == ec::none);
  BOOST_TEST(pushed("max") == "1: ");
}

BOOST_FIXTURE_TEST_CASE(who_lets_only_contacts_write_sees_no_piece_of_a_stranger, writing_room) {
  peer = "max";
  full.write = wire::audience::contacts;
  held(piece(0, "a"));
  step(room_event{subscribe{user_of("max"), 1, 1}});
  BOOST_TEST(refusal("max", so_far()) == ec::unknown_message);
  pass(limits::growing_silence);
  BOOST_TEST(pushed("max") == "");
  BOOST_TEST(stored("mia") == "a~ ");
}

BOOST_FIXTURE_TEST_CASE(in_a_live_room_the_end_is_a_live_message, writing_room) {
  say("olga", wire::create_room{.nonce = 1, .title = "live", .members = {"mia"}, .live = true});
  step(room_event{subscribe{user_of("olga"), 1, 1}});
  held(piece(0, "a"));
  BOOST_TEST(seq_of(ask("mia", end("ab"))) == 0u);
  BOOST_TEST(refusal("mia", piece(0, "a")) == ec::conflict);
  BOOST_TEST(pushed("olga") == "0:a over ");
  BOOST_TEST(stored() == "");
}

BOOST_AUTO_TEST_SUITE_END()
