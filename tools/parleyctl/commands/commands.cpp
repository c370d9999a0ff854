#include "tools/parleyctl/commands/commands.hpp"

#include "schema/admin/admin_words.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/tenants.hpp"
#include "schema/text/month.hpp"
#include "tools/client/secret_file.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/commands/inspect_actor.hpp"
#include "tools/parleyctl/commands/job_commands.hpp"
#include "tools/parleyctl/commands/paged_commands.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"
#include "tools/parleyctl/top/top.hpp"
#include "tools/text/printable.hpp"

#include <CLI/CLI.hpp>
#include <charconv>
#include <thread>

namespace parley::ctl {

namespace {

/// In words what is wrong with it; nothing if it is well.
std::string read_node(const std::string& text, join_node& out) {
  auto node = parse_node(text);
  if (!node)
    return text + " is not a valid NUMBER=HOST:PORT[/ZONE]";
  out = {node->id, node->at, node->zone};
  return {};
}

std::string check_name(const std::string& text) {
  return normalize_name(text) ? "" : text + ": " + std::string{text_of(ec::bad_name)};
}

/// A number, or a client message id.
std::optional<inspect_message> read_message(std::string_view text) {
  inspect_message result;
  auto number = text;
  if (auto slash = text.find('/'); slash != text.npos) {
    if (!from_hex(text.substr(0, slash), result.device))
      return std::nullopt;
    number = text.substr(slash + 1);
  }
  auto& to = result.device ? result.counter : result.seq;
  auto [at, error] = std::from_chars(number.data(), number.data() + number.size(), to);
  auto is_whole = at == number.data() + number.size();
  return is_whole && error == std::errc{} && to != 0 ? std::optional{result} : std::nullopt;
}

std::string check_message(const std::string& text) {
  return read_message(text) ? "" : text + " is neither a number nor DEVICE/COUNTER";
}

std::string check_device(const std::string& text) {
  return parse_hex<device_id>(text) ? "" : text + " is not an id of 16 hexadecimal digits";
}

CLI::Option* add_number(CLI::App& to, const char* name, uint64_t& out, uint64_t least,
                        uint64_t most, const char* help) {
  return to.add_option(name, out, help)->required()->check(CLI::Range(least, most));
}

int compact_and_wait(const options& how) {
  if (how.at)
    return fail(bad_usage, "--wait cannot be used with --at: name the node with --node");
  patient_connection node{how};
  auto count_failures = [&node] {
    auto figures = node.ask(admin::ask_figures{});
    auto count = find_fact(figures, "parley_store_failed_compactions_total");
    return count != nullptr ? std::get<double>(count->value) : 0;
  };
  auto failures = count_failures();
  node.ask(admin::compact{});
  for (auto is_running = true; is_running; std::this_thread::sleep_for(limits::erasure_poll)) {
    auto figures = node.ask(admin::ask_figures{});
    auto running = find_fact(figures, "parley_store_compactions");
    if (running == nullptr)
      return fail(failed, "the node is too old for --wait; its log shows the end as files-merged");
    is_running = std::get<double>(running->value) != 0;
  }
  if (count_failures() > failures)
    return fail(failed, "the compaction has failed; see files-not-merged in the node's log");
  return how.json ? print(nlohmann::json{{"merging", false}})
                  : print(std::string{"the compaction has ended\n"});
}

std::string addressee_in(const options& how) {
  return admin::in_words(std::get<admin::give_command>(how.question).to);
}

std::string warn_of_closing_account(const options& how) {
  return "This closes the account of " + addressee_in(how)
         + " for good. Nobody can log in as it, and the name stays taken.";
}

std::string warn_of_closing_room(const options& how) {
  return "This dissolves " + addressee_in(how) + " for good. Nobody can write there again.";
}

/// Returns an empty text if the service has no key of that name.
std::string warn_of_replacing_key(const options& how) {
  auto& order = std::get<admin::give_command>(how.question);
  auto name = normalize_name(std::get<add_key>(order.what).name).value_or("");
  std::string key;
  if (!read_admin_key(how, key).ok())
    return {};
  auto service = admin_connection{how, key}.ask(admin::give_command{order.to, inspect_state{}});
  auto found = std::get_if<facts>(&service.body);
  auto keys = found != nullptr ? find_fact(*found, "keys") : nullptr;
  auto has_name = [&name](const fact& x) { return in_words(x.value) == name; };
  if (keys == nullptr || std::ranges::none_of(keys->facts, has_name))
    return {};
  return "This replaces the key " + name + " of " + addressee_in(how)
         + ". Programs with the old one are refused from then on"
         + (std::get<add_key>(order.what).successor_of.empty() ? ", and its users' tokens end."
                                                               : ".");
}

std::string warn_of_removing_node(const options& how) {
  auto& change = std::get<admin::change_cluster>(how.question).what;
  auto replaced = std::get_if<replace_node>(&change);
  auto node = replaced != nullptr ? replaced->node : std::get<leave_node>(change).node;
  return "This moves the replicas of node " + std::to_string(node.value)
         + " away, and then removes it for good. Its number is never let in again.";
}

} // namespace

commands::commands(CLI::App& app, options& out) : out_(out) {
  add(app, "status", "Shows the status of the node and its cluster",
      [this] { ask_all_nodes(admin::ask_status{}); });
  add_actors(app);
  add_inspect(app);
  add_trace(app);
  add_usage(app);
  add_orders(app);
  add(app, "drain", "Moves clients to other nodes and accepts no new ones; the node keeps running",
      [this] { out_.question = admin::start_drain{}; });
  add_keys(app);
  add_renew(app);
  add_cluster(app);
}

template <class Then>
CLI::App* commands::add(CLI::App& to, const char* name, const char* help, Then then) {
  return to.add_subcommand(name, help)->fallthrough()->callback(std::move(then));
}

/// What `what` gives becomes of the user that is named.
template <class Then>
CLI::App* commands::add_to_user(CLI::App& to, const char* name, const char* help, Then what) {
  auto added = add(to, name, help, [this, what] {
    out_.question = admin::give_command{user_named(out_, said_.name), what()};
  });
  added
    ->add_option("USER", said_.name, "User name, or id:ID with the app's or the internal user id")
    ->required()
    ->check(check_user);
  return added;
}

CLI::App* commands::group(CLI::App& to, const char* name, const char* help) {
  auto added = to.add_subcommand(name, help)->fallthrough();
  added->require_subcommand(1);
  return added;
}

void commands::ask_all_nodes(admin::request_body what) {
  out_.question = std::move(what);
  out_.for_all_nodes = true;
}

void commands::add_conversation(CLI::App& to) {
  to.add_option("CONVERSATION", said_.id,
                "Conversation id, key:KEY, or USER,USER for a direct chat")
    ->required()
    ->check(check_conversation);
}

conversation_id commands::conversation() const {
  return conversation_named(out_, said_.id);
}

// -- looking --------------------------------------------------------------------------

void commands::add_actors(CLI::App& app) {
  auto question = [this](double seconds) {
    auto& names = admin::worker_order_names;
    auto sort = std::find(names.begin(), names.end(), said_.sort) - names.begin();
    auto is_conversation =
      admin::is_marked_room(said_.name)
      || (said_.name.find(',') != std::string::npos && check_conversation(said_.name).empty());
    auto of = is_conversation ? in_hex(conversation_named(out_, said_.name))
                              : names_at_node(out_).user(said_.name);
    out_.question = admin::list_workers{.kind = std::string{admin::released_name_of(said_.kind)},
                                        .of = of,
                                        .sort = static_cast<admin::worker_order>(sort),
                                        .limit = said_.limit,
                                        .over_ms = static_cast<uint32_t>(seconds * 1000),
                                        .by_group = !out_.json};
  };
  auto list = add(app, "actors", "Shows the load of each kind of actor, and the busiest actors",
                  [this, question] { question(said_.list_over); });
  auto top = add(app, "top", "Shows a live view of actors, rates and latencies", [this, question] {
    question(said_.top_over);
    out_.job = run_top;
    out_.for_all_nodes = !out_.json; // Scripts add the rates of the nodes up themselves.
  });
  for (auto to : {list, top}) {
    to->add_option("--kind", said_.kind,
                   "Only actors of this kind, such as session, room, inbox, shard or journal");
    to->add_option("--of", said_.name,
                   "Only actors of this user, key:KEY or USER,USER, or with this id prefix");
    to->add_option("--sort", said_.sort, "Sorts by this column, highest first")
      ->check(CLI::IsMember(std::vector<std::string>{admin::worker_order_names.begin(),
                                                     admin::worker_order_names.end()}))
      ->capture_default_str();
    to->add_option("--limit", said_.limit, "Maximum number of rows")
      ->check(CLI::Range(1u, limits::workers_shown))
      ->capture_default_str();
    to->add_option("--every", to == list ? said_.list_over : said_.top_over,
                   "Sampling interval, in seconds")
      ->check(CLI::Range(0.1, 10.0))
      ->capture_default_str();
  }
  top
    ->add_option("--rounds", out_.rounds,
                 "Exits after this many updates; 0: runs until interrupted")
    ->capture_default_str();
  add(app, "stalls", "Lists the latest actor steps, I/O turns and syncs that took over 100 ms",
      [this] { out_.question = admin::list_entries{admin::list_entries::kind::stalls}; });
  add(app, "jobs", "Lists the deletions, erasures and backfills that are running, on all nodes",
      [this] { out_.job = list_jobs; });
  add_audit_command(app, out_);
}

void commands::add_inspect(CLI::App& app) {
  auto inspect = app.add_subcommand("inspect", "Shows the state of a user, room or other actor");
  inspect->fallthrough()->require_subcommand(0, 1)->validate_positionals();
  inspect->add_option("ACTOR", said_.actor, "As `actors` and `top` show it, such as room/355@1")
    ->check([](const std::string& text) { // Any other word is a mistyped command.
      return text.find_first_of("/@") == text.npos ? "not a reference" : "";
    });
  inspect->callback([this, inspect] {
    if (said_.actor.empty() == inspect->get_subcommands().empty())
      throw CLI::ValidationError{"inspect takes either an actor, such as room/355@1, or a command, "
                                 "such as user NAME"};
    if (said_.actor.empty())
      return;
    auto actor = admin::actor_reference::parse(said_.actor);
    if (!actor)
      throw CLI::ValidationError{text::printable(said_.actor)
                                 + " is neither KIND/NUMBER@NODE nor KIND@NODE"};
    out_.job = [actor](const options& how) { return inspect_actor(how, *actor); };
  });
  auto look_at = [this](auto whom) { out_.question = admin::give_command{whom, inspect_state{}}; };
  add_to_user(*inspect, "user", "A user's account, online devices and pending deliveries",
              [] { return inspect_state{}; });
  auto device = add_to_user(*inspect, "device", "A user's device", [this] {
    out_.only = said_.device;
    return inspect_state{};
  });
  device->add_option("DEVICE", said_.device, "As `inspect user` shows it")
    ->required()
    ->check(check_device);
  auto session = add(*inspect, "session", "A connection of a client",
                     [this, look_at] { look_at(session_id{said_.number}); });
  add_number(*session, "SESSION", said_.number, 1, UINT64_MAX, "As `inspect user` shows it");
  for (auto name : {"room", "conversation"})
    add_conversation(*add(*inspect, name, "A room or a direct chat",
                          [this, look_at] { look_at(conversation()); }));
  auto shard = add(*inspect, "shard", "A shard (a partition of users and conversations)",
                   [this, look_at] { look_at(shard_id{static_cast<uint8_t>(said_.number)}); });
  add_number(*shard, "SHARD", said_.number, 0, shard_count - 1, "0 to 63");
  add(*inspect, "journal", "The journal, which performs the node's database writes",
      [look_at] { look_at(admin::the_journal{}); });
  auto peer = add(*inspect, "peer", "The link to another node of the cluster",
                  [this, look_at] { look_at(node_id{said_.number}); });
  add_number(*peer, "NODE", said_.number, 1, 65535, "Node number");
}

void commands::add_usage(CLI::App& app) {
  auto usage =
    add(app, "usage", "Shows a tenant's users, messages and stored bytes, by day", [this] {
      out_.question = admin::give_command{tenant_owner(said_.name), show_usage{said_.other}};
    });
  usage->add_option("TENANT", said_.name, "Name of the tenant")->required();
  usage
    ->add_option("--month", said_.other, "Month in UTC, as YYYY-MM; the default is the current one")
    ->check([](const std::string& x) {
      return month::read(x) ? std::string{} : std::string{month_form};
    });
}

void commands::add_trace(CLI::App& app) {
  auto trace = group(app, "trace", "Traces messages through the cluster");
  auto message =
    add(*trace, "message", "Shows who has received a message, and its path if it was traced",
        [this] { out_.question = admin::ask_way{conversation(), *read_message(said_.other)}; });
  add_conversation(*message);
  message->add_option("MESSAGE", said_.other, "Sequence number, or the sender's DEVICE/COUNTER")
    ->required()
    ->check(check_message);
  auto delivery =
    add_to_user(*trace, "delivery", "Whether a message has reached a user, or why not", [this] {
      return explain_delivery{conversation_named(out_, said_.other), said_.number};
    });
  delivery
    ->add_option("CONVERSATION", said_.other,
                 "Conversation id, key:KEY, or USER,USER for a direct chat")
    ->required()
    ->check(check_conversation);
  add_number(*delivery, "SEQ", said_.number, 1, UINT64_MAX, "Sequence number of the message");
  auto follow = [this](trace_rule rule) {
    rule.every = said_.every;
    rule.until = now() + static_cast<time_us>(said_.followed) * 1'000'000;
    ask_all_nodes(admin::follow{std::move(rule)});
  };
  auto room = add(*trace, "room", "Starts tracing the messages of a room or a direct chat",
                  [this, follow] { follow({conversation()}); });
  add_conversation(*room);
  auto user = add(*trace, "user", "Starts tracing the messages that a user sends",
                  [this, follow] { follow({names_at_node(out_).user(said_.name)}); });
  user->add_option("NAME", said_.name, "User name, or id:ID")->required()->check(check_user);
  for (auto to : {room, user}) {
    to->add_option("--every", said_.every, "Samples one in this many messages")
      ->check(CLI::Range(1u, 1'000'000u))
      ->capture_default_str();
    add_time(*to, "--for", said_.followed, "Stops tracing after this time; by default 10m");
  }
  add(*trace, "off", "Stops all tracing", [this] { ask_all_nodes(admin::stop_following{}); });
}

// -- changing -------------------------------------------------------------------------

void commands::add_orders(CLI::App& app) {
  auto kicks = group(app, "kick", "Disconnects a user or a session; clients may reconnect");
  auto user = add_to_user(*kicks, "user", "All devices of a user, or one", [this] {
    return disconnect_devices{parse_hex<device_id>(said_.device).value_or(device_id{})};
  });
  user->add_option("--device", said_.device, "Only this device")->check(check_device);
  auto session = add(*kicks, "session", "One connection", [this] {
    out_.question = admin::give_command{session_id{said_.number}, disconnect_devices{}};
  });
  add_number(*session, "SESSION", said_.number, 1, UINT64_MAX, "As `inspect user` shows it");

  auto lock = add_to_user(app, "lock", "Disconnects a user and blocks further logins", [this] {
    auto ends = now() + static_cast<time_us>(said_.locked) * 1'000'000;
    return lock_account{said_.locked == 0 ? lock_account::for_good : ends};
  });
  add_time(*lock, "--for", said_.locked, "Duration of the lock, such as 2h or 30d");
  add_to_user(app, "unlock", "Unlocks a user", [] { return lock_account{}; });
  ask_first(add_to_user(app, "close-account",
                        "Closes an account permanently; its name stays reserved",
                        [] { return close_for_good{}; }),
            out_, warn_of_closing_account);
  auto reset =
    add_to_user(app, "reset-password", "Resets a user's password and logs all devices out",
                [this] { return new_password(); });
  reset
    ->add_option("--password-file", said_.password_file,
                 "File whose first line is the new password; by default one is generated and "
                 "printed")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  add_conversation(
    *ask_first(add(app, "close-room", "Dissolves a room, which makes it read-only",
                   [this] { out_.question = admin::give_command{conversation(), dissolve{}}; }),
               out_, warn_of_closing_room));

  add(app, "log", "Shows or sets the log level",
      [this] { out_.question = admin::change_log{said_.other}; })
    ->add_option("LEVEL", said_.other,
                 "debug, info, warn, error or off; omit it to show the current level");
  auto waits = std::make_shared<bool>(false);
  add(app, "compact", "Starts a compaction of the database, which removes deleted data from disk",
      [this, waits] {
        out_.question = admin::compact{};
        if (*waits)
          out_.job = compact_and_wait;
      })
    ->add_flag("--wait", *waits, "Returns when the compaction has ended");
  auto dozes = group(app, "doze", "Unloads an inbox or a room from memory");
  add_to_user(*dozes, "user", "The inbox of a user with no connected devices",
              [] { return passivate{}; });
  add_conversation(*add(*dozes, "room", "A room or a direct chat", [this] {
    out_.question = admin::give_command{conversation(), passivate{}};
  }));
}

reset_password commands::new_password() {
  constexpr size_t letters = 20; // 80 bits.
  if (said_.password_file.empty())
    return {out_.password = to_hex(make_token()).substr(0, letters)};
  auto given = client::first_line_of(said_.password_file);
  if (!given)
    throw CLI::ValidationError{"--password-file",
                               said_.password_file.string() + " has no first line"};
  return {*std::move(given)};
}

void commands::add_keys(CLI::App& app) {
  auto keys = group(app, "key", "Manages API keys for backends");
  auto add_key_option = [this](CLI::App& to) {
    to.add_option("KEY", said_.other, "Key name, unique within the service")
      ->required()
      ->check(check_name);
  };
  auto made = add_to_user(*keys, "add", "Creates an API key and shows it only once", [this] {
    scopes all = scope::none;
    for (auto& x : said_.scopes)
      all |= static_cast<scopes>(
        1 << (std::find(scope::names.begin(), scope::names.end(), x) - scope::names.begin()));
    if (!said_.tenant.empty())
      require_tenants(out_);
    if (said_.expires != 0)
      require_key_expiry(out_);
    return add_key{.user = {},
                   .name = said_.other,
                   .allows = all,
                   .tenant = said_.tenant,
                   .expires = said_.expires,
                   .successor_of = said_.predecessor};
  });
  add_key_option(*ask_first(made, out_, warn_of_replacing_key));
  made
    ->add_option("--scope", said_.scopes,
                 "Scopes of the key: " + CLI::detail::join(scope::names, ", "))
    ->required()
    ->check(CLI::IsMember(std::vector<std::string>{scope::names.begin(), scope::names.end()}));
  add_tenant(*made, said_.tenant, "Binds the service and all of its keys to this tenant");
  add_moment(
    *made, "--expires", said_.expires, true,
    "When the key expires, such as 90d, 2027-06-30 or never; a replaced key keeps its expiry");
  made
    ->add_option("--successor-of", said_.predecessor,
                 "For a planned rotation: the tokens of this key stay valid as long as the new one")
    ->type_name("KEY")
    ->check(check_name);
  add(*keys, "list", "Lists all API keys with their last use and expiry",
      [this] { out_.job = list_keys; });
  add_key_option(*add_to_user(*keys, "remove",
                              "Revokes an API key and the tokens that it has issued",
                              [this] { return remove_key{said_.other}; }));
}

void commands::add_renew(CLI::App& app) {
  auto renew = group(app, "renew", "Rotates keys and reloads certificates");
  add(*renew, "certificate",
      "Reloads the TLS certificates for clients and operators, as SIGHUP does",
      [this] { out_.question = admin::renew{admin::renewed::certificate}; });
  add(*renew, "key", "Rotates the keys of the admin port; the old ones stop working",
      [this] { out_.question = admin::renew{admin::renewed::admin_key}; });
  auto change = std::make_shared<change_service_token>();
  add(*renew, "service-token", "Rotates service.token on all nodes; earlier tokens stay valid",
      [this, change] { out_.question = admin::give_command{std::string{service_name}, *change}; })
    ->add_flag("--finish", change->ends, "Revokes the earlier tokens instead");
  add(app, "secrets", "Shows the keys in use, and whether older keys are still needed",
      [this] { out_.question = admin::ask_secrets{}; });
}

// -- the cluster ------------------------------------------------------------------------

void commands::add_cluster(CLI::App& app) {
  auto cluster = group(app, "cluster", "Manages the cluster's nodes and replicas");
  add(*cluster, "status", "Shows members, replicas and leaders, as seen by this node",
      [this] { out_.question = admin::ask_cluster{}; });
  auto change = [this](cluster_change what) {
    out_.question = admin::change_cluster{std::move(what)};
  };
  auto join =
    add(*cluster, "join", "Adds a node, or updates its address", [this, change] { change(node_); });
  add_node(*join);
  auto leave = add(*cluster, "leave", "Moves all replicas off a node, then removes it permanently",
                   [this, change] { change(leave_node{{said_.number}}); });
  ask_first(leave, out_, warn_of_removing_node);
  add_number(*leave, "NODE", said_.number, 1, 65535, "Number of a node");
  auto replace = add(*cluster, "replace", "Replaces one node with another",
                     [this, change] { change(replace_node{{said_.number}, node_}); });
  ask_first(replace, out_, warn_of_removing_node);
  add_number(*replace, "OLD", said_.number, 1, 65535, "Number of a node");
  add_node(*replace);
  auto move =
    add(*cluster, "move", "Moves one replica; shard 64 is the cluster map", [this, change] {
      change(move_replica{{static_cast<uint8_t>(said_.number)}, {said_.from}, {said_.to}});
    });
  add_number(*move, "SHARD", said_.number, 0, 64, "0 to 64");
  add_number(*move, "FROM", said_.from, 1, 65535, "Number of a node");
  add_number(*move, "TO", said_.to, 1, 65535, "Number of a node");
  add(*cluster, "rebalance", "Redistributes all replicas evenly over the nodes",
      [change] { change(rebalance{}); });
  auto prefer = add(*cluster, "prefer", "Keeps the leaders in one zone while it is healthy",
                    [this, change] { change(prefer_zone{said_.name}); });
  prefer->add_option("ZONE", said_.name, "As cluster status shows it");
  prefer->add_flag("--none")->description("Spreads the leaders over all zones again");
  prefer->require_option(1);
}

void commands::add_node(CLI::App& to) {
  auto read = [this](const std::string& text) { return read_node(text, node_); };
  to.add_option("NODE", said_.other, "The node's number, address for other nodes, and zone")
    ->type_name("NUMBER=HOST:PORT[/ZONE]")
    ->required()
    ->check(read);
}

} // namespace parley::ctl
