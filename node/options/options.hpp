#pragma once

#include "actors/cluster/connector.hpp"
#include "actors/core/inbox/logins/login_rules.hpp"
#include "actors/core/inbox/people/stranger_rules.hpp"
#include "actors/core/room/members/writing.hpp"
#include "node/options/options_issuer.hpp"
#include "node/options/options_objects.hpp"
#include "schema/ids.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/disk.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/overload.hpp"
#include "schema/limits/safety.hpp"
#include "tools/cli/version.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// PEM files for what nodes say to each other: the authority that signed every
/// node's certificate, and this node's own. All of them, or plain text.
struct node_tls {
  std::string authority;
  std::string certificate;
  std::string key;

  bool enabled() const noexcept {
    return !authority.empty();
  }
};

/// PEM files for what clients and this node say to each other. Both, or plain text.
struct client_tls {
  std::filesystem::path certificate; ///< And what lies between it and its authority.
  std::filesystem::path key;
  bool self_signed = false; ///< Makes both in the data directory, for trials.

  bool enabled() const noexcept {
    return self_signed || !certificate.empty();
  }
};

/// A node for development (docs/build/dev.md).
struct dev_options {
  bool is_on = false;
  bool is_fixture = false;
  std::filesystem::path setup;    ///< A setup file, if any.
  std::vector<std::string> hosts; ///< Webhooks are sent there, as they are to loopback.
  bool is_in_container = false;
};

/// What an operator chooses. Every option is a flag, a line of the configuration file and a
/// variable of the environment; the first of these wins.
struct node_options {
  dev_options dev;
  std::filesystem::path data_dir = "parley-data";
  std::string host = "127.0.0.1";
  uint16_t port = 7710;

  /// Where clients reach it, for other nodes to pass on: HOST:PORT. Empty: where
  /// it listens, unless that is every address of the machine.
  std::string advertise;

  bool admin = true; ///< Whether there is an admin endpoint.
  std::string admin_host = "127.0.0.1";
  uint16_t admin_port = 7711;

  /// Where monitoring looks. If nobody chose it and another node has it, this one does
  /// without.
  bool http = true;
  bool http_chosen = false;
  std::string http_host = "127.0.0.1";
  uint16_t http_port = 7712;

  /// One more address for HTTP and WebSocket, in plain text; none if the host is empty.
  std::string web_host;
  uint16_t web_port = 0;

  /// Where browsers reach it: a URL. Empty: where `advertise` says; "none": nowhere.
  std::string advertise_web;

  /// Proxies between clients and the node, as networks.
  std::vector<std::string> trusted_proxies;

  /// Whose pages may connect besides the node's own.
  std::vector<std::string> web_origins;

  /// Where webhooks of API keys may go besides public HTTPS, as networks.
  std::vector<std::string> webhook_networks;

  /// Whose certificates receivers of webhooks may have; empty: as the system says.
  std::filesystem::path webhook_authorities;

  /// Whether the node fetches link previews, and from which networks besides public addresses.
  bool link_previews = false;
  std::vector<std::string> preview_networks;
  std::filesystem::path preview_authorities;

  /// Where Web Push may go besides public addresses, as networks.
  std::vector<std::string> push_networks;

  /// Whose certificates providers of push notifications may have; empty: as the system says.
  std::filesystem::path push_authorities;

  client_tls tls;
  client_tls admin_tls; ///< For both ports of operators.
  object_options objects;

  /// Plain text is by default spoken on loopback only.
  bool allow_plaintext = false;

  parley::writing writing = parley::writing::anyone; ///< Who may write to whom.
  bool no_compression = false;
  bool no_chat = false;         ///< Browsers get no page from this node.
  bool search = false;          ///< Whether messages are indexed.
  bool search_prefixes = false; ///< And the beginnings of their words.
  bool sealed = false;          ///< Whether users may seal conversations.
  wire::retention keep;         ///< How long messages are kept.
  bool notices = false;         ///< Whether there is a feed of who was away.
  login_rules logins{};         ///< How many devices, and for how long.
  issuer_options issuer{};      ///< Of JSON Web Tokens.
  std::string sign_in_url;      ///< Where people get such a token for the web chat.

  stranger_rules strangers{};              ///< How users reach new people.
  std::vector<std::string> reserved_names; ///< Besides those that are built in.
  bool keep_addresses = true;              ///< From which devices logged in.
  unsigned audit_days = limits::audit_days;
  uint64_t keep_dissolved = 0; ///< Seconds; 0: for ever.
  uint64_t keep_reports = std::chrono::seconds{limits::decided_case_for}.count(); ///< Seconds.

  size_t connections = limits::connections;                         ///< Of clients, at a time ...
  size_t connections_per_address = limits::connections_per_address; ///< ... and from one address.
  bool limit_loopback = false;                ///< Whether this machine is bounded as well.
  unsigned user_rate = limits::user_requests; ///< Requests of a user in a second; 0: any.
  unsigned max_queue_delay_ms = limits::max_queue_delay.count(); ///< 0: no admission control.

  size_t io_threads = 0; ///< That serve clients; 0: by the number of cores.
  bool no_io_uring = false;
  size_t workers = 0;                 ///< Scheduler threads; 0: one per core.
  size_t hashers = 1;                 ///< Threads for passwords; each needs 19 MiB.
  std::filesystem::path data_key;     ///< Encrypts the data directory, if there is one.
  std::filesystem::path old_data_key; ///< Under which it may still be.
  uint64_t disk_reserve_bytes = limits::disk_reserve_bytes;
  uint64_t file_mib = limits::file_bytes >> 20;            ///< Of one file.
  uint64_t user_files_mib = limits::user_file_bytes >> 20; ///< Of all files of a user.
  uint64_t file_grace_seconds = std::chrono::seconds{limits::file_grace}.count();
  size_t cache_mib = 64;
  bool cache_chosen = false; ///< Else it may be less, where there is little memory.
  std::string log_level = "info";
  std::string log_format = "logfmt"; ///< Or json.
  std::filesystem::path log_file;    ///< Besides standard error, if there is one.

  // A node of a cluster; on its own without a key.
  node_id self{1};
  std::vector<cluster_node> nodes; ///< Those that make the cluster, this one among them.
  bool join = false;               ///< It is there already.
  bool replace_lost = false;       ///< An empty data directory may take the place of a lost one.
  uint8_t replicas = 3;            ///< Of everything, in a cluster that begins.
  std::filesystem::path cluster_key;
  node_tls between_nodes;

  bool clustered() const noexcept {
    return !cluster_key.empty();
  }
};

/// Reads the command line of parleyd. Prints help or one line about what is
/// wrong and gives the exit status then.
std::optional<int> parse_options(int argc, char** argv, node_options& out);

/// Whether an address is only reachable from this machine.
bool is_loopback(const std::string& host);

} // namespace parley
