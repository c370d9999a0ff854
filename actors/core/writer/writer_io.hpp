#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/base/fifo.hpp"
#include "actors/core/writer/writer_state.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace parley::core {

/// What an inbox or a keeper asks of the journal and of history, what follows when they answer, and
/// what it answers itself.
class writer_io {
public:
  /// While it lives, all appends may or may not use the reserve of a full disk, and so may those of
  /// the continuations that are begun meanwhile (core/jobs/disk_policy.hpp).
  class reserve_scope {
  public:
    reserve_scope(writer_io& io, bool uses_reserve) noexcept
        : io_(io), before_(std::exchange(io.uses_reserve_, uses_reserve)) {}

    reserve_scope(const reserve_scope&) = delete;
    reserve_scope& operator=(const reserve_scope&) = delete;

    ~reserve_scope() {
      io_.uses_reserve_ = before_;
    }

  private:
    writer_io& io_;
    bool before_;
  };

  writer_io(writer_state& state, writer_id writer);

  void load(std::vector<query> queries, std::function<void(const rows&)> then);

  /// Saves a cluster's round trip. An answer from these rows must wait for a commit.
  void load_unconfirmed(std::vector<query> queries, std::function<void(const rows&)> then);

  /// A row of another shard, as its leader has it.
  void load_latest(const key& at, std::function<void(const rows&)> then);

  /// Rows of any shards, perhaps as they were a moment ago unless the `latest` are asked for. If
  /// that fails, `then` gets the code, and the writer goes on. See `load` for `partial`.
  void load_elsewhere(std::vector<query> queries, std::function<void(const rows&)> then,
                      bool latest = false, bool partial = false);

  /// Reads the cluster's settings from shard 0, for a request that names something which this node
  /// may not have heard of yet. If that fails, `then` gets `retry`.
  void learn_settings(std::function<void(ec)> then);

  /// Where a part of a range ended that was read up to limits::conversations_at_once rows, if there
  /// may be more.
  static std::optional<query> rest_of(key_range all, const std::vector<row>& part);

  /// Reads a range of any size: `each` gets every page, and then `done` follows.
  void read_pages(key_range all, std::function<void(const std::vector<row>&)> each,
                  std::function<void()> done);

  /// Erases a range of any size. `done` follows when the last append has been handed over.
  void erase_range(key_range all, std::function<void()> done);

  /// Writes `what`; `then` follows when it is durable. What is too large for one append becomes
  /// several, of which a crash may leave only the first: the row that makes the others count comes
  /// last.
  void commit(effect what, std::function<void()> then);

  /// The same for a request: whoever made it hears if it is refused. See `append` for `may_wait`.
  void commit_for(const waiting_request& x, effect what, std::function<void()> then,
                  bool may_wait = false);

  /// The same for work that no request waits for: it shares a sync with other appends.
  void commit_in_background(effect what, std::function<void()> then);

  /// Call this behind a command: if its last append fails, the operator gets the cause.
  void expect_outcome(uint64_t ticket);

  /// Writes in the background what a later life finds out again, if the disk takes nothing now.
  void write_droppable(effect what);

  /// Writes such rows with lazy appends: is_quiet() does not wait for them.
  void write_lazily(effect what);

  /// For each webhook that wants to know, the event becomes a row of what is written next.
  void put_event(event_type type, facts what, conversation_id in, std::string_view tenant);

  /// Returns the change together with its record in the audit trail.
  [[nodiscard]] effect audited(record::audit what, effect change);
  [[nodiscard]] effect audited(const waiting_request& x, effect change);
  [[nodiscard]] effect audited(const command& x, effect change);

  /// At once: what it says was just made durable.
  void answer(const waiting_request& x, wire::server_body body);

  /// Once it is known that this is still the newest state.
  void answer_from_memory(const waiting_request& x, wire::server_body body);
  void refuse(const waiting_request& x, const complaint& why);

  /// Whether the rows are for this life of the writer.
  bool expects(const rows& x) const {
    return loads_.contains(x.token);
  }

  bool may_fail(const rows& x) const {
    return std::ranges::count(elsewhere_, x.token) != 0;
  }

  /// An empty commit needs no append if all earlier ones are durable, and no other node can lead.
  /// Returns the event that completes such commits, which the writer takes at the end of the step.
  std::optional<committed> empty_commits() const {
    return !in_flight_.empty() && in_flight_.front().first <= durable_
             ? std::optional{committed{durable_}}
             : std::nullopt;
  }

  void take(const committed& x);
  void take(const rows& x);

  /// Nothing follows any more; whoever waits for an append hears why.
  void refuse_all(ec code);

  size_t appends() const noexcept {
    return in_flight_.size();
  }

  size_t loads() const noexcept {
    return loads_.size();
  }

  bool uses_reserve() const noexcept {
    return uses_reserve_;
  }

  /// Returns the number of the last append that something waits for, or 0.
  uint64_t last_awaited() const noexcept {
    return in_flight_.empty() ? 0 : in_flight_.back().first;
  }

  bool is_durable(uint64_t append) const noexcept {
    return append <= durable_;
  }

  bool is_quiet() const noexcept {
    return in_flight_.empty() && loads_.empty();
  }

  void check_invariants() const;

  /// A point in time: later loads have higher tokens.
  uint64_t last_token() const noexcept {
    return tokens_;
  }

protected:
  uint64_t next_token() noexcept {
    return ++tokens_;
  }

private:
  uint64_t tokens_;
  struct concerned {
    uint64_t append = 0;
    asker who;
    std::optional<uint64_t> ticket{}; ///< Of a command, in the place of `who`.
  };

  /// See `append` for the fields.
  struct append_mode {
    bool droppable = false;
    bool may_wait = false;
    bool lazy = false;
    bool leader_confirmed = false;
  };

  void append(effect&& what, append_mode mode);
  void append_in_parts(effect&& what, append_mode mode);
  void add_events(effect& to, std::function<void()>& then);
  void commit(effect what, std::function<void()> then, append_mode mode);

  writer_state& state_;
  writer_id writer_;
  uint64_t appends_ = 0;
  uint64_t durable_ = 0; ///< The last append that the journal has confirmed.
  uint64_t last_reserve_append_ = 0;
  bool uses_reserve_ = false;
  fifo<std::pair<uint64_t, std::function<void()>>> in_flight_;
  std::vector<row> events_; ///< For the next append.
  time_us last_event_ = 0;
  fifo<concerned> concerned_; ///< By appends that may be refused.
  std::map<uint64_t, std::function<void(const rows&)>> loads_;
  std::vector<uint64_t> elsewhere_; ///< The tokens of those among them that may fail.
};

/// Numbers outbox rows, and puts them into `change`. They stand in the writer's shard, under its
/// id, which no conversation has. Call the result once they are durable: it tells the relay of
/// them.
std::function<void()> put_outbox(writer_state& state, std::vector<record::outbox> rows,
                                 effect& change);

/// Writes such rows by themselves.
void post(writer_state& state, writer_io& io, std::vector<record::outbox> rows);

} // namespace parley::core
