#include "node/options/options.hpp"

#include "actors/core/web/network.hpp"
#include "actors/core/web/web_rules.hpp"
#include "actors/log.hpp"
#include "node/options/options_dev.hpp"
#include "node/options/options_environment.hpp"
#include "node/options/options_file.hpp"
#include "node/options/options_manual.hpp"
#include "node/options/options_safety.hpp"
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
  return core::network::parse(text) ? "" : text + " is no address, as in 10.0.0.0/8";
}

constexpr auto any_port = "127.0.0.1:0";

constexpr auto footer = R"(Every option is also a line of the file of options, and a variable of the
environment: PARLEY_LISTEN for --listen. Those that name a file end in _FILE,
as in PARLEY_TLS_KEY_FILE. Flags win over the file, and the file over the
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
    return "--replace-lost wants --nodes to say where this node listens, and where the others do";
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
    return "--replicas is 3 or 5: fewer do not survive the loss of one";
  if (x.nodes.size() > 1 && !x.join && x.nodes.size() < x.replicas)
    return "--nodes wants " + std::to_string(x.replicas)
           + " nodes or more, one for each replica; or one, which others will join";
  if (x.join && x.nodes.size() < 2)
    return "--join wants --nodes to say where this node listens, and where another one does";
  if (tls.authority.empty() != tls.certificate.empty() || tls.authority.empty() != tls.key.empty())
    return "--node-ca, --node-cert and --node-cert-key go together";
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
    return "--data-dir is empty; say where everything is kept";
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
    std::cerr << "parleyd: " << option << " wants HOST:PORT, not '" << text << "'"
              << (bare_ipv6 ? "; an IPv6 address stands in brackets, as in [::1]:7710\n" : "\n");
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
            << "add --allow-plaintext to listen there all the same (PARLEY_ALLOW_PLAINTEXT=yes)\n";
  return false;
}

