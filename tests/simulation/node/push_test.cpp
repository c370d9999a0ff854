// Lives of one node whose users write, read, mute, block and swap phones, while providers fail and
// the node breaks. At rest each phone must show what its owner's list and messages say.

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/push.hpp"
#include "tests/simulation/node/node_life.hpp"
#include "tests/simulation/patient_client.hpp"

#include <boost/test/unit_test.hpp>

#include <iostream>

BOOST_AUTO_TEST_SUITE(push_test)

using namespace parley;
using namespace parley::simulation;
using namespace std::chrono_literals;

namespace {

const std::vector<std::string> people{"ada", "bob", "cyd"};
const std::vector<std::string> tokens{"0a", "0b", "0c"};

/// Steps count the requests of a life, which come one after the other.
struct written {
  std::string by;
  std::string mentions;
  bool is_silent = false;
  unsigned step = 0;
  bool is_recalled = false;
};

struct phone {
  std::string owner{};
  unsigned since = 0;                          ///< The step at which the owner came.
  std::map<conversation_id, push_job> shown{}; ///< What the owner was sent.
  std::optional<uint32_t> badge{};
};

class life_with_phones {
public:
  life_with_phones(uint64_t seed, faults what, tally& counted, bool traces)
      : node_(seed, what), counted_(counted), traces_(traces) {
    for (auto& who : people) {
      node_.add_account({who, record::role::person, {}, {}, 1}, device_id{user_of(who).low | 1},
                        who);
      wire::login login{who, {}, who};
      clients_.try_emplace(who, node_,
                           below(2) == 0 ? wire::client_body{login} : wire::quiet_login{login});
    }
    node_.push_with({{{.name = "ios", .text = true}}, static_cast<uint32_t>(below(2) * 3000)},
                    [this](const push_job& x, const auto& answer) { provide(x, answer); });
    providers_fail_ = what.lose != 0;
  }

  std::string live() {
    room_ = std::get<wire::change>(ask("ada", wire::create_room{1, "room", {"bob", "cyd"}})).room;
    pass(5s);
    for (size_t i = 0; i < people.size(); ++i)
      take_phone(people[i], tokens[i]);
    while (step_ < 80) {
      act(people[below(people.size())], people[below(people.size())]);
      pass(below(3) == 0 ? 1ms * below(4000) : 1ms * below(20));
    }
    recall_what_is_shown(people[0], people[below(people.size())]);
    node_.no_more_faults();
    providers_fail_ = false;
    pass(2 * limits::outbox_repeat_max + limits::push_retry_max + 2min);
    judge_rows();
    for (auto& [who, client] : clients_) { // Only a login reveals that a last push was lost.
      client.reconnect();
      ask(who, wire::ask_push{});
    }
    pass(1min);
    for (auto& who : people)
      judge(who);
    return why_;
  }

private:
  uint64_t below(uint64_t end) {
    return node_.dice()() % end;
  }

  void pass(std::chrono::microseconds time) {
    for (auto until = node_.now() + time; node_.step(until);) {}
  }

  void trace(const auto&... words) {
    if (traces_)
      ((std::cout << node_.now() / 1ms << ' ') << ... << words) << '\n';
  }

  /// Views of the answer dangle.
  wire::server_body ask(const std::string& who, const wire::client_body& what) {
    std::optional<wire::server_body> answer;
    auto& client = clients_.at(who);
    client.ask(what, [&answer](const wire::server_body& x) { answer = x; });
    for (auto until = node_.now() + 1h; !answer; node_.step(node_.now() + 1s)) {
      BOOST_REQUIRE(node_.now() < until);
      client.look_after();
    }
    ++step_;
    return *answer;
  }

  /// A provider may deliver what it answers with a failure.
  void provide(const push_job& x, const std::function<void(push_result)>& answer) {
    auto fails = providers_fail_ && below(5) == 0;
    trace("push of kind ", static_cast<int>(x.kind), " to ", x.user_name, " on ", x.to.address,
          ": ", x.seq, " in ", x.conversation.low, fails ? ", fails" : "");
    if (auto& to = phones_[x.to.address]; to.owner == x.user_name && (!fails || below(2) == 0)) {
      to.badge = x.badge;
      auto is_withdrawn = [&x](auto& y) {
        return y.first == x.conversation && y.second.seq <= x.seq;
      };
      if (x.kind == push_kind::withdrawal)
        counted_["withdrawn"] += std::erase_if(to.shown, is_withdrawn);
      else if (x.kind != push_kind::badge)
        to.shown[x.conversation] = x;
    }
    counted_["failed"] += fails;
    node_.after(1ms * below(300), [answer, number = x.number, fails] {
      answer({number, fails ? push_outcome::later : push_outcome::sent});
    });
  }

