#include "actors/storage/purger.hpp"

#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "persistence/backup/node/backup_places.hpp"
#include "persistence/backup/node/backup_record.hpp"
#include "persistence/raft/rows.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <utility>

namespace parley {

void purger_state::ask(const peer_message& x) {
  auto asked = admin::decode_request(x.what.bytes);
  auto what = asked ? std::get_if<admin::ask_erasure>(&asked->body) : nullptr;
  if (what == nullptr)
    return;
  auto is_same = [what](const purge& y) {
    return y.what.purge == what->purge && y.what.file == what->file;
  };
  if (auto known = std::ranges::find_if(ended_, is_same); known != ended_.end()) {
    known->ticket = asked->number;
    return answer(*known);
  }
  if (auto known = std::ranges::find_if(waiting_, is_same); known != waiting_.end()) {
    known->ticket = asked->number;
  } else if (waiting_.size() < limits::purges) {
    waiting_.push_back(
      {.what = *what, .ticket = asked->number, .has_banned_file = !what->file.empty()});
    if (waiting_.size() == 1)
      take_next();
  }
}

void purger_state::take_next() {
  began_at_ = now_of(self).steady;
  running_ = waiting_.size();
  files_done_ = 0;
  stage_ = dir->replicas.empty() ? stage::deleting_uploads : stage::asking_leaders;
  self->send(self, tick{});
}

void purger_state::go_on() {
  switch (stage_) {
    case stage::asking_leaders:
      return ask_leaders();
    case stage::cutting_logs:
      return cut_logs();
    case stage::deleting_uploads:
      return self->send(dir->file_replicator, command{0, erase_file{{}, true}});
    case stage::deleting_file:
      return delete_file();
    case stage::rewriting:
      return rewrite();
  }
}

void purger_state::look_again() {
  self->delayed_send(self, limits::erasure_poll, tick{});
}

// -- Raft's logs --------------------------------------------------------------------------

void purger_state::ask_leaders() {
  load applied{map_group, 0, {}, true};
  for (uint8_t i = 0; i < shard_count; ++i)
    applied.queries.push_back({keys::with_prefix(keys::applied(group_id{i}))});
  detail::send_home(self, dir->fetcher, std::move(applied));
}

/// The last entry goes too: it may set a row twice, first with the erased text and then without.
void purger_state::add(const rows& applied) {
  if (applied.token == erasure_rounds::load_token)
    return rounds.take(*dir, applied);
  if (applied.code != ec::none)
    return look_again();
  for (size_t i = 0; i < shard_count; ++i)
    for (auto& row : applied.results[i])
      if (auto last = record::decode<record::counter>(row.value.bytes()))
        dir->groups[i].purged_before = last->value + 1;
  stage_ = stage::cutting_logs;
  look_again();
}

void purger_state::cut_logs() {
  auto all = true;
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto index = dir->groups[i].purged_before.load();
    if (raft::is_cut_before(*disk, group_id{i}, index))
      continue;
    all = false;
    if (raft::waits_for_flush(*disk, group_id{i}, index))
      disk->flush(group_id{i});
  }
  if (all)
    stage_ = stage::deleting_uploads;
  look_again();
}

// -- files --------------------------------------------------------------------------------

void purger_state::delete_file() {
  for (; files_done_ < running_; ++files_done_) {
    auto& x = waiting_[files_done_];
    if (x.has_banned_file)
      return self->send(dir->file_replicator, command{0, erase_file{x.what.file}});
    if (!x.what.unkept.empty())
      return self->send(dir->file_replicator, command{0, erase_file{x.what.unkept.back(), true}});
  }
  stage_ = stage::rewriting;
  rewriting_ = begin_purge(*disk);
  rewrite();
}

void purger_state::add(const outcome& of_file) {
  if (of_file.code == ec::retry)
    return look_again();
  if (stage_ == stage::deleting_uploads) {
    if (of_file.code != ec::none)
      return end({of_file.code, std::get<std::string>(of_file.facts.front().value)});
    stage_ = stage::deleting_file;
    return delete_file();
  }
  auto& x = waiting_[files_done_];
  auto was_banned = std::exchange(x.has_banned_file, false);
  if (!was_banned)
    x.what.unkept.pop_back();
  auto& text = std::get<std::string>(of_file.facts.front().value);
  if (of_file.code == ec::unchanged && was_banned)
    x.result = "evidence";
  else if (of_file.code != ec::unchanged && of_file.code != ec::none)
    x.result = "failed";
  if (of_file.code != ec::unchanged && !text.empty())
    x.text = text;
  delete_file();
}

void purger_state::rewrite() {
  status result;
  if (rewriting_ && !rewriting_->step(result))
    return look_again();
  rewriting_.reset();
  end(result);
}

// -- the end ------------------------------------------------------------------------------

void purger_state::end(const status& result) {
  auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now_of(self).steady - began_at_);
  for (; running_ != 0; --running_) {
    auto& done = ended_.emplace_back(std::move(waiting_.front()));
    waiting_.pop_front();
    if (!result.ok()) {
      done.result = "failed";
      done.text = result.text;
    }
    if (done.result == "failed")
      log::error("event=not-purged text={}", done.text);
    else
      log::info("event=purged ms={}", ms.count());
    answer(done);
    if (ended_.size() > limits::purges)
      ended_.pop_front();
  }
  if (!waiting_.empty())
    take_next();
}

void purger_state::answer(const purge& x) const {
  fact node{"node",
            dir->self.value,
            {{"state", x.result},
             {"text", x.text},
             {"last-backup", fact::moment{last_backup_of(data_dir)}},
             list_backups()}};
  hand_to_queries(*dir, {outcome{x.ticket, ec::none, {std::move(node)}}});
}

fact purger_state::list_backups() const {
  facts all;
  for (auto& place : backup_places_of(data_dir)) {
    std::vector<known_backup> there;
    (void)parley::list_backups(place, there); // It may have been deleted, or moved.
    for (auto& x : there) {
      auto path = x.whole ? backup_path(place, x.number) : half_made_path(place, x.number);
      all.push_back(
        {"backup", path.string(), {{"made", fact::moment{x.record ? x.record->time : 0}}}});
    }
  }
  if (dir->is_leader_of({0})) // One node names those of the whole cluster.
    for (auto& x : dir->operations().backups)
      all.push_back({"backup", x.target, {{"made", fact::moment{x.time}}}});
  fact::list count{all.size()};
  all.resize(std::min(all.size(), limits::named_to_operators));
  return {"backups", count, std::move(all)};
}

purger_actor::behavior_type purger(self_of<purger_actor, purger_state> self, directory_ptr dir,
                                   std::shared_ptr<const store> disk, const std::string& data_dir) {
  self->state.dir = std::move(dir);
  self->state.disk = std::move(disk);
  self->state.data_dir = data_dir;
  return {
    [self](const peer_message& x) { self->state.ask(x); },
    [self](const rows& x) { self->state.add(x); },
    [self](const outcome& x) { self->state.add(x); },
    [self](erasure_job& x) { self->state.rounds.take(*self->state.dir, std::move(x)); },
    [self](const frame& x) { self->state.rounds.take(*self->state.dir, x); },
    [self](overdue) { self->state.rounds.go_on(*self->state.dir); },
    [self](tick) { self->state.go_on(); },
  };
}

} // namespace parley
