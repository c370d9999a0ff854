#include "actors/core/files/bucket_work.hpp"

#include "persistence/backup/node/needed_files.hpp"

#include <vector>

namespace parley::core {

void bucket_work::run(bucket_job& x) const {
  x.result = result_of(x);
}

status bucket_work::result_of(bucket_job& x) const {
  using verb = bucket_job::verb;
  if (x.what == verb::get)
    return get(x);
  auto by = own_standing();
  if (!by)
    return {ec::retry, "this node has not read the cluster's settings yet"};
  if (x.what == verb::put || x.what == verb::move)
    return put(x, *by);
  return x.what == verb::erase ? erase(x, *by) : sweep(x, *by);
}

status bucket_work::get(bucket_job& x) const {
  auto found = x.copy.empty() ? bucket.find(x.shard, x.key.file, x.copy) : status{};
  return found.ok() ? bucket.get(x.copy, x.key.file, x.part, x.data) : found;
}

status bucket_work::put(const bucket_job& x, const standing& by) const {
  auto& file = x.key.file;
  auto done = bucket.owner().admit_upload(by);
  if (done.ok() && x.what == bucket_job::verb::put)
    done = bucket.put(x.shard, file, by.self.id, x.now, parts_on_disk(files, file));
  std::vector<file_ref> needed;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    if (!x.shards[i])
      continue;
    needed_files named{{i}, file.id()};
    done = named.read_page(rows, needed);
    if (done.ok() && (!needed.empty() || !named.ended()))
      done = bucket.put_if_absent({i}, file, by.self.id, x.now, parts_on_disk(files, file));
  }
  return done;
}

/// An owner erases the copies of its guests, too. A restore that has not said what it is may be a
/// trial, and spares what is not its own.
status bucket_work::erase(bucket_job& x, const standing& by) const {
  auto rights = bucket_rights::guest;
  auto done = bucket.owner().admit(by, rights);
  auto removable = [&by, rights](uint64_t writer, time_us time) {
    if (rights == bucket_rights::guest)
      return writer == by.self.id && writer != incarnation::original;
    return !by.is_undecided() || by.inherits(writer, time);
  };
  auto some_stay = false;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
    if (x.shards[i])
      done = bucket.erase({i}, x.key.file.hash_bytes(), removable, some_stay);
  if (!done.ok())
    return done;
  x.warning = some_stay ? "the bucket keeps the objects of another incarnation: erase the file "
                          "there, or run parleyctl backup take-over and erase it again"
                        : bucket.warning_of_versions();
  return {};
}

status bucket_work::sweep(bucket_job& x, const standing& by) const {
  auto sweeps = x.what == bucket_job::verb::sweep && !is_taking_over();
  auto rights = bucket_rights::guest;
  if (auto admitted = bucket.owner().admit(by, rights); !admitted.ok())
    return admitted;
  auto removable = [&](uint64_t writer, time_us time) {
    return sweeps && rights == bucket_rights::owner && by.inherits(writer, time);
  };
  auto done = bucket.sweep(x.shard, rows, x.before, removable, x.missing);
  if (done.ok() && sweeps && rights == bucket_rights::guest)
    return {ec::conflict, "the object OWNER gives the bucket to another incarnation, so no file is"
                          " swept; if this one replaces it, run parleyctl backup take-over"};
  return done;
}

} // namespace parley::core
