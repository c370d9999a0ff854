#include "tests/actors/town.hpp"

// The effects of threads, mentions of all and marks on the lists of users, on a whole node.

BOOST_AUTO_TEST_SUITE(rich_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct fixture : town {
  seq_t send(const std::string& who, wire::content_extra extra) {
    wire::content what{{}, "words", std::make_shared<const wire::content_extra>(std::move(extra))};
    auto seq = does<wire::sent>(who, wire::send{hall, {}, ++counter, 0, what}).seq;
    rest();
    return seq;
  }

  /// Returns the hall as the list of this user has it.
  std::optional<wire::conversation> listed(const std::string& who, bool only_unread = false) {
    for (auto& x : does<wire::conversations_page>(
                     who, wire::list_conversations{.after{}, .unread = only_unread})
                     .conversations)
      if (x.id == hall)
        return x;
    return std::nullopt;
  }

  void read_all(const std::string& who) {
    does(who, wire::read{{hall, listed(who).value().head}});
    rest();
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(the_badge_is_0_after_reading_to_the_head_though_a_thread_is_unread) {
  auto root = write("bob", hall, "lunch?");
  read_all("bob");
  send("member", {.thread = root});
  BOOST_TEST(listed("bob").value().unread == 1u);
  read_all("bob");
  BOOST_TEST(!listed("bob", true));
  BOOST_TEST(does<wire::threads_page>("bob", wire::list_threads{hall}).threads.at(0).unread == 1u);
}

BOOST_AUTO_TEST_CASE(a_mention_of_all_counts_once_for_each_who_allows_it) {
  does("member", wire::set_privacy{wire::privacy_change::mention, wire::audience::nobody});
  auto seq = send("admin", {.mentions = {"bob"}, .mention_all = true});
  for (auto [who, mentions] :
       {std::pair{"bob", 1u}, {"blocked", 1u}, {"member", 0u}, {"admin", 0u}, {"former", 0u}})
    BOOST_TEST(listed(who).value_or(wire::conversation{}).mentions == mentions, who);
  does("admin", wire::revise{hall, ++counter, 0, {seq, wire::revision_kind::recall}});
  rest();
  BOOST_TEST(listed("bob").value().mentions == 0u);
}

BOOST_AUTO_TEST_CASE(a_mark_passes_the_filter_until_any_read) {
  auto seq = write("member", hall, "do not forget");
  rest();
  read_all("bob");
  wire::change_conversation mark{
    .id = hall, .what = wire::conversation_change::mark_unread, .seq = seq};
  does("bob", mark);
  BOOST_TEST(listed("bob", true).value().unread_from == seq);
  BOOST_TEST(listed("bob", true).value().read == seq);
  does("bob", wire::read{{hall, 1}});
  BOOST_TEST(!listed("bob", true));
  ++mark.seq;
  BOOST_TEST(std::get<wire::error>(ask("bob", mark)).code == ec::unknown_message);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
