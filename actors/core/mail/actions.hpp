#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/telemetry/meters.hpp"
#include "actors/core/telemetry/tracer.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/limits/rich.hpp"

#include <chrono>
#include <utility>

namespace parley {

/// The time, as a step is told it. Steps never read a clock.
struct moment {
  time_us wall = 0;                   ///< Goes into records.
  std::chrono::microseconds steady{}; ///< Deadlines are counted in this.
  time_us leap = 0; ///< By so much the wall has leapt forward of late (core/base/clock_watch.hpp).

  /// While the clocks of a cluster disagree, trusted() may be ahead of the right time by so much.
  time_us postponed = 0;

  /// The wall, as far as it is believed: what ends does so by this.
  time_us trusted() const noexcept {
    return wall - leap;
  }

  /// The earliest time that it may be. What cannot be undone waits for it: deletions and tasks. Do
  /// not store it, because it may be far too early.
  time_us earliest() const noexcept {
    return trusted() - postponed;
  }

  /// Returns when to look at a timer that is due `at`. The wall clock may be set until then.
  std::chrono::microseconds look_at_timer(time_us at) const noexcept {
    std::chrono::microseconds left{std::max<time_us>(at - trusted(), 0)};
    return steady + std::min<std::chrono::microseconds>(left, limits::timer_looked_at_every);
  }

  /// Likewise for a task, which is due by earliest().
  std::chrono::microseconds look_at_task(time_us at) const noexcept {
    return moment{earliest(), steady}.look_at_timer(at);
  }
};

/// A point in steady time that is never reached.
inline constexpr auto never = std::chrono::microseconds::max();

/// What a step wants done, in this order. Actors carry it out (actors/carry.hpp),
/// and so does the simulation.
struct actions {
  std::vector<append> appends;
  std::vector<load> loads;
  std::vector<parcel> parcels;
  std::vector<tell> tells;
  std::vector<room_mail> rooms;
  std::vector<inbox_mail> inboxes;
  std::vector<relay_mail> relays;
  std::vector<hash_job> hashes;
  std::vector<file_job> files;
  std::vector<dispatcher_event> webhooks;
  std::vector<outcome> outcomes;
  std::vector<push_job> pushes;
  std::vector<preview_job> previews;
  std::vector<erasure_job> erasures;
  std::vector<record::audit> audit_lines; ///< Of stored records that no request has caused.

  // Where what a step does is counted and followed, if anybody cares.
  parley::meters* meters = nullptr;
  parley::tracer* tracer = nullptr;

  void count(counted what, uint64_t n = 1) const noexcept {
    if (meters != nullptr)
      meters->add(what, n);
  }

  void count(ec refused_for, std::string_view tenant, moment now) const {
    if (meters != nullptr)
      meters->refused(refused_for, tenant, now.steady);
  }

  /// Since `begun`, if that is known.
  void time(stage what, std::chrono::microseconds begun, std::chrono::microseconds now) const {
    if (meters != nullptr && begun.count() != 0)
      meters->took(what, now - begun);
  }

  bool traces() const noexcept {
    return tracer != nullptr && tracer->on();
  }

  /// The parcel for `to` that is being filled.
  parcel& parcel_for(session_id to) {
    if (parcels.empty() || parcels.back().to != to || parcels.back().live)
      parcels.push_back({to, {}, {}, ec::none});
    return parcels.back();
  }

  /// Answers `request`, or pushes if it is 0.
  void answer(session_id to, uint64_t request, frame bytes) {
    parcel_for(to).frames.push_back({request, std::move(bytes)});
  }

  void tell_relay(shard_id of, relay_event what) {
    auto& made = relays.emplace_back();
    made.to = of;
    made.what = std::move(what);
  }

  void push_live(session_id to, frame bytes) {
    auto& made = parcels.emplace_back(parcel{to, {}, {}, ec::none});
    made.frames.push_back({0, std::move(bytes)});
    made.live = true;
  }
};

/// Takes a shard's copy of the webhooks, if it is newer. Then the node may not know them either.
inline void take_settings_row(const std::vector<row>& found, settings_ptr& known, actions& out) {
  for (auto& x : found)
    if (take_newer(known, decode_settings(x.value.bytes())))
      out.webhooks.emplace_back(known);
}

} // namespace parley
