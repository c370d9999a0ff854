#include "tools/parleyctl/commands/paged_commands.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <string>
#include <utility>

namespace parley::ctl {

namespace {

/// `turn` moves the request to the page of a `next`, and returns false if that is empty.
template <class Request, class Turn>
facts read_all_pages(const options& how, Request request, std::string_view list, Turn turn) {
  patient_connection node{how};
  facts result;
  for (;;) {
    auto page = node.ask(request);
    std::ranges::copy(facts_below(page, list), std::back_inserter(result));
    if (!turn(request, text_in(page, "next")))
      return result;
  }
}

int print_list(const options& how, const std::string& name, facts items) {
  if (!how.json)
    return print(items.empty() ? "no " + name + "\n" : facts_table(items));
  fact::list all{items.size()};
  return print(facts_json({fact{name, all, std::move(items)}}));
}

struct audit_words {
  audit_filter filter;
  std::string user;
};

int list_audit_records(const options& how, const audit_words& words) {
  auto first = words.filter;
  if (!words.user.empty()) {
    auto id = admin::id_of_user(names_at_node(how).within(first.tenant).user(words.user));
    if (!id)
      return fail(failed, "the node knows no user " + words.user);
    first.user = *id;
  }
  auto records = read_all_pages(how, first, "records", [](auto& request, const std::string& next) {
    request.page = from_hex(next).value_or("");
    return !request.page.empty();
  });
  if (!how.json)
    for (auto& x : records)
      std::erase_if(x.facts, [](const fact& y) { return y.name == "id"; });
  return print_list(how, "records", std::move(records));
}

} // namespace

void add_audit_command(CLI::App& to, options& out) {
  auto asked = std::make_shared<audit_words>();
  auto command =
    to.add_subcommand("audit", "Lists who changed access, keys, settings and tenants, and who "
                               "exported or deleted data")
      ->fallthrough()
      ->callback([&out, asked] {
        out.job = [asked](const options& how) { return list_audit_records(how, *asked); };
      });
  add_tenant(*command, asked->filter.tenant, "Only the records of this tenant, also a deleted one");
  command->add_option("--user", asked->user, "Only the records about this user, also a deleted one")
    ->type_name("USER")
    ->check(check_user);
  add_moment(*command, "--since", asked->filter.since, false,
             "Only records from then on, such as 7d or 2027-01-31");
  add_moment(*command, "--until", asked->filter.until, false, "Only records before then");
}

int list_keys(const options& how) {
  auto keys = read_all_pages(
    how, admin::list_entries{admin::list_entries::kind::keys}, "keys",
    [](auto& request, const std::string& next) { return from_hex(next, request.after); });
  for (auto& x : keys)
    if (find_fact(x.facts, "tenant") == nullptr)
      x.facts.emplace_back("tenant", "");
  return print_list(how, "keys", std::move(keys));
}

} // namespace parley::ctl