  // -- what people do ---------------------------------------------------------------------------

  void take_phone(const std::string& who, const std::string& token) {
    if (phones_[token].owner == who || ++registrations_[who] > limits::push_registrations_per_hour)
      return;
    for (auto& [other, x] : phones_)
      if (x.owner == who)
        x = {};
    counted_["moved"] += !phones_[token].owner.empty();
    phones_[token] = {who};
    trace(who, " takes ", token);
    BOOST_REQUIRE(std::holds_alternative<wire::push_state>(ask(who, wire::set_push{"ios", token})));
    pass(2 * limits::outbox_repeat_after);
    phones_[token] = {who, step_};
  }

  conversation_id conversation_of(const std::string& who, const std::string& other) const {
    return who == other ? room_ : direct_conversation(user_of(who), user_of(other));
  }

  void act(const std::string& who, const std::string& other) {
    auto in = conversation_of(who, other);
    auto change = [&](wire::change_conversation x) {
      ask(who, x);
      trace(who, " sets mute ", x.until, " or notify ", static_cast<int>(x.notify), " in ", in.low);
      changed_[{who, in}] = step_;
    };
    if (auto dice = below(100); dice < 55) {
      write(who, other, in);
    } else if (dice < 73) {
      seq_t upto = below(2) == 0 ? UINT32_MAX : 1 + below(10);
      ask(who, wire::read{{in, upto}});
      trace(who, " reads ", upto, " in ", in.low);
    } else if (dice < 82) {
      recall(who, in);
    } else if (dice < 86) {
      change({.id = in,
              .what = wire::conversation_change::mute,
              .until = below(2) == 0 ? wire::for_ever : 0});
    } else if (dice < 91) {
      change({.id = in,
              .what = wire::conversation_change::notify,
              .notify = static_cast<wire::notify_level>(below(3))});
    } else if (dice < 96 && who != other) {
      auto blocks = blocks_.erase({who, other}) == 0 && blocks_.insert({who, other}).second;
      ask(who, wire::change_contact{other, blocks ? wire::contact_change::block
                                                  : wire::contact_change::unblock});
      if (!blocks)
        await_list_without(who, other);
      trace(who, blocks ? " blocks " : " unblocks ", other);
      changed_[{who, in}] = changed_[{who, room_}] = step_;
    } else {
      take_phone(who, tokens[below(tokens.size())]);
    }
  }

  /// Notifications follow the user's list of blocks, which lags while the change is pending.
  void await_list_without(const std::string& who, const std::string& other) {
    for (auto until = node_.now() + 1h;; pass(100ms)) {
      BOOST_REQUIRE(node_.now() < until);
      auto list = ask(who, wire::list_contacts{{}, 0, wire::contact_list::blocked});
      auto& blocked = std::get<wire::contacts_page>(list).contacts;
      if (std::ranges::count(blocked, user_of(other), &wire::contact::user) == 0)
        return;
    }
  }

  void write(const std::string& who, const std::string& other, conversation_id in) {
    written what{who, below(3) == 0 ? people[below(people.size())] : "", below(8) == 0, step_};
    auto content = wire::content{{}, "words"}.with([&what](wire::content_extra& x) {
      x.alert = what.is_silent ? wire::alert::none : wire::alert::normal;
      x.mentions.assign(what.mentions.empty() ? 0 : 1, what.mentions);
    });
    auto answer = ask(who, in == room_ ? wire::send{in, {}, step_, 0, content}
                                       : wire::send{{}, other, step_, 0, content});
    if (auto sent = std::get_if<wire::sent>(&answer)) {
      messages_[in][sent->seq] = what;
      trace(who, what.is_silent ? " silently" : "", " writes ", sent->seq, " in ", in.low, " @",
            what.mentions);
    }
  }

  void recall(const std::string& who, conversation_id in) {
    auto& all = messages_[in];
    auto own =
      std::find_if(all.rbegin(), all.rend(), [&who](auto& x) { return x.second.by == who; });
    if (own != all.rend()
        && std::holds_alternative<wire::sent>(
          ask(who, wire::revise{in, step_, 0, {own->first, wire::revision_kind::recall}}))) {
      own->second.is_recalled = true;
      trace(who, " recalls ", own->first, " in ", in.low);
    }
  }

  /// Chance alone seldom ends a life with a deleted message on a phone.
  void recall_what_is_shown(const std::string& who, const std::string& other) {
    auto in = conversation_of(who, other);
    write(who, other, in);
    pass(1ms * below(8000));
    recall(who, in);
  }

