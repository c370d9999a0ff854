#include "node/options/options_safety.hpp"

#include "schema/identity.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "schema/text/text_file.hpp"

#include <CLI/CLI.hpp>
#include <map>
#include <sstream>

namespace parley {

namespace {

/// Names stand apart by spaces or lines; # begins a comment.
void read_reserved_names(const std::string& file, std::vector<std::string>& out) {
  text_file names;
  if (auto read = read_text_file(file, names); !read.ok())
    throw CLI::ValidationError{"--reserve-names", read.text};
  std::istringstream in{names.text};
  for (std::string word; in >> word;)
    if (word.starts_with('#'))
      std::getline(in, word);
    else if (auto name = normalize_name(word))
      out.push_back(*std::move(name));
    else
      throw CLI::ValidationError{"--reserve-names",
                                 word.append(" is not a valid user name, in ").append(file)};
}

std::string check_not_months(const std::string& given) {
  auto text = CLI::detail::trim_copy(given);
  if (!text.ends_with('M'))
    return "";
  auto count = CLI::detail::trim_copy(text.substr(0, text.size() - 1));
  return text + " may mean minutes or months; write " + count
         + "m for minutes, and months in days, as in 30d";
}

} // namespace

void add_period(CLI::App& app, const char* name, uint64_t& seconds, const char* help) {
  app.add_option(name, seconds, help)
    ->type_name("TIME")
    ->transform(CLI::AsNumberWithUnit(
      std::map<std::string, uint64_t>{{"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}},
      CLI::AsNumberWithUnit::Options(CLI::AsNumberWithUnit::CASE_INSENSITIVE
                                     | CLI::AsNumberWithUnit::UNIT_REQUIRED)))
    ->transform(CLI::Validator{check_not_months, ""}) // The last transform runs first.
    ->check(CLI::Range(uint64_t{1}, limits::retention_seconds_max));
}

void add_safety_options(CLI::App& app, node_options& out) {
  add_period(app, "--keep-dissolved", out.keep_dissolved,
             "Time after which a dissolved room is deleted; by default never; the same on all "
             "nodes of a cluster");
  add_period(app, "--keep-reports", out.keep_reports,
             "Retention period of a moderation case and its evidence after the decision; by "
             "default 30d");
  app
    .add_option("--audit-days", out.audit_days,
                "Retention period of the audit trail and the audit log, in days")
    ->check(CLI::Range(uint64_t{1}, limits::retention_seconds_max / 86400))
    ->capture_default_str();
  app
    .add_option("--keep-addresses", out.keep_addresses,
                "Whether users can see the IP address from which each of their devices logged in")
    ->type_name("yes|no")
    ->default_str("yes");
  app
    .add_option("--strangers", out.strangers.at_first,
                "Number of new people that a self-registered account may contact per day in its "
                "first 30 days; 0: unlimited")
    ->check(CLI::Range(uint32_t{0}, limits::strangers_max))
    ->capture_default_str();
  app
    .add_option("--strangers-later", out.strangers.later,
                "The limit of --strangers after the first 30 days")
    ->check(CLI::Range(uint32_t{0}, limits::strangers_max))
    ->capture_default_str();
  app.add_flag("--confine", out.strangers.confine,
               "Disables registration, and restricts all users to the conversations that "
               "backends open; the same on all nodes of a cluster");
  app.add_flag("--directory", out.strangers.directory,
               "Lets users list themselves in a public directory, and search it; the same on all "
               "nodes of a cluster");
  app
    .add_option_function<std::string>(
      "--reserve-names",
      [&out](const std::string& file) { read_reserved_names(file, out.reserved_names); },
      "Names that nobody may register, besides admin, support and the like; one on each line")
    ->type_name("FILE");
}

} // namespace parley
