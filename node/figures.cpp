#include "node/figures.hpp"

#include "actors/threads/stalls.hpp"
#include "node/options/options.hpp"
#include "node/steady_time.hpp"
#include "persistence/rocks/rocks_metrics.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <limits>
#include <map>
#include <utility>

#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

namespace parley {

namespace {

using prometheus::ClientMetric;
using prometheus::MetricFamily;
using prometheus::MetricType;

MetricFamily family(std::string name, std::string_view help, MetricType type) {
  return {std::move(name), std::string{help}, type, {}};
}

void add(MetricFamily& to, double value, std::vector<ClientMetric::Label> labels = {}) {
  auto& added = to.metric.emplace_back();
  added.label = std::move(labels);
  (to.type == MetricType::Counter ? added.counter.value : added.gauge.value) = value;
}

class gathering {
public:
  void counter(std::string name, std::string_view help, double value) {
    one(std::move(name), help, MetricType::Counter, value);
  }

  void gauge(std::string name, std::string_view help, double value) {
    one(std::move(name), help, MetricType::Gauge, value);
  }

  void put(MetricFamily x) {
    all_.push_back(std::move(x));
  }

  std::vector<MetricFamily> take() {
    return std::move(all_);
  }

private:
  void one(std::string name, std::string_view help, MetricType type, double value) {
    add(all_.emplace_back(family(std::move(name), help, type)), value);
  }

