#include "actors/admin/measured_actors.hpp"

#include "schema/admin/actor_rows.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <span>
#include <unordered_map>
#include <utility>

namespace parley {

namespace {

double in_microseconds(std::chrono::duration<double, std::micro> x) {
  return std::max(x.count(), 0.0);
}

void measure_since(const actors_count::totals& before, double seconds, measured_actor& x) {
  x.rate = static_cast<double>(x.handled - std::min(before.handled, x.handled)) / seconds;
  x.worked = std::min(in_microseconds(x.times.worked - before.times.worked) / seconds, 1e6);
  x.waited = in_microseconds(x.times.waited - before.times.waited);
  x.samples = x.times.samples - std::min(before.times.samples, x.times.samples);
  if (auto pending = in_microseconds(x.pending_wait); pending > x.mean_wait()) {
    x.waited += pending; // Or an actor that hangs would show no wait.
    ++x.samples;
  }
}

double rank_of(const measured_actor& x, admin::worker_order sort) {
  switch (sort) {
    case admin::worker_order::rate:
      return x.rate;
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
    case admin::worker_order::worked:
      return x.worked;
    case admin::worker_order::waited:
      return x.mean_wait();
  }
  return 0;
}

fact row_of_actor(const measured_actor& x, node_id node) {
  auto time = [](double us) { return std::chrono::microseconds{std::llround(std::ceil(us))}; };
  fact result{"actor",
              x.id,
              {{"kind", admin::released_name_of(x.kind)},
               {"of", x.of},
               {"waiting", x.waiting},
               {"open", x.open},
               {"handled", x.handled},
               {"rate", x.rate},
               {"age", std::chrono::microseconds{x.age}},
               {"idle", std::chrono::microseconds{x.idle}},
               {"memory", fact::bytes{x.bytes}},
               {"worked", time(x.worked)},
               x.samples == 0 ? fact{"waited"} : fact{"waited", time(x.mean_wait())},
               {"reference", admin::actor_reference{std::string{x.kind}, x.number, node}.text()}}};
  add_wait_facts(x.stuck, result.facts);
  return result;
}

} // namespace

measured_actors::measured_actors(std::vector<actor_info> now, const actors_count& before,
                                 std::chrono::microseconds interval, const wait_diagnosis& waits) {
  std::unordered_map<user_id, std::string> names;
  for (auto& x : now)
    if (x.kind == "session" && x.user)
      names.emplace(x.user, x.of);
  auto seconds = std::chrono::duration<double>{interval}.count();
  all_.reserve(now.size());
  for (auto& info : now) {
    auto& x = all_.emplace_back(measured_actor{std::move(info)});
    if (auto at = names.find(x.user); at != names.end())
      x.of = at->second;
    x.stuck = waits.of(x);
    if (auto at = before.of.find(x.who); at != before.of.end())
      measure_since(at->second, seconds, x);
    else if (x.age <= interval)
      measure_since({}, seconds, x);
  }
}

fact measured_actors::counts() const {
  std::map<std::string_view, size_t> kinds;
  for (auto& x : all_)
    ++kinds[admin::released_name_of(x.kind)];
  fact result{"kinds"};
  for (auto& [kind, count] : kinds)
    result.facts.emplace_back(kind, count);
  return result;
}

fact measured_actors::summary() const {
  std::map<std::string_view, measured_actor> kinds;
  for (auto& x : all_) {
    auto& sum = kinds[x.kind];
    sum.rate += x.rate;
    sum.worked += x.worked;
    sum.waited += x.waited;
    sum.samples += x.samples;
    sum.waiting += x.waiting;
    sum.bytes += x.bytes;
  }
  fact result{"summary"};
  for (auto& [kind, sum] : kinds)
    result.facts.emplace_back(kind, facts{{"rate", sum.rate},
                                          {"worked", std::llround(sum.worked)},
                                          {"wait-total", std::llround(sum.waited)},
                                          {"wait-samples", sum.samples},
                                          {"waiting", sum.waiting},
                                          {"memory", sum.bytes}});
  return result;
}

fact measured_actors::stuck() const {
  std::map<std::string_view, size_t> causes;
  for (auto& x : all_)
    if (x.stuck)
      ++causes[x.stuck->name];
  fact result{"stuck"};
  for (auto& [name, count] : causes)
    result.facts.emplace_back(name, count);
  return result;
}

fact measured_actors::rows(const admin::list_workers& asked, node_id node) const {
  auto kind = admin::source_name_of(asked.kind);
  auto one = admin::actor_reference::parse(asked.of);
  auto name = normalize_name(asked.of);
  auto user = name ? user_of(*name) : user_id{}; // Its sessions may be on other nodes.
  auto is_asked_for = [&](const measured_actor& x) {
    if (!kind.empty() && x.kind != kind)
      return false;
    if (one)
      return x.kind == one->kind && x.number == one->number && node == one->node;
    return x.of.starts_with(asked.of) || (user && x.user == user);
  };
  std::array<std::vector<const measured_actor*>, admin::actor_groups> groups;
  for (auto& x : all_)
    if (is_asked_for(x))
      groups[asked.by_group ? admin::group_of_kind(x.kind) : 0].push_back(&x);
  fact::list all;
  facts shown;
  for (auto& group : groups) {
    all.count += group.size();
    auto first =
      std::span{group}.first(std::min<size_t>({group.size(), asked.limit, limits::workers_shown}));
    std::ranges::partial_sort(group, group.begin() + std::ssize(first), {}, [&asked](auto x) {
      return std::pair{-rank_of(*x, asked.sort), x->who};
    });
    for (auto x : first)
      shown.push_back(row_of_actor(*x, node));
  }
  admin::keep_first_rows(shown, asked);
  return {"actors", all, std::move(shown)};
}

} // namespace parley
