#include "schema/sealed/encoding.hpp"

namespace parley::sealing {

namespace {

// The first two bits of a length say how many bytes it has.
constexpr size_t two_byte_lengths = 1 << 6;
constexpr size_t four_byte_lengths = 1 << 14;

bytes big_endian(uint64_t x, size_t size) {
  bytes result(size, '\0');
  for (; size-- > 0; x >>= 8)
    result[size] = static_cast<char>(x);
  return result;
}

} // namespace

bytes u8(uint64_t x) {
  return big_endian(x, 1);
}

bytes u16(uint64_t x) {
  return big_endian(x, 2);
}

bytes u32(uint64_t x) {
  return big_endian(x, 4);
}

bytes u64(uint64_t x) {
  return big_endian(x, 8);
}

bytes sized(view x) {
  if (x.size() < two_byte_lengths)
    return u8(x.size()) + x;
  if (x.size() < four_byte_lengths)
    return u16(x.size() | 0x4000) + x;
  return u32(x.size() | 0x8000'0000) + x;
}

view reader::take(size_t size) {
  need(size <= all_.size() - position_, "the input is cut short");
  position_ += size;
  return since(position_ - size);
}

view reader::rest() {
  return take(all_.size() - position_);
}

view reader::sized() {
  return take(length());
}

size_t reader::length() {
  size_t first = u8();
  auto form = first >> 6;
  if (form == 0)
    return first;
  need(form != 3, "a length has eight bytes");
  auto result = form == 1 ? (first & 63) << 8 | number(1) : (first & 63) << 24 | number(3);
  need(result >= (form == 1 ? two_byte_lengths : four_byte_lengths), "a length is not minimal");
  return result;
}

uint8_t reader::u8() {
  return static_cast<uint8_t>(number(1));
}

uint16_t reader::u16() {
  return static_cast<uint16_t>(number(2));
}

uint32_t reader::u32() {
  return static_cast<uint32_t>(number(4));
}

uint64_t reader::u64() {
  return number(8);
}

bool reader::flag() {
  auto x = u8();
  need(x < 2, "a flag is neither 0 nor 1");
  return x == 1;
}

void reader::end() const {
  need(!more(), "the input has trailing bytes");
}

uint64_t reader::number(size_t size) {
  uint64_t result = 0;
  for (auto x : take(size))
    result = result << 8 | static_cast<unsigned char>(x);
  return result;
}

} // namespace parley::sealing
