#include "actors/core/net/websocket.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <new>

#include <openssl/evp.h>
#include <openssl/sha.h>
#include <wslay/wslay.h>

namespace parley::core {

namespace {

constexpr size_t parsers_kept = 16;
constexpr size_t reason_bytes = 123;

constexpr std::string_view ping_word = "ack"; ///< In a ping whose answer matters.

constexpr size_t mask_bytes = 4; ///< Clients have one in each frame.

size_t header_bytes(uint64_t payload) noexcept {
  return payload < 126 ? 2 : payload <= UINT16_MAX ? 4 : 10;
}

std::string unmasked(std::string_view payload, const char* mask) {
  std::string result{payload};
  auto bytes = result.data();
  uint32_t key = 0;
  std::memcpy(&key, mask, mask_bytes);
  size_t i = 0;
  for (uint32_t word = 0; i + mask_bytes <= payload.size(); i += mask_bytes) {
    std::memcpy(&word, bytes + i, mask_bytes);
    word ^= key;
    std::memcpy(bytes + i, &word, mask_bytes);
  }
  for (; i < payload.size(); ++i)
    bytes[i] = static_cast<char>(bytes[i] ^ mask[i % mask_bytes]);
  return result;
}

} // namespace

struct websocket_parsers::parser {
  wslay_event_context* context = nullptr;

  // Of the burst that is being read.
  std::string_view arrived;
  std::vector<char>* plain = nullptr;
  std::vector<char>* sealed = nullptr;
  std::list<websocket_message>* messages = nullptr;
  websocket_kind* kind = nullptr;
  bool ponged = false;

  int64_t unfinished = 0; ///< Bytes that arrived, less those of the frames that have begun.
  bool message = false;   ///< One has begun, and its last frame has not.

  explicit parser(websocket_side side)
      : mask_of_other_(side == websocket_side::server ? mask_bytes : 0) {
    wslay_event_callbacks told{};
    told.recv_callback = [](auto, uint8_t* out, size_t size, int, void* self) {
      return static_cast<parser*>(self)->read(out, size);
    };
    told.send_callback = [](auto, const uint8_t* bytes, size_t size, int, void* self) {
      auto& out = *static_cast<parser*>(self)->sealed;
      out.insert(out.end(), bytes, bytes + size);
      return static_cast<ssize_t>(size);
    };
    told.on_frame_recv_start_callback = [](auto, auto frame, void* self) {
      static_cast<parser*>(self)->begin(*frame);
    };
    told.on_frame_recv_chunk_callback = [](auto, auto chunk, void* self) {
      auto& to = *static_cast<parser*>(self);
      if (to.is_data_ && to.messages != nullptr)
        to.messages->back().payload.append(reinterpret_cast<const char*>(chunk->data),
                                           chunk->data_length);
      else if (to.is_data_)
        to.plain->insert(to.plain->end(), chunk->data, chunk->data + chunk->data_length);
    };
    told.on_msg_recv_callback = [](auto, auto message, void* self) {
      static_cast<parser*>(self)->end(*message);
    };
    told.genmask_callback = [](auto, uint8_t* out, size_t size, void*) {
      auto mask = random_number();
      std::memcpy(out, &mask, std::min(size, sizeof mask));
      return 0;
    };
    auto make = side == websocket_side::server ? &wslay_event_context_server_init
                                               : &wslay_event_context_client_init;
    if (make(&context, &told, this) != 0)
      throw std::bad_alloc{};
    wslay_event_config_set_no_buffering(context, 1);
  }

  ~parser() {
    wslay_event_context_free(context);
  }

  parser(const parser&) = delete;
  parser& operator=(const parser&) = delete;

  ssize_t read(uint8_t* out, size_t size) {
    auto count = std::min(size, arrived.size());
    if (count == 0) {
      wslay_event_set_error(context, WSLAY_ERR_WOULDBLOCK);
      return -1;
    }
    std::memcpy(out, arrived.data(), count);
    arrived.remove_prefix(count);
    return static_cast<ssize_t>(count);
  }

