#include "node/dev/sample.hpp"

#include "actors/webhooks/http_client_curl.hpp"
#include "actors/webhooks/http_client_transfer.hpp"

#include <curl/curl.h>
#include <memory>
#include <nlohmann/json.hpp>
#include <stdexcept>

namespace parley {

namespace {

size_t append_to_text(char* bytes, size_t, size_t count, void* text) {
  static_cast<std::string*>(text)->append(bytes, count);
  return count;
}

nlohmann::json call_own_api(const char* method, const std::string& url, const std::string& key,
                            const nlohmann::json& fields) {
  begin_curl();
  std::unique_ptr<CURL, void (*)(CURL*)> handle{curl::open({}), curl_easy_cleanup};
  auto headers = curl::lines_of(
    {"Content-Type: application/json", "Authorization: Bearer " + key, "Host: localhost"});
  auto body = fields.dump();
  std::string answer;
  curl_easy_setopt(handle.get(), CURLOPT_URL, url.c_str());
  curl_easy_setopt(handle.get(), CURLOPT_CUSTOMREQUEST, method);
  curl_easy_setopt(handle.get(), CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(handle.get(), CURLOPT_POSTFIELDS, body.c_str());
  curl_easy_setopt(handle.get(), CURLOPT_WRITEFUNCTION, append_to_text);
  curl_easy_setopt(handle.get(), CURLOPT_WRITEDATA, &answer);
  auto code = curl_easy_perform(handle.get());
  long status = 0;
  curl_easy_getinfo(handle.get(), CURLINFO_RESPONSE_CODE, &status);
  if (code != CURLE_OK || status / 100 != 2)
    throw std::runtime_error{"cannot make the sample: " + url + ": "
                             + (code != CURLE_OK ? curl_easy_strerror(code) : answer)};
  return nlohmann::json::parse(answer);
}

} // namespace

sample make_sample(const std::string& url, const std::string& api_key) {
  constexpr auto seconds_of_day = 24 * 60 * 60;
  sample result;
  auto members = nlohmann::json::array();
  for (auto [id, name] : {std::pair{"ada", "Ada"}, {"bob", "Bob"}, {"cleo", "Cleo"}}) {
    auto user = url + "/v1/users/id:" + id;
    call_own_api("PUT", user, api_key, {{"display_name", name}});
    auto made = call_own_api("POST", user + "/tokens", api_key, {{"seconds", seconds_of_day}});
    result.tokens[id] = made.value("name", "") + "~" + made.value("token", "");
    members.push_back(std::string{"id:"} + id);
  }
  result.room = call_own_api("PUT", url + "/v1/rooms/key:lobby", api_key,
                             {{"title", "Lobby"}, {"members", members}})
                  .at("room");
  auto messages = url + "/v1/conversations/" + result.room + "/messages";
  for (auto [id, text] :
       {std::pair{"bob", "Welcome to the lobby!"},
        {"ada", "Is this a real Parley node?"},
        {"cleo", "It is, but its data goes away when it stops."},
        {"bob", "Your backend can write here too: the key of this room is `lobby`."}})
    call_own_api("POST", messages, result.tokens[id], {{"text", text}});
  return result;
}

} // namespace parley
