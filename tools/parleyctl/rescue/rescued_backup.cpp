#include "tools/parleyctl/rescue/rescued_backup.hpp"

#include "persistence/backup/cluster/shard_upload.hpp"
#include "tools/parleyctl/console.hpp"

namespace parley::ctl::rescue {

status upload_rescued(const row_view& rows, file_store& files, file_bucket* bucket,
                      backup_target& to, backup_manifest& out) {
  auto open_file = [&files, bucket](shard_id shard, const file_ref& file) {
    return bucket != nullptr ? parts_in_bucket(*bucket, shard, file) : parts_on_disk(files, file);
  };
  upload_source from{rows, open_file, [](uint64_t, uint64_t) { return status{}; }, true};
  progress_line line{"backup", [](uint64_t x) { return std::to_string(x); }};
  out.shards.resize(shard_count);
  status done;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    done = upload_shard(from, {i}, to, out.shards[i]);
    line.show(i + 1u, shard_count);
  }
  return done;
}

} // namespace parley::ctl::rescue
