#include "actors/core/jobs/purge.hpp"

#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "actors/core/timeline/spread_page.hpp"
#include "schema/identity.hpp"
#include "schema/limits/jobs.hpp"
#include "schema/limits/operators.hpp"
#include "schema/rows/row_kinds.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <map>

namespace parley::core {

namespace {

constexpr std::string_view purging = "purge the disks";
constexpr std::string_view retaining = "wait for retained data";

using order_verb = record::job_order::verb;

/// A deleted user's own files have no keeper any more.
void order_releases(job_host& host, std::map<user_id, std::vector<record::named_file>> files) {
  files.erase(host.owner());
  for (auto& [keeper, its_files] : files)
    host.order({.keeper = keeper, .namings = std::move(its_files)});
}

} // namespace

void purge::request(time_us now, effect& change) {
  jobs_.cancel(record::job_kind::erase, change);
  result_.reset();
  auto receipt = receipt_.get();
  receipt.requested = now;
  receipt.finished = 0;
  receipt.holders.clear();
  receipt.after.clear();
  ++receipt.step; // The result of an earlier purge may still come.
  receipt_.put(receipt, change);
}

void purge::take(const record::job_order& result) {
  if (result.number == receipt_.get().step)
    result_ = result;
  jobs_.wake();
}

job purge::make_job(std::vector<job_step> before, std::vector<job_step> after) {
  job result{.kind = record::job_kind::erase,
             .uses_reserve = true,
             .may_park = true,
             .awaits = [](const record::outbox& x) { return is_erasure(x); }};
  auto& steps = result.steps;
  steps.push_back(wait_for_retained_data());
  std::ranges::move(before, std::back_inserter(steps));
  steps.push_back(after_outbox({purging, [this](step_input in) { return purge_disks(in.host); }}));
  std::ranges::move(after, std::back_inserter(steps));
  steps.push_back(collect_deleted_files());
  steps.push_back({"record the result", [this](step_input in) { return record_result(in.host); }});
  return result;
}

/// It is the first step, so a job that begins again does not purge for an erasure that has ended.
job_step purge::wait_for_retained_data() {
  auto reads = [this](const record::job&) {
    std::vector<query> result;
    for (auto& holder : receipt_.get().holders)
      result.push_back(query::of_row(key::from(holder)));
    return result;
  };
  auto run = [this](step_input in) {
    auto receipt = receipt_.get();
    if (!needs_purge(receipt))
      return progress::finished();
    if (is_pending(receipt) || std::ranges::all_of(in.found, &std::vector<row>::empty))
      return progress::next_step();
    auto has_case = (receipt.retained & record::erasure::in_evidence) != 0;
    return progress::wait_for(has_case ? "the deletion of a case" : "the delivery of an event",
                              true);
  };
  return {retaining, run, reads, true};
}

progress purge::purge_disks(job_host& host) {
  auto receipt = receipt_.get();
  if (!needs_purge(receipt)) // The owner was deleted and created again.
    return progress::finished();
  if (!result_ || result_->number != receipt.step) {
    host.out().erasures.push_back({host.owner(), reply_, receipt.step, std::move(receipt.files)});
    return progress::wait_for("the purge of all nodes");
  }
  ++receipt.step;
  receipt.files.clear();
  receipt_.put(receipt, host.changes());
  return progress::next_step();
}

/// Those of a tenant are in all shards, and only expire.
job_step purge::collect_deleted_files() {
  auto is_spread = reply_ == order_verb::tenant_purged;
  auto reads = [this, is_spread](const record::job&) {
    auto owner = jobs_.owner();
    auto tag = tenant_tag_of(owner);
    auto prefix = is_spread ? keys::deleted_files_prefix({0}, subject_of_tenant(tag))
                            : keys::deleted_files_prefix(shard_of(owner), owner);
    auto most = limits::erased_files_per_step;
    return is_spread ? spread_page::queries(prefix, key::from(receipt_.get().after), most)
                     : std::vector<query>{{keys::with_prefix(prefix), most}};
  };
  auto run = [this, is_spread](step_input in) {
    auto page = spread_page{in.found, limits::erased_files_per_step}.rows;
    if (page.empty())
      return progress::next_step();
    auto receipt = receipt_.get();
    std::map<user_id, std::vector<record::named_file>> by_keeper;
    for (auto& x : page) {
      if (auto kept = record::decode<record::kept_file>(x.value.bytes())) {
        receipt.files.emplace_back(kept->file.hash_bytes());
        by_keeper[keys::keeper_of_deleted_file(x.key.bytes())].push_back(
          {.file = kept->file, .release = true});
      }
      if (is_spread)
        receipt.after = x.key.bytes();
      else
        in.host.changes().erase(x.key);
    }
    order_releases(in.host, std::move(by_keeper));
    in.cursor.done += page.size();
    receipt_.put(receipt, in.host.changes());
    return progress::next_step();
  };
  return {"collect deleted files", run, reads, is_spread};
}

/// The result of a purge is only in memory, so a restart since then costs another purge.
progress purge::record_result(job_host& host) {
  auto receipt = receipt_.get();
  auto result = std::exchange(result_, std::nullopt);
  if (!receipt.files.empty() || !result) {
    host.changes().erase(keys::purge_mark(host.owner()));
    return progress::go_to(purging);
  }
  receipt.finished = host.now().wall;
  receipt.retained = result->retained;
  receipt.holders = std::move(result->holders);
  receipt_.put(receipt, host.changes());
  return receipt.holders.empty() ? progress::finished() : progress::go_to(retaining);
}

void note_deleted_file(user_id subject, user_id keeper, const file_ref& file, shard_id in,
                       time_us now, effect& change) {
  auto until = static_cast<day_t>(day_of(now) + limits::deleted_file_days);
  change.put(keys::deleted_file(in, subject, keeper, until, file.id()),
             record::encode(record::kept_file{file}));
}

wire::erasure shown_erasure(const record::erasure& x) {
  using enum wire::erasure_state;
  if (x.finished == 0)
    return {pending, x.requested};
  wire::erasure result{x.retained != 0 ? retained : erased, x.requested, x.finished};
  if ((x.retained & record::erasure::in_evidence) != 0)
    result.retained_by.emplace_back("evidence");
  if ((x.retained & record::erasure::in_events) != 0)
    result.retained_by.emplace_back("events");
  for (std::string_view holder : x.holders)
    if (row_kinds::kind{"case"}.has(holder))
      result.cases.push_back(
        {keys::conversation_at_end(holder.substr(0, owner_bytes)), keys::seq_at_end(holder)});
  return result;
}

wire::deletion shown_deletion(const record::erasure& x, bool is_deleting,
                              std::string_view waits_for) {
  using enum wire::deletion_state;
  auto state = is_deleting        ? deleting
               : x.requested == 0 ? deleted
               : x.finished == 0  ? erasing
               : x.retained != 0  ? retained
                                  : erased;
  auto shown = shown_erasure(x);
  return {state,
          x.deletion,
          shown.finished,
          waits_for,
          std::move(shown.retained_by),
          std::move(shown.cases)};
}

} // namespace parley::core
