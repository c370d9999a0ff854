#include "actors/webhooks/http_client_transfer.hpp"

#include "actors/webhooks/http_client_curl.hpp"
#include "schema/limits/webhooks.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>

#include <netdb.h>

namespace parley {

namespace {

using namespace std::chrono;

curl::lines headers_of(const http_post& x) {
  if (x.is_get)
    return curl::lines_of({"Accept: application/jwk-set+json, application/json"});
  auto now = duration_cast<seconds>(system_clock::now().time_since_epoch()).count();
  return curl::lines_of({"Content-Type: application/json", "Expect:", "webhook-id: " + x.id,
                         "webhook-timestamp: " + std::to_string(now),
                         "webhook-signature: " + core::signature_of(x, now)});
}

/// Headers and body together have a limit.
struct answer {
  std::string body;
  size_t bytes = 0;

  static size_t take_header(char*, size_t, size_t count, void* self) {
    auto& x = *static_cast<answer*>(self);
    x.bytes += count;
    return x.bytes > limits::webhook_answer_bytes ? 0 : count;
  }

  static size_t take_body(char* bytes, size_t one, size_t count, void* self) {
    auto taken = take_header(bytes, one, count, self);
    static_cast<answer*>(self)->body.append(bytes, taken);
    return taken;
  }
};

} // namespace

void begin_curl() {
  static const auto begun = curl_global_init(CURL_GLOBAL_DEFAULT);
  (void)begun; // If it has failed, no handle is made.
}

std::vector<std::string> ask_the_system(const std::string& host) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  std::vector<std::string> result;
  if (::getaddrinfo(host.c_str(), nullptr, &wanted, &found) != 0)
    return result;
  std::array<char, NI_MAXHOST> text{};
  for (auto x = found; x != nullptr; x = x->ai_next)
    if (::getnameinfo(x->ai_addr, x->ai_addrlen, text.data(), text.size(), nullptr, 0,
                      NI_NUMERICHOST)
        == 0)
      result.emplace_back(text.data());
  ::freeaddrinfo(found);
  return result;
}

http_transfer::http_transfer(const http_client::options& how)
    : how_(how), curl_((begin_curl(), curl::open(how.authorities))) {
  curl_easy_setopt(curl_, CURLOPT_USERAGENT, "parleyd");
  curl_easy_setopt(curl_, CURLOPT_HEADERFUNCTION, &answer::take_header);
  curl_easy_setopt(curl_, CURLOPT_WRITEFUNCTION, &answer::take_body);
}

http_transfer::~http_transfer() {
  curl_easy_cleanup(curl_);
}

std::optional<http_transfer::place> http_transfer::parse(const std::string& url) {
  curl::url parsed{curl_url(), curl_url_cleanup};
  if (url.find('\0') != std::string::npos
      || curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK)
    return std::nullopt;
  auto part = [&parsed](CURLUPart which) { return curl::part_of(parsed, which); };
  auto scheme = part(CURLUPART_SCHEME);
  auto host = part(CURLUPART_HOST);
  if ((scheme != "http" && scheme != "https") || host.empty() || !part(CURLUPART_USER).empty()
      || !part(CURLUPART_PASSWORD).empty() || !part(CURLUPART_ZONEID).empty())
    return std::nullopt;
  auto port =
    std::strtoul(curl::part_of(parsed, CURLUPART_PORT, CURLU_DEFAULT_PORT).c_str(), nullptr, 10);
  return place{host.starts_with('[') ? host.substr(1, host.size() - 2) : host, scheme == "https",
               static_cast<uint16_t>(port)};
}

http_result http_transfer::post(const http_post& x) {
  auto begun = clock::now();
  auto at = parse(x.url);
  auto result = at ? post_to_any(x, *at, begun + x.within) : http_result{.trouble = "no URL"};
  if (at && !result.is_success())
    hosts_.erase(at->host);
  result.number = x.number;
  result.took = duration_cast<microseconds>(clock::now() - begun);
  return result;
}

http_transfer::resolved& http_transfer::resolve(const std::string& host) {
  auto now = clock::now();
  std::erase_if(hosts_, [now](auto& x) { return x.second.until <= now; });
  auto [at, fresh] = hosts_.try_emplace(host);
  if (fresh)
    at->second = {how_.resolve ? how_.resolve(host) : ask_the_system(host),
                  now + limits::webhook_address_for};
  return at->second;
}

http_result http_transfer::post_to_any(const http_post& x, const place& at,
                                       clock::time_point until) {
  auto& addresses = resolve(at.host).addresses;
  for (auto& address : addresses)
    if (auto why = how_.rules.why_not(address, x.by_key, at.https); !why.empty())
      return {.trouble = std::string{why}};
  for (auto left = addresses.size(); left != 0; --left) {
    if (auto result = post_to(addresses.front(), x, until - clock::now(), left))
      return *std::move(result);
    std::rotate(addresses.begin(), addresses.begin() + 1, addresses.end());
  }
  return {.trouble = "its host has no address"};
}

std::optional<http_result> http_transfer::post_to(const std::string& address, const http_post& x,
                                                  clock::duration within, size_t addresses_left) {
  auto headers = headers_of(x);
  auto instead = curl::only_to(address);
  answer said;
  curl_easy_setopt(curl_, CURLOPT_URL, x.url.c_str());
  curl_easy_setopt(curl_, CURLOPT_CONNECT_TO, instead.get());
  curl_easy_setopt(curl_, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(curl_, CURLOPT_POSTFIELDSIZE, static_cast<long>(x.body.size()));
  curl_easy_setopt(curl_, CURLOPT_POSTFIELDS, x.body.data());
  if (x.is_get)
    curl_easy_setopt(curl_, CURLOPT_HTTPGET, 1L);
  curl_easy_setopt(curl_, CURLOPT_HEADERDATA, &said);
  curl_easy_setopt(curl_, CURLOPT_WRITEDATA, &said);
  curl_easy_setopt(curl_, CURLOPT_TIMEOUT_MS, curl::in_ms(within));
  curl_easy_setopt(curl_, CURLOPT_CONNECTTIMEOUT_MS, curl::in_ms(within / addresses_left));
  auto code = curl_easy_perform(curl_);
  long status = 0;
  long sent = 0;
  curl_off_t pause = 0;
  curl_easy_getinfo(curl_, CURLINFO_RESPONSE_CODE, &status);
  curl_easy_getinfo(curl_, CURLINFO_REQUEST_SIZE, &sent);
  curl_easy_getinfo(curl_, CURLINFO_RETRY_AFTER, &pause);
  if (code == CURLE_OK || (code == CURLE_WRITE_ERROR && status >= 200)) // Or too long to read.
    return http_result{.status = static_cast<uint16_t>(status),
                       .retry_after = seconds{pause},
                       .body = std::move(said.body)};
  if (sent == 0 && addresses_left > 1)
    return std::nullopt;
  return http_result{.trouble = code == CURLE_OPERATION_TIMEDOUT ? "no answer in time"
                                                                 : curl_easy_strerror(code)};
}

} // namespace parley
