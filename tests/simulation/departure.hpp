#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/scene.hpp"

namespace parley::simulation {

/// One user closes the account, or the operator does, while all go on with what they do.
///
/// - Its devices lose their connections, and none logs in again.
/// - No row but evidence has what the user wrote, whenever that was sent.
/// - No row has the name but cases, and blocks and contact requests that the user never heard
///   of, by people who had no chat with them.
/// - The user's lists are gone.
class departure {
public:
  explicit departure(scene& where) : scene_(where) {
    // nop
  }

  /// All devices of one user. Nothing happens if somebody has begun before.
  void begin(std::vector<device*> devices);

  bool is_of(const std::string& user) const noexcept {
    return user == user_;
  }

  /// Orders again until it is answered; afterwards the devices try to come back.
  void look_after();

  /// The account is closed, if anybody has begun, and no order is left on any disk.
  bool is_over() const;

  /// When everything has healed. `texts`: all that the user has sent.
  std::string broken_promises(const std::set<std::string>& texts, tally& counted) const;

private:
  void order();
  bool is_unheard_of(const store& disk, user_id owner, const record::contact& row) const;
  std::string traces_of_user(const store& disk) const;

  scene& scene_;
  std::vector<device*> devices_;
  std::string user_;
  bool closed_ = false;
  pace again_;
};

} // namespace parley::simulation
