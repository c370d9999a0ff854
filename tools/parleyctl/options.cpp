#include "tools/parleyctl/options.hpp"

#include "tools/cli/completion.hpp"
#include "tools/cli/environment.hpp"
#include "tools/cli/generate.hpp"
#include "tools/cli/numbers.hpp"
#include "tools/cli/wrap.hpp"
#include "tools/parleyctl/commands/backup_commands.hpp"
#include "tools/parleyctl/commands/check_web.hpp"
#include "tools/parleyctl/commands/commands.hpp"
#include "tools/parleyctl/commands/erase_commands.hpp"
#include "tools/parleyctl/commands/health.hpp"
#include "tools/parleyctl/commands/operator_commands.hpp"
#include "tools/parleyctl/commands/push_commands.hpp"
#include "tools/parleyctl/commands/report_commands.hpp"
#include "tools/parleyctl/commands/store_commands.hpp"
#include "tools/parleyctl/commands/webhook_commands.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/rescue/rescue_command.hpp"
#include "tools/parleyctl/transfer/transfer_commands.hpp"
#include "tools/text/printable.hpp"
#include "tools/text/suggestion.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <sstream>
#include <string>
#include <system_error>
#include <vector>

namespace parley::ctl {

namespace {

constexpr auto footer =
  R"(A node creates its key at its first start and keeps it in DATA-DIR/admin.key.

Exit status:
  0  success
  1  the command was refused or failed; one line says why
  2  bad usage
  3  the node is unreachable, or the request timed out)";

/// Help that fits a narrow terminal.
class narrow_help final : public CLI::Formatter {
public:
  std::string make_option_desc(const CLI::Option* option) const override {
    return wrapped(option->get_description());
  }

  std::string make_subcommand(const CLI::App* command) const override {
    std::ostringstream out;
    CLI::detail::format_help(out, command->get_display_name(true),
                             wrapped(command->get_description()), column_width_);
    return out.str();
  }

private:
  std::string wrapped(const std::string& text) const {
    constexpr size_t columns = 80;
    return cli::wrapped(text, columns - column_width_);
  }
};

/// What is wrong with a command line, and what was probably meant.
std::string explain(const CLI::App& app, const std::string& wrong) {
  auto unknown = app.remaining(true);
  if (unknown.empty() || unknown[0].starts_with('-'))
    return wrong;
  auto at = &app;
  while (!at->get_subcommands().empty())
    at = at->get_subcommands().front();
  std::vector<std::string> known;
  for (auto command : at->get_subcommands({}))
    known.push_back(command->get_name());
  auto near = text::suggestion(unknown[0], {known.begin(), known.end()});
  return "there is no command " + text::printable(unknown[0])
         + (near.empty() ? "" : "; did you mean " + std::string{near} + "?");
}

void add_node_options(CLI::App& app, options& out, bool& tls) {
  app
    .add_option_function<std::string>(
      "--at",
      [&out](const std::string& text) {
        out.at.emplace();
        if (text != "all")
          out.at->push_back({std::stoull(text)});
      },
      "Forwards the command to this node of the cluster, or to all nodes")
    ->type_name("NUMBER|all")
    ->check([](const std::string& text) {
      return text == "all"
                 || (text.find_first_not_of("0123456789") == text.npos
                     && CLI::Range(1, 65535)(text).empty())
               ? ""
               : text + " is neither a node's number nor all";
    });
  app.add_flag("--admin-tls", tls, "Uses TLS, for a node with --admin-cert");
  app.add_option("--admin-ca", out.authority, "Uses TLS and trusts only these CA certificates")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
}

void settle_node(options& out, const std::string& key_file, bool tls) {
  auto node = parse_address(out.node_text, admin_port);
  if (!node)
    throw command_failed{bad_usage, "--node: " + out.node_text + " is not a valid HOST:PORT"};
  if (tls || !out.authority.empty())
    if (auto read = core::tls_context::trust(out.authority, out.trust); !read.ok())
      throw command_failed{bad_usage, read.text};
  out.node = *std::move(node);
  out.key_file = key_file;
}

} // namespace

std::filesystem::path key_of_node() {
  std::filesystem::path here = "./parley-data/admin.key";
  std::filesystem::path installed = "/var/lib/parley"; // Which only its owner can look into.
  std::error_code ignored;
  auto is_installed = !std::filesystem::exists(here.parent_path(), ignored)
                      && std::filesystem::exists(installed, ignored);
  return is_installed ? installed / "admin.key" : here;
}

options parse_options(int argc, char** argv) {
  options result;
  auto key_file = key_of_node().string();
  CLI::App app{"Administers a Parley node or cluster.", "parleyctl"};
  app.formatter(std::make_shared<narrow_help>());
  app.footer(footer);
  app.fallthrough();
  app.require_subcommand(1);
  app
    .add_option("--node", result.node_text, "The address of the node's admin port (--admin-listen)")
    ->type_name("HOST:PORT")
    ->capture_default_str();
  app.add_option("--key-file", key_file, "A key of the node, or a named operator's key")
    ->type_name("FILE")
    ->capture_default_str();
  auto tls = false;
  add_node_options(app, result, tls);
  app.add_flag("--json", result.json, "Prints one JSON object, for scripts");
  app.add_option("--timeout", result.timeout, "Seconds to wait for an answer")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  commands known{app, result};
  add_report_commands(app, result);
  add_erase_commands(app, result);
  add_webhook_commands(app, result);
  add_push_commands(app, result);
  add_operator_commands(app, result);
  add_transfer_commands(app, result);
  add_backup_commands(app, result);
  add_rescue_command(app, result);
  add_store_commands(app, result);
  add_check_web(app, result);
  add_health(app, result);
  auto add_text = [&](const char* name, const char* help, std::string (*text)(const CLI::App&)) {
    app.add_subcommand(name, help)->callback([&, text] {
      result.job = [words = text(app)](const options&) { return print(words); };
    });
  };
  add_text("manual", "Prints the man page: parleyctl manual | man -l -",
           [](const CLI::App& x) { return cli::manual_of(x, cli::section::administration); });
  add_text("completion", "Prints bash completion: source <(parleyctl completion)",
           cli::bash_completion);
  cli::add_self_description(app, cli::section::administration);
  cli::refuse_octal_numbers(app);
  cli::read_environment_only_when_selected(app);
  // It runs before the callbacks of commands, which may ask the node for names.
  app.parse_complete_callback([&] { settle_node(result, key_file, tls); });
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& asked) {
    std::exit(app.exit(asked));
  } catch (const CLI::ParseError& e) {
    std::fprintf(stderr, "parleyctl: %s (try --help)\n", explain(app, e.what()).c_str());
    std::exit(bad_usage);
  }
  return result;
}

} // namespace parley::ctl
