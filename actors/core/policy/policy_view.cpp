#include "actors/core/policy/policy_view.hpp"

#include "schema/keys.hpp"
#include "schema/limits/policy.hpp"

namespace parley::core {

bool policy_view::renew(std::string_view name, user_id owner, policy_board* board, const time& now,
                        const reader& read) {
  if (reading_)
    return false;
  if (std::exchange(name_, name) != name)
    known_.reset();
  if (name.empty())
    return true;
  if (board != nullptr) {
    changes_ = board->changes();
    auto shared = board->find(owner);
    if (shared)
      known_ = shared;
    if (shared && now < shared->read_at + limits::policy_fresh_for) {
      until_ = shared->read_at + limits::policy_fresh_for;
      return true;
    }
  }
  reading_ = true;
  until_ = {};
  read({query::of_row(keys::tenant(owner)), query::of_row(keys::words_version(owner)),
        query::of_row(keys::tenant_tombstone(owner))},
       [this, owner, board, &now, read](const std::vector<std::vector<row>>* found) {
         if (found == nullptr)
           return give_up(now);
         policy next;
         next.has_tombstone = !(*found)[2].empty();
         for (auto& x : (*found)[0])
           if (auto tenant = record::decode<record::tenant>(x.value.bytes())) {
             next.state = tenant->state;
             next.quotas = tenant->quotas;
           }
         for (auto& x : (*found)[1])
           if (auto version = record::decode<record::counter>(x.value.bytes()))
             next.words_version = version->value;
         read_words(std::move(next), owner, board, now, read);
       });
  return false;
}

/// Another view may have read the same words meanwhile.
void policy_view::read_words(policy next, user_id owner, policy_board* board, const time& now,
                             const reader& read) {
  for (auto& other : {known_, board != nullptr ? board->find(owner) : std::nullopt})
    if (other && other->words_version == next.words_version) {
      next.words = other->words;
      return learn(std::move(next), owner, board, now);
    }
  if (next.words_version == 0)
    return learn(std::move(next), owner, board, now);
  std::vector<query> lists;
  lists.reserve(wire::word_actions);
  for (uint8_t action = 0; action < wire::word_actions; ++action)
    lists.push_back(query::of_row(keys::words(owner, action)));
  read(std::move(lists),
       [this, next, owner, board, &now](const std::vector<std::vector<row>>* found) mutable {
         if (found == nullptr)
           return give_up(now);
         auto words = std::make_shared<word_filter>();
         for (uint8_t action = 0; action < wire::word_actions; ++action)
           for (auto& x : (*found)[action])
             if (auto list = record::decode<record::words>(x.value.bytes()))
               words->add(list->lines, static_cast<wire::word_action>(action));
         if (!words->empty())
           next.words = std::move(words);
         learn(std::move(next), owner, board, now);
       });
}

void policy_view::learn(policy x, user_id owner, policy_board* board, time now) {
  x.read_at = now;
  if (x.quotas.messages_per_minute != 0) {
    auto before = board != nullptr ? board->find(owner) : known_;
    auto is_same = before && before->quotas.messages_per_minute == x.quotas.messages_per_minute;
    x.messages = is_same ? before->messages : std::make_shared<rate_limit>();
  }
  if (board != nullptr) {
    // If rows have changed during the read, these may be the older ones. They serve only this view.
    if (std::exchange(changes_, board->changes()) != board->changes())
      x.read_at -= limits::policy_fresh_for;
    board->offer(owner, x);
  }
  known_ = std::move(x);
  until_ = now + limits::policy_fresh_for;
  reading_ = false;
}

void policy_view::give_up(time now) {
  until_ = now + time{limits::policy_fresh_for} / (known_ ? 1 : 10);
  reading_ = false;
}

policy_view::time policy_view::take_message(time now) const {
  auto count = known_->quotas.messages_per_minute;
  rate allowed{time{std::chrono::minutes{1}} / count, count};
  return known_->messages->take(allowed, now) ? time{} : allowed.every;
}

complaint policy_view::failure() const {
  if (!has_failed())
    return ec::none;
  return {ec::retry, "the settings of the tenant, the room type or the app cannot be read now"};
}

complaint policy_view::why_closed() const {
  if (state() == wire::tenant_state::suspended)
    return {ec::locked, "the tenant is suspended"};
  if (state() == wire::tenant_state::deleting)
    return {ec::locked, "the tenant is being deleted"};
  return ec::none;
}

} // namespace parley::core
