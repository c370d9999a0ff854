#include "actors/admin/admin_listener.hpp"
#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "actors/storage/archiver.hpp"
#include "node/http/operator_calls.hpp"
#include "node/listening_socket.hpp"
#include "node/node.hpp"
#include "persistence/backup/backup_record.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"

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

status node::open_admin_endpoint(const node_options& options) {
  if (!options.admin)
    return {};
  auto endpoint = std::make_shared<admin_endpoint>();
  admin_endpoint::key_set keys;
  for (auto [file, key] : {std::pair{"admin.key", &keys.full},
                           {"viewer.key", &keys.viewer},
                           {"moderator.key", &keys.moderator}})
    if (auto read = read_or_make_secret(options.data_dir / file, *key); !read.ok())
      return read;
  endpoint->set_keys(std::move(keys));
  endpoint->renew_keys = [endpoint = endpoint.get(), dir = options.data_dir] {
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
  endpoint->renew_certificate = [this] {
    return tls_.enabled() ? renew_certificate()
                          : status{ec::unsupported, "clients speak plain text"};
  };
  endpoint->figures = [this] { return as_facts(figures()); };
  backup_source source{options.data_dir, disk_, files_, cipher_, options.disk_reserve_bytes};
  if (cluster_)
    connect_to_cluster(source, dir_);
  archiver_ = engine_->system().spawn<caf::detached>(archiver, source, endpoint->backups);
  endpoint->archiver = archiver_;
  endpoint->dir = dir_;
  endpoint->listeners = clients_.listeners();
  endpoint->version = version;
  endpoint->starts = epoch_;
  endpoint->started_at = std::chrono::duration_cast<std::chrono::microseconds>(
    std::chrono::steady_clock::now().time_since_epoch());
  std::vector<int> sockets;
  if (auto bound = listen_on({options.admin_host, options.admin_port}, 1, sockets); !bound.ok())
    return {bound.code, bound.text + " (--admin-listen)"};
  auto bound = caf::io::network::local_port_of_fd(sockets.front());
  admin_port_ = bound ? *bound : options.admin_port;
  admin_listener_ = engine_->system().middleman().spawn_broker(
    admin_listener, admin_endpoint_ptr{endpoint}, sockets.front());
  operators_.emplace(engine_->system(), std::move(endpoint));
  return {};
}

std::vector<prometheus::MetricFamily> node::figures() const {
  return gather_figures(*dir_, *disk_,
                        {last_backup_of(data_dir_), certificate_ends_.load(),
                         cluster_ ? cluster_->certificate_ends() : 0},
                        why_not_ready().empty());
}

leaders_seen node::look_at_leaders() const {
  using namespace std::chrono;
  leaders_seen result{
    {}, dir_->peers.any_stays(), duration_cast<seconds>(steady_clock::now() - started_at_)};
  for (size_t i = 0; i < group_count; ++i)
    result.leaderless[i] = dir_->groups[i].leader == 0;
  return result;
}

std::string node::why_not_ready(bool all) const {
  auto why = why_not_serving(*dir_, *disk_);
  if (!why.empty() || !cluster_)
    return why;
  return all ? readiness::why_not_all(look_at_leaders()) : readiness_.why_not(look_at_leaders());
}

status node::open_http_endpoint(const node_options& options) {
  if (!options.http)
    return {};
  auto endpoint = std::make_unique<http_endpoint>();
  auto order = [this, local = is_loopback(options.http_host)](const operator_calls::call& x) {
    if (!local)
      return core::http_answer::problem(403, name_of(ec::forbidden),
                                        "orders are taken at a loopback address only: use --http-"
                                        "listen 127.0.0.1:7712, and ssh -L from other machines");
    if (!operators_)
      return core::http_answer::problem(403, name_of(ec::forbidden),
                                        "this node takes no orders (--admin-listen none)");
    return operators_->answer(x);
  };
  auto opened = endpoint->open({options.http_host, options.http_port},
                               {[this] {
                                  std::ostringstream text;
                                  prometheus::TextSerializer{}.Serialize(text, figures());
                                  return text.str();
                                },
                                [this] { return why_not_healthy(*dir_, *disk_); },
                                [this](bool all) { return why_not_ready(all); },
                                [this] { return disk_->condition().text; }, order});
  if (opened.ok()) {
    http_ = std::move(endpoint);
  } else if (!options.http_chosen) {
    log::warn("event=no-http-door text={}", opened.text);
    return {};
  }
  return opened;
}

} // namespace parley
