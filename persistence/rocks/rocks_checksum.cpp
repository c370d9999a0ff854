#include "persistence/rocks/rocks_checksum.hpp"

#include <isa-l/crc.h>

#include <algorithm>

namespace parley {

uint32_t crc32c(std::string_view bytes, uint32_t crc) {
  constexpr size_t most = 1 << 30; // ISA-L counts in an int.
  auto data = reinterpret_cast<unsigned char*>(const_cast<char*>(bytes.data()));
  for (size_t at = 0; at < bytes.size(); at += most)
    crc = ~crc32_iscsi(data + at, static_cast<int>(std::min(bytes.size() - at, most)), ~crc);
  return crc;
}

// Debian builds RocksDB for any CPU, so it computes checksums from tables. The linker sends its
// calls of crc32c::Extend here (--wrap in CMakeLists.txt); a RocksDB without that function keeps
// its own.
uint32_t extend_crc32c(uint32_t crc, const char* data, size_t size) asm("__wrap_" ROCKSDB_CRC32C);

uint32_t extend_crc32c(uint32_t crc, const char* data, size_t size) {
  return crc32c({data, size}, crc);
}

} // namespace parley
