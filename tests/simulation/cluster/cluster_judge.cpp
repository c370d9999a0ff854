#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/record.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"
#include "tests/simulation/contacts_agree.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>

// What must hold after everything has healed.

namespace parley::simulation {

namespace {

using namespace std::chrono_literals;

uint64_t applied_of(cluster_node& x, shard_id of) {
  auto row = read_row(x.disk(), keys::applied(of));
  return row ? record::decode<record::counter>(*row)->value : 0;
}

} // namespace

bool cluster_world::everybody_has_everything() {
  return std::all_of(clients_.begin(), clients_.end(),
                     [](auto& x) { return x.who->online() && x.who->settled(); })
         && judge_.drained();
}

void cluster_world::let_go_of_departed() {
  for (auto& x : clients_)
    if (trouble_->has_departed(*x.who))
      departed_.push_back(std::move(x));
  std::erase_if(clients_, [](auto& x) { return !x.who; });
}

/// Behind a block nobody gets everything. A request may meet a node that still pauses, and a block
/// may be on its way, so it takes three rounds in which all are answered.
void cluster_world::lift_blocks() {
  auto online = [](auto& x) { return x.who->online(); };
  std::set<std::string> users;
  for (auto some : {&clients_, &departed_})
    for (auto& x : *some)
      users.insert(x.who->user());
  for (int round = 0, answered = 0; round < 30 && answered < 3; ++round) {
    run_until(now.steady + 30s, [&] { return std::ranges::all_of(clients_, online); });
    if (trouble_)
      trouble_->make_peace();
    auto open = std::make_shared<size_t>(0);
    for (auto& x : clients_)
      for (auto& other : users)
        if (x.who->user() != other) {
          ++*open;
          x.who->forgive(other, [open] { --*open; });
        }
    run_until(now.steady + 1s, [] { return false; });
    answered += *open == 0;
  }
}

void cluster_world::end_growth() {
  growth_->calm_down();
  run_until(now.steady + 30s, [this] { return growth_->who_lacks_something().empty(); });
  growth_->end_all();
  run_until(now.steady + 60s, [this] { return growth_->is_over(); });
}

std::string cluster_world::judge() {
  quiet_ = true;
  note({}, [] { return "everything heals"; });
  heal();
  if (trouble_)
    let_go_of_departed();
  at(1s, [this] {
    for (auto& x : nodes_)
      if (!x->up() && !is_gone(x->id))
        x->start();
  });
  auto all = [this] { return everybody_has_everything(); };
  run_until(now.steady + 3s, [] { return false; });
  if (growth_)
    end_growth();
  lift_blocks();
  if (trouble_)
    run_until(now.steady + 120s, [this] { return trouble_->is_all_carried_out(); });
  run_until(now.steady + 60s, all);
  std::string why;
  if (!all()) {
    why += "who stays connected does not get everything";
    for (auto& x : clients_)
      why += x.who->online() ? x.who->open_questions() : " (" + x.who->user() + " is offline)";
    why += "\n";
  }
  if (setting.comers != 0)
    why += judge_members();
  for (auto& x : clients_)
    x.who->disconnect();
  run_until(now.steady + 1s, [] { return false; });
  run_until(now.steady + 40s, all);
  run_until(now.steady + 2s, [] { return false; });
  judge_.rest();
  for (auto& x : clients_)
    if (x.who->online())
      x.who->ask_list();
  run_until(now.steady + 1s, [] { return false; });
  for (auto& x : clients_)
    x.who->audit();
  run_until(now.steady + 4s, [] { return false; });
  for (auto& x : clients_)
    why += x.who->disagreements();
  if (auto verdict = judge_.finish(); !verdict.ok())
    why += checker::in_words(verdict) + "\n";
  for (auto& x : clients_) {
    if (!x.who->online())
      why += x.who->user() + " cannot come back\n";
    if (x.who->refused_without_reason != 0)
      why += x.who->user() + " was refused without a reason\n";
    if (!x.who->settled())
      why += x.who->user() + " has sends that nobody answers:" + x.who->open_questions() + "\n";
    for (auto& [id, state] : x.who->listed)
      if (state.last_seq == 0 && x.who->held(id) < state.head)
        why += x.who->user() + " holds " + std::to_string(x.who->held(id)) + " of "
               + std::to_string(state.head) + "\n";
  }
  counts.of["texts"] += texts_;
  why += compare_disks();
  if (growth_)
    why += growth_->broken_promises(counts.of);
  if (!trouble_)
    return why;
  trouble_->fetch_all_files();
  run_until(now.steady + 20s, [this] { return trouble_->are_all_files_fetched(); });
  auto purged = [](auto& x) { return !x->up() || !x->is_purging(); };
  run_until(now.steady + 20s, [&] { return std::ranges::all_of(nodes_, purged); });
  if (!std::ranges::all_of(nodes_, purged))
    why += "a node never says `erased`\n";
  if (snoop_)
    why += snoop_->broken_promises(counts.of);
  why += trouble_->broken_promises(counts.of);
  return why + trouble_->delete_dissolved_rooms(counts.of);
}

/// Who was removed is told so, also a machine that was given up and comes back.
std::string cluster_world::judge_members() {
  run_until(now.steady + 60s, [this] { return is_settled(); });
  std::string why;
  auto& map = newest_map();
  if (!is_settled()) {
    why +=
      "the groups are not where the map of epoch " + std::to_string(map.epoch) + " wants them\n";
    for (auto& x : nodes_)
      for (auto of : std::initializer_list<group_id>{shards()[0], shards()[1], map_group})
        if (auto servers = x->servers_of(of)) {
          why +=
            "  node " + std::to_string(x->id.value) + " leads " + std::to_string(of.value) + ":";
          for (auto& y : *servers)
            why +=
              " " + std::to_string(y.id.value) + "/" + std::to_string(static_cast<int>(y.role));
          why += ", wanted";
          for (auto y : map.groups[of.value])
            why += " " + std::to_string(y.value);
          why += ", map " + std::to_string(x->map().epoch) + "\n";
        }
  }
  for (auto& x : nodes_)
    if (!x->up())
      x->start();
  auto out = [&](auto& x) { return !map.was_removed(x->id) || x->ended(); };
  run_until(now.steady + 20s, [&] { return std::all_of(nodes_.begin(), nodes_.end(), out); });
  for (auto& x : nodes_) {
    if (!out(x))
      why += "node " + std::to_string(x->id.value) + " was removed and goes on\n";
    if (x->ended() && !map.was_removed(x->id))
      why += "node " + std::to_string(x->id.value) + " ended and was not removed\n";
  }
  return why;
}

/// Every replica has the same rows, mailboxes say what conversations say, and
/// no outbox row is left.
std::string cluster_world::compare_disks() {
  std::string why;
  auto has_empty_outbox = [this](shard_id of) {
    auto is_empty = true;
    auto& disk = node(newest_map().groups[of.value].front()).disk();
    (void)disk.scan(keys::outbox(of),
                    [&](std::string_view, std::string_view) { return is_empty = false; });
    return is_empty;
  };
  // After a long outage, a row's next retry can be a whole backoff and its jitter away.
  run_until(now.steady + 2 * limits::outbox_repeat_max,
            [&] { return std::ranges::all_of(shards(), has_empty_outbox); });
  auto& map = newest_map();
  for (auto of : shards()) {
    auto rows_of = [of](cluster_node& x) {
      std::map<std::string, std::string> rows;
      auto applied = keys::applied(of); // A copy may know of a later one, without rows.
      (void)x.disk().scan(keys::everything(of), [&](std::string_view at, std::string_view value) {
        if (at != applied.bytes())
          rows.emplace(at, value);
        return true;
      });
      return rows;
    };
    std::vector<cluster_node*> holders;
    std::vector<cluster_node*> others;
    for (auto& x : map.nodes)
      (map.wants(of, x.id) ? holders : others).push_back(&node(x.id));
    auto same = [&] {
      auto first = rows_of(*holders.front());
      return std::all_of(holders.begin(), holders.end(),
                         [&](auto x) { return rows_of(*x) == first; })
             && std::all_of(others.begin(), others.end(),
                            [&](auto x) { return rows_of(*x).empty(); });
    };
    run_until(now.steady + 20s, same);
    auto first = rows_of(*holders.front());
    rows_.insert(first.begin(), first.end());
    if (same())
      continue;
    holders.insert(holders.end(), others.begin(), others.end());
    for (auto x : holders) {
      auto rows = rows_of(*x);
      size_t missing = 0;
      size_t other = 0;
      for (auto& [at, value] : first) {
        auto found = rows.find(at);
        missing += found == rows.end();
        other += found != rows.end() && found->second != value;
      }
      why += "shard " + std::to_string(of.value) + " on node " + std::to_string(x->id.value)
             + (map.wants(of, x->id) ? "" : ", which shall have none") + ": "
             + std::to_string(rows.size()) + " rows, " + std::to_string(missing) + " missing, "
             + std::to_string(other) + " other than on the first, applied "
             + std::to_string(applied_of(*x, of)) + ", " + x->state_of(of) + "\n";
    }
  }
  for (auto& [at, value] : rows_) {
    if (at[1] == 'o')
      why += "an outbox row was never delivered\n";
    if (at[1] == 'k')
      why += contacts_agree(at, value, [this](const key& x) -> std::optional<std::string> {
        auto found = rows_.find(std::string{x.bytes()});
        return found == rows_.end() ? std::nullopt : std::optional{found->second};
      });
    if (at[1] != 'm')
      continue;
    auto member = *record::decode<record::member>(value);
    if (member.name == deleted_name)
      continue;
    auto user = keys::user_at_end(at);
    auto conversation = keys::conversation_at_end(at.substr(0, at.size() - 16));
    auto mailbox = keys::mailbox(user, conversation);
    auto row = rows_.find(std::string{mailbox.bytes()});
    auto box = row == rows_.end() ? std::nullopt : record::decode<record::mailbox>(row->second);
    if (box ? box->joined != member.joined || box->left != member.left : has_stay(member))
      why += "a mailbox of " + member.name + " is out of step\n";
  }
  return why;
}

} // namespace parley::simulation
