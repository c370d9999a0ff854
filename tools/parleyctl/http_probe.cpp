#include "tools/parleyctl/http_probe.hpp"

#include <curl/curl.h>

#include <cmath>
#include <cstdlib>
#include <memory>
#include <string_view>

namespace parley::ctl {

namespace {

constexpr size_t probe_body_bytes = 64 << 10;

size_t append_probe_body(char* data, size_t, size_t size, void* to) {
  auto& body = *static_cast<std::string*>(to);
  return body.append(data, size).size() < probe_body_bytes ? size : 0;
}

/// Ends the transfer at a protocol switch, because no HTTP follows.
size_t stop_at_upgrade(char* data, size_t, size_t size, void*) {
  return std::string_view{data, size}.starts_with("HTTP/1.1 101") ? 0 : size;
}

/// libcurl does not read OpenSSL's environment variables.
void set_authorities(CURL* curl, const std::string& ca_file) {
  if (auto file = ca_file.empty() ? std::getenv("SSL_CERT_FILE") : ca_file.c_str())
    curl_easy_setopt(curl, CURLOPT_CAINFO, file);
  if (!ca_file.empty())
    curl_easy_setopt(curl, CURLOPT_CAPATH, nullptr);
  else if (auto directory = std::getenv("SSL_CERT_DIR"))
    curl_easy_setopt(curl, CURLOPT_CAPATH, directory);
}

} // namespace

probe_result send_probe(const http_probe& x) {
  std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers{
    curl_slist_append(nullptr, "Expect:"), curl_slist_free_all};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(), curl_easy_cleanup};
  if (!curl || !headers)
    return {0, "libcurl cannot start"};
  for (auto& header : x.headers)
    curl_slist_append(headers.get(), header.c_str());
  std::string body;
  auto set = [&curl](CURLoption option, auto value) {
    curl_easy_setopt(curl.get(), option, value);
  };
  set(CURLOPT_URL, x.url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_PROXY, "");
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_HEADERFUNCTION, stop_at_upgrade);
  set(CURLOPT_WRITEFUNCTION, append_probe_body);
  set(CURLOPT_WRITEDATA, &body);
  auto timeout_ms = std::lround(std::ceil(x.timeout * 1000));
  if (x.upload.empty()) {
    set(CURLOPT_TIMEOUT_MS, timeout_ms);
  } else {
    set(CURLOPT_CONNECTTIMEOUT_MS, timeout_ms);
    set(CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(CURLOPT_LOW_SPEED_TIME, timeout_ms / 1000 + 1);
    set(CURLOPT_CUSTOMREQUEST, "PUT");
    set(CURLOPT_POSTFIELDS, x.upload.data());
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(x.upload.size()));
  }
  set_authorities(curl.get(), x.ca_file);
  auto code = curl_easy_perform(curl.get());
  long status = 0;
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status != 0)
    return {static_cast<int>(status), std::move(body)};
  if (code == CURLE_PEER_FAILED_VERIFICATION)
    return {0, "its certificate is not for this name, or is not signed by a CA that this "
               "machine trusts"};
  return {0, std::string{"nobody answers: "} + curl_easy_strerror(code)};
}

} // namespace parley::ctl
