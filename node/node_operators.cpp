#include "actors/admin/admin_listener.hpp"
#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "actors/storage/archiver.hpp"
#include "node/backup/cluster_backups.hpp"
#include "node/dev/dev_routes.hpp"
#include "node/http/operator_calls.hpp"
#include "node/listening_socket.hpp"
#include "node/log/audit_log.hpp"
#include "node/log/log.hpp"
#include "node/node.hpp"
#include "node/options/options_shared.hpp"
#include "node/steady_time.hpp"
#include "persistence/backup/node/backup_record.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"
#include "schema/limits/cluster.hpp"

#include <caf/io/middleman.hpp>
#include <caf/io/network/native_socket.hpp>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <chrono>
#include <sstream>
#include <utility>
#include <vector>

// Where operators, and who watches for them, come in.

namespace parley {

namespace {

constexpr std::string_view still_restoring =
  "the node is finishing a restore, and may be waiting for a majority of the founders";

void connect_to_cluster(backup_source& source, const directory_ptr& dir) {
  source.shards_held = [dir] {
    return static_cast<size_t>(std::count_if(dir->groups.begin(), dir->groups.begin() + shard_count,
                                             [](const auto& x) { return x.held.load(); }));
  };
  source.fetch_files = [dir] {
    return [dir, recount = dir->file_board.ask_for_recount()] {
      return dir->file_board.found().recount_ended >= recount;
    };
  };
}

} // namespace

/// Also a node without a port for operators answers what other nodes pass on.
void node::make_admin_endpoint(const node_options& options) {
  endpoint_->renew_keys = [endpoint = endpoint_.get(), dir = options.data_dir] {
    admin_endpoint::key_set fresh{make_token(), make_token(), make_token()};
    auto written = write_secret(dir / "viewer.key", fresh.viewer);
    if (written.ok())
      written = write_secret(dir / "moderator.key", fresh.moderator);
    if (written.ok())
      written = write_secret(dir / "admin.key", fresh.full);
    if (written.ok())
      endpoint->set_keys(std::move(fresh));
    return written;
  };
  endpoint_->renew_certificate = [this] {
    return tls_.enabled() || admin_tls_.enabled()
             ? renew_certificates()
             : status{ec::unsupported, "clients speak plain text"};
  };
  endpoint_->figures = [this] { return as_facts(figures()); };
  endpoint_->not_ready = [this] { return why_not_ready(); };
  endpoint_->warnings = [this] { return warnings(); };
  endpoint_->last_lines = [](bool audit) { return audit ? last_audit_lines() : last_log_lines(); };
  endpoint_->dir = dir_;
  endpoint_->listeners = clients_.listeners();
  endpoint_->version = version;
  endpoint_->client_address = to_text(address{options.host, port()});
  endpoint_->starts = epoch_;
  endpoint_->started_at = std::chrono::duration_cast<std::chrono::microseconds>(
    std::chrono::steady_clock::now().time_since_epoch());
  make_backup_jobs(options);
  dir_->operators = endpoint_;
}

void node::make_backup_jobs(const node_options& options) {
  backup_source source{options.data_dir, disk_, files_, cipher_, options.disk_reserve_bytes};
  source.options = recorded_options_of(options);
  if (cluster_)
    connect_to_cluster(source, dir_);
  archiver_ = engine_->system().spawn<caf::detached>(archiver, source, endpoint_->backups);
  endpoint_->archiver = archiver_;
  auto context = backup_context_for(options);
  context.local = source;
  context.files = files_;
  weak_backups_ = backups_ = std::make_shared<cluster_backups>(std::move(context), endpoint_);
  // The endpoint outlives the store, and so must not keep what has it.
  auto until_stop = [jobs = weak_backups_](auto method) {
    return [jobs, method](auto&&... arguments) {
      auto alive = jobs.lock();
      return alive ? ((*alive).*method)(arguments...) : status{ec::retry, "it stops"};
    };
  };
  endpoint_->check_backup_target = until_stop(&cluster_backups::check);
  endpoint_->begin_cluster_backup = until_stop(&cluster_backups::begin);
  endpoint_->cancel_cluster_backup = until_stop(&cluster_backups::cancel);
  endpoint_->take_backup_step = until_stop(&cluster_backups::take);
  endpoint_->describe_shipping = [this] {
    auto result = describe_shipping();
    if (auto jobs = weak_backups_.lock())
      std::ranges::move(jobs->review().describe(), std::back_inserter(result));
    return result;
  };
}

std::optional<shipping_state> node::shipping() const {
  auto jobs = weak_backups_.lock();
  return jobs ? jobs->shipping() : std::nullopt;
}

namespace {

/// Names the faults that make no node unfit.
void add_cluster_warnings(const directory& dir, std::vector<std::string>& out) {
  auto all =
    dir.health.with_view([](auto& view) { return view.describe(real_clock(), steady_time()); });
  auto& own = all[dir.self];
  for (auto other : own.broken_links)
    out.push_back("the link to node " + std::to_string(other.value) + " is broken and relayed");
  for (auto& [id, other] : all)
    if (std::chrono::microseconds apart{std::abs(other.clock_skew_us - own.clock_skew_us)};
        apart > 2 * limits::clock_tolerance && own.trouble.empty() && other.trouble.empty())
      out.push_back("the clock of node " + std::to_string(id.value) + " differs from this one's by "
                    + std::to_string(duration_cast<std::chrono::seconds>(apart).count())
                    + " s, and no majority decides: stop the node that is wrong");
}

} // namespace

std::vector<std::string> node::warnings() const {
  auto result = dir_->troubles.all();
  if (cluster_)
    add_cluster_warnings(*dir_, result);
  if (auto why = why_undecided(); !why.empty())
    result.push_back(why);
  if (auto jobs = weak_backups_.lock())
    std::ranges::move(jobs->review().warnings(), std::back_inserter(result));
  std::ranges::move(differences_from_backup(), std::back_inserter(result));
  if (auto x = shipping(); x && std::chrono::milliseconds{x->lag_ms} > limits::shipping_lags_after)
    result.push_back("continuous backup lags by " + std::to_string(x->lag_ms / 1000) + " s"
                     + (x->failure.empty() ? "" : ": " + x->failure));
  if (auto failure = dir_->operations().verify_failure; failure.time != 0)
    result.push_back("the last verification of the backups failed: " + failure.text);
  return result;
}

facts node::describe_shipping() const {
  if (!dir_->operations().schedule.continuous)
    return {};
  auto state = shipping().value_or(shipping_state{});
  facts result{{"shipped", fact::moment{state.shipped}},
               {"lag", std::chrono::microseconds{state.lag_ms * 1000}}};
  if (!state.failure.empty())
    result.emplace_back("not-shipped", state.failure);
  return result;
}

/// A node of a cluster waits too, because the others may be stopping as well.
void node::wait_for_last_shipment() const {
  using namespace std::chrono;
  if (!backups_)
    return;
  for (auto began = steady_clock::now();;
       std::this_thread::sleep_for(limits::shipment_looks_every)) {
    auto waited = steady_clock::now() - began;
    auto state = shipping();
    if (!state || milliseconds{state->lag_ms} < waited)
      return;
    if (waited >= limits::last_shipment_within)
      return log::warn("event=shipping-failed text={}",
                       "the node stops before its last changes are shipped");
    backups_->look_after(); // This node may have become the leader of shard 0 during its drain.
  }
}

status node::bind_admin_port(const node_options& options) {
  if (!options.admin || admin_socket_ != -1)
    return {};
  admin_endpoint::key_set keys;
  for (auto [file, key] : {std::pair{"admin.key", &keys.full},
                           {"viewer.key", &keys.viewer},
                           {"moderator.key", &keys.moderator}})
    if (auto read = read_or_make_secret(options.data_dir / file, *key); !read.ok())
      return read;
  endpoint_->set_keys(std::move(keys));
  std::vector<int> sockets;
  if (auto bound = listen_on({options.admin_host, options.admin_port}, 1, sockets); !bound.ok())
    return {bound.code, bound.text + " (--admin-listen)"};
  auto bound = caf::io::network::local_port_of_fd(sockets.front());
  admin_port_ = bound ? *bound : options.admin_port;
  admin_socket_ = sockets.front();
  return {};
}

status node::open_admin_endpoint(const node_options& options) {
  if (auto bound = bind_admin_port(options); !bound.ok() || !options.admin)
    return bound;
  admin_listener_ =
    engine_->system().middleman().spawn_broker(admin_listener, endpoint_, admin_socket_);
  operator_calls::handler dev_routes;
  if (captures_)
    dev_routes =
      [this, clock = std::make_shared<movable_clock>(endpoint_, *disk_, stopping_.get_token())](
        const operator_call& x) { return answer_dev_call(x, *captures_, *clock); };
  operators_.emplace(endpoint_, std::move(dev_routes));
  return {};
}

std::vector<prometheus::MetricFamily> node::figures() const {
  auto shared = dir_->operations();
  auto operators = endpoint_->tls.load();
  auto own_backup_failed = endpoint_->backups->now().is == admin::backup_status::state::failed
                           && !endpoint_->backups->is_cancelled();
  return gather_figures(
    *dir_, *disk_,
    {std::max(last_backup_of(data_dir_), shared.backups.empty() ? 0 : shared.backups.back().time),
     certificate_ends_.load(), cluster_ ? cluster_->certificate_ends() : 0,
     operators ? operators->certificate_ends() : 0, shared.verified,
     shared.verify_failure.time != 0, shared.backup_failure.time != 0 || own_backup_failed,
     shared.schedule.target.empty() ? 0 : shared.schedule.every, !why_undecided().empty(),
     shipping(), !shared.undecided().empty(), endpoint_->backups->compactions,
     endpoint_->backups->failed_compactions},
    why_not_ready().empty());
}

status node::open_http_endpoint(const node_options& options) {
  if (!options.http || http_)
    return {};
  auto endpoint = std::make_unique<http_endpoint>();
  auto order = [this, is_safe = options.dev.is_on || is_loopback(options.http_host)
                                || admin_tls_.enabled()](const operator_calls::call& x) {
    if (!is_safe)
      return core::http_answer::problem(
        403, name_of(ec::forbidden),
        "admin requests without TLS are accepted at a loopback address only: give --admin-cert, "
        "or use --http-listen 127.0.0.1:7712, and ssh -L from other machines");
    if (!is_open_)
      return core::http_answer::problem(503, name_of(ec::retry), std::string{still_restoring});
    if (!operators_)
      return core::http_answer::problem(403, name_of(ec::forbidden),
                                        "admin requests are disabled on this node "
                                        "(--admin-listen none)");
    return operators_->answer(x);
  };
  auto metrics = [this] {
    std::ostringstream text;
    if (is_open_)
      prometheus::TextSerializer{}.Serialize(text, figures());
    return text.str();
  };
  auto opened = endpoint->open(
    {options.http_host, options.http_port},
    {metrics, [this] { return is_open_ ? why_not_healthy(*dir_, *disk_) : ""; },
     [this](bool all) { return is_open_ ? why_not_ready(all) : std::string{still_restoring}; },
     [this] { return disk_->condition().text; }, order, [this] { return endpoint_->tls.load(); }});
  if (opened.ok()) {
    http_ = std::move(endpoint);
    endpoint_->http_port = http_->port();
  } else if (!options.http_chosen) {
    log::warn("event=no-http-door text={}", opened.text);
    return {};
  }
  return opened;
}

} // namespace parley
