#include "actors/previews/preview_client_transfer.hpp"

#include "actors/webhooks/http_client_curl.hpp"
#include "actors/webhooks/http_client_transfer.hpp"
#include "schema/limits/previews.hpp"

#include <algorithm>
#include <mutex>

namespace parley {

namespace {

/// The callbacks of one transfer.
struct download {
  core::link_answer answer;
  const std::atomic<bool>& stopped;

  static size_t take_header(char* bytes, size_t, size_t count, void* self) {
    return static_cast<download*>(self)->answer.take_header({bytes, count}) ? count : 0;
  }

  static size_t take_body(char* bytes, size_t, size_t count, void* self) {
    return static_cast<download*>(self)->answer.take_body({bytes, count}) ? count : 0;
  }

  /// Compressed bytes need a limit, too, because they may stand for nothing.
  static int must_end(void* self, curl_off_t, curl_off_t received, curl_off_t, curl_off_t) {
    return static_cast<download*>(self)->stopped
           || static_cast<size_t>(received) > 2 * limits::link_page_bytes;
  }
};

} // namespace

std::string absolute_url(const std::string& link, const std::string& base) {
  curl::url url{curl_url(), curl_url_cleanup};
  if (!base.empty())
    curl_url_set(url.get(), CURLUPART_URL, base.c_str(), 0);
  auto is_url =
    curl_url_set(url.get(), CURLUPART_URL, link.c_str(), CURLU_URLENCODE | CURLU_ALLOW_SPACE)
    == CURLUE_OK;
  return is_url ? curl::part_of(url, CURLUPART_URL) : "";
}

preview_transfers::preview_transfers(core::address_rules rules, std::string authorities)
    : rules_(std::move(rules)), authorities_(std::move(authorities)) {
  begin_curl();
}

void preview_transfers::stop() {
  stopped_ = true;
  std::lock_guard wait{under_way_};
}

preview_transfers::loaded preview_transfers::get(std::string link, std::string base,
                                                 link_target what) {
  auto until = clock::now() + limits::link_fetched_within;
  for (unsigned redirects = 0; redirects <= limits::link_redirects; ++redirects) {
    base = absolute_url(link, base);
    auto result = get_from_any(base, what, until);
    if (result.redirect.empty())
      return result;
    link = std::move(result.redirect);
  }
  return {};
}

preview_transfers::loaded preview_transfers::get_from_any(const std::string& url, link_target what,
                                                          clock::time_point until) {
  auto at = http_transfer::parse(url);
  if (!at || url.size() > limits::link_bytes)
    return {preview_outcome::forbidden};
  auto addresses = ask_the_system(at->host);
  std::shared_lock transfer{under_way_};
  if (stopped_)
    return {};
  for (auto& address : addresses)
    if (!rules_.allows_link(address, at->port, at->https))
      return {preview_outcome::forbidden};
  auto count = std::min(addresses.size(), limits::link_addresses_tried);
  for (size_t i = 0; i < count && clock::now() < until; ++i)
    if (auto result = get_from(addresses[i], url, what, until - clock::now(), count - i))
      return *std::move(result);
  return {};
}

std::optional<preview_transfers::loaded>
preview_transfers::get_from(const std::string& address, const std::string& url, link_target what,
                            clock::duration within, size_t addresses_left) const {
  download got{core::link_answer{what}, stopped_};
  auto headers = curl::lines_of({what == link_target::page
                                   ? "Accept: text/html, application/xhtml+xml"
                                   : "Accept: image/webp, image/jpeg, image/png, image/gif"});
  auto instead = curl::only_to(address);
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> owner{curl::open(authorities_),
                                                            curl_easy_cleanup};
  auto handle = owner.get();
  if (!instead || curl_easy_setopt(handle, CURLOPT_CONNECT_TO, instead.get()) != CURLE_OK)
    return std::nullopt;
  curl_easy_setopt(handle, CURLOPT_URL, url.c_str());
  curl_easy_setopt(handle, CURLOPT_USERAGENT, "parleyd (link preview bot)");
  curl_easy_setopt(handle, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(handle, CURLOPT_ACCEPT_ENCODING, "gzip");
  curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, &download::take_header);
  curl_easy_setopt(handle, CURLOPT_HEADERDATA, &got);
  curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, &download::take_body);
  curl_easy_setopt(handle, CURLOPT_WRITEDATA, &got);
  curl_easy_setopt(handle, CURLOPT_XFERINFOFUNCTION, &download::must_end);
  curl_easy_setopt(handle, CURLOPT_XFERINFODATA, &got);
  curl_easy_setopt(handle, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(handle, CURLOPT_TIMEOUT_MS, curl::in_ms(within));
  curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT_MS, curl::in_ms(within / addresses_left));
  auto code = curl_easy_perform(handle);
  long sent = 0;
  curl_easy_getinfo(handle, CURLINFO_REQUEST_SIZE, &sent);
  if (sent == 0)
    return std::nullopt;
  auto& answer = got.answer;
  if (auto outcome = answer.outcome(code == CURLE_OK); outcome != preview_outcome::fetched)
    return loaded{.outcome = outcome, .redirect = answer.redirect()};
  return loaded{preview_outcome::fetched, url, answer.type(), answer.body()};
}

} // namespace parley
