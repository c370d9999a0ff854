#include "tools/parleyctl/commands/inspect_actor.hpp"

#include "schema/id_text.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render_actors.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <cstdlib>
#include <optional>

namespace parley::ctl {

namespace {

/// Returns nothing for the kinds that take no commands.
std::optional<admin::addressee> addressee_of_row(const fact& row) {
  auto kind = admin::text_in_row(row, "kind");
  std::string of{admin::text_in_row(row, "of")};
  auto number = std::strtoull(of.c_str() + (of.find(' ') + 1), nullptr, 10); // 5, shard 5, node 5
  if (auto id = parse_hex<conversation_id>(of); id && kind == "room")
    return *id;
  if (auto id = parse_hex<user_id>(of); id && kind == "inbox")
    return *id;
  if (kind == "inbox")
    return of;
  if (auto id = std::get_if<int64_t>(&row.value); id != nullptr && kind == "session")
    return session_id{static_cast<uint64_t>(*id)};
  if (kind == "shard" || (kind == "replica" && number < shard_count))
    return shard_id{static_cast<uint8_t>(number)};
  if (kind == "peer")
    return node_id{number};
  if (kind == "journal")
    return admin::the_journal{};
  return std::nullopt;
}

} // namespace

fact ask_for_state(const options& how, std::string_view key, const fact& row) {
  auto to = addressee_of_row(row);
  if (!to)
    return {"no-state", "this actor reports none"};
  auto there = how;
  if (auto node = number_in(row.facts, "node"); node != 0)
    there.at = {node_id{static_cast<uint64_t>(node)}};
  auto said = admin_connection{there, key}.ask(admin::give_command{*to, inspect_state{}});
  auto found = std::get_if<facts>(&said.body);
  return found != nullptr ? fact{"state", std::move(*found)} : fact{"no-state", said.text};
}

std::string actor_lines(const fact& row, const fact& state, size_t width) {
  auto shown = shown_actor(row);
  auto kind = admin::text_in_row(row, "kind");
  if (kind == "room") // Other commands take these.
    shown.facts.insert(shown.facts.begin() + 1, {"conversation", admin::text_in_row(row, "of")});
  else if (kind == "session")
    shown.facts.insert(shown.facts.begin() + 1, {"session", row.value});
  if (find_fact(state.facts, "waits-for") == nullptr)
    for (auto name : {"waits-for", "stuck"})
      if (auto found = find_fact(row.facts, name))
        shown.facts.push_back(*found);
  for (auto& x : shown.facts)
    if (std::holds_alternative<std::monostate>(x.value))
      x.value = std::string{"-"};
  return facts_lines({std::move(shown), state}, width);
}

int inspect_actor(const options& how, const admin::actor_reference& actor) {
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  auto there = how;
  there.at = {actor.node};
  auto said = admin_connection{there, key}.ask(
    admin::list_workers{.of = actor.text(), .limit = 1, .over_ms = 1000});
  auto list = std::get_if<facts>(&said.body);
  if (list == nullptr)
    return fail(said.status == done ? failed : said.status, said.text);
  auto& rows = facts_below(*list, "actors");
  auto node = "node " + std::to_string(actor.node.value);
  if (find_fact(*list, "summary") == nullptr)
    return fail(failed, node + " is too old for references: finish the upgrade");
  if (rows.empty() && number_in(*list, "silent") != 0)
    return fail(failed, actor.text() + " was not found, but some shards or I/O threads of " + node
                          + " did not answer: ask again");
  if (rows.empty())
    return fail(failed, "there is no actor " + actor.text()
                          + "; it may have ended, and `parleyctl actors` lists the current ones");
  auto& row = rows.front();
  auto state = ask_for_state(there, key, row);
  if (!how.json)
    return print(actor_lines(row, state, width()));
  auto json = facts_json({state});
  json["actor"] = facts_json(*list)["actors"][0];
  return print(json);
}

} // namespace parley::ctl
