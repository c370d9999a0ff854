#include "tests/actors/core/room/room_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

#include "schema/limits/rich.hpp"
#include "schema/limits/rooms.hpp"

#include <random>

BOOST_AUTO_TEST_SUITE(room_threads_test)

using namespace parley;
using namespace parley::testing;

namespace {

using kind = wire::revision_kind;
using seqs = std::vector<seq_t>;

/// Returns how many replies a root has, and the seq of the last one.
using count = std::pair<size_t, seq_t>;

struct fixture : with_clocks<room_on_disk> {
  seq_t reply(const std::string& who, seq_t root, std::vector<std::string_view> mentions = {}) {
    return seq_of(ask(who, text(who, "agreed", {.mentions = std::move(mentions), .thread = root})));
  }

  seqs replies(const std::string& who, seq_t root) {
    return seqs_in(who, {.conversation = id, .thread = root});
  }

  count count_of(const std::string& who, seq_t root) {
    auto body = shown(who, root).body;
    if (auto x = std::get_if<wire::revised>(&body))
      return {x->replies, x->last_reply};
    auto gone = std::get_if<wire::tombstone>(&body);
    return gone != nullptr ? count{gone->replies, gone->last_reply} : count{};
  }

  /// Reads all pages.
  std::map<seq_t, wire::thread> followed(const std::string& who) {
    std::map<seq_t, wire::thread> result;
    wire::threads_page page;
    do {
      page = std::get<wire::threads_page>(ask(who, wire::list_threads{id, page.next}));
      for (auto& x : page.threads)
        BOOST_REQUIRE(result.emplace(x.root, x).second);
    } while (page.next != 0);
    return result;
  }

  ec follow(const std::string& who, seq_t root, bool following) {
    return refusal(who,
                   wire::change_thread{id, root, wire::thread_change::following, 0, following});
  }
};

/// A direct chat of ada and bob, beside a model of its threads. Only bob blocks.
struct life : fixture {
  struct entry {
    std::string by;
    seq_t root = 0;
    bool is_hidden_from_bob = false;
    bool is_recalled = false;
  };

  explicit life(unsigned seed) : random(seed) {
    rules.keep = {{0, seed % 2 == 0 ? 0U : 30U}};
    for (auto [who, whom] : {std::pair{"ada", "bob"}, {"bob", "ada"}})
      model[seq_of(ask(who, wire::send{{}, whom, ++counters[who], 0, {{}, "hello"}}))] = {who};
  }

  bool sees(const std::string& who, seq_t seq) const {
    return seq >= first && (who == "ada" || !model.at(seq).is_hidden_from_bob);
  }

  seqs expected_replies(const std::string& who, seq_t root) const {
    seqs result;
    for (auto& [seq, x] : model)
      if (x.root == root && !x.is_recalled && sees(who, seq))
        result.push_back(seq);
    return result;
  }

  void act() {
    std::string who = blocks || random() % 2 == 0 ? "ada" : "bob";
    auto recent = std::min<size_t>(model.size(), 12);
    auto& [seq, target] = *std::next(model.rbegin(), static_cast<ptrdiff_t>(random() % recent));
    if (auto dice = random() % 20; dice < 3) {
      model[write(who, "a root")] = {who, 0, blocks};
    } else if (dice < 13) {
      send_reply(who, target.root != 0 && dice != 3 ? target.root : seq);
    } else if (dice < 17) {
      if (!blocks && sees(target.by, seq)
          && refusal(target.by, change(target.by, {seq, kind::recall})) == ec::none)
        target.is_recalled = true;
    } else if (dice == 17) {
      blocks = !blocks;
      say("bob", wire::change_contact{"ada", blocks ? wire::contact_change::block
                                                    : wire::contact_change::unblock});
    } else if (dice == 18) {
      wake();
    } else {
      pass(limits::retention_every);
      step(room_event{tick{}});
    }
    first = std::get<wire::history_page>(ask("ada", wire::read_history{id, 1, 0, 1})).first;
  }

  /// Whether a recalled message is still a root depends on replies that bob may not see.
  void send_reply(const std::string& who, seq_t root) {
    auto answer = ask(who, text(who, "a reply", {.thread = root}));
    auto sent = std::get_if<wire::sent>(&answer);
    if (auto& of = model.at(root); !sees(who, root) || of.root != 0)
      BOOST_REQUIRE(sent == nullptr);
    else if (!of.is_recalled)
      BOOST_REQUIRE(sent != nullptr);
    if (sent != nullptr)
      model[sent->seq] = {who, root, blocks};
  }

  void compare(const std::string& who) {
    auto listed = followed(who);
    for (auto& [root, x] : model) {
      if (!sees(who, root)) {
        BOOST_REQUIRE(!listed.contains(root));
        continue;
      }
      auto wanted = expected_replies(who, root);
      count wanted_count{wanted.size(), wanted.empty() ? 0 : wanted.back()};
      BOOST_REQUIRE(replies(who, root) == wanted);
      BOOST_REQUIRE(count_of(who, root) == wanted_count);
      BOOST_REQUIRE(wanted.empty() || x.by != who || listed.contains(root));
      if (auto at = listed.find(root); at != listed.end()) {
        auto& thread = at->second;
        BOOST_REQUIRE((count{thread.replies, thread.last} == wanted_count));
        BOOST_REQUIRE(thread.unread
                      == wanted.end() - std::ranges::upper_bound(wanted, thread.read));
      }
      compared += wanted.size();
    }
  }

