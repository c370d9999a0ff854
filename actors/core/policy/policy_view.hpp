#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/policy/policy_board.hpp"
#include "schema/peer/shard_read.hpp"

#include <chrono>
#include <functional>
#include <vector>

namespace parley::core {

inline complaint no_such_type(std::string_view name) {
  return {ec::malformed, "there is no room type '" + std::string{name} + "'"};
}

inline complaint tenant_was_deleted() {
  return {ec::locked, "the tenant was deleted; only PUT /v1/tenants/TENANT creates it again"};
}

inline std::string over_quota(std::string_view quota, uint64_t limit) {
  return "the tenant has reached its quota '" + std::string{quota} + "' of "
         + std::to_string(limit);
}

/// Stands for the whole app in a policy_view.
inline constexpr std::string_view app_policy_name = "app";

/// The policy of a tenant, a room type or the app, as a room or an inbox knows it. It is renewed
/// when a request needs it, so those who are idle pay nothing.
class policy_view {
public:
  using time = std::chrono::microseconds;

  /// Reads rows of another shard. The continuation gets null if that has failed.
  using reader = std::function<void(std::vector<query>,
                                    std::function<void(const std::vector<std::vector<row>>*)>)>;

  /// Returns true if the view of `name` needs no renewal. An empty name has no policy.
  bool is_fresh(std::string_view name, const policy_board* board, time now) const noexcept {
    return name == name_
           && (name.empty()
               || (now < until_ && (board == nullptr || board->changes() == changes_)));
  }

  bool is_of_none() const noexcept {
    return name_.empty();
  }

  /// Takes the policy of `name` from the board and returns true, or begins to read it. `now` must
  /// outlive the view. Without a board every view reads for itself.
  bool renew(std::string_view name, user_id owner, policy_board* board, const time& now,
             const reader& read);

  /// Returns true if the policy could never be read. After a later failure the old one holds.
  bool has_failed() const noexcept {
    return !name_.empty() && !known_;
  }

  /// Returns `retry` in that case.
  complaint failure() const;

  std::optional<wire::tenant_state> state() const noexcept {
    return known_ ? known_->state : std::nullopt;
  }

  /// Returns true if the tenant was deleted, and nobody has created it again.
  bool is_deleted() const noexcept {
    return known_ && known_->has_tombstone && !known_->state;
  }

  /// Returns why the tenant's users and bound keys are kept out now.
  complaint why_closed() const;

  wire::quotas quotas() const noexcept {
    return known_ ? known_->quotas : wire::quotas{};
  }

  bool limits_messages() const noexcept {
    return known_ && known_->messages;
  }

  /// Counts a message against that quota and returns 0, or returns how long its sender has to wait.
  time take_message(time now) const;

  const word_filter* words() const noexcept {
    return known_ ? known_->words.get() : nullptr;
  }

private:
  void read_words(policy next, user_id owner, policy_board* board, const time& now,
                  const reader& read);
  void learn(policy x, user_id owner, policy_board* board, time now);
  void give_up(time now);

  std::string name_;
  std::optional<policy> known_;
  time until_{};
  uint64_t changes_ = 0;
  bool reading_ = false;
};

} // namespace parley::core
