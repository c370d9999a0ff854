#include "actors/core/jobs/orders.hpp"

#include "actors/core/base/page.hpp"
#include "schema/identity.hpp"
#include "schema/keys.hpp"

#include <algorithm>

namespace parley::core {

record::wipe all_words_of(user_id user, time_us since) {
  return {.by = std::string{service_name},
          .users = {user},
          .since = since,
          .until = wire::for_ever,
          .all_words = true};
}

record::wipe all_traces_of(user_id user) {
  auto result = all_words_of(user, 0);
  result.forget = true;
  return result;
}

std::vector<record::outbox> wipes_in(const std::vector<conversation_id>& all,
                                     const record::wipe& what) {
  std::vector<record::outbox> rows;
  for (auto some : parts_of(all, limits::page_rows)) {
    auto& row = rows.emplace_back();
    row.wipe = what;
    row.wiped.assign(some.begin(), some.end());
  }
  return rows;
}

record::outbox order_for(user_id to, record::job_order::verb what, std::string_view tenant) {
  record::outbox result;
  result.order = {what, std::string{tenant}};
  result.ordered = {to};
  return result;
}

std::vector<user_id> all_shard_keepers() {
  std::vector<user_id> result;
  result.reserve(shard_count);
  for (uint8_t i = 0; i < shard_count; ++i)
    result.push_back(nobody_in({i}));
  return result;
}

bool is_reminder(const record::outbox& x) {
  using enum record::job_order::verb;
  auto what = x.order.what;
  return x.closing || what == go_on || what == delete_conversation || what == erase_account
         || what == erase_conversation;
}

/// Also a greeting that is still on its way: it may be one that was erased. And a case's name for a
/// file, without which a purge would delete the evidence.
bool is_erasure(const record::outbox& x) {
  auto decides_on_file = [](const record::named_file& y) {
    return !y.named || (y.seq & keys::outbox_of_files) != 0;
  };
  auto greets = [](const auto& y) { return !y.what.greeting.empty(); };
  return x.wipe.by == service_name || x.closing || x.erases
         || x.order.what == record::job_order::verb::delete_conversation
         || std::ranges::any_of(x.namings, decides_on_file)
         || std::ranges::any_of(x.contacts, greets);
}

/// A row that names nobody, such as that of an erased title, may be about anybody. Its addressees
/// are inboxes and keepers, which confirm it at once.
bool may_be_about(const record::outbox& x, user_id user) {
  if (x.closing || x.keeper)
    return x.closing == user || x.keeper == user;
  if (!x.wipe.users.empty() || !x.wipe.seqs.empty())
    return std::ranges::count(x.wipe.users, user) != 0;
  return x.order.what != record::job_order::verb::delete_conversation;
}

} // namespace parley::core
