#include "persistence/backup/cluster/shard_upload.hpp"

#include "persistence/backup/cluster/piece_builder.hpp"
#include "persistence/backup/cluster/stale_rows.hpp"
#include "persistence/backup/node/needed_files.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace parley {

namespace {

class shard_uploader {
public:
  shard_uploader(const upload_source& from, shard_id shard, backup_target& to, shard_backup& out,
                 shard_layout& layout)
      : from_(from), shard_(shard), to_(to), out_(out), layout_(layout),
        folder_(backup_target::folder_of(shard)) {
    // nop
  }

  status run(const shard_history& history) {
    auto done = to_.objects().store().list(folder_, stored_);
    if (done.ok())
      done = to_.objects().store().list(to_.damage_note(shard_), damaged_);
    if (done.ok())
      done = expired_.load(from_.rows, shard_);
    auto has_pieces = history.layout && !history.layout->pieces.empty();
    if (done.ok())
      done = has_pieces ? upload_changes(history) : upload_range(keys::everything(shard_));
    for (auto& x : layout_.pieces)
      index_.pieces.push_back(x.name);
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
    auto found = from_.run_check([&] {
      std::string stored;
      auto got = to_.objects().get(folder_ + name, stored);
      return got.ok() && stored != object.bytes() ? to_.objects().damaged(folder_ + name) : got;
    });
    if (!found.ok() && !is_damage_in_backup(found))
      return found;
    if (!found.ok() && name != last_damaged_)
      from_.on_damage(found.text);
    return upload(name, object.bytes(), read, !found.ok());
  }

  // -- whole pieces -------------------------------------------------------------------------

  status upload_range(const key_range& range) {
    status done;
    for (std::optional rest = range; done.ok() && rest;)
      done = upload_piece(rest);
    return done;
  }

  /// Takes the first piece from `rest`, and resets `rest` after the last one.
  status upload_piece(std::optional<key_range>& rest) {
    piece_builder piece;
    auto has_settings = false;
    auto range = *std::exchange(rest, std::nullopt);
    auto read = from_.rows.scan(range, [&](std::string_view at, std::string_view value) {
      auto is_settings = at == settings_.bytes();
      if (piece.is_complete() || has_settings || (is_settings && !piece.empty())) {
        rest = key_range{key::from(at), range.to};
        return false;
      }
      has_settings = is_settings;
      if (!expired_.contains(at, value))
        piece.add(at, value);
      return true;
    });
    if (!read.ok() || piece.empty())
      return read;
    auto object = piece.finish();
    layout_.pieces.push_back({range.from, {}, object.size_bytes(), piece.row_bytes()});
    return upload_named(object, piece.row_bytes(), layout_.pieces.back().name);
  }

  // -- deltas -------------------------------------------------------------------------------

  /// The present values of some keys. That of a deleted row is empty.
  using row_values = std::map<key, frame>;

  status upload_changes(const shard_history& history) {
    key_set changed;
    for (auto& some : history.changed)
      changed.insert(some->begin(), some->end());
    has_new_expiry_ = std::ranges::any_of(changed, keys::is_reclaimed);
    auto stale = history.layout->stale;
    stale.insert(changed.begin(), changed.end());
    auto has_too_many = stale.size() > limits::backup_tracked_keys;
    auto& pieces = history.layout->pieces;
    auto whole = keys::everything(shard_);
    status done;
    for (size_t i = 0; done.ok() && i < pieces.size(); ++i) {
      key_range range{i == 0 ? whole.from : pieces[i].from,
                      i + 1 < pieces.size() ? pieces[i + 1].from : whole.to};
      row_values values;
      done = read_values(stale, range, values);
      auto is_reusable = false;
      if (done.ok() && !(has_too_many && !values.empty()))
        done = judge(pieces[i], values, changed, is_reusable);
      if (done.ok())
        done = is_reusable ? reuse(pieces[i], values) : upload_range(range);
    }
    return done.ok() ? end_delta() : done;
  }

