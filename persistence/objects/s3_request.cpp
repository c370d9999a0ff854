#include "persistence/objects/s3_request.hpp"

#include "persistence/files/file_completion.hpp"
#include "schema/authorities.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/text/text_file.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace parley {

namespace {

using header_list = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

header_list headers_of(const s3_request& x) {
  fast_sha256 hash;
  hash.feed(x.body);
  auto content = "x-amz-content-sha256: " + to_hex(hash.finish());
  curl_slist* all = nullptr;
  for (auto line : {content.c_str(), "Content-Type: application/octet-stream"})
    all = curl_slist_append(all, line);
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

status read_s3_key(const std::filesystem::path& file, std::string& out) {
  text_file found;
  if (auto read = read_text_file(file, found); !read.ok())
    return {ec::malformed, read.text + " (--s3-key-file)"};
  if (auto colon = found.text.find(':'); colon != std::string::npos)
    found.text[colon] = ' ';
  std::istringstream words{found.text};
  std::string id;
  std::string secret;
  if (std::string more; !(words >> id >> secret) || words >> more)
    return {ec::malformed, file.string() + " must hold ACCESS-KEY-ID:SECRET (--s3-key-file)"};
  out = id + ":" + secret;
  return {};
}

s3_connection::s3_connection() : curl_(curl_easy_init(), curl_easy_cleanup) {
  // nop
}

status s3_connection::send(const s3_options& how, const s3_request& x, const std::stop_token& stop,
                           s3_answer& out) {
  out = {};
  std::string key;
  if (auto read = read_s3_key(how.key_file, key); !read.ok())
    return read;
  auto curl = curl_.get();
  if (curl == nullptr)
    return {ec::internal, "libcurl does not start"};
  auto base = how.url.substr(0, how.url.find_last_not_of('/') + 1);
  auto url = base + "/" + x.path + (x.query.empty() ? "" : "?" + x.query);
  auto headers = headers_of(x);
  std::array<char, CURL_ERROR_SIZE> why{};
  auto set = [curl](CURLoption option, auto value) { curl_easy_setopt(curl, option, value); };
  set(CURLOPT_URL, url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  set(CURLOPT_PROXY, "");
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_CUSTOMREQUEST, x.method);
  if (std::string_view{x.method} == "PUT") {
    set(CURLOPT_POSTFIELDS, x.body.empty() ? "" : x.body.data());
    set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(x.body.size()));
  }
  set(CURLOPT_AWS_SIGV4, ("aws:amz:" + how.region + ":s3").c_str());
  set(CURLOPT_USERPWD, key.c_str());
  set(CURLOPT_HTTPHEADER, headers.get());
  if (auto file = how.authorities.empty() ? system_authorities() : how.authorities.c_str())
    set(CURLOPT_CAINFO, file);
  set(CURLOPT_CONNECTTIMEOUT, long{limits::s3_connects_within.count()});
  set(CURLOPT_LOW_SPEED_LIMIT, long{limits::s3_slowest_rate});
  set(CURLOPT_LOW_SPEED_TIME, long{limits::s3_slow_for.count()});
  set(CURLOPT_WRITEFUNCTION, take_answer);
  set(CURLOPT_WRITEDATA, &out.body);
  set(CURLOPT_NOPROGRESS, 0L);
  set(CURLOPT_XFERINFOFUNCTION, is_stopped);
  set(CURLOPT_XFERINFODATA, &stop);
  set(CURLOPT_ERRORBUFFER, why.data());
  auto result = curl_easy_perform(curl);
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out.status);
  curl_easy_reset(curl); // The options point to what ends here.
  if (result == CURLE_OK)
    return {};
  if (stop.stop_requested())
    return {ec::stopping, "the request to S3 was cancelled"};
  return {may_pass(result) ? ec::retry : ec::storage_failed,
          "S3 at " + base + " gives no answer: "
            + (why.front() != '\0' ? why.data() : curl_easy_strerror(result))};
}

} // namespace parley
