// Lives of one node in which members vote, a backend annotates, and timers fire. Whatever breaks:
//
// - The tally is that of each member's last acknowledged vote, and a repeat adds no record.
// - The annotation is the last acknowledged one.
// - A scheduled message is stored once, or never if its cancellation was acknowledged.
// - A reminder leaves one event for the member who has not read, and none for the others.

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "tests/simulation/node/node_life.hpp"
#include "tests/simulation/patient_client.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <deque>

BOOST_AUTO_TEST_SUITE(additions_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

constexpr std::array<std::string_view, 3> voters{"vera", "vic", "viv"};
constexpr size_t office = voters.size(); ///< The backend's place among the clients.
constexpr uint64_t rounds = 4;
constexpr seq_t poll_seq = 2;

class life_with_additions : public node_life {
public:
  life_with_additions(uint64_t seed, faults what) : node_life(seed, what) {
    for (auto name : voters) {
      node.add_account({std::string{name}, record::role::person, {}, {}, 1}, device_id{1}, "token");
      clients_.emplace_back(node, wire::quiet_login{{name, {}, "token"}});
    }
    record::account service{"office", record::role::service, {}, {}, 1};
    service.keys.push_back({"key", hash_token("key"), scope::all - scope::webhooks, 1});
    node.add_account(service, device_id{1}, "token");
    clients_.emplace_back(node, wire::quiet_login{{"office", {}, "key"}});
    node.restart({.backends = true, .format = record::format_version}, what);
    node.keep_events("timer.*");
    ask(office,
        wire::create_room{
          .title = "t", .members{voters.begin(), voters.end()}, .key = "k", .tags{"open"}},
        [this](auto& said) { open_poll(std::get<wire::change>(said).room); });
  }

  bool ended_in_trouble = false;

private:
  void ask(size_t who, const wire::client_body& what, const patient_client::heard& then,
           ec allowed = ec::none) {
    ++unanswered_;
    clients_[who].ask(what, [this, then, allowed](const wire::server_body& said) {
      --unanswered_;
      if (auto refused = std::get_if<wire::error>(&said); refused && refused->code != allowed)
        why_ += "a request is refused: " + std::string{refused->text} + "\n";
      else
        then(said);
    });
  }

  void open_poll(conversation_id room) {
    room_ = room;
    auto poll = wire::content{{}, "lunch?"}.with([](wire::content_extra& x) {
      x.poll = std::make_shared<const wire::poll>(wire::poll{{"a", "b", "c"}});
    });
    ask(0, wire::send{room, {}, 1, 0, poll}, [this](auto&) {
      vote(0, 0);
      vote(2, 0);
      read_and_remind();
    });
  }

  /// The room may not be in the reader's list yet.
  void read_and_remind() {
    ask(
      1, wire::read{{room_, poll_seq}},
      [this](auto& said) {
        if (std::holds_alternative<wire::error>(said))
          return read_and_remind();
        vote(1, 0);
        ask(office, wire::remind{room_, poll_seq, 2}, [this](auto&) { annotate(0); });
      },
      ec::unknown_conversation);
  }

  /// Each vote differs from the one before.
  void vote(size_t who, uint64_t round) {
    if (round == rounds)
      return;
    chosen_[who] = (chosen_[who] + 1 + node.dice()() % 2) % 3;
    ask(who, wire::vote{room_, poll_seq, {chosen_[who]}},
        [this, who, round](auto&) { vote(who, round + 1); });
  }

  void annotate(uint64_t round) {
    if (round == rounds)
      return;
    annotation_ = R"({"n":)" + std::to_string(round) + "}";
    ask(office, wire::annotate{room_, poll_seq, "label", annotation_},
        [this, round](auto&) { schedule(round); });
  }

  /// Every second one is cancelled, which may come too late.
  void schedule(uint64_t round) {
    auto text = "later " + std::to_string(round);
    auto at = node.now_of_wall() + static_cast<time_us>(node.dice()() % 3) * 500'000;
    auto go_on = [this, text, round](const wire::server_body& said) {
      auto state = std::get_if<wire::scheduled>(&said);
      if (state == nullptr || state->state != wire::scheduled_state::cancelled)
        expected_.insert(text);
      annotate(round + 1);
    };
    ask(office, wire::schedule{room_, {}, round + 1, at, {{}, text}},
        [this, go_on, round](auto& said) {
          if (round % 2 == 0)
            return go_on(said);
          ask(office, wire::unschedule{room_, std::get<wire::scheduled>(said).id}, go_on,
              ec::too_late);
        });
  }

  void judge_history(const wire::history_page& page) {
    std::multiset<std::string> sent;
    size_t asides = 0;
    std::vector<uint64_t> counts(3);
    for (auto option : chosen_)
      ++counts[option];
    for (auto record : page.records) {
      frame bytes{record};
      auto message = std::get<wire::message>(wire::decode_server(bytes)->body);
      asides += message.aside != 0;
      if (auto content = std::get_if<wire::content>(&message.body))
        sent.emplace(content->body);
      if (auto poll = std::get_if<wire::revised>(&message.body)) {
        expect(poll->tally && poll->tally->counts == counts,
               "the tally is not that of the last votes");
        expect(poll->annotations.size() == 1 && poll->annotations[0].data == annotation_,
               "the annotation is not the last one");
      }
    }
    expect(asides == rounds * clients_.size(), "a vote or an annotation is lost or doubled");
    expect(sent == expected_,
           "a scheduled message is lost, doubled, or sent after its cancellation");
  }

  void judge_events() {
    std::vector<std::string> named;
    (void)node.disk().scan(keys::own_events(room_).front(), [&named](auto, auto value) {
      named.push_back(std::get<std::string>(decode_stored_event(value)->what.front().value));
      return true;
    });
    expect(named == std::vector<std::string>{"viv"}, "the reminder has not named one member once");
  }

  void expect(bool holds, const std::string& otherwise) {
    why_ += holds ? "" : otherwise + "\n";
  }

  void pass(std::chrono::seconds most, bool until_answered) {
    for (auto until = node.now() + most;
         node.now() < until && !(until_answered && unanswered_ == 0);) {
      for (auto& client : clients_)
        client.look_after();
      auto next = node.now() + 250ms;
      while (node.step(next)) {}
      node.wait(std::max(next - node.now(), 0us));
    }
  }

  void act() override {
    node_life::act();
    pass(1s, false);
    ended_in_trouble = unanswered_ == 0;
  }

  void heal() override {
    pass(600s, true);
    pass(3 * limits::timer_again_after, false);
    judge_events();
    if (unanswered_ == 0)
      ask(office, wire::read_history{room_},
          [this](auto& said) { judge_history(std::get<wire::history_page>(said)); });
    pass(60s, true);
    expect(unanswered_ == 0, "a request never gets its answer");
  }

  std::string broken_promises() override {
    return node_life::broken_promises() + why_;
  }

  std::deque<patient_client> clients_;
  size_t unanswered_ = 0;
  conversation_id room_;
  std::array<uint64_t, voters.size()> chosen_{};
  std::string annotation_;
  std::multiset<std::string> expected_;
  std::string why_;
};

} // namespace

BOOST_AUTO_TEST_CASE(votes_annotations_and_timers_count_once_when_everything_breaks) {
  size_t lives = 0;
  size_t ended_in_trouble = 0;
  live_many(60, [&](uint64_t seed, bool trace) {
    life_with_additions life{seed,
                             {.lose = 20, .crash_actor = 5, .crash_node = 3, .tear = 5, .fill = 2}};
    auto why = life.live(80, trace);
    ++lives;
    ended_in_trouble += life.ended_in_trouble;
    return why;
  });
  BOOST_TEST((lives < 20 || ended_in_trouble != 0));
}

BOOST_AUTO_TEST_SUITE_END()
