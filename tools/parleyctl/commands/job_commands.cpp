#include "tools/parleyctl/commands/job_commands.hpp"

#include "schema/json/admin.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>

namespace parley::ctl {

namespace {

std::chrono::microseconds age_of(const fact& job) {
  auto age = find_fact(job.facts, "age");
  auto value = age != nullptr ? std::get_if<std::chrono::microseconds>(&age->value) : nullptr;
  return value != nullptr ? *value : std::chrono::microseconds{};
}

/// Adds a node's jobs to the list. Returns false, after a warning, if it has not listed any.
bool add_jobs(const admin::reply_body& answer, node_id node, fact& all) {
  auto found = std::get_if<facts>(&answer);
  auto jobs = found != nullptr ? find_fact(*found, "jobs") : nullptr;
  if (jobs == nullptr) {
    auto error = std::get_if<admin::error>(&answer);
    warn("the jobs of node " + std::to_string(node.value) + " are missing: "
         + (error != nullptr ? std::string{error->text} : "it has sent no list"));
    return false;
  }
  std::get<fact::list>(all.value).count += std::get<fact::list>(jobs->value).count;
  for (auto job : jobs->facts) {
    if (node)
      job.facts.insert(job.facts.begin(), {"node", node.value});
    all.facts.push_back(std::move(job));
  }
  return true;
}

} // namespace

int list_jobs(const options& how) {
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  auto said =
    admin_connection{how, key}.ask_all(admin::list_entries{admin::list_entries::kind::jobs});
  if (said.status != done)
    return fail(said.status, said.text);
  fact all{"jobs", fact::list{}};
  auto is_complete = true;
  if (auto answers = std::get_if<admin::node_answers>(&said.body))
    for (auto& x : answers->items)
      is_complete &= add_jobs(admin::decode_reply(x.reply).value_or(admin::reply{}).body,
                              answers->items.size() > 1 ? x.node : node_id{}, all);
  else
    is_complete = add_jobs(said.body, {}, all);
  std::ranges::stable_sort(all.facts, std::greater{}, age_of);
  auto more = std::get<fact::list>(all.value).count - all.facts.size();
  auto text = all.facts.empty() ? "no job is running\n" : facts_table(all.facts);
  if (more != 0)
    text += "and " + std::to_string(more) + " newer jobs\n";
  auto printed = how.json ? print(facts_json({all})) : print(text);
  return is_complete ? printed : failed;
}

} // namespace parley::ctl
