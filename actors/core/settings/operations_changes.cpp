#include "actors/core/settings/operations_changes.hpp"

#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

ec refuse_operation(ec code, const std::string& reason, facts& shown) {
  shown = {{"reason", reason}};
  return code;
}

std::string_view word_for(operator_role x) {
  auto at = static_cast<size_t>(x);
  return at < operator_role_names.size() ? operator_role_names[at] : "unknown";
}

ec add_operator(const operator_key& x, operations& to, time_us now, facts& shown) {
  auto name = normalize_name(x.name);
  if (!name)
    return refuse_operation(ec::bad_name, std::string{text_of(ec::bad_name)}, shown);
  if (x.role > operator_role::admin)
    return refuse_operation(ec::malformed, "roles are viewer, moderator and admin", shown);
  if (std::ranges::count(to.operators, *name, &operator_key::name) != 0)
    return refuse_operation(ec::conflict, *name + " has a key already: remove it first", shown);
  if (to.operators.size() >= limits::operators)
    return refuse_operation(
      ec::too_many, "a cluster has at most " + std::to_string(limits::operators) + " operators",
      shown);
  auto key = make_token();
  to.operators.push_back({*name, x.role, hash_token(key), now, x.expires});
  shown = {{"name", *name}, {"role", word_for(x.role)}, {"key", to_hex(key)}};
  return ec::none;
}

ec remove_operator(const operator_key& x, operations& from, facts& shown) {
  auto name = normalize_name(x.name).value_or("");
  if (std::erase_if(from.operators, [&name](auto& y) { return y.name == name; }) == 0)
    return refuse_operation(ec::no_request, "there is no operator of that name", shown);
  shown = {{"removed", name}};
  return ec::none;
}

ec note_use_of(const operator_key& x, operations& in, time_us now) {
  auto known = std::ranges::find(in.operators, x.name, &operator_key::name);
  if (known == in.operators.end() || day_of(known->last_used) >= day_of(now))
    return ec::unchanged;
  known->last_used = now;
  return ec::none;
}

facts describe_schedule(const backup_plan& x) {
  if (x.target.empty())
    return {{"scheduled", false}};
  return {{"scheduled", true},
          {"target", x.target},
          {"every", std::chrono::microseconds{std::chrono::seconds{x.every}}},
          {"continuous", x.continuous},
          {"keep", x.keep},
          {"allow-missing-files", x.allow_missing_files},
          {"rate", fact::bytes{x.rate}}};
}

ec set_schedule(const change_operations& change, operations& to, facts& shown) {
  auto x = change.plan;
  auto keep_if_omitted = [&](uint16_t bit, auto field) {
    if ((change.omitted & bit) != 0 && !to.schedule.target.empty())
      x.*field = to.schedule.*field;
  };
  keep_if_omitted(change_operations::keep, &backup_plan::keep);
  keep_if_omitted(change_operations::rate, &backup_plan::rate);
  keep_if_omitted(change_operations::allow_missing_files, &backup_plan::allow_missing_files);
  keep_if_omitted(change_operations::continuous, &backup_plan::continuous);
  if (!x.target.empty() && (x.every == 0 || x.every > limits::retention_seconds_max))
    return refuse_operation(ec::malformed, "a schedule needs the time between backups", shown);
  to.schedule = x;
  to.backup_failure = {}; // The next attempt need not wait.
  shown = describe_schedule(x);
  return ec::none;
}

void note_made(const made_backup& x, uint32_t keep, operations& to) {
  auto& all = to.backups;
  all.push_back(x);
  uint32_t newer = 0;
  for (auto i = std::ssize(all) - 1; keep != 0 && i >= 0; --i) {
    auto at = all.begin() + i;
    if (at->target == x.target && newer == keep)
      all.erase(at);
    else if (at->target == x.target && !at->extra)
      ++newer;
  }
  if (all.size() > limits::backups_noted)
    all.erase(all.begin());
  to.backup_failure = {};
}

void note_verified(const made_backup& x, operations& to, time_us now) {
  if (auto at = std::ranges::find(to.backups, x.time, &made_backup::time); at != to.backups.end())
    at->verified = now;
  to.verified = now;
  to.verify_failure = {};
}

} // namespace

ec apply(const change_operations& x, operations& to, time_us now, facts& shown) {
  using verb = change_operations::verb;
  job_failure failure{now, std::string{cut_to(x.failure, limits::backup_failure_bytes)}};
  switch (x.what) {
    case verb::add_operator:
      return add_operator(x.key, to, now, shown);
    case verb::remove_operator:
      return remove_operator(x.key, to, shown);
    case verb::note_use:
      return note_use_of(x.key, to, now);
    case verb::schedule:
      return set_schedule(x, to, shown);
    case verb::note_backup:
      if (x.failure.empty())
        note_made(x.backup, x.plan.keep, to);
      else
        to.backup_failure = std::move(failure);
      return ec::none;
    case verb::note_verified:
      if (x.failure.empty())
        note_verified(x.backup, to, now);
      else
        to.verify_failure = std::move(failure);
      return ec::none;
    case verb::note_review:
      to.unreviewed.clear();
      to.unrepeated.clear();
      return ec::none;
    case verb::note_revocation:
      std::ranges::move(std::exchange(to.unreviewed, {}), std::back_inserter(to.unrepeated));
      return ec::none;
    case verb::request_review:
      if (std::ranges::count(to.unreviewed, x.to_review) == 0)
        to.unreviewed.push_back(x.to_review);
      return ec::none;
    case verb::take_over:
    case verb::note_takeover:
      break; // See takeover_changes.hpp.
  }
  return ec::unsupported;
}

facts describe_operators(const operations& x) {
  facts all;
  for (auto& key : x.operators)
    all.push_back({"name",
                   key.name,
                   {{"role", word_for(key.role)},
                    {"created", fact::moment{key.created}},
                    {"last-used", fact::moment{key.last_used}},
                    {"expires", fact::moment{key.expires}}}});
  return {{"operators", fact::list{x.operators.size()}, std::move(all)}};
}

facts describe_backups(const operations& x) {
  auto result = describe_schedule(x.schedule);
  result.emplace_back("verified", fact::moment{x.verified});
  for (auto [name, failure] :
       {std::pair{"backup-failed", &x.backup_failure}, {"verify-failed", &x.verify_failure}})
    if (failure->time != 0)
      result.emplace_back(name,
                          facts{{"time", fact::moment{failure->time}}, {"text", failure->text}});
  facts all;
  for (auto& made : x.backups)
    all.push_back({"time",
                   fact::moment{made.time},
                   {{"target", made.target},
                    {"bytes", fact::bytes{made.bytes}},
                    {"uploaded", fact::bytes{made.uploaded}},
                    {"files", made.files},
                    {"missing-files", made.missing_files},
                    {"took", std::chrono::microseconds{made.milliseconds * 1000}},
                    {"verified", fact::moment{made.verified}}}});
  std::ranges::reverse(all);
  result.emplace_back("backups", fact::list{x.backups.size()}, std::move(all));
  return result;
}

} // namespace parley::core
