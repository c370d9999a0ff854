#include "actors/core/files/file_replicator.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

void file_replicator_actions::answer(const asker& to, wire::server_body body) {
  parcels.push_back(
    {to.session, {{to.request, wire::encode_answer(to.request, std::move(body))}}, {}, ec::none});
}

void file_replicator_actions::give_piece(const asker& to, const wire::file_piece& x) {
  if (to.session)
    return answer(to, x);
  outcomes.push_back(
    {to.request, ec::none, {{"size", x.size}, {"offset", x.offset}, {"hex", to_hex(x.data)}}});
}

void file_replicator_actions::refuse_piece(const asker& to, ec code) {
  if (to.session)
    return answer(to, wire::make_error(code));
  outcomes.push_back({to.request, code});
}

file_replicator::file_replicator(file_store& files, const row_view& rows, file_places places,
                                 file_rules rules)
    : files_(files), rows_(rows), places_(std::move(places)), rules_(rules), hurry_(buckets),
      census_(files, rows, has_bucket()) {
  // nop
}

void file_replicator::step(file_job&& x, moment now, file_replicator_actions& out) {
  now_ = now;
  out_ = &out;
  std::visit([this](auto& y) { on(std::move(y)); }, x);
}

void file_replicator::tick(moment now, file_replicator_actions& out) {
  now_ = now;
  out_ = &out;
  if (began_at_ == never) {
    began_at_ = now.steady;
    // Else a node that restarts often would never reach the last directories.
    next_bucket_ = static_cast<unsigned>(now.wall / 1'000'000 % buckets);
  }
  if (now.steady >= look_at_) {
    look_at_ = now.steady + limits::file_tick;
    resume_mends();
    look_after_uploads();
    look_after_fetches();
    evict();
  }
  if (now.steady >= sweep_at_)
    sweep();
  sweep_banned();
  survey_bucket();
  sweep_bucket();
  update_census();
  go_on_mending();
}

// -- uploads ------------------------------------------------------------------------

/// A service has separate uploads in each tenant, as if it were another user of the same shard.
void file_replicator::on(put_piece&& x) {
  upload_key key{{x.user.high, x.user.low ^ x.from.tenant}, x.file};
  if (!x.unnamed && banned_since(x.file.hash_bytes(), shard_of(x.user))) {
    auto refusal = wire::make_error(ec::bad_file, "an operator has banned this file");
    if (auto dropped = uploads_.extract(key))
      for (auto& waiting : dropped.mapped().askers)
        out_->answer(waiting, refusal);
    files_.drop(key);
    return out_->answer(x.from, refusal);
  }
  auto only_asks = x.data.empty() && x.file.size != 0;
  if (x.kept && (has_bucket() ? only_asks : files_.has(x.file)))
    return out_->inboxes.push_back({x.user, file_held{x.from, x.file}});
  if (places_.refuses_uploads())
    return out_->answer(
      x.from, wire::make_error(
                ec::retry, "this node takes no uploads until an operator corrects its settings"));
  if (x.kept && only_asks)
    forget_damaged(key);
  if (only_asks && !uploads_.contains(key) && !files_.length(key))
    return out_->answer(x.from, wire::file_state{0, false});
  if (uploads_.size() >= limits::uploads_in_memory)
    return out_->answer(x.from, wire::make_error(ec::overloaded));
  auto& mine = open(key, shard_of(x.user));
  mine.from = {};
  mine.unnamed = x.unnamed;
  if (!mine.whole && !mine.check)
    if (auto added = add(key, mine, x.offset, x.data); !added.ok())
      return out_->answer(x.from, wire::make_error(added.code));
  if (x.unnamed ? !x.found || mine.length != x.found->size : mine.length < x.file.size)
    return out_->answer(x.from, wire::file_state{mine.length, false});
  if (x.unnamed)
    return name(key, std::move(x));
  if (mine.askers.size() >= limits::uploads_per_user) { // The oldest has probably given up.
    out_->answer(mine.askers.front(), wire::make_error(ec::retry));
    mine.askers.erase(mine.askers.begin());
  }
  mine.askers.push_back({x.from, x.user});
  go_on(key, mine);
}

/// From now on it is an upload like any other that has all of its bytes.
void file_replicator::name(const upload_key& key, put_piece&& x) {
  uploads_.erase(key);
  if (auto named = files_.rename(key, {key.user, *x.found}); !named.ok())
    return out_->answer(x.from, wire::make_error(named.code));
  if (auto same_file = uploads_.extract({key.user, *x.found}))
    open(same_file.key(), shard_of(x.user)).askers = std::move(same_file.mapped().askers);
  on(put_piece{x.from, x.user, *x.found, x.found->size, {}, {}});
}

/// The upload of a content that was put aside is the same file under another name.
void file_replicator::forget_damaged(const upload_key& key) {
  auto known = uploads_.find(key);
  if (known != uploads_.end() && !known->second.whole)
    return; // It comes again.
  uploads_.erase(key);
  files_.drop(key);
}

void file_replicator::on(copy_file&& x) {
  upload_key key{{}, x.file};
  auto& copy = open(key, shard_of(x.user));
  copy.askers.push_back({x.from, x.user});
  if (!copy.whole && files_.has(x.file)) {
    want(x.file);
    copy.whole = true;
  }
  if (has_bucket() && !files_.has(x.file))
    return download(x.file, x.home);
  if (copy.whole)
    return go_on(key, copy);
  if (copy.from || copy.check)
    return; // It is coming.
  copy.unsure = false;
  copy.others = who_may_have(x.home);
  ask_another(key, copy);
}

