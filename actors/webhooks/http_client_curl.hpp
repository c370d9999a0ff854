#pragma once

#include <curl/curl.h>

#include <chrono>
#include <memory>
#include <string>

// The uses of libcurl that webhooks and link previews have in common.

namespace parley::curl {

using lines = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;
using url = std::unique_ptr<CURLU, decltype(&curl_url_cleanup)>;

/// Returns a handle for HTTP and HTTPS that takes no proxy from the environment. It trusts the
/// certificates in the file `authorities`, or without one those of the system.
CURL* open(const std::string& authorities);

lines lines_of(std::initializer_list<std::string> all);

/// Returns the value of CURLOPT_CONNECT_TO with which libcurl resolves nothing.
lines only_to(const std::string& address);

/// Returns an empty text if the URL lacks the part.
std::string part_of(const url& x, CURLUPart which, unsigned flags = 0);

/// Returns the value for a timeout.
long in_ms(std::chrono::steady_clock::duration x);

} // namespace parley::curl
