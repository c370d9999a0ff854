#include "actors/core/room/members/room_watchers.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/timeline/member_events.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/codec.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/watchers.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

// -- who watches ------------------------------------------------------------------------------

void room_watchers::decide(const waiting_request& x, const wire::watch&) {
  auto& who = *x.from;
  if (room_.is_direct())
    return log_.refuse(x, refusals::needs_room());
  auto is_member = room_.members.current(who.user) != nullptr;
  if (auto wrong = is_member ? ec::none : room_.why_no_watcher(who); wrong != ec::none)
    return log_.refuse(x, wrong);
  extend(thread_address(who.session), !is_member);
  if (follow_rules())
    send({});
  auto first = is_member ? 0 : std::max(room_.view_of(who).joined, room_.first());
  if (!is_member && who.watching_since != 0)
    follow_earlier_senders(first);
  log_.answer(x, wire::watching{room_.id, room_.head, first, is_member, viewers(),
                                static_cast<uint32_t>(room_.members.size()),
                                names_in(permissions, room_.can(who)), version_});
}

/// A lease never shortens another, because it may be older than the last `watch` of its thread.
void room_watchers::extend(session_id thread, bool streams) {
  if (threads_.empty()) {
    room_.members.track_changes();
    drop_queue();
    version_ = 0; // Changes may have been missed since the last lease ended.
  }
  auto& x = threads_[thread];
  x.until = room_.now.steady + limits::watch_lease_for;
  if (streams)
    x.streams_until = x.until;
}

/// Leases also cause the room's heartbeat, which reveals a lost tail and a new life of the room.
void room_watchers::renew(const watch_lease& x) {
  if (x.viewers == 0 && !threads_.contains(x.thread))
    return;
  auto is_unknown = !threads_.contains(x.thread);
  extend(x.thread, x.streams);
  threads_[x.thread].viewers = x.viewers;
  send_outdated_profiles();
  if (!follow_rules() && !is_unknown && room_.now.steady < next_count_at_)
    return;
  next_count_at_ = room_.now.steady + limits::viewer_count_every;
  watch_news news;
  if (auto count = viewers(); std::exchange(room_.viewers, count) != count)
    news.viewers = wire::encode_answer(0, wire::viewers{room_.id, count});
  send(std::move(news));
}

uint32_t room_watchers::viewers() const noexcept {
  uint32_t result = 0;
  for (auto& [thread, x] : threads_)
    result += x.until > room_.now.steady ? x.viewers : 0;
  return result;
}

/// Returns true if the version has changed. It starts at the time, so that no two lives share one.
bool room_watchers::follow_rules() {
  auto& row = room_.conversation;
  rules now{room_.is_watchable(),
            row && row->quiet,
            !row || row->dissolved,
            room_.tenant_policy.why_closed() != ec::none,
            room_.settings && row && !row->type.empty() ? room_.settings->rights.version : 0,
            row ? row->type : std::string{}};
  if (now == rules_ && version_ != 0)
    return false;
  rules_ = std::move(now);
  version_ = std::max(version_ + 1, static_cast<uint64_t>(room_.now.wall));
  return true;
}

// -- what they get ----------------------------------------------------------------------------

void room_watchers::publish(const std::map<user_id, bool>& changed_members) {
  watch_news news;
  wire::member_changes delta{.conversation = room_.id,
                             .total = static_cast<uint32_t>(room_.members.size())};
  for (auto [user, is_listed] : changed_members) {
    news.recheck.push_back(user);
    if (auto x = room_.members.current(user); is_listed && x != nullptr)
      delta.members.push_back({.user = user,
                               .name = x->name,
                               .owner = x->owner,
                               .role = x->role(),
                               .app_role = x->app_role,
                               .outsider = x->outsider});
    else if (is_listed)
      delta.left.push_back(user);
  }
  if (!delta.members.empty() || !delta.left.empty())
    news.members = wire::encode_answer(0, std::move(delta));
  send(std::move(news));
}

void room_watchers::publish(const std::vector<stored_message>& records) {
  auto streams = [this](auto& x) { return x.second.streams_until > room_.now.steady; };
  if (!room_.is_watchable() || std::ranges::none_of(threads_, streams))
    return drop_queue();
  for (auto& x : records) {
    auto stored = wire::decode_server(x.bytes);
    auto& body = std::get<wire::message>(stored->body).body;
    if (auto event = std::get_if<wire::event>(&body); event != nullptr && is_about_members(*event))
      continue;
    auto change = std::get_if<wire::revision>(&body);
    auto is_edit = change != nullptr && change->kind == wire::revision_kind::edit;
    queue_.push_back({x, is_edit ? change->target : 0});
    queued_bytes_ += x.bytes.size_bytes();
  }
  for (; queued_bytes_ > limits::watch_queue_bytes && queue_.size() > 1; queue_.pop_front()) {
    queued_bytes_ -= queue_.front().what.bytes.size_bytes();
    sent_upto_ = queue_.front().what.seq;
  }
}

