#pragma once

#include <chrono>
#include <filesystem>

namespace parley::chat {

/// A node puts a device out when it logs in a second time. So of the programs that are one
/// device, the one with the turn logs in, and the others wait for it. The turn ends with the
/// program, however that ends.
class device_turn {
public:
  /// A lock on this file, which is made if need be. Where that is impossible nobody waits.
  explicit device_turn(const std::filesystem::path& file);
  ~device_turn();

  device_turn(const device_turn&) = delete;
  device_turn& operator=(const device_turn&) = delete;

  /// Whether the turn came in time.
  [[nodiscard]] bool take(std::chrono::duration<double> patience);

  void give_up();

private:
  int fd_;
};

} // namespace parley::chat
