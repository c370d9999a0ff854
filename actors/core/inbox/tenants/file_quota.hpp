#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// Checks new files of one inbox against the quota of their tenant. A stream asks with each piece,
/// so what was read holds for limits::policy_fresh_for, and checks end in the order of their calls.
class file_quota {
public:
  using taker = std::function<void(const complaint&)>;

  file_quota(inbox_state& state, inbox_io& io) : state_(state), io_(io) {}

  /// The tenant may be none.
  void check(const std::string& tenant, uint64_t bytes, taker then);

  /// The inbox has stored or released a file.
  void expire() noexcept;

private:
  struct tenant_files {
    complaint failure = ec::none;
    uint64_t quota = 0;
    uint64_t used = 0;
    std::chrono::microseconds until{};
    std::vector<std::pair<uint64_t, taker>> waiting{};
  };

  void read(const std::string& tenant);
  void learn(const std::string& tenant, complaint failure, uint64_t quota, uint64_t used);
  static complaint verdict_on(const tenant_files& x, uint64_t bytes);

  inbox_state& state_;
  inbox_io& io_;
  std::map<std::string, tenant_files> known_;
};

} // namespace parley::core
