#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/base/fifo.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/webhook_places.hpp"
#include "actors/core/timeline/timer_rows.hpp"
#include "schema/limits/engine.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// Whose sends are counted together.
using sender_key = std::pair<user_id, device_id>;

/// Where a record is shown (docs/decisions/0077-records-aside.md).
/// A `late` one is in the timeline, but marks nothing as read (late_writes.hpp).
enum class shown_in : uint8_t { timeline, late, thread, nowhere };

/// The numbers of tasks that no seq names. A reminder adds the seq of its message to its number.
inline constexpr uint64_t order_task = uint64_t{1} << 61;
inline constexpr uint64_t lists_task = uint64_t{1} << 62;
inline constexpr uint64_t reminder_task = uint64_t{1} << 63;

/// One append, and what may leave once it is durable.
struct pending_append {
  uint64_t number = 0;
  effect what;
  std::vector<parcel> answers;
  std::vector<stored_message> messages;
  std::map<sender_key, std::vector<record::client_id>> results; ///< Of the sends among them.
  size_t bytes_to_come = 0;                                     ///< Of both, when they become rows.
  std::vector<outbox_added> outbox;
  std::vector<user_id> removed;
  std::vector<tell> shows;
  std::vector<room_mail> mails;
  std::vector<outbox_confirmed> confirmed; ///< Of broadcasts and wipes.
  std::vector<outcome> outcomes;           ///< Of commands.
  bool droppable = false; ///< Found again by a later life, if the disk takes nothing now.
  std::vector<events_wait> reports{}; ///< Events about cases and timers, for the dispatcher.
  std::vector<inbox_mail> to_inboxes{};
  std::vector<preview_job> previews{};
  bool revises = false;           ///< It changes stored messages.
  bool changes_rows = false;      ///< It may change the counts or previews of all members.
  bool may_wait = false;          ///< As in `append`.
  std::vector<user_id> resting{}; ///< It grants their rests.
  int64_t metered_messages = 0;   ///< What it adds to the tenant's usage.
  int64_t metered_bytes = 0;
  std::map<user_id, bool> changed_members{}; ///< As roster::take_changes() returns them.
  bool changes_conversation = false;         ///< The conversation's row is to be put at its end.

  /// Whether what comes next belongs into another one.
  bool full() const noexcept {
    return what.weight() + bytes_to_come >= limits::append_bytes;
  }
};

/// What a room writes. Numbers messages and events, collects all that belongs together in one
/// append, and keeps answers and news until that is durable. Appends are pipelined: the next one
/// is built while others are in flight.
class room_log {
public:
  room_log(room_state& room, webhook_places& places, writer_id writer, uint64_t epoch);

  /// The append that is being built.
  pending_append& building();

  /// Its rows.
  effect& rows() {
    return building().what;
  }

  bool is_building() const noexcept {
    return building_ != nullptr;
  }

  /// Numbers a message or event and adds it. `at` is the time of one that is imported.
  stored_message& store(const origin& from, uint64_t counter, decltype(wire::message::body) body,
                        time_us at = 0, shown_in where = shown_in::timeline);

  /// Adds an event that tells devices of a change of its `target`, and that nobody is shown.
  void store_aside(const origin& from, wire::event what);

  /// Lets queries find the room under the time of its last record.
  void reorder();

  /// Writes an event as a row for each webhook that wants it. It may be `about` a user, and
  /// caused by a `timer`, as in a stored_event.
  void tell_webhooks(event_type type, facts what, user_id about = {}, uint64_t timer = 0);

  /// The same, with the conversation, its tenant and the user's name.
  void tell_webhooks(event_type type, std::string_view user, facts what, uint64_t timer = 0);

  /// Adds a record of the audit trail, with the room's tenant, to the append that is being built.
  void audit(record::audit what);
  void audit(const waiting_request& x);
  void audit(const command& x);

  /// Takes back the answer that was given last, to a request that the room has made itself.
  frame take_answer();

  /// Records that this append changes a stored message, for devices that ask for changes.
  void note_revision(seq_t target);

  /// Tells the members, or one, that this append may change their counts or previews.
  void note_row_change();
  void note_row_change(user_id user);

  /// Tells the tenant's usage that a stored record has another size, or is gone.
  void note_size(seq_t seq, size_t before, size_t after);

  /// Tells it that data beside the timeline, of which it has `counted` bytes, now has `size` bytes.
  /// Returns what it counts from now on, which must be stored with that data.
  [[nodiscard]] uint32_t meter_beside(uint32_t counted, size_t size);

  /// Hands over what was built. Until the next call, appends may or may not use the reserve of a
  /// full disk (core/jobs/disk_policy.hpp).
  void use_reserve(bool yes) {
    flush();
    uses_reserve_ = yes;
  }

  /// Lets the next purge of each replica rewrite the files that have rows of this conversation.
  void mark_for_purge() {
    rows().erase(keys::purge_mark(room_.id));
  }

