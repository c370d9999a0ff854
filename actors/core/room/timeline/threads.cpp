#include "actors/core/room/timeline/threads.hpp"

#include "actors/core/room/timeline/thread_mentions.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/watchers.hpp"

namespace parley::core {

threads::threads(room_state& room, room_log& log, lookups& reads, subjects& known)
    : room_(room), log_(log), reads_(reads), subjects_(known) {
  // nop
}

/// Returns the replier and the mentioned users. The root's author is known only with the root.
std::set<user_id> threads::concerned_by(const origin& from, const wire::content& x) const {
  std::set<user_id> result{from.user};
  for (auto given : wire::mentioned_in(*x.extra))
    if (auto name = normalize_name(given); name && room_.members.find(user_of(*name)))
      result.insert(user_of(*name));
  return result;
}

bool threads::know(seq_t root, std::set<user_id> users) {
  if (!subjects_.know(root))
    return false;
  auto of = subjects_.find(root);
  if (of == nullptr)
    return true; // To be refused.
  users.insert(of->by);
  users.emplace(); // The list of followers.
  std::vector<user_id> missing;
  std::vector<query> queries;
  for (auto user : users)
    if (auto known = followers_.find({root, user}); known != followers_.end()) {
      known->second.last_used = room_.now.steady;
    } else {
      missing.push_back(user);
      queries.push_back(query::of_row(keys::follower(room_.id, user, root)));
    }
  if (missing.empty())
    return true;
  reads_.load(std::move(queries), [this, root, missing](const rows& found) {
    for (size_t i = 0; i < missing.size(); ++i) {
      record::follower stored;
      for (auto& row : found.results[i])
        stored = record::decode<record::follower>(row.value.bytes()).value_or(stored);
      followers_[{root, missing[i]}] = {stored, 0, room_.now.steady};
    }
  });
  return false;
}

/// A recalled message stays a root while it has replies. The answer tells nobody of unseen ones.
complaint threads::check_root(const origin& from, seq_t root) {
  auto of = subjects_.find(root);
  if (of == nullptr || !room_.may_refer_to(from, root))
    return ec::unknown_message;
  auto sees_replies = from.is_service() || sees_all_from(room_.view_of(from), root);
  if (of->is != subject::message && (of->now.replies == 0 || !sees_replies))
    return ec::unknown_message;
  if (of->thread != 0)
    return {ec::malformed, "a reply cannot start a thread of its own"};
  return ec::none;
}

complaint threads::check_reply(const origin& from, seq_t root) {
  if (auto wrong = check_root(from, root); wrong != ec::none)
    return wrong;
  if (subjects_.find(root)->now.replies < limits::replies_per_thread)
    return ec::none;
  return {ec::too_many,
          "a thread has at most " + std::to_string(limits::replies_per_thread) + " replies"};
}

void threads::add_reply(const origin& from, const wire::content& x) {
  auto root = x.thread();
  auto author = subjects_.find(root)->by;
  index_reply(root);
  auto users = concerned_by(from, x);
  users.insert(author);
  for (auto user : users) {
    auto member = room_.members.current(user);
    if (member == nullptr || member->block_of(from.user) != nullptr || room_.is_forgotten(user))
      continue;
    auto now = follower(root, user);
    if (!now.following && !now.unfollowed)
      now = {user == author ? now.read : std::max(now.read, room_.head), true};
    if (user == from.user)
      now.read = room_.head + 1;
    put_follower(root, user, now);
  }
  drop_thread_mentions(room_, log_, from.user, [root](auto& y) { return y.root == root; });
  if (room_.keeps_apart(x))
    move_thread_mentions(room_, log_, {root, room_.head + 1, from.user}, {}, users_mentioned_in(x));
}

void threads::index_reply(seq_t root) {
  auto& of = subjects_.find(root)->now;
  ++of.replies;
  of.last_reply = room_.head + 1;
  subjects_.write(root);
  log_.rows().put(keys::reply(room_.id, root, of.last_reply), record::encode(record::counter{1}));
}

record::follower threads::follower(seq_t root, user_id user) const {
  return followers_.at({root, user});
}

void threads::put_follower(seq_t root, user_id user, const record::follower& x) {
  if (user)
    list_follower(root, user, x.following);
  if (x == follower(root, user))
    return;
  log_.rows().put(keys::follower(room_.id, user, root), record::encode(x));
  followers_[{root, user}] = {x, log_.last(), room_.now.steady};
}

/// A follower of an earlier format is listed with the next reply that concerns that user.
void threads::list_follower(seq_t root, user_id user, bool following) {
  auto list = follower(root, {});
  auto at = std::ranges::lower_bound(list.all, user);
  auto is_listed = at != list.all.end() && *at == user;
  if (is_listed && !following)
    list.all.erase(at);
  else if (!is_listed && following && list.all.size() < limits::notified_followers)
    list.all.insert(at, user);
  if (room_.rules.format >= record::format_with_channels)
    put_follower(root, {}, list);
}

void threads::forget_some() {
  subjects_.forget_some();
  forget_oldest(followers_, limits::revised_in_memory, log_.durable());
}

std::vector<seq_t> seqs_of(const std::vector<row>& replies) {
  std::vector<seq_t> result;
  result.reserve(replies.size());
  for (auto& x : replies)
    result.push_back(keys::seq_at_end(x.key.bytes()));
  return result;
}

query replies_in_view(const room_state& room, const history_view& view, seq_t root, seq_t after) {
  return {keys::replies(room.id, root, after + 1, visible_end(view, room.head)),
          limits::replies_counted_in_view};
}

void count_replies(const history_view& view, const std::vector<row>& replies,
                   record::revised& out) {
  auto seen = seqs_of(replies);
  std::erase_if(seen, [&view](seq_t seq) { return !is_in_stay(view, seq); });
  out.replies = static_cast<uint32_t>(seen.size());
  out.last_reply = seen.empty() ? 0 : seen.back();
}

} // namespace parley::core
