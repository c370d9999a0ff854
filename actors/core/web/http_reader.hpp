#pragma once

#include "actors/core/web/http_request.hpp"

#include "schema/limits/http.hpp"
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

/// Why a request was not taken, for an answer that ends the connection.
struct http_refusal {
  unsigned status = 0; ///< 0: nothing is wrong.
  std::string text;
};

/// A part of a body that is too long to be held whole.
struct body_part {
  std::string bytes;
  bool last = false;
};

/// Cuts what arrives into requests of HTTP/1.1 (RFC 9112).
///
/// Boost.Beast reads headers. What it is lenient about is refused before: a proxy that reads it in
/// another way would give one user what is meant for the next. Bodies are cut here, for it asserts
/// on trailers of chunks that are broken.
///
/// Holds a header of limits::http_request_bytes and a body of the size that next() allows, and
/// nothing between requests.
class http_reader {
public:
  void feed(std::string_view bytes) {
    arrived_ += bytes;
  }

  /// What the next request begins with, once that is whole; null after a refusal.
  const http_request* header();

  /// The next request, once it is whole; nothing after a refusal.
  std::optional<http_request> next(size_t max_body_bytes = limits::web_body_bytes);

  /// The length of the body of the request whose header is there; nothing if it comes in chunks.
  std::optional<uint64_t> length() const noexcept {
    return chunked_ ? std::nullopt : std::optional{left_};
  }

  /// Takes that request without its body, which follows in parts.
  http_request begin_parts();

  /// Returns the next `size` bytes of that body, or its rest, once they have arrived.
  std::optional<body_part> next_part(size_t size);

  /// Returns what has arrived of that body, up to `most` bytes. Only the last part may be empty.
  std::optional<body_part> next_arrived(size_t most);

  /// Whether some of that body has not been taken.
  bool has_parts_left() const noexcept {
    return chunked_ || left_ != 0;
  }

  size_t buffered() const noexcept {
    return arrived_.size();
  }

  /// Returns true if the buffer has space for more of the request that is being read.
  bool has_space() const noexcept {
    return buffered() < limits::http_request_bytes + max_body_bytes_;
  }

  const http_refusal& refusal() const noexcept {
    return refusal_;
  }

  /// Whether a part of a request has arrived.
  bool waits() const noexcept {
    return request_ || !arrived_.empty();
  }

  /// What arrived behind the last request, for who takes the connection over.
  std::string take_rest();

private:
  /// What the next line of a body in chunks is.
  enum class chunk_line : uint8_t { size, end_of_chunk, end_of_body, none };

  bool read_header();
  bool read_chunks(size_t most);
  bool read_chunk_line(std::string_view& rest);
  void refuse(unsigned status, std::string text);

  std::string arrived_;
  std::optional<http_request> request_; ///< Whose body is awaited.
  std::string joined_;                  ///< The bytes of its chunks that were read and not taken.
  uint64_t left_ = 0;                   ///< Bytes to come of that body, or of its current chunk.
  size_t blank_bytes_ = 0;              ///< Of empty lines since the last request.
  size_t max_body_bytes_ = limits::web_body_bytes;
  bool chunked_ = false;
  chunk_line next_line_ = chunk_line::size;
  http_refusal refusal_;
};

} // namespace parley::core
