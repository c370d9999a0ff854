#include "tools/cli/environment.hpp"

#include <CLI/CLI.hpp>
#include <string>
#include <utility>
#include <vector>

namespace parley::cli {

void read_environment_only_when_selected(CLI::App& app) {
  for (auto command : app.get_subcommands({})) {
    std::vector<std::pair<CLI::Option*, std::string>> variables;
    for (auto option : command->get_options()) {
      if (!option->get_envname().empty())
        variables.emplace_back(option, option->get_envname());
      option->envname("");
    }
    if (!variables.empty()) // A command has only one such callback, and others set their own.
      command->preparse_callback([variables = std::move(variables)](size_t) {
        for (auto& [option, name] : variables)
          option->envname(name);
      });
    read_environment_only_when_selected(*command);
  }
}

} // namespace parley::cli
