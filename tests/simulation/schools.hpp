#pragma once

#include "persistence/store.hpp"
#include "schema/record.hpp"
#include "tests/simulation/request_script.hpp"
#include "tests/simulation/scene.hpp"

#include <list>
#include <set>
#include <string>
#include <vector>

namespace parley::simulation {

/// A vendor's backend fills two tenants, and deletes the first while its pupils go on writing.
/// Whatever breaks:
///
/// - The deletion ends, and no row has an id, a name or a text of that tenant.
/// - The other tenant, and the vendor's support, keep all that they had.
/// - The key of the deleted room makes a new, empty one.
class schools {
public:
  /// The vendor's service and its support.
  static std::vector<record::account> accounts();

  explicit schools(server& node);

  void look_after();

  bool is_done() const noexcept {
    return script_.is_done();
  }

  /// When the deletion has ended and the outboxes are empty.
  std::string traces_in(const store& disk) const;

  /// After that: reads the other tenant, and makes the room again.
  void look_back();

  std::string broken_promises() const {
    return script_.failures();
  }

private:
  struct school {
    std::string name;
    patient_client backend;
    std::vector<std::string> users{};
    std::list<patient_client> pupils{};
    conversation_id room{};
    seq_t last = 0;
  };

  void fill(school& x);
  void plan_deletion();
  void keep_writing(patient_client& pupil);
  void note(user_id x);

  server& node_;
  patient_client vendor_;
  school gone_;
  school kept_;
  request_script script_;
  uint64_t counter_ = 10;
  std::set<std::string> ids_; ///< Of what is deleted, as keys have them.
};

} // namespace parley::simulation