  void begin(const wslay_event_on_frame_recv_start_arg& frame) {
    unfinished -= static_cast<int64_t>(header_bytes(frame.payload_length) + mask_of_other_
                                       + frame.payload_length);
    is_data_ = !wslay_is_ctrl_frame(frame.opcode);
    if (!is_data_)
      return;
    message = frame.fin == 0;
    if (frame.opcode == WSLAY_CONTINUATION_FRAME)
      return;
    if (messages != nullptr)
      messages->push_back({{}, wslay_get_rsv1(frame.rsv) != 0});
    auto said = frame.opcode == WSLAY_TEXT_FRAME ? websocket_kind::text : websocket_kind::binary;
    if (*kind == websocket_kind::undecided)
      *kind = said;
    if (*kind == said)
      return;
    is_data_ = false;
    std::string_view why = said == websocket_kind::text ? "this subprotocol has binary messages"
                                                        : "this subprotocol has text messages";
    wslay_event_shutdown_read(context);
    wslay_event_queue_close(context, WSLAY_CODE_UNSUPPORTED_DATA,
                            reinterpret_cast<const uint8_t*>(why.data()), why.size());
  }

  void end(const wslay_event_on_msg_recv_arg& what) {
    if (what.opcode == WSLAY_PONG)
      ponged |=
        std::string_view{reinterpret_cast<const char*>(what.msg), what.msg_length} == ping_word;
    else if (!wslay_is_ctrl_frame(what.opcode) && messages != nullptr)
      messages->back().is_whole = is_data_;
    else if (!wslay_is_ctrl_frame(what.opcode) && *kind == websocket_kind::text)
      plain->push_back('\0');
  }

