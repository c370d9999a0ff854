#include "tools/cli/manual.hpp"

#include "tools/cli/version.hpp"

#include <CLI/CLI.hpp>

namespace parley::cli {

std::string roff::escaped(const std::string& text) {
  std::string result;
  for (auto c : text) {
    if (c == '\\')
      result += "\\e";
    else if (c == '-')
      result += "\\-";
    else if (c == '\'')
      result += "\\(aq";
    else if (c == '.' && (result.empty() || result.back() == '\n'))
      result += "\\&.";
    else
      result += c;
  }
  return result;
}

std::string roff::title(const std::string& name, section in, const std::string& summary) {
  return ".TH " + escaped(name) + " " + static_cast<char>(in) + R"( "" "Parley )" + version
         + "\"\n.ds AD l\n.ad l\n.nh\n.SH NAME\n" + escaped(name + " - " + summary) + "\n";
}

std::string roff::item(const std::string& term, const std::string& text) {
  return ".TP\n\\fB" + escaped(term) + "\\fR\n" + escaped(text) + "\n";
}

namespace {

/// "--limit UINT"
std::string form_of(const CLI::Option& x) {
  if (x.get_positional())
    return x.get_name();
  auto name = x.get_name(false, true);
  if (x.get_expected_max() == 0)
    return name;
  auto type = x.get_type_name(); // With what is checked: "UINT:INT in [1 - 64]", "FILE:FILE".
  for (auto noise : {":FILE", ":DIR", ":POSITIVE", ":NONNEGATIVE", ":UINT", ":INT", "TEXT:"})
    type = CLI::detail::find_and_replace(type, noise, "");
  return name + " " + type;
}

std::string described(const CLI::Option& x) {
  auto standard = x.get_default_str();
  return x.get_description() + (standard.empty() ? "" : " (by default " + standard + ")");
}

std::string options_of(const CLI::App& app) {
  std::string result;
  for (auto x : app.get_options())
    if (x != app.get_help_ptr() && !x->get_group().empty())
      result += roff::item(form_of(*x), described(*x));
  return result;
}

std::string commands_of(const CLI::App& app, const std::string& path) {
  std::string result;
  for (auto x : app.get_subcommands({})) {
    auto name = path + x->get_name();
    auto usage = name;
    for (auto option : x->get_options())
      if (option->get_positional())
        usage += " " + option->get_name();
    result += ".SS " + roff::escaped(usage + "\n" + x->get_description()) + ".\n" + options_of(*x)
              + commands_of(*x, name + " ");
  }
  return result;
}

} // namespace

std::string manual_of(const CLI::App& app, section in) {
  auto commands = commands_of(app, "");
  return roff::title(app.get_name(), in, app.get_description()) + ".SH SYNOPSIS\n.B "
         + roff::escaped(app.get_name()) + "\n[OPTIONS]" + (commands.empty() ? "" : " COMMAND")
         + "\n.SH OPTIONS\n" + options_of(app)
         + (commands.empty() ? "" : ".SH COMMANDS\n" + commands) + ".SH NOTES\n.nf\n"
         + roff::escaped(app.get_footer()) + "\n.fi\n";
}

} // namespace parley::cli
