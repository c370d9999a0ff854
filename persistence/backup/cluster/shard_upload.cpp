#include "persistence/backup/cluster/shard_upload.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/raft.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace parley {

namespace {

/// The chance grows with the row's size, so that pieces have limits::backup_piece_bytes on average.
bool ends_piece(std::string_view key, size_t row_bytes) {
  return digest_of("piece", key) % limits::backup_piece_bytes < row_bytes;
}

class shard_uploader {
public:
  shard_uploader(const upload_source& from, shard_id shard, backup_target& to, shard_backup& out)
      : from_(from), shard_(shard), to_(to), out_(out), folder_(backup_target::folder_of(shard)) {
    // nop
  }

  status run() {
    auto done = to_.objects().store().list(folder_, stored_);
    if (done.ok())
      done = to_.objects().store().list(to_.damage_note(shard_), damaged_);
    for (std::optional rest = keys::everything(shard_); done.ok() && rest;)
      done = upload_piece(rest);
    std::vector<file_ref> page;
    for (needed_files needed{shard_}; done.ok() && !needed.ended();) {
      done = needed.read_page(from_.rows, page);
      for (auto& file : page)
        if (done.ok())
          done = upload_file(file);
    }
    return done.ok() ? upload_named(encode(index_), 0, out_.index) : done;
  }

private:
  bool is_stored(const std::string& name) const {
    return std::ranges::binary_search(stored_, folder_ + name);
  }

  status upload(const std::string& name, std::string_view bytes, uint64_t read, bool is_new) {
    if (is_new)
      if (auto put = to_.objects().put(folder_ + name, bytes); !put.ok())
        return put;
    out_.uploaded += is_new ? bytes.size() : 0;
    return from_.pace(read, is_new ? bytes.size() : 0);
  }

  status upload_named(const frame& object, uint64_t read, std::string& name) {
    name = to_.objects().name_for(sha256_of(object.bytes()));
    out_.bytes += object.size_bytes();
    if (!is_stored(name))
      return upload(name, object.bytes(), read, true);
    std::string stored;
    auto found = to_.objects().get(folder_ + name, stored);
    if (found.ok() && stored != object.bytes())
      found = to_.objects().damaged(folder_ + name);
    if (!found.ok() && found.code != ec::file_damaged && found.code != ec::forbidden
        && found.code != ec::unknown_file)
      return found;
    if (!found.ok())
      from_.on_damage(found.text);
    return upload(name, object.bytes(), read, !found.ok());
  }

  /// Takes the first piece from `rest`, and resets `rest` after the last one.
  status upload_piece(std::optional<key_range>& rest) {
    std::vector<effect> entries;
    size_t bytes = 0;
    size_t entry_bytes = 0;
    auto is_cut = false;
    auto range = *std::exchange(rest, std::nullopt);
    auto read = from_.rows.scan(range, [&](std::string_view at, std::string_view value) {
      auto is_settings = at == settings_.bytes();
      if (is_cut || (is_settings && !entries.empty())) {
        rest = key_range{key::from(at), range.to};
        return false;
      }
      auto size = weight_of_row(value.size());
      if (entries.empty() || entry_bytes + size > limits::raft_batch_bytes) {
        entries.emplace_back();
        entry_bytes = 0;
      }
      entries.back().put(key::from(at), frame{value});
      entry_bytes += size;
      bytes += size;
      is_cut = is_settings || ends_piece(at, size) || bytes >= limits::backup_piece_bytes_max;
      return true;
    });
    if (!read.ok() || entries.empty())
      return read;
    backup_piece piece;
    for (auto& x : entries)
      piece.entries.push_back(pack(encode_effects({&x, 1})));
    return upload_named(encode(piece), bytes, index_.pieces.emplace_back());
  }

  status upload_parts(const file_ref& file) {
    part_reader read;
    std::string bytes;
    status done;
    auto note = to_.damage_note(shard_, &file);
    auto is_damaged = std::ranges::binary_search(damaged_, note);
    if (is_damaged)
      from_.on_damage(to_.objects().damaged(folder_ + to_.name_of(file, 0)).text);
    for (uint64_t part = 0; done.ok() && part < parts_of(file); ++part) {
      auto name = to_.name_of(file, part);
      if (is_stored(name) && !is_damaged)
        continue;
      if (!read)
        read = from_.open_file(shard_, file);
      done = read(part, bytes);
      if (done.ok())
        done = upload(name, bytes, bytes.size(), true);
    }
    return done.ok() && is_damaged ? to_.objects().store().remove(note) : done;
  }

  status upload_file(const file_ref& file) {
    auto done = upload_parts(file);
    if (done.ok()) {
      index_.files.push_back(file);
      out_.bytes += file.size;
      ++out_.files;
    } else if (done.code == ec::unknown_file || done.code == ec::file_damaged) {
      ++out_.missing_files;
      done = from_.allow_missing_files
               ? status{}
               : status{ec::unknown_file, "the file " + to_hex(file.hash_bytes())
                                            + " is missing or damaged; if it is lost for good,"
                                              " give --allow-missing-files"};
    }
    return done;
  }

  const upload_source& from_;
  shard_id shard_;
  backup_target& to_;
  shard_backup& out_;
  std::string folder_;
  key settings_ = keys::settings(shard_); ///< Each backup changes this row, so it is a piece alone.
  std::vector<std::string> stored_;       ///< The shard's objects in the target, sorted.
  std::vector<std::string> damaged_;      ///< The notes of its damaged files, sorted.
  shard_index index_;
};

} // namespace

status upload_shard(const upload_source& from, shard_id shard, backup_target& to,
                    shard_backup& out) {
  out = {};
  std::optional<std::string> applied;
  if (auto read = read_row(from.rows, keys::applied(shard), applied); !read.ok())
    return read;
  if (applied)
    out.position = record::decode<record::counter>(*applied).value_or(record::counter{}).value;
  return shard_uploader{from, shard, to, out}.run();
}

} // namespace parley
