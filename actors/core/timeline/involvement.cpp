#include "actors/core/timeline/involvement.hpp"

#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

std::vector<std::string_view> names_to_erase(const wire::message& x) {
  if (auto event = std::get_if<wire::event>(&x.body))
    return event->members;
  std::vector<std::string_view> result;
  if (auto content = wire::content_of(x); content != nullptr && content->extra) {
    auto& extra = *content->extra;
    result.assign(extra.mentions.begin(), extra.mentions.end());
    for (auto& span : extra.mention_spans)
      result.push_back(span.user);
    if (!extra.forwarded.empty())
      result.push_back(extra.forwarded);
  }
  return result;
}

namespace involvement {

namespace {

/// Nearby entries are read as one span, so a few are enough.
constexpr size_t entries_per_read = 64;

} // namespace

void put(conversation_id in, user_id user, seq_t entry, effect& rows) {
  rows.put(keys::involvement(in, user, entry), record::encode(record::counter{1}));
}

void put_named(const wire::message& x, effect& rows) {
  for (auto given : names_to_erase(x))
    if (auto name = normalize_name(given); name && *name != x.sender_name)
      put(x.conversation, user_of(*name), x.seq, rows);
}

query entries_from(conversation_id in, user_id user, seq_t from) {
  return {{keys::involvement(in, user, from), keys::involvement(in, user, UINT64_MAX)},
          entries_per_read};
}

/// The entry of a block follows those of its single records, and may lie behind a full page. So a
/// full page counts as having the entry of its last block.
std::optional<span> next_span(std::span<const std::vector<row>> entries, seq_t from) {
  std::vector<span> all;
  for (auto& page : entries)
    for (auto& x : page) {
      auto seq = keys::seq_at_end(x.key.bytes());
      if (page.size() == entries_per_read && &x == &page.back())
        seq = block_of(seq);
      auto first = seq == block_of(seq) ? seq + 1 - block_size : seq;
      all.push_back({std::max(first, from), seq});
    }
  if (all.empty())
    return std::nullopt;
  std::ranges::sort(all, {}, &span::first);
  auto result = all.front();
  for (auto& x : all)
    if (x.first < result.first + limits::page_rows)
      result.last = std::max(result.last, x.last);
  return result;
}

} // namespace involvement

} // namespace parley::core
