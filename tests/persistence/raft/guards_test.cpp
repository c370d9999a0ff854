#include "persistence/raft/configuration.hpp"
#include "tests/persistence/raft/replica.hpp"
#include "tests/support/own_process.hpp"

// The guards that one replica shows. tests/simulation/raft/raft_guard_test.cpp has the others.

BOOST_AUTO_TEST_SUITE(raft_guards_test)

using namespace parley;
using namespace parley::testing;

const node_id fourth{4};
const std::string four = encode_configuration({{me}, {she}, {he}, {fourth}});

/// `claim` is true of a follower whose log ends at 6, and without the guard it is not.
void needs(bool guards::* guard, bool (*claim)(replica&)) {
  for (auto on : {true, false}) {
    auto outcome = in_own_process([&]() -> std::string {
      auto options = options_of({});
      options.guards.*guard = on;
      replica x{options, cut_log(entry())};
      return claim(x) ? "holds" : "fails";
    });
    BOOST_TEST((outcome == "holds") == on, "guard " << on << ": " << outcome);
  }
}

BOOST_AUTO_TEST_CASE(g11_entries_from_before_the_cut_are_not_written_again) {
  needs(&guards::skip_committed_entries, [](replica& x) {
    x.hear(she, 1, entries_after(0, 0, 8, 1, entry().bytes(), 8));
    auto appends = written<append_log>(x);
    return appends.size() == 1 && appends[0].first == 7;
  });
}

BOOST_AUTO_TEST_CASE(n1_a_configuration_in_the_middle_of_a_letter_holds_up_no_later_one) {
  needs(&guards::split_before_configurations, [](replica& x) {
    auto same = encode_configuration({{me}, {she}, {he}});
    x.hear(she, 1,
           append_entries{
             6, 1, 8, {{1, entry_kind::barrier, {}}, {1, entry_kind::configuration, same}}});
    x.lead();
    (void)x.group.change(change_kind::add_spare, fourth, 1, x.now);
    x.carry();
    x.sync();
    x.acknowledge(she);
    return x.seen.changes.size() == 1 && x.seen.changes[0].done;
  });
}

BOOST_AUTO_TEST_CASE(n2_a_replaced_configuration_gives_way_to_the_one_before) {
  needs(&guards::commit_previous_configuration, [](replica& x) {
    auto five = encode_configuration({{me}, {she}, {he}, {fourth}, {{5}}});
    x.hear(she, 1, append_entries{6, 1, 6, {{1, entry_kind::configuration, four}}});
    x.hear(she, 1, append_entries{7, 1, 7, {{1, entry_kind::configuration, five}}});
    x.hear(he, 2, append_entries{7, 1, 7, {{2, entry_kind::barrier, {}}}});
    x.sync();
    x.tick(12);
    return x.said<request_vote>().back().to == fourth;
  });
}

/// Its sender may lead the new term when the answer arrives.
BOOST_AUTO_TEST_CASE(n3_a_letter_of_an_old_term_learns_nothing_about_the_log) {
  needs(&guards::acknowledge_nothing_to_old_leaders, [](replica& x) {
    x.hear(he, 2, append_entries{6, 1, 0, {}});
    x.sync();
    x.forget();
    x.hear(she, 1, append_entries{6, 1, 0, {}});
    x.hear(she, 1, install_snapshot{{5, 1, {{me}, {she}, {he}}, 1}});
    auto nothing = encode(message{me, she, 2, append_entries_result{}});
    return x.seen.letters.at(0).bytes.bytes() == nothing.bytes()
           && x.seen.letters.at(1).bytes.bytes() == nothing.bytes();
  });
}

BOOST_AUTO_TEST_CASE(n4_a_late_answer_to_a_pre_vote_begins_no_term) {
  needs(&guards::ignore_late_votes, [](replica& x) {
    x.hear(she, 2, request_vote_result{true, true});
    return x.group.term() == 1;
  });
}

BOOST_AUTO_TEST_SUITE_END()
