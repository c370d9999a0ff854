#pragma once

#include "schema/address.hpp"

#include <algorithm>
#include <mutex>
#include <string_view>
#include <vector>

namespace parley::ctl::transfer {

/// The nodes that were named, and those that they name. All sessions share it.
class node_list {
public:
  explicit node_list(std::vector<address> named) : all_(std::move(named)) {
    // nop
  }

  /// The node for the next connection.
  address current() const {
    std::scoped_lock lock{mutex_};
    return all_[at_];
  }

  /// Turns to the next node, unless another session has done so. Returns false if all have been
  /// tried and none was ever reached.
  bool give_up(const address& x) {
    std::scoped_lock lock{mutex_};
    if (all_[at_] == x)
      at_ = (at_ + 1) % all_.size();
    return reached_ || at_ != 0;
  }

  /// A node has answered, and names others as HOST:PORT.
  void reached(const std::vector<std::string_view>& others) {
    std::scoped_lock lock{mutex_};
    reached_ = true;
    for (auto text : others)
      if (auto other = parse_address(text); other && std::ranges::count(all_, *other) == 0)
        all_.push_back(*other);
  }

private:
  mutable std::mutex mutex_;
  std::vector<address> all_;
  size_t at_ = 0;
  bool reached_ = false;
};

} // namespace parley::ctl::transfer
