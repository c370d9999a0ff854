#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render.hpp"
#include "tools/parleyctl/render_facts.hpp"
#include "tools/parleyctl/top.hpp"

#include <algorithm>
#include <csignal>

// parleyctl: asks a node one thing at its admin endpoint and prints the answer.

namespace {

using namespace parley;
using namespace parley::ctl;

/// As people want to see it.
struct in_lines {
  const options& how;

  std::string operator()(const admin::node_status& x) const {
    return status_lines(x);
  }

  std::string operator()(const admin::cluster_status& x) const {
    return cluster_lines(x);
  }

  std::string operator()(const admin::draining& x) const {
    return draining_lines(x);
  }

  std::string operator()(const facts& x) const {
    auto workers = std::get_if<admin::list_workers>(&how.question);
    if (workers == nullptr)
      return facts_lines(x, width());
    return actors_lines(x, width(), sorted_by(*workers));
  }

  template <class T>
  std::string operator()(const T&) const {
    return {};
  }
};

/// As scripts do; null if it is no answer to a question.
struct in_json {
  nlohmann::json operator()(const admin::node_status& x) const {
    return status_json(x);
  }

  nlohmann::json operator()(const admin::cluster_status& x) const {
    return cluster_json(x);
  }

  nlohmann::json operator()(const admin::draining& x) const {
    return draining_json(x);
  }

  nlohmann::json operator()(const facts& x) const {
    return facts_json(x);
  }

  template <class T>
  nlohmann::json operator()(const T&) const {
    return nullptr;
  }
};

/// Leaves that one of a user's devices; false if there is none.
bool keep_device(facts& of, const std::string& id) {
  auto devices = find_fact(of, "devices");
  if (devices == nullptr)
    return false;
  auto found = std::find_if(devices->facts.begin(), devices->facts.end(),
                            [&id](const fact& x) { return in_words(x.value) == id; });
  if (found == devices->facts.end())
    return false;
  of = {*found};
  return true;
}

} // namespace

int main(int argc, char** argv) {
  std::signal(SIGPIPE, SIG_IGN);
  auto how = parse_options(argc, argv);
  try {
    if (how.job)
      return how.job(how);
  } catch (const command_failed& why) {
    return fail(why.status, why.what());
  }
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  auto answer = admin_connection{how, key}.ask(how.question);
  if (answer.status != done)
    return fail(answer.status, answer.text);
  auto found = std::get_if<facts>(&answer.body);
  if (found != nullptr && !how.only.empty() && !keep_device(*found, how.only))
    return fail(failed, "the user has no device " + how.only);
  if (found != nullptr && !how.password.empty())
    found->insert(found->begin(), fact{"password", how.password});
  auto json = std::visit(in_json{}, answer.body);
  if (json.is_null())
    return fail(failed, how.node_text + ": that is no answer to the question");
  return how.json ? print(json) : print(std::visit(in_lines{how}, answer.body));
}
