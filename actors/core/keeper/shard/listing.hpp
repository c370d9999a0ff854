#pragma once

#include "actors/core/timeline/catalog_page.hpp"
#include "actors/core/timeline/spread_page.hpp"
#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// Lists accounts, rooms, tenants and cases. Of what belongs to no tenant, the keeper
/// reads the catalog of its shard, and says where the next one begins. A tenant has an index in all
/// shards.
class listing {
public:
  listing(writer_state& state, writer_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::list_accounts& body);
  void decide(const waiting_request& x, const wire::list_rooms& body);
  void decide(const waiting_request& x, const wire::list_chats& body);
  void decide(const waiting_request& x, const wire::list_tenants& body);
  void execute(uint64_t ticket, const list_cases& x);

private:
  /// Gets rows of accounts or conversations, and the id behind which the next page begins.
  using page_taker = std::function<void(const std::vector<row>&, user_id next)>;

  void read_catalog(catalog_page page, const page_taker& then);
  void read_page(const waiting_request& x, keys::entry_kind kind, user_id after, size_t most,
                 const page_taker& then);
  void list_conversations(const waiting_request& x, const wire::list_rooms& body, bool direct);

  writer_state& state_;
  writer_io& io_;
};

} // namespace parley::core
