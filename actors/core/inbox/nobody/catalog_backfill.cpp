#include "actors/core/inbox/nobody/catalog_backfill.hpp"

#include "schema/limits/requests.hpp"
#include "schema/rows/catalog.hpp"

#include <utility>

namespace parley::core {

void catalog_backfill::begin() {
  if (state_.format < record::format_with_catalog || state_.writes_fail
      || std::exchange(is_running_, true))
    return;
  auto shard = shard_of(state_.id);
  effect barrier; // Appends of the earlier format that are in flight get committed before it.
  barrier.erase(catalog::complete(shard));
  io_.commit(std::move(barrier), [this, shard] {
    index(keys::accounts(shard, {}),
          [this, shard] { index(keys::conversations(shard, {}), [this] { finish(); }); });
  });
}

void catalog_backfill::index(const key_range& range, std::function<void()> then) {
  io_.load({{range, limits::page_rows}}, [this, range, then = std::move(then)](const rows& found) {
    auto& page = found.results[0];
    if (page.empty())
      return then();
    effect change;
    for (auto& x : page)
      for (auto& entry : catalog::entries_of(x.key.bytes(), x.value.bytes()))
        change.put(entry, record::encode(record::counter{1}));
    auto go_on = [this, rest = behind(page, range), then] { index(rest, then); };
    if (change.empty())
      return go_on();
    io_.commit_in_background(std::move(change), go_on);
  });
}

void catalog_backfill::finish() {
  effect mark;
  mark.put(catalog::complete(shard_of(state_.id)), record::encode(record::counter{1}));
  io_.commit(std::move(mark), [this] { is_running_ = false; });
}

} // namespace parley::core
