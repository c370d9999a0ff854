#include "node/http/http_server.hpp"

#include "actors/core/web/http_reader.hpp"
#include "schema/error.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/http.hpp"

#include <caf/io/network/native_socket.hpp>

#include <array>
#include <cerrno>
#include <chrono>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace parley {

namespace {

/// How long a thread waits for its socket before it looks at the time and the server again.
constexpr auto socket_wait = std::chrono::milliseconds{100};

} // namespace

/// Reads one request, answers it, and closes the socket.
class http_server::connection {
public:
  connection(const http_server& server, int socket) : server_(server), socket_(socket) {
    if (auto shown = server.tls_())
      tls_.emplace(std::move(shown));
  }

  ~connection() {
    ::close(socket_);
  }

  connection(const connection&) = delete;
  connection& operator=(const connection&) = delete;

  void serve() {
    auto answer = read_and_answer();
    if (!answer)
      return;
    if (is_head_) {
      answer->length = answer->body.size();
      answer->body.clear();
    }
    std::vector<char> bytes;
    answer->append_to(bytes, false);
    send({bytes.data(), bytes.size()});
    if (tls_) {
      bytes.clear();
      tls_->end(bytes);
      send_as_it_is({bytes.data(), bytes.size()});
    }
    if (!whole_)
      discard_rest();
  }

private:
  using clock = std::chrono::steady_clock;

  /// Returns nothing if the client has gone, or the server stops.
  std::optional<core::http_answer> read_and_answer() {
    core::http_reader reader;
    auto invited = false;
    for (auto began = clock::now(); !server_.stopping_;) {
      auto bytes = receive();
      if (!bytes)
        break;
      reader.feed(*bytes);
      auto header = reader.header();
      is_head_ = header != nullptr && header->method == "HEAD";
      auto expects = header != nullptr && header->lists("expect", "100-continue");
      if (auto request = reader.next()) {
        whole_ = !reader.waits();
        auto peer = caf::io::network::remote_addr_of_fd(socket_);
        return server_.answer_(*request, peer ? *peer : "");
      }
      if (auto& wrong = reader.refusal(); wrong.status != 0) {
        auto code = wrong.status == 400 ? ec::malformed : ec::too_large;
        return core::http_answer::problem(wrong.status, name_of(code), wrong.text);
      }
      if (auto late = refusal_after(clock::now() - began))
        return late;
      if (expects && !std::exchange(invited, true))
        send("HTTP/1.1 100 Continue\r\n\r\n");
    }
    return std::nullopt;
  }

  std::optional<core::http_answer> refusal_after(clock::duration waited) const {
    auto within = [](std::chrono::seconds x) {
      return "a request must arrive within " + std::to_string(x.count()) + " s";
    };
    if (waited >= limits::http_patience)
      return core::http_answer::problem(408, name_of(ec::idle), within(limits::http_patience));
    if (waited >= limits::http_crowded_patience && server_.crowded_)
      return core::http_answer::problem(408, name_of(ec::idle),
                                        within(limits::http_crowded_patience) + " while all "
                                          + std::to_string(limits::http_connections)
                                          + " connections of this port are taken");
    return std::nullopt;
  }

  bool becomes_ready(short event) const {
    pollfd wanted{socket_, event, 0};
    return ::poll(&wanted, 1, static_cast<int>(socket_wait.count())) > 0;
  }

  /// Returns what arrives within `socket_wait`; nothing at the end of the connection.
  std::optional<std::string_view> receive() {
    auto arrived = receive_as_it_is();
    if (!tls_ || !arrived || arrived->empty())
      return arrived;
    plain_.clear();
    auto is_whole = tls_->open(*arrived, plain_);
    send({}); // The handshake's part.
    return is_whole ? std::optional{std::string_view{plain_.data(), plain_.size()}} : std::nullopt;
  }

  void send(std::string_view plain) {
    if (!tls_)
      return send_as_it_is(plain);
    std::vector<char> sealed;
    tls_->seal(plain, sealed);
    send_as_it_is({sealed.data(), sealed.size()});
  }

  std::optional<std::string_view> receive_as_it_is() {
    if (!becomes_ready(POLLIN))
      return "";
    auto count = ::recv(socket_, buffer_.data(), buffer_.size(), MSG_DONTWAIT);
    if (count > 0)
      return std::string_view{buffer_.data(), static_cast<size_t>(count)};
    return count < 0 && errno == EAGAIN ? std::optional{std::string_view{}} : std::nullopt;
  }

  void send_as_it_is(std::string_view bytes) const {
    for (auto until = clock::now() + limits::http_patience;
         !bytes.empty() && clock::now() < until;) {
      auto count = ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
      if (count >= 0)
        bytes.remove_prefix(static_cast<size_t>(count));
      else if (errno != EAGAIN || server_.stopping_)
        return;
      else
        becomes_ready(POLLOUT);
    }
  }

  /// Closing a socket with unread bytes resets it, and the client could lose the refusal.
  void discard_rest() {
    ::shutdown(socket_, SHUT_WR);
    auto until = clock::now() + limits::farewell_heard_for;
    while (receive_as_it_is() && clock::now() < until && !server_.crowded_ && !server_.stopping_)
      continue;
  }

  const http_server& server_;
  int socket_;
  std::optional<core::tls> tls_;
  std::vector<char> plain_; ///< The last bytes that TLS has opened.
  bool is_head_ = false;
  bool whole_ = false; ///< All that the client sent was read.
  std::array<char, limits::http_request_bytes> buffer_{};
};

http_server::http_server(int listening, handler answer, certificate tls)
    : listening_(listening), answer_(std::move(answer)), tls_(std::move(tls)),
      acceptor_([this] { accept_all(); }) {
  // nop
}

http_server::~http_server() {
  stopping_ = true;
  ::shutdown(listening_, SHUT_RDWR); // Ends the wait in accept(2).
  acceptor_.join();
  ::close(listening_);
  std::unique_lock lock{mutex_};
  freed_.wait(lock, [this] { return connections_ == 0; });
}

void http_server::accept_all() {
  while (!stopping_) {
    auto socket = ::accept4(listening_, nullptr, nullptr, SOCK_CLOEXEC);
    if (socket == -1) {
      if (!stopping_)
        std::this_thread::sleep_for(socket_wait); // The process may be out of files.
      continue;
    }
    take_place();
    try {
      std::thread{[this, socket] {
        connection{*this, socket}.serve();
        free_place();
      }}.detach();
    } catch (const std::system_error&) { // Or out of threads.
      ::close(socket);
      free_place();
    }
  }
}

void http_server::take_place() {
  std::unique_lock lock{mutex_};
  crowded_ = connections_ >= limits::http_connections;
  freed_.wait(lock, [this] { return connections_ < limits::http_connections; });
  crowded_ = false;
  ++connections_;
}

void http_server::free_place() {
  std::lock_guard lock{mutex_};
  --connections_;
  freed_.notify_all();
}

} // namespace parley
