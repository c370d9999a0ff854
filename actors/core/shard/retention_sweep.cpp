#include "actors/core/shard/retention_sweep.hpp"

#include "actors/core/timeline/catalog_page.hpp"
#include "actors/core/timeline/room_order.hpp"
#include "schema/codec.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/rows/catalog.hpp"

namespace parley::core {

retention_sweep::retention_sweep(shard_id shard)
    : shard_(shard), pager_(shard, query::of_row(catalog::complete(shard)).range,
                            limits::retention_sweep_every, first_token) {
  // nop
}

void retention_sweep::tick(moment now, actions& out) {
  if (pager_.tick(now, out))
    stage_ = stage::page;
}

std::vector<conversation_id> retention_sweep::answered(const rows& found,
                                                       const retention_rules& general,
                                                       uint16_t format, moment now, actions& out) {
  auto upgrading = format < record::format_with_safety;
  if (!pager_.awaits(found))
    return {};
  if (stage_ == stage::ends)
    return look_closer(found, general, now);
  std::vector<row> page;
  for (auto& one : found.results)
    page.insert(page.end(), one.begin(), one.end());
  if (stage_ == stage::named_rows)
    return look_at(page, general, upgrading, now, out);
  if (pager_.is_at_start()) {
    lacks_catalog_ = catalog_version(page) < catalog::version_in(format);
    begin_round(!page.empty(), general, now);
    tick(now, out);
    return {};
  }
  pager_.take(page);
  if (!reads_catalog_ || page.empty())
    return look_at(page, general, upgrading, now, out);
  read_named(page, now, out);
  return {};
}

void retention_sweep::begin_round(bool has_catalog, const retention_rules& general, moment now) {
  reads_catalog_ =
    has_catalog && general.seconds == 0 && general.messages == 0 && general.dissolved == 0;
  pager_.continue_with(reads_catalog_ ? catalog::due_entries(shard_, now.earliest())
                                      : keys::conversations(shard_, {}),
                       now);
}

void retention_sweep::read_named(const std::vector<row>& entries, moment now, actions& out) {
  std::vector<query> queries;
  queries.reserve(entries.size());
  for (auto& x : entries)
    queries.push_back(query::of_row(catalog::row_of(x.key)));
  stage_ = stage::named_rows;
  pager_.ask(std::move(queries), now, out);
}

/// A new reason to wake a room also belongs into catalog::entries.
std::vector<conversation_id> retention_sweep::look_at(const std::vector<row>& rows,
                                                      const retention_rules& general,
                                                      bool upgrading, moment now, actions& out) {
  stage_ = stage::ends;
  page_.clear();
  std::vector<conversation_id> over;
  std::vector<query> queries;
  for (auto& row : rows) {
    auto what = record::decode<record::conversation>(row.value.bytes());
    if (!what)
      continue;
    auto id = keys::conversation_at_end(row.key.bytes());
    auto keep = stricter(what->keep, general);
    auto made = what->created != 0;
    if ((made && is_over(oldest_of(*what), keep, now.earliest()))
        || is_due(what->due, now.earliest())
        || is_to_delete(*what, general.dissolved, now.earliest())
        || (what->active == 0 && has_labels(*what)) || has_old_greeting(what->pair, now.earliest())
        || (needs_backfill(*what) && !upgrading)) {
      over.push_back(id);
    } else if (made && (keep.messages != 0 || what->first > 1)) {
      queries.push_back({.range = keys::messages(id, 0, UINT64_MAX), .last = true});
      queries.push_back({keys::with_prefix(keys::reclaimed(id))});
      page_.push_back({id, *std::move(what)});
    }
  }
  if (queries.empty())
    pager_.turn(now);
  else
    pager_.ask(std::move(queries), now, out);
  return over;
}

/// At how far they go, and whether what is out of sight is off the disk.
std::vector<conversation_id>
retention_sweep::look_closer(const rows& found, const retention_rules& general, moment now) {
  std::vector<conversation_id> over;
  pager_.turn(now);
  for (size_t i = 0; i < page_.size() && 2 * i + 1 < found.results.size(); ++i) {
    auto& [id, what] = page_[i];
    auto& last = found.results[2 * i];
    auto stored = last.empty() ? std::nullopt : wire::decode_server(last.front().value);
    auto messages = stored ? std::get<wire::message>(stored->body).ordinal : 0;
    seq_t reclaimed = 1;
    for (auto& row : found.results[2 * i + 1])
      if (auto counter = record::decode<record::counter>(row.value.bytes()))
        reclaimed = counter->value;
    if (is_too_long(what, messages, stricter(what.keep, general)) || reclaimed < what.first)
      over.push_back(id);
  }
  page_.clear();
  return over;
}

} // namespace parley::core
