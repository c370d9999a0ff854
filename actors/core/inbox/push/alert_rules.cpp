#include "actors/core/inbox/push/alert_rules.hpp"

#include "actors/core/inbox/list/mentions.hpp"
#include "actors/core/inbox/push/push_tokens.hpp"
#include "actors/core/policy/push_scope.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

namespace {

using record::alert_kind;

/// The places of the queries.
enum excerpt_part : uint8_t {
  of_head,
  of_room,
  of_user,
  of_recent,
  of_shown,
  of_ring,
  of_own,
  of_first,
  of_hidden,
  of_names,
  of_everybody,
  of_gone,
  of_uncounted,
  of_threads,
  of_members
};

std::optional<wire::message> message_in_row(const row& x) {
  auto stored = wire::decode_server(x.value);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  return message != nullptr ? std::optional{std::move(*message)} : std::nullopt;
}

std::map<seq_t, record::mention> mentions_in_rows(const std::vector<row>& found) {
  std::map<seq_t, record::mention> result;
  for (auto& x : found)
    if (auto mention = record::decode<record::mention>(x.value.bytes()))
      result[keys::seq_at_end(x.key.bytes())] = *mention;
  return result;
}

time_us after(time_us at, std::chrono::microseconds time) {
  return at + time.count();
}

} // namespace

// -- what is read -----------------------------------------------------------------------------

std::vector<query> conversation_excerpt::queries(conversation_id id, user_id user,
                                                 const record::mailbox& box,
                                                 const record::alerted& now,
                                                 const noted_messages& notes) {
  auto upto = std::max(notes.seq, now.highest);
  auto unread = std::min(box.read_seq, upto) + 1;
  auto recent = std::max(unread, upto - std::min(upto, limits::reviewed_messages - 1));
  std::vector<query> result{{.range = keys::messages(id, 0, UINT64_MAX), .last = true},
                            query::of_row(keys::conversation(id)),
                            query::of_row(keys::member(id, user)),
                            {keys::messages(id, recent, upto)},
                            {keys::messages(id, now.shown, now.shown)},
                            {keys::messages(id, notes.ring, notes.ring)},
                            {keys::messages(id, notes.own, notes.own)},
                            {keys::messages(id, notes.first, notes.first)},
                            {keys::hidden(id, user, unread, upto), limits::mentions_counted}};
  add_mention_queries(id, user, box.read_seq + 1, UINT64_MAX - 1, limits::mentions_counted, result);
  result.push_back(gone_behind(id, box.read_seq));
  result.push_back(uncounted_behind(id, user, box.read_seq));
  result.push_back({keys::followed(id, user, UINT64_MAX), limits::page_rows});
  if (now.uncounted && box.kind != wire::conversation_kind::direct)
    result.push_back({keys::members(id), limits::members_counted_for_push});
  return result;
}

conversation_excerpt::conversation_excerpt(const rows& found)
    : by_name(mentions_in_rows(found.results[of_names])),
      of_all(mentions_in_rows(found.results[of_everybody])),
      excluded{found.results[of_gone], found.results[of_uncounted]} {
  for (auto& x : found.results[of_head])
    head = message_in_row(x).value_or(head);
  for (auto& x : found.results[of_room])
    room = record::decode<record::conversation>(x.value.bytes());
  for (auto& x : found.results[of_user])
    member = record::decode<record::member>(x.value.bytes());
  first = room ? room->first : 0;
  if (member) {
    is_member = member->left == 0;
    read = member->truly.read;
    for (auto& x : found.results[of_threads])
      if (auto own = record::decode<record::follower>(x.value.bytes()); own && own->following)
        followed[~keys::seq_at_end(x.key.bytes())] = std::max(own->read, member->threads_read);
  }
  for (auto part : {of_recent, of_shown, of_ring, of_own, of_first})
    for (auto& x : found.results[part])
      if (auto message = message_in_row(x))
        messages.emplace(message->seq, *message);
  for (auto& x : found.results[of_hidden])
    hidden.insert(keys::seq_at_end(x.key.bytes()));
  if (found.results.size() > of_members)
    for (auto& x : found.results[of_members])
      if (auto one = record::decode<record::member>(x.value.bytes()))
        members += one->left == 0 ? 1 : 0;
}

