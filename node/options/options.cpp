#include "node/options/options.hpp"

#include "actors/core/web/network.hpp"
#include "actors/core/web/web_rules.hpp"
#include "actors/log.hpp"
#include "node/options/options_dev.hpp"
#include "node/options/options_environment.hpp"
#include "node/options/options_file.hpp"
#include "node/options/options_manual.hpp"
#include "node/options/options_safety.hpp"
#include "node/options/options_shared.hpp"
#include "schema/limits/logins.hpp"
#include "tools/cli/generate.hpp"
#include "tools/cli/numbers.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <iostream>

namespace parley {

bool is_loopback(const std::string& host) {
  return core::is_loopback_host(host);
}

namespace {

std::string check_network(const std::string& text) {
  return core::network::parse(text) ? ""
                                    : text + " is not an IP address or network, such as 10.0.0.0/8";
}

constexpr auto any_port = "127.0.0.1:0";

constexpr auto footer =
  R"(Every option can also be set in the configuration file or as an environment
variable: PARLEY_LISTEN for --listen. Variables that name a file end in _FILE,
as in PARLEY_TLS_KEY_FILE. Flags override the file, and the file overrides the
environment. --dev, --setup and --fixture are only flags.)";

/// The file of options unless --config names one; empty if there is none.
std::string standard_config(bool of_system) {
  if (auto named = path_in_variable("PARLEY_CONFIG_FILE"); !named.empty())
    return named;
  std::error_code unreadable; // That must not pass for no options.
  for (auto file : {"/etc/parley.toml", "/etc/parley/parley.toml"})
    if (of_system && (std::filesystem::exists(file, unreadable) || unreadable))
      return file;
  return "";
}

/// Keeps them in order; false if the number is there already, or it is none.
bool add_node(const std::string& text, std::vector<cluster_node>& out) {
  auto node = parse_node(text);
  if (!node)
    return false;
  auto place = std::find_if(out.begin(), out.end(), [&](auto& x) { return x.id >= node->id; });
  if (place != out.end() && place->id == node->id)
    return false;
  out.insert(place, *std::move(node));
  return true;
}

/// What is wrong with the options of a cluster; empty if nothing is.
std::string check_cluster(const node_options& x) {
  if (x.replace_lost && x.nodes.size() < 2)
    return "--replace-lost requires --nodes with the addresses of this node and the other nodes";
  auto& tls = x.between_nodes;
  if (!x.clustered()) {
    auto alone = x.nodes.empty() && !x.join && tls.authority.empty() && tls.certificate.empty()
                 && tls.key.empty();
    return alone ? "" : "--nodes, --join and --node-... need --cluster-key";
  }
  auto self = "node " + std::to_string(x.self.value);
  auto here = std::any_of(x.nodes.begin(), x.nodes.end(),
                          [&](const cluster_node& y) { return y.id == x.self; });
  if (!x.nodes.empty() && !here)
    return "--nodes does not say where " + self + " (--node) listens";
  if (x.replicas != 3 && x.replicas != 5)
    return "--replicas must be 3 or 5: fewer cannot survive the loss of a node";
  if (x.nodes.size() > 1 && !x.join && x.nodes.size() < x.replicas)
    return "--nodes must list " + std::to_string(x.replicas)
           + " nodes or more, one for each replica; or one, which others will join";
  if (x.join && x.nodes.size() < 2)
    return "--join requires --nodes with the addresses of this node and at least one other";
  if (tls.authority.empty() != tls.certificate.empty() || tls.authority.empty() != tls.key.empty())
    return "--node-ca, --node-cert and --node-cert-key must be given together";
  for (auto& node : x.nodes)
    if (!tls.enabled() && !is_loopback(node.at.host) && !x.allow_plaintext)
      return node.at.host
             + " is not loopback and nodes talk in plain text; give --node-ca, "
               "--node-cert and --node-cert-key, or add --allow-plaintext";
  return "";
}

/// Quotes and # in the file of options count since it is read as TOML. Nobody shall find an empty
/// node where the data was.
std::string check_data_dir(const std::string& given, const options_file& file) {
  if (given.empty())
    return "--data-dir is empty; specify a directory for the node's data";
  std::error_code ignored;
  auto [before, now] = file.value_of("data-dir");
  if (given != now || before == now || std::filesystem::exists(now, ignored)
      || !std::filesystem::is_directory(before, ignored))
    return "";
  return file.place_of("data-dir") + ": the data directory is " + now
         + ", which does not exist; earlier versions read " + before
         + " here, which does: rename it, or write its name";
}

/// Reads where to listen, or says in one line what is wrong with it.
bool read_address(const std::string& option, const std::string& text, bool anywhere,
                  std::string& host, uint16_t& port) {
  auto at = parse_listen_address(text);
  auto bare_ipv6 = std::count(text.begin(), text.end(), ':') > 1 && !text.starts_with('[');
  if (!at || bare_ipv6) {
    std::cerr << "parleyd: " << option << " must be HOST:PORT, not '" << text << "'"
              << (bare_ipv6 ? "; an IPv6 address must be in brackets, as in [::1]:7710\n" : "\n");
    return false;
  }
  host = at->host;
  port = at->port;
  if (is_loopback(host) || anywhere)
    return true;
  std::cerr << "parleyd: " << host << " is not loopback and connections are plain text; "
            << (option == "--listen"       ? "give --tls-cert and --tls-key, or "
                : option == "--web-listen" ? ""
                                           : "give --admin-cert and --admin-cert-key, or ")
            << "add --allow-plaintext to listen there anyway (PARLEY_ALLOW_PLAINTEXT=yes)\n";
  return false;
}

/// KIND=POLICY
bool add_second_login(const std::string& given, login_rules& out) {
  auto& policies = second_login_names;
  auto sign = given.find('=');
  if (sign == std::string::npos)
    return false;
  auto& kinds = wire::device_kind_names;
  auto kind = std::find(kinds.begin() + 1, kinds.end(), given.substr(0, sign));
  auto policy = std::find(policies.begin(), policies.end(), given.substr(sign + 1));
  if (kind == kinds.end() || policy == policies.end())
    return false;
  out.second[static_cast<size_t>(kind - kinds.begin())] =
    static_cast<second_login>(policy - policies.begin());
  return true;
}

} // namespace

