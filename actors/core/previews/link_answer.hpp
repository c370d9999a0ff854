#pragma once

#include "actors/core/telemetry/preview_meters.hpp"

#include <string>
#include <string_view>

namespace parley {

enum class link_target : uint8_t { page, picture };

namespace core {

/// A site's answer while it arrives. It decides how much of that is read.
class link_answer {
public:
  explicit link_answer(link_target what) : what_(what) {
    // nop
  }

  /// Each returns false if the transfer is to end. The body comes decompressed.
  bool take_header(std::string_view line);
  bool take_body(std::string_view bytes);

  /// `is_whole` says that the transfer has come to the answer's end.
  preview_outcome outcome(bool is_whole) const;

  /// Returns the target of a redirect, or an empty text.
  std::string redirect() const;

  const std::string& type() const noexcept {
    return type_;
  }

  const std::string& body() const noexcept {
    return body_;
  }

private:
  bool has_wanted_type() const;
  bool has_head_ended(size_t new_bytes);

  link_target what_;
  unsigned status_ = 0;
  std::string type_;
  std::string location_;
  std::string body_;
  size_t header_bytes_ = 0;
  unsigned encodings_ = 0;
  unsigned probes_ = 0;
  bool has_enough_ = false;
};

} // namespace core

} // namespace parley
