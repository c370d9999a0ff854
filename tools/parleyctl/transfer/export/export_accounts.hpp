#pragma once

#include "tools/parleyctl/transfer/session_pool.hpp"

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::ctl::transfer {

/// The open accounts of a tenant, or those of no tenant. An export names no others, except that a
/// tenant's conversations may have outsiders and services of no tenant. No list of the tenant has
/// these, so each is looked up when it is first met.
class export_accounts {
public:
  /// Reads them all. Throws command_failed.
  export_accounts(session_pool& pool, bool in_tenant);

  bool in_tenant() const noexcept {
    return in_tenant_;
  }

  /// Returns id:ID or the name, as the export writes it; null if no open account has this name.
  const std::string* marked(std::string_view name) const;

  /// Returns the display name of an account that marked() knows. It may be empty.
  std::string_view display_name(std::string_view name) const;

  /// The names of the listed services.
  const std::vector<std::string>& services() const noexcept {
    return services_;
  }

  /// The `user` lines of all people, sorted by what marked() returns.
  std::vector<std::string_view> user_lines() const;

  /// The `block` lines, in the same order.
  std::vector<std::string> block_lines() const;

private:
  struct account {
    std::string marked;
    bool is_service = false;
    bool locked = false;      ///< By a backend.
    time_us locked_until = 0; ///< By an operator.
    bool confined = false;
    std::string directory{};
    std::string rights{};
    bool deactivated = false;
    bool moderator = false;
    std::string display_name{};
    std::string line{}; ///< Empty for services, and if the account was closed meanwhile.
    std::vector<std::string> blocked{};
  };

  void list(node_session& node);
  void read_people(node_session& node, const std::vector<std::string_view>& names);
  const account* find(std::string_view name) const;
  std::optional<account> look_up(std::string_view name) const;

  bool in_tenant_;
  std::map<std::string, account, std::less<>> by_name_;
  std::vector<std::string> services_;

  mutable std::mutex mutex_; ///< For the members below.
  mutable node_session for_unlisted_;
  mutable std::map<std::string, std::optional<account>, std::less<>> unlisted_;
};

} // namespace parley::ctl::transfer
