#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

struct http_answer {
  unsigned status = 200;
  std::vector<std::pair<std::string_view, std::string>> fields{};
  std::string body{};
  std::optional<uint64_t> length{}; ///< Of a body that comes behind, or is only spoken of.

  /// A problem (RFC 9457) in JSON.
  static http_answer problem(unsigned status, std::string_view code, std::string_view text);

  /// Makes it the answer to HEAD: the length of the body stays, and the body goes.
  void drop_body();

  /// `goes_on`: the client may ask again over the same connection.
  void append_to(std::vector<char>& out, bool goes_on) const;
};

} // namespace parley::core
