#pragma once

#include "schema/frame.hpp"

#include <string>
#include <vector>

namespace parley::client {

/// Frames as a WebSocket with the subprotocol parley.json.1 has them: texts in JSON, each with one
/// request or answer or several.
class json_texts {
public:
  void add(const frame& request);

  bool empty() const noexcept {
    return written_.empty();
  }

  /// The next message: as many requests as a node takes in one.
  std::string take();

  /// `bytes`: texts, each with a zero byte behind it. They become the frames that they say.
  /// Returns false if one of them is no frame.
  bool read(std::vector<char>& bytes);

private:
  std::vector<std::string> written_;
  std::string unfinished_;
};

} // namespace parley::client
