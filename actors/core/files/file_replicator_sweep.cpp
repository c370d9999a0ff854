#include "actors/core/files/file_replicator.hpp"

#include "schema/limits/files.hpp"
#include "schema/limits/operators.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <bit>
#include <chrono>
#include <string>

// Rows say which files this node should have; the disk, which it has. They are compared
// a 256th at a time: what is missing starts a round of the census, what nobody wants goes after
// the grace, and inboxes are told of files that no message names. A banned file has a short grace.
// The more files a part has, the longer is the pause after it, up to four rounds in a grace.
//
// A node that has just started, or gets rows anew, does not know all that is wanted. So
// what is wanted is marked so (want) at least twice in a grace, and nothing is deleted
// that was marked within one, nor before this file replicator could mark all for half of one.
// Nor is anything deleted while a shard moves whose rows are not here: this node may have had them,
// and may have the last copies of their files.

namespace parley::core {

namespace {

/// So that everything is looked at some times within a grace, and a node that does
/// nothing costs nothing.
constexpr std::chrono::microseconds fastest = std::chrono::milliseconds{20};

} // namespace

std::chrono::microseconds file_replicator::pace() const {
  if (hurry_ != 0)
    return fastest;
  return std::clamp<time>(rules_.grace / (4 * buckets), fastest, limits::file_tick);
}

void file_replicator::sweep() {
  std::map<std::string, std::pair<file_ref, shard_id>> wanted;
  uint64_t held = 0;
  auto first = static_cast<uint8_t>(next_bucket_);
  for (size_t i = 0; i < shard_count; ++i) {
    shard_id shard{static_cast<uint8_t>(i)};
    if (!places_.holds(shard))
      continue;
    held |= uint64_t{1} << i;
    auto leads = places_.leader(shard) == places_.self;
    std::vector<std::pair<user_id, record::kept_file>> unnamed;
    auto read =
      rows_.scan(keys::kept_files(shard, first), [&](std::string_view key, std::string_view value) {
        auto kept = record::decode<record::kept_file>(value);
        if (!kept)
          return true;
        if (kept->names == 0)
          unnamed.emplace_back(keys::user_at_end(key), *kept);
        else
          wanted.try_emplace(std::string{kept->file.hash_bytes()}, kept->file, shard);
        return true;
      });
    if (!read.ok())
      return; // What cannot be read is no reason to delete.
    for (auto& [user, kept] : unnamed) {
      if (!banned_since(kept.file.hash_bytes(), shard))
        wanted.try_emplace(std::string{kept.file.hash_bytes()}, kept.file, shard);
      if (leads && now_.earliest() >= kept.since + rules_.grace.count())
        out_->inboxes.push_back({user, unneeded_file{kept.file.id()}});
    }
  }
  file_store::wall_time long_ago{std::chrono::microseconds{now_.earliest()} - rules_.grace};
  auto half_ago = long_ago + rules_.grace / 2;
  auto may_delete =
    now_.steady >= began_at_ + rules_.grace / 2 && (places_.moving() & ~shard_set{held}).none();
  std::vector<std::string> unwanted;
  size_t seen = 0;
  to_move_[first] = 0;
  files_.list(first, [&](std::string_view hash, file_store::wall_time since) {
    ++seen;
    auto at = wanted.find(std::string{hash});
    if (at != wanted.end() && since < half_ago)
      want(at->second.first);
    if (at != wanted.end() && has_bucket() && move_to_bucket(at->second.first))
      ++to_move_[first];
    if (at != wanted.end())
      wanted.erase(at);
    else if (since < long_ago && may_delete)
      unwanted.emplace_back(hash);
  });
  for (auto& hash : unwanted)
    files_.remove(hash);
  seen += wanted.size();
  if (has_bucket())
    wanted.clear(); // The disk need not have them.
  for (auto& [hash, x] : wanted)
    census_.suspect(x.second);
  if (first == 0)
    files_.drop_uploads(long_ago);
  next_bucket_ = (next_bucket_ + 1) % buckets;
  hurry_ -= hurry_ != 0;
  if ((held & ~held_) != 0)
    hurry_ = buckets; // Rows came, and their files perhaps not.
  held_ = held;
  std::chrono::seconds pause{seen / limits::files_swept_per_second};
  auto fills_bucket = has_bucket() && (hurry_ != 0 || files_to_move() != 0);
  if (pause.count() != 0 && !fills_bucket) {
    hurry_ = 0;
    sweep_at_ = now_.steady + std::min<time>(pause, rules_.grace / (4 * buckets) - pace());
  }
}

/// Every shard has all bans. A directory is listed only if a ban belongs to it.
void file_replicator::sweep_banned() {
  if (held_ == 0)
    return;
  shard_id in{static_cast<uint8_t>(std::countr_zero(held_))};
  auto first = next_banned_++;
  std::set<file_id> ids;
  auto part = keys::banned_file(in, {uint64_t{first} << 56, 0});
  auto read = rows_.scan(keys::with_prefix(key::from(part.bytes().substr(0, 3))),
                         [&ids](std::string_view at, auto) {
                           ids.insert(same_bits<file_id>(keys::user_at_end(at)));
                           return true;
                         });
  if (!read.ok() || ids.empty())
    return;
  std::vector<std::string> banned;
  files_.list(first, [&](std::string_view hash, file_store::wall_time) {
    if (auto file = file_ref::of(hash, 0);
        file && ids.contains(file->id()) && is_long_banned(hash, in))
      banned.emplace_back(hash);
  });
  for (auto& hash : banned)
    (void)erase(hash, *out_); // Or at the next round.
}

std::optional<time_us> file_replicator::banned_since(std::string_view hash, shard_id in) const {
  std::optional<std::string> row;
  auto file = file_ref::of(hash, 0);
  if (!file || !read_row(rows_, keys::banned_file(in, file->id()), row).ok() || !row)
    return std::nullopt;
  return record::decode<record::counter>(*row).value_or(record::counter{}).value;
}

bool file_replicator::is_long_banned(std::string_view hash, shard_id in) const {
  auto since = banned_since(hash, in);
  return since && now_.earliest() >= *since + time{limits::banned_file_grace}.count();
}

/// Returns `unchanged` if a row of a shard on this node keeps the file.
status file_replicator::find_keeper(const file_ref& file, bool must_name) const {
  auto is_kept = false;
  for (uint8_t i = 0; i < shard_count && !is_kept; ++i) {
    if (places_.awaits({i}))
      return {ec::retry, "a shard is on its way here, and may keep the file"};
    if (!places_.holds({i}))
      continue;
    auto read = rows_.scan(keys::keepers({i}, file.id()), [&](auto, std::string_view value) {
      auto kept = record::decode<record::kept_file>(value);
      is_kept = !must_name || !kept || kept->names != 0;
      return !is_kept;
    });
    if (!read.ok())
      return read;
  }
  return is_kept ? status{ec::unchanged, "a case names it, or a user keeps it"} : status{};
}

status file_replicator::erase(std::string_view hash, file_replicator_actions& out) {
  out_ = &out;
  auto file = file_ref::of(hash, 0);
  if (!file)
    return {ec::malformed, "that is no SHA-256"};
  auto kept = find_keeper(*file, true);
  for (uint8_t i = 0; i < shard_count && (kept.ok() || kept.code == ec::unchanged); ++i)
    if (places_.holds({i}) && !banned_since(hash, {i}))
      return {ec::forbidden, "nobody has ordered that this file be erased"};
  return kept.ok() ? erase_contents(*file) : kept;
}

/// This node may have the last copy for a shard that it has just given up.
status file_replicator::erase_unkept(std::string_view hash, file_replicator_actions& out) {
  out_ = &out;
  auto file = file_ref::of(hash, 0);
  if (!file)
    return {ec::malformed, "that is no SHA-256"};
  if (auto kept = find_keeper(*file, false); !kept.ok())
    return kept;
  file_store::wall_time spared_from{time{now_.trusted()} - limits::unkept_file_spared_for};
  auto is_recent = false;
  files_.list(static_cast<uint8_t>(hash.front()),
              [&](std::string_view x, file_store::wall_time since) {
                is_recent = is_recent || (x == hash && since > spared_from);
              });
  if (is_recent || (places_.moving() & ~shards_here()).any())
    return {ec::retry, "somebody may be about to keep it"};
  return erase_contents(*file);
}

/// An upload is of no use on a node that does not have its user's shard, once it has ended.
status file_replicator::erase_uploads_of_deleted_users(file_replicator_actions& out) {
  out_ = &out;
  for (auto user : files_.uploaders()) {
    std::optional<std::string> row;
    if (auto read = read_row(rows_, keys::account(user), row); !read.ok())
      return read;
    auto account = row ? record::decode<record::account>(*row) : std::nullopt;
    auto is_own = [user](const auto& x) { return x.first.user == user; };
    auto is_in_use = std::ranges::any_of(uploads_, [&is_own](const auto& x) {
      return is_own(x) && (x.second.check || x.second.downloads || !x.second.askers.empty());
    });
    if (!user || (account && account->closed == 0) || (is_in_use && !places_.holds(shard_of(user))))
      continue;
    if (is_in_use)
      return {ec::retry, "an upload is being stored"};
    std::erase_if(uploads_, is_own);
    if (auto erased = files_.erase_uploads_of(user); !erased.ok())
      return erased;
  }
  return {};
}

status file_replicator::erase_contents(const file_ref& file) {
  auto hash = file.hash_bytes();
  auto is_it = [hash](const auto& x) { return x.first.file.hash_bytes() == hash; };
  auto is_in_use = [&is_it](const auto& x) {
    return is_it(x) && (x.second.check || x.second.downloads || !x.second.askers.empty());
  };
  if (std::ranges::any_of(uploads_, is_in_use))
    return {ec::retry, "it is being uploaded"};
  auto in_bucket = has_bucket() ? erase_in_bucket(file) : status{};
  if (!in_bucket.ok())
    return in_bucket;
  std::erase_if(uploads_, is_it);
  auto on_disk = files_.erase(hash);
  return on_disk.ok() ? in_bucket : on_disk;
}

} // namespace parley::core
