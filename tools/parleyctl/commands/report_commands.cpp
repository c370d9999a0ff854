#include "tools/parleyctl/commands/report_commands.hpp"

#include "persistence/secrets.hpp"
#include "schema/case_id.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/safety.hpp"
#include "schema/sealed/file_cipher.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_erasure.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace parley::ctl {

namespace {

/// What stands behind the command.
struct report_words {
  std::string id;
  std::string file;
  std::string hash;
  std::string reason;
  std::string tell;
  std::string tenant;
  uint64_t version = 0;
  uint64_t seconds = 0;
  uint32_t limit = limits::cases_listed;
  bool all = false;
  bool yes = false;

  case_id which() const {
    return *parse_case(id);
  }

  time_us until() const {
    return seconds == 0 ? 0 : now() + static_cast<time_us>(seconds) * 1'000'000;
  }

  admin::give_command order(command_body what) const {
    return {which().conversation, std::move(what), reason};
  }

  admin::give_command decision(record::case_decision x) const {
    return order(decide_case{which().seq, version, x, until(), tell});
  }
};

/// A report without a reporter comes from a word list.
std::string case_lines(facts x) {
  for (auto& part : x)
    for (auto& item : part.facts)
      if (auto by = std::get_if<std::string>(&item.value);
          item.name == "reporter" && by != nullptr && by->empty())
        *by = "(word list)";
  return facts_lines(x, width());
}

int print_case(const options& how, const facts& x) {
  return how.json ? print(facts_json(x)) : print(case_lines(x));
}

/// Gives all cases the same columns: only some have a tenant, an app's id or a room's key.
facts in_columns(facts cases) {
  for (std::string_view name : {"tenant", "user-app-id", "room-key"}) {
    if (std::ranges::none_of(cases,
                             [name](auto& x) { return find_fact(x.facts, name) != nullptr; }))
      continue;
    for (auto& x : cases) {
      auto found = find_fact(x.facts, name);
      auto cell = found != nullptr ? *found : fact{name, ""};
      std::erase_if(x.facts, [name](const fact& y) { return y.name == name; });
      x.facts.push_back(std::move(cell));
    }
  }
  return cases;
}

int list_reports(const options& how, const report_words& x) {
  auto found = patient_connection{how}.ask(
    admin::give_command{admin::every_shard{}, list_cases{x.all, x.limit, x.tenant}, x.reason});
  if (how.json)
    return print(facts_json(found));
  auto& cases = found.at(0);
  auto more = std::get<fact::list>(cases.value).count - cases.facts.size();
  if (cases.facts.empty())
    return print(std::string{x.all ? "no cases\n" : "no open cases\n"});
  return print(facts_table(in_columns(cases.facts), width())
               + (more == 0 ? "" : "and " + std::to_string(more) + " newer\n"));
}

int show_report(const options& how, const report_words& x) {
  return print_case(how, patient_connection{how}.ask(x.order(show_case{x.which().seq})));
}

int dismiss_report(const options& how, const report_words& x) {
  return print_case(how, patient_connection{how}.ask(x.decision(record::case_decision::dismissed)));
}

int lock_reported(const options& how, const report_words& x) {
  return print_case(how, patient_connection{how}.ask(x.decision(record::case_decision::locked)));
}

int erase_reported(const options& how, const report_words& x) {
  patient_connection node{how};
  confirm("This erases the reported messages for good. The evidence stays.\n", x.yes);
  auto decided = node.ask(x.decision(record::case_decision::erased));
  node.wait_for({.about = {.conversation = x.which().conversation}});
  if (!how.json)
    return print(case_lines(decided) + hidden_line());
  decided.push_back({"hidden", true});
  return print(facts_json(decided));
}

int keep_report(const options& how, const report_words& x) {
  return print_case(how, patient_connection{how}.ask(x.order(keep_case{x.which().seq, x.until()})));
}

int delete_report(const options& how, const report_words& x) {
  patient_connection node{how};
  confirm("This deletes the case and its evidence for good.\n", x.yes);
  return print_case(how, node.ask(x.order(keep_case{x.which().seq, 0})));
}

/// Writes a new file, which only its owner can read.
int write_new(const options& how, const report_words& x, const std::function<std::string()>& read) {
  std::error_code ignored;
  if (std::filesystem::exists(x.file, ignored))
    return fail(failed, x.file + " exists already");
  auto written = replace_private(x.file, read());
  if (!written.ok())
    return fail(failed, written.text);
  return print_case(how, {{"case", x.id}, {"file", x.file}});
}

int export_report(const options& how, const report_words& x) {
  return write_new(how, x, [&] {
    return to_line(facts_json(patient_connection{how}.ask(x.order(show_case{x.which().seq}))));
  });
}

std::string stored_file(patient_connection& node, const report_words& x) {
  std::string bytes;
  for (;;) {
    auto piece = node.ask(x.order(read_case_file{x.which().seq, *from_hex(x.hash), bytes.size()}));
    auto more = from_hex(text_in(piece, "hex")).value_or("");
    bytes += more;
    if (more.empty() || std::cmp_equal(bytes.size(), std::get<int64_t>(piece.at(0).value)))
      return bytes;
  }
}

/// Returns the keys that the sealed records of a case give for a file.
std::vector<std::string> keys_of_file(const facts& shown, std::string_view hash) {
  std::vector<std::string> result;
  for (auto& part : shown)
    for (auto& record : part.facts)
      if (auto key = from_hex(text_in(record.facts, "key"));
          key && !key->empty() && from_hex(text_in(record.facts, "sha256")) == hash)
        result.push_back(*key);
  return result;
}

std::optional<std::string> decrypt_file(std::string_view key, std::string_view bytes) {
  auto cipher = sealing::file_cipher::decrypting(key);
  auto most = cipher.feed(bytes);
  auto rest = most ? cipher.finish() : std::nullopt;
  return rest ? std::optional{std::string{*most}.append(*rest)} : std::nullopt;
}

int export_file(const options& how, const report_words& x) {
  patient_connection node{how};
  auto bytes = stored_file(node, x);
  auto keys = keys_of_file(node.ask(x.order(show_case{x.which().seq})), *from_hex(x.hash));
  if (keys.empty())
    return write_new(how, x, [&bytes] { return bytes; });
  for (auto& key : keys)
    if (auto plain = decrypt_file(key, bytes))
      return write_new(how, x, [&plain] { return *plain; });
  return fail(failed, "the key in the sealed message does not open this file");
}

std::string check_case(const std::string& text) {
  return parse_case(text) ? "" : text + " is not a CONVERSATION-SEQ as `reports` shows it";
}

} // namespace

