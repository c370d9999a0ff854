#include "persistence/objects/s3_request.hpp"

#include "persistence/objects/s3_signature.hpp"
#include "schema/authorities.hpp"
#include "schema/limits/backups.hpp"
#include "schema/text/utc.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <utility>

namespace parley {

namespace {

using header_list = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

header_list headers_of(const s3_request& x) {
  curl_slist* all = nullptr;
  for (auto& line : signed_headers(x, wall_clock()))
    all = curl_slist_append(all, line.c_str());
  return {all, curl_slist_free_all};
}

size_t take_answer(char* bytes, size_t, size_t count, void* to) {
  auto& body = *static_cast<std::string*>(to);
  if (body.size() + count > limits::object_bytes)
    return 0;
  body.append(bytes, count);
  return count;
}

int is_stopped(void* stop, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const std::stop_token*>(stop)->stop_requested() ? 1 : 0;
}

bool may_pass(CURLcode x) {
  return x != CURLE_PEER_FAILED_VERIFICATION && x != CURLE_SSL_CACERT_BADFILE
         && x != CURLE_URL_MALFORMAT && x != CURLE_WRITE_ERROR;
}

} // namespace

s3_connection::s3_connection(std::filesystem::path authorities, std::stop_token stop)
    : authorities_(std::move(authorities)), stop_(std::move(stop)),
      curl_(curl_easy_init(), curl_easy_cleanup) {
  // nop
}

status s3_connection::send(const s3_request& x, s3_answer& out) {
  out = {};
  auto curl = curl_.get();
  if (curl == nullptr)
    return {ec::internal, "libcurl does not start"};
  auto headers = headers_of(x);
  std::array<char, CURL_ERROR_SIZE> why{};
  auto set = [curl](CURLoption option, auto value) { curl_easy_setopt(curl, option, value); };
  set(CURLOPT_URL, x.url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  set(CURLOPT_PROXY, "");
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_CUSTOMREQUEST, std::string{x.method}.c_str());
  if (x.method == "PUT" || x.method == "POST") {
    set(CURLOPT_POSTFIELDS, x.body.empty() ? "" : x.body.data());
    set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(x.body.size()));
  }
  set(CURLOPT_HTTPHEADER, headers.get());
  if (auto file = authorities_.empty() ? system_authorities() : authorities_.c_str())
    set(CURLOPT_CAINFO, file);
  set(CURLOPT_CONNECTTIMEOUT, long{limits::s3_connects_within.count()});
  set(CURLOPT_LOW_SPEED_LIMIT, long{limits::s3_slowest_rate});
  set(CURLOPT_LOW_SPEED_TIME, long{limits::s3_slow_for.count()});
  set(CURLOPT_WRITEFUNCTION, take_answer);
  set(CURLOPT_WRITEDATA, &out.body);
  set(CURLOPT_NOPROGRESS, 0L);
  set(CURLOPT_XFERINFOFUNCTION, is_stopped);
  set(CURLOPT_XFERINFODATA, &stop_);
  set(CURLOPT_ERRORBUFFER, why.data());
  auto result = curl_easy_perform(curl);
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out.status);
  curl_off_t retry_after = 0;
  curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_after);
  out.retry_after = std::clamp<std::chrono::seconds>(std::chrono::seconds{retry_after}, {},
                                                     2 * limits::s3_job_retry_budget);
  curl_easy_reset(curl); // The options point to what ends here.
  if (result == CURLE_OK)
    return {};
  if (stop_.stop_requested())
    return {ec::stopping, "the request to S3 was cancelled"};
  return {may_pass(result) ? ec::retry : ec::storage_failed,
          x.peer + " gives no answer: "
            + (why.front() != '\0' ? why.data() : curl_easy_strerror(result))};
}

} // namespace parley
