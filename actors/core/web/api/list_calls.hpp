#pragma once

namespace parley::core {

class http_call;

// Lists whose pages over HTTP are not those of the wire.

/// `page` is "before" or "after" and a number, as the answer before said.
void read_messages(http_call& x);

/// Orders by `sort_time` unless the request says otherwise.
void list_own_conversations(http_call& x);

// One request reads the accounts or rooms of one shard. These ask until the page is full.
void list_all_accounts(http_call& x);
void list_all_rooms(http_call& x);

} // namespace parley::core
