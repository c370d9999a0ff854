#include "actors/core/files/bucket_work.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "schema/identity.hpp"
#include "schema/webhook.hpp"

#include <optional>
#include <vector>

namespace parley::core {

void bucket_work::run(bucket_job& x) const {
  x.result = result_of(x);
}

status bucket_work::result_of(bucket_job& x) const {
  auto& file = x.key.file;
  status done;
  switch (x.what) {
    case bucket_job::verb::put:
      done = bucket.put(x.shard, file, x.now, parts_on_disk(files, file));
      return done.ok() ? move(x) : done;
    case bucket_job::verb::get:
      if (x.copy.empty())
        done = bucket.find(x.shard, file, x.copy);
      return done.ok() ? bucket.get(x.copy, file, x.part, x.data) : done;
    case bucket_job::verb::move:
      return move(x);
    case bucket_job::verb::erase:
      return erase(x);
    case bucket_job::verb::sweep:
      return sweep(x);
  }
  return done;
}

status bucket_work::move(const bucket_job& x) const {
  status done;
  std::vector<file_ref> needed;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    if (!x.shards[i])
      continue;
    needed_files named{{i}, x.key.file.id()};
    done = named.read_page(rows, needed);
    if (done.ok() && (!needed.empty() || !named.ended()))
      done = bucket.put_if_absent({i}, x.key.file, x.now, parts_on_disk(files, x.key.file));
  }
  return done;
}

status bucket_work::erase(bucket_job& x) const {
  for (uint8_t i = 0; i < shard_count; ++i)
    if (auto erased = x.shards[i] ? bucket.erase({i}, x.key.file.hash_bytes()) : status{};
        !erased.ok())
      return erased;
  x.keeps_versions = bucket.keeps_versions();
  return {};
}

status bucket_work::sweep(const bucket_job& x) const {
  auto identity = deployment();
  std::optional<std::string> row;
  if (auto read = read_row(rows, keys::webhooks(x.shard), row); !read.ok() || !identity)
    return read;
  auto settings = row ? decode_webhooks(*row) : nullptr;
  auto restored_from = settings ? settings->operations.restored_from : 0;
  auto ours = bucket.claim(to_hex(*identity) + " " + std::to_string(restored_from));
  return ours.ok() ? bucket.sweep(x.shard, rows, x.before) : ours;
}

} // namespace parley::core
