#pragma once

#include "tools/client/client.hpp"

#include <set>
#include <string>

namespace parley::swarm {

/// Makes the requests of an app whose user sees each message at once (`--as-apps`). Their failures
/// are ignored: the next login or message repeats them.
class app_screen {
public:
  explicit app_screen(client::client& of) : client_(of) {
    // nop
  }

  /// After each login: brings the list up to date.
  void start();

  /// Opens the message's conversation if that is not open yet, and marks it as read.
  void show(const wire::message& x);

private:
  void take(const wire::conversations_page& page);

  client::client& client_;
  std::string cursor_;
  std::set<std::string> peers_; ///< Of the first page of the list.
  std::set<conversation_id> open_;
};

} // namespace parley::swarm
