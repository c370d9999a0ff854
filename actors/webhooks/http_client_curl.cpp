#include "actors/webhooks/http_client_curl.hpp"

#include "schema/authorities.hpp"

#include <algorithm>

namespace parley::curl {

namespace {

/// The libcurl of the tarball looks where Debian has them. Returns null if they are there.
const char* authorities_of_other_systems() {
  auto file = system_authorities();
  return file != nullptr && std::string_view{file} == debian_authorities ? nullptr : file;
}

} // namespace

CURL* open(const std::string& authorities) {
  auto handle = curl_easy_init();
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle, CURLOPT_PROXY, "");
  curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(handle, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
  static const auto of_system = authorities_of_other_systems();
  if (auto file = authorities.empty() ? of_system : authorities.c_str()) {
    curl_easy_setopt(handle, CURLOPT_CAINFO, file);
    curl_easy_setopt(handle, CURLOPT_CAPATH, nullptr);
  }
  return handle;
}

lines lines_of(std::initializer_list<std::string> all) {
  curl_slist* list = nullptr;
  for (auto& x : all)
    list = curl_slist_append(list, x.c_str());
  return {list, curl_slist_free_all};
}

lines only_to(const std::string& address) {
  auto is_ipv6 = address.find(':') != std::string::npos;
  return lines_of({"::" + (is_ipv6 ? "[" + address + "]" : address) + ":"});
}

std::string part_of(const url& x, CURLUPart which, unsigned flags) {
  char* text = nullptr;
  std::string result = curl_url_get(x.get(), which, &text, flags) == CURLUE_OK ? text : "";
  curl_free(text);
  return result;
}

long in_ms(std::chrono::steady_clock::duration x) {
  using namespace std::chrono;
  return std::max<long>(ceil<milliseconds>(x).count(), 1); // 0 would be for ever.
}

} // namespace parley::curl
