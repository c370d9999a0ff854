#pragma once

#include "persistence/memory_store.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "tests/persistence/log/logged_stores.hpp"
#include "tests/support/temp_dir.hpp"

#include <memory>
#include <optional>
#include <stdexcept>

namespace parley::simulation {

/// The store of a simulated node: in memory, or the real one with its log. A flush of the real one
/// returns when it is over, because virtual time would not wait for it.
class simulated_disk final : public store {
public:
  explicit simulated_disk(bool real) {
    if (!real)
      return;
    dir_.emplace(testing::fastest_temp_path());
    open();
    must(testing::begin_log(*real_));
  }

  using store::write;

  status write(std::span<const effect> batch, space from) override {
    return rows().write(batch, from);
  }

  status write_behind(std::span<const effect> batch) override {
    return rows().write_behind(batch);
  }

  status get(const key& at, const visitor& visit) const override {
    return rows().get(at, visit);
  }

  status get_durable(const key& at, const visitor& visit) const override {
    return rows().get_durable(at, visit);
  }

  status scan(const key_range& range, const visitor& visit) const override {
    return rows().scan(range, visit);
  }

  status last(const key_range& range, const visitor& visit) const override {
    return rows().last(range, visit);
  }

  bool has_space() const override {
    return rows().has_space();
  }

  uint64_t spare_bytes() const override {
    return rows().spare_bytes();
  }

  status condition() const override {
    return rows().condition();
  }

  void flush(group_id group) const override {
    if (real_)
      must(testing::ingest_all(*real_));
    else
      memory_.flush(group);
  }

  std::unique_ptr<const row_view> snapshot() const override {
    return rows().snapshot();
  }

  /// No snapshot may be alive.
  void crash() {
    if (!real_)
      return memory_.crash();
    testing::crash(real_, dir_->path());
    open();
  }

  /// Only the store in memory can be full, or be compacted by virtual time.
  memory_store& in_memory() {
    if (real_)
      throw std::logic_error{"this life needs a store in memory"};
    return memory_;
  }

private:
  static void must(const status& done) {
    if (!done.ok())
      throw std::runtime_error{done.text};
  }

  store& rows() const {
    return real_ ? *real_ : static_cast<store&>(memory_);
  }

  /// Its segments are small, so that they are reused within a life.
  void open() {
    must(open_rocks_store(dir_->path(), {.log_bytes = 2 << 20, .reserve_bytes = 0, .cipher = {}},
                          real_));
  }

  mutable memory_store memory_;
  std::optional<testing::temp_dir> dir_;
  std::unique_ptr<store> real_;
};

} // namespace parley::simulation
