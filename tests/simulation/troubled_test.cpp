#include "schema/identity.hpp"
#include "tests/simulation/node_life.hpp"

#include <boost/test/unit_test.hpp>

#include <array>

// Lives in which people block, ban, report and shut each other out, and the operator erases. Beside
// all other promises:
//
// - What was written while a block surely held reaches no device of who blocked, in no frame. What
//   was written while surely none held reaches all of them.
// - What a ban or the operator has wiped is in no row but evidence.
// - Evidence never changes.

BOOST_AUTO_TEST_SUITE(troubled_test)

using namespace parley;
using namespace parley::simulation;

namespace {

/// How many texts each promise was about, in all lives: a promise about none proves nothing.
struct tally {
  size_t lives = 0;
  size_t withheld = 0;
  size_t owed = 0;
  size_t wiped = 0;
  size_t cases = 0;
};

/// What the clients know of one user's block of another. A request without an answer stays open.
struct gate {
  std::array<unsigned, 2> open{}; ///< Requests to unblock, and to block.
  std::optional<bool> blocked = false;
  uint64_t changes = 0;
};

struct written {
  std::string from;
  std::string to;
  gate then{};
  conversation_id conversation{};
  seq_t seq = 0; ///< 0: not acknowledged.
  std::optional<bool> blocked{};
};

class troubled_life : public node_life {
public:
  troubled_life(uint64_t seed, faults what, tally& counted)
      : node_life(seed, what), counted_(counted) {
    for (auto& one : devices)
      one->watch({[this, user = one->user()](std::string_view x) { received_[user] += x; },
                  [this](std::string_view text, const wire::sent& x) { stored(text, x); }});
  }

private:
  void act() override {
    watch_evidence();
    if (!node.chance(300))
      return node_life::act();
    auto& one = *devices[dice(devices.size())];
    auto other = name_of_user(dice(users));
    auto what = dice(100);
    if (what < 25)
      return block(one, other, dice(2) == 0);
    if (what < 35)
      return change_privacy(one);
    if (what < 37)
      return erase(one);
    if (what < 47)
      return report(one);
    if (what < 57 && !rooms_.empty())
      return come_in(one, rooms_[dice(rooms_.size())]);
    if (!one.rooms().empty())
      moderate(one, *std::next(one.rooms().begin(), dice(one.rooms().size())), other);
  }

  uint32_t dice(size_t sides) {
    return static_cast<uint32_t>(node.dice()() % sides);
  }

  void meet(device& one, const std::string& other, uint64_t n) override {
    one.meet(other, n % device::meetings_without_blocks);
  }

  void block(device& one, const std::string& other, bool yes) {
    if (!one.online() || other == one.user())
      return;
    auto& x = gates_[{one.user(), other}];
    auto alone = x.open[!yes] == 0;
    ++x.open[yes];
    x.blocked.reset();
    using how = wire::contact_change;
    one.ask(wire::change_contact{other, yes ? how::block : how::unblock},
            [&x, yes, alone, mine = ++x.changes] {
              --x.open[yes];
              if (alone && x.changes == mine)
                x.blocked = yes;
            });
  }

  void change_privacy(device& one) {
    auto what = static_cast<wire::privacy_change>(dice(4));
    if (what == wire::privacy_change::write)
      choosy_.insert(one.user());
    one.ask(wire::set_privacy{what, static_cast<wire::audience>(dice(3)), dice(2) == 0});
  }

  void report(device& one) {
    if (one.listed.empty())
      return;
    auto id = std::next(one.listed.begin(), dice(one.listed.size()))->first;
    one.ask(wire::report{id, {1 + dice(one.held(id) + 1)}});
  }

  void come_in(device& one, conversation_id room) {
    if (dice(2) == 0)
      return one.ask(wire::enter{room, code});
    one.ask(wire::join{room});
  }

  void moderate(device& one, conversation_id room, const std::string& other) {
    using change = wire::room_change;
    rooms_.push_back(room);
    switch (dice(8)) {
      case 0:
        return one.ask(wire::change_links{room, wire::link_change::make, code});
      case 1:
        return one.ask(wire::change_room{.room = room, .what = change::slow, .seconds = dice(2)});
      case 2:
        return one.ask(
          wire::change_room{.room = room, .what = change::newcomers, .seconds = dice(2)});
      case 3:
        return one.ask(wire::change_room{room, change::transfer, other});
      case 4:
        return one.ask(wire::change_room{room, change::claim});
      case 5:
        return one.ask(wire::change_members{room, {other}, wire::member_change::unban});
      default:
        return one.ask(wire::expel{room, {other}, 0, "trouble", 3600},
                       wipe_of(other, [room](conversation_id x) { return x == room; }));
    }
  }

