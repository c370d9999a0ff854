#pragma once

#include "schema/sealed/bytes.hpp"

#include <cstdint>
#include <optional>

namespace parley::sealing {

/// Encrypts or decrypts one file as a stream, under a key that no other file has. Nothing throws.
///
/// DO NOT CHANGE: a file is cut into pieces of 64 KiB, each encrypted by itself. The last piece may
/// be full, and is empty only if the file is. The nonce is the piece's number in 11 bytes, then 1
/// for the last piece, else 0. So pieces cannot be swapped, and a file cannot be cut short.
class file_cipher {
public:
  static constexpr size_t piece_bytes = 64 << 10;

  static file_cipher encrypting(view key);
  static file_cipher decrypting(view key);

  /// The size of the plain file whose ciphertext has this size.
  static uint64_t plain_size(uint64_t encrypted_size) noexcept;

  /// Takes the next bytes, any number of them, and returns the next output, which may be empty.
  /// Nothing if the key or a piece is wrong.
  [[nodiscard]] std::optional<bytes> feed(view input);

  /// Returns the last output. A decrypted file is whole only if this succeeds.
  [[nodiscard]] std::optional<bytes> finish();

private:
  file_cipher(view key, bool encrypts);

  bytes convert(view piece, bool last);

  bytes key_;
  bool encrypts_;
  bytes held_; ///< Up to one piece, which may turn out to be the last.
  uint64_t number_ = 0;
};

} // namespace parley::sealing
