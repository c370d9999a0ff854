#pragma once

#include "actors/core/jobs/job_runner.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// The job runner of a room. A step takes turns with the requests, and none is decided between its
/// read and its write.
class room_jobs final : private job_host {
public:
  room_jobs(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {}

  /// Begins a job under the name of this conversation.
  void start(job what, const outbox_confirmed& order = {}) {
    what.of = in_hex(room_.id);
    what.tenant = room_.tenant;
    runner.start(std::move(what), order);
  }

  job_runner runner{*this};

private:
  user_id owner() const override {
    return as_confirmer(room_.id);
  }

  const moment& now() const override {
    return room_.now;
  }

  uint16_t format() const override {
    return room_.rules.format;
  }

  bool is_disk_full() const override {
    return room_.rules.writes_fail;
  }

  actions& out() override {
    return *room_.out;
  }

  effect& changes() override {
    return log_.rows();
  }

  void order(record::outbox row) override {
    row.conversation = room_.id;
    row.version = log_.next_version();
    log_.put_outbox({std::move(row), {}, 0});
  }

  bool is_ready() override {
    return log_.is_settled() && !reads_.hold_up();
  }

  void read(std::vector<query> queries, bool of_other_shards, continuation then) override {
    if (of_other_shards)
      reads_.load_elsewhere(std::move(queries), std::move(then));
    else
      reads_.load(std::move(queries), std::move(then));
  }

  void begin_step(bool uses_reserve) override {
    log_.use_reserve(uses_reserve);
  }

  bool has_changes() const override {
    return !log_.is_settled();
  }

  void end_step(std::vector<outbox_confirmed> confirms) override {
    for (auto& x : confirms)
      log_.building().confirmed.push_back(x);
    log_.use_reserve(false);
  }

  room_state& room_;
  room_log& log_;
  lookups& reads_;
};

} // namespace parley::core
