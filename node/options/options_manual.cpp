#include "node/options/options_manual.hpp"

#include "node/options/options_environment.hpp"
#include "tools/cli/manual.hpp"
#include "tools/cli/wrap.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace parley {

namespace {

constexpr auto about_config =
  "Options of parleyd(8), in TOML. Each is shown with its default, or in capitals with what it "
  "takes. Flags override this file, and this file overrides the environment. After a change: "
  "systemctl restart parleyd";

std::vector<const CLI::Option*> settings_of(const CLI::App& app) {
  return app.get_options([](const CLI::Option* x) { return x->get_configurable(); });
}

/// Its type, without the checks that CLI11 appends.
std::string placeholder_of(const CLI::Option& x) {
  auto type = x.get_type_name();
  return type.substr(0, std::min({type.find(":FILE"), type.find(":UINT"), type.find(":{")}));
}

std::string example_of(const CLI::Option& x) {
  if (x.get_expected_max() == 0)
    return "false";
  auto value = x.get_default_str().empty() ? placeholder_of(x) : x.get_default_str();
  if (value.find_first_not_of("0123456789") != value.npos)
    value = '"' + value + '"';
  return x.get_expected_max() > 1 ? '[' + value + ']' : value;
}

std::string setting_of(const CLI::Option& x) {
  return x.get_single_name() + " = " + example_of(x);
}

std::string as_comment(const std::string& text) {
  constexpr size_t columns = 77;
  return "# " + cli::wrapped(text, columns, "\n# ") + "\n";
}

} // namespace

std::string commented_config(const CLI::App& app) {
  auto result = as_comment(about_config);
  for (auto x : settings_of(app))
    result += "\n" + as_comment(x->get_description() + ".") + "#" + setting_of(*x) + "\n";
  return result;
}

std::string config_manual(const CLI::App& app) {
  namespace roff = cli::roff;
  auto result = roff::title("parley.toml", cli::section::files, "options of a Parley node")
                + ".SH DESCRIPTION\n" + roff::escaped(about_config) + "\n.SH OPTIONS\n";
  for (auto x : settings_of(app))
    result += roff::item(setting_of(*x),
                         x->get_description() + ". In the environment: " + variable_of(*x) + ".");
  return result;
}

} // namespace parley
