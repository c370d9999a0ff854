#include "persistence/backup/cluster/change_replay.hpp"

#include "schema/limits/shipping.hpp"
#include "schema/rows/effect_codec.hpp"

#include <deque>
#include <future>
#include <utility>

namespace parley {

namespace {

/// Calls `read` for several indexes at a time, and `use` for one after the other. Stops at the
/// first error, and leaves its index in `at`.
template <class Object>
status read_ahead(std::launch policy, size_t count,
                  const std::function<status(size_t, Object&)>& read,
                  const std::function<status(Object&)>& use, size_t& at) {
  auto fetch = [&read](size_t index) {
    std::pair<status, Object> result;
    result.first = read(index, result.second);
    return result;
  };
  std::deque<std::future<std::pair<status, Object>>> coming;
  for (at = 0; at < count; ++at, coming.pop_front()) {
    while (coming.size() < std::min(count - at, limits::shipments_read_ahead))
      coming.push_back(std::async(policy, fetch, at + coming.size()));
    auto [done, object] = coming.front().get();
    if (done.ok())
      done = use(object);
    if (!done.ok())
      return done;
  }
  return {};
}

struct read_piece {
  std::vector<effect> batch;
  uint64_t bytes = 0;
};

status read_changes(checked_objects& objects, const std::string& name, uint64_t below,
                    read_piece& out) {
  std::string bytes;
  if (auto found = objects.get(name, bytes); !found.ok())
    return found;
  out.bytes = bytes.size();
  auto piece = decode_piece(frame{bytes}.bytes());
  if (!piece)
    return objects.damaged(name);
  for (auto& entry : piece->entries) {
    auto change = decode_effects(entry);
    if (!change)
      return objects.damaged(name);
    if (beat_of(entry) < below)
      out.batch.push_back(*std::move(change));
  }
  return {};
}

} // namespace

status replay_changes(const stored_backup& from, size_t first, const change_sink& take,
                      files_in_changes& files, const restore_progress& progress) {
  auto& objects = from.target->objects();
  auto policy = objects.store().launch_policy();
  std::vector<std::pair<std::string, size_t>> pieces; // Each has the place of its shipment.
  size_t at = 0;
  auto listed = read_ahead<shipment>(
    policy, from.changes.size() - first,
    [&](size_t i, shipment& out) {
      return shipments::read(*from.target, from.changes[first + i], out);
    },
    [&](shipment& x) {
      for (auto& name : x.pieces)
        pieces.emplace_back(std::move(name), first + at);
      for (auto& [file, name] : x.files)
        files.try_emplace(file, file_in_changes{std::move(name), first + at});
      return progress(0);
    },
    at);
  if (!listed.ok())
    return from.with_way_around(first + at, listed);
  auto applied = read_ahead<read_piece>(
    policy, pieces.size(),
    [&](size_t i, read_piece& out) {
      return read_changes(objects, pieces[i].first, from.beat_of(pieces[i].second), out);
    },
    [&](read_piece& x) {
      auto taken = take(x.batch);
      return taken.ok() ? progress(x.bytes) : taken;
    },
    at);
  return applied.ok() ? applied : from.with_way_around(pieces[at].second, applied);
}

} // namespace parley