  /// Puts a row that the append may have already; only the last value is written.
  void put_again(const key& at, frame value);

  /// The conversation's own row, and those in its directory.
  void put_conversation();

  /// The entry of the conversation in the index of its tenant.
  key tenant_entry() const;

  /// Adds a task, which the room is woken for.
  void put_task(const timer_rows::task& x);

  /// Puts the task of the user's next message. Returns when that disappears, or 0 if it stays.
  time_us put_expiry(user_id user);

  /// The room's tasks. Its row has to be put after a change of the first one.
  timer_rows timers() {
    has_only_note_ = false;
    return {room_.id, room_.conversation->timer};
  }

  /// Adds the task of a push note.
  void put_note_task(time_us at);

  /// Returns true if that is known to be the only task, so that it need not be read.
  bool has_only_note() const noexcept {
    return has_only_note_;
  }

  /// News for the shards of users, which the outbox relay delivers.
  void put_outbox(outbox_added news);

  /// A version for an outbox row that no seq numbers, with the bit of its `kind` (schema/keys.hpp).
  uint64_t next_version(uint64_t kind = keys::outbox_of_time);

  /// A version of a row that an earlier life wrote: later ones are higher, whatever the clock does.
  void skip_version(uint64_t x) noexcept;

  /// Something ends then (housekeeping.hpp).
  void expect(time_us end);

  /// Answers once the state that the answer was computed from is durable, and is known to be the
  /// newest: another node may lead by now.
  void answer(const waiting_request& x, wire::server_body body);

  /// `text` names what is at fault.
  void refuse(const waiting_request& x, ec code, std::string_view text = {});

  /// The text of `why` stands alone.
  void refuse(const waiting_request& x, const complaint& why);

  /// `too_fast`: it may come again after so many microseconds.
  void postpone(const waiting_request& x, time_us wait, std::string_view why);

  /// Hands over what was built.
  void flush();

  /// Hands it over if nothing more belongs into it: it is full, or lets members go, who are told
  /// of nothing that comes after.
  void flush_if_complete();

  /// Apart from everything else: if the disk takes nothing now, the room goes on without it.
  void append_apart(const std::function<void()>& put);

  /// Hands over rows that nothing waits for, as a lazy append. It is never in flight.
  void append_lazily(effect&& what);

  /// Returns true if the last append was a lazy one, so that it may not be durable yet.
  bool ends_lazily() const noexcept {
    return lazy_ != 0 && lazy_ == appends_;
  }

  /// Calls `done` for each append up to `upto`, in order.
  template <class F>
  void release(uint64_t upto, F done) {
    while (!in_flight_.empty() && in_flight_.front()->number <= upto) {
      done(*in_flight_.front());
      in_flight_.pop_front();
    }
  }

  /// Refuses all that waits to be durable.
  void fail(ec code);

  size_t in_flight() const noexcept {
    return in_flight_.size();
  }

  /// Whether the disk has all that the room has decided: a row that is read now is the newest.
  bool is_settled() const noexcept {
    return !building_ && in_flight_.empty();
  }

  /// Whether the disk has enough to do.
  bool is_busy() const noexcept {
    return in_flight_.size() >= limits::appends_in_flight;
  }

  /// The last append that was begun, and the last of which it is known that it is durable.
  uint64_t last() const noexcept {
    return appends_;
  }

  uint64_t durable() const noexcept {
    return in_flight_.empty() ? appends_ - uint64_t{is_building()} : in_flight_.front()->number - 1;
  }

  /// Returns true if the append with this number is durable, or if the number is 0.
  bool is_durable(uint64_t number) const noexcept {
    return number <= durable();
  }

  void check_invariants() const;

private:
  /// This life's row of the tenant's usage in the current period.
  struct usage_row {
    uint64_t period = 0;
    key at;
    record::usage sum{};
  };

  void meter(seq_t seq, size_t bytes, bool is_message);
  void index(const wire::message& x);
  void put_usage(pending_append& x);
  void plan_reorder();
  void keep_sort_time(time_us first);
  void enter_tenant();
  void put_messages(pending_append& x) const;
  void put_results(pending_append& x) const;
  void refuse_all_of(const pending_append& x, ec code);

  room_state& room_;
  webhook_places& places_;
  writer_id writer_;
  uint64_t epoch_;
  uint64_t appends_ = 0;
  uint64_t lazy_ = 0;    ///< The number of the last lazy append.
  uint64_t version_ = 0; ///< The last time that numbered an outbox row.
  bool has_only_note_ = false;
  bool uses_reserve_ = false;
  seq_t block_ = 0;              ///< Of the last record that got an entry for a whole block ...
  std::vector<user_id> writers_; ///< ... and who has such an entry from this life, sorted.
  std::unique_ptr<usage_row> usage_;
  std::unique_ptr<pending_append> building_;
  fifo<std::unique_ptr<pending_append>> in_flight_;
};

} // namespace parley::core
