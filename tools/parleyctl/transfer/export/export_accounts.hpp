#pragma once

#include "tools/parleyctl/transfer/session_pool.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace parley::ctl::transfer {

/// The open accounts of a deployment. An export names no others.
class export_accounts {
public:
  /// Reads them all. Throws command_failed.
  explicit export_accounts(session_pool& pool);

  /// Returns id:ID or the name, as the export writes it; null if no open account has this name.
  const std::string* marked(std::string_view name) const;

  /// The names of the services.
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
    bool locked = false;
    bool confined = false;
    std::string directory;
    std::string line{}; ///< Empty for services, and if the account was closed meanwhile.
    std::vector<std::string> blocked{};
  };

  void list(node_session& node);
  void read_people(node_session& node, const std::vector<std::string_view>& names);

  std::map<std::string, account, std::less<>> by_name_;
  std::vector<std::string> services_;
};

} // namespace parley::ctl::transfer
