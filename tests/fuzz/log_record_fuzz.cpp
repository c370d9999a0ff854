#include "persistence/log/log_record.hpp"
#include "tests/fuzz/round_trip.hpp"

#include <cstring>
#include <string>

// Any bytes as a record of the store's log, and as the changes of one whose checksum is right. The
// changes that can be read make a record again.

using namespace parley;
using namespace parley::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  constexpr size_t head_bytes = 40;
  constexpr size_t place_of_size = 4;
  const log_identity of{};
  (void)record_at(of, view(data, size));
  auto blocks = std::string(head_bytes, '\0').append(view(data, size));
  auto length = static_cast<uint32_t>(size);
  std::memcpy(&blocks[place_of_size], &length, sizeof length);
  auto batch = changes_of(of, {1, blocks});
  if (!batch)
    return 0;
  record_encoder encoder;
  auto again = record_at(of, encoder.encode(of, 1, *batch));
  if (!again || again->blocks.substr(head_bytes, size) != view(data, size))
    std::abort();
  return 0;
}
