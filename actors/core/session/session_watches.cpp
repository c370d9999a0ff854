#include "actors/core/session/session_watches.hpp"

#include "actors/core/timeline/present.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/watchers.hpp"
#include "schema/rights.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// The numbers of the session's own requests have these upper 32 bits.
constexpr uint64_t renewal_mark = 0xfffffffe'00000000;

} // namespace

// -- the client's requests --------------------------------------------------------------------

session_watches::watch* session_watches::find(conversation_id room) {
  auto at = std::ranges::find(all_, room, &watch::room);
  return at == all_.end() ? nullptr : &*at;
}

bool session_watches::has_place_for(conversation_id room) const {
  return all_.size() < limits::watched_rooms || std::ranges::count(all_, room, &watch::room) != 0;
}

void session_watches::begin(conversation_id room, uint64_t request) {
  if (auto known = find(room)) {
    known->request = request;
    return;
  }
  all_.push_back({room, request});
  host_.set_watch(room, watch_mode::asking);
}

void session_watches::end(conversation_id room) {
  auto x = find(room);
  if (x == nullptr)
    return;
  host_.set_watch(room, watch_mode::none);
  all_.erase(all_.begin() + (x - all_.data()));
}

void session_watches::end_all() {
  for (auto& x : std::exchange(all_, {})) {
    host_.set_watch(x.room, watch_mode::none);
    if (x.who)
      x.who->end.leave();
  }
}

void session_watches::forget(uint64_t request) {
  if (auto at = std::ranges::find(all_, request, &watch::request); at != all_.end())
    end(at->room);
}

const origin_ptr& session_watches::origin_for(conversation_id room) {
  auto x = find(room);
  if (x == nullptr || x->mode != watch_mode::stream)
    return who_;
  if (!x->who || x->who->denied != who_->denied) {
    auto watcher = *who_;
    watcher.watching_since = x->since;
    x->who = std::make_shared<const origin>(std::move(watcher));
  }
  return x->who;
}

// -- asking again -----------------------------------------------------------------------------

bool session_watches::is_own(uint64_t request) noexcept {
  return request >> 32 == renewal_mark >> 32;
}

/// An open request of the client is left to the session, which refuses it if it is lost.
void session_watches::ask_again(watch& x) {
  x.is_doubted = true;
  if (x.request != 0 && !is_own(x.request))
    return;
  x.request = renewal_mark | ++renewals_;
  wire::watch body{x.room};
  auto bytes = wire::encode(wire::client_frame{x.request, body});
  to_rooms_.push_back({x.room, requests{origin_for(x.room), {{x.request, body, bytes}}}});
}

void session_watches::renew(const unsure& x) {
  for (auto& one : all_)
    if (x.concerns(shard_of(one.room)))
      ask_again(one);
}

void session_watches::tick() {
  for (auto& x : all_)
    if (x.is_doubted || (x.has_missed && !is_slow()))
      ask_again(x);
    else
      write_held(x);
  host_.flush();
}

void session_watches::take(const outgoing& answer) {
  auto at = std::ranges::find(all_, answer.request, &watch::request);
  if (at == all_.end())
    return;
  at->request = 0;
  auto is_renewal = is_own(answer.request);
  auto decoded = wire::decode_server(answer.bytes);
  if (auto accepted = std::get_if<wire::watching>(&decoded->body))
    return accept(*at, *accepted, is_renewal);
  auto refusal = std::get_if<wire::error>(&decoded->body);
  if (is_renewal && refusal != nullptr) {
    if (refusal->retryable) // The next tick asks again.
      return;
    write(wire::watch_ended{at->room, *refusal});
  }
  end(at->room);
}

/// A renewed stream goes on where it was, so that the next news shows a gap if there is one.
void session_watches::accept(watch& x, wire::watching answer, bool is_renewal) {
  auto mode = answer.member ? watch_mode::member : watch_mode::stream;
  if (!is_renewal || mode != x.mode)
    x.last = answer.head;
  if (x.since == 0)
    x.since = answer.head + 1;
  x.mode = mode;
  x.first = answer.first;
  x.version = answer.version;
  x.sees_members = (set_named(permissions, answer.can) & set_of(permission::see_members)) != 0;
  x.is_doubted = x.has_missed = false;
  host_.set_watch(x.room, mode);
  if (is_renewal) {
    answer.head = answer.member ? answer.head : x.last;
    write(std::move(answer));
  }
  if (mode == watch_mode::stream)
    write_held(x);
  else
    x.held.clear();
}

// -- news -------------------------------------------------------------------------------------

bool session_watches::is_slow() const {
  return host_.unread() > limits::live_queue_bytes;
}

/// A room answers a `watch` before it names the user in later news. So news that comes while a
/// request is open is older than its answer.
void session_watches::take(const watch_news_ptr& news) {
  auto x = find(news->conversation);
  if (x == nullptr)
    return;
  if (x->request == 0
      && (news->version != x->version || std::ranges::binary_search(news->recheck, who_->user)))
    ask_again(*x);
  auto waits = x->request != 0 || x->is_doubted || is_slow();
  auto streams = x->mode != watch_mode::member && (news->upto > x->last || !news->people.empty());
  if (streams && !waits && x->held.empty()) {
    write_news(*x, *news);
  } else if (streams) {
    if (!x->held.empty() && x->held.back()->records.empty() && x->held.back()->people.empty())
      x->held.pop_back();
    if (x->held.size() == limits::watch_batches_held)
      x->held.erase(x->held.begin());
    x->held.push_back(news);
    write_held(*x);
  }
  for (auto bytes : {x->sees_members ? news->members.bytes() : "", news->viewers.bytes()})
    if (!bytes.empty() && waits)
      x->has_missed = true;
    else if (!bytes.empty())
      host_.write(bytes);
}

void session_watches::write_held(watch& x) {
  if (x.held.empty() || x.request != 0 || x.is_doubted || is_slow())
    return;
  for (auto& news : std::exchange(x.held, {}))
    write_news(x, *news);
}

void session_watches::write_news(watch& x, const watch_news& news) {
  if (news.upto > x.last)
    write_records(x, news);
  if (!news.people.empty())
    host_.write(news.people.bytes());
}

/// All sessions write the same bytes, unless the batch began before the watch, or edits a message
/// that this watcher may not read.
void session_watches::write_records(watch& x, const watch_news& news) {
  auto last = std::exchange(x.last, news.upto);
  if (news.after > last)
    write(wire::watch_gap{x.room, last + 1, news.after});
  if (news.records.empty())
    return;
  if (news.after >= last && (news.first_edited == 0 || news.first_edited >= x.first))
    return host_.write(news.records.bytes());
  auto decoded = wire::decode_server(news.records);
  auto& batch = std::get<wire::watched>(decoded->body);
  std::vector<frame> shown;
  std::vector<user_id> senders;
  for (auto bytes : batch.records) {
    frame record{bytes};
    auto stored = wire::decode_server(record);
    if (auto& message = std::get<wire::message>(stored->body); message.seq > last) {
      senders.push_back(message.sender);
      shown.push_back(without_unseen_edit(record, history_view{x.first, 0}, x.first));
    }
  }
  batch.records.clear();
  for (auto& record : shown)
    batch.records.push_back(record.bytes());
  std::erase_if(batch.people,
                [&senders](auto& y) { return std::ranges::count(senders, y.user) == 0; });
  write(std::move(batch));
}

void session_watches::write(wire::server_body body) {
  host_.write(wire::encode(wire::server_frame{0, std::move(body)}).bytes());
}

} // namespace parley::core