  std::vector<MetricFamily> all_;
};

/// One bucket to each doubling: finer ones would be many series.
ClientMetric::Histogram in_seconds(const durations& x) {
  constexpr double us = 1e-6;
  ClientMetric::Histogram result;
  result.sample_sum = static_cast<double>(x.sum_us) * us;
  for (size_t i = 0; i < durations::buckets; ++i) {
    result.sample_count += x.counts[i];
    if (i % 4 == 3)
      result.bucket.push_back(
        {result.sample_count, static_cast<double>(durations::end_of(i)) * us});
  }
  return result;
}

void gather_meters(const meters& from, gathering& out) {
  for (size_t i = 0; i < counted_names.size(); ++i)
    out.counter("parley_" + std::string{counted_names[i].name} + "_total", counted_names[i].help,
                static_cast<double>(from.total(static_cast<counted>(i))));
  auto refused = family("parley_requests_refused_total",
                        "Requests that were refused, by error code.", MetricType::Counter);
  for (auto code = ec::malformed; code != ec::ec_count;
       code = static_cast<ec>(static_cast<int>(code) + 1))
    add(refused, static_cast<double>(from.total(code)), {{"reason", std::string{name_of(code)}}});
  out.put(std::move(refused));
  auto stages = family("parley_stage_duration_seconds", "How long messages take at each stage.",
                       MetricType::Histogram);
  for (size_t i = 0; i < stage_names.size(); ++i) {
    auto& added = stages.metric.emplace_back();
    added.label = {{"stage", std::string{stage_names[i]}}};
    added.histogram = in_seconds(from.total(static_cast<stage>(i)));
  }
  out.put(std::move(stages));
}

void gather_stalls(const core::stall_history& from, gathering& out) {
  auto all = family("parley_stalls_total",
                    "Work that took more than 100 ms, by kind: a step of an actor, a turn of an "
                    "I/O loop, or a sync of the journal.",
                    MetricType::Counter);
  auto& names = core::stall::kind_names;
  for (size_t i = 0; i < names.size(); ++i)
    add(all, static_cast<double>(from.total(static_cast<core::stall::kind>(i))),
        {{"kind", std::string{names[i]}}});
  out.put(std::move(all));
}

void gather_http(const http_figures& routes, gathering& out) {
  auto answers = family(
    "parley_http_requests_total",
    "HTTP requests of clients that were answered, by route and status. Absent before the first.",
    MetricType::Counter);
  for (auto& [route, x] : routes)
    for (auto [status, count] : x.by_status)
      add(answers, static_cast<double>(count),
          {{"route", std::string{route}}, {"status", std::to_string(status)}});
  out.put(std::move(answers));
  auto times = family("parley_http_request_duration_seconds",
                      "The time from a complete HTTP request to the head of its answer, by route. "
                      "Absent before the first.",
                      MetricType::Histogram);
  for (auto& [route, x] : routes) {
    auto& added = times.metric.emplace_back();
    added.label = {{"route", std::string{route}}};
    added.histogram = in_seconds(x.took);
  }
  out.put(std::move(times));
}

void gather_cluster_health(const directory& dir, gathering& out) {
  auto now = steady_time();
  auto own =
    dir.health.with_view([&](auto& view) { return view.describe(real_clock(), now)[dir.self]; });
  uint64_t lag = 0;
  for (auto& x : dir.groups)
    lag = std::max(lag, x.lag.load());
  out.counter("parley_elections_total", "Elections that this node has won. Only in a cluster.",
              static_cast<double>(dir.health.elections_won));
  out.gauge("parley_replica_lag_entries",
            "The most log entries that a reachable replica lacks, in the groups that this node "
            "leads. Only in a cluster.",
            static_cast<double>(lag));
  out.gauge("parley_links_broken",
            "Nodes that this node reaches only through other nodes. Only in a cluster.",
            static_cast<double>(own.broken_links.size()));
  out.counter("parley_frames_relayed_total",
              "Frames that this node has relayed between other nodes. Only in a cluster.",
              static_cast<double>(dir.health.frames_relayed));
  out.gauge("parley_clock_skew_seconds",
            "How far this node's clock is ahead of the median of all nodes. Only in a cluster.",
            static_cast<double>(own.clock_skew_us) / 1e6);
}

void gather_key_expiries(const directory& dir, gathering& out) {
  auto expiries = family("parley_key_expires_timestamp_seconds",
                         "The earliest expiry of an operator key, or of an API key in the shards "
                         "that this node leads. Absent if no key has one.",
                         MetricType::Gauge);
  std::map<std::string, time_us> earliest;
  auto note = [&earliest](const char* of, time_us expires) {
    if (expires != 0)
      earliest[of] = std::min(earliest.try_emplace(of, expires).first->second, expires);
  };
  for (auto& x : dir.key_expiries)
    note("api", x.load());
  for (auto& x : dir.operations().operators)
    note("operator", x.expires);
  for (auto& [of, expires] : earliest)
    add(expiries, static_cast<double>(expires) / 1e6, {{"of", of}});
  if (!expiries.metric.empty())
    out.put(std::move(expiries));
}

void gather_jobs(const core::job_board& from, gathering& out) {
  auto running =
    family("parley_jobs", "Background jobs on the shards that this node leads, by kind.",
           MetricType::Gauge);
  auto stalled = family("parley_jobs_stalled_seconds",
                        "The longest time for which a job of this kind has made no progress. "
                        "Waiting for retained data does not count.",
                        MetricType::Gauge);
  auto finished = family("parley_jobs_finished_total",
                         "Background jobs that have finished, by kind.", MetricType::Counter);
  auto now = std::chrono::system_clock::now().time_since_epoch();
  auto sums = from.sum(duration_cast<std::chrono::microseconds>(now).count());
  for (size_t i = 0; i < sums.size(); ++i) {
    std::string kind{core::job_names[i]};
    add(running, static_cast<double>(sums[i].running), {{"kind", kind}});
    add(stalled, static_cast<double>(sums[i].stalled_for) / 1e6, {{"kind", kind}});
    add(finished, static_cast<double>(sums[i].finished), {{"kind", kind}});
  }
  out.put(std::move(running));
  out.put(std::move(stalled));
  out.put(std::move(finished));
}

void gather_state(const directory& dir, gathering& out) {
  auto number = [](const auto& x) { return static_cast<double>(x); };
  double rooms = 0;
  double inboxes = 0;
  for (auto& x : dir.awake) {
    rooms += x.rooms.load();
    inboxes += x.inboxes.load();
  }
  out.gauge("parley_connections", "Connections of clients.", number(dir.connections.load()));
  out.gauge("parley_connections_max", "The limit for connections of clients.",
            number(dir.connections_max));
  out.gauge("parley_rooms_awake", "Conversations in memory.", rooms);
  out.gauge("parley_inboxes_awake", "Users in memory.", inboxes);
  out.gauge("parley_requests_unanswered", "Requests that were accepted and have no answer yet.",
            number(dir.requests_unanswered.size()));
  auto now =
    duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now().time_since_epoch());
  auto seconds = [](std::chrono::duration<double> x) { return x.count(); };
  auto stuck = dir.requests_unanswered.stuck(now);
  out.gauge("parley_requests_stuck",
            "Requests that have had no answer for more than a second, except pulls of feeds.",
            number(stuck.count));
  out.gauge("parley_requests_oldest_seconds",
            "How long the oldest of the stuck requests has waited; 0 if there is none.",
            seconds(stuck.oldest));
  out.counter("parley_requests_shed_total",
              "Requests that admission control has refused with `overloaded`.",
              number(dir.admission.refused()));
  out.gauge("parley_shards_behind",
            "Shards whose requests wait long enough for admission control to limit their queue.",
            number(dir.admission.shards_behind()));
  out.gauge("parley_journal_oldest_seconds",
            "How long the journal's current write has taken so far; 0 if none is running.",
            seconds(dir.journal_gauges.running_write(now)));
  out.gauge("parley_credit_used_bytes", "Bytes of the requests that have no answer yet.",
            number(std::max<int64_t>(dir.credit_used.load(), 0)));
  out.gauge("parley_passwords_waiting", "Passwords that wait to be hashed.",
            number(dir.hashes_waiting.load()));
  if (auto seen = activity_of(dir.journal))
    out.gauge("parley_journal_waiting", "Messages that wait for the journal.",
              number(seen->waiting()));
  using cause = trouble_board::cause;
  out.gauge("parley_uploads_refused",
            "Whether the node takes no uploads, because its options differ from those of the "
            "bucket or of other nodes.",
            dir.troubles.refuses_uploads() ? 1 : 0);
  if (dir.replicas.empty())
    return;
  auto differs = !dir.troubles.get(cause::vital_settings).empty()
                 || !dir.troubles.get(cause::other_settings).empty();
  out.gauge("parley_settings_differ",
            "Whether an option that all nodes should share differs on this one. Only in a cluster.",
            differs ? 1 : 0);
  out.gauge("parley_unfit_to_lead",
            "Whether the node leaves leading to others, because of its disk, its clock or its "
            "options. Only in a cluster.",
            dir.troubles.why_unfit().empty() ? 0 : 1);
  auto led = [&dir, &number](uint64_t by) {
    return number(std::count_if(dir.groups.begin(), dir.groups.end(),
                                [by](const auto& x) { return x.leader.load() == by; }));
  };
  out.gauge("parley_groups_led",
            "Groups (shards and the cluster map) that this node leads. Only in a cluster.",
            led(dir.self.value));
  out.gauge("parley_groups_without_leader",
            "Groups for which this node has no leader on record. Only in a cluster.", led(0));
  gather_cluster_health(dir, out);
}

void gather_files(const file_board::findings& x, gathering& out) {
  uint64_t missing = 0;
  auto lost = x.lost_in_bucket;
  for (auto& gap : x.report.gaps) {
    missing += gap.missing;
    lost += gap.lost;
  }
  out.gauge("parley_files_missing", "Files of users that this node has yet to fetch from others.",
            static_cast<double>(missing));
  out.gauge(
    "parley_files_lost",
    "Files of users that this node should have and no node has, or that the bucket has lost.",
    static_cast<double>(lost));
  out.gauge("parley_files_to_move",
            "With --files: files on this disk that the bucket is not yet known to have.",
            static_cast<double>(x.to_move));
  out.counter("parley_files_bucket_failures_total",
              "With --files: uploads, downloads and sweeps that the bucket has failed.",
              static_cast<double>(x.bucket_failures));
}

void gather_webhooks(const webhook_figures& x, gathering& out) {
  using outcomes = std::initializer_list<std::pair<const char*, uint64_t>>;
  auto by_outcome = [&out](std::string name, std::string_view help, outcomes all) {
    auto made = family(std::move(name), help, MetricType::Counter);
    for (auto [outcome, count] : all)
      add(made, static_cast<double>(count), {{"outcome", outcome}});
    out.put(std::move(made));
  };
  auto timed = [&out](std::string name, std::string_view help, const durations& all) {
    auto made = family(std::move(name), help, MetricType::Histogram);
    made.metric.emplace_back().histogram = in_seconds(all);
    out.put(std::move(made));
  };
  by_outcome(
    "parley_webhook_events_total",
    "Events of all webhooks, by outcome: delivered; retried, for each request that failed; "
    "refused, and now dead letters; lost, deleted before their turn or as dead letters.",
    {{"delivered", x.delivered}, {"retried", x.retried}, {"refused", x.refused}, {"lost", x.lost}});
  out.gauge(
    "parley_webhook_waiting",
    "Conversations and events about people that wait for webhooks, counted every few seconds.",
    static_cast<double>(x.waiting));
  std::chrono::duration<double> age =
    std::chrono::system_clock::now().time_since_epoch() - std::chrono::microseconds{x.oldest};
  out.gauge("parley_webhook_oldest_seconds", "How long the oldest event has waited for a webhook.",
            x.oldest == 0 ? 0 : std::max(age.count(), 0.0));
  timed("parley_webhook_request_duration_seconds", "How long receivers of webhooks take.",
        x.requests);
  by_outcome("parley_before_send_total",
             "Questions to the before-send hook, by outcome: allowed, refused, "
             "failed_open, failed_closed, or failed_unsent if the node could not send one in time.",
             {{"allowed", x.allowed},
              {"refused", x.not_allowed},
              {"failed_open", x.failed_open},
              {"failed_closed", x.failed_closed},
              {"failed_unsent", x.failed_unsent}});
  timed("parley_before_send_duration_seconds", "How long senders wait for the before-send hook.",
        x.questions);
}

/// Every app has its series from the start, so that its first failure shows as an increase.
void gather_push_apps(push_figures x, const std::vector<push_app>& apps, gathering& out) {
  constexpr std::array outcomes{"sent", "gone", "refused", "later"}; // By push_outcome.
  auto results = family("parley_push_results_total",
                        "Push notifications, by app and outcome: sent; gone, and the token is "
                        "deleted; refused, and dropped; later, for each attempt that failed. "
                        "Absent without push apps.",
                        MetricType::Counter);
  for (auto& app : apps)
    for (size_t i = 0; i < outcomes.size(); ++i)
      add(results, static_cast<double>(x.apps[app.name].results[i]),
          {{"app", app.name}, {"outcome", outcomes[i]}});
  out.put(std::move(results));
  auto paused = family("parley_push_lanes_paused",
                       "Lanes of a push app that have no connection, or whose key is refused. "
                       "Absent without push apps.",
                       MetricType::Gauge);
  for (auto& app : apps)
    add(paused, x.apps[app.name].paused_lanes, {{"app", app.name}});
  out.put(std::move(paused));
  auto throttled = family("parley_push_lanes_throttled",
                          "Lanes of a push app that send more slowly, because the provider answers "
                          "429 or 5xx. Absent without push apps.",
                          MetricType::Gauge);
  for (auto& app : apps)
    add(throttled, x.apps[app.name].throttled_lanes, {{"app", app.name}});
  out.put(std::move(throttled));
}

void gather_previews(const preview_meters& x, gathering& out) {
  auto results =
    family("parley_link_previews_total",
           "Links in messages, by result: fetched, empty, forbidden, failed or dropped.",
           MetricType::Counter);
  for (size_t i = 0; i < x.size(); ++i)
    add(results, static_cast<double>(x[i].load()), {{"result", preview_outcome_names[i]}});
  out.put(std::move(results));
}

void gather_push(const push_figures& x, const settings_ptr& known, gathering& out) {
  if (known && !known->push.apps.empty())
    gather_push_apps(x, known->push.apps, out);
  auto delays = family("parley_push_delay_seconds",
                       "The time from a message until a provider has taken its push notification.",
                       MetricType::Histogram);
  delays.metric.emplace_back().histogram = in_seconds(x.delays);
  out.put(std::move(delays));
  out.gauge("parley_push_waiting", "Push notifications that are queued or under way.",
            static_cast<double>(x.waiting));
  out.gauge("parley_push_oldest_seconds",
            "The age of the oldest push notification that waits. One that waits on disk counts "
            "with its age at its last attempt.",
            std::chrono::duration<double>{x.oldest}.count());
}

void gather_store(const store& disk, gathering& out) {
  auto x = metrics_of(disk);
  auto number = [](uint64_t y) { return static_cast<double>(y); };
  out.counter("parley_store_flushes_total", "Files that RocksDB wrote from memory.",
              number(x.flushes));
  out.counter("parley_store_flushed_bytes_total",
              "Bytes of the files that RocksDB wrote from memory.", number(x.flushed_bytes));
  out.counter("parley_store_compactions_total", "Merges of files by RocksDB.",
              number(x.compactions));
  out.counter("parley_store_compacted_bytes_total", "Bytes that merges wrote.",
              number(x.compacted_bytes));
  out.counter("parley_store_stalls_total", "Times that writes were slowed down or stopped.",
              number(x.stalls));
  out.counter("parley_store_errors_total", "Errors of RocksDB in the background.",
              number(x.errors));
  out.gauge("parley_store_memtable_bytes", "Rows in memory that wait for a file.",
            number(x.memtable_bytes));
  out.gauge("parley_store_cache_bytes", "Blocks, indexes and filters in memory.",
            number(x.cache_bytes));
  out.gauge("parley_store_file_bytes", "Sorted files and large rows on disk.",
            number(x.file_bytes));
  out.gauge("parley_store_free_bytes", "Free bytes on the disk.", number(x.free_bytes));
  out.gauge("parley_store_free_inodes", "New files that the disk has room for.",
            x.free_files == UINT64_MAX ? std::numeric_limits<double>::infinity()
                                       : number(x.free_files));
  out.gauge("parley_store_writable", "Whether the store takes writes.",
            disk.condition().ok() ? 1 : 0);
}

void gather_dates(const dates& when, gathering& out) {
  auto seconds = [](time_us x) { return std::floor(static_cast<double>(x) / 1e6); };
  if (when.last_backup != 0)
    out.gauge("parley_backup_last_timestamp_seconds",
              "When the last backup was made. Absent if there was none.",
              seconds(when.last_backup));
  if (when.last_verified != 0)
    out.gauge("parley_backup_verified_timestamp_seconds",
              "When a cluster backup was last restored for a trial. Absent if none was.",
              seconds(when.last_verified));
  out.gauge("parley_backup_verify_failed", "Whether the last such trial has failed.",
            when.verify_failed ? 1 : 0);
  out.gauge("parley_backup_failed", "Whether the last backup, or the pruning after it, has failed.",
            when.backup_failed ? 1 : 0);
  out.gauge("parley_backup_every_seconds",
            "The time between scheduled backups; 0 without a schedule.",
            static_cast<double>(when.backup_every));
  if (when.shipping)
    out.gauge("parley_backup_lag_seconds",
              "The time since the target last had all changes. Absent without continuous backup.",
              static_cast<double>(when.shipping->lag_ms) / 1e3);
  out.gauge("parley_restore_undecided",
            "Whether the deployment was restored, and is neither a copy nor has taken over.",
            when.restore_undecided ? 1 : 0);
  out.gauge("parley_restore_unreviewed",
            "Whether a restore to an earlier moment has undone revocations that await a review.",
            when.restore_unreviewed ? 1 : 0);
  out.gauge("parley_store_compactions", "Runs of parleyctl compact that have not ended.",
            when.compactions);
  out.counter("parley_store_failed_compactions_total",
              "Runs of parleyctl compact that have failed.", when.failed_compactions);
  auto ends = family(
    "parley_certificate_expires_timestamp_seconds",
    "When a certificate or its authority expires: for clients, for other nodes or for operators. "
    "Absent without a certificate.",
    MetricType::Gauge);
  for (auto [of, end] : {std::pair{"clients", when.client_certificate_ends},
                         {"nodes", when.node_certificate_ends},
                         {"operators", when.operator_certificate_ends}})
    if (end != 0)
      add(ends, seconds(end), {{"of", of}});
  if (!ends.metric.empty())
    out.put(std::move(ends));
}

size_t open_files() {
  struct stat files{};
  if (::stat("/proc/self/fd", &files) == 0 && files.st_size > 0) // Since Linux 6.2.
    return static_cast<size_t>(files.st_size);
  std::error_code ignored;
  std::filesystem::directory_iterator each{"/proc/self/fd", ignored};
  return static_cast<size_t>(std::distance(each, {}));
}

/// As client libraries of Prometheus name them.
void gather_process(gathering& out) {
  rusage used{};
  getrusage(RUSAGE_SELF, &used);
  auto seconds = [](const timeval& x) {
    return static_cast<double>(x.tv_sec) + static_cast<double>(x.tv_usec) * 1e-6;
  };
  out.counter("process_cpu_seconds_total", "CPU time of the process.",
              seconds(used.ru_utime) + seconds(used.ru_stime));
  uint64_t pages = 0;
  uint64_t resident = 0;
  std::ifstream{"/proc/self/statm"} >> pages >> resident;
  out.gauge("process_resident_memory_bytes", "Memory of the process.",
            static_cast<double>(resident * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE))));
  out.gauge("process_open_fds", "Open files, connections among them.",
            static_cast<double>(open_files()));
  rlimit most{};
  getrlimit(RLIMIT_NOFILE, &most);
  out.gauge("process_max_fds", "The limit for open files.", static_cast<double>(most.rlim_cur));
}

} // namespace

