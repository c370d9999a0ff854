#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/wire.hpp"

#include <string>
#include <string_view>
#include <variant>

namespace parley::core {

/// Finds who decides the requests of one session. What they name has been checked.
class request_route {
public:
  /// The room of a conversation, or the inbox of a user.
  using decider = std::variant<conversation_id, user_id>;

  decider of(const origin& from, const wire::client_body& x);

  /// The same name means another chat from now on.
  void change_user() noexcept {
    last_peer_.clear();
  }

private:
  struct by_contents;

  conversation_id chat_with(const origin& from, std::string_view name);

  std::string last_peer_;     ///< Whom a message went to last, as the client writes the name ...
  conversation_id last_chat_; ///< ... and where it went.
};

/// The user whose inbox decides; empty if the request names none.
std::string_view named_user(const wire::client_body& x);

} // namespace parley::core
