#pragma once

#include "schema/wire.hpp"
#include "tests/simulation/scene.hpp"
#include "tests/simulation/server.hpp"

#include <array>

namespace parley::simulation {

/// An account that wants to pass for the operator, and tries names to learn who is here.
///
/// - It gets no reserved name, and no display name that sounds official.
/// - Once it has missed too many names, no answer says whether somebody has one, in whichever
///   request it asks. Nor does the list of its reports.
///
/// Each node counts misses by itself, so a visit is judged by what it has missed on its own node.
class snoop {
public:
  static constexpr device_id own_device{1000};
  static constexpr std::string_view token = "token of the snoop";

  /// What many lives must have been about.
  static constexpr std::array tallied{"pretences", "names kept secret"};

  struct cast {
    std::string own;                  ///< Has an account, with the device and token above.
    std::vector<std::string> victims; ///< Have accounts.
    std::vector<std::string> nobodies;
  };

  /// Names whose inboxes and chats with the snoop live in these shards. Slow if they are few.
  static cast cast_in(const std::vector<shard_id>& shards, std::vector<std::string> victims);

  snoop(server& node, scene& where, cast names);

  snoop(const snoop&) = delete;

  /// Comes, unless it is here. Then it pretends, uses up its misses, tries on, and leaves.
  void visit();

  /// Leaves if some answer is lost.
  void look_after();

  bool is_here() const noexcept {
    return static_cast<bool>(session_);
  }

  std::string broken_promises(tally& counted) const;

private:
  using on_answer = std::function<void(const wire::server_body&)>;

  void go_on();
  void leave();
  void pretend(wire::client_body what, ec refusal);
  void try_names();
  void try_name(const std::string& name);
  void read_reports();
  wire::client_body request_about(std::string_view name);
  uint64_t next_nonce();
  std::chrono::microseconds kept_out_until() const;
  void ask(wire::client_body what, on_answer then);
  void receive(const parcel& x);

  server& node_;
  scene& scene_;
  cast names_;
  std::vector<shard_id> shards_;
  uint64_t nonce_ = 0;
  uint64_t nonce_of_own_room_;
  session_id session_;
  std::chrono::microseconds came_{};
  std::chrono::microseconds asked_at_{};
  unsigned waves_ = 0;
  int misses_ = 0; ///< Since it came: a node that restarts forgets them.
  uint64_t requests_ = 0;
  std::map<uint64_t, on_answer> pending_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
