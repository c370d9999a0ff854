#include "actors/core/web/api/api_docs.hpp"

#include "actors/core/access/access_table.hpp"
#include "actors/core/session/requests.hpp"
#include "actors/core/web/http_call.hpp"

#include <algorithm>
#include <cctype>
#include <string>

namespace parley::core {

namespace {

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
              + (x.body == "*" ? "bytes" : escaped(x.body)) + "</code><td>" + scopes_of(x.member)
              + "</tr>";
  return result + "</table></html>\n";
}

} // namespace

const request_row* request_named(std::string_view member) {
  auto is_named = [member](const request_row& x) {
    std::string name;
    for (auto c : x.name)
      name += std::isupper(c) != 0 ? std::string{'_', static_cast<char>(std::tolower(c))}
                                   : std::string{c};
    return name == member;
  };
  auto at = std::ranges::find_if(request_table, is_named);
  return at == request_table.end() ? nullptr : &*at;
}

std::string scopes_of(std::string_view member) {
  auto row = request_named(member);
  return row != nullptr ? scope::in_words(access::table[row->index].key.all_of) : "";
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
