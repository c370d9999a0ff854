#include "schema/rows/derived_keys.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

namespace parley::ctl::rescue {

/// An older account may still have a token that another user's device has taken since. Its claim is
/// made again, and the token's shard drops the earlier of the two.
void mend_push_tokens(const mending& x) {
  std::set<token_id> held;
  x.rows.each<record::push_user>('Q', [&](const key& at, const record::push_user& user) {
    for (auto& device : user.devices)
      for (auto& token : device.tokens) {
        record::outbox order;
        order.conversation = owner_in<conversation_id>(at);
        order.claim = {id_of_token(token.address), owner_in<user_id>(at), device.id, token.since};
        held.insert(order.claim.token);
        auto owner = x.rows.get<record::token_claim>(keys::token_owner(order.claim.token));
        if (!owner || owner->user != order.claim.user || owner->device != device.id)
          x.rows.post(std::move(order));
      }
  });
  x.rows.each_value('O', [&](const key& at, const frame&) {
    if (!held.contains(owner_in<token_id>(at)))
      x.rows.erase(at);
  });
}

} // namespace parley::ctl::rescue
