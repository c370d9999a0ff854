#include "tools/parleyctl/commands/health.hpp"

#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/http_probe.hpp"
#include "tools/text/printable.hpp"

#include <CLI/CLI.hpp>

namespace parley::ctl {

namespace {

struct probe {
  std::string at = "127.0.0.1:7712";
  bool ready = false;
  bool all = false;

  int run(const options& how) const {
    auto node = parse_address(at);
    if (!node)
      return fail(bad_usage, "--http: " + at + " is not a valid HOST:PORT");
    if (how.node_text != options{}.node_text && at == probe{}.at)
      warn("health ignores --node, and asks " + at + "; name another node with --http");
    auto origin = (how.trust ? "https://" : "http://") + to_text(*node);
    auto path = all ? "/readyz?all" : ready ? "/readyz" : "/healthz";
    auto answer =
      send_probe({.url = origin + path, .timeout = how.timeout, .ca_file = how.authority});
    if (answer.status == 0)
      return fail(no_answer, at + " does not answer");
    if (answer.status != 200)
      return fail(failed, text::printable(answer.text.substr(0, answer.text.find('\n'))));
    std::string state = ready || all ? "ready" : "healthy";
    return how.json ? print(nlohmann::json{{state, true}}) : print(state + "\n");
  }
};

} // namespace

void add_health(CLI::App& to, options& out) {
  auto what = std::make_shared<probe>();
  auto command = to.add_subcommand("health", "Checks the node's health; needs no key");
  command->add_flag("--ready", what->ready, "Also checks that the node is ready to serve clients");
  command->add_flag("--all", what->all,
                    "Also checks that the node is ready and all shards have leaders");
  command->add_option("--http", what->at, "The node's monitoring address (--http-listen)")
    ->type_name("HOST:PORT")
    ->envname("PARLEY_HTTP_LISTEN")
    ->capture_default_str();
  command->callback(
    [what, &out] { out.job = [what](const options& how) { return what->run(how); }; });
}

} // namespace parley::ctl
