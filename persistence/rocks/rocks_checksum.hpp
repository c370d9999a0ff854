#pragma once

#include <cstdint>
#include <string_view>

namespace parley {

/// CRC-32C of `bytes`, behind earlier ones whose checksum is `crc`. By the CPU's instructions.
uint32_t crc32c(std::string_view bytes, uint32_t crc = 0);

} // namespace parley