file_replicator::upload& file_replicator::open(const upload_key& key, shard_id shard) {
  auto [at, is_new] = uploads_.try_emplace(key);
  auto& x = at->second;
  x.used_at = now_.steady;
  if (is_new) {
    x.shard = shard;
    x.length = files_.length(key).value_or(0);
    x.whole = files_.complete(key);
    if (x.whole)
      want(key.file);
  }
  return x;
}

/// Its grace begins anew.
void file_replicator::want(const file_ref& file) {
  files_.touch(file, file_store::wall_time{std::chrono::microseconds{now_.trusted()}});
}

/// Of the data, what is next.
status file_replicator::add(const upload_key& key, upload& x, uint64_t offset,
                            std::string_view data) {
  if (!x.whole)
    x.length = files_.length(key).value_or(0); // Another upload may have taken its place.
  auto known = offset <= x.length ? x.length - offset : data.size();
  auto begins = x.length == 0 && key.file.size == 0;
  if (known >= data.size() && !begins)
    return {};
  auto fresh = data.substr(std::min<size_t>(known, data.size()));
  if (auto added = files_.append(key, x.length, fresh); !added.ok())
    return added;
  x.length += fresh.size();
  x.grown = true;
  serve_readers(key, x);
  return {};
}

/// It has all bytes: checks them, waits for copies, tells.
void file_replicator::go_on(const upload_key& key, upload& x) {
  if (!x.whole)
    return check(key, x);
  if (has_bucket())
    return put_for_askers(key, x);
  auto is_done = [&](const end_asker& to) {
    if (!has_enough(x, shard_of(to.user)))
      return false;
    out_->inboxes.push_back({to.user, file_held{to, key.file}});
    return true;
  };
  std::erase_if(x.askers, is_done);
  if (!x.askers.empty())
    want_copies(key, x);
}

/// While a replica moves, its old and its new node both hold the shard, often in one zone. So a
/// file needs a majority of the voters, as a message does.
bool file_replicator::has_enough(const upload& x, shard_id shard) const {
  auto count = std::count_if(x.holders.begin(), x.holders.end(),
                             [shard](const auto& y) { return y.first == shard; });
  auto here = places_.holds(shard) ? 1u : 0u;
  auto voters = places_.voters(shard);
  auto votes = std::ranges::count_if(
    voters, [&](node_id y) { return y == places_.self || x.holders.contains({shard, y}); });
  return static_cast<size_t>(count) + here >= places_.copies(shard)
         && (voters.empty() || votes > std::ssize(voters) / 2);
}

void file_replicator::check(const upload_key& key, upload& x) {
  if (x.check)
    return;
  x.check = files_.complete_soon(key);
  checks_.push_back(key);
}

void file_replicator::check_some(moment now, file_replicator_actions& out) {
  now_ = now;
  out_ = &out;
  if (!checks_.empty())
    check_next();
  update_census();
  census_.read_some(now.steady);
  go_on_mending();
}

void file_replicator::check_next() {
  auto key = checks_.front();
  checks_.pop_front();
  auto found = uploads_.find(key);
  if (found == uploads_.end() || !found->second.check)
    return; // The upload was dropped or replaced while it waited.
  auto& x = found->second;
  x.used_at = now_.steady;
  status result;
  if (x.check->step(result))
    checked(key, x, result);
  else
    checks_.push_back(key);
}

void file_replicator::checked(const upload_key& key, upload& x, const status& result) {
  x.check.reset();
  if (!result.ok()) {
    if (result.code == ec::storage_failed)
      out_->damaged.push_back(result.text);
    if (x.downloads)
      fail_download(key, x, result.code == ec::bad_file ? ec::file_damaged : result.code);
    refuse_askers(x, result.code);
    uploads_.erase(key);
    return;
  }
  x.whole = true;
  want(key.file);
  serve_readers(key, x);
  if (x.downloads)
    end_download(key, x);
  if (std::exchange(x.mends, false))
    out_->mended.emplace_back(key.file.hash_bytes());
  if (x.from)
    say(x.from, x.shard, file_word::held, key);
  go_on(key, x);
}

void file_replicator::refuse_askers(upload& x, ec code) {
  for (auto& to : std::exchange(x.askers, {}))
    out_->answer(to, wire::make_error(code));
}

void file_replicator::look_after_uploads() {
  for (auto at = uploads_.begin(); at != uploads_.end();) {
    auto& [key, x] = *at;
    auto waits = !x.askers.empty();
    if (x.from && !x.whole && !x.check
        && now_.steady >= x.asked_at + limits::file_ask_again_after) {
      x.unsure = true;
      if (key.user)
        x.from = {}; // Whoever has more says so again.
      else
        ask_another(key, x);
    } else if (waits && x.whole && !has_bucket()) {
      x.grown = false;
      go_on(key, x); // The voters may have changed.
    } else if (!x.unnamed && std::exchange(x.grown, false)) {
      want_copies(key, x);
    }
    auto idle = !x.check && !x.downloads && x.askers.empty()
                && now_.steady >= x.used_at + limits::upload_idle;
    if (idle && !x.whole && !places_.alone)
      census_.suspect(x.shard); // Other replicas may have completed it.
    at = idle ? uploads_.erase(at) : std::next(at);
  }
}

} // namespace parley::core
