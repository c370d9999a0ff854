#include "persistence/objects/s3_signature.hpp"

#include "persistence/objects/checked_objects.hpp"
#include "schema/identity.hpp"
#include "schema/text/base64.hpp"
#include "schema/text/utc.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/trim_all.hpp>
#include <curl/curl.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <map>

namespace parley {

namespace {

std::string hmac_of_text(std::string_view key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> sum{};
  unsigned bytes = 0;
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(), sum.data(), &bytes);
  return {sum.begin(), sum.begin() + bytes};
}

/// Returns the part as libcurl sends it, or an empty text if the URL has none.
std::string part_of_url(const std::string& url, CURLUPart which) {
  std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed{curl_url(), curl_url_cleanup};
  char* part = nullptr;
  if (curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK
      || curl_url_get(parsed.get(), which, &part, CURLU_NO_DEFAULT_PORT) != CURLUE_OK)
    return {};
  std::string result{part};
  curl_free(part);
  return result;
}

/// The two forms in which the headers enter a signature.
struct canonical_headers {
  std::string names;
  std::string lines;

  explicit canonical_headers(const std::vector<std::string>& headers) {
    std::map<std::string, std::string> sorted;
    for (auto& line : headers) {
      auto colon = line.find(':');
      sorted[boost::to_lower_copy(line.substr(0, colon))] =
        boost::trim_all_copy(line.substr(colon + 1));
    }
    for (auto& [name, value] : sorted) {
      names.append(names.empty() ? "" : ";").append(name);
      lines.append(name).append(":").append(value).append("\n");
    }
  }
};

} // namespace

std::vector<std::string> signed_headers(const s3_request& x, time_us now) {
  auto headers = x.headers;
  if (!x.signer)
    return headers;
  auto& by = *x.signer;
  auto time = in_utc(now, "%Y%m%dT%H%M%SZ");
  auto body_hash = to_hex(sha256_of(x.body));
  auto port = part_of_url(x.url, CURLUPART_PORT);
  headers.push_back("Host: " + part_of_url(x.url, CURLUPART_HOST)
                    + (port.empty() ? "" : ":" + port));
  headers.push_back("x-amz-content-sha256: " + body_hash);
  headers.push_back("x-amz-date: " + time);
  if (!by.credentials.token.empty())
    headers.push_back("x-amz-security-token: " + by.credentials.token);

  canonical_headers canonical{headers};
  auto request = std::string{x.method} + "\n" + part_of_url(x.url, CURLUPART_PATH) + "\n"
                 + part_of_url(x.url, CURLUPART_QUERY) + "\n" + canonical.lines + "\n"
                 + canonical.names + "\n" + body_hash;
  auto key = "AWS4" + by.credentials.secret;
  std::string scope;
  for (auto& part :
       std::array<std::string, 4>{in_utc(now, "%Y%m%d"), by.region, by.service, "aws4_request"}) {
    key = hmac_of_text(key, part);
    scope.append(scope.empty() ? "" : "/").append(part);
  }
  auto text = "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + to_hex(sha256_of(request));
  headers.push_back("Authorization: AWS4-HMAC-SHA256 Credential=" + by.credentials.id + "/" + scope
                    + ", SignedHeaders=" + canonical.names
                    + ", Signature=" + to_hex(hmac_of_text(key, text)));
  return headers;
}

/// Every store knows Content-MD5, and some refuse the newer headers. But OpenSSL has no MD5 on a
/// system that keeps to FIPS.
std::string checksum_header(std::string_view body) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> sum{};
  unsigned bytes = 0;
  if (EVP_Digest(body.data(), body.size(), sum.data(), &bytes, EVP_md5(), nullptr) != 1)
    return "x-amz-checksum-sha256: " + to_base64(sha256_of(body));
  return "Content-MD5: " + to_base64(std::string{sum.begin(), sum.begin() + bytes});
}

} // namespace parley
