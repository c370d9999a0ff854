#pragma once

#include "persistence/memory_store.hpp"
#include "tests/simulation/scene.hpp"
#include "tests/simulation/server.hpp"
#include "tests/simulation/simulated_files.hpp"
#include "tests/simulation/simulated_sessions.hpp"
#include "tests/simulation/simulated_shard.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace parley::simulation {

/// What goes wrong, in shares of a thousand hand-overs or steps.
struct faults {
  unsigned lose = 0;        ///< Hand-overs that somebody repeats are lost.
  unsigned crash_actor = 0; ///< A room or inbox dies with its mailbox.
  unsigned crash_node = 0;  ///< Everything dies but the disk.
  unsigned tear = 0;        ///< A write fails with unknown outcome.
  unsigned fill = 0;        ///< The disk is full for a while.
};

/// A node without actors and sockets: the cores, a store in memory, and a
/// queue from which a seeded dice takes the next hand-over. Hand-overs between
/// the same two stay in order, as CAF promises; all others mix.
class simulated_node final : public server {
public:
  static constexpr bool is_in_cluster = false;

  simulated_node(uint64_t seed, faults what);

  /// An account with a token, as an import leaves it.
  void add_account(record::account account, device_id device, const std::string& token);

  session_id connect(receiver receive) override;
  void close(session_id session) override;
  void submit(session_id session, const frame& bytes) override;

  /// As an operator does. The outcome may never come.
  void order(scene::addressee to, scene::order_body what, scene::on_outcome then);

  /// Takes one hand-over, or lets time pass to the next deadline. False if
  /// there is nothing to do before `until`.
  bool step(std::chrono::microseconds until);

  /// Lets time pass although nothing is due.
  void wait(std::chrono::microseconds passed);

  void no_more_faults();

  /// Nobody may use files before this.
  void keep_files();

  scene::purging_node for_purge() {
    return files_->beside(disk_);
  }

  /// As an operator who has changed options. The files go: sweeping them for hours is costly.
  void restart(const room_rules& rules, faults what);

  /// Restarts with a board of the running jobs.
  void list_jobs();

  const core::job_board& jobs() const {
    return meters_->jobs;
  }

  /// A restart does not change it.
  void keep_disk_full(bool yes);

  /// Each shard gets a new term. Sessions, and mail that is on its way, stay.
  void change_leaders();

  /// Everything dies but the disk.
  void crash_node();

  /// Takes the place of the notifier. It calls the function with the result, now or later.
  using provider = std::function<void(const push_job&, std::function<void(push_result)>)>;

  /// Restarts with these push apps.
  void push_with(push_settings settings, provider send);

  /// Restarts with a feed of these events. Nobody pulls it, so their rows stay.
  void keep_events(std::string pattern);

  time_us now_of_wall() const noexcept {
    return now_.wall;
  }

  std::chrono::microseconds now() const noexcept override {
    return now_.steady;
  }

  std::mt19937_64& dice() noexcept {
    return dice_;
  }

  bool chance(unsigned per_thousand) {
    return dice_() % 1000 < per_thousand;
  }

  /// What RocksDB does in the course of time.
  void compact() {
    disk_.compact();
  }

  const memory_store& disk() const noexcept {
    return disk_;
  }

  /// How often each fault happened.
  std::map<std::string, unsigned> counts;
  size_t bytes_read = 0;

  // What simulated_shard asks of its node.
  void hand(name from, name to, std::function<void()> what);
  void after(std::chrono::microseconds time, std::function<void()> what);
  void carry(name from, writer_id as, actions&& what);
  void fence(shard_id shard, writer_id writer);
  void send_on(shard_id, node_id, node_mails&&) {
    // There is no other node.
  }
  void send_on(name, node_id, node_message&&) {
    // As above.
  }
  void resync(shard_id, const unsure&) {
    // No leader comes after the first one.
  }

  /// Somebody whom the journal and history answer.
  using owner =
    std::variant<simulated_room, simulated_inbox, simulated_keeper, simulated_relay_ptr, shard_id>;

  void own(writer_id writer, owner x) {
    owners_.emplace(writer, std::move(x));
  }

  void disown(writer_id writer) {
    owners_.erase(writer);
  }

  bool owns(writer_id writer) const {
    return owners_.contains(writer);
  }

  writer_id next_writer() noexcept {
    return {++writers_};
  }

  moment time() const noexcept {
    return now_;
  }

private:
  using channel = std::pair<name, name>;
  using shard = simulated_shard<simulated_node>;

  void start_node();
  void start_files();
  void purge(const erasure_job& x);
  void tick_sessions();

  /// Hands mail to its shard, as actors/carry.hpp does.
  template <class Mails>
  void forward(name from, shard_id to, Mails&& x);
  template <class Batch, class Mail>
  void forward_all(name from, std::vector<Mail>& mail);

  /// Of the journal, or of history.
  template <class Event>
  void answer(name from, writer_id to, Event&& what);
  void write_batch();
  void break_something();
  void note_writes_fail(bool yes);

  void crash_actor();
  void ring_who_is_due();
  std::chrono::microseconds next_deadline() const;

  memory_store disk_;
  room_rules rules_{.format = record::format_version};
  settings_ptr settings_;
  std::unique_ptr<meters> meters_;
  provider provider_;
  faults faults_;
  std::mt19937_64 dice_;
  moment now_;
  uint64_t epoch_ = 0;
  uint64_t writers_ = 0;
  uint64_t sessions_made_ = 0;
  std::chrono::microseconds full_until_{};

  std::map<channel, std::deque<std::function<void()>>> queue_;
  std::multimap<std::chrono::microseconds, std::function<void()>> timers_;
  std::map<shard_id, shard> shards_;
  std::map<writer_id, owner> owners_;
  simulated_sessions<simulated_node> sessions_{*this};
  std::optional<simulated_files<simulated_node>> files_;
  std::vector<scene::on_outcome> orders_; ///< By ticket.
  std::vector<append> journal_;
  std::set<writer_id> refused_;
};

} // namespace parley::simulation
