#include "persistence/rocks/rocks_live_files.hpp"

#include <rocksdb/db.h>
#include <rocksdb/file_checksum.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace parley {

namespace {

using found_files = std::vector<rocksdb::LiveFileStorageInfo>;

std::unique_ptr<rocksdb::FileChecksumGenerator> new_checksum() {
  return rocksdb::GetFileChecksumGenCrc32cFactory()->CreateFileChecksumGenerator({});
}

class pinned_files final : public live_files {
public:
  explicit pinned_files(rocksdb::DB& db) : db_(db) {
    (void)db_.DisableFileDeletions();
  }

  ~pinned_files() override {
#if ROCKSDB_MAJOR < 9
    (void)db_.EnableFileDeletions(false); // Not for others that have disabled them.
#else
    (void)db_.EnableFileDeletions();
#endif
  }

  void take(found_files&& found) {
    std::string ours = new_checksum()->Name();
    for (auto& x : found)
      files_.push_back({std::move(x.relative_filename), x.size, std::move(x.replacement_contents),
                        x.file_checksum_func_name == ours ? x.file_checksum : std::string{}});
    std::sort(files_.begin(), files_.end(), [](auto& a, auto& b) { return a.name < b.name; });
  }

private:
  rocksdb::DB& db_;
};

/// Which one it is, and how far it goes.
std::pair<uint64_t, uint64_t> manifest_in(const found_files& files) {
  for (auto& x : files)
    if (x.file_type == rocksdb::kDescriptorFile)
      return {x.file_number, x.size};
  return {};
}

} // namespace

/// RocksDB lists sorted files first and logs a little later. A log that was cut meanwhile,
/// because what it had is in a sorted file now, would leave a hole: Raft's, behind which rows
/// are written without a log of their own. So it is asked until no file came in between.
rocksdb::Status list_live_files(rocksdb::DB& db, std::unique_ptr<live_files>& out) {
  auto pinned = std::make_unique<pinned_files>(db);
  rocksdb::LiveFilesStorageInfoOptions how;
  how.include_checksum_info = true;
  how.wal_size_for_flush = std::numeric_limits<uint64_t>::max(); // Never: that is done.
  found_files found;
  found_files again;
  auto done = db.GetLiveFilesStorageInfo(how, &again);
  while (done.ok() && manifest_in(found) != manifest_in(again)) {
    found = std::move(again);
    done = db.GetLiveFilesStorageInfo(how, &again);
  }
  if (!done.ok())
    return done;
  pinned->take(std::move(found));
  out = std::move(pinned);
  return done;
}

class row_checksum::state {
public:
  std::unique_ptr<rocksdb::FileChecksumGenerator> sum = new_checksum();
};

row_checksum::row_checksum() : state_(std::make_unique<state>()) {
  // nop
}

row_checksum::~row_checksum() = default;

void row_checksum::feed(std::string_view bytes) {
  state_->sum->Update(bytes.data(), bytes.size());
}

std::string row_checksum::finish() {
  state_->sum->Finalize();
  return state_->sum->GetChecksum();
}

} // namespace parley
