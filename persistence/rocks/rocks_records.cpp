#include "persistence/rocks/rocks_records.hpp"

#include "persistence/rocks/rocks_checksum.hpp"

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>

#include <algorithm>
#include <bit>
#include <charconv>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <system_error>
#include <vector>

namespace parley {

namespace {

// -- the format, as RocksDB's wiki has it ("Write Ahead Log File Format") ---------------

/// A file is cut into these, and a record that does not fit into fragments.
constexpr size_t block_bytes = 32 << 10;

/// Checksum (4), length (2), kind (1).
constexpr size_t header_bytes = 7;

/// Of a batch: sequence number (8), count of rows (4).
constexpr size_t batch_bytes = 12;

enum class kind : uint8_t { whole = 1, first, middle, last, unknown = 127 };

/// As it stands in a header.
uint32_t masked(uint32_t crc) {
  return std::rotr(crc, 15) + 0xa282ead8u;
}

template <class T>
T number_at(std::string_view bytes) {
  T result = 0;
  bytes.copy(reinterpret_cast<char*>(&result), sizeof result);
  return result;
}

struct fragment {
  kind what;
  std::string_view bytes;
};

/// The fragment at the beginning of what is left of a block, if there is one.
std::optional<fragment> fragment_at(std::string_view rest) {
  if (rest.size() < header_bytes)
    return {};
  auto length = number_at<uint16_t>(rest.substr(4));
  auto what = static_cast<uint8_t>(rest[6]);
  if (what < 1 || what > 4 || rest.size() < header_bytes + length)
    return {};
  if (number_at<uint32_t>(rest) != masked(crc32c(rest.substr(6, 1 + length))))
    return {};
  return fragment{static_cast<kind>(what), rest.substr(header_bytes, length)};
}

/// No header fits behind it: only at the end of a block that is full.
bool is_trailer(std::string_view rest) {
  return rest.find_first_not_of('\0') == rest.npos && rest.size() < header_bytes;
}

/// The bytes up to the next fragment, behind one that is damaged: where its length says,
/// or another length that its checksum fits. Else up to the next block. Nothing else is
/// looked at, for users write what is in rows, and may write whole records there.
size_t step_over_damage(std::string_view rest) {
  if (rest.size() < header_bytes)
    return rest.size();
  auto begins_at = [rest](size_t at) {
    return at <= rest.size()
           && (is_trailer(rest.substr(at)) || fragment_at(rest.substr(at)).has_value());
  };
  auto by_length = header_bytes + number_at<uint16_t>(rest.substr(4));
  if (begins_at(by_length))
    return by_length;
  uint32_t crc = 0;
  for (size_t end = header_bytes; end <= rest.size(); ++end) {
    crc = crc32c(rest.substr(end - 1, 1), crc);
    if (masked(crc) == number_at<uint32_t>(rest) && begins_at(end))
      return end;
  }
  return rest.size();
}

// -- a file of records ------------------------------------------------------------------

/// Where a file is no longer what was written, and what lies behind.
class examination {
public:
  enum class of : uint8_t { batches, anything };

  explicit examination(of what = of::batches) : what_(what) {
    // nop
  }

  std::optional<uint64_t> damage; ///< The first byte that belongs to no whole record.
  bool more = false;              ///< A whole record lies behind that.
  bool any = false;               ///< There is one at all.

  void block(std::string_view bytes, uint64_t at) {
    while (!is_trailer(bytes)) {
      auto found = fragment_at(bytes);
      if (found)
        add(*found, at);
      else
        spoilt(at);
      auto step = found ? header_bytes + found->bytes.size() : step_over_damage(bytes);
      bytes.remove_prefix(step);
      at += step;
    }
  }

  void end() {
    if (open_)
      spoilt(begun_at_);
  }

private:
  void add(const fragment& x, uint64_t at) {
    auto begins = x.what == kind::whole || x.what == kind::first;
    if (begins == open_)
      spoilt(open_ ? begun_at_ : at);
    if (begins) {
      open_ = true;
      begun_at_ = at;
      head_.clear();
    }
    head_ += x.bytes.substr(0, batch_bytes - std::min(batch_bytes, head_.size()));
    if (!open_ || (x.what != kind::whole && x.what != kind::last))
      return;
    open_ = false;
    if (what_ == of::batches && is_empty_batch())
      return; // RocksDB begins a log with one.
    any = true;
    more = more || damage;
  }

  bool is_empty_batch() const {
    return head_.size() < batch_bytes
           || number_at<uint32_t>(std::string_view{head_}.substr(8)) == 0;
  }

  void spoilt(uint64_t at) {
    damage = damage.value_or(at);
    open_ = false;
  }

