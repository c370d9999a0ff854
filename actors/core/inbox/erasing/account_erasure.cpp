#include "actors/core/inbox/erasing/account_erasure.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/limits/operators.hpp"

#include <utility>

namespace parley::core {

wire::erasure account_erasure::shown() const {
  auto& x = state_.account->erasure;
  return {x.finished != 0 ? wire::erasure_state::erased : wire::erasure_state::pending, x.requested,
          x.finished};
}

void account_erasure::decide(const waiting_request& x, const wire::erase_account&) {
  if (!state_.account)
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->role == record::role::service)
    return io_.refuse(
      x, forbidden("this is the account of a service", "an operator can close it with parleyctl"));
  auto& erasure = state_.account->erasure;
  if (erasure.requested != 0 && erasure.finished == 0)
    return io_.answer_from_memory(x, shown());
  erasure.requested = state_.now.wall;
  erasure.finished = 0; // A repeat purges what was still needed then, such as evidence.
  if (state_.is_open())
    closing_.close([this, &x](effect change) { begin(x, std::move(change)); });
  else
    begin(x, state_.account_row());
}

void account_erasure::decide(const waiting_request& x, const wire::get_erasure&) {
  if (!state_.account)
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->erasure.requested == 0)
    return io_.refuse(x, {ec::no_request, "nobody has asked to erase this user"});
  io_.answer_from_memory(x, shown());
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
  if (is_releasing_)
    return;
  auto is_purged = x.what.what == record::tenant_order::verb::account_purged && state_.account
                   && state_.account->erasure.finished == 0
                   && state_.account->erasure.requested != 0
                   && state_.account->erasure.step == x.what.number;
  if (!is_purged)
    return go_on(x.confirms);
  is_releasing_ = true;
  auto shard = shard_of(state_.id);
  find_files(x.confirms, {keys::kept_files(shard, 0).from, keys::kept_files(shard, UINT8_MAX).to},
             {});
}

/// An account that was deleted with its tenant has nothing to wait for.
void account_erasure::go_on(const outbox_confirmed& reminder) {
  auto now = state_.account ? state_.account->erasure : record::erasure{};
  io_.commit({}, [this, reminder, now] {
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
    auto& now = state_.account->erasure;
    ++now.step;
    now.files = std::move(hashes);
    if (is_last)
      now.finished = state_.now.wall;
    else
      state_.mark_for_purge(change);
    change.put(keys::account(state_.id), record::encode(*state_.account));
  };
  files_.release_at_once(files, note, [this, reminder] {
    is_releasing_ = false;
    go_on(reminder);
  });
}

} // namespace parley::core
