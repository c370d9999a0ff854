#include "actors/core/inbox/erasing/account_erasure.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/limits/operators.hpp"
#include "schema/tenants.hpp"

#include <utility>

namespace parley::core {

void account_erasure::when_known(std::function<void()> then) {
  if (state_.account || has_read_receipt_)
    return then();
  io_.load({query::of_row(keys::erasure_receipt(state_.id))},
           [this, then = std::move(then)](const rows& found) {
             if (!std::exchange(has_read_receipt_, true))
               for (auto& x : found.results[0])
                 receipt_ = record::decode<record::erasure>(x.value.bytes()).value_or(receipt_);
             then();
           });
}

record::erasure& account_erasure::progress() {
  return state_.account ? state_.account->erasure : receipt_;
}

bool account_erasure::is_pending() {
  return progress().requested != 0 && progress().finished == 0;
}

/// The inbox has already compared the tenant of an account.
bool account_erasure::exists_for(const origin& asker) const {
  return state_.account || (receipt_.requested != 0 && receipt_.tenant == tenant_tag(asker.tenant));
}

void account_erasure::put_progress(effect& to) {
  if (state_.account)
    to.put(keys::account(state_.id), record::encode(*state_.account));
  else
    to.put(keys::erasure_receipt(state_.id), record::encode(receipt_));
}

wire::erasure account_erasure::shown() {
  using enum wire::erasure_state;
  auto& x = progress();
  if (x.finished == 0)
    return {pending, x.requested};
  wire::erasure result{x.retained != 0 ? retained : erased, x.requested, x.finished};
  if ((x.retained & record::erasure::in_evidence) != 0)
    result.retained_by.emplace_back("evidence");
  if ((x.retained & record::erasure::in_events) != 0)
    result.retained_by.emplace_back("events");
  return result;
}

void account_erasure::decide(const waiting_request& x, const wire::erase_account&) {
  when_known([this, x] { request(x); });
}

void account_erasure::request(const waiting_request& x) {
  if (!exists_for(*x.from))
    return io_.refuse(x, ec::unknown_user);
  if (state_.account && state_.account->role == record::role::service)
    return io_.refuse(
      x, forbidden("this is the account of a service", "an operator can close it with parleyctl"));
  if (is_pending())
    return io_.answer_from_memory(x, shown());
  progress().requested = state_.now.wall;
  progress().finished = 0; // A repeat purges what was retained.
  if (state_.is_open())
    return closing_.close([this, &x](effect change) { begin(x, std::move(change)); });
  effect change;
  put_progress(change);
  begin(x, std::move(change));
}

void account_erasure::decide(const waiting_request& x, const wire::get_erasure&) {
  when_known([this, x] {
    if (!exists_for(*x.from))
      return io_.refuse(x, ec::unknown_user);
    if (progress().requested == 0)
      return io_.refuse(x, {ec::not_found, "nobody has asked to erase this user"});
    io_.answer_from_memory(x, shown());
  });
}

/// Any shard may once have had a copy of the user's name, so all are marked for the purge.
void account_erasure::begin(const waiting_request& x, effect change) {
  record::outbox copies;
  copies.wipe = all_words_of(state_.id, 0);
  copies.wipe.forget = true;
  for (uint8_t i = 0; i < shard_count; ++i)
    copies.holders.push_back(nobody_in({i}));
  record::outbox reminder;
  reminder.order.what = record::tenant_order::verb::erase_account;
  reminder.ordered = {state_.id};
  state_.mark_for_purge(change);
  auto tell = put_outbox(state_, {std::move(copies), std::move(reminder)}, change);
  io_.commit_for(x, std::move(change), [this, x, tell] {
    tell();
    io_.answer(x, shown());
    disconnect_(state_.devices_online(), ec::revoked);
  });
}

void account_erasure::take(const tenant_news& x) {
  when_known([this, x] {
    if (is_releasing_)
      return;
    if (x.what.what != record::tenant_order::verb::account_purged || !is_pending()
        || progress().step != x.what.number)
      return go_on(x.confirms);
    is_releasing_ = true;
    progress().retained = x.what.retained;
    auto shard = shard_of(state_.id);
    find_files(x.confirms, {keys::kept_files(shard, 0).from, keys::kept_files(shard, UINT8_MAX).to},
               {});
  });
}

void account_erasure::go_on(const outbox_confirmed& reminder) {
  io_.commit({}, [this, reminder, now = progress()] {
    if (now.requested == 0 || now.finished != 0)
      state_.out->tell_relay(shard_of(reminder.conversation), reminder);
    else
      state_.out->erasures.push_back({reminder, now.step, now.files});
  });
}

/// The rows of files are ordered by their hashes, so those of the whole shard are read.
void account_erasure::find_files(const outbox_confirmed& reminder, const key_range& rest,
                                 std::vector<file_id> found) {
  io_.load({{rest, limits::conversations_at_once}},
           [this, reminder, rest, files = std::move(found)](const rows& page) mutable {
             for (auto& x : page.results[0])
               if (keys::user_at_end(x.key.bytes()) == state_.id
                   && files.size() < limits::erased_files_per_step)
                 if (auto kept = record::decode<record::kept_file>(x.value.bytes());
                     kept && kept->names == 0)
                   files.push_back(kept->file.id());
             auto more = inbox_io::rest_of(rest, page.results[0]);
             if (more && files.size() < limits::erased_files_per_step)
               find_files(reminder, more->range, std::move(files));
             else
               release(reminder, files);
           });
}

void account_erasure::release(const outbox_confirmed& reminder, const std::vector<file_id>& files) {
  auto note = [this, is_last = files.empty()](std::vector<std::string> hashes, effect& change) {
    if (!is_pending()) // The tenant and the user were created again meanwhile.
      return;
    auto& now = progress();
    ++now.step;
    now.files = std::move(hashes);
    if (is_last)
      now.finished = state_.now.wall;
    else
      state_.mark_for_purge(change);
    put_progress(change);
  };
  files_.release_at_once(files, note, [this, reminder] {
    is_releasing_ = false;
    go_on(reminder);
  });
}

} // namespace parley::core
