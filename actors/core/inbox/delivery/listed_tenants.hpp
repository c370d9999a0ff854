#pragma once

#include "actors/core/base/on_demand.hpp"
#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace parley::core {

/// The tenant of each room in the list of an unbound service. Such a service is a member of the
/// rooms that it created in all tenants, but each of its requests is in one tenant.
class listed_tenants {
public:
  listed_tenants(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  /// Calls `then` when no tenant is left to read. If a read fails, the request gets `retry`.
  void when_known(const waiting_request& x, const std::function<void()>& then);

  /// A room whose tenant is not known yet is hidden.
  bool is_visible(conversation_id id, const origin& to) const {
    if (!applies_to(to))
      return true;
    auto at = tenants_->find(id);
    return at != tenants_->end() && at->second == to.tenant;
  }

private:
  static bool applies_to(const origin& who) noexcept {
    return who.is_service() && !who.bound;
  }

  void load_batches(const waiting_request& x, std::vector<conversation_id> ids,
                    const std::function<void()>& then);

  inbox_state& state_;
  inbox_io& io_;
  /// A room without a row has no tenant.
  on_demand<std::map<conversation_id, std::optional<std::string>>> tenants_;
};

} // namespace parley::core