void add_report_commands(CLI::App& to, options& out) {
  using runner = int (*)(const options&, const report_words&);
  auto words = std::make_shared<report_words>();
  auto add = [&](CLI::App& in, const char* name, const char* help, runner run) {
    auto command = in.add_subcommand(name, help)->fallthrough()->callback([&out, words, run] {
      out.job = [words, run](const options& how) { return run(how, *words); };
    });
    add_reason(*command, words->reason);
    return command;
  };
  auto list = add(to, "reports", "Lists open moderation cases, oldest first", list_reports);
  list->add_flag("--all", words->all, "Includes decided cases");
  add_tenant(*list, words->tenant, "Only those of this tenant");
  list->add_option("--limit", words->limit, "Maximum number of rows")
    ->check(CLI::Range(1u, limits::cases_listed))
    ->capture_default_str();

  auto report = to.add_subcommand("report", "Shows, decides, keeps or exports a moderation case");
  report->fallthrough()->require_subcommand(1);
  auto add_to_case = [&](const char* name, const char* help, runner run) {
    auto command = add(*report, name, help, run);
    command->add_option("CASE", words->id, "As `reports` shows it")->required()->check(check_case);
    return command;
  };
  auto add_decision = [&](const char* name, const char* help, runner run) {
    auto command = add_to_case(name, help, run);
    command->add_option("--seen", words->version,
                        "Version of the case that you reviewed; without it, the case must be "
                        "open");
    add_text(*command, "--tell", words->tell, limits::decision_text_bytes,
             "Text to send to the reporters and, unless the case is dismissed, to the author");
    return command;
  };
  add_to_case("show", "Shows a case with its reports and evidence", show_report);
  add_decision("dismiss", "Closes a case without action", dismiss_report);
  add_decision("erase", "Erases the reported messages from all clients", erase_reported)
    ->add_flag("--yes", words->yes, "Skips the confirmation prompt");
  add_time(*add_decision("lock", "Locks the author out", lock_reported), "--for", words->seconds,
           "Duration, such as 2h; at most 30d")
    ->required()
    ->check(
      CLI::Range(int64_t{1}, int64_t{std::chrono::seconds{limits::moderator_lock_max}.count()}));
  add_time(
    *add_to_case("keep", "Sets how long a case is retained, such as for a legal hold", keep_report),
    "--for", words->seconds, "Retention period from now, such as 365d")
    ->required();
  add_to_case("delete", "Deletes a case and its evidence now", delete_report)
    ->add_flag("--yes", words->yes, "Skips the confirmation prompt");
  add_to_case("export", "Exports a case and its evidence as JSON; use `file` for attachments",
              export_report)
    ->add_option("FILE", words->file, "File to create, readable only by you")
    ->required();
  auto file = add_to_case("file", "Saves a file from the evidence", export_file);
  file->add_option("SHA256", words->hash, "File hash, as printed by `show`")
    ->required()
    ->check(check_sha256);
  file->add_option("FILE", words->file, "File to create, readable only by you")->required();
}

} // namespace parley::ctl
