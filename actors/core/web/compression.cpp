#include "actors/core/web/compression.hpp"

#include "schema/identity.hpp"
#include "schema/limits/http.hpp"

#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <zlib.h>

#include <algorithm>
#include <memory>
#include <new>
#include <sstream>

namespace parley::core {

namespace {

template <class... Answers>
bool is_one_of(const wire::server_body& x) {
  return (std::holds_alternative<Answers>(x) || ...);
}

/// Both libraries take their input without `const`, and do not change it.
uint8_t* octets_of(std::string_view x) {
  return reinterpret_cast<uint8_t*>(const_cast<char*>(x.data()));
}

void append_little_endian(std::string& out, uint64_t x, int bytes) {
  for (; bytes != 0; --bytes, x >>= 8)
    out += static_cast<char>(x & 0xff);
}

size_t draw_padding() {
  return random_number() % limits::compression_padding_bytes;
}

/// Returns blocks (RFC 1951) that end at a whole byte, and of which none is marked as the last.
std::optional<std::string> deflate_blocks(std::string_view text) {
  if (text.size() < limits::compressed_from_bytes)
    return std::nullopt;
  std::string result(text.size(), '\0');
  auto stream = std::make_unique_for_overwrite<isal_zstream>();
  isal_deflate_stateless_init(stream.get());
  stream->hist_bits = ISAL_DEF_MAX_HIST_BITS; // ISA-L 2.30 leaves it uninitialized.
  stream->level = 1;
  stream->flush = FULL_FLUSH;
  stream->next_in = octets_of(text);
  stream->avail_in = stream->avail_out = static_cast<uint32_t>(text.size());
  stream->next_out = octets_of(result);
  if (isal_deflate_stateless(stream.get()) != COMP_OK)
    return std::nullopt;
  result.resize(stream->total_out);
  return result;
}

/// An offer that limits the node's window is declined, like one with an unknown parameter.
bool is_plain_deflate(std::string_view offer) {
  std::string text{offer};
  std::erase_if(text, [](char c) { return c == ' ' || c == '\t'; });
  std::istringstream parts{text};
  std::string part;
  if (!std::getline(parts, part, ';') || part != "permessage-deflate")
    return false;
  while (std::getline(parts, part, ';'))
    if (auto name = part.substr(0, part.find('=')); name != "client_max_window_bits"
                                                    && name != "client_no_context_takeover"
                                                    && name != "server_no_context_takeover")
      return false;
  return true;
}

struct inflate_stream : z_stream {
  inflate_stream() : z_stream{} {
    if (inflateInit2(this, -MAX_WBITS) != Z_OK)
      throw std::bad_alloc{};
  }

  inflate_stream(const inflate_stream&) = delete;
  inflate_stream& operator=(const inflate_stream&) = delete;

  ~inflate_stream() {
    inflateEnd(this);
  }
};

} // namespace

bool may_be_compressed(const wire::server_body& x) {
  using namespace wire;
  return is_one_of<accounts_page, cases_page, contacts_page, conversations_page, found,
                   history_page, invitations_page, members_page, notices_page, presences, profiles,
                   reactions_page, readers_page, room_log_page, rooms_page, tenants_page,
                   threads_page, versions_page, active_rooms, found_all, unread_threads_page>(x);
}

/// RFC 1952. The padding is the name of the file, which clients skip.
std::optional<std::string> gzip_body(std::string_view json) {
  constexpr std::string_view header_with_name{"\x1f\x8b\x08\x08\0\0\0\0\0\xff", 10};
  constexpr std::string_view empty_last_block{"\x03\0", 2};
  auto blocks = deflate_blocks(json);
  if (!blocks)
    return std::nullopt;
  std::string result{header_with_name};
  result.append(draw_padding(), 'x').append(1, '\0').append(*blocks).append(empty_last_block);
  append_little_endian(result, crc32_gzip_refl(0, octets_of(json), json.size()), 4);
  append_little_endian(result, json.size(), 4);
  return result;
}

/// The padding is a stored block of spaces. The first byte of an empty block ends each message.
std::optional<std::string> deflate_message(std::string_view json) {
  constexpr char stored_block = 0;
  auto result = deflate_blocks(json);
  if (!result)
    return std::nullopt;
  auto spaces = draw_padding();
  *result += stored_block;
  append_little_endian(*result, spaces, 2);
  append_little_endian(*result, ~spaces, 2);
  result->append(spaces, ' ') += stored_block;
  return result;
}

bool offers_deflate(const http_request& x) {
  return std::ranges::any_of(x.values("sec-websocket-extensions"), is_plain_deflate);
}

std::optional<std::string> inflate_message(std::string payload, size_t most) {
  constexpr std::string_view rest_of_empty_block{"\0\0\xff\xff", 4};
  constexpr int between_blocks = 128; // A bit of `data_type`.
  thread_local inflate_stream stream;
  inflateReset(&stream);
  payload += rest_of_empty_block;
  stream.next_in = octets_of(payload);
  stream.avail_in = static_cast<uInt>(payload.size());
  for (std::string text;;) {
    text.resize(std::min(4 * std::max(text.size(), payload.size()), most + 1));
    stream.next_out = octets_of(text) + stream.total_out;
    stream.avail_out = static_cast<uInt>(text.size() - stream.total_out);
    auto outcome = inflate(&stream, Z_SYNC_FLUSH);
    text.resize(stream.total_out);
    auto is_whole = stream.avail_in == 0 && (stream.data_type & between_blocks) != 0;
    if (outcome == Z_STREAM_END || is_whole || text.size() > most)
      return text;
    if (outcome != Z_OK || stream.avail_out != 0)
      return std::nullopt;
  }
}

} // namespace parley::core
