#include "schema/generator/printers.hpp"

#include <set>
#include <sstream>

namespace parley::generator {

namespace {

/// The statements of `get_fields` and `put_fields` for one struct.
struct bodies {
  std::ostringstream get;
  std::ostringstream put;
};

bool is_mapped(const field& x) {
  return x.member() != "x.";
}

bool is_pointer(const field& x) {
  return x.is_list || x.type == kind::text || x.type == kind::data || x.type == kind::structure;
}

std::string values_check(const node& x) {
  return "has_values_of_" + snake_case(x.json_name());
}

/// Returns an expression that reads the field into `value`, and is false if that fails.
std::string get_call(const field& x, const std::string& value) {
  if (x.notes.has("byHand"))
    return "get_" + snake_case(x.name) + "(in, " + value + ")";
  if (x.type == kind::nothing)
    return "true";
  auto function = x.notes.has("lenient") ? "mapping::get_valid" : "mapping::get";
  return function + ("(in.get" + title_case(x.name) + "(), " + value + ")");
}

std::string put_call(const field& x, const std::string& value) {
  auto name = title_case(x.name);
  if (x.notes.has("byHand"))
    return "put_" + snake_case(x.name) + "(out, " + value + ");";
  if (x.type == kind::nothing)
    return "out.set" + name + "();";
  if (!is_pointer(x))
    return "out.set" + name + "(mapping::scalar<decltype(out.get" + name + "())>(" + value + "));";
  auto size = x.type == kind::structure && !x.is_list ? "" : "mapping::size_of(" + value + ")";
  return "mapping::put(out.init" + name + "(" + size + "), " + value + ");";
}

std::string enum_check(const field& x, const std::string& value) {
  if (x.type != kind::enumeration || x.notes.has("byHand"))
    return {};
  return "static_assert(" + x.of->file_notes.get("namespace") + "::" + values_check(*x.of)
         + "<decltype(" + value + ")>); ";
}

void print_clearable(const field& x, bodies& out) {
  auto name = title_case(x.name);
  auto is_given = is_pointer(x) ? "in.has" + name + "()"
                                : "mapping::is_given(in.get" + name + "(), \"" + x.json_name()
                                    + "\", in.getClear())";
  auto value = x.member() + ".emplace()";
  out.get << "  " << enum_check(x, "auto(" + value + ")") << "if (" << is_given << " && !"
          << get_call(x, value) << ") return false;\n";
  out.put << "  if (" << x.member() << ") " << put_call(x, "*" + x.member()) << "\n";
}

/// Checks and writes the list `clear`.
void print_cleared(const node& x, bodies& out) {
  std::string names;
  std::string values;
  for (auto& y : x.fields)
    if (y.notes.has("clearable") && !is_pointer(y)) {
      names += "\"" + y.json_name() + "\", ";
      values += "{\"" + y.json_name() + "\", mapping::is_cleared(" + y.member() + ")}, ";
    }
  if (names.empty())
    return;
  out.get << "  if (!mapping::has_only(in.getClear(), {" << names << "})) return false;\n";
  out.put << "  mapping::put_cleared(out, {" << values << "});\n";
}

void print_field(const field& x, bodies& out) {
  if (x.notes.has("clearable"))
    return print_clearable(x, out);
  auto is_whole = x.notes.has("byHand") || (x.of != nullptr && x.of->is_group);
  auto value = is_whole ? "x" : x.member();
  auto is_sparse = x.notes.has("sparse") || x.notes.has("with");
  auto is_there = is_sparse && is_pointer(x) ? "in.has" + title_case(x.name) + "() && " : "";
  out.get << "  " << enum_check(x, value) << "if (" << is_there << "!" << get_call(x, value)
          << ") return false;\n";
  auto decides = x.notes.has("with") ? "x." + x.notes.get("with") : value;
  out.put << "  " << (is_sparse ? "if (!mapping::is_empty(" + decides + ")) " : "")
          << put_call(x, value) << "\n";
}

void print_variant(const node& x, bodies& out) {
  auto variant = x.notes.get("variant").empty() ? "x" : "x." + x.notes.get("variant");
  out.get << "  auto known = false;\n  switch (static_cast<uint16_t>(in.which())) {\n";
  out.put << "  switch (" << variant << ".index()) {\n";
  for (auto y : x.union_fields()) {
    if (!is_mapped(*y))
      continue;
    auto index = y->notes.has("as")
                   ? "mapping::index_of<" + y->notes.get("as") + ", decltype(" + variant + ")>"
                   : std::to_string(*y->which);
    auto value =
      y->notes.has("member") && !y->notes.has("byHand") ? "y." + y->notes.get("member") : "y";
    out.get << "    case " << *y->which << ": { [[maybe_unused]] auto& y = " << variant
            << ".template emplace<" << index << ">(); " << enum_check(*y, value)
            << "known = " << get_call(*y, value) << "; break; }\n";
    out.put << "    case " << index << ": { [[maybe_unused]] auto& y = mapping::alternative<"
            << index << ">(" << variant << "); " << put_call(*y, value) << " break; }\n";
  }
  out.get << "  }\n  if (!known) ";
  if (x.notes.has("otherwise"))
    out.get << "mapping::set_unknown<" << x.notes.get("otherwise") << ">(" << variant
            << ", in.which());\n";
  else
    out.get << "return false;\n";
  out.put << "  }\n";
}

void print_tagged_union(const node& x, bodies& out) {
  auto tag = "x." + x.notes.get("tag");
  out.get << "  switch (static_cast<uint16_t>(in.which())) {\n";
  out.put << "  switch (" << tag << ") {\n";
  for (auto y : x.union_fields()) {
    auto chosen = "decltype(" + tag + ")::" + snake_case(y->name);
    out.get << "    case " << *y->which << ": " << enum_check(*y, y->member()) << tag << " = "
            << chosen << "; if (!" << get_call(*y, y->member()) << ") return false; break;\n";
    out.put << "    case " << chosen << ": " << put_call(*y, y->member()) << " break;\n";
  }
  out.get << "    default: return false;\n  }\n";
  out.put << "  }\n";
}

/// The last member that is not empty is written, or else the first one.
void print_bare_union(const node& x, bodies& out) {
  auto members = x.union_fields();
  out.get << "  switch (static_cast<uint16_t>(in.which())) {\n";
  for (auto y : members)
    out.get << "    case " << *y->which << ": if (!" << get_call(*y, y->member())
            << ") return false; break;\n";
  out.get << "    default: return false;\n  }\n";
  for (auto i = members.size() - 1; i > 0; --i)
    out.put << "  if (!mapping::is_empty(" << members[i]->member() << ")) "
            << put_call(*members[i], members[i]->member()) << " else\n";
  out.put << "  " << put_call(*members[0], members[0]->member()) << "\n";
}

void print_union(const node& x, bodies& out) {
  if (x.notes.has("variant"))
    print_variant(x, out);
  else if (x.notes.has("tag"))
    print_tagged_union(x, out);
  else
    print_bare_union(x, out);
}

/// Pointers are allocated in the order of declaration, so that order decides the bytes.
void print_struct(const node& x, std::ostream& out) {
  bodies lines;
  for (auto& y : x.fields)
    if (y.which && &y == x.union_fields().front())
      print_union(x, lines);
    else if (!y.which && is_mapped(y))
      print_field(y, lines);
  print_cleared(x, lines);
  out << "template <class T>\nbool get_fields([[maybe_unused]] " << x.cpp_name()
      << "::Reader in, [[maybe_unused]] T& x) {\n"
      << lines.get.str() << "  return "
      << (x.notes.has("rule") ? x.notes.get("rule") + "(x)" : "true") << ";\n}\n\n"
      << "template <class T>\nvoid put_fields([[maybe_unused]] " << x.cpp_name()
      << "::Builder out, [[maybe_unused]] const T& x) {\n"
      << lines.put.str() << "}\n\n";
}

void print_enum(const node& x, std::ostream& out) {
  out << "template <class Enum>\ninline constexpr bool " << values_check(x) << " = true";
  for (auto& y : x.fields)
    out << "\n  && static_cast<unsigned>(Enum::" << y.notes.get("member", snake_case(y.name))
        << ") == " << *y.which;
  out << ";\n\n";
}

} // namespace

void print_mapping(const model& all, std::string_view file, std::ostream& out) {
  auto nodes = all.nodes_of(file);
  std::set<std::string> imported;
  for (auto x : nodes)
    for (auto& y : x->fields)
      if (y.of != nullptr && y.of->file != file)
        imported.insert(y.of->file);
  out << "#pragma once\n\n#include \"schema/" << file << ".capnp.h\"\n"
      << "#include \"schema/mapping.hpp\"\n";
  for (auto& name : imported)
    out << "#include \"schema/" << name << ".mapping.hpp\"\n";
  auto& notes = nodes.front()->file_notes;
  if (notes.has("header"))
    out << "#include \"" << notes.get("header") << "\"\n";
  out << "\nnamespace " << notes.get("namespace") << " {\n\n";
  for (auto x : nodes)
    if (x->is_enum)
      print_enum(*x, out);
  for (auto x : nodes)
    if (!x->is_enum && !x->notes.has("byHand"))
      print_struct(*x, out);
  out << "}\n";
}

} // namespace parley::generator
