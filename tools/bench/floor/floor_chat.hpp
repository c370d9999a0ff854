#pragma once

#include "actors/core/net/frame_decoder.hpp"
#include "persistence/log/log_writer.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace parley::bench {

/// The work that no design of Parley can leave out: it reads Parley's frames, makes all messages of
/// a round durable with one sync, answers and pushes. It has no checks, rows, actors or resends,
/// and drops acknowledgements. Anybody may log in.
class floor_chat {
public:
  /// `log` outlives it.
  explicit floor_chat(log_writer& log) : log_(log) {
    // nop
  }

  void open(int socket);
  void close(int socket);
  void receive(int socket, std::string_view bytes);

  /// Syncs the messages of the round, and then writes to the sockets.
  status end_round();

  /// Returns true if a socket has not taken all of its output.
  bool has_output() const noexcept {
    return !unsent_.empty();
  }

private:
  struct connection {
    frame_decoder input{limits::frame_bytes};
    std::string output;
    uint64_t user = 0;
  };

  struct user {
    int socket = -1;
    seq_t head = 0;
    std::string waiting; ///< Messages that came while the user was offline.
  };

  void take(int, uint64_t, const auto&) {}
  void take(int socket, uint64_t request, const wire::hello& x);
  void take(int socket, uint64_t request, const wire::import_account& x);
  void take(int socket, uint64_t request, const wire::login& x);
  void take(int socket, uint64_t request, const wire::create_room& x);
  void take(int socket, uint64_t request, const wire::invite& x);
  void take(int socket, uint64_t request, const wire::send& x);

  connection& at(int socket);
  uint64_t number_of(std::string_view name);
  void write(int socket, std::string_view bytes);
  void answer(int socket, uint64_t request, wire::server_body body);

  log_writer& log_;
  effect round_;
  std::vector<connection> connections_; ///< By socket.
  std::vector<int> unsent_;             ///< The sockets that have output.
  std::unordered_map<std::string, uint64_t> numbers_;
  std::deque<user> users_{1}; ///< By number, from 1. Number 0 has the head of the room.
  std::vector<uint64_t> members_;
};

} // namespace parley::bench