void room_watchers::drop_queue() {
  queue_.clear();
  queued_bytes_ = 0;
  sent_upto_ = room_.committed_head;
}

void room_watchers::go_on() {
  std::erase_if(threads_, [this](auto& x) {
    auto has_expired = x.second.until <= room_.now.steady;
    version_ += has_expired && x.second.viewers != 0; // Its watchers may miss a ban from now on.
    return has_expired;
  });
  if (threads_.empty()) {
    room_.viewers = 0;
    return drop_queue();
  }
  if (follow_rules())
    send({});
  if (room_.now.steady >= deadline())
    read_senders();
}

void room_watchers::read_senders() {
  std::set<user_id> senders;
  for (auto& x : queue_)
    senders.insert(x.what.sender);
  is_reading_ = true;
  profiles_.read({senders.begin(), senders.end()}, [this, upto = queue_.back().what.seq] {
    is_reading_ = false;
    next_batch_at_ = room_.now.steady
                     + std::min<std::chrono::microseconds>(
                       viewers() * limits::watch_batch_per_viewer, limits::watch_batch_longest);
    follow_rules();
    send_batches(upto);
  });
}

void room_watchers::send_batches(seq_t upto) {
  while (!queue_.empty() && queue_.front().what.seq <= upto) {
    watch_news news;
    wire::watched batch{room_.id};
    std::set<user_id> senders;
    size_t bytes = 0;
    auto end = queue_.begin();
    for (; end != queue_.end() && end->what.seq <= upto && bytes < limits::page_bytes; ++end) {
      batch.records.push_back(end->what.bytes.bytes());
      bytes += end->what.bytes.size_bytes();
      if (senders.insert(end->what.sender).second) {
        profiles_.add_profile(end->what.sender, batch.people);
        room_.watched_senders.add(end->what.sender);
      }
      if (end->edits != 0 && (news.first_edited == 0 || end->edits < news.first_edited))
        news.first_edited = end->edits;
      news.upto = end->what.seq;
    }
    news.records = wire::encode_answer(0, std::move(batch));
    queue_.erase(queue_.begin(), end);
    queued_bytes_ -= bytes;
    send(std::move(news));
  }
}

/// A renewed watch may still show messages that it got from the previous leader.
void room_watchers::follow_earlier_senders(seq_t first) {
  auto from = std::max(first, room_.head - std::min<seq_t>(room_.head, limits::page_rows) + 1);
  if (from < followed_from_ && from <= room_.head)
    follow_senders(from, std::min(room_.head, std::exchange(followed_from_, from) - 1));
}

void room_watchers::follow_senders(seq_t from, seq_t upto) {
  query records{keys::messages(room_.id, from, upto), limits::page_rows, limits::page_bytes};
  reads_.look_up({records}, [this, upto](const rows& found) {
    auto last = upto;
    for (auto& x : found.results[0]) {
      last = keys::seq_at_end(x.key.bytes());
      if (auto message = written(x.value))
        room_.watched_senders.add(message->sender);
    }
    if (last < upto)
      follow_senders(last + 1, upto);
  });
}

void room_watchers::take(const changed_profiles& x) {
  room_.watched_senders.mark_outdated(x);
  send_outdated_profiles();
}

void room_watchers::send_outdated_profiles() {
  auto users = room_.watched_senders.take_outdated();
  for (auto part : parts_of(users, limits::profiles_per_push)) {
    std::vector some(part.begin(), part.end());
    profiles_.refresh(some, [this, some] { send_profiles(some); });
  }
}

/// A profile whose shard did not answer stays outdated, and the next lease tries again.
void room_watchers::send_profiles(const std::vector<user_id>& users) {
  wire::profiles page;
  for (auto user : users)
    if (auto x = profiles_.find(user); x == nullptr || x->is_unreadable)
      room_.watched_senders.mark_outdated(user);
    else if (x->name.empty())
      page.closed.push_back(user);
    else
      profiles_.add_profile(user, page.people);
  if (!page.people.empty() || !page.closed.empty())
    send({.people = wire::encode_answer(0, std::move(page))});
}

/// The threads of one node are adjacent in the map.
void room_watchers::send(watch_news news) {
  news.conversation = room_.id;
  news.version = version_;
  news.after = sent_upto_;
  news.upto = sent_upto_ = std::max(sent_upto_, news.upto);
  auto shared = std::make_shared<const watch_news>(std::move(news));
  std::optional<node_id> last;
  for (auto& [thread, x] : threads_) {
    auto is_wanted = shared->records.empty() || x.streams_until > room_.now.steady;
    if (is_wanted && std::exchange(last, node_of(thread)) != node_of(thread))
      room_.out->parcels.push_back({.to = thread, .frames{}, .login{}, .watched = shared});
  }
}

} // namespace parley::core
