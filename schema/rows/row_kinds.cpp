#include "schema/rows/row_kinds.hpp"

#include "schema/cluster_settings.hpp"
#include "schema/codec.hpp"
#include "schema/webhook.hpp"

#include <algorithm>

namespace parley::row_kinds {

namespace {

static_assert(std::ranges::adjacent_find(table, std::greater_equal{}, &row_kind::byte)
                == table.end(),
              "each kind needs a byte of its own, and the table is ordered by them");

static_assert(std::ranges::all_of(table,
                                  [](const row_kind& x) {
                                    return x.personal_data.empty()
                                           == (x.erasure == on_erase::nothing);
                                  }),
              "an erasure handles exactly the kinds that have personal data");

static_assert(std::ranges::all_of(table,
                                  [](const row_kind& x) {
                                    return x.erasure != on_erase::erase || x.owner == owner::user;
                                  }),
              "erase_rows() finds only rows whose keys begin with the user");

constexpr auto kinds_by_byte = [] {
  std::array<const row_kind*, UINT8_MAX + 1> result{};
  for (auto& x : table)
    result[static_cast<uint8_t>(x.byte)] = &x;
  return result;
}();

} // namespace

bool decodes_frame(std::string_view value) {
  return wire::decode_server(value).has_value();
}

bool decodes_client_ids(std::string_view value) {
  return !record::decode_client_ids(value).empty();
}

bool decodes_event(std::string_view value) {
  return decode_stored_event(value).has_value();
}

bool decodes_places(std::string_view value) {
  return decode_places(value).has_value();
}

bool decodes_settings(std::string_view value) {
  return decode_settings(value) != nullptr;
}

bool decodes_words(std::string_view value) {
  return decodes<record::words>(value) || decodes<record::counter>(value);
}

bool never_stored(std::string_view) {
  return false;
}

const row_kind* kind_of(std::string_view key) noexcept {
  return key.size() >= 2 && static_cast<uint8_t>(key[0]) < shard_count
           ? kinds_by_byte[static_cast<uint8_t>(key[1])]
           : nullptr;
}

} // namespace parley::row_kinds
