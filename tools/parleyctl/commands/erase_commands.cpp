#include "tools/parleyctl/commands/erase_commands.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_erasure.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <CLI/CLI.hpp>
#include <memory>
#include <utility>

namespace parley::ctl {

namespace {

/// What stands behind the command.
struct erase_words {
  std::string what; ///< The conversation, the file or the user.
  std::vector<seq_t> seqs;
  uint64_t since = 0; ///< Seconds ago; 0: ever.
  std::string reason;
  bool yes = false;
  bool hide_only = false;
};

struct erase_plan {
  admin::give_command order;
  std::string text; ///< What will be done.
};

erase_plan plan_messages(const options& how, const erase_words& x) {
  auto in = conversation_named(how, x.what);
  std::string seqs;
  for (auto seq : x.seqs)
    seqs += (seqs.empty() ? "" : ", ") + std::to_string(seq);
  return {{in, erase_messages{x.seqs}},
          (x.seqs.size() == 1 ? "This erases message " : "This erases messages ") + seqs + " of "
            + in_hex(in)
            + " for good.\nUploaded files stay for --file-grace; `erase file` deletes one now.\n"};
}

erase_plan plan_file(const options&, const erase_words& x) {
  return {{admin::every_shard{}, erase_file{*from_hex(x.what)}},
          "This erases the file and every message that names it for good, and bans the file.\n"};
}

erase_plan plan_user(const options& how, const erase_words& x) {
  auto since =
    x.since == 0 ? 0 : std::max<time_us>(now() - static_cast<time_us>(x.since) * 1'000'000, 1);
  auto what = since == 0 ? "the profile of " + x.what + " and all that they wrote"
                         : "what " + x.what + " wrote since " + in_words(fact::moment{since});
  return {
    {user_named(how, x.what), erase_user{since}},
    "This erases " + what
      + " for good. The account stays.\nUploaded files stay for --file-grace; `erase file` deletes one now.\n"};
}

/// Those that may hold a copy. Evidence has the messages before the reported one, so every case of
/// a conversation may, and of a user any case at all: those that are not about them are counted.
fact cases_with_copies(patient_connection& node, const admin::give_command& order) {
  if (std::holds_alternative<erase_file>(order.what))
    return {"cases", fact::list{}}; // The nodes know whether one names it.
  auto cases =
    node.ask(admin::give_command{admin::every_shard{}, list_cases{true}, order.reason}).at(0);
  auto in = std::get_if<conversation_id>(&order.to);
  auto name = std::get_if<std::string>(&order.to);
  auto others = std::erase_if(cases.facts, [in, name](const fact& x) {
    return in != nullptr ? !in_words(x.value).starts_with(in_hex(*in))
                         : name == nullptr || text_in(x.facts, "user") != normalize_name(*name);
  });
  if (in != nullptr)
    std::get<fact::list>(cases.value).count -= others;
  return cases;
}

/// A file may be in messages of anybody, so its erasure waits for all orders.
count_erasures subject_of(const admin::addressee& x) {
  if (auto in = std::get_if<conversation_id>(&x))
    return {.conversation = *in};
  if (auto name = std::get_if<std::string>(&x))
    return {.user = user_of(normalize_name(*name).value_or(*name))};
  auto id = std::get_if<user_id>(&x);
  return {.user = id != nullptr ? *id : user_id{}};
}

int run_erase(const options& how, const erase_words& words, erase_plan plan) {
  patient_connection node{how};
  plan.order.reason = words.reason;
  confirm(plan.text + (words.yes ? "" : evidence_lines(cases_with_copies(node, plan.order))),
          words.yes);
  node.ask(plan.order);
  auto result = node.wait_for({.about = subject_of(plan.order.to)});
  if (!how.json)
    print(hidden_line());
  auto cases = cases_with_copies(node, plan.order);
  if (!words.hide_only) {
    auto file = std::get_if<erase_file>(&plan.order.what);
    result = node.wait_for(
      {random_number() | 1, file != nullptr ? file->hash : "", subject_of(plan.order.to)});
  }
  if (!how.json)
    return print((words.hide_only ? "" : purge_lines(result)) + evidence_lines(cases));
  result.push_back(std::move(cases));
  return print(facts_json(result));
}

} // namespace

void add_erase_commands(CLI::App& to, options& out) {
  auto words = std::make_shared<erase_words>();
  auto erase = to.add_subcommand("erase", "Erases content from all clients and from disk");
  erase->fallthrough()->require_subcommand(1);
  auto add = [&](const char* name, const char* help,
                 erase_plan (*plan)(const options&, const erase_words&)) {
    auto command = erase->add_subcommand(name, help)->fallthrough()->callback([&out, words, plan] {
      out.job = [words, plan](const options& how) {
        return run_erase(how, *words, plan(how, *words));
      };
    });
    add_reason(*command, words->reason);
    command->add_flag("--yes", words->yes, "Skips the confirmation prompt");
    command->add_flag("--hide-only", words->hide_only,
                      "Stops at the stage `hidden`, without rewriting database files");
    return command;
  };
  auto message = add("message", "Messages of one conversation, with their edits", plan_messages);
  message
    ->add_option("CONVERSATION", words->what,
                 "Conversation id, key:KEY, or USER,USER for a direct chat")
    ->required()
    ->check(check_conversation);
  message->add_option("SEQ", words->seqs, "Sequence numbers of the messages")
    ->required()
    ->expected(1, static_cast<int>(limits::erased_at_once))
    ->check(CLI::PositiveNumber);
  add("file", "A file and every message that refers to it, in all tenants; also bans the file",
      plan_file)
    ->add_option("SHA256", words->what, "File hash, as shown by `report show` and `trace message`")
    ->required()
    ->check(check_sha256);
  auto user = add("user", "All that a user wrote, and the profile", plan_user);
  user
    ->add_option("USER", words->what, "User name, or id:ID with the app's or the internal user id")
    ->required()
    ->check(check_user);
  add_time(*user, "--since", words->since,
           "Only messages from this recent period, such as 2h or 7d");
}

} // namespace parley::ctl
