#include "tools/parleyctl/setup/setup_table.hpp"

#include "schema/text/text_file.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/text/printable.hpp"

#include <algorithm>
#include <cstdlib>

namespace parley::ctl::setup {

namespace {

std::string without_blanks(const std::string& x) {
  constexpr auto blanks = " \t\r\n";
  auto first = x.find_first_not_of(blanks);
  return first == std::string::npos ? "" : x.substr(first, x.find_last_not_of(blanks) - first + 1);
}

[[noreturn]] void refuse_line(const std::filesystem::path& file, size_t line,
                              std::string_view why) {
  throw command_failed{failed, wrong_line(file.string(), line, text::printable(why)).text};
}

} // namespace

struct table::document {
  std::filesystem::path file;
  toml::table root;
};

table::table(std::shared_ptr<const document> of, const toml::table& fields, std::string_view name)
    : document_(std::move(of)), fields_(&fields), name_(name) {
  // nop
}

table table::read(const std::filesystem::path& file) try {
  text_file found;
  if (auto read = read_text_file(file, found); !read.ok())
    throw command_failed{failed, read.text};
  auto parsed = std::make_shared<const document>(document{file, toml::parse(found.text)});
  return {parsed, parsed->root, {}};
} catch (const toml::parse_error& wrong) {
  refuse_line(file, wrong.source().begin.line, wrong.description());
}

bool table::has(std::string_view field) const {
  return fields_->contains(field);
}

bool table::has_table(std::string_view field) const {
  return (*fields_)[field].is_table();
}

const toml::node* table::find(std::string_view field, toml::node_type type, const char* in_words) {
  asked_.emplace(field);
  auto found = fields_->get(field);
  if (found != nullptr && found->type() != type)
    refuse("'" + std::string{field} + "' must be " + in_words, field);
  return found;
}

std::string_view table::text(std::string_view field) {
  auto found = find(field, toml::node_type::string, "a text in quotes");
  return found != nullptr ? std::string_view{found->as_string()->get()} : "";
}

std::vector<std::string_view> table::texts(std::string_view field) {
  std::vector<std::string_view> result;
  if (auto found = find(field, toml::node_type::array, R"(a list, as in ["a", "b"])"))
    for (auto& item : *found->as_array()) {
      if (!item.is_string())
        refuse("'" + std::string{field} + "' must be a list of texts in quotes", field);
      result.emplace_back(item.as_string()->get());
    }
  return result;
}

uint32_t table::number(std::string_view field) {
  auto found = find(field, toml::node_type::integer, "a whole number");
  auto result = found != nullptr ? found->as_integer()->get() : 0;
  if (result < 0 || result > UINT32_MAX)
    refuse("'" + std::string{field} + "' is negative or too large", field);
  return static_cast<uint32_t>(result);
}

std::optional<bool> table::flag(std::string_view field) {
  auto found = find(field, toml::node_type::boolean, "true or false, without quotes");
  return found != nullptr ? found->value<bool>() : std::nullopt;
}

std::optional<bool> table::choice(std::string_view field, const std::string& one,
                                  const std::string& other) {
  auto found = find(field, toml::node_type::string, (one + " or " + other + ", in quotes").c_str());
  if (found == nullptr)
    return std::nullopt;
  auto& word = found->as_string()->get();
  if (word != one && word != other)
    refuse("'" + std::string{field} + "' must be " + one + " or " + other, field);
  return word == one;
}

table table::inner(std::string_view field) {
  static const toml::table empty;
  auto found = find(field, toml::node_type::table, "a table");
  return {document_, found != nullptr ? *found->as_table() : empty, field};
}

std::vector<table> table::named(std::string_view field) {
  auto form = "written as [" + std::string{field} + ".NAME]";
  find(field, toml::node_type::table, form.c_str());
  auto all = inner(field);
  std::vector<table> result;
  for (auto&& [name, value] : *all.fields_) {
    if (!value.is_table())
      all.refuse("each of these needs a name, " + form, name.str());
    result.push_back(all.inner(name.str()));
  }
  std::ranges::stable_sort(result, {},
                           [](const table& x) { return x.fields_->source().begin.line; });
  return result;
}

std::vector<table> table::list(std::string_view field) {
  std::vector<table> result;
  if (auto found = find(field, toml::node_type::array, "a list of tables"))
    for (auto& item : *found->as_array()) {
      if (!item.is_table())
        refuse("'" + std::string{field} + "' must be a list of tables", field);
      result.push_back({document_, *item.as_table(), field});
    }
  return result;
}

std::optional<table::outside_text> table::outside(std::string_view field, bool may_lack) {
  constexpr auto forms = R"({ env = "NAME" } or { file = "PATH" })";
  if (find(field, toml::node_type::table, forms) == nullptr)
    return std::nullopt;
  auto source = inner(field);
  std::string variable{source.text("env")};
  auto file = source.text("file");
  source.end();
  if (variable.empty() == file.empty())
    refuse("'" + std::string{field} + "' must be " + forms, field);
  std::string why_missing;
  if (file.empty()) {
    if (auto value = std::getenv(variable.c_str()); value != nullptr && *value != 0)
      return outside_text{"the variable " + variable, without_blanks(value)};
    why_missing = "the variable " + variable + " is not set";
  } else {
    auto path = document_->file.parent_path() / file;
    text_file found;
    auto read = read_text_file(path, found);
    if (read.ok())
      return outside_text{path.string(), without_blanks(found.text)};
    why_missing = read.text;
  }
  if (!may_lack)
    refuse(why_missing, field);
  return std::nullopt;
}

void table::end() const {
  for (auto&& [name, value] : *fields_) {
    if (asked_.contains(name.str()))
      continue;
    auto why = "there is no '" + std::string{name.str()} + "' here, only:";
    for (auto& known : asked_)
      why.append(" ").append(known);
    refuse(why, name.str());
  }
}

void table::refuse(const std::string& why, std::string_view field) const {
  auto found = fields_->get(field);
  refuse_line(document_->file, (found != nullptr ? found : fields_)->source().begin.line, why);
}

void table::refuse_if(const std::string& why, std::string_view field) const {
  if (!why.empty())
    refuse(why, field);
}

} // namespace parley::ctl::setup