const wire::message* conversation_excerpt::find(seq_t seq) const {
  auto at = messages.find(seq);
  return at == messages.end() ? nullptr : &at->second;
}

bool conversation_excerpt::is_crowded(const settings_ptr& settings) const {
  return pushes_only_mentions(
    members, room && settings ? find_named(settings->rights.room_types, room->type) : nullptr);
}

// -- the rules --------------------------------------------------------------------------------

alert_rules::alert_rules(const inbox_state& state, presence& people, const record::mailbox& box,
                         const conversation_excerpt& seen, bool crowded)
    : state_(state), people_(people), box_(box), seen_(seen), crowded_(crowded),
      mentions_(seen.by_name) {
  mentions_.insert(seen.of_all.begin(), seen.of_all.end());
  std::erase_if(mentions_, [&](auto& x) {
    auto by = x.second.by;
    return x.first <= box.read_seq || x.first < seen.first || by == state.id
           || seen.excluded.is_uncounted(x.first)
           || (by && !people.is_among(by, state.privacy().mention));
  });
}

bool alert_rules::counts_only_mentions() const {
  return crowded_ || box_.settings.notify == wire::notify_level::mentions;
}

uint64_t alert_rules::unread() const {
  auto& head = seen_.head;
  if (box_.left != 0 || seen_.first > head.seq)
    return 0;
  if (auto first = seen_.find(seen_.first); first != nullptr && first->seq > box_.read_seq + 1)
    return seen_.excluded.counted_from(*first, head.seq, head.ordinal);
  auto settled = box_.read_ordinal + seen_.excluded.count(box_.read_seq, head.seq);
  return head.ordinal - std::min(head.ordinal, settled);
}

/// Returns the rule by which no message of the conversation notifies, or an empty one.
alert_rule alert_rules::why_none() const {
  if (box_.left != 0)
    return {"left", "the user has left the conversation, or a block or a setting keeps it away"};
  if (box_.is_muted(state_.now.trusted()))
    return {"muted", "the user has muted the conversation"};
  if (seen_.head.ordinal < box_.settings.hidden_below)
    return {"hidden_conversation", "the user has hidden the conversation"};
  if (box_.settings.notify == wire::notify_level::none)
    return {"notify_none", "the user has set 'notify' to none"};
  return {};
}

/// A reply that stands only in its thread has no rows for its mentions.
bool alert_rules::mentions_user(const wire::message& x) const {
  if (!x.apart)
    return mentions_.contains(x.seq);
  auto is_user = [this](std::string_view name) {
    return normalize_name(name) == state_.account->name;
  };
  return std::ranges::any_of(std::get<wire::content>(x.body).extra->mentions, is_user)
         && people_.is_among(x.sender, state_.privacy().mention);
}

alert_rule alert_rules::why_not(const wire::message& x) const {
  auto content = std::get_if<wire::content>(&x.body);
  if (auto why = why_none(); !why.empty())
    return why;
  if (content == nullptr || x.seq < seen_.first)
    return {"no_content", "it is an event or a change, or the message is gone"};
  if (x.sender == state_.id)
    return {"own", "the user has written it"};
  if (!is_in_stay(box_, x.seq) || people_.has_blocked(x.sender))
    return {"blocked", "the user has blocked its sender, or was no member then"};
  if (seen_.hidden.contains(x.seq))
    return {"hidden", "the user has hidden it"};
  if (content->alert() == wire::alert::none)
    return {"silent", "its 'alert' is none"};
  if (after(x.time, limits::push_life) <= state_.now.trusted())
    return {"too_old", "it is older than a day"};
  if (auto thread = seen_.followed.find(content->thread());
      x.apart && (thread == seen_.followed.end() ? !mentions_user(x) : thread->second >= x.seq))
    return {"thread", "it stands only in a thread, which the user has read or does not follow"};
  if (!counts_only_mentions() || mentions_user(x))
    return {};
  if (auto thread = seen_.followed.find(content->thread());
      thread != seen_.followed.end() && thread->second < x.seq
      && box_.settings.notify == wire::notify_level::all)
    return {};
  if (crowded_)
    return {
      "large_room",
      "it has no mention that the user allows, and in so large a room only mentions and followed threads notify"};
  return {"notify_mentions",
          "it has no mention that the user allows, and the user has set 'notify' to mentions"};
}