  // -- at rest ----------------------------------------------------------------------------------

  void judge(const std::string& who) {
    auto own = std::ranges::find(phones_, who, [](auto& x) { return x.second.owner; });
    auto state = std::get<wire::push_state>(ask(who, wire::ask_push{}));
    if (state.apps.at(0).registered != (own != phones_.end()))
      why_ += who + " has a token of another's phone, or lacks the own one\n";
    if (own == phones_.end())
      return;
    auto list = std::get<wire::conversations_page>(
      ask(who, wire::list_conversations{.after{}, .which = wire::conversation_list::shown}));
    uint64_t badge = 0;
    for (auto& x : list.conversations) {
      auto is_off = x.muted_until != 0 || x.notify == wire::notify_level::none || x.last_seq != 0;
      badge += is_off ? 0 : x.notify == wire::notify_level::all ? x.unread : x.mentions;
      judge(who, own->second, x, is_off);
    }
    if (list.badge != badge || own->second.badge.value_or(badge) != badge)
      why_ += who + " counts " + std::to_string(badge) + ", the list has "
              + std::to_string(list.badge) + " and the phone "
              + std::to_string(own->second.badge.value_or(0)) + "\n";
    counted_["badges"] += badge != 0 && own->second.badge;
  }

  /// A message from before the phone came or a setting changed may be shown, and need not be.
  void judge(const std::string& who, const phone& on, const wire::conversation& in, bool is_off) {
    auto notifies = [&](seq_t seq, const written& x) {
      return !is_off && seq > in.read && !x.is_silent && !x.is_recalled
             && !blocks_.contains({who, x.by})
             && (in.notify == wire::notify_level::all || x.mentions == who);
    };
    auto shown = on.shown.find(in.id);
    auto seq = shown == on.shown.end() ? 0 : shown->second.seq;
    for (auto& [other, x] : messages_[in.id]) {
      auto is_owed = notifies(other, x) && x.step >= std::max(on.since, changed_[{who, in.id}]);
      auto is_deleted = other == seq && shown->second.kind == push_kind::deleted;
      if (is_owed && (other > seq || shown->second.kind == push_kind::deleted))
        why_ +=
          who + " is shown " + std::to_string(seq) + ", and not " + std::to_string(other) + "\n";
      if (other == seq && (is_deleted ? !x.is_recalled || seq <= in.read : !notifies(other, x)))
        why_ += who + " is still shown " + std::to_string(seq) + "\n";
      counted_["shown"] += is_owed && other == seq;
      counted_["deleted"] += is_deleted;
    }
  }

  void judge_rows() {
    std::map<char, ptrdiff_t> rows;
    (void)node_.disk().scan({key{}.byte(0), key{}.byte(keys::node_range)},
                            [&rows](std::string_view at, std::string_view) {
                              ++rows[at[1]];
                              return true;
                            });
    if (rows['o'] + rows['Y'] + rows['T'] != 0)
      why_ += "a note or a timer is left\n";
    if (rows['O']
        != std::ranges::count_if(phones_, [](auto& x) { return !x.second.owner.empty(); }))
      why_ += "tokens and their owners' rows differ\n";
  }

  simulated_node node_;
  tally& counted_;
  bool traces_;
  std::map<std::string, patient_client> clients_;
  std::map<std::string, phone> phones_; ///< By token.
  std::map<std::string, size_t> registrations_;
  std::map<conversation_id, std::map<seq_t, written>> messages_;
  std::map<std::pair<std::string, conversation_id>, unsigned>
    changed_; ///< The step of the last setting.
  std::set<std::pair<std::string, std::string>> blocks_;
  conversation_id room_;
  unsigned step_ = 0;
  bool providers_fail_ = false;
  std::string why_;
};

void live_with_phones(faults what) {
  tally counted;
  size_t lives = 0;
  live_many(60, [&](uint64_t seed, bool traces) {
    ++lives;
    return life_with_phones{seed, what, counted, traces}.live();
  });
  for (const auto* of : {"shown", "withdrawn", "deleted", "badges", "moved"})
    BOOST_TEST((lives < 50 || counted[of] != 0), of);
  BOOST_TEST((counted["failed"] != 0) == (what.lose != 0));
}

} // namespace

BOOST_AUTO_TEST_CASE(phones_show_what_is_unread_when_nothing_breaks) {
  live_with_phones({});
}

BOOST_AUTO_TEST_CASE(phones_show_what_is_unread_when_everything_breaks) {
  live_with_phones({.lose = 20, .crash_actor = 5, .crash_node = 3, .tear = 5, .fill = 2});
}

BOOST_AUTO_TEST_SUITE_END()
