#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/net/tls.hpp"
#include "actors/io/admission_queue.hpp"
#include "actors/io/slow_output.hpp"
#include "actors/io/socket_batch.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace parley {

class loop_runner;
class scheduler;

/// CAF's loop over sockets, with connections of our own: of clients and between nodes, plain
/// TCP or TLS.
///
/// What a round of the loop flushes to a connection leaves at its end in one
/// send(2), or earlier if others were flushed since; only what the socket does not
/// take waits for it to be writable (CAF waits always, for four system calls and
/// another round). Connections that read `at_most` share one buffer and read once for
/// each event. With io_uring, one system call serves many connections (socket_batch.hpp).
///
/// Output of the slow lane gathers in its connections, and each round writes to a few of them. Any
/// other output takes it along, so the order of a connection's bytes never changes.
///
/// New connections and closed ones must not delay the established ones. When thousands come or go
/// at once, a few are admitted or ended in each millisecond, and fewer while others send. A TLS
/// handshake waits in the admission queue, too, and is skipped if its client has left.
///
/// Loaded by the composition root: config.load<caf::io::middleman, multiplexer>().
class multiplexer : public caf::io::network::default_multiplexer {
public:
  explicit multiplexer(caf::actor_system* system);
  ~multiplexer() override;

  using native_socket = caf::io::network::native_socket;

  /// From now on, who connects to `listening` must speak TLS with this certificate;
  /// connections that are there keep theirs. Any thread may call it, first before a
  /// broker takes the socket.
  void serve_tls(native_socket listening, std::shared_ptr<core::tls_context> certificate);

  /// What a connection between nodes begins with; null for plain text. Any thread may call it.
  using node_certificate = std::function<std::shared_ptr<core::tls_context>()>;

  /// From now on all connections are between nodes, those that come and those that new_scribe
  /// makes: the kernel ends them soon when the other side's host is silent. Call it first.
  void serve_nodes(node_certificate certificate);

  /// From now on the loop also runs the engine's actors, whose scheduler outlives the loop's
  /// thread. Any thread may call it, once.
  void run_actors_of(scheduler& engine);

  /// From now on the loop batches its reads and writes. Any thread may call it, once.
  void use_io_uring();

  /// Says whether the output that is flushed from now on is of the slow lane. Only the loop's
  /// thread calls it.
  void flush_slowly(bool yes) noexcept {
    flushes_slowly_ = yes;
  }

  void run() override;
  void exec_later(caf::resumable* job) override;
  caf::io::scribe_ptr new_scribe(native_socket fd) override;
  caf::io::doorman_ptr new_doorman(native_socket fd) override;

private:
  class connection;
  class entrance;
  class timer;

  bool has_work() const;
  bool may_block();
  void read_all();
  void admit_and_end_some();
  void admit(size_t most, std::chrono::steady_clock::time_point now);
  void record_slow_turn(std::chrono::nanoseconds began, std::chrono::nanoseconds ended) const;
  void write_what_was_flushed();
  void write_oldest();
  void write_slow_output();
  std::shared_ptr<core::tls_context> certificate_of(native_socket listening) const;
  void log_refused(const std::string& peer, const std::string& why);

  mutable std::mutex mutex_; ///< Of the certificates.
  std::map<native_socket, std::shared_ptr<core::tls_context>> certificates_; ///< By who listens.
  node_certificate between_nodes_;

  size_t refused_ = 0; ///< Not logged yet.
  std::chrono::steady_clock::time_point log_refused_at_{};

  std::unique_ptr<loop_runner> runner_; ///< None: the loop runs only brokers.
  size_t reads_ = 0;                    ///< In this round.
  bool posted_ = false;                 ///< A broker is ready for the next round.

  socket_batch sockets_;
  std::vector<caf::intrusive_ptr<connection>> readable_; ///< In this round.
  std::vector<socket_batch::transfer> incoming_;
  std::vector<socket_batch::transfer> outgoing_;
  std::vector<caf::intrusive_ptr<connection>> writers_; ///< One for each of `outgoing_`.

  bool flushes_slowly_ = false;
  slow_output<caf::intrusive_ptr<connection>> slow_output_;
  std::chrono::steady_clock::time_point turned_at_{}; ///< When the runner's last turn began.

  fifo<caf::intrusive_ptr<connection>> flushed_; ///< In this round.
  fifo<caf::intrusive_ptr<connection>> ended_;   ///< By the other side; nobody knows yet.
  admission_queue<caf::intrusive_ptr<connection>> came_;
  std::chrono::steady_clock::time_point yields_until_{}; ///< No admission in a busy round before.
  std::unique_ptr<timer> timer_;                         ///< For who came and who ended.
  std::chrono::steady_clock::time_point change_at_{};
  std::chrono::steady_clock::time_point quiet_at_{}; ///< Unless somebody speaks before.
  bool spoken_ = false;       ///< Somebody did who has been here for longer than a login.
  std::vector<char> arrived_; ///< The buffer for one batch of reads.
  std::vector<char> burst_;   ///< What was read, for its reader.
};

} // namespace parley
