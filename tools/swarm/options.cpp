#include "tools/swarm/options.hpp"

#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "tools/cli/generate.hpp"
#include "tools/cli/numbers.hpp"

#include "tools/client/connect_options.hpp"

#include <CLI/CLI.hpp>
#include <sys/resource.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace parley::swarm {

namespace {

/// Bad options and other reasons not to start; see main.cpp.
constexpr int setup_error = 2;

/// One process has one address, and the system some 28,000 ports for it.
constexpr size_t most_users = 28'000;
constexpr size_t most_accounts = 10'000'000;

/// What the program opens besides connections.
constexpr size_t other_files = 64;

constexpr auto footer = R"(Scenarios:
  pairs    half of the users each send to one partner, --window in flight
  rooms    rooms of --room-size; some publish, some leave, join, are kicked and invited;
           at the end rooms and members have to agree on who is in
  offline  half of the users are away while messages are stored for them, come
           back and drain while new ones keep coming, some break off in the middle
  storm    pairs, and everybody reconnects at random times
  mixed    all of it at once, second devices, typing, presence, files, receipts, unread counts,
           threads, attachments and disappearing messages
  watchers one room of --room-size, in which some publish; all other users watch it
           without joining; needs --api-key
  live     one live room of all users, in which some publish; counts drops, checks nothing
  idle     logged-in connections that are held and do nothing
  import   makes --users accounts without passwords, and no connections

Accounts are imported with the token of the service account, which parleyd
leaves in DATA-DIR/service.token; without it they register with a password.
Unless --service-token names the file, the node must prove that it knows the
token before it is sent.

Exit status: 0 all guarantees held, 1 one was violated (see the report), 2 the run
could not start.)";

} // namespace

options parse_options(int argc, char** argv) {
  options result;
  client::connect_options connect;
  CLI::App app{"Load generator for parleyd that verifies every delivery.", "parley-swarm"};
  app.footer(footer);
  cli::add_self_description(app, cli::section::commands);
  connect.add_to(app);
  app.add_option("--scenario", result.scenario, "Load scenario (see below)")
    ->check(CLI::IsMember(
      {"pairs", "rooms", "offline", "storm", "mixed", "watchers", "live", "idle", "import"}))
    ->capture_default_str();
  app.add_option("--users", result.users, "Accounts, each with a connection")
    ->check(CLI::Range(size_t{2}, most_accounts))
    ->capture_default_str();
  app.add_option("--seconds", result.seconds, "Duration of the load; SIGUSR1 ends it sooner")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  app.add_option("--rate", result.rate, "Total messages per second; 0: unlimited")
    ->check(CLI::NonNegativeNumber)
    ->capture_default_str();
  app.add_option("--window", result.window, "Unacknowledged messages per sender")
    ->check(CLI::Range(size_t{1}, limits::credit_sends))
    ->capture_default_str();
  app
    .add_flag("--open-loop", result.open_loop,
              "Keeps --rate however slowly the node answers; messages wait in the clients")
    ->excludes("--window");
  app.add_option("--size", result.size, "Message size, in bytes")
    ->check(CLI::Range(size_t{32}, limits::text_bytes))
    ->capture_default_str();
  app.add_option("--room-size", result.room_size, "Members of a room")
    ->check(CLI::Range(size_t{3}, most_users))
    ->capture_default_str();
  app.add_option("--publishers", result.publishers, "Members of a room who write")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  app.add_option("--absent", result.absent, "Additional members of each room who never connect")
    ->check(CLI::Range(size_t{0}, limits::members_per_room - 3))
    ->capture_default_str();
  app.add_option("--stay", result.stay, "Seconds between two reconnects of a user, in a storm")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  app
    .add_option("--drain-seconds", result.drain_seconds,
                "Seconds to wait for outstanding deliveries after the load")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  app.add_option("--service-token", result.service_token, "File with the service account's token")
    ->capture_default_str();
  app
    .add_option("--api-key", result.api_key,
                "File with an API key that has the scopes configure and rooms")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app.add_option("--tag", result.tag, "Tag included in all names; by default random");
  app.add_flag("--in-json", result.in_json, "Bots use the JSON protocol, over ws:// or wss://");
  app.add_flag("--gather-acks", result.gather_acks, "Bots acknowledge in batches, as apps do");
  app.add_flag("--as-apps", result.as_apps,
               "Bots load their lists and chats, and mark messages as read, as the SDKs do");
  app.add_option("--json", result.json,
                 "Writes the result as JSON to this file; - is standard output");
  app.add_option("--html", result.html,
                 "Writes an HTML report with plots to this file; - is standard output");
  cli::refuse_octal_numbers(app);
  try {
    app.parse(argc, argv);
    result.service_token_named = app.count("--service-token") != 0;
  } catch (const CLI::ParseError& e) {
    std::exit(app.exit(e) == 0 ? 0 : setup_error);
  }
  if (auto read = connect.read(result.nodes, result.tls, result.websocket); !read.ok()) {
    std::fprintf(stderr, "parley-swarm: %s\n", read.text.c_str());
    std::exit(setup_error);
  }
  if (result.scenario != "import" && result.users > most_users) {
    std::fprintf(stderr, "parley-swarm: --users: at most %zu with connections\n", most_users);
    std::exit(setup_error);
  }
  if (result.scenario == "watchers" && result.api_key.empty()) {
    std::fputs("parley-swarm: the scenario watchers needs --api-key\n", stderr);
    std::exit(setup_error);
  }
  if (result.scenario == "watchers"
      && result.room_size > std::min(result.users - 1, limits::names_per_request)) {
    std::fprintf(stderr,
                 "parley-swarm: --room-size: less than --users, and at most %zu with watchers\n",
                 limits::names_per_request);
    std::exit(setup_error);
  }
  if (result.open_loop && result.rate == 0) {
    std::fputs("parley-swarm: --open-loop needs a --rate\n", stderr);
    std::exit(setup_error);
  }
  if (result.scenario == "import" && !result.html.empty()) {
    std::fputs("parley-swarm: --html: an import has no plots\n", stderr);
    std::exit(setup_error);
  }
  if (result.tag.empty()) {
    char tag[16];
    std::snprintf(tag, sizeof tag, "%08x", static_cast<unsigned>(random_number()));
    result.tag = tag;
  }
  return result;
}

bool allow_connections(size_t users) {
  auto wanted = static_cast<rlim_t>(users + users / 2 + other_files); // Second devices.
  rlimit now{};
  if (getrlimit(RLIMIT_NOFILE, &now) != 0)
    return false;
  if (now.rlim_cur >= wanted)
    return true;
  rlimit more{std::max(wanted, now.rlim_cur), std::max(wanted, now.rlim_max)};
  if (setrlimit(RLIMIT_NOFILE, &more) == 0)
    return true;
  more = {now.rlim_max, now.rlim_max};
  return setrlimit(RLIMIT_NOFILE, &more) == 0 && now.rlim_max >= users + other_files;
}

} // namespace parley::swarm
