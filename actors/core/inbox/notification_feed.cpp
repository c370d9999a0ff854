#include "actors/core/inbox/notification_feed.hpp"

#include "actors/core/inbox/list/mentions.hpp"
#include "actors/core/inbox/logins/known_devices.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

void notification_feed::on(const absence_note& x) {
  state_.use();
  auto confirm = [this, to = shard_of(x.conversation),
                  what = outbox_confirmed{x.conversation, x.version, state_.id}] {
    state_.out->tell_relay(to, what);
  };
  auto at = state_.list.find(x.conversation);
  if (at == state_.list.end() && state_.account && (!state_.is_open() || !state_.devices.empty()))
    return io_.commit({}, confirm);
  if (at == state_.list.end())
    return; // Is told of it soon, and of this again.
  auto& box = at->second.box;
  auto is_heard = keeps_ || (state_.settings && state_.settings->wants(event_type::user_away));
  auto is_person = state_.account && state_.account->role == record::role::person;
  auto wanted = is_heard && is_person && !state_.is_deactivated() && state_.devices.empty()
                && box.left == 0 && box.read_seq < x.what.seq
                && !box.is_muted(state_.now.trusted());
  auto sender = user_of(x.what.sender);
  auto may_mention = people_.is_among(sender, state_.privacy().mention);
  if (!wanted || people_.has_blocked(sender)
      || (x.what.users.front().only_mentioned && !may_mention))
    return io_.commit({}, confirm);
  std::vector<query> queries{gone_behind(x.conversation, box.read_seq),
                             uncounted_behind(x.conversation, state_.id, box.read_seq)};
  add_mention_queries(x.conversation, state_.id, box.read_seq + 1, x.what.seq,
                      limits::noticed_mentions, queries);
  io_.load(std::move(queries), [this, x, confirm](const rows& found) {
    auto mentions = std::span{found.results}.subspan(2);
    auto gone = excluded_messages{found.results[0], found.results[1]}.count(
      state_.list.at(x.conversation).box.read_seq, x.what.seq);
    write(x, count_welcome(mentions, limits::noticed_mentions, state_, people_), gone, confirm);
  });
}

void notification_feed::write(const absence_note& x, uint32_t mentions, uint64_t gone,
                              std::function<void()> then) {
  if (!state_.is_open() || state_.is_deactivated()) // It may have changed during the read.
    return io_.commit({}, std::move(then));
  auto& box = state_.list.at(x.conversation).box;
  auto unread = x.what.ordinal - std::min(x.what.ordinal, box.read_ordinal + gone);
  auto by_name = x.what.users.front().mentioned
                 && people_.is_among(user_of(x.what.sender), state_.privacy().mention);
  record::notification what{state_.account->name,
                            box.kind,
                            box.title,
                            x.what.sender,
                            x.what.seq,
                            unread,
                            std::max(mentions, uint32_t{by_name}),
                            by_name,
                            x.what.time,
                            state_.id,
                            x.conversation};
  effect change;
  if (keeps_)
    change.put(keys::notification(what.time, state_.id, x.conversation, what.seq),
               record::encode(what));
  if (state_.settings)
    tell_webhooks(what);
  io_.commit(std::move(change), std::move(then));
}

void notification_feed::tell_webhooks(const record::notification& x) {
  std::set<std::string_view> names;
  for (auto& device : state_.account->devices)
    if (!is_temporary(device.id))
      names.insert(known_devices::name_of(device.kind));
  facts kinds;
  for (auto name : names)
    kinds.emplace_back("kind", name);
  io_.tell_webhooks(event_type::user_away,
                    {{"conversation", in_hex(x.conversation)},
                     {"kind", x.kind == wire::conversation_kind::direct ? "direct" : "room"},
                     {"title", x.title},
                     {"sender", x.sender},
                     {"seq", x.seq},
                     {"time", fact::moment{x.time}},
                     {"unread", x.unread},
                     {"mentions", x.mentions},
                     {"mentioned", x.mentioned},
                     {"device-kinds", fact::list{names.size()}, std::move(kinds)}},
                    x.conversation);
}

void notification_feed::decide(const waiting_request& x, const wire::confirm_notices&) {
  io_.answer_from_memory(x, wire::done{});
}

} // namespace parley::core
