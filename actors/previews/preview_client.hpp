#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/telemetry/preview_meters.hpp"
#include "actors/core/webhooks/address_rules.hpp"

#include <functional>
#include <memory>

namespace parley {

/// Makes link previews in threads of its own, so that no actor waits for a site or parses a page.
/// It tries each link once, and loses those that it has when the node stops. Safe to share.
class preview_client {
public:
  /// Takes the request with which a conversation stores a preview. It must not block.
  using receiver = std::function<void(conversation_id, requests)>;

  /// `meters` and `then` are used until stop().
  preview_client(core::address_rules rules, std::string authorities, preview_meters& meters,
                 receiver then);
  ~preview_client();

  preview_client(const preview_client&) = delete;
  preview_client& operator=(const preview_client&) = delete;

  void take(preview_job x);

  /// Ends all transfers, and waits for that. Later jobs are ignored.
  void stop();

private:
  struct pool;

  std::shared_ptr<pool> pool_;
};

} // namespace parley
