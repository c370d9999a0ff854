#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/scene.hpp"

namespace parley::simulation {

/// What an export reads beside lists and histories, which every life compares.
///
/// - It has each report of the user that was acknowledged.
/// - It has each setting as the user last made it, if no other change of it was under way.
class own_data {
public:
  void reported(const std::string& user, conversation_id in, seq_t seq);

  void change_privacy(device& one, const wire::set_privacy& what);

  /// Asks, and compares the answers with what was acknowledged before.
  void export_all(device& one);

  std::string broken_promises(tally& counted) const;

private:
  /// A request without an answer stays open.
  struct setting {
    unsigned open = 0;
    uint64_t changes = 0;
    std::optional<wire::set_privacy> made{};
  };

  struct of_user {
    std::set<std::pair<conversation_id, seq_t>> reports;
    std::map<wire::privacy_change, setting> settings;
  };

  void export_reports(device& one);
  void export_privacy(device& one);

  std::map<std::string, of_user> users_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
