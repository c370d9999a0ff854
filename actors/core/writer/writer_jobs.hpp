#pragma once

#include "actors/core/jobs/job_runner.hpp"
#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// The job runner of an inbox or a keeper. Its jobs run beside the requests.
class writer_jobs final : private job_host {
public:
  writer_jobs(writer_state& state, writer_io& io) : state_(state), io_(io) {}

  /// Takes all steps that are possible now. Call it after each event.
  void go_on();

  /// Calls `then` once the current step's changes are durable.
  void when_durable(std::function<void()> then) {
    when_durable_.push_back(std::move(then));
  }

  job_runner runner{*this};

private:
  user_id owner() const override {
    return state_.id;
  }

  const moment& now() const override {
    return state_.now;
  }

  uint16_t format() const override {
    return state_.format;
  }

  bool is_disk_full() const override {
    return state_.writes_fail;
  }

  actions& out() override {
    return *state_.out;
  }

  effect& changes() override {
    return changes_;
  }

  bool has_changes() const override {
    return !changes_.empty();
  }

  void order(record::outbox row) override;
  bool is_ready() override;
  void read(std::vector<query> queries, bool of_other_shards, continuation then) override;
  void begin_step(bool uses_reserve) override;
  void end_step(std::vector<outbox_confirmed> confirms) override;

  writer_state& state_;
  writer_io& io_;
  effect changes_;
  std::vector<std::function<void()>> when_durable_;
  std::optional<writer_io::reserve_scope> reserve_;
  uint64_t awaited_ = 0; ///< The append that the next step waits for; 0: it is not chosen yet.
};

} // namespace parley::core
