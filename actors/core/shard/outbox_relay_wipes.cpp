#include "actors/core/shard/outbox_relay.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <memory>
#include <utility>

// Orders to wipe. Closing one account may order tens of thousands of conversations, so the relay
// holds limits::wipes_per_relay of them, and remembers where the rest begins in the outbox.

namespace parley::core {

namespace {

/// Rows of one read: some times as many as the largest orders that fit.
constexpr size_t outbox_page_rows = 32;

} // namespace

void outbox_relay::order_wipe(const delivery& x) {
  auto what = std::make_shared<const record::wipe>(x.row.wipe);
  for (auto who : x.missing) {
    wipe_order order{{x.row.conversation, x.row.version, who}, what};
    if (x.row.wiped.empty())
      out_->inboxes.push_back({who, std::move(order)});
    else
      out_->rooms.push_back({{who.high, who.low}, std::move(order)});
  }
}

/// A ban or a single erased message does not wait for the closing of an account.
bool outbox_relay::has_space_for(const record::outbox& wipe) const noexcept {
  return wiping_ < (wipe.wiped.size() == 1 ? 2 : 1) * limits::wipes_per_relay;
}

void outbox_relay::leave_on_disk(const key& at) {
  wipes_from_ = std::min(wipes_from_.value_or(at), at);
}

void outbox_relay::read_wipes() {
  read_wipes_at_ = never;
  if (!wipes_from_ || reading_wipes_ || wiping_ >= limits::wipes_per_relay)
    return;
  reading_wipes_ = true;
  key_range unread{*std::exchange(wipes_from_, std::nullopt), keys::outbox(shard_).to};
  load_rows({unread, outbox_page_rows},
            [this, unread](const rows& found) { take_up_wipes(unread, found); });
}

void outbox_relay::take_up_wipes(const key_range& unread, const rows& found) {
  reading_wipes_ = false;
  if (found.code != ec::none) {
    read_wipes_at_ = now_.steady + limits::outbox_repeat_after;
    return leave_on_disk(unread.from);
  }
  auto& page = found.results[0];
  for (auto& x : page)
    if (auto row = record::decode<record::outbox>(x.value.bytes());
        row && !row->wiped.empty() && !delivered_.contains({row->conversation, row->version}))
      on(outbox_added{*std::move(row), {}, 0});
  if (page.size() == outbox_page_rows)
    leave_on_disk(behind(page, unread).from);
  read_wipes();
}

} // namespace parley::core
