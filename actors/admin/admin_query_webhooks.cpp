#include "actors/admin/admin_query.hpp"
#include "actors/admin/shard_facts.hpp"
#include "actors/core/webhooks/webhook_check.hpp"
#include "actors/webhooks/http_client.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>
#include <set>
#include <utility>

// Webhooks. Shard 0 decides a change, and then all shards copy it. It also says which there are,
// and then the dispatcher of each node says how they do.

namespace parley {

namespace {

std::string_view words_for(ec code) {
  switch (code) {
    case ec::no_request:
      return "no such webhook";
    case ec::conflict:
      return "another webhook has this URL, or there is a before-send hook already";
    case ec::too_many:
      return "the maximum number of webhooks is reached; remove one first";
    case ec::forbidden:
      return "only a before-send hook can have a timeout and a failure mode; it cannot have "
             "events, users, tags, content, an own key or replays; a feed cannot have a URL, a "
             "secret or a test";
    default:
      return {};
  }
}

template <class T>
T value_in(const facts& all, std::string_view name) {
  auto at = std::ranges::find(all, name, &fact::name);
  auto value = at == all.end() ? nullptr : std::get_if<T>(&at->value);
  return value != nullptr ? *value : T{};
}

/// Adds what the dispatchers of all nodes say of it, behind its URL and state.
void add_progress(fact& hook, const facts& reports) {
  int64_t waiting = 0;
  int64_t failed = 0;
  time_us oldest = INT64_MAX;
  std::string trouble;
  for (auto& x : reports) {
    if (std::get<int64_t>(x.value) != std::get<int64_t>(hook.value))
      continue;
    waiting += value_in<int64_t>(x.facts, "waiting");
    failed += value_in<int64_t>(x.facts, "failed");
    if (auto since = value_in<fact::moment>(x.facts, "oldest").at; since != 0)
      oldest = std::min(oldest, since);
    trouble = std::max(trouble, value_in<std::string>(x.facts, "trouble"));
  }
  if (!trouble.empty() && value_in<std::string>(hook.facts, "state") == "on")
    hook.facts[1] = {"state", "failing"};
  hook.facts.insert(hook.facts.begin() + 2, {{"waiting", waiting},
                                             {"oldest", fact::moment{waiting == 0 ? 0 : oldest}},
                                             {"failed", failed},
                                             {"trouble", trouble}});
}

} // namespace

void admin_query_state::command_webhooks(admin::give_command& x) {
  if (auto change = std::get_if<change_webhook>(&x.what)) {
    auto& values = change->values;
    values.by_key = by_.key == admin::key_kind::api;
    auto wrong = core::check_change(*change);
    auto is_new = values.pull || !values.tags.empty() || !values.with.empty();
    if (auto code = is_new ? dir_->refusal_for(record::format_with_apps) : ec::none;
        code != ec::none)
      return refuse(code, "feeds, tags and 'with' need disk format 11 on all nodes");
    if (auto code = values.before_send && !values.with.empty()
                      ? dir_->refusal_for(record::format_with_ids_for_backends)
                      : ec::none;
        code != ec::none)
      return refuse(code, "'with' for the before-send hook needs disk format 12 on all nodes");
    auto listens = values.url == listener_url && !values.by_key;
    if (wrong.empty() && (change->sets & change_webhook::url) != 0 && !listens)
      wrong = dir_->http->why_not(values.url, values.by_key);
    if (!wrong.empty())
      return refuse(ec::malformed, wrong);
  }
  auto asked = std::get_if<ask_dispatcher>(&x.what);
  if (asked != nullptr && asked->what != ask_dispatcher::verb::test)
    return send_to_every_leader(x.what);
  if (is_any<copy_webhooks, dead_letters>(x.what))
    return send_to_every_shard(x.what);
  if (asked != nullptr)
    wait(limits::webhook_answer_within + limits::report_within);
  send_to_inbox(nobody_in({0}), x.what, record_with_change());
}

/// By one of the shards that it leads.
void admin_query_state::send_to_every_leader(const command_body& what) {
  std::set<uint64_t> leaders;
  missing_ = 0;
  for (uint8_t i = 0; i < shard_count; ++i)
    if (leaders.insert(dir_->groups[i].leader.load()).second) {
      ++missing_;
      send_to_inbox(nobody_in({i}), what);
    }
}

void admin_query_state::show_webhook_outcomes(const admin::give_command& x) {
  if (second_round_)
    return show_webhooks_so_far(x);
  if (refusal_ != ec::none)
    return refuse(refusal_, words_for(refusal_));
  if (std::holds_alternative<dead_letters>(x.what))
    return answer(facts{newest_letters(std::move(found_), limits::dead_letters_listed)});
  if (std::holds_alternative<change_webhook>(x.what))
    return copy_to_every_shard();
  if (!std::holds_alternative<show_webhooks>(x.what))
    return answer(std::move(found_));
  second_round_ = true;
  decided_ = std::exchange(found_, {});
  wait(limits::report_within);
  send_to_every_leader(ask_dispatcher{});
}

/// Shard 0 has made a change. The last fact of its answer is the new version.
void admin_query_state::copy_to_every_shard() {
  second_round_ = true;
  decided_ = std::exchange(found_, {});
  wait(limits::report_within);
  auto version = value_in<int64_t>(decided_, "version");
  decided_.pop_back();
  send_to_every_shard(copy_webhooks{static_cast<uint64_t>(version)});
}

/// Also if some shards are silent: a change is made, and may have a secret that is shown once.
void admin_query_state::show_webhooks_so_far(const admin::give_command& x) {
  auto is_partial = missing_ != 0 || refusal_ != ec::none;
  auto shown = std::get_if<show_webhooks>(&x.what);
  if (shown != nullptr) {
    for (auto& hook : decided_)
      add_progress(hook, found_);
    auto all = std::exchange(decided_, {});
    if (shown->id) {
      decided_ = std::move(all.front().facts);
      decided_.insert(decided_.begin(), {"id", shown->id.value});
    } else {
      fact::list count{all.size()};
      decided_.push_back({"webhooks", count, std::move(all)});
    }
  }
  if (is_partial)
    decided_.emplace_back(shown != nullptr ? "incomplete" : "pending", true);
  answer(std::move(decided_));
}

} // namespace parley
