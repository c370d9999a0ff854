#include "actors/core/web/json_input.hpp"
#include "actors/core/web/web_connection.hpp"
#include "actors/core/webhooks/question_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"
#include "tests/fuzz/round_trip.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

// However HTTP and WebSocket are cut, a session reads the same. The first byte says into pieces of
// how many bytes, and whether the stream has begun. A broken goodbye may be noticed sooner or
// later. Taken as the answer of a before-send hook, the bytes give no words that a sender may not
// get. Taken as JSON, they mean the same to both parsers.

using namespace parley;
using namespace parley::fuzz;
using namespace std::chrono_literals;

namespace {

constexpr std::string_view handshake =
  "GET /v1/stream HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
  "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
constexpr auto compression =
  "Sec-WebSocket-Protocol: parley.json.1\r\nSec-WebSocket-Extensions: permessage-deflate\r\n";

std::vector<char> hear(std::string_view bytes, size_t piece, bool streams, const char* offer = "") {
  static const core::web_rules rules{"127.0.0.1:7710", true, false, {}, {}};
  static core::web_commons shared;
  core::web_connection connection{rules, shared, "127.0.0.1", "7", 1h};
  std::vector<char> out;
  std::vector<char> frames;
  if (streams)
    connection.receive(std::string{handshake} + offer + "\r\n", 1h, frames, out);
  for (size_t at = 0; at < bytes.size(); at += piece)
    connection.receive(bytes.substr(at, piece), 1h, frames, out);
  return frames;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size == 0)
    return 0;
  auto bytes = view(data + 1, size - 1);
  auto streams = data[0] % 2 == 0;
  auto piece = data[0] / size_t{2} + 1;
  if (hear(bytes, piece, streams) != hear(bytes, std::max<size_t>(bytes.size(), 1), streams))
    std::abort();
  if (streams)
    hear(bytes, piece, streams, compression);
  auto words = core::read_verdict({.status = 200, .body = std::string{bytes}}).text;
  if (words.size() > limits::refusal_bytes || !is_utf8(words))
    std::abort();
  if (auto quick = core::parse_ordinary_json(bytes))
    if (quick->tree().dump() != wire::parse_json(bytes).dump())
      std::abort();
  return 0;
}
