#pragma once

#include "schema/wire.hpp"
#include "tests/simulation/scene.hpp"
#include "tests/simulation/simulated_node.hpp"

namespace parley::simulation {

/// An account that wants to pass for the operator, and tries names to learn who is here.
///
/// - It gets no reserved name, and no display name that sounds official.
/// - Once it has missed too many names, no answer says whether somebody has one, in whichever
///   request it asks. Nor does the list of its reports.
class snoop {
public:
  /// `victims` have accounts.
  snoop(simulated_node& node, std::vector<std::string> victims);

  snoop(const snoop&) = delete;

  /// Comes, pretends, uses up its misses, tries on, and leaves. The node runs meanwhile.
  void visit();

  std::string broken_promises(tally& counted) const;

private:
  using on_answer = std::function<void(const wire::server_body&)>;

  void come();
  void leave();
  void pretend(wire::client_body what, ec refusal);
  void try_names();
  void try_name(const std::string& name);
  void read_reports();
  wire::client_body request_about(std::string_view name);
  std::chrono::microseconds kept_out_until() const;
  void ask(wire::client_body what, on_answer then);
  bool await_answers();
  void receive(const parcel& x);

  simulated_node& node_;
  std::vector<std::string> victims_;
  session_id session_;
  std::chrono::microseconds came_{};
  int misses_ = 0; ///< Since it came: a node that restarts forgets them.
  uint64_t requests_ = 0;
  std::map<uint64_t, on_answer> pending_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
