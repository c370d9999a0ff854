#include "tools/client/connection.hpp"

#include "actors/core/net/frame_decoder.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/requests.hpp"

#include <asio/connect.hpp>
#include <asio/ip/address.hpp>

#include <algorithm>
#include <cstring>
#include <vector>

#include <netinet/tcp.h>

namespace parley::client {

namespace {

/// The space for one read, behind the start of a frame of the maximum size.
constexpr size_t read_bytes = 256 << 10;

/// Of what is sealed, in one read.
constexpr size_t sealed_bytes = 64 << 10;

/// Reads from one connection before the others have their turn.
constexpr int reads_per_turn = 4;

/// A host that has acknowledged no written byte for this long is gone, as after a power cut. A slow
/// link or a busy node still acknowledges bytes, so this can be far shorter than the wait for a
/// pong.
constexpr unsigned unacknowledged_ms = 10'000;

core::websocket_parsers& websocket_parsers() {
  static thread_local core::websocket_parsers parsers{core::websocket_side::client};
  return parsers;
}

/// As HTTP names it.
std::string host_of(const address& x) {
  auto is_ipv6 = x.host.find(':') != std::string::npos;
  return (is_ipv6 ? "[" + x.host + "]" : x.host) + ":" + std::to_string(x.port);
}

char* shared_buffer(size_t bytes) {
  static thread_local std::vector<uint64_t> words;
  words.resize(std::max(words.size(), bytes / frame::word));
  return reinterpret_cast<char*>(words.data());
}

} // namespace

connection::connection(asio::io_context& context, owner& who,
                       std::shared_ptr<core::tls_context> trust, speech how)
    : socket_(context), resolver_(context), owner_(&who), trust_(std::move(trust)), speech_(how),
      max_frame_bytes_(limits::frame_bytes) {
  // nop
}

void connection::open(const address& to) {
  if (trust_)
    tls_ = std::make_unique<core::tls>(trust_, to.host);
  if (speech_ != speech::frames)
    websocket_ = std::make_unique<core::websocket_client>(
      websocket_parsers(), host_of(to),
      speech_ == speech::json ? core::websocket_kind::text : core::websocket_kind::binary);
  asio::error_code error;
  auto ip = asio::ip::make_address(to.host, error);
  if (!error)
    return connect({ip, to.port});
  resolver_.async_resolve(
    to.host, std::to_string(to.port),
    [self = shared_from_this(), host = to.host](const asio::error_code& failed, const auto& found) {
      if (failed)
        return self->fail(host + ": " + failed.message());
      asio::async_connect(self->socket_, found,
                          [self](const asio::error_code& refused, const auto&) {
                            if (refused)
                              return self->fail(refused.message());
                            self->connected();
                          });
    });
}

void connection::connect(const asio::ip::tcp::endpoint& to) {
  socket_.async_connect(to, [self = shared_from_this()](const asio::error_code& error) {
    if (error)
      return self->fail(error.message());
    self->connected();
  });
}

void connection::connected() {
  if (owner_ == nullptr)
    return;
  asio::error_code error;
  socket_.set_option(asio::ip::tcp::no_delay{true}, error);
  setsockopt(socket_.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &unacknowledged_ms,
             sizeof unacknowledged_ms);
  socket_.non_blocking(true, error);
  if (error)
    return fail(error.message());
  flush(); // The handshakes begin.
  begin_if_ready();
  wait_for_input();
}

void connection::begin_if_ready() {
  auto ready = (!tls_ || tls_->ready()) && (!websocket_ || websocket_->ready());
  if (ready && owner_ != nullptr && !std::exchange(begun_, true))
    owner_->on_connected();
}

void connection::wait_for_input() {
  if (owner_ == nullptr)
    return;
  socket_.async_wait(asio::ip::tcp::socket::wait_read,
                     [self = shared_from_this()](const asio::error_code& error) {
                       if (error)
                         return self->fail(error.message());
                       self->read();
                     });
}

void connection::read() {
  for (int i = 0; i < reads_per_turn && owner_ != nullptr; ++i) {
    auto start = unfinished_.size();
    auto capacity = max_frame_bytes_ + read_bytes;
    auto buffer = shared_buffer(capacity);
    std::memcpy(buffer, unfinished_.data(), start);
    asio::error_code error;
    auto room = capacity - start;
    auto has_layers = tls_ || websocket_;
    auto size = has_layers ? open_layers(buffer + start, room, error)
                           : read_some(buffer + start, room, error);
    if (error == asio::error::would_block)
      break;
    if (error)
      return fail(error == asio::error::eof ? "the server closed the connection" : error.message());
    std::string_view bytes{buffer, start + size};
    auto rest = bytes.substr(cut(bytes));
    if (rest.empty() && unfinished_.capacity() > 0)
      std::string{}.swap(unfinished_);
    else
      unfinished_.assign(rest);
    if (tls_ && !tls_->why().empty())
      return fail("TLS: " + tls_->why());
    if (websocket_ && !websocket_->why().empty())
      return fail(websocket_->why());
    if (size < room)
      break;
  }
  wait_for_input();
}

size_t connection::read_some(char* to, size_t room, asio::error_code& error) {
  return socket_.read_some(asio::buffer(to, room), error);
}

/// What is in them may be more than what was read, by what was there of a record;
/// there is always room for that.
size_t connection::open_layers(char* to, size_t room, asio::error_code& error) {
  static thread_local std::vector<char> plain;
  static thread_local std::vector<char> frames;
  auto size = read_some(to, std::min(room, sealed_bytes), error);
  if (error)
    return 0;
  plain.clear();
  if (tls_)
    (void)tls_->open({to, size}, plain);
  else
    plain.assign(to, to + size);
  if (websocket_) {
    frames.clear();
    (void)websocket_->open({plain.data(), plain.size()}, frames);
    plain.swap(frames);
    if (speech_ == speech::json && !texts_.read(plain)) {
      fail("the server sent a frame that does not decode");
      return 0;
    }
  }
  flush(); // What the handshakes have to say, and pongs.
  begin_if_ready();
  std::copy(plain.begin(), plain.end(), to);
  return plain.size();
}

size_t connection::cut(std::string_view bytes) {
  size_t done = 0;
  while (owner_ != nullptr) {
    auto rest = bytes.substr(done);
    auto head = read_frame_head(rest, max_frame_bytes_);
    if (head.error != ec::none) {
      fail("the server sent a frame that is too large");
      break;
    }
    if (head.bytes == 0 || head.bytes > rest.size())
      break;
    owner_->on_frame(rest.substr(0, head.bytes));
    done += head.bytes;
  }
  return done;
}

void connection::flush() {
  if (writing_ || owner_ == nullptr)
    return;
  auto may_speak = !tls_ || tls_->ready();
  while (websocket_ && websocket_->ready() && may_speak && !texts_.empty()) {
    auto text = texts_.take();
    websocket_->seal(text, tls_ ? plain_ : out_);
  }
  if (websocket_ && may_speak
      && websocket_->seal({said_.data(), said_.size()}, tls_ ? plain_ : out_))
    said_.clear();
  if (tls_) {
    (void)tls_->seal({plain_.data(), plain_.size()}, out_); // If it broke, reading says why.
    plain_.clear();
  }
  while (written_ < out_.size()) {
    asio::error_code error;
    auto left = asio::buffer(out_.data() + written_, out_.size() - written_);
    written_ += socket_.write_some(left, error);
    if (error == asio::error::would_block) {
      writing_ = true;
      socket_.async_wait(asio::ip::tcp::socket::wait_write,
                         [self = shared_from_this()](const asio::error_code& failed) {
                           self->writing_ = false;
                           if (failed)
                             return self->fail(failed.message());
                           self->flush();
                         });
      return;
    }
    if (error)
      return fail(error.message());
  }
  out_.clear();
  written_ = 0;
  for (auto x : {&out_, &plain_, &said_})
    if (x->capacity() > limits::push_batch_bytes)
      std::vector<char>{}.swap(*x);
}

void connection::close() {
  owner_ = nullptr;
  asio::error_code ignored;
  resolver_.cancel();
  socket_.close(ignored);
}

void connection::fail(const std::string& why) {
  auto self = shared_from_this(); // The owner lets go of us.
  auto who = owner_;
  if (who == nullptr)
    return;
  close();
  who->on_disconnected(why);
}

} // namespace parley::client