  status read_values(const key_set& all, const key_range& range, row_values& out) const {
    status done;
    for (auto at = all.lower_bound(range.from); done.ok() && at != all.end() && *at < range.to;
         ++at)
      done = from_.rows.get(*at, [this, &value = out[*at]](auto row_key, std::string_view bytes) {
        if (!expired_.contains(row_key, bytes))
          value = frame{bytes};
        return false;
      });
    return done;
  }

  /// Earlier backups have compared the rows that have not changed since. Drops the keys of rows
  /// that neither the piece nor the store has from `values`.
  status judge(const shard_layout::piece& x, row_values& values, const key_set& changed,
               bool& is_reusable) {
    uint64_t bytes = 0;
    for (auto& [at, value] : values)
      bytes += weight_of_row(value.size_bytes());
    if (100 * bytes > limits::backup_piece_stale_percent * x.row_bytes || !is_stored(x.name))
      return {};
    backup_piece piece;
    auto done = from_.run_check([&] { return to_.read(shard_, x.name, piece); });
    auto has_news = std::ranges::any_of(values, [&](auto& y) { return changed.contains(y.first); });
    std::vector<effect> old_rows;
    if (done.ok() && (has_news || has_new_expiry_))
      done = to_.unpack(shard_, x.name, piece, old_rows);
    if (is_damage_in_backup(done)) {
      last_damaged_ = x.name;
      from_.on_damage(done.text);
      return {};
    }
    is_reusable = done.ok() && (old_rows.empty() || compare(old_rows, values));
    return done.ok() ? from_.pace(x.bytes, 0) : done;
  }

  bool compare(const std::vector<effect>& old_rows, row_values& values) const {
    key_set in_piece;
    auto next = values.begin();
    for (auto& entry : old_rows)
      for (auto& old : entry.rows) {
        if (has_new_expiry_ && expired_.contains(old.key.bytes(), old.value.bytes()))
          return false;
        while (next != values.end() && next->first < old.key)
          ++next;
        if (next == values.end() || next->first != old.key)
          continue;
        if (!may_stay_stale(old.key, old.value.bytes(), next->second.bytes()))
          return false;
        in_piece.insert(old.key);
      }
    std::erase_if(values, [&](auto& x) { return x.second.empty() && !in_piece.contains(x.first); });
    return true;
  }

  status reuse(const shard_layout::piece& x, const row_values& values) {
    layout_.pieces.push_back(x);
    out_.bytes += x.bytes;
    status done;
    for (auto& [at, value] : values) {
      layout_.stale.insert(layout_.stale.end(), at);
      delta_.add(at.bytes(), value.bytes());
      if (done.ok() && delta_.is_complete())
        done = end_delta();
    }
    return done;
  }

  status end_delta() {
    auto piece = std::exchange(delta_, {});
    return piece.empty()
             ? status{}
             : upload_named(piece.finish(), piece.row_bytes(), index_.deltas.emplace_back());
  }

  // -- files --------------------------------------------------------------------------------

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
  shard_layout& layout_;
  std::string folder_;
  key settings_ = keys::settings(shard_); ///< Each backup changes this row, so it is a piece alone.
  std::vector<std::string> stored_;       ///< The shard's objects in the target, sorted.
  std::vector<std::string> damaged_;      ///< The notes of its damaged files, sorted.
  std::string last_damaged_;              ///< A piece whose damage is reported.
  expired_rows expired_;
  bool has_new_expiry_ = false;
  piece_builder delta_;
  shard_index index_;
};

} // namespace

status upload_shard(const upload_source& from, shard_id shard, const shard_history& history,
                    backup_target& to, shard_backup& out, shard_layout& layout) {
  out = {};
  layout = {};
  std::optional<std::string> applied;
  if (auto read = read_row(from.rows, keys::applied(shard), applied); !read.ok())
    return read;
  if (applied)
    out.position = record::decode<record::counter>(*applied).value_or(record::counter{}).value;
  return shard_uploader{from, shard, to, out, layout}.run(history);
}

status upload_shard(const upload_source& from, shard_id shard, backup_target& to,
                    shard_backup& out) {
  shard_layout unused;
  return upload_shard(from, shard, {}, to, out, unused);
}

} // namespace parley
