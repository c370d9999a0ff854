#pragma once

#include "tests/simulation/scene.hpp"

#include <set>
#include <utility>

namespace parley::simulation {

/// Which of the texts are on the disk, in words. Evidence may have them, and Raft's logs if `logs`
/// is false.
std::string traces_of(const std::set<std::string>& texts, const store& disk, bool logs);

/// An operator who waits until erasures are over, as actors/admin/admin_query_erasure.cpp does, and
/// then searches the disks.
///
///   ordered --no shard has an order, twice--> hidden --a node has purged--> erased there
class eraser {
public:
  /// Has a node delete the files with these names. False if it has to try again.
  using file_deleter =
    std::function<bool(const std::set<std::string>&, const scene::purging_node&)>;

  eraser(scene& where, file_deleter delete_files)
      : scene_(where), delete_files_(std::move(delete_files)) {
    // nop
  }

  /// An order to erase these was answered.
  void ordered(const std::vector<std::string>& texts);

  bool is_hidden(const std::string& text) const {
    return hidden_.contains(text);
  }

  /// Asks again, if it is time.
  void look_after();

  /// When nothing breaks any more. What came in after `erased` counts, too.
  std::string broken_promises() const;

  /// Texts that were searched for, on each disk.
  size_t searched = 0;

private:
  void count_orders(unsigned empty_counts);
  void purge();

  scene& scene_;
  file_deleter delete_files_;
  std::set<std::string> ordered_;
  std::set<std::string> counting_; ///< Ordered before the counts began that are under way.
  std::set<std::string> hidden_;
  uint64_t count_ = 0; ///< Answers to earlier ones are late.
  size_t missing_ = 0;
  pace again_;
  std::string why_;
};

} // namespace parley::simulation
