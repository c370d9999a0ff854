#pragma once

#include "actors/core/inbox/people/stranger_rules.hpp"
#include "schema/record.hpp"
#include "tests/simulation/departure.hpp"
#include "tests/simulation/device.hpp"
#include "tests/simulation/eraser.hpp"
#include "tests/simulation/own_data.hpp"
#include "tests/simulation/shared_files.hpp"

#include <array>
#include <map>
#include <optional>
#include <set>

namespace parley::simulation {

/// People block, ban, report and shut each other out, and the operator erases. Beside all other
/// promises of the life in which they do so:
///
/// - What was written while a block surely held reaches no device of who blocked, in no frame. What
///   was written while surely none held reaches all of them.
/// - What a ban or the operator has wiped is in no row but evidence; after `erased` in no log.
/// - Evidence never changes.
/// - Until midnight nobody reaches one stranger more than the limit allows. Afterwards the limit is
///   higher, and every send that was refused succeeds, once.
/// - A reaction that was recalled is in no history.
/// - The messages of a dissolved room leave all disks when its period is over.
/// - What shared_files.hpp, own_data.hpp and departure.hpp promise.
class trouble {
public:
  /// Of accounts that registered by themselves.
  static constexpr stranger_rules strangers{1, 200};

  /// What many lives must have been about.
  static constexpr std::array tallied{"withheld",
                                      "owed",
                                      "wiped",
                                      "erased",
                                      "erased one by one",
                                      "cases",
                                      "decided",
                                      "locked",
                                      "of dissolved rooms",
                                      "at their limit",
                                      "uploads",
                                      "banned uploads",
                                      "keepers of erased files",
                                      "files deleted",
                                      "files kept for cases",
                                      "hidden files refused",
                                      "files fetched in the end",
                                      "closed accounts",
                                      "notices without a name",
                                      "exported reports",
                                      "exported settings",
                                      "reactions of others recalled"};

  /// The time at which a life begins: up to three seconds before midnight.
  static time_us beginning(uint64_t seed);

  /// It has registered by itself, and is new until midnight.
  static void make_new(record::account& x);

  trouble(scene& where, std::vector<device*> devices);

  /// Something that only troubled people do.
  void act(device& one, const std::string& other);

  /// Like device::meet, but without blocks: act() makes them, and keeps track.
  void meet(device& one, const std::string& other, uint64_t n);

  /// The text is about to be sent; `to` is empty in a room.
  void writes(const device& from, const std::string& to, const std::string& text);

  void look_after();

  /// Nothing is expected of it any more, but that it stays out.
  bool has_departed(const device& one) const noexcept {
    return departure_.is_of(one.user());
  }

  bool is_all_carried_out() const {
    return departure_.is_over();
  }

  /// Before all blocks are lifted.
  void make_peace();

  /// When nothing changes any more. The nodes must run afterwards.
  void fetch_all_files() {
    files_.fetch_all();
  }

  bool are_all_files_fetched() const noexcept {
    return files_.are_all_fetched();
  }

  /// When everything has healed.
  std::string broken_promises(tally& counted);

  /// The last thing in a life: the operator sets a period for them.
  std::string delete_dissolved_rooms(tally& counted);

private:
  using pair = std::pair<std::string, std::string>;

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
    wire::sent stored{}; ///< Without a seq: not acknowledged.
    std::optional<bool> blocked{};
    bool reaches_stranger = false;
  };

  void block(device& one, const std::string& other, bool yes);
  void change_privacy(device& one);
  void report(device& one);
  void open_some_file();
  void report(device& one, conversation_id id, seq_t seq);
  void come_in(device& one, conversation_id room);
  void quarrel(conversation_id room);
  void taunt(device& one);
  void moderate(device& one, conversation_id room, const std::string& other);

  // trouble_orders.cpp
  void erase_all_of(device& one);
  void erase_some_text();
  void decide_some_case();
  void depart(const std::string& user);

  std::vector<std::string> texts_of(const std::string& user,
                                    const std::function<bool(conversation_id)>& in) const;
  void received(device& by, std::string_view bytes);
  void stored(std::string_view text, const wire::sent& at);
  void watch_evidence();
  void judge_block(const std::string& text, const written& x, tally& counted);
  void judge_limits(tally& counted);

  scene& scene_;
  std::vector<device*> devices_;
  eraser eraser_;
  shared_files files_;
  own_data own_data_;
  departure departure_;
  std::map<pair, gate> gates_;   ///< Who blocks, and whom.
  std::set<pair> approached_;    ///< The first has written to the second, or asked something.
  std::set<std::string> choosy_; ///< May have said who may write to them.
  std::map<std::string, written> texts_;
  std::map<std::string, std::string> received_; ///< All frames, by user.
  std::set<std::string> wiped_;
  std::map<std::string, std::string> evidence_;
  std::vector<conversation_id> rooms_;
  std::set<conversation_id> dissolved_;
  std::vector<std::pair<conversation_id, seq_t>> reported_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
