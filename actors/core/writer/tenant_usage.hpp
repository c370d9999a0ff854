#pragma once

#include "actors/core/timeline/usage_rows.hpp"
#include "actors/core/writer/writer_io.hpp"
#include "schema/text/month.hpp"

#include <deque>
#include <functional>
#include <optional>
#include <string>

// Reads a tenant's usage from the leaders of all shards (core/timeline/usage_rows.hpp).

namespace parley::core {

/// Gets nothing if a shard could not be read.
using usage_taker = std::function<void(const std::optional<usage_rows::sums>&)>;

inline const complaint usage_unknown{ec::retry, "the tenant's usage cannot be read now"};

/// Reads the total, and the days from `first` on.
void read_usage(writer_io& io, uint64_t tenant, day_t first, usage_taker then);

/// Reads only as much as the total of users and files needs.
void read_account_usage(writer_io& io, uint64_t tenant, usage_taker then);

uint64_t users_in(const record::usage& x) noexcept;
uint64_t file_bytes_in(const record::usage& x) noexcept;

/// The usage of one month, as backends and operators see it.
class usage_report {
public:
  usage_report(const record::tenant& tenant, month which, day_t today, usage_rows::sums sums);
  usage_report(const usage_report&) = delete; // `shown_` points into it.
  usage_report& operator=(const usage_report&) = delete;

  const wire::usage& shown() const noexcept {
    return shown_;
  }

  facts describe() const;

private:
  std::deque<std::string> texts_;
  wire::usage shown_;
  wire::quotas quotas_;
};

} // namespace parley::core
