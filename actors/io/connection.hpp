#pragma once

#include "actors/core/web/web_connection.hpp"
#include "actors/io/multiplexer.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/requests.hpp"

#include <caf/io/network/stream_impl.hpp>
#include <caf/io/scribe.hpp>
#include <caf/policy/tcp.hpp>

#include <algorithm>
#include <cerrno>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace parley {

namespace net = caf::io::network;

/// One TCP connection of a broker. Under TLS what the broker writes waits in
/// `plain_` and is sealed when the socket has taken what was sealed before.
class multiplexer::connection final : public caf::io::scribe {
public:
  /// Plain text without `tls`.
  connection(multiplexer& loop, native_socket fd, std::unique_ptr<core::tls> tls = {})
      : scribe(net::conn_hdl_from_socket(fd)), loop_(loop), stream_(*this, fd),
        tls_(std::move(tls)), awaits_hello_(tls_ && !loop.between_nodes_) {
    net::keepalive(fd, true);
    if (loop.between_nodes_)
      notice_silence(fd);
    if (tls_)
      stream_.ack_writes(true);
  }

  // -- reading

  void configure_read(caf::io::receive_policy::config x) override {
    exactly_ = tls_ && x.first == caf::io::receive_policy_flag::exactly ? x.second : 0;
    stream_.configure(exactly_ == 0 ? x
                                    : caf::io::receive_policy::at_most(limits::session_read_bytes));
    if (std::exchange(launched_, true))
      return;
    if (awaits_hello_)
      stream_.start(this);
    else
      wait_for_admission();
  }

  /// The loop admits the connection. A handshake is made at once, so that the loop can time it.
  void begin() {
    if (detached())
      return;
    if (!std::exchange(awaits_hello_, false))
      return stream_.start(this);
    auto first = begin_read(loop_.arrived_);
    loop_.sockets_.receive({&first, 1});
    // A client without TLS may have closed only its side, and can still be told what is wrong.
    auto is_plain_text = first.result > 0 && first.bytes.front() != tls_handshake_record;
    if (!is_plain_text && is_abandoned())
      return fail();
    stream_.start(this);
    // CAF never closes a stream that is started and stopped between two such calls.
    loop_.handle_internal_events();
    end_read(first);
  }

  /// Returns true if either side has closed the connection, even if bytes are left to read.
  bool is_abandoned() const {
    pollfd state{stream_.fd(), POLLRDHUP, 0};
    return detached() || ::poll(&state, 1, 0) == 1;
  }

  std::vector<char>& rd_buf() override {
    return stream_.rd_buf();
  }

  void add_to_loop() override {
    stream_.activate(this);
  }

  void remove_from_loop() override {
    stream_.passivate();
  }

  socket_batch::transfer begin_read(std::span<char> buffer) const {
    return {stream_.fd(), buffer.first(std::min(buffer.size(), stream_.at_most()))};
  }

  void end_read(const socket_batch::transfer& x) {
    if (x.result > 0) {
      loop_.spoken_ |= ++reads_ > reads_of_login;
      if (!take({x.bytes.data(), static_cast<size_t>(x.result)}))
        stream_.passivate();
    } else if (x.result != -EAGAIN && x.result != -EINTR) {
      stream_.passivate();
      loop_.ended_.push_back(caf::intrusive_ptr<connection>{this});
    }
  }

  // -- writing

  std::vector<char>& wr_buf() override {
    return tls_ ? plain_ : stream_.wr_buf();
  }

  void flush() override {
    if (loop_.flushes_slowly_ && wr_buf().size() < limits::slow_output_bytes) {
      if (!flushed_ && !std::exchange(has_slow_output_, true))
        loop_.slow_output_.add(caf::intrusive_ptr<connection>{this}, loop_.turned_at_);
      return;
    }
    write();
  }

  bool has_slow_output() const noexcept {
    return has_slow_output_ && !detached();
  }

  /// Writes by the end of this round.
  void write() {
    has_slow_output_ = false;
    if (std::exchange(flushed_, true))
      return;
    loop_.flushed_.push_back(caf::intrusive_ptr<connection>{this});
    if (loop_.flushed_.size() > limits::connections_flushed)
      loop_.write_oldest();
  }

  bool is_flushed() const noexcept {
    return flushed_;
  }

  /// Has no bytes while CAF waits to write earlier ones.
  socket_batch::transfer begin_write() {
    flushed_ = has_slow_output_ = false;
    if (stream_.writing())
      return {};
    if (tls_)
      seal();
    return {stream_.fd(), stream_.wr_buf()};
  }

  /// Leaves the rest to CAF, which waits for the socket and reports errors.
  void end_write(ssize_t sent) {
    auto& out = stream_.wr_buf();
    out.erase(out.begin(), out.begin() + std::max<ssize_t>(sent, 0));
    if (out.empty())
      std::vector<char>{}.swap(out);
    stream_.flush(this);
  }

  void write_now() {
    auto x = begin_write();
    if (x.bytes.empty())
      return;
    loop_.sockets_.send({&x, 1});
    end_write(x.result);
  }

  /// Only under TLS: CAF has written what the socket did not take at once.
  void data_transferred(caf::execution_unit*, size_t, size_t remaining) override {
    if (remaining == 0 && !plain_.empty())
      flush();
  }

  void ack_writes(bool) override {
    // No broker asks for that.
  }

