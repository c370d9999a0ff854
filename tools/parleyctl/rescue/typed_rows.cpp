#include "tools/parleyctl/rescue/typed_rows.hpp"

#include "persistence/message_rows.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/rescue.hpp"
#include "schema/rows/message_row.hpp"
#include "tools/parleyctl/console.hpp"

#include <utility>

namespace parley::ctl::rescue {

void must(const status& x) {
  if (!x.ok())
    throw command_failed{failed, x.text};
}

void throw_damaged(const key& at) {
  throw command_failed{failed, "row " + to_hex(at.bytes()) + " does not decode"};
}

frame value_at(const row_view& rows, const key& at) {
  std::optional<std::string> found;
  must(read_row(rows, at, found));
  return found ? frame{*found} : frame{};
}

uint64_t counter_at(const row_view& rows, const key& at) {
  return decoded<record::counter>(at, value_at(rows, at)).value_or(record::counter{}).value;
}

void each_row(const row_view& rows, key_range range, const row_visitor& visit) {
  for (std::optional<key> next = range.from; next;) {
    range.from = *std::exchange(next, std::nullopt);
    effect page;
    must(rows.scan(range, [&page, &next](std::string_view at, std::string_view value) {
      if (page.rows.size() == limits::rescue_batch_rows || page.bytes >= limits::rescue_batch_bytes)
        next = key::from(at);
      else
        page.put(key::from(at), frame{value});
      return !next;
    }));
    for (auto& x : page.rows)
      visit(x.key, x.value);
  }
}

void each_message(const key& at, const frame& value,
                  const std::function<void(const wire::message&)>& visit) {
  for (auto rest = value.bytes(); !rest.empty();) {
    auto bytes = first_message(rest);
    rest.remove_prefix(bytes.size());
    auto stored = bytes.empty() ? std::nullopt : wire::decode_server(bytes);
    auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    if (message == nullptr)
      throw_damaged(at);
    visit(*message);
  }
}

key_range rows_of_kind(shard_id shard, char kind) {
  return keys::with_prefix(key{}.byte(shard.value).byte(static_cast<uint8_t>(kind)));
}

message_place last_upto(const row_view& rows, conversation_id id, seq_t seq) {
  row last;
  must(last_message(rows, keys::messages(id, 0, seq), [&last](auto at, std::string_view value) {
    last = {key::from(at), frame{value}};
    return false;
  }));
  message_place result;
  each_message(last.key, last.value,
               [&result](const wire::message& x) { result = {x.seq, x.ordinal, x.time}; });
  return result;
}

time_us newest_in(const row_view& rows, shard_id shard) {
  time_us result = 0;
  each_row(rows, rows_of_kind(shard, 'c'), [&](const key& at, const frame&) {
    result = std::max(result, last_upto(rows, owner_in<conversation_id>(at), UINT64_MAX).time);
  });
  return result;
}

frame typed_rows::value(const key& at) const {
  auto newer = unwritten_.find(at);
  return newer != unwritten_.end() ? newer->second : value_at(disk_, at);
}

void typed_rows::each_value(char kind, const row_visitor& visit) {
  flush();
  for (uint8_t i = 0; i < shard_count; ++i)
    each_row(disk_, rows_of_kind({i}, kind), visit);
}

void typed_rows::set(const key& at, frame value) {
  unwritten_bytes_ += value.size_bytes();
  unwritten_[at] = std::move(value);
  if (unwritten_.size() >= limits::rescue_batch_rows
      || unwritten_bytes_ >= limits::rescue_batch_bytes)
    flush();
}

void typed_rows::erase(const key_range& range) {
  unwritten_.erase(unwritten_.lower_bound(range.from), unwritten_.lower_bound(range.to));
  each_row(disk_, range, [this](const key& at, const frame&) { erase(at); });
}

void typed_rows::apply(const effect& change) {
  for (auto& range : change.cleared)
    erase(range);
  for (auto& x : change.rows)
    set(x.key, x.value);
}

/// The versions are times of 1970, which no node gives out. An earlier rescue may have left some.
void typed_rows::post(record::outbox order) {
  do
    order.version = ++posted_ | keys::outbox_of_time;
  while (has(keys::outbox(order.conversation, order.version)));
  put(keys::outbox(order.conversation, order.version), order);
}

void typed_rows::flush() {
  effect batch;
  for (auto& [at, value] : std::exchange(unwritten_, {}))
    batch.put(at, std::move(value));
  unwritten_bytes_ = 0;
  if (!batch.empty())
    must(disk_.write({&batch, 1}));
}

message_place typed_rows::head_of(conversation_id id) {
  auto [at, is_new] = heads_.try_emplace(id);
  if (is_new)
    at->second = last_upto(disk_, id, UINT64_MAX);
  return at->second;
}

} // namespace parley::ctl::rescue
