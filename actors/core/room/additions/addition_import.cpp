#include "actors/core/room/additions/addition_import.hpp"

#include "actors/core/room/additions/scheduled_messages.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

namespace {

frame as_scheduled(conversation_id in, const origin& from, const wire::imported_message& x) {
  return wire::encode_answer(
    0, wire::message{in, 0, 0, x.time, from.user, from.name, {}, 0, x.content});
}

} // namespace

/// No event tells of these annotations, so each has the seq of the version that it describes. The
/// end of a poll takes no seq either.
void import_additions(room_state& room, room_log& log, seq_t seq, const wire::imported_message& x,
                      subject& of) {
  for (auto& one : x.annotations) {
    auto picture = one.name == wire::link_preview ? x.picture : std::string_view{};
    auto describes_edit = x.edited && (one.seq == 0 || one.seq > seq);
    of.now.annotations.push_back({std::string{one.name}, std::string{one.data},
                                  describes_edit ? seq + 1 : seq, !picture.empty(),
                                  static_cast<uint32_t>(picture.size())});
  }
  if (!x.picture.empty())
    log.rows().put(keys::picture(room.id, seq),
                   record::encode(record::picture{std::string{x.picture}}));
  if (auto poll = x.content.as_poll()) {
    of.poll = {poll->options.size(), std::max(poll->votes, 1u), poll->ends};
    of.now.tally = {std::vector<uint64_t>(of.poll.options), 0, x.poll_ended,
                    x.poll_ended ? seq : 0};
  }
  if (x.remind != 0) {
    of.now.remind_at = x.time + std::chrono::microseconds{std::chrono::seconds{x.remind}}.count();
    log.put_task({std::max(of.now.remind_at, room.now.trusted()),
                  reminder_task + seq,
                  {record::task_kind::reminder}});
  }
}

complaint check_imported_scheduled(const room_state& room,
                                   std::span<const wire::imported_message> xs) {
  constexpr std::chrono::microseconds ahead = limits::timer_ahead_max;
  size_t bytes = 0;
  for (auto& x : xs) {
    if (x.time <= 0 || x.time > room.now.trusted() + ahead.count())
      return {ec::malformed,
              "the 'time' of a scheduled message must be after 1970, and at most a year ahead"};
    bytes += as_scheduled(room.id, {}, x).size_bytes();
  }
  if (bytes > limits::imported_scheduled_bytes)
    return over(limits::imported_scheduled_bytes, "bytes in the scheduled messages of a sender");
  return ec::none;
}

void import_scheduled(room_state& room, room_log& log, const origin& from,
                      std::span<const wire::imported_message> xs, const std::vector<row>& stored) {
  for (time_us place = 0; auto& x : xs) {
    auto id =
      digest_of("imported", key{}.id(from.user).number(static_cast<uint64_t>(place)).bytes()) | 1;
    record::scheduled row{.at = x.time,
                          .due = std::max(x.time, room.now.trusted())
                                 + place++, // Keeps the order at equal times.
                          .message = std::string{as_scheduled(room.id, from, x).bytes()},
                          .role = from.role};
    log.put_task({row.due, id, {record::task_kind::scheduled, from.user}});
    auto at = keys::scheduled(room.id, from.user, id);
    if (auto before = std::ranges::find(stored, at, &parley::row::key); before != stored.end())
      row.metered = record::decode<record::scheduled>(before->value.bytes()).value_or(row).metered;
    put_scheduled_row(log, at, row);
    log.flush_if_complete();
  }
}

} // namespace parley::core
