#include "actors/core/files/file_census.hpp"

#include "schema/limits/files.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

file_census::file_census(const file_store& files, const row_view& rows, bool has_bucket)
    : files_(files), rows_(rows), has_bucket_(has_bucket) {
  // nop
}

// -- when a round begins ------------------------------------------------------------

void file_census::hold(shard_id shard, bool yes, bool alone) {
  auto& x = shards_[shard.value];
  if (x.held != yes)
    x = {.held = yes, .due = yes && !alone, .open = x.open};
}

void file_census::suspect(shard_id shard) {
  shards_[shard.value].due = true;
}

void file_census::recount(uint64_t number) {
  recount_ = std::max(recount_, number);
}

void file_census::begin_due_rounds(time now) {
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto& x = shards_[i];
    auto due = (x.due && now >= x.next_at) || x.recount_ended < recount_;
    if (x.held && due && x.current.is == phase::idle && x.open == 0) {
      x.due = false;
      x.current = {phase::counting, recount_, needed_files{{i}}};
    }
  }
}

// -- a round ------------------------------------------------------------------------

std::optional<shard_id> file_census::shard_to_read() const {
  std::optional<shard_id> listed;
  for (uint8_t i = 0; i < shard_count; ++i) {
    if (shards_[i].current.is == phase::counting)
      return shard_id{i};
    if (!listed && queue_.empty() && shards_[i].current.is == phase::listing)
      listed = shard_id{i};
  }
  return listed;
}

bool file_census::has_to_read() const {
  return shard_to_read().has_value();
}

void file_census::read_some(time now) {
  while (auto shard = shard_to_read())
    if (read_page(*shard, now))
      return;
}

/// Returns whether the page had files.
bool file_census::read_page(shard_id shard, time now) {
  auto& x = shards_[shard.value];
  auto& round = x.current;
  std::vector<file_ref> page;
  auto read = round.rows->read_page(rows_, page);
  auto had_files = !page.empty();
  std::erase_if(page, [this](const file_ref& file) { return has_bucket_ || files_.has(file); });
  if (!read.ok()) {
    ++round.failed;
    round.is = phase::fetching;
  } else if (round.is == phase::counting) {
    round.found += page.size();
    if (round.rows->ended()) {
      x.missing = round.found - std::min(round.found, x.lost);
      round.is = round.found == 0 ? phase::fetching : phase::listing;
      round.rows.emplace(shard);
    }
  } else {
    for (auto& file : page)
      queue_.push_back({file, shard});
    x.open += page.size();
    if (round.rows->ended())
      round.is = phase::fetching;
  }
  end_round_if_done(shard, now);
  return had_files;
}

/// The file may have come, or been erased, while it was in the queue.
bool file_census::is_still_missing(const missing_file& x) const {
  if (!shards_[x.shard.value].held || files_.has(x.file))
    return false;
  std::vector<file_ref> needed;
  needed_files rows{x.shard, x.file.id()};
  return !rows.read_page(rows_, needed).ok() || !needed.empty() || !rows.ended();
}

std::optional<missing_file> file_census::next(time now) {
  while (!queue_.empty()) {
    auto x = queue_.front();
    queue_.pop_front();
    if (is_still_missing(x))
      return x;
    ended(x, result::fetched, now);
  }
  return std::nullopt;
}

void file_census::ended(const missing_file& file, result how, time now) {
  auto& x = shards_[file.shard.value];
  --x.open;
  x.missing -= how == result::fetched && x.missing != 0;
  x.current.failed += how == result::failed;
  if (how == result::lost && x.current.lost++ < limits::lost_files_logged)
    x.current.some_lost.push_back(file.file);
  end_round_if_done(file.shard, now);
}

void file_census::end_round_if_done(shard_id shard, time now) {
  auto& x = shards_[shard.value];
  if (x.current.is != phase::fetching || x.open != 0)
    return;
  auto done = std::exchange(x.current, round{});
  if (done.lost != x.lost)
    for (auto& file : done.some_lost)
      lost_.push_back({file, shard});
  x.missing = done.failed;
  x.lost = done.lost;
  x.recount_ended = done.recount;
  if (done.failed == 0) {
    x.complete = true;
    x.recount_clean = done.recount;
  }
  x.due = x.due || done.found != 0 || done.failed != 0;
  x.pause = std::clamp<time>(done.failed + done.lost == 0 ? time{} : 2 * x.pause,
                             limits::file_census_pause, limits::file_census_pause_max);
  x.next_at = now + x.pause;
}

// -- what is left -------------------------------------------------------------------

file_report file_census::report() const {
  file_report all;
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto& x = shards_[i];
    all.complete[i] = x.complete;
    if (x.missing + x.lost != 0)
      all.gaps.push_back({{i}, x.missing, x.lost});
  }
  return all;
}

uint64_t file_census::lowest(uint64_t shard_state::* recount) const {
  auto number = recount_;
  for (auto& x : shards_)
    if (x.held)
      number = std::min(number, x.*recount);
  return number;
}

uint64_t file_census::recount_ended() const {
  return lowest(&shard_state::recount_ended);
}

uint64_t file_census::recount_clean() const {
  return lowest(&shard_state::recount_clean);
}

std::vector<missing_file> file_census::take_lost() {
  return std::exchange(lost_, {});
}

} // namespace parley::core