  bool between_messages() const noexcept {
    return unfinished == 0 && !message;
  }

private:
  size_t mask_of_other_;
  bool is_data_ = false; ///< The frame that is being read.
};

websocket_parsers::websocket_parsers(websocket_side side) : side(side) {
  // nop
}

websocket_parsers::~websocket_parsers() = default;

std::unique_ptr<websocket_parsers::parser> websocket_parsers::lend() {
  if (idle_.empty())
    return std::make_unique<parser>(side);
  auto result = std::move(idle_.back());
  idle_.pop_back();
  return result;
}

void websocket_parsers::take_back(std::unique_ptr<parser> x) {
  if (idle_.size() < parsers_kept)
    idle_.push_back(std::move(x));
}

websocket::websocket(websocket_parsers& shared, websocket_kind kind)
    : shared_(shared), kind_(kind) {
  // nop
}

websocket::~websocket() = default;

/// Takes a client's message if it is one complete and valid frame of less than 64 KiB, as nearly
/// all are. wslay, which works byte by byte, reads everything else and reports all errors.
bool websocket::take_whole_message(std::string_view& arrived, std::vector<char>& plain,
                                   std::list<websocket_message>* messages) const {
  if (parser_ || shared_.side != websocket_side::server || kind_ == websocket_kind::undecided
      || arrived.size() < 2 + mask_bytes)
    return false;
  auto byte = [&arrived](size_t i) { return size_t{static_cast<uint8_t>(arrived[i])}; };
  auto is_text = kind_ == websocket_kind::text;
  auto is_compressed = messages != nullptr && (byte(0) & 0x40) != 0;
  size_t first = (is_compressed ? 0xc0 : 0x80) | (is_text ? WSLAY_TEXT_FRAME : WSLAY_BINARY_FRAME);
  auto size = byte(1) == (0x80 | 126) ? byte(2) << 8 | byte(3) : byte(1) & 0x7f;
  auto header = header_bytes(size) + mask_bytes;
  if (byte(0) != first || byte(1) != (0x80 | std::min<size_t>(size, 126))
      || arrived.size() < header + size)
    return false;
  auto payload = unmasked(arrived.substr(header, size), &arrived[header - mask_bytes]);
  if (is_text && !is_compressed && !is_utf8(payload))
    return false;
  arrived.remove_prefix(header + size);
  if (messages != nullptr)
    messages->push_back({std::move(payload), is_compressed, true});
  else // A text takes the string's zero byte along.
    plain.insert(plain.end(), payload.c_str(), payload.c_str() + size + is_text);
  return true;
}

bool websocket::open(std::string_view arrived, std::vector<char>& plain, std::vector<char>& sealed,
                     std::list<websocket_message>* messages) {
  while (take_whole_message(arrived, plain, messages))
    if (arrived.empty())
      return true;
  if (!parser_)
    parser_ = shared_.lend();
  auto& x = *parser_;
  x.arrived = arrived;
  x.plain = &plain;
  x.sealed = &sealed;
  x.messages = messages;
  wslay_event_config_set_allowed_rsv_bits(x.context,
                                          messages != nullptr ? WSLAY_RSV1_BIT : WSLAY_RSV_NONE);
  x.kind = &kind_;
  x.ponged = false;
  x.unfinished += static_cast<int64_t>(arrived.size());
  if (wslay_event_recv(x.context) != 0) { // It would end without a reason.
    close(WSLAY_CODE_PROTOCOL_ERROR, "", sealed);
    return false;
  }
  ponged_ |= x.ponged;
  auto sent = wslay_event_send(x.context) == 0;
  auto goes_on = sent && wslay_event_get_read_enabled(x.context) != 0;
  if (goes_on && x.between_messages())
    shared_.take_back(std::move(parser_));
  return goes_on;
}

void websocket::append(uint8_t opcode, std::string_view payload, std::vector<char>& sealed) const {
  auto has_mask = shared_.side == websocket_side::client;
  auto size = payload.size();
  if (sealed.empty()) // An idle connection has no buffer, which would grow with each byte.
    sealed.reserve(header_bytes(size) + mask_bytes + size);
  sealed.push_back(static_cast<char>(0x80 | opcode));
  auto append_size = [&](size_t kind, int bytes) {
    sealed.push_back(static_cast<char>(kind | (has_mask ? 0x80 : 0)));
    for (auto shift = 8 * (bytes - 1); shift >= 0; shift -= 8)
      sealed.push_back(static_cast<char>(static_cast<uint64_t>(size) >> shift & 0xff));
  };
  if (size < 126)
    append_size(size, 0);
  else if (size <= UINT16_MAX)
    append_size(126, 2);
  else
    append_size(127, 8);
  std::array<char, mask_bytes> mask{};
  if (has_mask) {
    auto drawn = random_number();
    std::memcpy(mask.data(), &drawn, mask.size());
    sealed.insert(sealed.end(), mask.begin(), mask.end());
  }
  auto begin = sealed.size();
  sealed.insert(sealed.end(), payload.begin(), payload.end());
  for (size_t i = 0; has_mask && i < size; ++i)
    sealed[begin + i] = static_cast<char>(sealed[begin + i] ^ mask[i % mask.size()]);
}

void websocket::seal(std::string_view plain, std::vector<char>& sealed) const {
  if (!plain.empty())
    append(kind_ == websocket_kind::text ? WSLAY_TEXT_FRAME : WSLAY_BINARY_FRAME, plain, sealed);
}

void websocket::seal_compressed(std::string_view payload, std::vector<char>& sealed) const {
  append(WSLAY_RSV1_BIT << 4 | WSLAY_TEXT_FRAME, payload, sealed);
}

void websocket::ping(std::vector<char>& sealed, bool wants_word) const {
  append(WSLAY_PING, wants_word ? ping_word : std::string_view{}, sealed);
}

void websocket::close(uint16_t code, std::string_view reason, std::vector<char>& sealed) const {
  std::string payload{static_cast<char>(code >> 8), static_cast<char>(code & 0xff)};
  payload += reason.substr(0, reason_bytes);
  append(WSLAY_CONNECTION_CLOSE, payload, sealed);
}

std::string websocket_accept(std::string_view key) {
  auto text = std::string{key} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest;
  SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data());
  std::string result(4 * ((digest.size() + 2) / 3), '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(result.data()), digest.data(),
                  static_cast<int>(digest.size()));
  return result;
}

} // namespace parley::core