std::optional<int> parse_options(int argc, char** argv, node_options& out) {
  CLI::App app{"A node of the Parley messaging engine.", "parleyd"};
  app.footer(footer);
  cli::add_self_description(app, cli::section::administration,
                            {{"config", commented_config}, {"config-manual", config_manual}});
  // These flags change defaults, so they are read before the others.
  auto has_flag = [argc, argv](std::string_view x) {
    return std::find(argv, argv + argc, x) != argv + argc;
  };
  auto of_system = has_flag("--system");
  auto of_developer = has_flag("--dev") || has_flag("--dev=true");
  add_dev_options(app, out.dev);
  app.add_flag("--system")
    ->description("Runs as the system service: data in /var/lib/parley, options from "
                  "/etc/parley.toml if that exists, else from /etc/parley/parley.toml")
    ->configurable(false);
  auto config = app.set_config("--config", "", "Reads options from FILE (TOML); flags override it");
  config->type_name("FILE");
  auto file = std::make_shared<options_file>(app, *config);
  app.config_formatter(file);
  app.allow_config_extras(CLI::config_extras_mode::error);
  auto data_dir = of_system ? "/var/lib/parley" : out.data_dir.string();
  std::string listen = "127.0.0.1:7710";
  std::string admin_listen = "127.0.0.1:7711";
  std::string http_listen = "127.0.0.1:7712";
  std::string writing = "anyone";
  std::vector<std::string> second;
  int token_days = limits::token_days;
  auto reserve_mib = out.disk_reserve_bytes >> 20;
  app.add_option("--data-dir", data_dir, "Directory for the node's data")
    ->type_name("DIR")
    ->capture_default_str();
  std::string data_key;
  std::string old_data_key;
  app
    .add_option(
      "--data-key", data_key,
      "Key for encryption at rest: a file with 64 hex digits that only its owner can read. The "
      "data directory must be new or already encrypted")
    ->type_name("FILE")
    ->check(CLI::ExistingFile); // An empty name would begin a plain directory.
  app
    .add_option("--old-data-key", old_data_key,
                "Previous data key, for key rotation; it no longer decrypts the data once the "
                "node has started")
    ->type_name("FILE");
  app.add_option("--listen", listen, "Address for clients; port 0 takes a free one")
    ->type_name("HOST:PORT")
    ->capture_default_str();
  app
    .add_option("--admin-listen", admin_listen,
                "Address for parleyctl, which needs the key in DIR/admin.key; 'none' disables it")
    ->type_name("HOST:PORT")
    ->capture_default_str();
  auto http =
    app
      .add_option("--http-listen", http_listen,
                  "Address for monitoring (/metrics, /healthz, /readyz) and the dashboard; 'none' "
                  "disables it")
      ->type_name("HOST:PORT")
      ->capture_default_str();
  app
    .add_option(
      "--admin-cert", out.admin_tls.certificate,
      "TLS certificate (PEM) for --admin-listen and --http-listen, which then require TLS 1.3. "
      "SIGHUP reloads it")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_option("--admin-cert-key", out.admin_tls.key, "Private key of that certificate (PEM)")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--advertise", out.advertise,
                "Client address of this node that other nodes advertise; by default the address "
                "of --listen, unless that is a wildcard; 'none' disables it")
    ->type_name("HOST:PORT");
  app
    .add_option("--advertise-web", out.advertise_web,
                "Public URL of this node for browsers, such as https://chat1.example.org; by "
                "default the address of --advertise; use 'none' if all nodes are behind one "
                "load balancer")
    ->type_name("URL");
  std::string web_listen;
  app
    .add_option("--web-listen", web_listen,
                "Additional address for browsers, without TLS, for a reverse proxy on this "
                "machine")
    ->type_name("HOST:PORT");
  app
    .add_option("--trusted-proxy", out.trusted_proxies,
                "Address or network of a reverse proxy whose X-Forwarded-For header is trusted; "
                "may be given several times")
    ->type_name("ADDRESS[/BITS]")
    ->check(check_network);
  app
    .add_option("--webhook-allow", out.webhook_networks,
                "A network to which API keys may point webhooks, besides public HTTPS; may be "
                "given several times")
    ->type_name("ADDRESS[/BITS]")
    ->check(check_network);
  app
    .add_option("--webhook-ca", out.webhook_authorities,
                "CA certificates for verifying webhook endpoints, instead of the system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--push-allow", out.push_networks,
                "A network in which Web Push endpoints are allowed, besides public addresses; "
                "may be given several times")
    ->type_name("ADDRESS[/BITS]")
    ->check(check_network);
  app
    .add_option("--push-ca", out.push_authorities,
                "CA certificates for verifying push notification providers, instead of the "
                "system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_flag("--link-previews", out.link_previews,
               "Fetches the title, description and picture of the first link in each message; the "
               "same on all nodes of a cluster");
  app
    .add_option("--link-preview-allow", out.preview_networks,
                "A network from which link previews may be fetched at any port, besides public "
                "addresses; may be given several times")
    ->type_name("ADDRESS[/BITS]")
    ->check(check_network);
  app
    .add_option("--link-preview-ca", out.preview_authorities,
                "CA certificates for verifying the sites of link previews, instead of the "
                "system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--web-origin", out.web_origins,
                "Allowed origin (CORS) besides the node's own, such as https://app.example.org; "
                "may be given several times; * allows all")
    ->type_name("URL")
    ->check(
      [](const std::string& text) { return text.empty() ? "" : core::fault_of_origin(text); });
  app
    .add_option("--tls-cert", out.tls.certificate,
                "TLS certificate chain (PEM) for clients, which must then use TLS 1.2 or 1.3. "
                "SIGHUP reloads it")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_option("--tls-key", out.tls.key, "Private key of that certificate (PEM)")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_flag("--tls-self-signed", out.tls.self_signed,
               "For testing: creates a self-signed certificate in DIR/tls.cert and its key in "
               "DIR/tls.key, unless they exist");
  app.add_flag("--allow-plaintext", out.allow_plaintext,
               "Allows listening without TLS on addresses other than loopback");
  app
    .add_option("--writing", writing,
                "Who may send a user direct messages: anyone, or contacts only; the same on all "
                "nodes of a cluster")
    ->check(CLI::IsMember({"anyone", "contacts"}))
    ->capture_default_str();
  app
    .add_option("--second-login", second,
                "Policy for a login while another device of the same kind is online: coexist "
                "(by default), replace-oldest or reject; the same on all nodes of a cluster")
    ->type_name("mobile|desktop|web|bot=POLICY,...")
    ->delimiter(',');
  app
    .add_option("--token-days", token_days,
                "Days of inactivity after which a device's token expires; 0: never; the same on "
                "all nodes of a cluster")
    ->check(CLI::Range(0, 36500))
    ->capture_default_str();
  app.add_flag("--no-chat", out.no_chat, "Disables the web chat at /");
  app.add_flag("--no-compression", out.no_compression,
               "Sends lists and pages uncompressed over HTTP and WebSocket");
  app.add_flag("--search", out.search,
               "Enables full-text search of messages; the same on all nodes of a cluster");
  app
    .add_flag("--search-prefixes", out.search_prefixes,
              "Also indexes word prefixes, so that users can search as they type; this roughly "
              "doubles the index; the same on all nodes of a cluster")
    ->needs("--search");
  app.add_flag("--sealed", out.sealed,
               "Lets users turn on end-to-end encryption (sealed conversations, beta), which "
               "hides content from hooks, search and backends; conversations that are already "
               "sealed work without it; the same on all nodes of a cluster");
  add_period(app, "--keep-for", out.keep.seconds,
             "Retention period after which messages are deleted, such as 12h or 90d; by default "
             "never; the same on all nodes of a cluster");
  app
    .add_option(
      "--keep-messages", out.keep.messages,
      "Maximum number of messages kept per conversation, not counting changes to them; the "
      "oldest are deleted first; 0: unlimited; the same on all nodes of a cluster")
    ->capture_default_str();
  add_safety_options(app, out);
  app.add_flag("--notices", out.notices,
               "Keeps a feed of users who were away when a message arrived, for your own push "
               "service; the same on all nodes of a cluster");
  add_issuer_options(app, out.issuer);
  app
    .add_option("--sign-in-url", out.sign_in_url,
                "The page of your app that signs people in to the web chat")
    ->type_name("URL")
    ->check([](const std::string& x) -> std::string {
      return x.starts_with("https://") || x.starts_with("http://")
               ? ""
               : "must begin with https:// or http://";
    });
  app
    .add_option("--connections", out.connections, "Maximum number of concurrent client connections")
    ->check(CLI::Range(size_t{1}, limits::connections))
    ->capture_default_str();
  app
    .add_option("--connections-per-address", out.connections_per_address,
                "Maximum number of connections from one IP address or one IPv6 /64 network")
    ->check(CLI::Range(size_t{1}, limits::connections))
    ->capture_default_str();
  app.add_flag("--limit-loopback", out.limit_loopback,
               "Also applies the limits on connections, failed logins and registrations to "
               "loopback clients");
  app
    .add_option("--user-rate", out.user_rate,
                "Rate limit per user on this node, in requests per second; 0: unlimited")
    ->check(CLI::Range(0u, 1'000'000u))
    ->capture_default_str();
  app
    .add_option("--max-queue-delay", out.max_queue_delay_ms,
                "Refuses requests that would wait longer than this, in milliseconds; 0: never")
    ->check(CLI::Range(0u, 5000u))
    ->capture_default_str();
  app
    .add_option("--io-threads", out.io_threads,
                "Threads that serve clients; 0: one per core, but one on two cores")
    ->check(CLI::Range(0, static_cast<int>(limits::io_threads)))
    ->capture_default_str();
  app.add_flag("--no-io-uring", out.no_io_uring,
               "Uses plain socket calls even where io_uring is available");
  app.add_option("--workers", out.workers, "Scheduler threads; 0: one per core")
    ->check(CLI::Range(0, 1024))
    ->capture_default_str();
  app.add_option("--hashers", out.hashers, "Threads that hash passwords")
    ->check(CLI::Range(1, 64))
    ->capture_default_str();
  app
    .add_option("--disk-reserve", reserve_mib,
                "Free MiB below which writes are refused (storage_full)")
    ->check(CLI::Range(uint64_t{0}, UINT64_MAX >> 20))
    ->capture_default_str();
  app.add_option("--file-limit", out.file_mib, "Maximum size of a file, in MiB")
    ->check(CLI::Range(uint64_t{1}, limits::file_bytes_max >> 20))
    ->capture_default_str();
  app.add_option("--file-quota", out.user_files_mib, "File storage quota per user, in MiB")
    ->check(CLI::Range(uint64_t{1}, uint64_t{1} << 40))
    ->capture_default_str();
  app
    .add_option("--file-grace", out.file_grace_seconds,
                "Seconds after which a file that no message refers to is deleted")
    ->check(CLI::Range(uint64_t{1}, uint64_t{1} << 30))
    ->capture_default_str();
  add_object_options(app, out.objects);
  auto cache = app
                 .add_option("--cache", out.cache_mib,
                             "Size of the block cache, in MiB; by default at most an eighth of "
                             "the memory that the node may use")
                 ->check(CLI::Range(uint64_t{0}, UINT64_MAX >> 20))
                 ->capture_default_str();
  std::vector<std::string_view> levels;
  levels.reserve(log::levels.size());
  for (auto& [name, level] : log::levels)
    levels.push_back(name);
  app.add_option("--log-level", out.log_level, "Log level (parleyctl log changes it at run time)")
    ->check(CLI::IsMember(levels))
    ->capture_default_str();
  app
    .add_option("--log-format", out.log_format,
                "Log format: one logfmt line or one JSON object per event")
    ->check(CLI::IsMember({"logfmt", "json"}))
    ->capture_default_str();
  app.add_option("--log-file", out.log_file, "Where to log besides standard error")
    ->type_name("FILE");
  std::vector<std::string> nodes;
  app.add_option("--node", out.self.value, "Number of this node in its cluster")
    ->check(CLI::Range(1, 65535))
    ->capture_default_str();
  app
    .add_option("--nodes", nodes,
                "At a node's first start in a cluster: the cluster's nodes (only this one, if "
                "others will join it), each with its address for other nodes and its "
                "availability zone")
    ->type_name("NUMBER=HOST:PORT[/ZONE],...")
    ->delimiter(',');
  app.add_flag("--join", out.join,
               "At the first start: joins an existing cluster, which must admit this node "
               "(parleyctl cluster join)");
  app.add_flag("--replace-lost", out.replace_lost,
               "If this node is a known member but its data directory is empty, takes a new "
               "number and replaces the lost node. A new cluster then starts only when all "
               "--nodes are up");
  app.add_option("--replicas", out.replicas, "Replication factor of a new cluster: 3 or 5")
    ->default_str(std::to_string(out.replicas));
  app
    .add_option("--cluster-key", out.cluster_key,
                "File with the cluster's shared keys, one key of 64 hex digits per line, the "
                "same on all nodes")
    ->type_name("FILE");
  app
    .add_option("--node-ca", out.between_nodes.authority,
                "CA certificate that signed the certificates of all nodes (PEM)")
    ->type_name("FILE");
  app.add_option("--node-cert", out.between_nodes.certificate, "Certificate of this node (PEM)")
    ->type_name("FILE");
  app.add_option("--node-cert-key", out.between_nodes.key, "Private key of that certificate (PEM)")
    ->type_name("FILE");
  cli::refuse_octal_numbers(app);
  try {
    // CLI11 2.4 reads a default file only if its callback is forced.
    if (auto standard = of_developer ? "" : standard_config(of_system); !standard.empty())
      config->default_str(standard)->required()->force_callback();
    app.parse(argc, argv);
    if (out.dev.is_on)
      settle_dev_options(app, out);
    else
      read_environment(app);
    if (!out.sign_in_url.empty() && !out.issuer.is_given())
      throw CLI::RequiresError{"--sign-in-url", "--jwt-key or --jwt-jwks"};
  } catch (const CLI::Success& done) {
    return app.exit(done);
  } catch (const CLI::ParseError& error) {
    std::cerr << "parleyd: " << file->with_place(error.what()) << " (try --help)\n";
    return 2;
  }
  if (auto wrong = check_data_dir(data_dir, *file); !wrong.empty()) {
    std::cerr << "parleyd: " << wrong << "\n";
    return 2;
  }
  out.data_dir = data_dir;
  out.data_key = data_key;
  out.old_data_key = old_data_key;
  if (data_key.empty() && !old_data_key.empty()) {
    std::cerr << "parleyd: --old-data-key needs --data-key\n";
    return 2;
  }
  if (writing == "contacts")
    out.writing = parley::writing::contacts;
  if (auto wrong = check_issuer_options(out.issuer); !wrong.empty()) {
    std::cerr << "parleyd: " << wrong << "\n";
    return 2;
  }
  if (auto wrong = check_object_options(out.objects, !data_key.empty()); !wrong.empty()) {
    std::cerr << "parleyd: " << wrong << "\n";
    return 2;
  }
  if (out.admin_tls.certificate.empty() != out.admin_tls.key.empty()) {
    std::cerr << "parleyd: --admin-cert and --admin-cert-key must be given together\n";
    return 2;
  }
  auto operators_anywhere = out.allow_plaintext || out.admin_tls.enabled();
  out.logins.token_life = std::chrono::hours{24} * token_days;
  for (auto& x : second)
    if (!add_second_login(x, out.logins)) {
      std::cerr << "parleyd: --second-login must be KIND=POLICY with a kind of mobile, desktop, "
                   "web, bot and a policy of coexist, replace-oldest, reject, not '"
                << x << "'\n";
      return 2;
    }
  // A node for development that leaves the usual port for clients leaves the other two as well.
  if (out.dev.is_fixture && app.count("--listen") == 0)
    listen = any_port;
  if (out.dev.is_on && !listen.ends_with(":7710")) {
    admin_listen = app.count("--admin-listen") != 0 ? admin_listen : any_port;
    http_listen = http->count() != 0 ? http_listen : any_port;
  }
  out.disk_reserve_bytes = reserve_mib << 20;
  out.admin = admin_listen != "none";
  auto& tls = out.tls;
  if (tls.certificate.empty() != tls.key.empty() || (tls.self_signed && !tls.key.empty())) {
    std::cerr << "parleyd: --tls-cert and --tls-key must be given together, and not with "
                 "--tls-self-signed\n";
    return 2;
  }
  if (!web_listen.empty()
      && !read_address("--web-listen", web_listen, out.allow_plaintext, out.web_host, out.web_port))
    return 2;
  if (!read_address("--listen", listen, out.allow_plaintext || tls.enabled(), out.host, out.port))
    return 2;
  if (out.admin
      && !read_address("--admin-listen", admin_listen, operators_anywhere, out.admin_host,
                       out.admin_port))
    return 2;
  out.http = http_listen != "none";
  out.http_chosen = http->count() != 0 || out.dev.is_on;
  out.cache_chosen = cache->count() != 0;
  if (out.http
      && !read_address("--http-listen", http_listen, operators_anywhere, out.http_host,
                       out.http_port))
    return 2;
  auto& web = out.advertise_web;
  if (!web.empty() && web != "none"
      && ((!web.starts_with("https://") && !web.starts_with("http://")) || web.ends_with('/'))) {
    std::cerr << "parleyd: --advertise-web must be http://HOST[:PORT] or https://HOST[:PORT], not '"
              << web << "'\n";
    return 2;
  }
  if (!out.advertise.empty() && out.advertise != "none" && !parse_address(out.advertise)) {
    std::cerr << "parleyd: --advertise must be HOST:PORT, not '" << out.advertise << "'\n";
    return 2;
  }
  for (auto& x : nodes)
    if (!add_node(x, out.nodes)) {
      std::cerr << "parleyd: --nodes must be NUMBER=HOST:PORT[/ZONE], each number once, not '" << x
                << "'\n";
      return 2;
    }
  if (auto wrong = check_cluster(out); !wrong.empty()) {
    std::cerr << "parleyd: " << wrong << "\n";
    return 2;
  }
  return std::nullopt;
}

} // namespace parley
