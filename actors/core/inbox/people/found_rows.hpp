#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/keys.hpp"
#include "schema/record.hpp"

#include <optional>
#include <utility>
#include <vector>

// Accounts and rooms that an inbox has read from other shards, and the pages that show them.

namespace parley::core {

template <class Id, class Row>
using found_rows = std::vector<std::pair<Id, Row>>;

/// Decodes the rows of queries for one row each. Their keys end with an id.
template <class Id, class Row>
found_rows<Id, Row>
decode_found(const rows& found,
             std::optional<Row> (*decode)(std::string_view) = record::decode<Row>) {
  found_rows<Id, Row> result;
  result.reserve(found.results.size());
  for (auto& one : found.results)
    for (auto& row : one)
      if (auto x = decode(row.value.bytes()))
        result.emplace_back(same_bits<Id>(keys::user_at_end(row.key.bytes())), *std::move(x));
  return result;
}

/// Omits closed accounts, and the profiles beyond limits::page_bytes.
wire::profiles page_of(const found_rows<user_id, record::account>& found, const origin& to,
                       bool with_data = false);

wire::rooms_page page_of(const found_rows<conversation_id, record::conversation>& found,
                         const origin& to);

} // namespace parley::core
