#include "tests/simulation/eraser.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"
#include "schema/peer/raft_message.hpp"
#include "schema/rows/effect_codec.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

/// A later report writes a case's evidence again, so a new log entry may contain it.
bool has_text_outside_evidence(std::string_view at, std::string_view value,
                               const std::string& text) {
  if (static_cast<uint8_t>(at[0]) < shard_count)
    return at[1] != 'E' && has_text(value, text);
  auto entry = at[1] == 'l' ? raft::decode_entry(value) : std::nullopt;
  auto is_command = entry && entry->kind == raft::entry_kind::command;
  auto change = is_command ? decode_effects(frame{entry->data}) : std::nullopt;
  if (!change)
    return has_text(value, text);
  return std::ranges::any_of(change->rows, [&text](const row& x) {
    return x.key.bytes()[1] != 'E' && has_text(x.value.bytes(), text);
  });
}

} // namespace

std::string traces_of(const std::set<std::string>& texts, const store& disk, bool logs) {
  std::string why;
  auto end = logs ? key{}.byte(0xff).byte(0xff) : key{}.byte(shard_count);
  (void)disk.scan({key{}.byte(0), end}, [&](std::string_view at, std::string_view value) {
    auto of_shard = static_cast<uint8_t>(at[0]) < shard_count;
    for (auto& text : texts)
      if (has_text_outside_evidence(at, value, text))
        why += "'" + text + "' is in " + (of_shard ? "a row " : "a node's row ") + at[1] + "\n";
    return true;
  });
  return why;
}

void eraser::ordered(const std::vector<std::string>& texts) {
  ordered_.insert(texts.begin(), texts.end());
}

void eraser::look_after() {
  if (hidden_.size() == ordered_.size() || !again_.is_due(scene_.time()))
    return;
  counting_ = ordered_;
  count_orders(0);
}

void eraser::count_orders(unsigned empty_counts) {
  auto shards = scene_.all_shards();
  missing_ = shards.size();
  auto counted = [this, empty_counts, mine = ++count_](const outcome& x) {
    if (mine != count_ || x.code != ec::none || std::get<int64_t>(x.facts.at(0).value) != 0
        || --missing_ != 0)
      return;
    if (empty_counts == 0)
      return count_orders(1);
    purge();
  };
  for (auto shard : shards)
    scene_.order(nobody_in(shard), count_erasures{}, counted);
}

void eraser::purge() {
  hidden_ = counting_;
  scene_.purge([this, texts = hidden_](const scene::purging_node& node) {
    if (!delete_files_(texts, node))
      return false;
    searched += texts.size();
    if (auto found = traces_of(texts, node.disk, true); !found.empty())
      why_ += "after `erased`: " + found;
    return true;
  });
}

std::string eraser::broken_promises() const {
  auto why = why_ + (hidden_ == ordered_ ? "" : "an erasure never ends\n");
  scene_.look_at_disks([&](const store& disk) { why += traces_of(ordered_, disk, false); });
  return why;
}

} // namespace parley::simulation