/// KIND=POLICY
bool add_second_login(const std::string& given, login_rules& out) {
  constexpr std::array<std::string_view, 3> policies{"coexist", "replace-oldest", "reject"};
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
    ->description("Is the service of this machine: data in /var/lib/parley, options from "
                  "/etc/parley.toml if that exists, else from /etc/parley/parley.toml")
    ->configurable(false);
  auto config = app.set_config("--config", "", "Read options from FILE (TOML); flags win");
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
  app.add_option("--data-dir", data_dir, "Where everything is kept")
    ->type_name("DIR")
    ->capture_default_str();
  std::string data_key;
  std::string old_data_key;
  app
    .add_option(
      "--data-key", data_key,
      "Encrypts rows and files in DIR, which has to be new or encrypted: a file with 64 hex "
      "digits that only its owner can read")
    ->type_name("FILE")
    ->check(CLI::ExistingFile); // An empty name would begin a plain directory.
  app
    .add_option("--old-data-key", old_data_key,
                "To change it: the key until now, which opens nothing once the node has started")
    ->type_name("FILE");
  app.add_option("--listen", listen, "Address for clients; port 0 takes a free one")
    ->type_name("HOST:PORT")
    ->capture_default_str();
  app
    .add_option("--admin-listen", admin_listen,
                "Address for parleyctl, which needs the key in DIR/admin.key; 'none': nowhere")
    ->type_name("HOST:PORT")
    ->capture_default_str();
  auto http =
    app
      .add_option(
        "--http-listen", http_listen,
        "Address for monitoring (/metrics, /healthz, /readyz) and the dashboard; 'none': nowhere")
      ->type_name("HOST:PORT")
      ->capture_default_str();
  app
    .add_option(
      "--admin-cert", out.admin_tls.certificate,
      "Certificate for both of these addresses (PEM), which then speak only TLS 1.3. SIGHUP "
      "reads it again")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_option("--admin-cert-key", out.admin_tls.key, "Key of that certificate (PEM)")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--advertise", out.advertise,
                "Where clients of other nodes of the cluster find this one; by default the address "
                "of --listen, unless that is a wildcard; 'none': nowhere")
    ->type_name("HOST:PORT");
  app
    .add_option("--advertise-web", out.advertise_web,
                "Where browsers find this node, as in https://chat1.example.org; by default the "
                "address of --advertise; 'none': nowhere, as behind one balancer for all nodes")
    ->type_name("URL");
  std::string web_listen;
  app
    .add_option("--web-listen", web_listen,
                "One more address for browsers, in plain text: for a proxy on this machine")
    ->type_name("HOST:PORT");
  app
    .add_option("--trusted-proxy", out.trusted_proxies,
                "A proxy before this node, or a network of them: who a client is stands in its "
                "X-Forwarded-For; may be given several times")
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
                "Certificates that vouch for receivers of webhooks, instead of the system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--push-allow", out.push_networks,
                "A network in which Web Push services may be, besides public addresses; may be "
                "given several times")
    ->type_name("ADDRESS[/BITS]")
    ->check(check_network);
  app
    .add_option("--push-ca", out.push_authorities,
                "Certificates that vouch for providers of push notifications, instead of the "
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
                "Certificates that vouch for the sites of link previews, instead of the system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--web-origin", out.web_origins,
                "Whose pages may connect to this node besides its own, as in "
                "https://app.example.org; may be given several times; *: all")
    ->type_name("URL")
    ->check(
      [](const std::string& text) { return text.empty() ? "" : core::fault_of_origin(text); });
  app
    .add_option("--tls-cert", out.tls.certificate,
                "Certificate for clients, with those between it and its authority (PEM): they must "
                "speak TLS 1.2 or 1.3. SIGHUP reads it again")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_option("--tls-key", out.tls.key, "Key of that certificate (PEM)")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_flag("--tls-self-signed", out.tls.self_signed,
               "For a trial: makes a certificate in DIR/tls.cert, with its key in DIR/tls.key, "
               "unless they are there");
  app.add_flag("--allow-plaintext", out.allow_plaintext,
               "Listen on an address other than loopback although connections are plain text");
  app
    .add_option("--writing", writing,
                "Who may write to whom in direct chats: anyone, or contacts only; the same on all "
                "nodes of a cluster")
    ->check(CLI::IsMember({"anyone", "contacts"}))
    ->capture_default_str();
  app
    .add_option("--second-login", second,
                "What becomes of a login while another device of its kind is online: coexist (by "
                "default), replace-oldest or reject; the same on all nodes of a cluster")
    ->type_name("mobile|desktop|web|bot=POLICY,...")
    ->delimiter(',');
  app
    .add_option("--token-days", token_days,
                "Days after which a device that was not used must give the password again; 0: "
                "never; the same on all nodes of a cluster")
    ->check(CLI::Range(0, 36500))
    ->capture_default_str();
  app.add_flag("--no-chat", out.no_chat, "Shows browsers no web chat at /");
  app.add_flag("--no-compression", out.no_compression,
               "Sends lists and pages uncompressed over HTTP and WebSocket");
  app.add_flag("--search", out.search,
               "Indexes the words of messages from now on, so that users can search; each costs a "
               "row; the same on all nodes of a cluster");
  app
    .add_flag("--search-prefixes", out.search_prefixes,
              "Also indexes the beginnings of words, so that users can search as they type; this "
              "about doubles the rows; the same on all nodes of a cluster")
    ->needs("--search");
  app.add_flag("--sealed", out.sealed,
               "Lets users turn on end-to-end encryption (beta), which hooks, search and backends "
               "cannot read; what is sealed works without it; the same on all nodes of a cluster");
  add_period(app, "--keep-for", out.keep.seconds,
             "Time after which messages are let go, as in 12h or 90d; by default never; the same "
             "on all nodes of a cluster");
  app
    .add_option(
      "--keep-messages", out.keep.messages,
      "Messages of a conversation beyond which the oldest are let go, changes not counted; "
      "0: none are; the same on all nodes of a cluster")
    ->capture_default_str();
  add_safety_options(app, out);
  app.add_flag("--notices", out.notices,
               "Keeps a feed of who was away when something was written, for push services; the "
               "same on all nodes of a cluster");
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
  app.add_option("--connections", out.connections, "Connections of clients at a time")
    ->check(CLI::Range(size_t{1}, limits::connections))
    ->capture_default_str();
  app
    .add_option("--connections-per-address", out.connections_per_address,
                "Of them from one address, or from one network of 64 bits of IPv6")
    ->check(CLI::Range(size_t{1}, limits::connections))
    ->capture_default_str();
  app.add_flag("--limit-loopback", out.limit_loopback,
               "Bound connections, wrong passwords and new accounts from this machine like those "
               "from others");
  app
    .add_option("--user-rate", out.user_rate,
                "Requests a second that a user may send to this node; 0: any number")
    ->check(CLI::Range(0u, 1'000'000u))
    ->capture_default_str();
  app
    .add_option("--io-threads", out.io_threads,
                "Threads that serve clients; 0: one for every four cores")
    ->check(CLI::Range(0, static_cast<int>(limits::io_threads)))
    ->capture_default_str();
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
  app.add_option("--file-limit", out.file_mib, "MiB that one file may have")
    ->check(CLI::Range(uint64_t{1}, limits::file_bytes_max >> 20))
    ->capture_default_str();
  app.add_option("--file-quota", out.user_files_mib, "MiB that all files of a user may have")
    ->check(CLI::Range(uint64_t{1}, uint64_t{1} << 40))
    ->capture_default_str();
  app
    .add_option("--file-grace", out.file_grace_seconds,
                "Seconds after which a file that no message names is deleted")
    ->check(CLI::Range(uint64_t{1}, uint64_t{1} << 30))
    ->capture_default_str();
  add_object_options(app, out.objects);
  auto cache = app
                 .add_option("--cache", out.cache_mib,
                             "MiB for recently read blocks; by default at most an eighth of the "
                             "memory that the node may use")
                 ->check(CLI::Range(uint64_t{0}, UINT64_MAX >> 20))
                 ->capture_default_str();
  std::vector<std::string_view> levels;
  levels.reserve(log::levels.size());
  for (auto& [name, level] : log::levels)
    levels.push_back(name);
  app.add_option("--log-level", out.log_level, "How much to log (parleyctl log changes it)")
    ->check(CLI::IsMember(levels))
    ->capture_default_str();
  app.add_option("--log-format", out.log_format, "How: a line of logfmt, or a JSON object")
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
                "At a node's first start in a cluster: the nodes that make it (this one alone, if "
                "others will join it), where each listens for the others, and what may fail "
                "together with it")
    ->type_name("NUMBER=HOST:PORT[/ZONE],...")
    ->delimiter(',');
  app.add_flag("--join", out.join,
               "At the first start: the cluster is there already and will let this node in "
               "(parleyctl cluster join)");
  app.add_flag("--replace-lost", out.replace_lost,
               "With an empty data directory where the cluster knows one: takes a new number and "
               "replaces the lost node. A new cluster then begins only when all --nodes are up");
  app.add_option("--replicas", out.replicas, "Of everything, in a cluster that begins: 3 or 5")
    ->default_str(std::to_string(out.replicas));
  app
    .add_option("--cluster-key", out.cluster_key,
                "File with a key of 64 hex digits a line, the same on all nodes")
    ->type_name("FILE");
  app
    .add_option("--node-ca", out.between_nodes.authority,
                "Certificate that signed those of all nodes (PEM)")
    ->type_name("FILE");
  app.add_option("--node-cert", out.between_nodes.certificate, "Certificate of this node (PEM)")
    ->type_name("FILE");
  app.add_option("--node-cert-key", out.between_nodes.key, "Key of that certificate (PEM)")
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
    std::cerr << "parleyd: --admin-cert and --admin-cert-key go together\n";
    return 2;
  }
  auto operators_anywhere = out.allow_plaintext || out.admin_tls.enabled();
  out.logins.token_life = std::chrono::hours{24} * token_days;
  for (auto& x : second)
    if (!add_second_login(x, out.logins)) {
      std::cerr << "parleyd: --second-login wants KIND=POLICY with a kind of mobile, desktop, web, "
                   "bot and a policy of coexist, replace-oldest, reject, not '"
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
    std::cerr << "parleyd: --tls-cert and --tls-key go together, and not with --tls-self-signed\n";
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
    std::cerr << "parleyd: --advertise-web wants http://HOST[:PORT] or https://HOST[:PORT], not '"
              << web << "'\n";
    return 2;
  }
  if (!out.advertise.empty() && out.advertise != "none" && !parse_address(out.advertise)) {
    std::cerr << "parleyd: --advertise wants HOST:PORT, not '" << out.advertise << "'\n";
    return 2;
  }
  for (auto& x : nodes)
    if (!add_node(x, out.nodes)) {
      std::cerr << "parleyd: --nodes wants NUMBER=HOST:PORT[/ZONE], each number once, not '" << x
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
