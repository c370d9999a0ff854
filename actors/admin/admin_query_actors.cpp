#include "actors/actor_info.hpp"
#include "actors/admin/admin_query.hpp"
#include "actors/admin/measured_actors.hpp"
#include "actors/carry.hpp"
#include "schema/admin/actor_rows.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <utility>

// The list of actors: counts all of them twice, chooses the rows, and reads their names.

namespace parley {

namespace {

/// The list goes without names if the store needs longer: an operator needs it most when the disk
/// is slow.
constexpr std::chrono::milliseconds actor_names_within{500};

/// Keeps the longest list well below limits::session_queue_bytes.
constexpr size_t actor_name_bytes = 128;

/// Calls `use` with the conversation or the user whose actor a row shows, if there is one.
template <class Use>
void with_owner_of(const fact& row, Use use) {
  auto kind = admin::text_in_row(row, "kind");
  auto of = admin::text_in_row(row, "of");
  if (auto room = parse_hex<conversation_id>(of); room && kind == "room")
    use(*room);
  else if (auto user = parse_hex<user_id>(of); user && kind == "inbox")
    use(*user);
  else if (!of.empty() && (kind == "inbox" || kind == "session"))
    use(user_of(of));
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
  actor_timer::run_for(limits::workers_counted_for + limits::report_within); // For the next count.
  actors_.clear();
  actors_.reserve(counted_->of.size()); // There will be about as many.
  missing_ = shard_count + dir_->io_threads.size();
  for (auto& x : dir_->shards)
    self->send(x, ask_actors{});
  for (auto& x : dir_->io_threads)
    detail::send_home(self, x.outgoing_router, ask_actors{});
  wait(limits::report_within);
}

void admin_query_state::add(actors_report& x) {
  if (std::holds_alternative<admin::give_command>(question_))
    return add_wait_of(x);
  if (resting_ || names_)
    return; // Its count is over.
  actors_.insert(actors_.end(), std::move_iterator{x.items.begin()},
                 std::move_iterator{x.items.end()});
  if (--missing_ == 0)
    actors_counted();
}

void admin_query_state::actors_counted() {
  add_who_is_always_there();
  actors_count now{now_of(self).steady, {}};
  now.of.reserve(actors_.size());
  for (auto& x : actors_)
    now.of.emplace(x.who, actors_count::totals{x.handled, x.times});
  auto before = std::exchange(*counted_, std::move(now));
  before.at ? choose_actors(before) : count_again();
}

void admin_query_state::add_who_is_always_there() {
  auto add = [this](std::string_view kind, const auto& who, std::optional<uint64_t> number = {},
                    std::string of = {}) {
    if (who)
      actors_.push_back(info_of(kind, who, std::move(of), number));
  };
  add("journal", dir_->journal);
  add("archiver", endpoint_->archiver);
  add("purger", dir_->purger);
  add("dispatcher", dir_->dispatcher);
  add("screener", dir_->screener);
  add("notifier", dir_->notifier);
  add("file_replicator", dir_->file_replicator);
  add("controller", dir_->controller);
  add("fetcher", dir_->fetcher);
  for (size_t i = 0; i < dir_->history.size(); ++i)
    add("history", dir_->history[i], i);
  for (size_t i = 0; i < dir_->hashers.size(); ++i)
    add("hasher", dir_->hashers[i], i);
  for (size_t i = 0; i < dir_->io_threads.size(); ++i)
    add("outgoing_router", dir_->io_threads[i].outgoing_router, i);
  for (size_t i = 0; i < endpoint_->listeners.size(); ++i)
    add("listener", endpoint_->listeners[i], i);
  for (size_t i = 0; i < dir_->shards.size(); ++i)
    add("shard", dir_->shards[i], i, std::to_string(i));
  for (size_t i = 0; i < dir_->replicas.size(); ++i)
    add("replica", dir_->replicas[i], i, "shard " + std::to_string(i));
  for (auto& [node, who] : dir_->peers.all())
    add("peer", who, node.value, "node " + std::to_string(node.value));
}

void admin_query_state::choose_actors(const actors_count& before) {
  measured_actors all{std::move(actors_), before, *counted_->at - *before.at, diagnosis()};
  found_ = {{"node", dir_->self.value}, all.counts(), all.summary(), {"silent", missing_}};
  if (auto stuck = all.stuck(); !stuck.facts.empty())
    found_.push_back(std::move(stuck));
  found_.push_back(all.rows(std::get<admin::list_workers>(question_), dir_->self));
  names_.emplace();
  for (auto& row : found_.back().facts)
    with_owner_of(row, [this](auto id) { names_->want(id); });
  wait(actor_names_within);
  read_actor_names();
}

void admin_query_state::read_actor_names() {
  load rows{.group = map_group, .queries = names_->next_queries()};
  if (rows.queries.empty())
    return show_actors();
  auto reader = dir_->reader_of(rows, {});
  detail::send_home(self, reader, std::move(rows));
}

void admin_query_state::add_actor_names(const rows& x) {
  if (x.code != ec::none)
    return show_actors();
  names_->add(x.results);
  read_actor_names();
}

void admin_query_state::show_actors() {
  auto has_names = false;
  for (auto& row : found_.back().facts) {
    std::string name;
    with_owner_of(row, [this, &name](auto id) { name = names_->of(id); });
    has_names = has_names || !name.empty();
    row.facts.emplace_back("name", cut_to(name, actor_name_bytes));
  }
  if (has_names && endpoint_->is_first_list_of(by_, now_of(self).steady))
    audited_ = "actors";
  answer(std::move(found_));
}

} // namespace parley
