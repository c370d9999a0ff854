#include "node/options/options_environment.hpp"

#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <iostream>

namespace parley {

namespace {

std::string plain_variable_of(const CLI::Option& x) {
  std::string result = "PARLEY_";
  for (unsigned char c : x.get_single_name())
    result += c == '-' ? '_' : static_cast<char>(std::toupper(c));
  return result;
}

std::string from_environment(const std::string& name) {
  auto value = std::getenv(name.c_str());
  return value == nullptr ? "" : value;
}

/// `docker --env-file` leaves quotes and carriage returns in a value, where a shell would not.
std::string without_quotes(const std::string& given) {
  auto text = CLI::detail::trim_copy(given);
  auto is_quoted = text.size() >= 2 && (text.front() == '"' || text.front() == '\'')
                   && text.find(text.front(), 1) == text.size() - 1;
  return is_quoted ? text.substr(1, text.size() - 2) : text;
}

void read_variable(CLI::Option& x) {
  auto name = variable_of(x);
  auto is_path = x.get_type_name().starts_with("FILE") || x.get_type_name().starts_with("DIR");
  auto value = is_path ? path_in_variable(name) : without_quotes(from_environment(name));
  if (value.empty()) {
    if (auto plain = plain_variable_of(x); !from_environment(plain).empty()) // It may be a secret.
      std::cerr << "parleyd: " << plain << " is ignored; name a file in " << name << "\n";
    return;
  }
  try {
    if (x.get_expected_max() <= 1)
      x.add_result(value);
    else
      for (auto& item : CLI::detail::split(value, ','))
        x.add_result(without_quotes(item));
    x.run_callback();
  } catch (const CLI::ParseError& wrong) {
    throw CLI::ValidationError{name, wrong.what()};
  }
}

} // namespace

std::string path_in_variable(const std::string& name) {
  auto given = from_environment(name);
  auto meant = without_quotes(given);
  std::error_code ignored;
  if (given == meant || !std::filesystem::exists(given, ignored))
    return meant;
  if (!std::filesystem::exists(meant, ignored))
    return given;
  throw CLI::ValidationError{name,
                             "both " + meant
                               + " and the same name with the quotes or blanks of "
                                 "this value exist; remove or rename the one that is not meant"};
}

std::string variable_of(const CLI::Option& x) {
  auto name = plain_variable_of(x);
  return x.get_type_name().starts_with("FILE") && !name.ends_with("_FILE") ? name + "_FILE" : name;
}

void read_environment(CLI::App& app) {
  for (auto x : app.get_options())
    if (x->get_configurable() && x->count() == 0)
      read_variable(*x);
}

} // namespace parley
