#include "actors/core/inbox/tenants/user_end.hpp"

#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/avatar.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

/// Push tokens, notices and dead letters have rows that do not begin with the user's id.
void user_end::begin(const tenant_news& order) {
  begun_ = true;
  state_.account->closed = state_.now.wall;
  state_.account->keys.clear();
  pushes_.release_tokens();
  record::outbox copies;
  copies.wipe = all_words_of(state_.id, 0);
  copies.wipe.forget = true;
  copies.wipe.until = state_.now.wall; // See erased_words::of_event.
  copies.holders = {nobody_in(shard_of(state_.id))};
  auto change = state_.account_row();
  auto tell = put_outbox(state_, {std::move(copies)}, change);
  io_.commit(std::move(change), [this, tell, confirms = order.confirms] {
    tell();
    erase_rows(confirms, keys::lesser_rows_of(state_.id));
  });
}

void user_end::erase_rows(const outbox_confirmed& confirms, const std::vector<key_range>& ranges) {
  if (ranges.empty())
    return erase_account(confirms);
  std::vector<query> pages;
  pages.reserve(ranges.size());
  for (auto& range : ranges)
    pages.push_back({range, limits::page_rows, limits::page_bytes});
  io_.load(std::move(pages), [this, confirms, ranges](const rows& found) {
    effect change;
    change.frees = true;
    std::vector<key_range> rest;
    for (size_t i = 0; i < ranges.size(); ++i) {
      for (auto& row : found.results[i])
        change.erase(row.key);
      if (!found.results[i].empty())
        rest.push_back(behind(found.results[i], ranges[i]));
    }
    io_.commit(std::move(change), [this, confirms, rest] { erase_rows(confirms, rest); });
  });
}

void user_end::erase_account(const outbox_confirmed& confirms) {
  auto& account = *state_.account;
  effect change;
  change.frees = true;
  state_.listed.follow(state_.id, record::account{}, state_.format, change);
  state_.cataloged.update(state_.id, {}, state_.format, change);
  if (auto picture = avatar_file(account.profile.avatar))
    change.erase(keys::kept_file(state_.id, picture->id()));
  if (pushes_.timer() != 0)
    change.erase(keys::timer(state_.id, pushes_.timer()));
  change.erase(keys::tenant_entry(tenant_owner(account.tenant), keys::entry_kind::user, state_.id));
  auto receipt = account.erasure;
  receipt.tenant = tenant_tag(account.tenant);
  if (state_.format >= record::format_with_lifecycle)
    change.put(keys::erasure_receipt(state_.id),
               receipt.requested != 0 ? record::encode(receipt) : frame{});
  change.erase(keys::account(state_.id));
  state_.mark_for_purge(change);
  io_.commit(std::move(change), [this, confirms] {
    state_.out->tell_relay(shard_of(confirms.conversation), confirms);
    done_ = true;
  });
}

} // namespace parley::core
