#pragma once

#include "actors/core/web/http_answer.hpp"
#include "actors/core/web/http_request.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// A file that is part of the program.
class web_file {
public:
  web_file() = default;

  /// `packed`: the same, compressed with gzip.
  web_file(std::string_view type, std::string_view plain, std::string_view packed);

  /// Browsers ask each time whether their copy is of this release.
  http_answer answer(const http_request& to) const;

private:
  std::string_view type_;
  std::string_view plain_;
  std::string_view packed_;
  std::string tag_;
};

/// A page in one file, with its script and its style inside.
class web_page {
public:
  web_page(std::string_view plain, std::string_view packed, std::string_view path = "/");

  /// Adds a file that browsers take only from a path of its own, such as a service worker.
  void add(std::string_view path, web_file file);

  /// Returns the file with the request's path, or else the page. Browsers let the page run its
  /// script and no other, and connect to `nodes` and the one it came from.
  http_answer answer(const http_request& to, const std::vector<std::string>& nodes) const;

private:
  std::string policy(const std::vector<std::string>& nodes) const;

  std::string_view path_;
  web_file file_;
  std::string script_;
  std::string style_;
  std::map<std::string_view, web_file> others_;
};

} // namespace parley::core
