#include "actors/actor_info.hpp"
#include "actors/admin/admin_query.hpp"
#include "actors/carry.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <map>
#include <utility>

// Who is at work: every actor of the node, counted twice for its messages per second.

namespace parley {

namespace {

auto rank_by(admin::worker_order sort) {
  return [sort](const actor_info& x) -> double {
    switch (sort) {
      case admin::worker_order::rate:
        return x.per_second;
      case admin::worker_order::waiting:
        return static_cast<double>(x.waiting);
      case admin::worker_order::memory:
        return static_cast<double>(x.bytes);
      case admin::worker_order::handled:
        return static_cast<double>(x.handled);
      case admin::worker_order::age:
        return static_cast<double>(x.age.count());
      case admin::worker_order::idle:
        return static_cast<double>(x.idle.count());
      case admin::worker_order::open:
        return static_cast<double>(x.open);
    }
    return 0;
  };
}

} // namespace

void admin_query_state::ask(const admin::list_workers&) {
  if (counted_->at && now_of(self).steady - *counted_->at < limits::workers_counted_for)
    return count_again();
  *counted_ = {};
  count_actors();
}

/// When enough time has passed since the last count.
void admin_query_state::count_again() {
  resting_ = true;
  std::chrono::milliseconds over{std::get<admin::list_workers>(question_).over_ms};
  auto rest = *counted_->at + over - now_of(self).steady;
  wait(std::clamp(std::chrono::ceil<std::chrono::milliseconds>(rest), std::chrono::milliseconds{1},
                  std::chrono::milliseconds{limits::workers_counted_for}));
}

void admin_query_state::count_actors() {
  resting_ = false;
  actors_.clear();
  actors_.reserve(counted_->handled.size()); // There will be about as many.
  missing_ = shard_count + dir_->io_threads.size();
  for (auto& x : dir_->shards)
    self->send(x, ask_actors{});
  for (auto& x : dir_->io_threads)
    detail::send_home(self, x.outgoing_router, ask_actors{});
  wait(limits::report_within);
}

void admin_query_state::add(actors_report& x) {
  actors_.insert(actors_.end(), std::move_iterator{x.items.begin()},
                 std::move_iterator{x.items.end()});
  if (--missing_ == 0)
    actors_counted();
}

void admin_query_state::actors_counted() {
  add_who_is_always_there();
  actors_count now{now_of(self).steady, {}};
  now.handled.reserve(actors_.size());
  for (auto& x : actors_)
    now.handled.emplace(x.who, x.handled);
  auto before = std::exchange(*counted_, std::move(now));
  if (!before.at)
    return count_again();
  auto seconds = std::chrono::duration<double>(*counted_->at - *before.at).count();
  for (auto& x : actors_)
    if (auto at = before.handled.find(x.who); at != before.handled.end())
      x.per_second = static_cast<double>(x.handled - std::min(at->second, x.handled)) / seconds;
  show_actors();
}

void admin_query_state::add_who_is_always_there() {
  auto add = [this](std::string_view kind, const auto& who, std::string of = {}) {
    if (who)
      actors_.push_back(info_of(kind, who, std::move(of)));
  };
  add("journal", dir_->journal);
  add("archiver", endpoint_->archiver);
  add("purger", dir_->purger);
  add("dispatcher", dir_->dispatcher);
  add("screener", dir_->screener);
  add("notifier", dir_->notifier);
  add("keeper", dir_->file_replicator);
  add("controller", dir_->controller);
  add("fetcher", dir_->fetcher);
  for (auto& x : dir_->history)
    add("history", x);
  for (auto& x : dir_->hashers)
    add("hasher", x);
  for (auto& x : dir_->io_threads)
    add("gate", x.outgoing_router);
  for (auto& x : endpoint_->listeners)
    add("listener", x);
  for (size_t i = 0; i < dir_->shards.size(); ++i)
    add("shard", dir_->shards[i], std::to_string(i));
  for (size_t i = 0; i < dir_->replicas.size(); ++i)
    add("replica", dir_->replicas[i], "shard " + std::to_string(i));
  for (auto& [node, who] : dir_->peers.all())
    add("peer", who, "node " + std::to_string(node.value));
}

void admin_query_state::show_actors() {
  auto& wanted = std::get<admin::list_workers>(question_);
  std::unordered_map<user_id, std::string_view> names;
  for (auto& x : actors_)
    if (x.kind == "session" && x.user)
      names.emplace(x.user, x.of);
  std::map<std::string_view, size_t> kinds;
  for (auto& x : actors_) {
    ++kinds[x.kind];
    if (auto at = names.find(x.user); at != names.end() && x.kind != "session")
      x.of = at->second;
  }
  std::erase_if(actors_, [&wanted](const actor_info& x) {
    return (!wanted.kind.empty() && x.kind != wanted.kind) || !x.of.starts_with(wanted.of);
  });
  auto first = actors_.begin();
  auto end_of_shown =
    first + std::min<ptrdiff_t>(std::min(wanted.limit, limits::workers_shown), std::ssize(actors_));
  std::partial_sort(first, end_of_shown, actors_.end(),
                    [rank = rank_by(wanted.sort)](const actor_info& a, const actor_info& b) {
                      return std::pair{rank(b), a.who} < std::pair{rank(a), b.who};
                    });
  facts shown;
  for (auto& x : std::span{first, end_of_shown})
    shown.push_back({"actor",
                     x.id,
                     {{"kind", x.kind},
                      {"of", x.of},
                      {"waiting", x.waiting},
                      {"open", x.open},
                      {"handled", x.handled},
                      {"rate", x.per_second},
                      {"age", std::chrono::microseconds{x.age}},
                      {"idle", std::chrono::microseconds{x.idle}},
                      {"memory", fact::bytes{x.bytes}}}});
  facts counts;
  for (auto& [kind, count] : kinds)
    counts.push_back({kind, count});
  answer(facts{fact{"node", uint64_t{dir_->self.value}},
               fact{"kinds", std::move(counts)},
               {"silent", missing_},
               {"actors", fact::list{actors_.size()}, std::move(shown)}});
}

} // namespace parley
