#include "node/backup/backup_rounds.hpp"

#include "persistence/objects/pause.hpp"
#include "schema/limits/disk.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <utility>

namespace parley {

namespace {

class backup_attempt {
public:
  backup_attempt(const backup_rounds& with, admin::backup_step order)
      : with_(with), order_(std::move(order)) {
    // nop
  }

  status run(taken_backup& out) {
    auto done = prepare(out.manifest);
    if (done.ok())
      done = hold(out);
    if (done.ok())
      done = copy(out.manifest);
    parts unused;
    if (!nodes_.empty())
      (void)ask(verb::drop, unused); // A node that misses it drops its share by itself.
    return done;
  }

private:
  using verb = admin::backup_step::verb;
  using parts = node_parts;

  status ask(verb what, parts& out) {
    order_.what = what;
    return ask_round(with_.ask, nodes_, order_, clock_, out);
  }

  status prepare(backup_manifest& out) {
    parts led;
    auto done = ask(verb::prepare, led);
    for (auto& [node, part] : led) {
      nodes_.push_back(node);
      out.after = std::max(out.after, part.after);
    }
    return done.ok() ? check_cover(led, "has no leader that answers") : done;
  }

  status hold(taken_backup& out) {
    parts held;
    parts confirmed;
    out.manifest.time = clock_.now();
    auto began = std::chrono::steady_clock::now();
    auto done = ask(verb::hold, held);
    out.held = std::chrono::duration_cast<std::chrono::microseconds>(
      std::chrono::steady_clock::now() - began);
    auto released = ask(verb::release, confirmed);
    if (!done.ok() || !released.ok())
      return done.ok() ? released : done;
    if (auto whole = check_cover(held, "changed its leader"); !whole.ok())
      return whole;
    for (auto& [node, part] : confirmed) {
      part.shards &= held[node].shards;
      out.manifest.until = std::max(out.manifest.until, held[node].time);
      out.manifest.beat = std::max(out.manifest.beat, held[node].beat);
    }
    return check_cover(confirmed, "did not hold until all others did");
  }

  status copy(backup_manifest& out) {
    parts all;
    for (auto ended = false; !ended;) {
      if (!pause_for(all.empty() ? std::chrono::milliseconds{} : limits::backup_looks_every,
                     with_.stop))
        return {ec::stopping, "the job was cancelled"};
      if (auto asked = ask(verb::copy, all); !asked.ok())
        return asked;
      uint64_t read = 0;
      uint64_t uploaded = 0;
      for (auto& [node, part] : all) {
        read += part.read;
        uploaded += part.uploaded;
      }
      with_.show(read, uploaded);
      ended = std::ranges::all_of(all, [](auto& x) { return x.second.ended; });
    }
    out.shards.resize(shard_count);
    for (auto& [node, part] : all)
      for (size_t i = 0; i < std::min(part.results.size(), shard_count); ++i)
        if (part.shards[i])
          out.shards[i] = part.results[i];
    return check_cover(all, "was not uploaded");
  }

  const backup_rounds& with_;
  admin::backup_step order_;
  median_clock clock_;
  std::vector<node_id> nodes_; ///< Those that are prepared.
};

} // namespace

status take_backup(const backup_rounds& with, admin::backup_step order, taken_backup& out) {
  out = {};
  return backup_attempt{with, std::move(order)}.run(out);
}

} // namespace parley
