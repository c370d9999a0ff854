#include "tools/parleyctl/commands/webhook_commands.hpp"

#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/commands/webhook_listener.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <CLI/CLI.hpp>
#include <memory>
#include <utility>

namespace parley::ctl {

namespace {

using verb = change_webhook::verb;

/// What stands behind the command.
struct webhook_words {
  webhook values;
  std::vector<std::string> rooms;
  std::string fail;
  uint64_t since = 0; ///< Seconds ago.
  listener_manners manners;
};

/// `all` empties a filter.
std::vector<std::string> filter_of(std::vector<std::string> words) {
  return words == std::vector<std::string>{"all"} ? std::vector<std::string>{} : std::move(words);
}

/// It sets what the command line names.
change_webhook change_of(const options& how, verb what, const CLI::App& line,
                         const webhook_words& words) {
  change_webhook result{what, words.values};
  auto& x = result.values;
  for (auto [name, bit] : {std::pair{"URL", change_webhook::url},
                           {"--url", change_webhook::url},
                           {"--events", change_webhook::events},
                           {"--room", change_webhook::rooms},
                           {"--user", change_webhook::users},
                           {"--kind", change_webhook::kinds},
                           {"--tag", change_webhook::tags},
                           {"--with", change_webhook::with},
                           {"--tenant", change_webhook::tenant},
                           {"--all-tenants", change_webhook::tenant},
                           {"--content", change_webhook::content},
                           {"--no-content", change_webhook::content},
                           {"--own-key", change_webhook::own_key},
                           {"--fail", change_webhook::fails_open},
                           {"--within", change_webhook::timeout}})
    if (auto option = line.get_option_no_throw(name); option != nullptr && option->count() != 0)
      result.sets |= bit;
  if (!x.tenant.empty())
    require_tenants(how);
  x.events = filter_of(x.events);
  x.users = filter_of(x.users);
  for (auto& user : x.users)
    user = names_at_node(how).within(x.tenant).user(user);
  x.kinds = filter_of(x.kinds);
  x.tags = filter_of(x.tags);
  std::erase(x.with, "none");
  for (auto& room : filter_of(words.rooms))
    x.rooms.push_back(conversation_named(how, room, x.tenant));
  x.fails_open = words.fail == "open";
  return result;
}

void add_filters(CLI::App& to, webhook_words& out) {
  auto add = [&to](const char* name, std::vector<std::string>& all, const char* type,
                   const char* help) {
    return to.add_option(name, all, help)->type_name(type)->allow_extra_args(false);
  };
  add("--events", out.values.events, "TYPE,..",
      "Only these event types, such as message.*,user.away")
    ->delimiter(',');
  add("--room", out.rooms, "ID", "Only in this conversation, or key:KEY")
    ->check([](const std::string& x) { return x == "all" ? "" : check_conversation(x); });
  add("--user", out.values.users, "NAME", "Only events from or to this user or id:ID");
  add("--kind", out.values.kinds, "KIND", "Only custom messages of this kind; `text`: all others");
  add("--tag", out.values.tags, "TAG", "Only in rooms with this tag");
  add_tenant(to, out.values.tenant,
             "Only in this tenant; ids and keys in other filters then refer to it");
  add("--with", out.values.with, "WHAT,..", "Adds profiles, or the room's key, tags and data")
    ->delimiter(',')
    ->check(
      CLI::IsMember({std::string{wire::with_people}, std::string{with_room}, std::string{"none"}}));
  to.add_flag_callback(
    "--no-content", [&out] { out.values.content = false; }, "Only ids, no texts");
}

void add_settings(CLI::App& to, webhook_words& out) {
  add_filters(to, out);
  to.add_option("--own-key", out.values.own_key, "Leaves out what this API key writes")
    ->type_name("SERVICE/KEY");
  to.add_option("--fail", out.fail,
                "Before-send: allows (open) or refuses (closed) messages if the hook fails")
    ->check(CLI::IsMember({"open", "closed"}));
  to.add_option("--within", out.values.timeout_ms,
                "Before-send: timeout in milliseconds; by default 1000")
    ->type_name("MS");
}

int run_test(const options& how, webhook_id id) {
  auto found = patient_connection{how}.ask(
    admin::give_command{admin::every_shard{}, ask_dispatcher{ask_dispatcher::verb::test, id}});
  auto printed = how.json ? print(facts_json(found)) : print(facts_lines(found));
  return text_in(found, "trouble").empty() ? printed : failed;
}

class webhook_commands {
public:
  webhook_commands(CLI::App& group, options& out) : group_(group), out_(out) {
    // nop
  }

