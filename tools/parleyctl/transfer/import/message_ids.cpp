#include "tools/parleyctl/transfer/import/message_ids.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace parley::ctl::transfer {

bool message_ids::add(std::string_view id, seq_range seqs) {
  slot added{user_of(id), seqs};
  if (first_.size() < in_memory)
    return first_.emplace(added.id, seqs).second;
  if (first_.contains(added.id))
    return false;
  if (2 * used_ >= slots_)
    grow();
  slot found;
  auto at = probe(added.id, found);
  if (found.seqs.first != 0)
    return false;
  table_->write(at * sizeof added, &added, sizeof added);
  ++used_;
  return true;
}

std::optional<seq_range> message_ids::find(std::string_view id) const {
  auto wanted = user_of(id);
  if (auto at = first_.find(wanted); at != first_.end())
    return at->second;
  slot found;
  if (table_)
    probe(wanted, found);
  return found.seqs.first != 0 ? std::optional{found.seqs} : std::nullopt;
}

uint64_t message_ids::probe(hash id, slot& found) const {
  for (auto at = id.low % slots_;; at = (at + 1) % slots_) {
    table_->read(at * sizeof found, &found, sizeof found);
    if (found.seqs.first == 0 || found.id == id)
      return at;
  }
}

void message_ids::grow() {
  auto old = std::exchange(table_, scratch_file{});
  auto old_slots = std::exchange(slots_, 4 * std::max<uint64_t>(slots_, in_memory));
  std::vector<slot> page(in_memory);
  for (uint64_t at = 0; at < old_slots; at += page.size()) {
    old->read(at * sizeof(slot), page.data(), page.size() * sizeof(slot));
    for (auto& one : page)
      if (slot found; one.seqs.first != 0)
        table_->write(probe(one.id, found) * sizeof one, &one, sizeof one);
  }
}

} // namespace parley::ctl::transfer
