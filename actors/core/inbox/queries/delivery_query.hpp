#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"
#include "actors/core/inbox/push/pushes.hpp"

#include <functional>
#include <optional>

namespace parley::core {

/// Tells how far a message has come on its way to the user of an inbox. It reads the rows that a
/// review of push notifications reads, writes nothing, and wakes no room. A query copies this
/// object, which may therefore be a temporary.
class delivery_query {
public:
  delivery_query(inbox_state& state, inbox_io& io, presence& people, pushes& alerts)
      : state_(state), io_(io), people_(people), pushes_(alerts) {
    // nop
  }

  void decide(const waiting_request& x, const wire::ask_delivery& body) const;
  void execute(uint64_t ticket, const explain_delivery& x) const;

private:
  using taker = std::function<void(ec, const wire::delivery_report&)>;

  /// With a tenant, conversations of others do not exist.
  void run(explain_delivery which, std::optional<std::string> tenant, taker then) const;

  wire::delivery_report report(const conversation_excerpt& seen, seq_t seq) const;
  std::optional<wire::delivery_step> why_not_for_user(const conversation_excerpt& seen,
                                                      const wire::message& x) const;
  wire::delivery_step delivered(const conversation_excerpt& seen, const wire::message& x) const;
  wire::delivery_step read(const conversation_excerpt& seen, const wire::message& x) const;

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  pushes& pushes_;
};

} // namespace parley::core
