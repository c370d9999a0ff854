#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/eraser.hpp"

#include <deque>

namespace parley::simulation {

/// People upload the same few files and send them, and the operator erases one after the other.
///
/// - Once all shards have banned a file, nobody can upload it.
/// - After `erased` no row or log has a message that names it, whenever that was sent.
/// - In the end only cases count as its names, so that its bytes may go.
class shared_files {
public:
  shared_files(scene& where, eraser& waiting);

  void share(device& one, const std::string& other);

  /// The newest one, and another takes its place.
  void erase();

  /// Orders again where there was no answer.
  void look_after();

  /// When everything has healed.
  std::string broken_promises(tally& counted);

private:
  struct file {
    explicit file(size_t number);

    std::string name;
    file_ref ref;
    bool erased = false;
    std::set<shard_id> unanswered{};

    bool is_banned() const noexcept {
      return erased && unanswered.empty();
    }
  };

  void order(file& x);
  std::string judge_names(const file& x, const store& disk) const;

  scene& scene_;
  eraser& eraser_;
  std::deque<file> files_;
  pace again_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
