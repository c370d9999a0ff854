#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/identity.hpp"

namespace parley::core {

/// Returns true if mail for this id is for a keeper (core/keeper/keeper.hpp), and not for an inbox.
/// The id of a tenant's keeper is a hash like that of a user, so the event has to tell. A batch of
/// requests has one addressee, and the first request stands for all.
inline bool is_for_keeper(user_id to, const inbox_event& x) noexcept {
  if (to == nobody_in(shard_of(to)))
    return true;
  if (auto asked = std::get_if<requests>(&x))
    return !asked->items.empty()
           && wire::is_any<wire::put_tenant, wire::get_tenant, wire::delete_tenant, wire::put_words,
                           wire::ask_words, wire::get_usage, wire::put_quotas, wire::erase_tenant,
                           wire::get_tenant_deletion, wire::schedule_tenant_deletion,
                           wire::cancel_tenant_deletion>(asked->items.front().body);
  if (auto news = std::get_if<job_news>(&x)) {
    using enum record::job_order::verb;
    auto what = news->what.what;
    return what == announce || what == go_on || what == tenant_purged;
  }
  auto given = std::get_if<command>(&x);
  return given != nullptr
         && is_any<show_usage, suspend_tenant, repeat_tenant_erasure>(*given->what);
}

} // namespace parley::core
