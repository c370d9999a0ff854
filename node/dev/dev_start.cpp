#include "node/dev/dev_start.hpp"

#include "node/ask_node.hpp"
#include "node/dev/own_parleyctl.hpp"
#include "node/dev/sample.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"

#include <csignal>
#include <iostream>
#include <thread>
#include <unistd.h>

namespace parley {

namespace {

/// Returns HOST:PORT at which this machine reaches a listener.
std::string own_address(const std::string& host, uint16_t port) {
  std::string own = host == "0.0.0.0" ? "127.0.0.1" : host == "::" ? "::1" : host;
  return (own.find(':') == std::string::npos ? own : "[" + own + "]") + ":" + std::to_string(port);
}

std::string make_dev_key(const node& running) {
  constexpr auto every_scope = static_cast<scopes>((1 << scope::names.size()) - 1);
  auto made =
    command_node(running.endpoint(), {std::string{"dev"}, add_key{{}, "all", every_scope}});
  if (made.empty())
    throw std::runtime_error{
      "cannot store an API key; is the disk of TMPDIR full (--disk-reserve)?"};
  return std::get<std::string>(made.front().value);
}

/// Returns the line of a fixture. DO NOT RENAME its fields: libraries read them.
nlohmann::json describe_dev_node(const node& running, const node_options& options) {
  std::string admin_key;
  if (auto read = read_or_make_secret(options.data_dir / "admin.key", admin_key); !read.ok())
    throw std::runtime_error{read.text};
  return {{"url", "http://" + own_address(options.host, running.port())},
          {"operator_url", "http://" + own_address(options.http_host, running.http_port())},
          {"admin_address", own_address(options.admin_host, running.admin_port())},
          {"data_dir", options.data_dir.string()},
          {"admin_key", to_hex(admin_key)},
          {"api_key", make_dev_key(running)}};
}

void apply_setup(const node& running, const node_options& options, nlohmann::json& about) {
  auto results = nlohmann::json::object();
  if (!options.dev.setup.empty())
    results = nlohmann::json::parse(
      run_own_parleyctl({"--json", "--timeout", "60", "--node", about["admin_address"],
                         "--key-file", options.data_dir / "admin.key", "apply", "--stand-ins",
                         "--connect", own_address(options.host, running.port()), "--service-token",
                         options.data_dir / "service.token", options.dev.setup}));
  for (auto section : {"keys", "webhooks", "feeds"})
    about[section] = results.value(section, nlohmann::json::object());
}

void print_for_people(const nlohmann::json& about, const sample& made, bool has_chat) {
  static constexpr size_t label_width = 14;
  auto row = [](std::string label, const std::string& value) {
    label.resize(std::max(label.size() + 2, label_width), ' ');
    std::cout << "  " << label << value << "\n";
  };
  auto text = [&about](const char* name) { return about[name].get<std::string>(); };
  std::cout << "parleyd runs for development. Its data goes away when it stops.\n\n";
  row("Node", text("url"));
  row("API key", text("api_key"));
  for (auto& x : about["keys"].items())
    row("Key " + x.key(), x.value());
  for (auto& x : about["webhooks"].items())
    row("Webhook " + x.key(), x.value()["secret"]);
  for (auto& x : about["feeds"].items())
    row("Feed " + x.key(), x.value()["id"].dump());
  std::cout << "\nUsers in the room key:lobby, with tokens for a day:\n\n";
  for (auto& [id, token] : made.tokens)
    row("id:" + id, token);
  std::cout << "\nLook inside, and at the captured webhooks and pushes:\n\n  parleyctl --node "
            << text("admin_address") << " --key-file " << text("data_dir")
            << "/admin.key dashboard\n"
            << "  curl " << text("operator_url") << "/v1/dev/webhooks -H 'Authorization: Bearer "
            << text("admin_key") << "'\n";
  if (has_chat)
    std::cout << "\nChat as Ada:\n\n  " << text("url") << "/#token/" << made.tokens.at("ada")
              << "/chat/" << made.room << "\n";
}

/// The system closes the input when the test's process ends, also after a kill.
void end_with_input() {
  std::thread{[] {
    for (char ignored = 0; ::read(STDIN_FILENO, &ignored, 1) > 0;)
      continue;
    ::kill(::getpid(), SIGTERM);
  }}.detach();
}

} // namespace

/// The sample comes first, so that the app's hooks and word lists never see it.
status prepare_for_developer(const node& running, const node_options& options) try {
  auto about = describe_dev_node(running, options);
  auto made = options.dev.is_fixture ? sample{} : make_sample(about["url"], about["api_key"]);
  apply_setup(running, options, about);
  if (options.dev.is_fixture) {
    std::cout << about << "\n";
    end_with_input();
  } else {
    print_for_people(about, made, !options.no_chat);
  }
  std::cout.flush();
  return {};
} catch (const std::exception& failed) {
  return {ec::internal, failed.what()};
}

} // namespace parley
