#include "actors/core/files/file_replicator.hpp"

#include "persistence/objects/file_parts.hpp"
#include "schema/codec.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/files.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

// With --files a bucket takes the place of the other nodes, and this node's disk is a cache.
//
//   upload: whole and checked --put--> bucket --> file_held --> the user's inbox
//   download: bucket --get, part by part--> upload --> pieces for clients --> checked, cached
//   sweep: a file that rows name and the cache does not know --move--> bucket --> cached
//
// Only a cached file is removed to make room, so the last copy of a file never is.

namespace parley::core {

shard_set file_replicator::shards_here() const {
  shard_set result;
  for (uint8_t i = 0; i < shard_count; ++i)
    result[i] = places_.holds({i});
  return result;
}

/// Returns false if too many jobs are under way.
bool file_replicator::begin(bucket_job x) {
  auto& open = x.is_background() ? background_jobs_ : client_jobs_;
  if (open >= limits::bucket_jobs)
    return false;
  ++open;
  x.now = now_.trusted();
  out_->bucket_jobs.push_back(std::move(x));
  return true;
}

void file_replicator::step(bucket_job&& ended, moment now, file_replicator_actions& out) {
  now_ = now;
  out_ = &out;
  --(ended.is_background() ? background_jobs_ : client_jobs_);
  switch (ended.what) {
    case bucket_job::verb::put:
      return on_put(ended);
    case bucket_job::verb::get:
      return on_got(ended);
    case bucket_job::verb::move:
      moving_.erase(ended.key.file);
      if (ended.result.ok() && !cache_.contains(ended.key.file))
        cache_.use(ended.key.file, {});
      return;
    case bucket_job::verb::erase:
      erasing_[ended.key.file] = std::move(ended);
      return;
    case bucket_job::verb::sweep:
    case bucket_job::verb::survey:
      return on_swept(ended);
  }
}

// -- uploads ------------------------------------------------------------------------

void file_replicator::put_for_askers(const upload_key& key, upload& x) {
  for (auto& to : x.askers)
    if (auto shard = shard_of(to.user); !x.putting[shard.value])
      x.putting[shard.value] = begin({.what = bucket_job::verb::put,
                                      .key = key,
                                      .shard = shard,
                                      .shards = shards_here().reset(shard.value)});
  if (x.putting.none() && !x.askers.empty())
    refuse_askers(x, ec::overloaded);
}

void file_replicator::on_put(const bucket_job& ended) {
  auto at = uploads_.find(ended.key);
  if (at == uploads_.end())
    return;
  auto& x = at->second;
  x.putting.reset(ended.shard.value);
  // The sweep may have taken the first parts of a copy that took so long.
  auto is_held = ended.result.ok() && now_.trusted() < ended.now + rules_.grace.count() / 2;
  std::erase_if(x.askers, [&](const end_asker& to) {
    if (shard_of(to.user) != ended.shard)
      return false;
    if (is_held)
      out_->inboxes.push_back({to.user, file_held{to, ended.key.file}});
    else
      out_->answer(to, wire::make_error(ec::retry, "the store for files does not take it now"));
    return true;
  });
  if (is_held)
    cache_.use(ended.key.file, now_.steady);
  if (!x.askers.empty())
    return put_for_askers(at->first, x);
  if (is_held || ended.result.code == ec::unknown_file) {
    files_.drop(ended.key); // Its second name would keep the space that an eviction frees.
    uploads_.erase(at);
  }
}

// -- downloads ----------------------------------------------------------------------

void file_replicator::download(const file_ref& file, shard_id home) {
  upload_key key{{}, file};
  auto& x = open(key, home);
  if (x.downloads)
    return serve_fetches(key, x);
  if (x.is_coming())
    return;        // It comes from another node, and the client asks again.
  x.whole = false; // It may have been evicted, or put aside.
  x.length = files_.length(key).value_or(0);
  ask_for_part(key, x, home, {});
}

void file_replicator::ask_for_part(const upload_key& key, upload& x, shard_id home,
                                   std::string copy) {
  auto part = std::min(x.length / limits::file_part_bytes, parts_of(key.file) - 1);
  x.downloads = begin({.what = bucket_job::verb::get,
                       .key = key,
                       .shard = home,
                       .part = part,
                       .copy = std::move(copy)});
  if (!x.downloads)
    fail_download(key, x, ec::overloaded);
}

void file_replicator::on_got(const bucket_job& ended) {
  auto at = uploads_.find(ended.key);
  if (at == uploads_.end())
    return;
  auto& [key, x] = *at;
  x.used_at = now_.steady;
  if (ended.result.code == ec::unknown_file && ended.copy.empty())
    return fetch_from_nodes(key, x, ended.shard);
  if (!ended.result.ok())
    return fail_download(key, x,
                         ended.result.code == ec::file_damaged ? ec::file_damaged : ec::retry);
  if (auto added = add(key, x, ended.part * limits::file_part_bytes, ended.data); !added.ok())
    return fail_download(key, x, added.code);
  x.grown = false;
  if (x.length < key.file.size) {
    serve_fetches(key, x);
    return ask_for_part(key, x, ended.shard, ended.copy);
  }
  check(key, x);
}

/// The file may be from before --files, and not have moved yet.
void file_replicator::fetch_from_nodes(const upload_key& key, upload& x, shard_id home) {
  x.downloads = false;
  if (auto& last = surveys_[home.value]; last.lost == 0)
    last.again_at = std::min(last.again_at, now_.steady + limits::bucket_surveyed_within);
  for (auto& waiting : fetches_)
    if (waiting.file == key.file && !waiting.asked)
      ask_another(waiting);
  std::erase_if(fetches_, [](const fetch& y) { return y.ended; });
  if (x.askers.empty())
    return;
  x.unsure = false;
  x.others = who_may_have(home);
  ask_another(key, x);
}

/// Gives clients the pieces that have come.
void file_replicator::serve_fetches(const upload_key& key, const upload& x) {
  for (auto& waiting : fetches_) {
    auto begin = std::min(waiting.offset, key.file.size);
    auto until = std::min<uint64_t>(
      (begin / limits::file_piece_bytes + 1) * limits::file_piece_bytes, key.file.size);
    if (waiting.file != key.file || waiting.asked || until > x.length)
      continue;
    std::string data;
    if (auto read = files_.read(key, begin, until - begin, data); read.ok())
      out_->give_piece(waiting.to, {key.file.size, waiting.offset, data});
    else
      out_->refuse_piece(waiting.to, read.code);
    waiting.ended = true;
  }
  std::erase_if(fetches_, [](const fetch& y) { return y.ended; });
}

void file_replicator::end_download(const upload_key& key, upload& x) {
  x.downloads = false;
  serve_fetches(key, x);
  files_.drop(key);
  cache_.use(key.file, now_.steady);
}

void file_replicator::fail_download(const upload_key& key, upload& x, ec code) {
  x.downloads = false;
  refuse_askers(x, code);
  for (auto& waiting : fetches_)
    if (waiting.file == key.file && !waiting.asked)
      end(waiting, code);
  std::erase_if(fetches_, [](const fetch& y) { return y.ended; });
}

// -- what should be where -----------------------------------------------------------

/// Returns true unless the bucket is known to have the file.
bool file_replicator::move_to_bucket(const file_ref& file) {
  if (cache_.contains(file))
    return false;
  if (!moving_.contains(file)
      && begin({.what = bucket_job::verb::move, .key = {{}, file}, .shards = shards_here()}))
    moving_.insert(file);
  return true;
}

uint64_t file_replicator::files_to_move() const {
  return std::accumulate(to_move_.begin(), to_move_.end(), uint64_t{0});
}

void file_replicator::evict() {
  if (!has_bucket() || files_.keeps_all())
    return;
  auto is_busy = [this](const file_ref& file) {
    return std::ranges::any_of(uploads_, [&file](const auto& x) {
      return x.first.file == file && (x.second.is_coming() || !x.second.askers.empty());
    });
  };
  for (auto& file : cache_.surplus(*rules_.cache_bytes, now_.steady - limits::file_cached_for)) {
    if (is_busy(file))
      continue;
    uploads_.erase({{}, file});
    files_.drop({{}, file});
    files_.remove(file.hash_bytes());
    cache_.forget(file);
  }
}

/// The leader of a shard sweeps it four times in a grace, or as often as its turn comes.
void file_replicator::sweep_bucket() {
  if (!has_bucket() || files_.keeps_all() || sweeping_ || now_.steady < sweep_bucket_at_)
    return;
  shard_id shard{static_cast<uint8_t>(swept_++ % shard_count)};
  sweep_bucket_at_ = now_.steady + rules_.grace / (4 * shard_count);
  if (places_.holds(shard) && places_.leader(shard) == places_.self)
    sweeping_ = begin({.what = bucket_job::verb::sweep,
                       .shard = shard,
                       .before = now_.earliest() - rules_.grace.count()});
}

void file_replicator::survey_bucket() {
  for (uint8_t i = 0; has_bucket() && i < shard_count; ++i)
    if (!places_.holds({i}))
      surveys_[i] = {};
    else if (!sweeping_ && now_.steady >= surveys_[i].again_at)
      sweeping_ = begin({.what = bucket_job::verb::survey, .shard = {i}});
}

/// A missing file that is on this disk moves to the bucket again.
void file_replicator::on_swept(const bucket_job& ended) {
  sweeping_ = false;
  auto& last = surveys_[ended.shard.value];
  std::vector<missing_file> lost;
  for (auto& file : ended.missing)
    if (files_.has(file)) {
      cache_.forget(file);
      hurry_ = buckets; // This may be its only copy.
      sweep_at_ = now_.steady;
    } else {
      lost.push_back({file, ended.shard});
    }
  if ((ended.result.ok() || !lost.empty())
      && std::exchange(last.lost, lost.size()) != lost.size()) {
    lost.resize(std::min<size_t>(lost.size(), limits::lost_files_logged));
    std::ranges::move(lost, std::back_inserter(out_->lost));
  }
  last.again_at = last.lost == 0 ? never : now_.steady + limits::lost_files_surveyed_every;
}

uint64_t file_replicator::lost_in_bucket() const {
  uint64_t sum = 0;
  for (auto& x : surveys_)
    sum += x.lost;
  return sum;
}

/// Returns `retry` until the bucket has answered. A success may have a warning as its text.
status file_replicator::erase_in_bucket(const file_ref& file) {
  if (auto at = erasing_.find(file); at != erasing_.end()) {
    if (!at->second)
      return {ec::retry, "the bucket has not answered yet"};
    auto ended = *std::move(erasing_.extract(at).mapped());
    if (!ended.result.ok())
      return {ec::storage_failed, ended.result.text};
    return {ec::none, ended.warning};
  }
  if (files_.keeps_all())
    return {ec::retry, "a backup is being made"};
  shard_set led;
  for (uint8_t i = 0; i < shard_count; ++i)
    led[i] = places_.leader({i}) == places_.self;
  if (erasing_.size() >= limits::bucket_jobs)
    std::erase_if(erasing_, [](const auto& x) { return x.second.has_value(); });
  if (begin({.what = bucket_job::verb::erase, .key = {{}, file}, .shards = led}))
    erasing_.try_emplace(file);
  return {ec::retry, "the bucket has not answered yet"};
}

} // namespace parley::core
