#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/base/fifo.hpp"
#include "actors/core/base/on_demand.hpp"
#include "actors/core/inbox/inbox_state.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace parley::core {

/// What an inbox asks of the journal, of history and of the hasher, what follows when they answer,
/// and what it answers itself.
class inbox_io {
public:
  inbox_io(inbox_state& state, writer_id writer);

  void load(std::vector<query> queries, std::function<void(const rows&)> then);

  /// Saves a cluster's round trip. An answer from these rows must wait for a commit.
  void load_unconfirmed(std::vector<query> queries, std::function<void(const rows&)> then);

  /// A row of another shard, as its leader has it.
  void load_latest(const key& at, std::function<void(const rows&)> then);

  /// Rows of any shards, perhaps as they were a moment ago unless the `latest` are asked for. If
  /// that fails, `then` gets the code, and the inbox goes on. See `load` for `partial`.
  void load_elsewhere(std::vector<query> queries, std::function<void(const rows&)> then,
                      bool latest = false, bool partial = false);

  /// A partial load of rows of the user's conversations. Shards that do not answer become absent.
  void load_partial(std::vector<query> queries, bool latest, std::function<void(const rows&)> then);

  /// A point in time, for has_confirmed_leader_since().
  uint64_t last_token() const noexcept {
    return tokens_;
  }

  /// Returns true if a later partial load has read the latest rows of the inbox's own shard. A
  /// majority has then confirmed this node's term, or else the node knows that it does not lead.
  bool has_confirmed_leader_since(uint64_t token) const noexcept {
    return confirming_token_ > token;
  }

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

  /// Writes in the background what a later life finds out again, if the disk takes nothing now.
  void write_droppable(effect what);

  /// Writes such rows with lazy appends: idle() does not wait for them.
  void write_lazily(effect what);

  /// Something has happened to the user, perhaps `in` a conversation. For each webhook that wants
  /// to know, the event becomes a row of what is written next. The `tenant` is by default the
  /// user's.
  void tell_webhooks(event_type type, facts what, conversation_id in = {},
                     std::string_view tenant = {});

  /// Hashes a password, or compares it with `hash`.
  void hash(std::string password, std::string hash, std::function<void(const hashed&)> then);

  /// Checks whether a JSON Web Token belongs to the user of that name.
  void check_jwt(std::string token, std::string name, std::function<void(const hashed&)> then);

  /// At once: what it says was just made durable.
  void answer(const waiting_request& x, wire::server_body body);

  /// Once it is known that this is still the newest state.
  void answer_from_memory(const waiting_request& x, wire::server_body body);
  void refuse(const waiting_request& x, const complaint& why);

  /// Whether the rows are for this life of the inbox.
  bool expects(const rows& x) const {
    return loads_.contains(x.token);
  }

  bool may_fail(const rows& x) const {
    return std::ranges::count(elsewhere_, x.token) != 0;
  }

  /// An empty commit needs no append if all earlier ones are durable, and no other node can lead.
  /// Returns the event that completes such commits, which the inbox takes at the end of the step.
  std::optional<committed> empty_commits() const {
    return !in_flight_.empty() && in_flight_.front().first <= durable_
             ? std::optional{committed{durable_}}
             : std::nullopt;
  }

  void take(const committed& x);
  void take(const rows& x);
  void take(const hashed& x);

  /// Nothing follows any more; whoever waits for an append hears why.
  void fail(ec code);

  size_t appends() const noexcept {
    return in_flight_.size();
  }

  size_t loads() const noexcept {
    return loads_.size();
  }

  size_t hashes() const noexcept {
    return hashes_->size();
  }

  bool idle() const noexcept {
    return in_flight_.empty() && loads_.empty() && hashes_->empty();
  }

  void check_invariants() const;

private:
  struct concerned {
    uint64_t append = 0;
    asker who;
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

  inbox_state& state_;
  writer_id writer_;
  uint64_t appends_ = 0;
  uint64_t durable_ = 0; ///< The last append that the journal has confirmed.
  uint64_t tokens_;
  uint64_t confirming_token_ = 0;
  fifo<std::pair<uint64_t, std::function<void()>>> in_flight_;
  std::vector<row> events_; ///< For the next append.
  time_us last_event_ = 0;
  fifo<concerned> concerned_; ///< By appends that may be refused.
  std::map<uint64_t, std::function<void(const rows&)>> loads_;
  std::vector<uint64_t> elsewhere_; ///< The tokens of those among them that may fail.
  on_demand<std::map<uint64_t, std::function<void(const hashed&)>>> hashes_;
};

} // namespace parley::core