  of what_;
  bool open_ = false; ///< A record whose end has not come.
  uint64_t begun_at_ = 0;
  std::string head_; ///< Its first bytes.
};

rocksdb::Status examine(rocksdb::Env& env, const std::string& path, examination& out) {
  std::unique_ptr<rocksdb::SequentialFile> file;
  if (auto opened = env.NewSequentialFile(path, &file, {}); !opened.ok())
    return opened;
  std::vector<char> space(block_bytes);
  rocksdb::Slice block;
  for (uint64_t at = 0; at % block_bytes == 0; at += block.size()) {
    if (auto read = file->Read(block_bytes, &block, space.data()); !read.ok())
      return read;
    if (block.empty())
      break;
    out.block({block.data(), block.size()}, at);
  }
  out.end();
  return {};
}

rocksdb::Status damaged(const std::string& file, const examination& x) {
  return rocksdb::Status::Corruption(file + " at byte " + std::to_string(*x.damage));
}

rocksdb::Status check_manifest(rocksdb::Env& env, const std::string& path) {
  std::string name;
  if (auto read = rocksdb::ReadFileToString(&env, path + "/CURRENT", &name); !read.ok())
    return read;
  name.resize(std::min(name.size(), name.find('\n')));
  if (!name.starts_with("MANIFEST-"))
    return rocksdb::Status::Corruption("CURRENT names no manifest");
  examination found{examination::of::anything};
  auto read = examine(env, path + "/" + name, found);
  return read.ok() && found.more ? damaged(name, found) : read;
}

/// Logs before this one are over, and only were not deleted yet.
uint64_t first_log(const rocksdb::DBOptions& how, const std::string& path) {
  rocksdb::DB* opened = nullptr;
  if (!rocksdb::DB::OpenForReadOnly(rocksdb::Options{how, {}}, path, &opened).ok())
    return 0;
  std::unique_ptr<rocksdb::DB> db{opened};
  uint64_t result = 0;
  db->GetIntProperty(rocksdb::DB::Properties::kMinLogNumberToKeep, &result);
  return result;
}

/// Nothing if it is no log of RocksDB.
std::optional<uint64_t> number_of_log(std::string_view name) {
  uint64_t result = 0;
  auto end = name.data() + name.size();
  auto [rest, error] = std::from_chars(name.data(), name.data() + name.size(), result);
  auto is_log = error == std::errc{} && std::string_view{rest, end} == ".log";
  return is_log ? std::optional{result} : std::nullopt;
}

rocksdb::Status check_logs(const rocksdb::DBOptions& how, const std::string& path) {
  std::vector<std::string> names;
  if (auto read = how.env->GetChildren(path, &names); !read.ok())
    return read;
  std::map<uint64_t, std::pair<std::string, examination>> logs;
  auto folder = path + "/";
  for (auto& name : names)
    if (auto number = number_of_log(name)) {
      auto& log = logs[*number];
      log.first = name;
      if (auto read = examine(*how.env, folder + name, log.second); !read.ok())
        return read;
    }
  bool behind = false;
  for (auto i = logs.rbegin(); i != logs.rend(); ++i) {
    auto& [name, found] = i->second;
    if (found.damage && (found.more || behind) && i->first >= first_log(how, path))
      return damaged(name, found);
    behind = behind || found.any;
  }
  return {};
}

// -- what RocksDB reads -----------------------------------------------------------------

/// RocksDB reads a block at a time, and drops it at the first fragment that is damaged.
class file_of_records final : public rocksdb::FSSequentialFileOwnerWrapper {
public:
  using FSSequentialFileOwnerWrapper::FSSequentialFileOwnerWrapper;

  rocksdb::IOStatus Read(size_t size, const rocksdb::IOOptions& options, rocksdb::Slice* block,
                         char* space, rocksdb::IODebugContext* debug) override {
    auto read = target()->Read(size, options, block, space, debug);
    if (!read.ok() || size != block_bytes)
      return read;
    std::string_view rest{space, block->size()};
    while (auto whole = fragment_at(rest))
      rest.remove_prefix(header_bytes + whole->bytes.size());
    if (rest.size() >= header_bytes && static_cast<kind>(rest[6]) > kind::last)
      space[&rest[6] - space] = static_cast<char>(kind::unknown);
    return read;
  }
};

class files_of_records final : public rocksdb::FileSystemWrapper {
public:
  using FileSystemWrapper::FileSystemWrapper;

  const char* Name() const override {
    return "parley.records";
  }

  rocksdb::IOStatus NewSequentialFile(const std::string& path, const rocksdb::FileOptions& options,
                                      std::unique_ptr<rocksdb::FSSequentialFile>* out,
                                      rocksdb::IODebugContext* debug) override {
    auto opened = target()->NewSequentialFile(path, options, out, debug);
    auto name = std::string_view{path}.substr(path.rfind('/') + 1);
    if (opened.ok() && (number_of_log(name) || name.starts_with("MANIFEST-")))
      *out = std::make_unique<file_of_records>(std::move(*out));
    return opened;
  }
};

} // namespace

rocksdb::Status check_records(const rocksdb::DBOptions& how, const std::string& path) {
  auto manifest = check_manifest(*how.env, path);
  return manifest.ok() ? check_logs(how, path) : manifest;
}

std::shared_ptr<rocksdb::FileSystem>
without_recycled_records(const std::shared_ptr<rocksdb::FileSystem>& files) {
  return std::make_shared<files_of_records>(files);
}

} // namespace parley
