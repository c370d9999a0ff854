#include "node/node.hpp"

#include "actors/carry.hpp"
#include "actors/chat/hasher.hpp"
#include "actors/chat/shard.hpp"
#include "actors/core/net/tls.hpp"
#include "actors/core/net/trial_certificate.hpp"
#include "actors/end_process.hpp"
#include "actors/log.hpp"
#include "actors/previews/preview_client.hpp"
#include "actors/push/notifier.hpp"
#include "actors/storage/file_replicator.hpp"
#include "actors/storage/history.hpp"
#include "actors/storage/purger.hpp"
#include "actors/webhooks/dispatcher.hpp"
#include "actors/webhooks/http_client.hpp"
#include "actors/webhooks/http_client_transfer.hpp"
#include "actors/webhooks/screener.hpp"
#include "node/backup/cluster_backups.hpp"
#include "node/dev/captures.hpp"
#include "node/dev/dev_hosts.hpp"
#include "node/fence_watch.hpp"
#include "node/first_start.hpp"
#include "node/log/audit_log.hpp"
#include "node/secrets/key_watch.hpp"
#include "node/steady_time.hpp"
#include "persistence/backup/changed_keys.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/identity.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/operators.hpp"
#include "schema/text/utc.hpp"
#include "web/pages.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <tuple>
#include <utility>