  void add_changes() {
    auto made = add("add", "Adds a webhook for the whole cluster and shows its secret only once",
                    [&out = out_](auto& line, auto& words) {
                      if (line.count("URL") == 0 && !words.values.pull)
                        throw CLI::RequiredError{"URL or --pull"};
                      return change_of(out, verb::add, line, words);
                    });
    auto url = made->add_option("URL", words_->values.url, "Where events are posted");
    add_settings(*made, *words_);
    auto asks = made->add_flag("--before-send", words_->values.before_send,
                               "A before-send hook: called before a message is stored; receives "
                               "no events");
    made
      ->add_flag("--pull", words_->values.pull,
                 "A feed: it has no URL, and workers pull its events")
      ->excludes(url, asks);
    auto changed = add_for_one(
      "change", "Changes the given settings; `all` clears a filter",
      [&out = out_](auto& line, auto& x) { return change_of(out, verb::change, line, x); });
    changed->add_option("--url", words_->values.url, "Where events are posted")->type_name("URL");
    add_settings(*changed, *words_);
    changed
      ->add_flag_callback(
        "--content", [words = words_] { words->values.content = true; }, "Texts too")
      ->excludes("--no-content");
    changed->add_flag("--all-tenants")
      ->description("Clears the --tenant filter")
      ->excludes("--tenant");
    add_plain("off", "Pauses delivery; events are queued",
              {verb::change, {.off = true}, change_webhook::off});
    add_plain("on", "Resumes delivery, starting with the queued events",
              {verb::change, {}, change_webhook::off});
    add_plain("secret", "Rotates the signing secret; the old one also signs for one day",
              {verb::renew_secret});
    ask_first(add_plain("remove", "Deletes a webhook and its queued events", {verb::remove}), out_,
              [words = words_](const options&) {
                return "This removes webhook " + std::to_string(words->values.id.value)
                       + " for good, with its secret and all events that wait for it.";
              });
    auto replay = add_for_one("replay", "Sends messages again", [](auto&, auto& words) {
      auto since = now() - static_cast<time_us>(words.since) * 1'000'000;
      return change_webhook{verb::replay, {.id = words.values.id, .replay_since = since}};
    });
    add_time(*replay, "--since", words_->since, "Period to replay, such as 10m or 2h")->required();
  }

  void add_questions() {
    add("list", "Lists webhooks and their lag", [](auto&, auto&) { return show_webhooks{}; });
    add_for_one("show", "Shows one webhook",
                [](auto&, auto& x) { return show_webhooks{x.values.id}; });
    add_for_one("failed", "Lists dead letters: events that the endpoint refused",
                [](auto&, auto& x) { return dead_letters{x.values.id}; });
    add_for_one("resend", "Retries a webhook's dead letters",
                [](auto&, auto& x) { return dead_letters{x.values.id, true}; });
  }

  void add_trials() {
    auto test = group_.add_subcommand("test", "Sends a test event and shows the result");
    add_id(*test->fallthrough()).callback([&out = out_, words = words_] {
      out.job = [words](const options& how) { return run_test(how, words->values.id); };
    });
    auto listen = group_.add_subcommand("listen", "Prints events until interrupted");
    listen->fallthrough()->callback([&out = out_, words = words_, listen] {
      auto wish = change_of(out, verb::add, *listen, *words);
      out.job = [wish, words](const options& how) {
        return run_listener(how, wish, words->manners);
      };
    });
    add_filters(*listen, *words_);
    listen->add_option("--fail", words_->manners.status, "Answers with this status, as in 503")
      ->type_name("STATUS")
      ->check(CLI::Range(200, 599));
    add_time(*listen, "--slow", words_->manners.slow,
             "Delays each response by this time, such as 20s");
  }

private:
  template <class What>
  CLI::App* add(const char* name, const char* help, const What& what) {
    auto command = group_.add_subcommand(name, help)->fallthrough();
    return command->callback([&out = out_, words = words_, command, what] {
      out.question = admin::give_command{admin::every_shard{}, what(*command, *words)};
    });
  }

  CLI::App& add_id(CLI::App& to) {
    to.add_option("ID", words_->values.id.value, "Webhook id, as shown by `webhook list`")
      ->required()
      ->check(CLI::PositiveNumber);
    return to;
  }

  template <class What>
  CLI::App* add_for_one(const char* name, const char* help, const What& what) {
    return &add_id(*add(name, help, what));
  }

  CLI::App* add_plain(const char* name, const char* help, const change_webhook& what) {
    return add_for_one(name, help, [what](auto&, auto& words) {
      auto result = what;
      result.values.id = words.values.id;
      return result;
    });
  }

  CLI::App& group_;
  options& out_;
  std::shared_ptr<webhook_words> words_ = std::make_shared<webhook_words>();
};

} // namespace

void add_webhook_commands(CLI::App& to, options& out) {
  auto group = to.add_subcommand("webhook", "Manages webhooks, feeds and the before-send hook");
  webhook_commands all{*group->fallthrough()->require_subcommand(1), out};
  all.add_changes();
  all.add_questions();
  all.add_trials();
}

} // namespace parley::ctl
