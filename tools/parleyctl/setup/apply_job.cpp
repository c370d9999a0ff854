#include "tools/parleyctl/setup/apply_job.hpp"

#include "schema/cluster_settings.hpp"
#include "schema/text/base64.hpp"
#include "tools/parleyctl/setup/plan.hpp"
#include "tools/text/printable.hpp"

#include <span>
#include <unistd.h>

namespace parley::ctl::setup {

namespace {

cluster_settings settings_at_node(plan& of) {
  auto said = of.node.try_asking(admin::give_command{admin::every_shard{}, show_setup{}});
  if (said.code == ec::malformed || said.code == ec::unsupported)
    throw command_failed{failed, "apply needs disk format 12 on all nodes"};
  auto found = std::get_if<facts>(&said.body);
  if (found == nullptr)
    throw command_failed{said.status,
                         said.code == ec::forbidden ? "apply needs admin.key" : said.text};
  auto result = decode_settings(from_base64(text_in(*found, "settings")));
  if (!result)
    throw command_failed{failed, "the node's settings cannot be read"};
  return *result;
}

std::string line_of(const step& x) {
  auto line = x.verb + " " + x.kind + " " + text::printable(x.name);
  for (auto& field : x.fields)
    line.append(&field == &x.fields.front() ? ": " : ", ").append(field);
  return x.run ? line : line + ", which the file lacks (--prune deletes it)";
}

std::string lines_of(const nlohmann::json& results) {
  std::string lines;
  for (auto& x : results["keys"].items())
    lines += "key " + x.key() + " is " + x.value().get<std::string>() + " (shown this once)\n";
  for (auto& x : results["webhooks"].items())
    if (x.value().contains("secret"))
      lines += "webhook " + x.key() + " has the secret " + x.value()["secret"].get<std::string>()
               + " (shown this once)\n";
  for (auto& x : results["feeds"].items())
    lines += "feed " + x.key() + " has the id " + x.value()["id"].dump() + "\n";
  return lines;
}

int print_report(const plan& of, std::span<const step> steps) {
  auto report = of.results;
  report["changes"] = report["kept"] = nlohmann::json::array();
  std::string lines;
  for (auto& x : steps) {
    report[x.run ? "changes" : "kept"].push_back(
      {{"action", x.verb}, {"kind", x.kind}, {"name", x.name}, {"fields", x.fields}});
    lines += line_of(x) + "\n";
  }
  auto count = report["changes"].size();
  lines += lines_of(of.results) + std::to_string(count) + (count == 1 ? " change" : " changes")
           + (of.given.only_check ? " to make\n" : " made\n");
  return of.how.json ? print(report) : print(lines);
}

void confirm_deletions(const plan& of) {
  std::string lines;
  for (auto& x : of.steps)
    if (x.verb == "delete")
      lines += "  " + line_of(x) + (x.kind == "tenant" ? ", with its users and messages\n" : "\n");
  if (!lines.empty() && !of.how.yes && ::isatty(STDIN_FILENO) != 0)
    confirm("This cannot be undone:\n" + lines, false);
}

/// After a failure it reports the steps so far, whose secrets would otherwise be lost.
void run_steps(const plan& of) {
  for (auto x = of.steps.begin(); x != of.steps.end(); ++x) {
    try {
      if (x->run)
        x->run();
    } catch (const command_failed& why) {
      print_report(of, {of.steps.begin(), x});
      throw command_failed{why.status, "cannot " + line_of(*x) + ": " + why.what()
                                         + "; another run goes on from here"};
    }
  }
}

} // namespace

int run_apply(const options& how, const apply_options& given) {
  auto file = table::read(given.file);
  plan all{how, given};
  for (auto section : {"keys", "webhooks", "feeds"})
    all.results[section] = nlohmann::json::object();
  all.settings = settings_at_node(all);
  for (auto planner : {plan_policy, plan_webhooks, plan_push_apps, plan_keys})
    planner(file, all);
  file.end();
  if (!given.only_check) {
    confirm_deletions(all);
    run_steps(all);
  }
  return print_report(all, all.steps);
}

} // namespace parley::ctl::setup