  void graceful_shutdown() override {
    if (tls_) {
      seal(); // Also behind what the socket has not taken yet.
      tls_->end(stream_.wr_buf());
    }
    write_now();
    stream_.graceful_shutdown();
    detach(&loop_, false);
  }

  /// The other side has ended it.
  void fail() {
    if (!detached())
      io_failure(&loop_, net::operation::read);
  }

  // -- the other side

  std::string addr() const override {
    auto known = net::remote_addr_of_fd(stream_.fd());
    return known ? *known : std::string{};
  }

  uint16_t port() const override {
    auto known = net::remote_port_of_fd(stream_.fd());
    return known ? *known : uint16_t{0};
  }

private:
  class stream final : public net::stream_impl<caf::policy::tcp> {
  public:
    stream(connection& owner, net::native_socket fd) : stream_impl(owner.loop_, fd), owner_(owner) {
      // nop
    }

    void configure(caf::io::receive_policy::config x) {
      at_most_ = x.first == caf::io::receive_policy_flag::at_most ? x.second : 0;
      configure_read(at_most_ == 0 ? x : caf::io::receive_policy::at_most(1)); // Its own buffer.
    }

    void handle_event(net::operation what) override {
      if (what == net::operation::read && at_most_ != 0)
        owner_.on_readable();
      else
        stream_impl::handle_event(what);
    }

    bool writing() const {
      return state_.writing;
    }

    size_t at_most() const noexcept {
      return at_most_;
    }

  private:
    connection& owner_;
    size_t at_most_ = 0;
  };

  static constexpr size_t reads_of_login = 3;
  static constexpr char tls_handshake_record = 0x16;

  void wait_for_admission() {
    loop_.came_.push(caf::intrusive_ptr<connection>{this}, std::chrono::steady_clock::now());
  }

  void on_readable() {
    if (awaits_hello_) [[unlikely]] {
      stream_.passivate();
      wait_for_admission();
    } else {
      loop_.readable_.emplace_back(this);
    }
  }

  /// The kernel asks a silent host whether it is there, and gives it up soon.
  static void notice_silence(int socket) {
    auto set = [socket](int option, auto value) {
      ::setsockopt(socket, IPPROTO_TCP, option, &value, sizeof value);
    };
    set(TCP_KEEPIDLE, static_cast<int>(limits::peer_asked_after.count()));
    set(TCP_KEEPINTVL, static_cast<int>(limits::peer_asked_after.count()));
    set(TCP_USER_TIMEOUT,
        static_cast<unsigned>(std::chrono::milliseconds{limits::peer_given_up_after}.count()));
  }

  /// False if there is no more to read.
  bool take(std::string_view bytes) {
    if (detached())
      return false;
    if (!has_slow_output_)
      flush(); // What follows from it, or what the handshake has to say.
    auto& burst = loop_.burst_;
    burst.clear();
    auto whole = true;
    if (tls_)
      whole = tls_->open(bytes, burst);
    else
      burst.assign(bytes.begin(), bytes.end());
    auto wants_more = burst.empty() || (exactly_ == 0 ? hand_over(burst) : hand_over_parts(burst));
    if (!whole && !detached()) {
      if (!tls_->ready())
        refuse(bytes);
      write_now();
      loop_.ended_.push_back(caf::intrusive_ptr<connection>{this});
    }
    return whole && wants_more;
  }

  /// Who begins without TLS. Not with another address: a token has been seen already.
  void refuse(std::string_view said) {
    loop_.log_refused(addr(), tls_->why());
    if (!loop_.between_nodes_ && core::web_connection::begins_with(said.front()))
      core::http_answer::problem(400, name_of(ec::malformed), "this port speaks TLS: use https://")
        .append_to(stream_.wr_buf(), false);
  }

  bool hand_over(std::vector<char>& burst) {
    msg().buf.swap(burst);
    auto wants_more = invoke_mailbox_element(&loop_);
    msg().buf.swap(burst);
    return wants_more;
  }

  /// To a broker that wants parts of a certain size, and says with each how large the next one
  /// is.
  bool hand_over_parts(std::vector<char>& burst) {
    unread_.insert(unread_.end(), burst.begin(), burst.end());
    size_t done = 0;
    auto wants_more = true;
    while (wants_more && !detached() && unread_.size() - done >= exactly_) {
      auto part = unread_.begin() + static_cast<ptrdiff_t>(done);
      done += exactly_;
      burst.assign(part, unread_.begin() + static_cast<ptrdiff_t>(done));
      wants_more = hand_over(burst);
    }
    unread_.erase(unread_.begin(), unread_.begin() + static_cast<ptrdiff_t>(done));
    return wants_more;
  }

  /// Waits for the end of the handshake.
  void seal() {
    if (tls_->seal({plain_.data(), plain_.size()}, stream_.wr_buf()) || tls_->ready())
      std::vector<char>{}.swap(plain_);
  }

  multiplexer& loop_;
  stream stream_;
  std::unique_ptr<core::tls> tls_; ///< None: plain text.
  std::vector<char> plain_;
  std::vector<char> unread_; ///< Less than the broker wants.
  size_t exactly_ = 0;       ///< What it wants; 0: whatever comes.
  size_t reads_ = 0;
  bool awaits_hello_; ///< A client's TLS connection asks for admission with its first bytes.
  bool launched_ = false;
  bool flushed_ = false;
  bool has_slow_output_ = false;
};

} // namespace parley