  std::mt19937 random;
  std::map<seq_t, entry> model;
  seq_t first = 1; ///< Retention has removed what is before it.
  bool blocks = false;
  size_t compared = 0;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(random_replies_recalls_blocks_retention_and_kills_agree_with_a_model) {
  for (unsigned seed = 1; seed <= 20; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      life x{seed};
      for (int turn = 1; turn <= 150; ++turn)
        if (x.act(); turn % 10 == 0) {
          x.compare("ada");
          x.compare("bob");
        }
      BOOST_TEST(x.compared > 0u);
    }
}

BOOST_AUTO_TEST_CASE(a_reply_quotes_its_root_for_released_clients_and_begins_no_thread) {
  make("ada", {"bob"});
  auto root = write("ada", "lunch?");
  auto seq = reply("bob", root);
  BOOST_TEST(std::get<wire::content>(shown("ada", seq).body).extra->reply_to == root);
  BOOST_TEST(refusal("ada", text("ada", "nested", {.thread = seq})) == ec::malformed);
  BOOST_TEST(refusal("ada", text("ada", "of an event", {.thread = 1})) == ec::unknown_message);
  say("ada", wire::invite{id, {"eve"}});
  BOOST_TEST(refusal("eve", text("eve", "unseen", {.thread = root})) == ec::unknown_message);
}

BOOST_AUTO_TEST_CASE(the_author_the_replier_and_the_mentioned_follow_until_they_unfollow) {
  make("ada", {"bob", "cyd", "dot"});
  auto root = write("ada", "lunch?");
  reply("bob", root);
  auto second = reply("bob", root, {"cyd"});
  BOOST_TEST(followed("ada").at(root).unread == 2u);
  BOOST_TEST(followed("bob").at(root).unread == 0u);
  BOOST_TEST(followed("cyd").at(root).unread == 1u);
  BOOST_TEST(followed("dot").empty());
  BOOST_TEST(follow("cyd", root, false) == ec::none);
  say("ada", wire::change_thread{id, root, wire::thread_change::read, UINT64_MAX});
  reply("bob", root, {"cyd"});
  wake();
  BOOST_TEST(followed("cyd").empty());
  BOOST_TEST(followed("ada").at(root).read == second);
  BOOST_TEST(followed("ada").at(root).unread == 1u);
}

BOOST_AUTO_TEST_CASE(a_former_member_counts_only_the_replies_of_the_stay) {
  make("ada", {"bob"});
  auto root = write("bob", "lunch?");
  auto seen = reply("ada", root);
  say("bob", wire::leave{id});
  auto unseen = reply("ada", root);
  BOOST_TEST((count_of("ada", root) == count{2, unseen}));
  BOOST_TEST((count_of("bob", root) == count{1, seen}));
  BOOST_TEST(replies("bob", root) == seqs{seen});
  BOOST_TEST(followed("bob").at(root).last == seen);
}

BOOST_AUTO_TEST_CASE(long_threads_and_many_threads_come_in_pages) {
  make("ada", {"bob"});
  auto root = write("ada", "lunch?");
  seqs all;
  while (all.size() < 2 * limits::unread_replies_counted) {
    all.push_back(reply("bob", root));
    reply("bob", write("ada", "another root"));
  }
  BOOST_TEST(replies("ada", root) == all);
  BOOST_TEST(followed("ada").size() == all.size() + 1);
  BOOST_TEST(followed("ada").at(root).unread == limits::unread_replies_counted);
}

BOOST_AUTO_TEST_CASE(a_reply_too_many_is_refused_with_the_limit) {
  make("ada", {"bob"});
  auto root = write("ada", "lunch?");
  for (size_t i = 0; i < limits::replies_per_thread; ++i)
    reply("bob", root);
  auto refused = std::get<wire::error>(ask("bob", text("bob", "more", {.thread = root})));
  BOOST_TEST(refused.code == ec::too_many);
  BOOST_TEST(refused.text.find(std::to_string(limits::replies_per_thread))
             != std::string_view::npos);
}

BOOST_AUTO_TEST_CASE(a_deleted_account_leaves_no_row_of_what_it_followed) {
  make("ada", {"bob"});
  reply("bob", write("ada", "lunch?"));
  auto own = keys::followed(id, user_of("bob"), UINT64_MAX);
  BOOST_TEST(rows_in(own).size() == 1u);
  record::wipe what{.by = "service",
                    .users = {user_of("bob")},
                    .until = wire::for_ever,
                    .forget = true,
                    .all_words = true};
  step(room_event{wipe_order{{id, 1, {}}, std::make_shared<const record::wipe>(what)}});
  BOOST_TEST(rows_in(own).empty());
  BOOST_TEST(rows_in(keys::replies(id, 2, 0, UINT64_MAX - 1)).empty());
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