  /// A chat that is not in the user's list yet counts as written afterwards.
  void erase(device& one) {
    node.order(user_of(one.user()), erase_user{},
               wipe_of(one.user(), [&one](conversation_id x) { return one.listed.contains(x); }));
  }

  /// To call when a wipe that is about to be ordered is answered.
  std::function<void()> wipe_of(const std::string& user,
                                const std::function<bool(conversation_id)>& is_wiped) {
    std::vector<std::string> texts;
    for (auto& [text, x] : texts_)
      if (x.from == user && x.seq != 0 && is_wiped(x.conversation))
        texts.push_back(text);
    return [this, texts] { wiped_.insert(texts.begin(), texts.end()); };
  }

  std::string next_text(device& from, const std::string& to) override {
    auto text = node_life::next_text(from, to);
    texts_[text] = {from.user(), to, gates_[{to, from.user()}]};
    return text;
  }

  void stored(std::string_view text, const wire::sent& at) {
    auto& x = texts_.at(std::string{text});
    x.conversation = at.conversation;
    x.seq = at.seq;
    if (!x.to.empty() && gates_[{x.to, x.from}].changes == x.then.changes)
      x.blocked = x.then.blocked;
  }

  void make_peace() override {
    for (auto& [users, x] : gates_)
      ++x.changes;
    node_life::make_peace();
    for (auto& one : devices)
      one->ask(wire::set_privacy{wire::privacy_change::receipts, {}, true});
  }

  void watch_evidence() {
    for (uint8_t shard = 0; shard < shard_count; ++shard)
      (void)node.disk().scan(keys::with_prefix(key{}.byte(shard).byte('E')),
                             [this](std::string_view at, std::string_view value) {
                               if (evidence_.emplace(at, value).first->second != value)
                                 why_ = "evidence has changed\n";
                               return true;
                             });
  }

  static bool has(std::string_view bytes, const std::string& text) {
    return bytes.find(text + '\0') != std::string_view::npos;
  }

  void judge_block(const std::string& text, const written& x) {
    if (x.blocked == true) {
      ++counted_.withheld;
      if (has(received_[x.to], text))
        why_ += x.to + " got '" + text + "' through a block\n";
    } else if (x.blocked == false && !choosy_.contains(x.to)) {
      ++counted_.owed;
      for (auto& one : devices)
        if (one->user() == x.to && !one->has(x.conversation, x.seq))
          why_ += x.to + " lacks '" + text + "' without a block\n";
    }
  }

  std::string broken_promises() override {
    watch_evidence();
    for (auto& [text, x] : texts_)
      judge_block(text, x);
    (void)node.disk().scan({key{}.byte(0), key{}.byte(keys::node_range)},
                           [this](std::string_view at, std::string_view value) {
                             for (auto& text : wiped_)
                               if (at[1] != 'E' && has(value, text))
                                 why_ +=
                                   "'" + text + "' was wiped, and is in a row " + at[1] + "\n";
                             return true;
                           });
    ++counted_.lives;
    counted_.wiped += wiped_.size();
    counted_.cases += evidence_.size();
    return node_life::broken_promises() + why_;
  }

  static constexpr std::string_view code = "sixteen bytes ..";

  tally& counted_;
  std::map<std::pair<std::string, std::string>, gate> gates_; ///< Who blocks, and whom.
  std::set<std::string> choosy_; ///< May have said who may write to them.
  std::map<std::string, written> texts_;
  std::map<std::string, std::string> received_; ///< All frames, by user.
  std::set<std::string> wiped_;
  std::map<std::string, std::string> evidence_;
  std::vector<conversation_id> rooms_;
  std::string why_;
};

void live_in_trouble(faults what) {
  tally counted;
  live_many(150, [&](uint64_t seed, bool trace) {
    return troubled_life{seed, what, counted}.live(250, trace);
  });
  BOOST_TEST_MESSAGE(counted.withheld << " withheld, " << counted.owed << " owed, " << counted.wiped
                                      << " wiped, " << counted.cases << " cases");
  BOOST_TEST(
    (counted.lives < 20 || counted.withheld * counted.owed * counted.wiped * counted.cases != 0));
}

} // namespace

BOOST_AUTO_TEST_CASE(people_are_safe_when_nothing_breaks) {
  live_in_trouble({});
}

BOOST_AUTO_TEST_CASE(people_are_safe_when_everything_breaks) {
  live_in_trouble({.lose = 20, .crash_actor = 2, .crash_node = 2, .tear = 2, .fill = 2});
}

BOOST_AUTO_TEST_SUITE_END()
