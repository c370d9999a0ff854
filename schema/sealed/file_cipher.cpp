#include "schema/sealed/file_cipher.hpp"

#include "schema/sealed/encoding.hpp"
#include "schema/sealed/suite.hpp"

#include <algorithm>

namespace parley::sealing {

file_cipher::file_cipher(view key, bool encrypts) : key_(key), encrypts_(encrypts) {
  // nop
}

file_cipher file_cipher::encrypting(view key) {
  return {key, true};
}

file_cipher file_cipher::decrypting(view key) {
  return {key, false};
}

uint64_t file_cipher::plain_size(uint64_t encrypted_size) noexcept {
  constexpr auto whole = piece_bytes + tag_bytes;
  auto last = encrypted_size % whole;
  return encrypted_size / whole * piece_bytes + last - std::min<uint64_t>(last, tag_bytes);
}

std::optional<bytes> file_cipher::feed(view input) {
  return attempt([this, input] {
    auto size = encrypts_ ? piece_bytes : piece_bytes + tag_bytes;
    held_ += input;
    bytes output;
    size_t done = 0;
    for (; held_.size() - done > size; done += size)
      output += convert(view{held_}.substr(done, size), false);
    held_.erase(0, done);
    return output;
  });
}

std::optional<bytes> file_cipher::finish() {
  return attempt([this] {
    need(encrypts_ || number_ == 0 || held_.size() > tag_bytes, "the last piece is empty");
    return convert(held_, true);
  });
}

bytes file_cipher::convert(view piece, bool last) {
  aead cipher{key_, bytes(3, '\0') + u64(number_) + u8(last ? 1 : 0)};
  auto output = encrypts_ ? cipher.encrypt(piece) : cipher.decrypt(piece);
  ++number_;
  return output;
}

} // namespace parley::sealing
