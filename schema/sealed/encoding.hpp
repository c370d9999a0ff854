#pragma once

#include "schema/ids.hpp"
#include "schema/sealed/bytes.hpp"
#include "schema/sealed/refusal.hpp"

#include <cstdint>

// The encoding of RFC 9420, section 2.1. Numbers are big-endian.

namespace parley::sealing {

bytes u8(uint64_t x);
bytes u16(uint64_t x);
bytes u32(uint64_t x);
bytes u64(uint64_t x);

/// `x` behind its length, which takes 1, 2 or 4 bytes.
bytes sized(view x);

template <class Tag>
bytes bytes_of(wide_id<Tag> x) {
  return u64(x.high) + u64(x.low);
}

/// Takes values from the front of bytes that somebody else keeps. Refuses to read past their end.
class reader {
public:
  explicit reader(view all) noexcept : all_(all) {
    // nop
  }

  explicit reader(bytes&&) = delete;

  view take(size_t size);
  view rest();
  view sized();
  size_t length();
  uint8_t u8();
  uint16_t u16();
  uint32_t u32();
  uint64_t u64();

  /// The byte before an optional value.
  bool flag();

  template <class Id>
  Id id() {
    return {u64(), u64()};
  }

  /// A reader for the elements of a list.
  reader list() {
    return reader{sized()};
  }

  bool more() const noexcept {
    return position_ < all_.size();
  }

  /// Refuses trailing bytes.
  void end() const;

  size_t position() const noexcept {
    return position_;
  }

  /// What was taken from this position on.
  view since(size_t start) const {
    return all_.substr(start, position_ - start);
  }

private:
  uint64_t number(size_t size);

  view all_;
  size_t position_ = 0;
};

} // namespace parley::sealing
