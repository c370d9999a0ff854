#include "persistence/rocks/rocks_ingest.hpp"

#include "persistence/log/tail.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"

#include <map>
#include <memory>
#include <rocksdb/db.h>
#include <rocksdb/file_system.h>
#include <rocksdb/sst_file_writer.h>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace parley {

namespace {

thread_local bool is_ingesting = false;

class files_kept_while_ingesting final : public rocksdb::FileSystemWrapper {
public:
  using FileSystemWrapper::FileSystemWrapper;

  const char* Name() const override {
    return "parley.kept-while-ingesting";
  }

  rocksdb::IOStatus DeleteFile(const std::string& path, const rocksdb::IOOptions& options,
                               rocksdb::IODebugContext* debug) override {
    return is_ingesting ? rocksdb::IOStatus{} : target()->DeleteFile(path, options, debug);
  }
};

/// The files of one ingestion, each begun with its first row.
class ingested_files {
public:
  ingested_files(rocksdb::DB& db, const std::filesystem::path& scratch)
      : db_(db), scratch_(scratch) {
    // nop
  }

  ingested_files(const ingested_files&) = delete;
  ingested_files& operator=(const ingested_files&) = delete;

  ~ingested_files() {
    for (std::error_code ignored; auto& [family, file] : files_)
      std::filesystem::remove(path_of(family), ignored);
  }

  /// Calls `write` with the file of `family`.
  template <class Write>
  rocksdb::Status add(rocksdb::ColumnFamilyHandle* family, Write write) {
    auto& file = files_[family];
    auto opened = file ? rocksdb::Status{} : open(family, file);
    return opened.ok() ? write(*file) : opened;
  }

  rocksdb::Status ingest(uint64_t& bytes) {
    std::vector<rocksdb::IngestExternalFileArg> all;
    for (auto& [family, file] : files_) {
      rocksdb::ExternalSstFileInfo made;
      if (auto finished = file->Finish(&made); !finished.ok())
        return finished;
      bytes += made.file_size;
      auto& x = all.emplace_back();
      x.column_family = family;
      x.external_files = {path_of(family)};
      x.files_checksums = {made.file_checksum};
      x.files_checksum_func_names = {made.file_checksum_func_name};
      x.options.move_files = true;
      x.options.write_global_seqno = false; // That would change the file, and its checksum.
      x.options.verify_file_checksum = false;
    }
    is_ingesting = true;
    auto done = all.empty() ? rocksdb::Status{} : db_.IngestExternalFiles(all);
    is_ingesting = false;
    return done;
  }

private:
  std::string path_of(rocksdb::ColumnFamilyHandle* family) const {
    return scratch_ / (family->GetName() + ".sst");
  }

  /// The file is like one of a flush: it is not packed, and its writes are paced.
  rocksdb::Status open(rocksdb::ColumnFamilyHandle* family,
                       std::unique_ptr<rocksdb::SstFileWriter>& out) const {
    std::error_code error;
    if (std::filesystem::remove(path_of(family), error); error) // It may be a link to a live file.
      return rocksdb::Status::IOError(path_of(family), error.message());
    auto options = db_.GetOptions(family);
    options.compression = rocksdb::kNoCompression;
    options.compression_per_level.clear();
    out = std::make_unique<rocksdb::SstFileWriter>(rocksdb::EnvOptions{options}, options, family,
                                                   false, rocksdb::Env::IO_HIGH);
    return out->Open(path_of(family));
  }

  rocksdb::DB& db_;
  const std::filesystem::path& scratch_;
  std::map<rocksdb::ColumnFamilyHandle*, std::unique_ptr<rocksdb::SstFileWriter>> files_;
};

/// Each note has a key of its own, so a purge deletes only those that it has read.
key note_of(keys::purge_reach reach, user_id owner) {
  return keys::purge_note(reach, owner, random_number());
}

/// A replica that gets a new copy of a shard has missed purge marks, too.
std::set<key> notes_of_replaced_shards(const tail& changes) {
  std::set<key> result;
  for (auto& x : changes.cleared(tail::newest))
    for (uint8_t i = 0; i < shard_count; ++i)
      if (auto all = keys::everything(group_id{i});
          x.range.from <= all.from && all.to <= x.range.to)
        result.insert(note_of(keys::purge_reach::shard, nobody_in({i})));
  return result;
}

} // namespace

/// A cleared range hides the rows of earlier files, and none of its own file.
rocksdb::Status ingest_tail(rocksdb::DB& db, const family_chooser& family_of, const tail& changes,
                            const std::filesystem::path& scratch, uint64_t& bytes) {
  ingested_files files{db, scratch};
  rocksdb::Status done;
  for (auto& x : changes.cleared(tail::newest))
    if (done.ok() && x.range.from < x.range.to)
      done = files.add(family_of(x.range.from), [&x](rocksdb::SstFileWriter& file) {
        return file.DeleteRange(x.range.from.bytes(), x.range.to.bytes());
      });
  auto notes = notes_of_replaced_shards(changes);
  changes.for_each([&](const tail::entry& x) {
    if (keys::is_purge_mark(x.name.bytes()))
      notes.insert(note_of(keys::purge_reach::owner, keys::user_at_end(x.name.bytes())));
    else if (done.ok())
      done = files.add(family_of(x.name), [&x](rocksdb::SstFileWriter& file) {
        return x.value().empty() ? file.Delete(x.name.bytes())
                                 : file.Put(x.name.bytes(), x.value());
      });
    return done.ok();
  });
  auto one = record::encode(record::counter{1});
  for (auto& note : notes) // They are the last keys of their family.
    if (done.ok())
      done = files.add(family_of(note), [&](rocksdb::SstFileWriter& file) {
        return file.Put(note.bytes(), one.bytes());
      });
  return done.ok() ? files.ingest(bytes) : done;
}

std::shared_ptr<rocksdb::FileSystem>
keeping_ingested_files(const std::shared_ptr<rocksdb::FileSystem>& files) {
  return std::make_shared<files_kept_while_ingesting>(files);
}

} // namespace parley
