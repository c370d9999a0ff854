#pragma once

#include "actors/core/telemetry/job_board.hpp"
#include "actors/core/telemetry/tenant_traffic.hpp"
#include "schema/error.hpp"

#include <array>
#include <atomic>
#include <bit>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace parley {

/// What is counted. Operators know it by the name in `counted_names`.
enum class counted : uint8_t {
  connections,
  logins,
  requests,
  read_bytes,
  written_bytes,
  stored,
  repeated,
  pushed,
  pushed_again,
  batches,
  appends,
  crashes,
  kinds ///< Nothing that is counted; their number.
};

/// What is timed, in the order in which a message meets it.
enum class stage : uint8_t {
  decode,  ///< What one read brought, until it is on its way to rooms.
  wait,    ///< From the read until the room, or the inbox, takes it up.
  journal, ///< From its number until the journal writes: of the oldest in a batch.
  sync,    ///< Of one batch.
  answer,  ///< From the read until the answer is written: all of the above and the way back.
  push,    ///< From durable until the inbox pushes it.
  ack,     ///< From the push until the device says that it has it.
  stages   ///< No stage; their number.
};

struct counted_name {
  std::string_view name; ///< As in Prometheus, without `parley_` and `_total`. DO NOT CHANGE.
  std::string_view help;
};

/// THE table of what is counted, by `counted`.
inline constexpr std::array<counted_name, static_cast<size_t>(counted::kinds)> counted_names{{
  {"connections_accepted", "Connections of clients that were accepted."},
  {"logins", "Logins that succeeded."},
  {"requests", "Requests of clients, acknowledgements of pushes among them."},
  {"client_read_bytes", "Bytes that clients sent, without the overhead of TLS."},
  {"client_written_bytes", "Bytes that were written to clients, before TLS."},
  {"messages_stored", "Messages and events that became durable."},
  {"messages_repeated", "Sends that were stored already and got their first answer again."},
  {"messages_pushed", "Messages that were pushed to devices."},
  {"messages_pushed_again", "Times that a device did not acknowledge in time."},
  {"journal_batches", "Batches that the journal wrote, each with one sync."},
  {"journal_appends", "Appends of rooms, inboxes and outbox relays that the journal wrote."},
  {"actor_crashes", "Rooms and inboxes that crashed, for example on a failed assertion."},
}};

inline constexpr std::array<std::string_view, static_cast<size_t>(stage::stages)> stage_names{
  "decode", "wait", "journal", "sync", "answer", "push", "ack"};

/// How long something took, over and over: four buckets to each doubling of
/// microseconds, up to two minutes.
struct durations {
  static constexpr size_t buckets = 104;

  static constexpr size_t bucket_of(uint64_t us) noexcept {
    if (us < 4)
      return us;
    auto doubling = static_cast<size_t>(std::bit_width(us)) - 1;
    auto bucket = 4 * (doubling - 1) + (us >> (doubling - 2) & 3);
    return bucket < buckets ? bucket : buckets - 1;
  }

  void add(std::chrono::microseconds time) noexcept {
    auto us = time.count() > 0 ? static_cast<uint64_t>(time.count()) : 0;
    ++counts[bucket_of(us)];
    sum_us += us;
  }

  /// In microseconds, what everything in the bucket is below.
  static constexpr uint64_t end_of(size_t bucket) noexcept {
    return bucket < 4 ? bucket + 1 : (bucket % 4 + 5) << (bucket / 4 - 1);
  }

  std::array<uint64_t, buckets> counts{};
  uint64_t sum_us = 0;

  uint64_t count() const noexcept;

  /// In microseconds, what `share` (0 to 1) of all are below; 0 if there is none.
  uint64_t percentile(double share) const noexcept;
};

/// What a node counts and times of itself. Any thread adds, in memory that it
/// shares with few others, for some nanoseconds; who reads sums up, and may see one
/// half of what somebody adds. Nothing ever goes back.
class meters {
public:
  void add(counted what, uint64_t n = 1) noexcept {
    raise(mine().counts[static_cast<size_t>(what)], n);
  }

  void refused(ec why) noexcept {
    raise(mine().refusals[static_cast<size_t>(why)], 1);
  }

  /// The same, and it is a failure of that tenant, if there is one.
  void refused(ec why, std::string_view tenant, std::chrono::microseconds now) {
    refused(why);
    if (!tenant.empty() && why != ec::unchanged)
      tenants.add(tenant, 0, 1, now);
  }

  void took(stage what, std::chrono::microseconds time) noexcept {
    auto us = time.count() > 0 ? static_cast<uint64_t>(time.count()) : 0;
    auto& to = mine().times[static_cast<size_t>(what)];
    raise(to.counts[durations::bucket_of(us)], 1);
    raise(to.sum_us, us);
  }

  uint64_t total(counted what) const noexcept;
  uint64_t total(ec refused_for) const noexcept;
  durations total(stage what) const noexcept;

  tenant_traffic tenants;
  core::job_board jobs;

private:
  using number = std::atomic<uint64_t>;

  struct times {
    std::array<number, durations::buckets> counts{};
    number sum_us = 0;
  };

  struct alignas(64) lane {
    std::array<number, static_cast<size_t>(counted::kinds)> counts{};
    std::array<number, static_cast<size_t>(ec::ec_count)> refusals{};
    std::array<meters::times, static_cast<size_t>(stage::stages)> times{};
  };

  static void raise(number& x, uint64_t by) noexcept {
    x.fetch_add(by, std::memory_order_relaxed);
  }

  lane& mine() noexcept {
    static std::atomic<size_t> threads{0};
    thread_local const size_t own = threads.fetch_add(1, std::memory_order_relaxed);
    return lanes_[own % lanes_.size()];
  }

  template <class Read>
  uint64_t sum(Read read) const noexcept;

  std::array<lane, 8> lanes_;
};

} // namespace parley
