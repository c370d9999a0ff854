#include "tests/actors/core/room/room_on_disk.hpp"

#include <random>

BOOST_AUTO_TEST_SUITE(room_shared_history_test)

using namespace parley;
using namespace parley::testing;

namespace {

using wire::history_access;

struct sharing_room : room_on_disk {
  sharing_room() {
    rules.backends = rules.search = true;
    api_keys = {{"shop", scope::rooms | scope::read}, {"blind", scope::rooms}};
    make("ada", {});
  }

  static wire::change_room setting(history_access how) {
    return {.room = id, .what = wire::room_change::history, .history = how};
  }

  seq_t share(history_access how) {
    return std::get<wire::change>(ask("shop", setting(how))).seq;
  }

  /// Returns the text of each message that bob finds by turning pages, as it is now.
  std::map<seq_t, std::string> texts(bool shared, bool back) {
    std::map<seq_t, std::string> result;
    wire::read_history what{.conversation = id, .limit = 7, .back = back, .shared = shared};
    for (;;) {
      auto page = std::get<wire::history_page>(ask("bob", what));
      std::set<seq_t> seqs;
      for (auto bytes : page.records) {
        auto x = std::get<wire::message>(wire::decode_server(bytes)->body);
        seqs.insert(x.seq);
        if (auto edited = std::get_if<wire::revised>(&x.body))
          result[x.seq] = edited->content.body;
        else if (auto plain = std::get_if<wire::content>(&x.body))
          result[x.seq] = plain->body;
      }
      if (!page.more || (back && *seqs.begin() == 1))
        return result;
      (back ? what.to : what.from) = back ? *seqs.begin() - 1 : *seqs.rbegin() + 1;
    }
  }

  bool finds(seq_t seq) {
    auto found = ask("bob", wire::search{id, "word" + std::to_string(seq)});
    return !std::get<wire::found>(found).records.empty();
  }
};

/// What bob should see, by the rule in the manual.
struct model_of_history {
  bool inside = true;
  seq_t shared_from = 0;
  std::set<seq_t> in_stays;
  std::map<seq_t, std::map<seq_t, std::string>> versions; ///< Of each message, by their own seqs.

  void note(seq_t seq, seq_t message, std::string text) {
    versions[message][seq] = std::move(text);
    if (inside)
      in_stays.insert(seq);
  }

  bool sees(seq_t seq) const {
    return in_stays.contains(seq) || (inside && shared_from != 0 && seq >= shared_from);
  }

  std::map<seq_t, std::string> texts(bool shared) const {
    std::map<seq_t, std::string> result;
    for (auto& [message, all] : versions)
      for (auto& [seq, text] : all)
        if ((shared ? sees(message) : in_stays.contains(message)) && sees(seq))
          result[message] = text;
    return result;
  }
};

void take_a_step(sharing_room& room, model_of_history& model, std::mt19937& random) {
  auto head = [&room] {
    return std::get<wire::history_page>(
             room.ask("shop", wire::read_history{room_on_disk::id, 1, 1}))
      .head;
  };
  auto next = head() + 1;
  auto word = "word" + std::to_string(next);
  auto dice = random() % 10;
  if (dice < 4 || model.versions.empty()) {
    model.note(room.write("ada", word), next, word);
  } else if (dice < 6) {
    auto& [target, all] =
      *std::next(model.versions.begin(), static_cast<long>(random() % model.versions.size()));
    auto text = "word" + std::to_string(target) + " edit" + std::to_string(next);
    if (room.refusal("ada", room.change("ada", {target, wire::revision_kind::edit, {{}, text}}))
        == ec::none)
      model.note(next, target, text);
  } else if (dice < 8) {
    if (!model.inside)
      room.say("shop", wire::change_members{room_on_disk::id, {"bob"}, wire::member_change::unban});
    room.say("shop", !model.inside ? wire::client_body{wire::invite{room_on_disk::id, {"bob"}}}
                     : dice == 6   ? wire::client_body{wire::kick{room_on_disk::id, {"bob"}}}
                                   : wire::expel{room_on_disk::id, {"bob"}});
    model.inside = !model.inside;
  } else {
    auto how = static_cast<history_access>(random() % 3);
    room.share(how);
    if (how != history_access::shared || model.shared_from == 0)
      model.shared_from = how == history_access::shared ? next : how == history_access::all;
  }
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, sharing_room)

BOOST_AUTO_TEST_CASE(every_reading_request_agrees_with_a_model) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    std::mt19937 random{seed};
    sharing_room room;
    model_of_history model;
    room.say("shop", wire::invite{id, {"bob"}});
    for (auto step = 0; step < 30; ++step) {
      BOOST_TEST_CONTEXT("seed " << seed << ", step " << step) {
        take_a_step(room, model, random);
        if (step % 7 == 0)
          room.wake();
        for (auto shared : {false, true})
          for (auto back : {false, true})
            BOOST_REQUIRE((room.texts(shared, back) == model.texts(shared)));
        for (auto& [seq, all] : model.versions) {
          BOOST_REQUIRE(room.finds(seq) == model.sees(seq));
          BOOST_REQUIRE((room.refusal("bob", wire::read_versions{id, seq}) == ec::none)
                        == model.sees(seq));
        }
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(a_repeat_of_the_setting_changes_nothing) {
  auto first = share(history_access::shared);
  BOOST_TEST(share(history_access::shared) == first);
  auto second = share(history_access::all);
  BOOST_TEST(second == first + 1);
  BOOST_TEST(share(history_access::shared) == second);
}

BOOST_AUTO_TEST_CASE(only_a_backend_that_may_read_the_past_shares_it) {
  for (auto who : {"ada", "blind"}) {
    BOOST_TEST(refusal(who, setting(history_access::all)) == ec::forbidden);
    BOOST_TEST(refusal(who, setting(history_access::shared)) == ec::none);
  }
}

BOOST_AUTO_TEST_CASE(a_newcomer_reacts_to_a_shared_message_and_is_none_of_its_readers) {
  share(history_access::shared);
  auto seq = write("ada", "hello");
  say("ada", wire::invite{id, {"bob"}});
  BOOST_TEST(refusal("bob", change("bob", {seq, wire::revision_kind::react, {}, "+1"}))
             == ec::none);
  BOOST_TEST(std::get<wire::readers_page>(ask("ada", wire::list_readers{id, seq})).members == 0u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
