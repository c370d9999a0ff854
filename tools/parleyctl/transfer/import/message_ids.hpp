#pragma once

#include "schema/ids.hpp"
#include "tools/parleyctl/transfer/scratch_file.hpp"

#include <map>
#include <optional>
#include <string_view>

namespace parley::ctl::transfer {

/// The seqs of a message and of its last reaction.
struct seq_range {
  seq_t first = 0;
  seq_t last = 0;
};

/// The ids that a file gives the messages of one conversation, by their hashes. Those beyond
/// `in_memory` are in a hash table in a temporary file, so a long conversation takes no more
/// memory.
class message_ids {
public:
  static constexpr size_t in_memory = 1024;

  /// Returns false if another message has the id.
  bool add(std::string_view id, seq_range seqs);

  std::optional<seq_range> find(std::string_view id) const;

private:
  using hash = user_id;

  /// It is free while `seqs.first` is 0.
  struct slot {
    hash id;
    seq_range seqs;
  };

  /// Returns the number of the slot that has the id, or of the free one that it would get.
  uint64_t probe(hash id, slot& found) const;
  void grow();

  std::map<hash, seq_range> first_;
  std::optional<scratch_file> table_;
  uint64_t slots_ = 0;
  uint64_t used_ = 0;
};

} // namespace parley::ctl::transfer
