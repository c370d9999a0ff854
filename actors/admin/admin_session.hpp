#pragma once

#include "actors/admin_endpoint.hpp"
#include "actors/core/net/frame_decoder.hpp"
#include "schema/admin.hpp"
#include "schema/limits/operators.hpp"

#include <caf/io/typed_broker.hpp>
#include <caf/stateful_actor.hpp>

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

namespace parley {

/// One connection at the admin endpoint: lets in who knows the key, and has an admin query answer
/// one request after the other.
///
///   bytes -> TLS -> frame decoder -> decode -> hello? key? -> admin query --frame--> bytes
///
/// Lifecycle: forked by the admin listener, runs in the I/O thread, dies with
/// its connection; nobody misses it. What it holds is bounded: input while it
/// waits by limits::admin_frame_bytes, output by limits::session_queue_bytes.
struct admin_session_state {
  static constexpr const char* name = "admin_session";

  explicit admin_session_state(admin_session_actor::broker_pointer self) : self(self) {
    // nop
  }

  void start(caf::io::connection_handle connection, admin_endpoint_ptr endpoint);
  void receive(const caf::io::new_data_msg& x);
  void answer(const frame& x);
  void stop_waiting();
  void look_after();
  void lost();

  admin_session_actor::broker_pointer self;

private:
  enum class phase { fresh, greeted, asking, refusing, deserted, closing };

  void work_through();
  void take(const admin::request& x, const frame& bytes);
  void greet(uint64_t number, const admin::hello& x);
  void reply(uint64_t number, admin::reply_body body);
  void write(const frame& bytes);
  void send(std::string_view plain);
  void end(uint64_t number, ec why, std::string_view text = {});
  void leave();

  caf::io::connection_handle connection_;
  admin_endpoint_ptr endpoint_;
  std::string peer_; ///< Where it comes from, for the log.
  phase phase_ = phase::fresh;
  std::string key_; ///< A named operator's key is checked for each request.
  admin::caller by_;
  std::unique_ptr<core::tls> tls_; ///< Null: plain text.
  frame_decoder input_{limits::admin_frame_bytes};
  std::shared_ptr<actors_count> counted_ = std::make_shared<actors_count>();
  std::chrono::microseconds heard_at_{};
  uint64_t number_ = 0; ///< Of the hello that is to be refused.
  status refusal_;      ///< Why it is refused.
};

/// Forked by the admin listener.
admin_session_actor::behavior_type
admin_session(broker_of<admin_session_actor, admin_session_state> self,
              caf::io::connection_handle connection, admin_endpoint_ptr endpoint);

} // namespace parley
