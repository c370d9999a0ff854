#include "actors/core/web/api/api_docs.hpp"

#include "actors/core/session/requests.hpp"
#include "actors/core/web/http_call.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace parley::core {

namespace {

using ordered = nlohmann::ordered_json;

/// What a name stands for, wherever it is used.
struct meaning {
  std::string_view name;
  std::string_view schema; ///< In JSON.
  std::string_view words;
  std::string_view example = {}; ///< In paths and queries.
};

constexpr std::string_view a_text = R"({"type": "string"})";
constexpr std::string_view a_number = R"({"type": "integer", "minimum": 0})";
constexpr std::string_view a_truth = R"({"type": "boolean"})";
constexpr std::string_view some_names = R"({"type": "array", "items": {"type": "string"}})";
constexpr std::string_view an_object = R"({"type": "object"})";
constexpr std::string_view a_moment =
  R"({"oneOf": [{"type": "integer"}, {"type": "string", "format": "date-time"}]})";

constexpr meaning meanings[]{
  {"name", a_text, "A user: @ and the name in paths", "@bob"},
  {"members", some_names, "Users: one in paths, a list in bodies", "@bob"},
  {"to", a_text, "A conversation: its id, or @bob for the chat with bob; in a list users", "@bob"},
  {"conversation", a_text, "Its id, or @bob for the chat with bob", "@bob"},
  {"room", a_text, "Its id"},
  {"devices", a_text, "The id of a device"},
  {"seq", a_number, "The number of a message in its conversation", "1"},
  {"target", a_number, "The number of the message to change", "1"},
  {"change", a_text, "What is to happen", "request"},
  {"page", a_text, "What the answer before called `next`"},
  {"limit", a_number, "At most so many, up to 256"},
  {"which", a_text, "Which of them"},
  {"since", a_moment, "From this time on"},
  {"until", a_moment, "Up to this time; of a ban, 0 is for ever"},
  {"before", a_number, "Messages with a lower number"},
  {"after", a_number, "Messages with a higher number"},
  {"names", a_text, "Users, with commas between them", "bob"},
  {"user", a_text, "Who is going to log in, or is reported"},
  {"reaction", a_text, "An emoji or a word", "+1"},
  {"for", a_text, "me: only from your own view"},
  {"others", a_truth, "All but the device that asks", "true"},
  {"feed", a_number, "0 to 63"},
  {"sha256", a_text, "Of the whole file, in hexadecimal digits"},
  {"size", a_number, "Bytes of the whole file"},
  {"from", a_number, "How many bytes stand before this part"},
  {"ticket", a_text, "From `file.url` or `avatar_url`, instead of a token"},
  {"password", a_text, "8 to 256 bytes"},
  {"old", a_text, "The password until now"},
  {"new", a_text, "The next one"},
  {"jwt", a_text, "A JSON Web Token instead of a password"},
  {"device", a_text, "A word for this device: the same word is the same device"},
  {"kind", a_text, "What a device is, or of what kind a custom message is"},
  {"label", a_text, "What people call the device"},
  {"temporary", a_truth, "The device is forgotten an hour after it was used"},
  {"display_name", a_text, "How you are called"},
  {"avatar", a_text, "Where your picture is; file:SHA256 for a file that you have uploaded"},
  {"visibility", a_text, "Who sees whether you are online: contacts, everyone or nobody"},
  {"text", a_text, "What is said, or looked for"},
  {"body", a_text, "Of a custom message, in hexadecimal digits"},
  {"file", an_object,
   "name, type, size and sha256 of an upload; of a picture also width, height and preview"},
  {"location", an_object, "latitude, longitude and label"},
  {"reply_to", a_number, "The message that this one answers"},
  {"mentions", some_names, "Members who are to notice"},
  {"forwarded", a_text, "Your own name marks a forward; any other name is dropped"},
  {"pinned", a_truth, "Stands before others"},
  {"muted_until", a_moment, "Until then; \"forever\"; 0: no longer"},
  {"hidden", a_truth, "Until something is written in it"},
  {"title", a_text, "Of a room"},
  {"announcement", a_text, "What all members see; empty: nothing any more"},
  {"access", a_text, "closed, open or by_request"},
  {"quiet", a_truth, "Only admins may write"},
  {"claim", a_truth, "Takes a room that was offered to you, or has no owner"},
  {"inviters", a_text, "The lowest role that may invite: member, admin or owner"},
  {"slow", a_number, "Seconds between two messages of a member"},
  {"newcomers", a_number, "Seconds after joining in which a member may not write"},
  {"reason", a_text, "Of a ban or a report"},
  {"wipe", a_number, "Seconds back"},
  {"link", a_text, "The id of a link", "3f9a1c07d2b4e865"},
  {"code", a_text, "Of a link: 16 random bytes in hexadecimal digits"},
  {"seconds", a_number, "How long a link holds; by default 7 days"},
  {"uses", a_number, "How many may come in by a link; by default 100"},
  {"look", a_truth, "Only shows the title and the number of members"},
  {"seqs", R"({"type": "array", "items": {"type": "integer"}})", "Up to 20 messages"},
  {"write", a_text, "Who may begin a direct chat with you"},
  {"add", a_text, "Who may add you to rooms; others invite you"},
  {"mention", a_text, "Whose mentions count and notify"},
  {"receipts", a_truth, "Others see what you read, and you what they read"},
  {"keep", an_object, "seconds and messages: how long messages are kept; 0: for ever"},
  {"owner", a_text, "Who owns the room from now on"},
  {"role", a_text, "member or admin"},
  {"live", a_truth, "What is written in the room is not stored"},
  {"notices", R"({"type": "array", "items": {"type": "object"}})", "As they were read"},
};

const meaning& meaning_of(std::string_view name) {
  return *std::find_if(std::begin(meanings), std::end(meanings) - 1,
                       [name](const meaning& x) { return x.name == name; });
}

std::vector<std::string> parameters_of(std::string_view path) {
  std::vector<std::string> result;
  for (auto at = path.find('{'); at != std::string_view::npos; at = path.find('{', at + 1))
    result.emplace_back(path.substr(at + 1, path.find('}', at) - at - 1));
  return result;
}

ordered parameter(const std::string& name, std::string_view in, bool optional) {
  auto& what = meaning_of(name);
  ordered result{{"name", name},
                 {"in", in},
                 {"required", !optional},
                 {"description", what.words},
                 {"schema", ordered::parse(what.schema)}};
  if (!what.example.empty())
    result["example"] = what.example;
  return result;
}

ordered body_of(const route& x) {
  ordered schema{{"type", "object"}};
  auto required = ordered::array();
  for (auto& [name, optional] : fields_in(x.body)) {
    auto& what = meaning_of(name);
    schema["properties"][name] = ordered::parse(what.schema);
    schema["properties"][name]["description"] = what.words;
    if (!optional)
      required.push_back(name);
  }
  if (!required.empty())
    schema["required"] = required;
  ordered content{{"schema", schema}};
  if (!x.example.empty())
    content["example"] = ordered::parse(x.example);
  return {{"content", {{"application/json", content}}}};
}

/// The scopes that an API key needs; none: it has to act for a user.
std::string scopes_of(const route& x) {
  std::string result;
  auto wanted = x.member;
  std::string camel;
  for (size_t i = 0; i < wanted.size(); ++i)
    if (wanted[i] == '_')
      camel += static_cast<char>(wanted[++i] - 'a' + 'A');
    else
      camel += wanted[i];
  for (auto& row : request_table)
    for (size_t bit = 0; row.name == camel && bit < scope::names.size(); ++bit)
      if ((row.scopes >> bit & 1) != 0)
        result.append(result.empty() ? "" : " ").append(scope::names[bit]);
  return result;
}

ordered operation_of(const route& x) {
  ordered result{{"summary", x.does}};
  auto parameters = ordered::array();
  for (auto& name : parameters_of(x.path))
    parameters.push_back(parameter(name, "path", false));
  for (auto& [name, optional] : fields_in(x.query))
    parameters.push_back(parameter(name, "query", optional));
  if (!parameters.empty())
    result["parameters"] = parameters;
  if (x.body == "*")
    result["requestBody"] = {{"content", {{"application/octet-stream", ordered::object()}}}};
  else if (!x.body.empty())
    result["requestBody"] = body_of(x);
  ordered answer{{"description", x.does}};
  if (!x.answer.empty())
    answer["content"]["application/json"]["example"] = ordered::parse(x.answer);
  result["responses"][std::to_string(x.status)] = answer;
  result["responses"]["default"] = {{"$ref", "#/components/responses/problem"}};
  if (x.who == caller::anyone)
    result["security"] = ordered::array();
  if (auto scopes = scopes_of(x); !scopes.empty())
    result["x-parley-scopes"] = scopes;
  return result;
}

ordered document() {
  ordered result{
    {"openapi", "3.1.0"},
    {"info",
     {{"title", "Parley"},
      {"version", "1"},
      {"description", "Times are microseconds since 1970. Fields are only ever added."}}},
    {"paths", ordered::object()},
    {"components",
     {{"securitySchemes",
       {{"token",
         {{"type", "http"}, {"scheme", "bearer"}, {"description", "NAME~TOKEN, or an API key"}}}}},
      {"responses",
       {{"problem",
         {{"description", "Why it was refused (RFC 9457)"},
          {"content", {{"application/problem+json", ordered::object()}}}}}}}}},
    {"security", {{{"token", ordered::array()}}}}};
  for (auto& x : all_routes()) {
    std::string method{x.method};
    std::transform(method.begin(), method.end(), method.begin(),
                   [](char c) { return static_cast<char>(c - 'A' + 'a'); });
    result["paths"][std::string{x.path}][method] = operation_of(x);
  }
  return result;
}

std::string escaped(std::string_view x) {
  std::string result;
  for (auto c : x)
    if (c == '<')
      result += "&lt;";
    else if (c == '&')
      result += "&amp;";
    else
      result += c;
  return result;
}

std::string page() {
  std::string result =
    "<!doctype html><html lang=en><meta charset=utf-8><title>Parley: HTTP API</title>"
    "<meta name=viewport content='width=device-width'><style>"
    ":root{color-scheme:light dark}body{font:16px/1.5 system-ui;margin:2rem auto;max-width:72rem;"
    "padding:0 1rem}table{border-collapse:collapse;width:100%}td,th{text-align:left;"
    "vertical-align:top;padding:.4rem .8rem .4rem 0;border-bottom:1px solid #8884}"
    "code{font-size:.9em}</style><h1>HTTP API</h1><p>The same as "
    "<a href=/v1/openapi.json>OpenAPI</a>. A <code>?</code> stands behind what may be missing.</p>"
    "<table><tr><th>route<th>what it does<th>query<th>body<th>API key</tr>";
  for (auto& x : all_routes())
    result += "<tr><td><code>" + std::string{x.method} + " " + escaped(x.path) + "</code><td>"
              + escaped(x.does) + "<td><code>" + escaped(x.query) + "</code><td><code>"
              + (x.body == "*" ? "bytes" : escaped(x.body)) + "</code><td>" + scopes_of(x)
              + "</tr>";
  return result + "</table></html>\n";
}

} // namespace

void show_openapi(http_call& x) {
  static const auto text = document().dump(2) + "\n";
  x.reply({200, {{"Content-Type", "application/json"}, {"Cache-Control", "no-cache"}}, text});
}

void show_docs(http_call& x) {
  static const auto text = page();
  x.reply({200,
           {{"Content-Type", "text/html; charset=utf-8"},
            {"Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"},
            {"Cache-Control", "no-cache"}},
           text});
}

} // namespace parley::core
