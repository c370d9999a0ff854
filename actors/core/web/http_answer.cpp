#include "actors/core/web/http_answer.hpp"

#include <nlohmann/json.hpp>

#include <boost/beast/http/status.hpp>

namespace parley::core {

http_answer http_answer::problem(unsigned status, std::string_view code, std::string_view text) {
  auto is_retryable = status == 429 || status == 503;
  nlohmann::ordered_json body{{"type", "urn:parley:error:" + std::string{code}},
                              {"title", text},
                              {"status", status},
                              {"code", code},
                              {"retryable", is_retryable}};
  http_answer answer{status,
                     {{"Content-Type", "application/problem+json"}},
                     body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n"};
  if (is_retryable)
    answer.fields.emplace_back("Retry-After", "1");
  return answer;
}

void http_answer::drop_body() {
  length = length.value_or(body.size());
  body.clear();
}

void http_answer::append_to(std::vector<char>& out, bool goes_on) const {
  auto reason = boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(status));
  auto text = "HTTP/1.1 " + std::to_string(status) + " " + std::string{reason} + "\r\n";
  auto add = [&text](std::string_view name, std::string_view value) {
    text.append(name).append(": ").append(value).append("\r\n");
  };
  for (auto& [name, value] : fields)
    add(name, value);
  if (status != 101) {
    if (status != 204 && status != 304)
      add("Content-Length", std::to_string(length.value_or(body.size())));
    add("X-Content-Type-Options", "nosniff");
    if (!goes_on)
      add("Connection", "close");
  }
  text += "\r\n" + body;
  out.insert(out.end(), text.begin(), text.end());
}

} // namespace parley::core
