#include "schema/generator/printers.hpp"

#include <nlohmann/json.hpp>

#include <cctype>
#include <sstream>

namespace parley::generator {

namespace {

using json = nlohmann::ordered_json;

/// The named types that are no structs or enums.
constexpr auto leaf_schemas = R"({
  "Id": {"type": "string", "pattern": "^[0-9a-f]{32}$",
    "description": "The id of a user or a conversation: 32 hexadecimal digits."},
  "ConversationInput": {"type": "string", "pattern": "^(@.+|[0-9a-fA-F]{32})$",
    "description": "The id of a conversation, or @bob for the direct chat with bob."},
  "ShortId": {"type": "string", "pattern": "^[0-9a-f]{16}$",
    "description": "The id of a device or a link: 16 hexadecimal digits."},
  "Bytes": {"type": "string", "pattern": "^([0-9a-fA-F]{2})*$",
    "description": "A string of bytes, written as two hexadecimal digits each."},
  "Base64": {"type": "string", "contentEncoding": "base64",
    "description": "A string of bytes in base64."},
  "Counter": {"type": "string", "pattern": "^[0-9]+$",
    "description": "A 64-bit number in a string, because JavaScript would round it."},
  "CounterInput": {"anyOf": [{"type": "integer", "minimum": 0}, {"type": "string"}],
    "description": "A 64-bit number, given as a number or as a string."},
  "MemberInput": {"anyOf": [{"type": "string"}, {"$ref": "#/components/schemas/RosterEntryInput"}],
    "description": "A user, alone or with a role."},
  "AppData": {"type": "object", "additionalProperties": true,
    "description": "The app's own JSON object."},
  "Time": {"type": "integer", "format": "int64",
    "description": "A time in microseconds since 1970."},
  "TimeOrForever": {"anyOf": [{"type": "integer", "format": "int64"}, {"const": "forever", "type": "string"}],
    "description": "A time in microseconds since 1970, or \"forever\"."},
  "TimeInput": {"anyOf": [{"type": "integer", "format": "int64", "minimum": 0},
      {"type": "string", "examples": ["2026-11-30T14:05:30Z", "2026-11-30", "forever"]}],
    "description": "A time in microseconds since 1970, a time or a day as in RFC 3339, or \"forever\"."}
})";

/// The schemas of the forms whose JSON is not that of their field's type.
constexpr auto form_schemas = R"({
  "short_id": "ShortId", "decimal": "Counter", "own_counter": "Counter", "exact_time": "Time",
  "end_of_mute": "TimeOrForever", "message": "Message", "page": {"type": "string"},
  "names": {"type": "string"}, "day": {"type": "string", "format": "date"},
  "feed": {"type": "integer", "minimum": 0, "maximum": 63},
  "positive": {"type": "integer", "minimum": 1}, "member": "MemberInput",
  "json": "AppData", "base64": "Base64",
  "events": {"type": "array", "items": {"$ref": "#/components/schemas/WebhookEvent"}},
  "numbers_by_text": {"type": "object", "additionalProperties": {"type": "integer", "minimum": 0}}
})";

json reference(const std::string& name) {
  return {{"$ref", "#/components/schemas/" + name}};
}

/// Comments name fields as Cap'n Proto does. Descriptions name them as JSON does.
void describe(json& schema, const std::string& comment) {
  std::string text;
  std::istringstream words{comment};
  for (std::string word; words >> word;) {
    auto is_name = word.size() > 1 && word[0] == '`' && std::islower(word[1]) != 0;
    text += (text.empty() ? "" : " ") + (is_name ? snake_case(word) : word);
  }
  if (!text.empty())
    schema["description"] = text;
}

void add_property(json& object, const std::string& name, json schema, bool is_required) {
  object["properties"][name] = std::move(schema);
  if (is_required)
    object["required"].push_back(name);
}

/// Collects the schemas of types, and of all types that these use. A struct has one for requests
/// and one for answers, because they require different fields.
class schema_set {
public:
  explicit schema_set(const model& all) : all_(all) {
    // nop
  }

  json schemas = json::parse(leaf_schemas);

  /// Returns the name of the schema.
  std::string add(const node& x, bool in_request) {
    auto is_input = in_request && !x.is_enum && !x.json_name().ends_with("Request");
    auto name = x.json_name() + (is_input ? "Input" : "");
    if (schemas.contains(name))
      return name;
    schemas[name] = nullptr;
    auto described = x.file == "client" ? all_.find("json", name) : nullptr;
    auto made =
      x.is_enum ? enum_schema(x) : struct_schema(described != nullptr ? *described : x, in_request);
    schemas[name] = std::move(made);
    return name;
  }

  void add_frame(const node& x, bool in_request) {
    json result{{"type", "object"}};
    describe(result, x.comment);
    add_fields(result, x, in_request);
    for (auto y : x.union_fields())
      if (!y->json_name().empty()) {
        auto schema = reference(add_member(*y, in_request));
        describe(schema, y->comment);
        std::istringstream answers{y->notes.get("answer")};
        for (std::string answer; answers >> answer;)
          schema["x-parley-answers"].push_back(snake_case(answer));
        add_property(result, y->json_name(), std::move(schema), false);
      }
    schemas[x.name] = std::move(result);
  }

private:
  /// Each request has a schema of its own. Answers share that of their struct.
  std::string add_member(const field& x, bool in_request) {
    auto is_object = x.type == kind::structure && !x.is_id();
    if (is_object && !in_request && !x.notes.has("shape"))
      return add(*x.of, false);
    json result{{"type", "object"}, {"properties", json::object()}};
    describe(result, x.comment + " " + (is_object && x.of->parent != nullptr ? x.of->comment : ""));
    if (is_object)
      add_fields(result, *x.of, in_request);
    else if (x.type != kind::nothing)
      add_field(result, x, x.notes.get("member"), in_request, {});
    add_shape(result, x.notes, in_request);
    if (in_request)
      result["additionalProperties"] = false;
    auto name = title_case(x.name) + (in_request ? "Request" : "");
    schemas[name] = std::move(result);
    return name;
  }

