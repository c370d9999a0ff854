#include "tools/client/json_texts.hpp"

#include "schema/codec.hpp"
#include "schema/json/client_side.hpp"
#include "schema/limits/http.hpp"

#include <utility>

namespace parley::client {

void json_texts::add(const frame& request) {
  auto said = wire::decode_client(request);
  if (!said)
    return;
  auto [member, value] = wire::to_json(said->body);
  nlohmann::json x{{std::string{member}, std::move(value)}};
  if (said->request != 0)
    x["id"] = said->request;
  written_.push_back(x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

std::string json_texts::take() {
  std::string result;
  size_t taken = 0;
  for (auto& x : written_) {
    if (taken != 0 && result.size() + x.size() + 2 > limits::web_body_bytes)
      break;
    result.append(taken++ == 0 ? "[" : ",").append(x);
  }
  written_.erase(written_.begin(), written_.begin() + static_cast<ptrdiff_t>(taken));
  return result + "]";
}

bool json_texts::read(std::vector<char>& bytes) try {
  unfinished_.append(bytes.data(), bytes.size());
  bytes.clear();
  auto add = [&bytes](const nlohmann::json& x) {
    auto read = wire::read_answer(x);
    bytes.insert(bytes.end(), read.bytes().begin(), read.bytes().end());
  };
  for (auto end = unfinished_.find('\0'); end != std::string::npos; end = unfinished_.find('\0')) {
    auto said = nlohmann::json::parse(unfinished_.substr(0, end));
    unfinished_.erase(0, end + 1);
    if (!said.is_array())
      add(said);
    else
      for (auto& x : said)
        add(x);
  }
  return true;
} catch (const std::exception&) {
  return false;
}

} // namespace parley::client
