#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

namespace parley::ctl::rescue {

/// The kinds of things that a rescue reports. Those from `unused_replica` on are losses.
enum class finding : uint8_t {
  mended_list,
  mended_contacts,
  kept_departure,
  kept_closing,
  kept_ban,
  unused_replica,
  lost_messages,
  lost_conversation,
  lost_account,
  lost_relation,
  lost_file,
  lost_seal,
  suspended_tenant,
  lost_id_secret,
};

/// Collects what a rescue has mended or given up, by the names of users, conversations or files.
class findings {
public:
  void add(finding what, std::string name) {
    names_[what].insert(std::move(name));
  }

  bool has_losses() const {
    return names_.lower_bound(finding::unused_replica) != names_.end();
  }

  std::string text() const;
  nlohmann::json json() const;

private:
  std::map<finding, std::set<std::string>> names_;
};

} // namespace parley::ctl::rescue