uint32_t alert_rules::share() const {
  auto count =
    counts_only_mentions() ? std::min(mentions_.size(), limits::mentions_counted) : unread();
  return why_none().empty() ? static_cast<uint32_t>(std::min<uint64_t>(count, INT32_MAX)) : 0;
}

uint32_t alert_rules::thread_share() const {
  auto counts = [this](const record::thread_mention& x) {
    return x.root >= seen_.first && people_.is_among(x.by, state_.privacy().mention);
  };
  return seen_.member && why_none().empty()
           ? static_cast<uint32_t>(std::ranges::count_if(seen_.member->thread_mentions, counts))
           : 0;
}

/// Picks among the messages that are newly noted, and those that were shown. The others between
/// them came while the conversation was muted.
alert_rules::pick alert_rules::newest_unread(const record::alerted& x, seq_t noted) const {
  auto is_paused = !why_pushes_pause(state_).empty();
  auto is_candidate = [&](seq_t seq) {
    return seq > box_.read_seq
           && (is_paused ? seq == x.shown : seq <= x.highest || (seq > x.noted && seq <= noted));
  };
  seq_t newest = 0;
  for (auto& [seq, message] : seen_.messages)
    if (is_candidate(seq) && why_not(message).empty())
      newest = seq;
  for (auto& [seq, mention] : mentions_)
    if (is_candidate(seq) && seen_.find(seq) == nullptr && !mention.silent
        && !seen_.hidden.contains(seq))
      newest = std::max(newest, seq);
  if (newest == 0)
    return {};
  return {mentions_.contains(newest) ? alert_kind::mention : alert_kind::message, newest};
}

/// A call rings even if an open page has read it, until the user has read or written something
/// later.
alert_rules::pick alert_rules::choose(const record::alerted& x, const noted_messages& notes) const {
  if (!why_none().empty())
    return {};
  auto result = newest_unread(x, notes.seq);
  auto new_call = why_pushes_pause(state_).empty() ? notes.ring : 0;
  auto call = seen_.find(std::max(new_call, x.kind == alert_kind::ring ? x.shown : 0));
  if (call != nullptr && call->seq >= std::max({result.seq, x.highest, box_.read_seq})
      && why_not(*call).empty() && state_.now.trusted() < after(call->time, limits::ring_for))
    return {alert_kind::ring, call->seq};
  auto shown = seen_.find(x.shown);
  if (result.seq == 0 && shown != nullptr && x.shown > box_.read_seq
      && std::holds_alternative<wire::tombstone>(shown->body))
    return {alert_kind::deleted, x.shown};
  return result;
}

std::optional<record::need> alert_rules::review(record::alerted& x,
                                                const noted_messages& notes) const {
  auto now = state_.now.trusted();
  auto only_counts = std::exchange(x.uncounted, false);
  if (only_counts && seen_.head.time < x.changed)
    x.noted = seen_.head.seq;
  auto [kind, seq] = choose(x, notes);
  std::optional<record::need> result;
  if ((share() != x.share || thread_share() != x.thread_share)
      && (!only_counts || notes.seq > x.noted))
    result = record::need::badge;
  if (seq != x.shown || kind != x.kind)
    result = record::need::silent;
  auto is_new = seq > x.highest || (kind == alert_kind::ring && x.kind != alert_kind::ring);
  if (is_new
      && (kind != alert_kind::mention
          || now >= after(x.mention_sounded, limits::mention_sounds_every))) {
    result = record::need::sound;
    x.mention_sounded = kind == alert_kind::mention ? now : x.mention_sounded;
  }
  if (seq != x.shown)
    x.failure.clear();
  x.share = share();
  x.thread_share = thread_share();
  x.kind = kind;
  x.shown = seq;
  x.crowded = crowded_;
  x.changed = result ? now : x.changed;
  x.review_at = kind == alert_kind::ring ? after(seen_.find(seq)->time, limits::ring_for) : 0;
  auto is_all_read =
    seq == 0 && (unread() == 0 || (crowded_ && seen_.by_name.empty() && seen_.of_all.empty()));
  x.highest = std::max(x.highest, seq); // A withdrawal names it.
  x.noted = is_all_read ? 0 : std::max(x.noted, notes.seq);
  return result;
}

} // namespace parley::core
