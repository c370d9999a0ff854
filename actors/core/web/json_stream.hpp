#pragma once

#include "actors/core/web/api/file_links.hpp"
#include "actors/core/web/web_commons.hpp"
#include "schema/json/request.hpp"
#include "schema/limits/http.hpp"
#include "schema/wire.hpp"

#include <chrono>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace parley::core {

/// What a WebSocket says in JSON, as frames for the session, and back:
///
///   {"id": 1, "send": {"to": "@bob", "text": "hi"}}      <->  ClientFrame
///   {"id": 1, "sent": {"conversation": .., "seq": 9}}    <->  ServerFrame
///
/// What "@bob" means and which number a send gets depend on the login. So requests behind a login
/// wait here until it is answered.
class json_stream {
public:
  /// One WebSocket message for the client.
  struct outgoing {
    std::string payload;
    bool is_compressed = false;
    bool is_array = false;
  };

  explicit json_stream(written_pushes& shared, bool compresses = false)
      : pushes_(shared), compresses_(compresses) {
    // nop
  }

  /// Bytes that a message of the client may have.
  size_t longest_text() const noexcept {
    return by_.self ? limits::web_text_bytes : limits::web_body_bytes;
  }

  /// Takes a message of the client, one object or an array, and appends its frames. Returns false
  /// if more than limits::json_behind_login_bytes wait for a login.
  bool hear(std::string_view text, std::vector<char>& frames);

  /// Whether requests waited for a login that has been answered now.
  bool can_go_on() const noexcept {
    return !login_ && !held_.empty();
  }

  /// Appends the frames of these requests, up to the next login.
  void go_on(std::vector<char>& frames);

  /// A frame of the session's.
  void write(std::string_view frame);

  /// Returns all that was said since the last call, in order. A compressed page is a message by
  /// itself, and all between two of them is one array.
  std::vector<outgoing> take_messages();

  bool compresses() const noexcept {
    return compresses_;
  }

  /// Whether a ping must follow what was just taken, for its answer acknowledges it.
  bool wants_ping() noexcept {
    return std::exchange(pings_, false);
  }

  /// The client answered the last ping: it has all that came before.
  void acknowledge(std::vector<char>& frames);

  /// Called every few seconds.
  void step(std::chrono::microseconds now) noexcept {
    links_.advance(now - std::exchange(stepped_at_, now).value_or(now));
  }

private:
  /// A login that has no answer yet.
  struct open_login {
    uint64_t id = 0; ///< As the client wrote it.
    bool quiet = false;
  };

  void hear_all(const wire::json_token& said, std::vector<char>& frames);
  void hear_or_hold(const wire::json_token& x, std::vector<char>& frames);
  void hear_one(const wire::json_token& x, std::vector<char>& frames);
  frame read_login(uint64_t number, nlohmann::json fields);
  void end_login(wire::server_frame& answer);
  void add(std::string text);
  void note(const wire::server_frame& x);
  void add_ticket_key(wire::session& x);

  written_pushes& pushes_;
  bool compresses_;
  std::vector<outgoing> said_;
  wire::json_asker by_;
  std::optional<open_login> login_;
  std::list<std::string> held_; ///< As texts: a parsed value takes many times the memory.
  size_t held_bytes_ = 0;
  file_links links_;
  std::optional<std::chrono::microseconds> stepped_at_;
  std::string user_;  ///< Who logs in ...
  std::string token_; ///< ... and with what.
  std::string ticket_key_;
  bool greeted_ = false;
  bool is_rich_ = false;  ///< The client shows attachments.
  bool auto_ack_ = false; ///< The node acknowledges for the client.
  bool pings_ = false;
  std::unordered_map<conversation_id, seq_t> pushed_;     ///< Since the last ping.
  std::unordered_map<conversation_id, seq_t> on_its_way_; ///< Before it.
};

} // namespace parley::core
