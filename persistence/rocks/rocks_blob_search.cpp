#include "persistence/rocks/rocks_blob_search.hpp"

#include <lz4.h>
#include <rocksdb/db.h>

#include <algorithm>
#include <cstring>
#include <utility>

// The format of a blob file is that of RocksDB's db/blob/blob_log_format.h:
//
//   file   = header(30) record* footer
//   record = key size(8) value size(8) expiration(8) checksums(8) key value
//
// Numbers are little-endian, and keys ascend. With LZ4 a value is its size as a varint, and a
// block.

namespace parley {

namespace {

constexpr size_t blob_header_bytes = 30;
constexpr size_t blob_compression_at = 13;
constexpr size_t blob_record_header_bytes = 32;

bool overlaps(std::span<const key_span> all, const key_span& x) {
  auto at = std::ranges::lower_bound(all, x.first, {}, &key_span::last);
  return at != all.end() && at->first <= x.last;
}

bool is_stored_as(std::string_view value, std::string_view stored, bool is_compressed) {
  if (!is_compressed)
    return stored == value;
  auto size_end = std::ranges::find_if(stored, [](unsigned char x) { return x < 0x80; });
  if (size_end == stored.end())
    return false;
  std::string_view block{size_end + 1, stored.end()};
  std::string plain(value.size(), '\0');
  auto size = LZ4_decompress_safe(block.data(), plain.data(), static_cast<int>(block.size()),
                                  static_cast<int>(plain.size()));
  return std::cmp_equal(size, value.size()) && plain == value;
}

class blob_reader {
public:
  rocksdb::Status open(rocksdb::Env& env, const rocksdb::BlobMetaData& file) {
    bytes_ = file.blob_file_size;
    auto done =
      env.NewRandomAccessFile(file.blob_file_path + "/" + file.blob_file_name, &file_, {});
    std::string header;
    if (done.ok())
      done = read(0, blob_header_bytes, header);
    is_compressed_ = done.ok() && header[blob_compression_at] != rocksdb::kNoCompression;
    return done;
  }

  /// Moves to the next record, and reads its key.
  rocksdb::Status next(std::string& key) {
    auto at = value_at_ + value_bytes_;
    if (auto done = read(at, blob_record_header_bytes, key); !done.ok())
      return done;
    uint64_t key_bytes = 0;
    std::memcpy(&key_bytes, key.data(), sizeof key_bytes);
    std::memcpy(&value_bytes_, key.data() + sizeof key_bytes, sizeof value_bytes_);
    value_at_ = at + blob_record_header_bytes + key_bytes;
    return read(at + blob_record_header_bytes, key_bytes, key);
  }

  /// Finds out whether the record has the value that the store has now.
  rocksdb::Status compare(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                          const std::string& key, bool& is_current) const {
    std::string stored;
    std::string value;
    auto done = read(value_at_, value_bytes_, stored);
    if (done.ok())
      done = db.Get({}, family, key, &value);
    is_current = done.ok() && is_stored_as(value, stored, is_compressed_);
    return done.IsNotFound() ? rocksdb::Status{} : done;
  }

private:
  rocksdb::Status read(uint64_t at, uint64_t size, std::string& out) const {
    if (at > bytes_ || size > bytes_ - at)
      return rocksdb::Status::Corruption("a record reaches beyond its blob file");
    out.resize(size);
    rocksdb::Slice got;
    auto done = file_->Read(at, size, &got, out.data());
    return done.ok() && got.size() != size ? rocksdb::Status::Corruption("a blob file is too short")
                                           : done;
  }

  std::unique_ptr<rocksdb::RandomAccessFile> file_;
  uint64_t bytes_ = 0;
  bool is_compressed_ = false;
  uint64_t value_at_ = blob_header_bytes;
  uint64_t value_bytes_ = 0;
};

struct blob_keys {
  std::vector<std::string> all;
  bool has_old_value = false;
};

rocksdb::Status read_keys(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                          const rocksdb::BlobMetaData& file, std::span<const key_span> spans,
                          blob_keys& out) {
  blob_reader reader;
  auto done = reader.open(*db.GetEnv(), file);
  for (uint64_t i = 0; done.ok() && i < file.total_blob_count; ++i) {
    auto& key = out.all.emplace_back();
    done = reader.next(key);
    auto is_current = true;
    if (done.ok() && !out.has_old_value && overlaps(spans, {key, key}))
      done = reader.compare(db, family, key, is_current);
    out.has_old_value = out.has_old_value || !is_current;
  }
  return done;
}

bool has_blob_file(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family, uint64_t number) {
  rocksdb::ColumnFamilyMetaData now;
  db.GetColumnFamilyMetaData(family, &now);
  return std::ranges::count(now.blob_files, number, &rocksdb::BlobMetaData::blob_file_number) != 0;
}

} // namespace

rocksdb::Status blob_search::find(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                  std::span<const key_span> spans, found_files& out) {
  rocksdb::ColumnFamilyMetaData all;
  db.GetColumnFamilyMetaData(family, &all);
  auto& known = known_[family->GetID()];
  auto before = std::exchange(known, {});
  for (auto& file : all.blob_files) {
    auto number = file.blob_file_number;
    auto span = known.insert(before.extract(number)).position;
    if (file.garbage_blob_count == 0 || (span != known.end() && !overlaps(spans, span->second)))
      continue;
    blob_keys keys;
    if (auto done = read_keys(db, family, file, spans, keys); !done.ok()) {
      if (has_blob_file(db, family, number))
        return done;
      continue;
    }
    known.insert_or_assign(number, key_span{keys.all.front(), keys.all.back()});
    if (keys.has_old_value)
      out.emplace(number, std::move(keys.all));
  }
  return {};
}

} // namespace parley