std::vector<MetricFamily> gather_figures(const directory& dir, const store& disk, const dates& when,
                                         bool ready) {
  gathering result;
  auto build = family("parley_build_info", "The version of the program.", MetricType::Gauge);
  add(build, 1, {{"version", version}});
  result.put(std::move(build));
  result.gauge("parley_ready", "Whether the node may get clients: 1 if /readyz answers 200.",
               ready ? 1 : 0);
  gather_meters(dir.meters, result);
  gather_stalls(stalls(), result);
  if (auto routes = dir.http_meters.read(); !routes.empty())
    gather_http(routes, result);
  gather_state(dir, result);
  gather_jobs(dir.meters.jobs, result);
  gather_key_expiries(dir, result);
  gather_files(dir.file_board.found(), result);
  gather_webhooks(dir.webhook_meters.read(), result);
  gather_push(dir.push_meters.read(), dir.settings.get(), result);
  gather_previews(dir.preview_meters, result);
  gather_store(disk, result);
  gather_dates(when, result);
  gather_process(result);
  return result.take();
}

facts as_facts(const std::vector<MetricFamily>& all) {
  facts result;
  for (auto& x : all) {
    auto& shown = result.emplace_back(x.name);
    for (auto& metric : x.metric) {
      std::string name;
      for (auto& label : metric.label)
        name += (name.empty() ? "" : " ") + label.value;
      if (x.type == MetricType::Histogram) {
        auto& histogram = metric.histogram;
        facts buckets;
        for (auto& bucket : histogram.bucket)
          buckets.push_back(
            {std::to_string(std::llround(bucket.upper_bound * 1e6)), bucket.cumulative_count});
        shown.facts.push_back(fact{name, histogram.sample_count, std::move(buckets)});
      } else {
        shown.facts.push_back(
          {name, x.type == MetricType::Counter ? metric.counter.value : metric.gauge.value});
      }
    }
    if (shown.facts.size() == 1 && shown.facts.front().name.empty()) {
      auto value = shown.facts.front().value;
      shown.facts.clear();
      shown.value = std::move(value);
    }
  }
  return result;
}

namespace {

/// For how long the journal has taken up nothing of what waits.
std::chrono::seconds stuck_for(const directory& dir) {
  auto seen = activity_of(dir.journal);
  if (!seen || seen->waiting() == 0)
    return {};
  return std::chrono::duration_cast<std::chrono::seconds>(activity::now() - seen->last_at());
}

} // namespace

std::string why_not_healthy(const directory& dir, const store& disk) {
  if (disk.condition().code == ec::storage_failed)
    return "the disk failed, and nothing is written until the node is started again";
  if (auto time = stuck_for(dir); time >= limits::journal_slow_after)
    return "the disk has taken nothing for " + std::to_string(time.count()) + " s";
  return {};
}

std::string why_not_serving(const directory& dir, const store& disk) {
  if (auto ill = why_not_healthy(dir, disk); !ill.empty())
    return ill;
  if (dir.draining.load())
    return "the node is draining";
  if (auto writes = disk.condition(); !writes.ok())
    return writes.text;
  return {};
}

} // namespace parley