  static json enum_schema(const node& x) {
    json result{{"type", "string"}};
    for (auto& y : x.fields) {
      result["enum"].push_back(y.json_name());
      json meaning;
      describe(meaning, y.comment);
      if (!meaning.is_null())
        result["x-enumDescriptions"][y.json_name()] = meaning["description"];
    }
    describe(result, x.comment);
    return result;
  }

  json struct_schema(const node& x, bool in_request) {
    json result{{"type", "object"}};
    describe(result, x.comment);
    add_fields(result, x, in_request);
    return x.file == "json" && x.notes.has("tag") ? alternatives(x, result) : result;
  }

  /// Each member of the union is a type with the `common` fields, and its name in the tag.
  json alternatives(const node& x, const json& common) {
    json result;
    describe(result, x.comment);
    auto tag = x.notes.get("tag");
    result["discriminator"]["propertyName"] = tag;
    for (auto y : x.union_fields()) {
      auto made = common;
      describe(made, y->comment);
      add_property(made, tag, {{"type", "string"}, {"const", y->json_name()}}, true);
      if (y->type != kind::nothing)
        add_field(made, *y, "data", false, {});
      auto name = title_case(y->name) + x.name;
      schemas[name] = std::move(made);
      result["oneOf"].push_back(reference(name));
      result["discriminator"]["mapping"][y->json_name()] = reference(name)["$ref"];
    }
    return result;
  }

  void add_fields(json& object, const node& x, bool in_request) {
    auto has_union = x.file == "client" && x.notes.has("tag") && !x.notes.has("shape");
    for (auto& y : x.fields)
      if (has_union && y.which && y.type == kind::nothing && x.notes.has("words"))
        add_word(object["properties"][x.notes.get("words")], y);
      else if ((has_union || !y.which) && !y.json_name().empty())
        add_field(object, y, y.json_name(), in_request, y.comment);
    add_shape(object, x.notes, in_request);
  }

  static void add_word(json& schema, const field& x) {
    schema["type"] = "string";
    schema["enum"].push_back(x.json_name());
    describe(schema, schema.value("description", "") + " `" + x.name + "`: " + x.comment);
  }

  void add_shape(json& object, const annotations& notes, bool in_request) {
    if (!notes.has("shape"))
      return;
    auto shape = all_.find("json", "Shape::" + notes.get("shape"));
    if (shape == nullptr)
      throw bad_schema{"json.capnp has no shape " + notes.get("shape")};
    add_fields(object, *shape, in_request);
  }

  void add_field(json& object, const field& x, const std::string& name, bool in_request,
                 const std::string& comment) {
    if (x.notes.has("flat"))
      return add_fields(object, *x.of, in_request);
    auto schema = value_schema(x, name, in_request);
    if (x.is_list)
      schema = {{"type", "array"}, {"items", schema}};
    describe(schema, comment);
    auto is_usual = !in_request || x.is_id();
    add_property(object, name, std::move(schema),
                 x.notes.has("required") || (is_usual && !x.notes.has("optional")));
  }

  json value_schema(const field& x, const std::string& name, bool in_request) {
    static const auto forms = json::parse(form_schemas);
    if (auto form = forms.find(x.notes.get("form")); form != forms.end()) {
      if (*form == "Counter" && in_request)
        return reference("CounterInput");
      return form->is_string() ? reference(*form) : *form;
    }
    switch (x.type) {
      case kind::nothing:
        return {{"type", "boolean"}, {"const", true}};
      case kind::truth:
        return {{"type", "boolean"}};
      case kind::number:
        if (x.bits == 64)
          return {{"type", "integer"}, {"format", "int64"}, {"minimum", 0}};
        return {{"type", "integer"}, {"minimum", 0}, {"maximum", (uint64_t{1} << x.bits) - 1}};
      case kind::time:
        return reference(in_request ? "TimeInput" : "Time");
      case kind::real:
        return {{"type", "number"}};
      case kind::text:
        return {{"type", "string"}};
      case kind::data:
        return reference("Bytes");
      case kind::enumeration:
      case kind::structure:
        break;
    }
    auto may_be_a_user = in_request && (name == "conversation" || name == "to");
    if (x.is_id())
      return reference(may_be_a_user ? "ConversationInput" : "Id");
    return reference(add(*x.of, in_request));
  }

  const model& all_;
};

} // namespace

void print_json_schemas(const model& all, std::ostream& out) {
  schema_set set{all};
  set.add_frame(*all.find("client", "ClientFrame"), true);
  set.add_frame(*all.find("client", "ServerFrame"), false);
  for (auto x : all.nodes_of("json"))
    if (x->parent == nullptr && x->name != "Shape")
      set.add(*x, x->name.ends_with("Request"));
  // Compilers need not take one literal of this length.
  out << "#include \"schema/json/api_schemas.hpp\"\n\n"
      << "std::vector<parley::wire::named_schema> parley::wire::api_schemas() {\n  return {\n";
  for (auto& [name, schema] : set.schemas.items())
    out << "    {\"" << name << "\", R\"json(" << schema << ")json\"},\n";
  out << "  };\n}\n";
}

} // namespace parley::generator
