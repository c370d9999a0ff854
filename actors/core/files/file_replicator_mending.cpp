#include "actors/core/files/file_replicator.hpp"

#include "schema/limits/files.hpp"

#include <algorithm>
#include <utility>

// Fetches the files that the census finds missing: limits::files_mended at a time, the next when
// one ends, and no more than limits::file_mend_rate bytes in a second.

namespace parley::core {

void file_replicator::update_census() {
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto held = places_.holds({i});
    census_.hold({i}, held, places_.alone);
    if (!held || places_.alone)
      continue;
    // A replica that was stopped or cut off gets rows of new files when it finds a leader.
    if (auto leader = places_.leader({i}); std::exchange(leaders_[i], leader) != leader)
      census_.suspect({i});
  }
  census_.recount(places_.recount());
  census_.begin_due_rounds(now_.steady);
}

void file_replicator::go_on_mending() {
  for (auto at = mends_.begin(); at != mends_.end();)
    at = end_mend(*at) ? mends_.erase(at) : std::next(at);
  while (mends_.size() < limits::files_mended) {
    auto next = census_.next(now_.steady);
    if (!next)
      break;
    begin_mend(*next);
    if (!end_mend(*next))
      mends_.push_back(*next);
  }
  for (auto& x : census_.take_lost())
    out_->lost.push_back(x);
}

void file_replicator::begin_mend(const missing_file& wanted) {
  upload_key key{{}, wanted.file};
  auto& x = open(key, wanted.shard);
  if (x.is_coming())
    return;
  x.whole = false; // Its content may have been put aside since.
  x.mends = true;
  x.unsure = false;
  x.others.clear();
  for (auto node : who_may_have(wanted.shard))
    if (auto state = places_.state_of(node); state == source_state::up)
      x.others.push_back(node);
    else
      x.unsure = x.unsure || state == source_state::away;
  ask_another(key, x);
}

/// Returns false while the file is coming.
bool file_replicator::end_mend(const missing_file& wanted) {
  using result = file_census::result;
  auto at = uploads_.find({{}, wanted.file});
  auto known = at != uploads_.end();
  if (known && at->second.is_coming())
    return false;
  auto how = files_.has(wanted.file)       ? result::fetched
             : known && !at->second.unsure ? result::lost
                                           : result::failed;
  census_.ended(wanted, how, now_.steady);
  auto is_same = [&wanted](const missing_file& x) {
    return &x != &wanted && x.file == wanted.file;
  };
  if (known && at->second.askers.empty() && std::ranges::none_of(mends_, is_same)) {
    if (how == result::fetched)
      files_.drop(at->first); // Its second name, among the uploads.
    uploads_.erase(at);       // Or a fast copy would take the places of clients' uploads.
  }
  return true;
}

void file_replicator::resume_mends() {
  static_assert(limits::file_tick == std::chrono::seconds{1});
  mended_bytes_ = 0;
  for (auto& x : mends_)
    if (auto at = uploads_.find({{}, x.file}); at != uploads_.end() && at->second.paused)
      ask_for_piece(at->first, at->second);
}

} // namespace parley::core
