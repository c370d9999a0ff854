#include "actors/core/room/requests/key_log_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/sealed.hpp"

#include <algorithm>
#include <deque>

namespace parley::core {

namespace {

uint64_t epoch_of(const row& entry) {
  return keys::seq_at_end(entry.key.bytes());
}

/// The event that lets a member out is the last of the stay, and a commit behind it is not theirs.
bool was_made_during_stay(const record::key_log_entry& x, const record::member& of) {
  auto stay = stay_at_or_after(of, x.head);
  return stay && stay->first <= x.head && stay->last != x.head;
}

std::string_view copy_for(user_id user, const record::key_log_entry& x) {
  auto at = std::ranges::find(x.copies, user, &record::history_copy::user);
  return at == x.copies.end() ? std::string_view{} : at->copy;
}

} // namespace

key_log_requests::key_log_requests(room_state& room, room_log& log, lookups& reads,
                                   inbox_checks& checks, send_requests& sends)
    : room_(room), log_(log), reads_(reads), checks_(checks), sends_(sends) {
  // nop
}

// -- commits --------------------------------------------------------------------------------

bool key_log_requests::ready(const waiting_request& x, const wire::commit_keys& body) {
  auto from = x.from->user;
  if (room_.is_sealed() || body.base != 0 || !room_.rules.sealing)
    return true;
  if (!room_.conversation)
    return sends_.know_addressee(*x.from, body.user);
  return !room_.is_direct() || checks_.know_user(room_.other_than(from), from);
}

void key_log_requests::decide(const waiting_request& x, const wire::commit_keys& body) {
  auto& known = room_.conversation;
  if (known && room_.participant(x.from->user) == nullptr)
    return log_.refuse(x, ec::not_member);
  if (known && known->dissolved)
    return log_.refuse(x, ec::dissolved);
  if (body.base != (known ? known->sealing.epoch : 0) || !room_.has_same_members_since(body.head)
      || (body.readers.empty()
          && body.disappearing != (known && room_.seals_disappearing(x.from->user))))
    return log_.refuse(x, ec::stale_keys);
  if (body.readers.empty() && room_.members.size() > limits::early_sealed_members
      && room_.members.size() <= room_.most_sealed_members())
    return log_.answer(x, wire::make_error(ec::unsupported, upgrade_for_large_rooms));
  if (room_.member_keys.failed && room_.members.size() <= room_.most_sealed_members())
    return log_.refuse(x, ec::retry, "the keys of the members cannot be read now");
  log_.flush(); // An entry may weigh enough for an append.
  if (room_.is_sealed()) {
    auto follows_early_commit = known->sealing.readers.empty() && !body.readers.empty();
    if (room_.has_stale_keys() || follows_early_commit || take_turn(x))
      append(x, body);
  } else if (!room_.rules.sealing) {
    log_.answer(x, wire::make_error(ec::unsupported, "sealing needs a node with --sealed"));
  } else if (!known) {
    seal_new_chat(x, body);
  } else if (room_.is_direct() ? may_seal_chat(x) : may_seal_room(x)) {
    seal(x, body);
  }
}

/// Both views wait, so the first message decides who sees the chat, as it does in a plain one.
void key_log_requests::seal_new_chat(const waiting_request& x, const wire::commit_keys& body) {
  auto to = sends_.admit_direct(x, body.user);
  if (!to)
    return;
  if (!checks_.of(to->first).has_keys)
    return log_.refuse(x, ec::no_keys, to->second);
  make_direct(room_, log_, *x.from, *to, waiting::both);
  seal(x, body);
}

void key_log_requests::seal(const waiting_request& x, const wire::commit_keys& body) {
  room_.conversation->shared_from = 0;
  append(x, body);
  if (room_.is_direct())
    relist_direct(room_, log_);
  else
    log_.put_outbox(news_for_all_lists(room_, log_, *x.from, {wire::event_kind::sealed, {}}));
}

/// Refuses the request if not. A service is no member of its chats, and has no keys.
bool key_log_requests::may_seal_chat(const waiting_request& x) {
  auto other = room_.other_than(x.from->user);
  auto code = room_.allows_writing(*x.from);
  if (code == ec::none
      && (room_.id != direct_conversation(x.from->user, other) || !checks_.of(other).has_keys))
    code = ec::no_keys;
  if (code != ec::none)
    log_.refuse(x, code);
  return code == ec::none;
}

/// Refuses the request if not.
bool key_log_requests::may_seal_room(const waiting_request& x) {
  auto& room = *room_.conversation;
  if (room_.is_live())
    log_.refuse(x, forbidden("a live room cannot be sealed", "use an ordinary room"));
  else if (room.managed && !room.sealable)
    log_.refuse(x, forbidden("the app has not made this room sealable",
                             "its backend must set 'sealable' first"));
  else if (!room.managed && !room_.has_rank_for(*x.from, permission::seal))
    log_.refuse(x, forbidden("only admins seal a room", "ask a member with the permission 'seal'"));
  else if (room_.members.size() > room_.most_sealed_members())
    refuse_too_many_to_seal(room_, log_, x);
  else
    return true;
  return false;
}

bool key_log_requests::take_turn(const waiting_request& x) {
  constexpr auto hour = std::chrono::microseconds{std::chrono::hours{1}}.count();
  auto now = room_.now.trusted();
  auto member = *room_.members.find(x.from->user);
  if (auto current = static_cast<uint32_t>(now / hour);
      std::exchange(member.commits_in, current) != current)
    member.commits = 0;
  if (member.commits++ >= limits::commits_per_hour) {
    log_.postpone(x, hour - now % hour,
                  "a member changes the keys of a conversation at most "
                    + std::to_string(limits::commits_per_hour) + " times an hour without writing");
    return false;
  }
  room_.members.put(x.from->user, member, log_.rows());
  return true;
}

/// The epoch is a time, so that a restored backup never uses one a second time.
void key_log_requests::append(const waiting_request& x, const wire::commit_keys& body) {
  auto& now = room_.conversation->sealing;
  record::key_log_entry entry{now.epoch, room_.head, x.from->user, std::string{body.commit},
                              std::string{body.welcome}};
  for (auto& y : body.copies)
    entry.copies.push_back({y.user, std::string{y.copy}});
  now.switched = false;
  now.epoch = std::max(now.epoch + 1, static_cast<uint64_t>(room_.now.wall));
  now.head = room_.head;
  now.member_keys = room_.member_keys.digest;
  now.readers = body.readers;
  now.lasting = !body.disappearing;
  now.oldest = now.oldest != 0 ? now.oldest : now.epoch;
  log_.rows().put(keys::key_log_entry(room_.id, now.epoch), record::encode(entry));
  log_.put_conversation();
  log_.answer(x, wire::done{});
  last_append_ = log_.last();
  trimmed_for_ = 1;
}

// -- reading --------------------------------------------------------------------------------

bool key_log_requests::ready(const waiting_request&, const wire::read_key_log&) const {
  return log_.is_durable(last_append_);
}

void key_log_requests::decide(const waiting_request& x, const wire::read_key_log& body) {
  if (auto wrong = room_.allows(*x.from, permission::see_members); wrong == ec::forbidden)
    return log_.refuse(x, wrong);
  auto& member = *room_.members.find(x.from->user);
  reading state{x, member, room_.conversation->sealing.epoch, visible_end(member, room_.head)};
  if (room_.participant(x.from->user) != nullptr) {
    state.stale = room_.has_stale_keys() || room_.has_epoch_of_other_kind(x.from->user);
    state.disappearing = room_.seals_disappearing(x.from->user);
    state.readers = room_.conversation->sealing.readers;
    if (room_.members.size() <= room_.most_sealed_members())
      for (auto& [user, other] : room_.members.members())
        if (room_.participant(user) != nullptr && !room_.is_forgotten(user))
          state.members.push_back(other.name);
  }
  read_after(body.after, std::move(state));
}

void key_log_requests::read_after(uint64_t after, reading x) {
  if (after >= x.epoch)
    return answer(std::move(x), {});
  auto only_copies = std::get<wire::read_key_log>(x.request.what.body).only_copies;
  query page{keys::key_log(room_.id, after, x.epoch), limits::page_rows,
             only_copies ? limits::copies_read_bytes : limits::page_bytes};
  reads_.load_for(x.request, {page}, [this, x](const rows& found) { answer(x, found.results[0]); });
}

/// Reads on if none of the entries is the member's, so that a page has at least one.
void key_log_requests::answer(reading x, const std::vector<row>& found) {
  auto only_copies = std::get<wire::read_key_log>(x.request.what.body).only_copies;
  auto is_past = !room_.is_direct() && x.member.left != 0;
  wire::key_log_page page{x.epoch, x.head, x.stale, views_of(x.members)};
  page.more = !found.empty() && epoch_of(found.back()) != x.epoch;
  page.disappearing = x.disappearing;
  page.readers = x.readers;
  std::deque<record::key_log_entry> shown;
  for (auto& row : found) {
    auto entry = record::decode<record::key_log_entry>(row.value.bytes());
    if (entry && is_past && entry->head >= x.member.left)
      page.more = false;
    if (!entry || (!room_.is_direct() && !was_made_during_stay(*entry, x.member)))
      continue;
    auto& y = shown.emplace_back(*std::move(entry));
    auto& out = page.entries.emplace_back(
      wire::key_log_entry{epoch_of(row), y.base, std::min(y.head, x.head), y.sender});
    out.copy = copy_for(x.request.from->user, y);
    if (!only_copies) {
      out.commit = y.commit;
      out.welcome = y.welcome;
    }
  }
  if (page.more && page.entries.empty())
    return read_after(epoch_of(found.back()), std::move(x));
  if (is_past)
    page.epoch = page.entries.empty() ? 0 : page.entries.back().epoch;
  log_.answer(x.request, std::move(page));
}

// -- retention ------------------------------------------------------------------------------

void key_log_requests::trim() {
  constexpr std::chrono::microseconds kept = limits::key_log_for;
  auto& now = room_.conversation->sealing;
  if (room_.first() <= trimmed_for_ || now.oldest == 0 || now.oldest == now.epoch || log_.is_busy()
      || room_.now.earliest() < static_cast<time_us>(now.oldest) + kept.count())
    return;
  trimmed_for_ = room_.first();
  reads_.look_up({{keys::key_log(room_.id, now.oldest - 1, now.epoch), 2}},
                 [this](const rows& found) { trim(found.results[0]); });
}

/// The messages of an epoch end where the next entry was written.
void key_log_requests::trim(const std::vector<row>& oldest) {
  auto& now = room_.conversation->sealing;
  if (oldest.size() != 2 || epoch_of(oldest[0]) != now.oldest)
    return;
  auto next = record::decode<record::key_log_entry>(oldest[1].value.bytes());
  if (!next || next->head >= room_.first())
    return;
  now.oldest = epoch_of(oldest[1]);
  trimmed_for_ = 1;
  log_.append_apart([this, &oldest] {
    log_.rows().erase(oldest[0].key);
    log_.put_conversation();
  });
}

} // namespace parley::core
