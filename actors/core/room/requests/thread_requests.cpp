#include "actors/core/room/requests/thread_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/size_limits.hpp"
#include "actors/core/room/timeline/thread_mentions.hpp"
#include "schema/codec.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

thread_requests::thread_requests(room_state& room, room_log& log, lookups& reads, threads& all,
                                 push_notes& notes)
    : room_(room), log_(log), reads_(reads), threads_(all), notes_(notes) {
  // nop
}

bool thread_requests::ready(const waiting_request& x, const wire::change_thread& body) {
  return threads_.know(body.root, {x.from->user});
}

void thread_requests::decide(const waiting_request& x, const wire::change_thread& body) {
  if (body.root == 0 && body.what == wire::thread_change::read)
    return read_all(x, body.read);
  change(x, body);
  threads_.forget_some();
}

void thread_requests::read_all(const waiting_request& x, seq_t upto) {
  auto found = room_.members.find(x.from->user);
  if (found == nullptr)
    return log_.refuse(x, ec::not_member);
  upto = std::min(upto, visible_end(*found, room_.committed_head));
  if (auto member = *found; member.threads_read < upto) {
    member.threads_read = upto;
    room_.members.put(x.from->user, member, log_.rows());
    notes_.on_hidden(x.from->user);
  }
  drop_thread_mentions(room_, log_, x.from->user, [upto](auto& y) { return y.seq <= upto; });
  log_.answer(x, wire::thread{.conversation = room_.id, .read = upto});
}

void thread_requests::change(const waiting_request& x, const wire::change_thread& body) {
  auto user = x.from->user;
  if (!room_.sees(*x.from, body.root))
    return log_.refuse(x, ec::unknown_message);
  auto before = threads_.follower(body.root, user);
  if (auto wrong = threads_.check_root(*x.from, body.root); wrong != ec::none && !before.following)
    return log_.refuse(x, wrong);
  auto now = before;
  auto end = visible_end(room_.view_of(*x.from), room_.committed_head);
  if (body.what == wire::thread_change::read)
    now.read = std::max(now.read, std::min(body.read, end));
  else
    now = {body.following && !now.following ? end : now.read, body.following, !body.following};
  threads_.put_follower(body.root, user, now);
  auto is_read = [&](auto& y) { return y.root == body.root && y.seq <= now.read; };
  auto had_mentions = drop_thread_mentions(room_, log_, user, is_read);
  if (had_mentions
      || (now != before
          && ((room_.type() != nullptr && room_.type()->threads_apart) || is_limited::push(room_))))
    notes_.on_hidden(user); // Devices may show a notification of a reply.
  wire::thread shown{room_.id, body.root, 0, 0, now.read, 0, now.following};
  count(x, {shown}, [this, x, is_news = now != before](std::vector<wire::thread> counted) {
    log_.answer(x, counted.front());
    if (is_news)
      log_.building().shows.push_back(
        {room_.id, {x.from->user}, show{wire::encode_answer(0, counted.front())}});
  });
}

void thread_requests::decide(const waiting_request& x, const wire::list_threads& body) {
  auto limit = std::min(rows_of_page(body.limit), limits::threads_per_page);
  query page{keys::followed(room_.id, x.from->user, body.before == 0 ? UINT64_MAX : body.before),
             limit};
  reads_.load_for(x, {page}, [this, x, limit](const rows& found) {
    std::vector<wire::thread> followed;
    seq_t root = 0;
    for (auto& row : found.results[0]) {
      root = ~keys::seq_at_end(row.key.bytes());
      auto own = record::decode<record::follower>(row.value.bytes());
      if (own && own->following && room_.sees(*x.from, root))
        followed.push_back({room_.id, root, 0, 0, own->read, 0, true});
    }
    auto next = found.results[0].size() == limit && room_.keeps(root) ? root : 0;
    count(x, std::move(followed), [this, x, next](std::vector<wire::thread> counted) {
      if (std::get<wire::list_threads>(x.what.body).unread)
        std::erase_if(counted, [](const wire::thread& one) { return one.unread == 0; });
      log_.answer(x, wire::threads_page{std::move(counted), next});
    });
  });
}

void thread_requests::count(const waiting_request& x, std::vector<wire::thread> some,
                            std::function<void(std::vector<wire::thread>)> then) {
  auto view = room_.view_of(*x.from);
  std::vector<query> queries;
  auto member = room_.members.find(x.from->user);
  for (auto& one : some) {
    one.read = std::max(one.read, member != nullptr ? member->threads_read : 0);
    queries.push_back(sees_all_from(view, one.root)
                        ? query::of_row(keys::revised(room_.id, one.root))
                        : replies_in_view(room_, view, one.root, 0));
    queries.push_back(replies_in_view(room_, view, one.root, one.read));
    queries.back().max_rows = limits::unread_replies_counted;
  }
  auto complete = [view, some = std::move(some),
                   then = std::move(then)](const rows& found) mutable {
    for (auto next = found.results.begin(); auto& one : some) {
      record::revised all;
      if (auto& first = *next++; !sees_all_from(view, one.root))
        count_replies(view, first, all);
      else if (!first.empty())
        all = record::decode<record::revised>(first[0].value.bytes()).value_or(all);
      record::revised unread;
      count_replies(view, *next++, unread);
      one.replies = all.replies;
      one.last = all.last_reply;
      one.unread = unread.replies;
    }
    then(std::move(some));
  };
  reads_.load_for(x, std::move(queries), std::move(complete));
}

} // namespace parley::core
