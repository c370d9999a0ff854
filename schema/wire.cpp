#include "schema/wire.hpp"

namespace parley {

template struct one_of<wire::message_body::variant>;
template struct one_of<wire::client_body::variant>;
template struct one_of<wire::server_body::variant>;

} // namespace parley

namespace parley::wire {

const login* login_in(const client_body& x) {
  if (auto quiet = std::get_if<quiet_login>(&x))
    return quiet;
  return std::get_if<login>(&x);
}

std::optional<conversation_id> conversation_of(const client_body& x) {
  return x.visit([](const auto& y) -> std::optional<conversation_id> {
    if constexpr (requires { y.room; })
      return y.room;
    else if constexpr (requires { y.conversation; })
      return y.conversation;
    else
      return std::nullopt;
  });
}

} // namespace parley::wire