namespace parley {

using namespace std::chrono_literals;

namespace {

/// Reads are up to half of the work when many apps start.
size_t readers_of(const machine& on) {
  return std::clamp<size_t>(on.cores / 2, 2, limits::history_readers);
}

/// With two cores, a second loop only competes with the journal (docs/decisions/0096-all-cores.md).
size_t io_threads_of(const node_options& options, const machine& on) {
  auto usual = on.cores <= 2 ? 1 : on.cores;
  return std::min(options.io_threads != 0 ? options.io_threads : usual, limits::io_threads);
}

/// The node's own share of files covers one I/O thread.
size_t connections_of(const node_options& options, const machine& on) {
  auto files = share_files(on.files).connections;
  auto of_threads = limits::io_thread_files * (io_threads_of(options, on) - 1);
  return std::min(options.connections, files - std::min(of_threads, files / 2));
}

/// As clients on other machines may know this one; localhost if it has no name.
std::string host_name() {
  std::array<char, 256> name{};
  auto known = ::gethostname(name.data(), name.size() - 1) == 0 && name[0] != '\0';
  return known ? name.data() : "localhost";
}

/// Where other nodes send clients; empty if that is not known.
std::string advertised(const node_options& options, uint16_t port) {
  if (options.advertise == "none")
    return {};
  if (!options.advertise.empty())
    return options.advertise;
  if (options.host == "0.0.0.0" || options.host == "::")
    return {};
  return to_text(address{options.host, port});
}

/// Where browsers find it; empty if that is not known.
std::string advertised_web(const node_options& options, const std::string& address) {
  if (options.advertise_web == "none" || (options.advertise_web.empty() && address.empty()))
    return {};
  if (!options.advertise_web.empty())
    return options.advertise_web;
  return (options.tls.enabled() ? "https://" : "http://") + address;
}

core::web_rules rules_at(const std::string& host, uint16_t port, const node_options& options) {
  core::web_rules result{host + ":" + std::to_string(port),
                         is_loopback(host) || options.dev.is_on,
                         false,
                         options.web_origins,
                         {}};
  for (auto& x : options.trusted_proxies)
    result.proxies.push_back(*core::network::parse(x));
  return result;
}

/// Loopback says nothing about the callers of such a node.
bool is_exposed(const node_options& options) {
  auto advertised = http_transfer::parse(options.advertise_web);
  auto has_public_url =
    !options.advertise_web.empty() && !(advertised && is_loopback(advertised->host));
  return has_public_url || !options.trusted_proxies.empty() || !options.web_host.empty()
         || !options.web_origins.empty() || options.tls.enabled();
}

core::address_rules rules_allowing(const std::vector<std::string>& networks) {
  core::address_rules result;
  for (auto& x : networks)
    result.allowed.push_back(*core::network::parse(x));
  return result;
}

void start_previews(directory& dir, const node_options& options) {
  auto mail_to_room = [&dir](conversation_id to, requests what) {
    room_mails mail;
    mail.items.push_back({to, std::move(what)});
    caf::anon_send(dir.shard(shard_of(to)), std::move(mail));
  };
  auto rules = rules_allowing(options.preview_networks);
  rules.public_links = !options.dev.is_on;
  dir.previews = std::make_shared<preview_client>(
    std::move(rules), options.preview_authorities.string(), dir.preview_meters, mail_to_room);
}

} // namespace

node::node() = default;

status node::start(const node_options& options, std::unique_ptr<node>& out,
                   std::function<void(const node&)> before_waiting) {
  std::unique_ptr<node> made{new node};
  made->before_waiting_ = std::move(before_waiting);
  auto opened = made->open(options);
  if (!opened.ok() && made->has_fenced_)
    opened.text += "; the takeover has fenced the old deployment, so fix this and start again";
  if (opened.ok())
    out = std::move(made);
  else
    std::ignore = made.release(); // See main(): ~actor_system may wait for ever.
  return opened;
}

status node::open(node_options options) {
  data_dir_ = options.data_dir;
  if (options.clustered())
    if (auto read = read_cluster_key(options.cluster_key, secrets_); !read.ok())
      return read;
  if (auto opened = open_disk(options); !opened.ok())
    return opened;
  if (auto opened = open_object_stores(options); !opened.ok())
    return opened;
  if (options.clustered())
    if (auto opened = open_network(options); !opened.ok())
      return opened;
  effect ending_of_restore;
  auto done = restore(options, ending_of_restore);
  if (done.ok())
    done = read_restore_note(options);
  if (done.ok())
    done = hold_clients_for_takeover();
  if (done.ok())
    done = count_start(options, std::move(ending_of_restore));
  if (done.ok())
    done = prepare_serving(options);
  if (!done.ok())
    return done;
  dir_->changed_rows = std::make_shared<changed_keys>();
  dir_->backlog->keep(true); // Until the settings say whether changes are shipped.
  spawn_all(options);
  read_settings();
  key_watch_ = std::make_unique<key_watch>(
    options, key_watch::node_keys{secrets_.keys, files_key_, backup_key_}, bucket_, disk_, epoch_,
    dir_);
  fence_watch_ = std::make_unique<fence_watch>(backup_context_for(options), dir_);
  fence_watch_->wait_for_first_look();
  if (auto read = renew_certificates(); !read.ok())
    return read;
  look_at_disk();
  if (cluster_)
    if (auto begun = cluster_->begin(); !begun.ok())
      return begun;
  started_at_ = std::chrono::steady_clock::now();
  caf::anon_send(dir_->dispatcher, dispatcher_event{settings_ptr{}}); // Now it may read.
  clients_.accept();
  make_admin_endpoint(options);
  if (auto opened = open_admin_endpoint(options); !opened.ok())
    return opened;
  is_open_ = true;
  if (options.connections > dir_->connections_max && !options.dev.is_on)
    log::warn("event=few-files may-open={} connections={}", machine_.files, dir_->connections_max);
  return open_http_endpoint(options);
}

/// A restore does this before it fences, and then the second call does nothing.
status node::prepare_serving(const node_options& options) {
  if (std::exchange(is_prepared_, true))
    return {};
  if (auto bound = clients_.listen({options.host, options.port}, io_threads_of(options, machine_));
      !bound.ok())
    return bound;
  dir_->advertised = advertised(options, port());
  if (!options.web_host.empty())
    if (auto bound = clients_.listen_for_proxy({options.web_host, options.web_port}); !bound.ok())
      return bound;
  rule_web(options);
  dir_->writing = options.writing;
  dir_->search = options.search;
  dir_->search_prefixes = options.search_prefixes;
  dir_->keep = {options.keep, options.keep_dissolved, std::chrono::days{options.audit_days}};
  dir_->keep_reports = std::chrono::seconds{options.keep_reports};
  dir_->keep_addresses = options.keep_addresses;
  dir_->strangers = options.strangers;
  dir_->registrations = !options.strangers.confine;
  dir_->is_remote = [is_exposed = is_exposed(options)](std::string_view network) {
    return is_exposed || !core::is_loopback_network(network);
  };
  for (auto& name : options.reserved_names)
    dir_->reserved_names.add(name);
  dir_->notices = options.notices;
  dir_->sealing = options.sealed;
  dir_->logins = options.logins;
  dir_->connections_max = connections_of(options, machine_);
  dir_->address_limits.rule({options.connections_per_address, options.limit_loopback});
  max_queue_delay_ = std::chrono::milliseconds{options.max_queue_delay_ms};
  dir_->admission.set_max_delay(max_queue_delay_);
  if (options.user_rate != 0)
    dir_->user_rates.rule({std::chrono::microseconds{1s} / options.user_rate,
                           options.user_rate * limits::user_burst_seconds});
  dir_->logged_reads.write = log_read;
  if (auto read = trust_issuer(options.issuer); !read.ok())
    return read;
  tls_ = options.tls;
  if (tls_.self_signed)
    if (auto made = make_trial_certificate(options); !made.ok())
      return made;
  admin_tls_ = options.admin_tls;
  return {};
}

status node::open_network(node_options& options) {
  link_with(secrets_.keys.get(), *dir_);
  network_ = std::make_unique<node_network>(options.between_nodes, dir_);
  auto opened = network_->open();
  if (opened.ok())
    opened = recognize_cluster(*disk_, *network_, secrets_);
  return opened.ok() ? settle_number(*disk_, *network_, secrets_.keys.get(), options) : opened;
}

void node::rule_web(const node_options& options) {
  dir_->web = rules_at(options.host, port(), options);
  dir_->web.tls = options.tls.enabled();
  dir_->web_behind_proxy = rules_at(options.web_host, web_port(), options);
  auto page = find_embedded("chat", "/index.html");
  auto chat = options.no_chat ? nullptr : std::make_shared<core::web_page>(page.plain, page.packed);
  for (auto& x : embedded_files())
    if (chat && x.site == "chat")
      chat->add(x.path, {x.type, x.plain, x.packed});
  auto library = find_embedded("library", "/parley-1.js");
  auto sealed = find_embedded("library", "/parley-sealed.js");
  auto schema = find_embedded("library", "/client.capnp");
  for (auto rules : {&dir_->web, &dir_->web_behind_proxy}) {
    rules->chat = chat;
    rules->library = {library.type, library.plain, library.packed};
    rules->sealed_library = {sealed.type, sealed.plain, sealed.packed};
    rules->schema = {schema.type, schema.plain, schema.packed};
    rules->sign_in_url = options.sign_in_url;
    rules->compresses = !options.no_compression;
    rules->request_key = [this] {
      auto own = dir_->incarnation.load();
      return own ? std::optional{own->request_key} : std::nullopt;
    };
    rules->settings = [this] { return dir_->settings.get(); };
    rules->address = advertised_web(options, dir_->advertised);
    rules->nodes = [this] { return dir_->peers.client_addresses({}, 0, &node_info::web); };
    rules->healthy = [this] { return why_not_healthy(*dir_, *disk_).empty(); };
    rules->ready = [this] { return why_not_ready().empty(); };
    rules->all_ready = [this] { return why_not_ready(true).empty(); };
  }
}

status node::trust_issuer(const issuer_options& options) {
  if (!options.is_given())
    return {};
  dir_->issuer_keys = issuer_.emplace(options).keys();
  dir_->subject_of_jwt = [claim = options.rules.claim](std::string_view token) {
    return unverified_claim(token, claim);
  };
  if (!options.tenant_claim.empty())
    dir_->tenant_of_jwt = [claim = options.tenant_claim](std::string_view token) {
      return unverified_claim(token, claim);
    };
  dir_->jwt_ids = options.rules.ids;
  dir_->registrations = false; // Names are given by the issuer.
  return issuer_->open();
}

void node::reload_issuer_keys() {
  if (issuer_)
    issuer_->keys()->order_load();
}

status node::make_trial_certificate(const node_options& options) {
  tls_.certificate = options.data_dir / "tls.cert";
  tls_.key = options.data_dir / "tls.key";
  if (std::filesystem::exists(tls_.certificate) && std::filesystem::exists(tls_.key))
    return {};
  std::vector<std::string> hosts{"localhost", "127.0.0.1", "::1", host_name()};
  if (auto at = parse_address(options.advertise))
    hosts.push_back(at->host);
  if (!is_loopback(options.host))
    hosts.push_back(options.host);
  try {
    auto made = core::make_trial_certificate(hosts);
    if (auto written = replace_private(tls_.key, made.key); !written.ok())
      return written;
    return replace_private(tls_.certificate, made.certificate);
  } catch (const std::runtime_error& failed) {
    return {ec::internal, failed.what()};
  }
}

status node::renew_certificates() {
  std::shared_ptr<core::tls_context> made;
  if (tls_.enabled()) {
    if (auto read =
          core::tls_context::serve(tls_.certificate, tls_.key, made, core::tls_version::v1_2);
        !read.ok())
      return read;
    certificate_ends_ = made->certificate_ends();
    clients_.serve_tls(made);
  }
  if (admin_tls_.enabled()) {
    if (auto read = core::tls_context::serve(admin_tls_.certificate, admin_tls_.key, made);
        !read.ok())
      return read;
    endpoint_->tls = made;
  }
  return {};
}

void node::spawn_all(const node_options& options) {
  if (options.dev.is_on)
    captures_ = std::make_shared<captures>(options.dev);
  if (options.link_previews)
    start_previews(*dir_, options);
  spawn_engine(options);
  spawn_webhooks(options);
  spawn_notifier(options);
  auto alone = !options.clustered();
  if (!alone)
    cluster_ =
      std::make_unique<cluster>(*network_, options, secrets_, cluster_start_, epoch_, dir_, disk_);
  dir_->file_replicator =
    engine_->system().spawn<caf::detached>(file_replicator, files_, disk_, bucket_, dir_);
  dir_->purger =
    engine_->system().spawn<caf::detached>(purger, dir_, disk_, options.data_dir.string());
  if (alone)
    for (auto& x : dir_->shards)
      caf::anon_send(x, leads{dir_->self, epoch_});
}

void node::spawn_engine(const node_options& options) {
  auto& system = engine_.emplace(options.workers != 0 ? options.workers : machine_.cores).system();
  auto alone = !options.clustered();
  dir_->self = alone ? node_id{1} : options.self;
  dir_->files = {options.file_mib << 20, options.user_files_mib << 20,
                 std::chrono::seconds{options.file_grace_seconds}};
  if (bucket_)
    dir_->files.cache_bytes = options.objects.file_cache_mib << 20;
  dir_->number_sessions_of(epoch_);
  dir_->journal = system.spawn<caf::detached>(journal, dir_, disk_, epoch_,
                                              alone ? store::space::free : store::space::reserve);
  dir_->journals.fill(dir_->journal);
  for (size_t i = 0; i < readers_of(machine_); ++i)
    dir_->history.push_back(system.spawn<caf::detached>(history, disk_));
  for (size_t i = 0; i < options.hashers; ++i)
    dir_->hashers.push_back(system.spawn<caf::detached>(hasher, dir_));
  clients_.start(dir_, engine_->actors());
  uses_io_uring_ = !options.no_io_uring && clients_.use_io_uring();
  for (size_t i = 0; i < shard_count; ++i)
    dir_->shards[i] = system.spawn(shard, shard_id{static_cast<uint8_t>(i)}, dir_);
}

void node::spawn_webhooks(const node_options& options) {
  http_client::options how{.authorities = options.webhook_authorities.string()};
  how.rules = rules_allowing(options.webhook_networks);
  if (captures_) {
    how.intercept = [to = captures_](auto& x, auto& send) { return to->take(x, send); };
    route_to_dev_hosts(options.dev, how);
  }
  dir_->http = std::make_shared<http_client>(std::move(how));
  dir_->screener = engine_->system().spawn(screener, dir_);
  dir_->dispatcher = engine_->system().spawn<caf::detached>(dispatcher, dir_);
}

void node::spawn_notifier(const node_options& options) {
  push_client::options how{.authorities = options.push_authorities.string()};
  how.rules = rules_allowing(options.push_networks);
  if (captures_)
    dir_->capture_push = [to = captures_](const push_job& x) { to->take(x); };
  dir_->notifier = engine_->system().spawn<caf::detached>(notifier, dir_, std::move(how));
}

void node::look_after() {
  if (journal_watch_.look(dir_->journal)
      >= std::chrono::seconds{limits::journal_hangs_after}.count())
    end_process("event=journal-hangs text=\"nothing was written for a minute\"");
  look_at_disk();
  look_at_load();
  shrink_if_full();
  if (auto why = has_told_of_restore_ ? "" : why_undecided(); !why.empty()) {
    has_told_of_restore_ = true;
    log::warn("event=restore-undecided text={}", why);
  }
  if (issuer_)
    issuer_->look_after();
  if (cluster_) {
    log_outages();
    move_clients_unless_serving();
  }
  auto is_led_here = [this](const auto& x) { return x.leader == dir_->self.value; };
  if (cluster_
      && std::none_of(dir_->groups.begin(), dir_->groups.begin() + shard_count, is_led_here))
    read_settings();
  backups_->look_after();
  release_clients_in_time();
  using namespace std::chrono;
  auto steady = steady_time();
  if (steady < expire_audit_at_ || dir_->health.postponement() != 0)
    return;
  expire_audit_at_ = steady + limits::audit_expire_every;
  auto wall = real_clock();
  auto trusted = system_clock::time_point{microseconds{wall - dir_->clock.leap(wall, steady)}};
  expire_audit_logs(trusted - dir_->keep.audit);
}

/// Rows that retention has let go stay in the store's files until a compaction meets them. A full
/// disk cannot wait for that.
void node::shrink_if_full() {
  auto& gauges = dir_->journal_gauges;
  auto is_full = disk_->condition().code == ec::storage_full;
  auto was_full = gauges.disk_is_full.exchange(is_full);
  if (is_full && (gauges.has_expired_rows.exchange(false) || !was_full))
    caf::anon_send(archiver_, merge_files{true});
}

void node::drain() {
  send_everybody_away(*dir_, clients_.listeners());
}

void node::stop() {
  if (!engine_ || !disk_)
    return;
  wait_for_last_shipment();
  stopping_.request_stop();
  if (captures_) {
    captures_->webhooks.close();
    captures_->pushes.close();
  }
  http_.reset();
  fence_watch_.reset();
  key_watch_.reset();
  if (backups_)
    std::exchange(backups_, nullptr)->stop();
  caf::scoped_actor self{engine_->system()};
  auto end = [&self](const auto& who) { self->send_exit(who, caf::exit_reason::user_shutdown); };
  clients_.stop();
  if (dir_->previews)
    dir_->previews->stop();
  if (admin_listener_)
    end(admin_listener_);
  if (archiver_) {
    end(archiver_);
    self->wait_for(archiver_);
  }
  end(dir_->dispatcher);
  end(dir_->notifier);
  self->wait_for(dir_->notifier); // Its thread must not be in OpenSSL when the process ends.
  end(dir_->purger);
  self->wait_for(dir_->purger);
  // The journal writes what it has before it sees the exit.
  end(dir_->journal);
  self->wait_for(dir_->journal);
  end(dir_->file_replicator);
  self->wait_for(dir_->file_replicator);
  for (auto& x : dir_->history) {
    end(x);
    self->wait_for(x);
  }
  disk_.reset();
}

node::~node() {
  stop();
  if (!engine_)
    return;
  caf::anon_send_exit(dir_->screener, caf::exit_reason::user_shutdown);
  for (auto& x : dir_->hashers)
    caf::anon_send_exit(x, caf::exit_reason::user_shutdown);
  for (auto& x : dir_->shards)
    caf::anon_send_exit(x, caf::exit_reason::user_shutdown);
}

} // namespace parley
