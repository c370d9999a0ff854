#include "tools/parleyctl/render/show_answer.hpp"

#include "schema/json/admin.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render.hpp"
#include "tools/parleyctl/render/render_actors.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>

namespace parley::ctl {

namespace {

std::string reply_lines(const options& how, const admin::reply_body& x) {
  if (auto status = std::get_if<admin::node_status>(&x))
    return status_lines(*status);
  if (auto cluster = std::get_if<admin::cluster_status>(&x))
    return cluster_lines(*cluster);
  if (auto draining = std::get_if<admin::draining>(&x))
    return draining_lines(*draining);
  auto found = std::get_if<facts>(&x);
  if (found == nullptr)
    return {};
  if (auto& stalls = facts_below(*found, "stalls"); !stalls.empty())
    return facts_table(stalls, width(), "work");
  auto workers = std::get_if<admin::list_workers>(&how.question);
  return workers == nullptr ? facts_lines(*found, width())
                            : actors_lines(*found, *workers, width());
}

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

int show_one(const options& how, admin::reply_body x) {
  auto found = std::get_if<facts>(&x);
  if (found != nullptr && !how.only.empty() && !keep_device(*found, how.only))
    return fail(failed, "the user has no device " + how.only);
  if (found != nullptr && !how.password.empty())
    found->insert(found->begin(), fact{"password", how.password});
  auto json = reply_json(x);
  if (json.is_null())
    return fail(failed, how.node_text + ": that is no answer to the question");
  return how.json ? print(json) : print(reply_lines(how, x));
}

admin::reply_body body_of(const admin::node_answer& x) {
  return admin::decode_reply(x.reply).value_or(admin::reply{}).body;
}

/// Prints each node's answer, as --at all wants it. Fails if one has failed.
int show_each(const options& how, const admin::node_answers& all) {
  auto result = done;
  std::string text;
  for (auto& x : all.items) {
    auto body = body_of(x);
    auto error = std::get_if<admin::error>(&body);
    result = error != nullptr ? failed : result;
    text += "-- node " + std::to_string(x.node.value) + "\n"
            + (error != nullptr ? std::string{error->text} + "\n" : reply_lines(how, body));
  }
  auto printed = how.json ? print(reply_json(all)) : print(text);
  return printed == done ? result : printed;
}

/// Prints the answer of the node that was asked, and in a cluster those of the others behind it.
int show_own_and_others(const options& how, const admin::node_answers& all) {
  auto own = std::ranges::find(all.items, all.asked, &admin::node_answer::node);
  auto body = own == all.items.end() ? admin::reply_body{} : body_of(*own);
  if (auto error = std::get_if<admin::error>(&body))
    return fail(failed, how.node_text + ": " + std::string{error->text});
  if (all.items.size() == 1)
    return show_one(how, std::move(body));
  if (!how.json)
    return print(reply_lines(how, body) + nodes_lines(all));
  auto json = reply_json(body);
  json["nodes"] = reply_json(all)["nodes"];
  return print(json);
}

bool has_all_shards_down(const admin::reply_body& x) {
  if (auto all = std::get_if<admin::node_answers>(&x))
    return std::ranges::any_of(all->items, [all](const admin::node_answer& y) {
      return (y.node == all->asked || all->items.size() == 1) && has_all_shards_down(body_of(y));
    });
  auto status = std::get_if<admin::node_status>(&x);
  return status != nullptr && std::ranges::none_of(status->shards, [](const auto& shard) {
           return shard.silent || shard.leader;
         });
}

int show_reply(const options& how, const admin::reply_body& x) {
  auto all = std::get_if<admin::node_answers>(&x);
  if (all == nullptr)
    return show_one(how, x);
  return how.at ? show_each(how, *all) : show_own_and_others(how, *all);
}

} // namespace

int ask_and_show(const options& how) {
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  admin_connection node{how, key};
  auto answer = how.for_all_nodes ? node.ask_all(how.question) : node.ask(how.question);
  if (answer.status != done)
    return fail(answer.status, answer.text);
  auto result = show_reply(how, answer.body);
  return result == done && has_all_shards_down(answer.body) ? fail(failed, "no shard has a leader")
                                                            : result;
}

} // namespace parley::ctl
