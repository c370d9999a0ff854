#include "tools/cli/generate.hpp"

#include "tools/cli/completion.hpp"
#include "tools/cli/version.hpp"

#include <CLI/CLI.hpp>

#include <iostream>

namespace parley::cli {

void add_self_description(CLI::App& to, section in, generators more) {
  to.set_version_flag("--version", to.get_name() + " " + version);
  more["manual"] = [in](const CLI::App& x) { return manual_of(x, in); };
  more["bash"] = bash_completion;
  more["zsh"] = zsh_completion;
  more["fish"] = fish_completion;
  auto print = [&to, more](const std::string& name) {
    if (!(std::cout << more.at(name)(to) << std::flush))
      throw CLI::ValidationError{"--generate", "cannot write to standard output"};
    throw CLI::Success{};
  };
  to.add_option_function<std::string>("--generate", print,
                                      "Prints a man page or a shell completion script")
    ->check(CLI::IsMember(more))
    ->configurable(false);
}

} // namespace parley::cli
