#pragma once

#include <string>
#include <vector>

namespace parley::ctl {

/// One HTTP/1.1 request. It uses no proxy and follows no redirect.
struct http_probe {
  std::string url;
  double timeout = 0; ///< In seconds. An upload may take longer while it makes progress.
  std::vector<std::string> headers{};
  std::string upload{};  ///< The body of a PUT. Without one, the request is a GET.
  std::string ca_file{}; ///< Replaces the system's certificate authorities.
};

struct probe_result {
  int status = 0;   ///< 0 if there was no response.
  std::string text; ///< The start of the body, or why there was no response.
};

probe_result send_probe(const http_probe& x);

} // namespace parley::ctl
