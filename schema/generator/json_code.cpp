#include "schema/generator/printers.hpp"

#include <set>
#include <sstream>

namespace parley::generator {

namespace {

/// The statements of `write` and `read` for one struct or one case.
struct statements {
  std::string write;
  std::string read;

  void operator+=(const statements& more) {
    write += more.write;
    read += more.read;
  }
};

std::string in_quotes(const std::string& x) {
  return '"' + x + '"';
}

std::string class_of(const node& x) {
  return (x.is_in("ClientFrame") ? "Asked" : "") + x.json_name();
}

bool is_object(const field& x) {
  return x.type == kind::structure && !x.is_id() && !x.notes.has("form");
}

statements calls_of_shape(const annotations& notes) {
  if (!notes.has("shape"))
    return {};
  auto name = snake_case(notes.get("shape"));
  return {"    write_" + name + "(out, x);\n", "    read_" + name + "(in, x);\n"};
}

statements calls_of_struct(const node& x, const std::string& value) {
  return {"    " + class_of(x) + "::write(out, " + value + ");\n",
          "    " + class_of(x) + "::read(in, " + value + ");\n"};
}

/// Returns the name behind write_ and read_ of the functions that take the field.
std::string form_of(const field& x, bool in_request) {
  if (x.notes.has("form"))
    return x.notes.get("form");
  if (is_object(x))
    return (x.is_list ? "objects<" : "object<") + class_of(*x.of) + ">";
  if (x.type == kind::enumeration)
    return "enum";
  if (x.type == kind::data)
    return "bytes";
  return x.type == kind::time && in_request ? "asked_time" : "value";
}

statements calls_of_value(const field& x, const std::string& name, const std::string& value,
                          bool in_request) {
  if (x.notes.has("flat"))
    return calls_of_struct(*x.of, value);
  if (x.type == kind::nothing)
    return {"    write_value(out, " + in_quotes(name) + ", true);\n",
            "    read_truth(in, " + in_quotes(name) + ");\n"};
  auto form = form_of(x, in_request);
  auto words = form == "enum" ? ", words::" + snake_case(x.of->json_name()) : "";
  if (x.notes.has("clearable"))
    return {"    if (" + value + ") write_" + form + "(out, " + in_quotes(name) + ", *" + value
              + words + ");\n",
            "    if (in.has(" + in_quotes(name) + ")) read_" + form + "(in, " + in_quotes(name)
              + ", " + value + ".emplace()" + words + ");\n"};
  auto arguments = ", " + in_quotes(name) + ", " + value + words + ");\n";
  auto is_optional = x.notes.has("optional");
  auto is_required = x.notes.has("required") || (x.is_id() && !is_optional);
  return {(is_optional ? "    if (!is_empty(" + value + ")) " : "    ")
            + ("write_" + form + "(out" + arguments),
          (is_required ? "    in.require(" + in_quotes(name) + ");\n" : "")
            + ("    read_" + form + "(in" + arguments)};
}

/// Exactly one member is a field. With $words, those without a value are words of one field.
statements calls_of_union(const node& x) {
  auto tag = "x." + x.notes.get("tag");
  auto word_field = in_quotes(x.notes.get("words"));
  std::string names;
  std::string words;
  statements cases;
  for (auto y : x.union_fields()) {
    auto name = in_quotes(y->json_name());
    auto is_word = x.notes.has("words") && y->type == kind::nothing;
    if (!is_word || words.empty())
      names += (is_word ? word_field : name) + ", ";
    if (is_word)
      words += name + ", ";
    auto calls =
      is_word
        ? statements{"    write_value(out, " + word_field + ", std::string_view{" + name + "});\n",
                     ""}
        : calls_of_value(*y, y->json_name(), y->member(), true);
    auto chosen = "decltype(" + tag + ")::" + snake_case(y->name);
    cases += {"    if (" + tag + " == " + chosen + ")\n  " + calls.write,
              "    if (chosen == " + name + ") {\n    " + tag + " = " + chosen + ";\n" + calls.read
                + "    }\n"};
  }
  statements result{"", "    auto chosen = in.only_of({" + names + "});\n"};
  if (!words.empty())
    result.read += "    static constexpr std::string_view verbs[]{" + words
                   + "};\n    if (chosen == " + word_field
                   + ") chosen = verbs[in.get_word(chosen, verbs)];\n";
  result += cases;
  return result;
}

statements calls_of_fields(const node& x) {
  statements result;
  auto has_union = x.notes.has("tag") && !x.notes.has("shape");
  for (auto& y : x.fields)
    if (y.which && has_union && &y == x.union_fields().front())
      result += calls_of_union(x);
    else if (!y.which && !y.json_name().empty())
      result += calls_of_value(y, y.json_name(), y.member(), x.is_in("ClientFrame"));
  result += calls_of_shape(x.notes);
  return result;
}

/// Each member of a frame is an object. A single value stands in it under the name of its $member.
void print_frame(const node& x, std::ostream& out) {
  std::string names;
  statements cases;
  for (auto y : x.union_fields()) {
    names += in_quotes(y->json_name()) + ", ";
    if (y->json_name().empty())
      continue;
    auto index = std::to_string(*y->which);
    auto value = y->notes.has("member") ? y->member() : "x";
    cases += {"    case " + index + ": { [[maybe_unused]] auto& x = body.template unchecked_get<"
                + index + ">();\n",
              "    case " + index + ": { [[maybe_unused]] auto& x = body.template emplace<" + index
                + ">();\n"};
    if (is_object(*y))
      cases += calls_of_struct(*y->of, value);
    else if (y->type != kind::nothing)
      cases += calls_of_value(*y, y->notes.get("member"), value, x.name == "ClientFrame");
    cases += calls_of_shape(y->notes);
    cases += {"    break; }\n", "    break; }\n"};
  }
  out << "struct " << x.name << " {\n"
      << "  static constexpr std::string_view members[]{" << names << "};\n"
      << "  template <class T> static void write(json_writer& out, const T& body) {\n"
      << "    switch (body.index()) {\n"
      << cases.write << "    }\n  }\n"
      << "  template <class T> static void read(size_t index, fields& in, T& body) {\n"
      << "    switch (index) {\n"
      << cases.read << "    }\n  }\n};\n\n";
}

/// Prints the structs that `x` uses, and then `x`.
void print_struct(const node& x, std::set<const node*>& printed, std::ostream& out) {
  if (!printed.insert(&x).second)
    return;
  auto is_frame = x.name.ends_with("Frame");
  for (auto& y : x.fields)
    if (is_object(y) && !y.json_name().empty() && (is_frame || !y.which || !x.notes.has("shape")))
      print_struct(*y.of, printed, out);
  if (is_frame)
    return print_frame(x, out);
  auto calls = calls_of_fields(x);
  out << "struct " << class_of(x) << " {\n"
      << "  template <class T> static void write(json_writer& out, const T& x) {\n"
      << calls.write << "  }\n"
      << "  template <class T> static void read(fields& in, T& x) {\n"
      << calls.read << "  }\n};\n\n";
}

} // namespace

void print_json_code(const model& all, std::ostream& out) {
  out
    << "#pragma once\n\n#include \"schema/json/forms.hpp\"\n\nnamespace parley::wire::words {\n\n";
  for (auto x : all.nodes_of("client"))
    if (x->is_enum || x->notes.has("tag")) {
      out << "inline constexpr std::string_view "
          << snake_case(x->is_enum ? x->json_name() : x->name) << "[]{";
      for (auto y : x->union_fields())
        out << in_quotes(y->json_name()) << ", ";
      out << "};\n";
    }
  out << "\n}\n\nnamespace parley::wire::in_json {\n\n";
  std::set<const node*> printed;
  for (auto x : all.nodes_of("client"))
    if (!x->is_enum && !x->is_group && x->name != "Id" && !x->json_name().empty())
      print_struct(*x, printed, out);
  out << "}\n";
}

} // namespace parley::generator
