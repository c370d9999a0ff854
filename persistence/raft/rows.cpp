#include "persistence/raft/rows.hpp"

#include "persistence/raft/configuration.hpp"
#include "persistence/store.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"

#include <limits>
#include <utility>

namespace parley::raft {

namespace {

constexpr index_t last_possible = std::numeric_limits<index_t>::max() - 1;

void erase_entries(effect& out, group_id group, index_t first, index_t last) {
  for (auto i = first; i <= last; ++i)
    out.erase(keys::log_entry(group, i));
}

struct add_rows {
  group_id group;
  effect& out;

  void operator()(const append_log& x) const {
    auto index = x.first;
    for (auto& entry : x.entries)
      out.put(keys::log_entry(group, index++), entry);
  }

  void operator()(const truncate_log& x) const {
    erase_entries(out, group, x.first, x.last);
  }

  void operator()(const save_state& x) const {
    out.put(keys::hard_state(group), encode(x.state));
  }

  void operator()(const save_snapshot& x) const {
    out.put(keys::snapshot(group), encode(x.mark));
    erase_entries(out, group, x.first, x.last);
  }
};

status damaged(const std::string& what) {
  return {ec::storage_failed, "the " + what + " of a Raft group is damaged"};
}

index_t index_of(std::string_view key) {
  index_t result = 0;
  for (auto x : key.substr(key.size() - sizeof result))
    result = result << 8 | static_cast<unsigned char>(x);
  return result;
}

bool decode_row(std::string_view value, stored_entry& out) {
  frame row{value};
  auto entry = decode_entry(row.bytes());
  if (!entry || !is_well_formed(*entry))
    return false;
  out = {*entry, std::move(row)};
  return true;
}

/// Those up to the mark stay on disk: a leader may have kept gigabytes of them.
status load_entries(const row_view& from, group_id group, persisted& out) {
  auto next = out.first = out.marked() + 1;
  auto done = from.scan(keys::log_entries(group, 0, out.marked()), [&](std::string_view at, auto) {
    out.first = index_of(at);
    return false;
  });
  if (!done.ok())
    return done;
  bool whole = true;
  done = from.scan(keys::log_entries(group, next, last_possible), [&](std::string_view at,
                                                                      std::string_view value) {
    whole = index_of(at) == next++ && decode_row(value, out.entries.emplace_back());
    return whole;
  });
  return whole ? done : damaged("log");
}

} // namespace

frame stored_entry::command() const {
  // Cap'n Proto aligns what it points to.
  return {{row.owner(), reinterpret_cast<const uint64_t*>(data.data())}, data.size() / frame::word};
}

effect rows_of(group_id group, const write& x) {
  effect result;
  std::visit(add_rows{group, result}, x.what);
  return result;
}

std::optional<effect> rows_of(group_id group, const committed_entry& x) {
  auto result = decode_effects(x.data);
  if (result)
    result->put(keys::applied(group), record::encode(record::counter{x.index}));
  return result;
}

void found_over_rows(group_id group, const std::vector<node_id>& voters, effect& out) {
  snapshot_mark mark{1, 1, {}, 1};
  for (auto node : voters)
    mark.configuration.push_back({node});
  out.put(keys::hard_state(group), encode(hard_state{1, {}}));
  out.put(keys::snapshot(group), encode(mark));
}

status load_group(const row_view& from, group_id group, persisted& out) {
  out = {};
  std::optional<std::string> row;
  if (auto read = read_row(from, keys::hard_state(group), row); !read.ok())
    return read;
  if (row) {
    auto state = decode_hard_state(frame{*row}.bytes());
    if (!state)
      return damaged("term");
    out.state = *state;
  }
  if (auto read = read_row(from, keys::snapshot(group), row); !read.ok())
    return read;
  if (row) {
    out.snapshot = decode_snapshot(frame{*row}.bytes());
    if (!out.snapshot)
      return damaged("snapshot mark");
  }
  if (auto read = read_row(from, keys::applied(group), row); !read.ok())
    return read;
  if (row) {
    auto applied = record::decode<record::counter>(frame{*row}.bytes());
    if (!applied)
      return damaged("applied index");
    out.applied = applied->value;
  }
  return load_entries(from, group, out);
}

bool is_cut_before(const store& disk, group_id group, index_t index) {
  if (index <= 1)
    return true;
  auto first = last_possible + 1;
  auto scanned =
    disk.scan(keys::log_entries(group, 0, last_possible), [&](std::string_view at, auto) {
      first = index_of(at);
      return false;
    });
  std::optional<std::string> marked;
  std::optional<std::string> applied;
  std::optional<std::string> replacing;
  if (!scanned.ok() || !read_row(disk, keys::snapshot(group), marked).ok()
      || !read_row(disk, keys::applied(group), applied).ok()
      || !read_row(disk, keys::replacing(group), replacing).ok() || replacing)
    return false;
  if (!marked)
    return !applied && first > last_possible;
  auto mark = decode_snapshot(frame{*marked}.bytes());
  return mark && mark->last_index + 1 >= index && first >= index;
}

bool waits_for_flush(const store& disk, group_id group, index_t index) {
  index_t applied = 0;
  auto note = [&applied](auto, std::string_view value) {
    applied = record::decode<record::counter>(value).value_or(record::counter{}).value;
    return false;
  };
  if (!disk.get(keys::applied(group), note).ok() || std::exchange(applied, 0) + 1 < index)
    return false;
  return disk.get_durable(keys::applied(group), note).ok() && applied + 1 < index;
}

status load_entry(const store& from, group_id group, index_t index, stored_entry& out) {
  bool whole = false;
  auto done = from.get(keys::log_entry(group, index), [&](auto, std::string_view value) {
    whole = decode_row(value, out);
    return false;
  });
  return whole || !done.ok() ? done : damaged("log");
}

} // namespace parley::raft
