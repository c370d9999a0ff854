#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/mail/mail.hpp"

#include <deque>
#include <map>
#include <optional>

namespace parley::core {

/// The links that wait or are being fetched. Each tenant has a rate and a share of both, so its
/// slow sites leave room for the others. All that belongs to no tenant counts as one.
class preview_queue {
public:
  /// Returns false if the job is dropped.
  bool add(preview_job x, std::chrono::microseconds now);

  /// Returns the oldest job that may begin. It counts as under way until finish().
  std::optional<preview_job> start_next();

  void finish(const preview_job& x);

private:
  struct share {
    rate_limit taken;
    size_t waiting = 0;
    size_t under_way = 0;
  };

  void forget_idle_tenants(std::chrono::microseconds now);

  std::deque<preview_job> waiting_;
  std::map<std::string, share> tenants_;
  size_t under_way_ = 0;
  size_t sweep_at_ = 0;
};

} // namespace parley::core
