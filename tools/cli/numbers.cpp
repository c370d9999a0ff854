#include "tools/cli/numbers.hpp"

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <string>

namespace parley::cli {

namespace {

std::string check_not_octal(const std::string& given) {
  auto digits = given.substr(0, given.find_first_not_of("0123456789"));
  auto unit = given.substr(digits.size());
  auto decimal = std::strtoull(digits.c_str(), nullptr, 10);
  auto as_read = std::strtoull(digits.c_str(), nullptr, 0);
  auto is_octal = digits.find_first_of("89") == std::string::npos;
  if (decimal == as_read || !is_octal || unit.find_first_of(".:-") != std::string::npos)
    return "";
  return given + " may mean " + std::to_string(decimal) + unit + " or, in octal, "
         + std::to_string(as_read) + unit + "; write it without the leading zero";
}

} // namespace

void refuse_octal_numbers(CLI::App& app) {
  for (auto option : app.get_options())
    if (auto type = option->get_type_name();
        type.starts_with("INT") || type.starts_with("UINT") || type.starts_with("TIME"))
      option->transform(CLI::Validator{check_not_octal, ""}); // A check would see converted units.
  for (auto command : app.get_subcommands({}))
    refuse_octal_numbers(*command);
}

} // namespace parley::cli
