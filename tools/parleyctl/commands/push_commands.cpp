#include "tools/parleyctl/commands/push_commands.hpp"

#include "schema/limits/push.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/commands/push_key_files.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cmath>
#include <memory>
#include <set>

namespace parley::ctl {

namespace {

using wire::push_provider;

/// The arguments of the command.
struct push_words {
  std::string command;
  std::set<std::string, std::less<>> given; ///< The names of its options.
  push_app values;
  std::string key_file;
  std::string user;
  std::string conversation;
  double seconds = 0;

  bool has(std::string_view option) const {
    return given.contains(option);
  }
};

/// An option that sets credentials, and the providers that have them.
struct app_option {
  std::string_view name;
  uint16_t sets = 0;
  std::string_view providers;
};

constexpr app_option app_options[] = {
  {"--apns", 0, "apns"},
  {"--key-id", change_push::key_id, "apns"},
  {"--team", change_push::issuer, "apns"},
  {"--topic", change_push::topic, "apns"},
  {"--sandbox", change_push::url, "apns"},
  {"--production", change_push::url, "apns"},
  {"--fcm", 0, "fcm"},
  {"--url", change_push::url, "apns or fcm"},
  {"--web", change_push::issuer, "web"},
  {"--host", change_push::hosts, "web"},
  {"--text", change_push::text, "apns, fcm or web"},
  {"--no-text", change_push::text, "apns, fcm or web"},
};

int print_push_facts(const options& how, const facts& x) {
  return how.json ? print(facts_json(x)) : print(facts_lines(x, width()));
}

facts ask_every_shard(const options& how, command_body what) {
  return patient_connection{how}.ask(admin::give_command{admin::every_shard{}, std::move(what)});
}

/// It sets what the command line names, for an app of that provider.
change_push app_change_of(change_push::verb what, const push_words& x,
                          const std::string& provider) {
  change_push result{what, x.values};
  for (auto& option : app_options) {
    if (!x.has(option.name))
      continue;
    if (option.providers.find(provider) == std::string_view::npos)
      throw command_failed{bad_usage, std::string{option.name} + " is for apps of "
                                        + std::string{option.providers} + ", not of " + provider};
    result.sets |= option.sets;
  }
  auto& app = result.values;
  app.provider = provider == "apns"  ? push_provider::apns
                 : provider == "fcm" ? push_provider::fcm
                                     : push_provider::web;
  app.text = x.has("--text") || (provider == "web" && !x.has("--no-text"));
  if (x.has("--sandbox") || x.has("--production"))
    app.url = x.has("--sandbox") ? apns_sandbox : apns_production;
  std::erase(app.hosts, "none");
  if (x.has("--apns"))
    read_apns_key(x.key_file, result);
  if (x.has("--fcm"))
    read_service_account(x.key_file, result);
  return result;
}

int add_push_app(const options& how, const push_words& x) {
  if (!x.has("--apns") && !x.has("--fcm") && !x.has("--web"))
    return fail(bad_usage, "an app needs --apns, --fcm or --web");
  auto provider = x.has("--apns") ? "apns" : x.has("--fcm") ? "fcm" : "web";
  auto change = app_change_of(change_push::verb::add, x, provider);
  if (x.has("--apns") && !(x.has("--key-id") && x.has("--team") && x.has("--topic")))
    return fail(bad_usage, "--apns needs --key-id, --team and --topic");
  return print_push_facts(how, ask_every_shard(how, std::move(change)));
}

std::string provider_of(const options& how, const std::string& name) {
  auto all = ask_every_shard(how, show_push{});
  if (auto apps = find_fact(all, "apps"))
    for (auto& app : apps->facts)
      if (in_words(app.value) == name)
        return text_in(app.facts, "provider");
  throw command_failed{failed, "there is no push app named " + name};
}

int change_push_app(const options& how, const push_words& x) {
  if (std::ranges::none_of(app_options, [&x](auto& option) { return x.has(option.name); }))
    return fail(bad_usage, "name what is to change, such as --text (try --help)");
  auto change = app_change_of(change_push::verb::change, x, provider_of(how, x.values.name));
  if (x.has("--apns") && !x.has("--key-id"))
    return fail(bad_usage, "a new key needs its --key-id");
  return print_push_facts(how, ask_every_shard(how, std::move(change)));
}

int switch_push_app(const options& how, const push_words& x) {
  push_app values{.name = x.values.name, .off = x.command == "off"};
  return print_push_facts(
    how, ask_every_shard(how, change_push{change_push::verb::change, values, change_push::off}));
}

int remove_push_app(const options& how, const push_words& x) {
  return print_push_facts(how,
                          ask_every_shard(how, change_push{change_push::verb::remove, x.values}));
}

int list_push_apps(const options& how, const push_words&) {
  return print_push_facts(how, ask_every_shard(how, show_push{}));
}

int run_push_delay(const options& how, const push_words& x) {
  if (!x.has("SECONDS"))
    return print_push_facts(how, {ask_every_shard(how, show_push{}).at(0)});
  if (std::isnan(x.seconds)) // It passes the check of the range.
    return fail(bad_usage, "SECONDS must be a number");
  change_push change{.what = change_push::verb::delay,
                     .delay_ms = static_cast<uint32_t>(std::lround(x.seconds * 1000))};
  return print_push_facts(how, ask_every_shard(how, std::move(change)));
}

int run_push_test(const options& how, const push_words& x) {
  auto about =
    x.has("--conversation") ? conversation_named(how, x.conversation) : conversation_id{};
  auto found =
    patient_connection{how}.ask(admin::give_command{user_named(how, x.user), test_push{about}});
  auto all = find_fact(found, "notifications");
  if (all == nullptr)
    return print_push_facts(how, found);
  auto printed = how.json ? print(facts_json(found)) : print(facts_table(all->facts));
  auto count = [all](std::string_view result) {
    return static_cast<size_t>(std::ranges::count_if(
      all->facts, [result](const fact& y) { return text_in(y.facts, "result") == result; }));
  };
  if (all->facts.empty())
    return fail(failed, "no device of " + x.user + " has registered a push token");
  auto is_well = count("sent") != 0 && count("sent") + count("unused") == all->facts.size();
  return is_well ? printed : failed;
}

void add_app_options(CLI::App& to, push_words& out) {
  auto add = [&to](const char* name, auto& value, const char* type, const char* help) {
    return to.add_option(name, value, help)->type_name(type);
  };
  auto& app = out.values;
  auto apns = add("--apns", out.key_file, "FILE", "For Apple: the signing key, a .p8 file");
  add("--key-id", app.key_id, "ID", "Apple: the key's id");
  add("--team", app.issuer, "ID", "Apple: the team's id");
  add("--topic", app.topic, "BUNDLE", "Apple: the app's bundle id");
  auto sandbox = to.add_flag("--sandbox")->description("Apple: for development builds");
  auto production =
    to.add_flag("--production")->description("Apple: for all other builds; the default");
  auto fcm = add("--fcm", out.key_file, "FILE", "For Firebase: a service account's JSON key");
  add("--web", app.issuer, "CONTACT", "For browsers: your mailto: or https: address")
    ->excludes(apns, fcm->excludes(apns));
  add("--host", app.hosts, "HOST", "Browsers: a further push service; `none` removes all")
    ->allow_extra_args(false);
  add("--url", app.url, "URL", "Apple, Firebase: overrides the provider's origin")
    ->excludes(sandbox, production->excludes(sandbox));
  auto text =
    to.add_flag("--text")->description("Notifications show the message; the default for browsers");
  to.add_flag("--no-text")
    ->description("Notifications omit the message; the default for Apple and Firebase")
    ->excludes(text);
}

} // namespace

void add_push_commands(CLI::App& to, options& out) {
  using runner = int (*)(const options&, const push_words&);
  auto words = std::make_shared<push_words>();
  auto group = to.add_subcommand("push", "Sets up push notifications for phones and browsers");
  group->fallthrough()->require_subcommand(1);
  auto add = [&](const char* name, const char* help, runner run) {
    auto line = group->add_subcommand(name, help)->fallthrough();
    return line->callback([&out, words, line, run] {
      words->command = line->get_name();
      for (auto option : line->parse_order())
        words->given.insert(option->get_name());
      out.job = [words, run](const options& how) { return run(how, *words); };
    });
  };
  auto add_for_app = [&](const char* name, const char* help, runner run) {
    auto line = add(name, help, run);
    line->add_option("NAME", words->values.name, "Name of the push app, as used by clients")
      ->required();
    return line;
  };
  add_app_options(*add_for_app("add", "Adds an app for the whole cluster", add_push_app), *words);
  add_app_options(
    *add_for_app("change", "Changes the given settings; push tokens are kept", change_push_app),
    *words);
  add_for_app("off", "Disables an app; push tokens are kept", switch_push_app);
  add_for_app("on", "Enables an app again", switch_push_app);
  add_for_app("remove", "Deletes an app and its key", remove_push_app);
  add("list", "Lists the apps, without their keys, and the push delay", list_push_apps);
  constexpr std::chrono::duration<double> longest = limits::push_delay_max;
  add("delay", "Shows or sets how long a message stays unread before a notification is sent",
      run_push_delay)
    ->add_option("SECONDS", words->seconds, "3 unless set")
    ->check(CLI::Range(0.0, longest.count()));
  auto test = add("test", "Notifies a user's devices, and explains each failure", run_push_test);
  test
    ->add_option("USER", words->user, "User name, or id:ID with the app's or the internal user id")
    ->required()
    ->check(check_user);
  test
    ->add_option("--conversation", words->conversation,
                 "Sends nothing, and shows whether this conversation's last message triggers a "
                 "notification")
    ->type_name("ID")
    ->check(check_conversation);
}

} // namespace parley::ctl
