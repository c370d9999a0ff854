#include "tools/parleyctl/commands/operator_commands.hpp"

#include "persistence/secrets.hpp"
#include "schema/limits/operators.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <thread>

#include <CLI/CLI.hpp>
#include <spawn.h>
#include <unistd.h>

namespace parley::ctl {

namespace {

struct operator_words {
  std::string name;
  std::string role;
  std::filesystem::path key_file;
  time_us expires = 0;
};

admin::request_body change_operator(change_operations::verb what, const operator_words& words) {
  auto& roles = operator_role_names;
  auto role = words.role.empty() ? 0 : std::ranges::find(roles, words.role) - roles.begin();
  operator_key key{.name = words.name,
                   .role = static_cast<operator_role>(role),
                   .expires = words.expires == wire::for_ever ? 0 : words.expires};
  return admin::give_command{admin::every_shard{}, change_operations{what, key}};
}

/// Removes an operator whose key could not be saved, and returns what became of it.
std::string take_back(const options& how, const operator_words& words) try {
  std::error_code ignored;
  std::filesystem::remove(words.key_file, ignored);
  patient_connection{how}.ask(change_operator(change_operations::verb::remove_operator, words));
  return "no operator is added";
} catch (const command_failed&) {
  return "the key is lost, so run `parleyctl operator remove " + words.name + "`";
}

/// Returns true if a node has answered with a list of operators that lacks the name.
bool is_unknown_somewhere(const answer& said, const std::string& name) {
  auto all = std::get_if<admin::node_answers>(&said.body);
  return all != nullptr && std::ranges::any_of(all->items, [&name](auto& node) {
           auto body = admin::decode_reply(node.reply).value_or(admin::reply{}).body;
           auto found = std::get_if<facts>(&body);
           auto list = found == nullptr ? nullptr : find_fact(*found, "operators");
           return list != nullptr && std::ranges::none_of(list->facts, [&name](const fact& x) {
                    return std::get<std::string>(x.value) == name;
                  });
         });
}

/// A node that leads no shard learns of a new key only at its next look at the settings. One that
/// is cut off may never learn, so the wait ends with --timeout.
void wait_until_known(const options& how, const std::string& name) {
  std::string key;
  if (!read_admin_key(how, key).ok())
    return;
  admin_connection node{how, key};
  auto until = std::chrono::steady_clock::now() + std::chrono::duration<double>{how.timeout};
  while (is_unknown_somewhere(node.ask_all(admin::ask_operators{}), name)
         && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(limits::erasure_poll);
}

int add_operator(const options& how, const operator_words& words) {
  auto& file = words.key_file;
  if (std::error_code ignored; std::filesystem::exists(file, ignored))
    return fail(failed, file.string() + " exists; name a new file (--save)");
  if (words.expires != 0)
    require_key_expiry(how);
  auto made =
    patient_connection{how}.ask(change_operator(change_operations::verb::add_operator, words));
  if (!file.empty()) {
    if (auto saved = replace_private(file, text_in(made, "key") + "\n"); !saved.ok())
      return fail(failed, saved.text + "; " + take_back(how, words));
    std::erase_if(made, [](const fact& x) { return x.name == "key"; });
  }
  wait_until_known(how, words.name);
  return how.json ? print(facts_json(made)) : print(facts_lines(made));
}

// -- the dashboard ----------------------------------------------------------------------------

bool has_desktop() {
  return ::isatty(STDOUT_FILENO) != 0
         && (std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr);
}

void open_in_browser(std::string url) {
  std::string program = "xdg-open";
  std::array<char*, 3> words{program.data(), url.data(), nullptr};
  pid_t unused = 0;
  ::posix_spawnp(&unused, program.c_str(), nullptr, nullptr, words.data(), environ);
}

int open_dashboard(const options& how, bool only_prints) {
  auto found = patient_connection{how}.ask(admin::open_dashboard{});
  auto port = std::to_string(static_cast<unsigned>(number_in(found, "port")));
  auto tls = find_fact(found, "tls");
  auto has_tls = tls != nullptr && std::get<bool>(tls->value);
  auto host =
    how.node.host.find(':') == std::string::npos ? how.node.host : "[" + how.node.host + "]";
  auto url =
    (has_tls ? "https://" : "http://") + host + ":" + port + "/dashboard#" + text_in(found, "code");
  if (how.json)
    return print(nlohmann::json{{"url", url}});
  if (!only_prints && has_desktop())
    open_in_browser(url);
  auto tunnel = "From another machine, first run there: ssh -L " + port + ":127.0.0.1:" + port
                + " THIS-MACHINE\n";
  return print(url + "\nThe link works once, within "
               + std::to_string(limits::dashboard_code_for.count()) + " seconds.\n"
               + (has_tls ? "" : tunnel));
}

} // namespace

void add_operator_commands(CLI::App& to, options& out) {
  auto words = std::make_shared<operator_words>();
  auto group = to.add_subcommand("operator", "Manages named operator keys, valid on every node")
                 ->fallthrough();
  group->require_subcommand(1);
  auto add = [group](const char* name, const char* help, std::function<void()> then) {
    return group->add_subcommand(name, help)->fallthrough()->callback(std::move(then));
  };
  auto made = add("add", "Creates an operator key and shows it only once", [&out, words] {
    out.job = [words](const options& how) { return add_operator(how, *words); };
  });
  made->add_option("NAME", words->name, "Operator name, recorded in the audit log")->required();
  made
    ->add_option("--role", words->role,
                 "A viewer has read-only access; a moderator decides moderation cases")
    ->required()
    ->check(CLI::IsMember(
      std::vector<std::string>{operator_role_names.begin(), operator_role_names.end()}));
  add_moment(*made, "--expires", words->expires, true,
             "When the key expires, such as 90d or 2027-06-30; by default never");
  made->add_option("--save", words->key_file, "Writes the key into a new file, for --key-file")
    ->type_name("FILE")
    ->check([](const std::string& name) { return name.empty() ? "the file needs a name" : ""; });
  add("remove", "Revokes a key, also in open connections and dashboards",
      [&out, words] {
        out.question = change_operator(change_operations::verb::remove_operator, *words);
      })
    ->add_option("NAME", words->name, "Name, as shown by `operator list`")
    ->required();
  add("list", "Lists operators with their roles, last use and expiry",
      [&out] { out.question = admin::ask_operators{}; });

  auto only_prints = std::make_shared<bool>();
  to.add_subcommand("dashboard", "Opens the dashboard in a browser, with the rights of this key")
    ->fallthrough()
    ->callback([&out, only_prints] {
      out.job = [only_prints](const options& how) { return open_dashboard(how, *only_prints); };
    })
    ->add_flag("--print", *only_prints, "Only prints the link");
}

} // namespace parley::ctl
