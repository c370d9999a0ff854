#pragma once

#include "persistence/store.hpp"
#include "schema/record.hpp"

#include <map>
#include <optional>
#include <unordered_map>

namespace parley::ctl::rescue {

/// Throws command_failed for an error, as all parts of a rescue do.
void must(const status& x);

[[noreturn]] void throw_damaged(const key& at);

/// Returns an empty frame if the row does not exist.
frame value_at(const row_view& rows, const key& at);

template <class Record>
std::optional<Record> decoded(const key& at, const frame& value) {
  if (value.empty())
    return std::nullopt;
  auto result = record::decode<Record>(value.bytes());
  if (!result)
    throw_damaged(at);
  return result;
}

/// Returns 0 if the row does not exist.
uint64_t counter_at(const row_view& rows, const key& at);

using row_visitor = std::function<void(const key&, const frame&)>;

/// Reads in pages, so `visit` may use the store.
void each_row(const row_view& rows, key_range range, const row_visitor& visit);

void each_message(const key& at, const frame& value,
                  const std::function<void(const wire::message&)>& visit);

/// Returns the rows of a shard that have this letter in schema/keys.hpp.
key_range rows_of_kind(shard_id shard, char kind);

/// Return the first or the second id of a key.
template <class Id>
Id owner_in(const key& x) {
  return same_bits<Id>(keys::user_at_end(x.bytes().substr(0, owner_bytes)));
}

template <class Id>
Id second_in(const key& x) {
  return same_bits<Id>(keys::user_at_end(x.bytes().substr(0, owner_bytes + sizeof(Id))));
}

struct message_place {
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
};

/// Returns the last message up to `seq`, or zeros.
message_place last_upto(const row_view& rows, conversation_id id, seq_t seq);

/// Returns the time of a shard's newest message, or 0.
time_us newest_in(const row_view& rows, shard_id shard);

/// The store that a rescue fills, as records. Writes are collected into batches.
class typed_rows {
public:
  explicit typed_rows(store& disk) : disk_(disk) {
    // nop
  }

  /// Sees all earlier writes.
  frame value(const key& at) const;

  bool has(const key& at) const {
    return !value(at).empty();
  }

  template <class Record>
  std::optional<Record> get(const key& at) const {
    return decoded<Record>(at, value(at));
  }

  /// Visits the rows of a kind in all shards. It may miss what is written during the walk.
  void each_value(char kind, const row_visitor& visit);

  template <class Record, class Visitor>
  void each(char kind, Visitor visit) {
    each_value(kind, [&visit](const key& at, const frame& x) {
      auto found = decoded<Record>(at, x);
      visit(at, *found);
    });
  }

  /// An empty value erases the row.
  void set(const key& at, frame value);

  template <class Record>
  void put(const key& at, const Record& x) {
    set(at, record::encode(x));
  }

  void erase(const key& at) {
    set(at, {});
  }

  void erase(const key_range& range);
  void apply(const effect& change);

  /// Leaves an order in the outbox of `order.conversation`, which the first start carries out.
  void post(record::outbox order);

  void flush();

  /// Returns the last message of a conversation. Messages must not change after the first call.
  message_place head_of(conversation_id id);

  /// The store lacks the writes since the last flush.
  store& disk() const noexcept {
    return disk_;
  }

private:
  store& disk_;
  std::map<key, frame> unwritten_;
  size_t unwritten_bytes_ = 0;
  uint64_t posted_ = 0;
  std::unordered_map<conversation_id, message_place> heads_;
};

} // namespace parley::ctl::rescue
