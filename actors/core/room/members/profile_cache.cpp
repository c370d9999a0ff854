#include "actors/core/room/members/profile_cache.hpp"

#include "schema/app_ids.hpp"
#include "schema/limits/watchers.hpp"
#include "schema/rows/public_account.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Nobody sees or types a derived name.
profile_cache::entry cached_profile_of(record::account x) {
  auto words = searchable_words(x.profile.display_name);
  if (!is_derived_name(x.name))
    words += searchable_words(x.name);
  return {.name = std::move(x.name),
          .profile = std::move(x.profile),
          .service = x.role == record::role::service,
          .words = std::move(words)};
}

} // namespace

std::string searchable_words(std::string_view text) {
  std::string result;
  for (auto& words : {plain_words(text), unspaced_endings(text)})
    for (auto& word : words)
      result.append(" ").append(word);
  return result;
}

const profile_cache::entry* profile_cache::find(user_id user) const {
  auto at = known_.find(user);
  auto is_fresh =
    at != known_.end() && room_.now.steady < at->second.read_at + limits::room_profiles_for;
  return is_fresh ? &at->second : nullptr;
}

void profile_cache::read(std::vector<user_id> users, std::function<void()> then) {
  std::erase_if(users, [this](user_id x) { return find(x) != nullptr; });
  if (users.empty())
    return then();
  load(std::move(users), std::move(then), false);
}

void profile_cache::refresh(std::vector<user_id> users, std::function<void()> then) {
  load(std::move(users), std::move(then), true);
}

void profile_cache::load(std::vector<user_id> users, std::function<void()> then, bool latest) {
  std::vector<query> queries;
  queries.reserve(users.size());
  for (auto user : users)
    queries.push_back(query::of_row(keys::account(user)));
  auto take = [this, users = std::move(users), then = std::move(then)](const rows& found) {
    forget_old();
    for (size_t i = 0; i < users.size(); ++i) {
      auto account = found.code != ec::none || found.results[i].empty()
                       ? std::nullopt
                       : record::decode_public_account(found.results[i][0].value.bytes());
      auto& x = known_[users[i]] =
        account && account->closed == 0 ? cached_profile_of(*std::move(account)) : entry{};
      x.is_unreadable = found.code != ec::none || is_in(found.absent, users[i]);
      x.read_at = room_.now.steady;
    }
    then();
  };
  reads_.look_elsewhere(std::move(queries), std::move(take), latest);
}

void profile_cache::add_profile(user_id user, std::vector<wire::user_profile>& to) const {
  if (auto at = known_.find(user); at != known_.end() && !at->second.name.empty()) {
    auto& x = at->second;
    to.push_back({.user = user,
                  .name = x.name,
                  .shown = {x.profile.display_name, x.profile.avatar},
                  .service = x.service,
                  .avatar_trusted = x.profile.avatar_trusted});
  }
}

/// An entry outlives its freshness, because a search may have matched it before its next read.
void profile_cache::forget_old() {
  auto oldest = room_.now.steady - 2 * limits::room_profiles_for;
  if (swept_at_ > oldest)
    return;
  swept_at_ = room_.now.steady;
  std::erase_if(known_, [oldest](auto& x) { return x.second.read_at < oldest; });
}

} // namespace parley::core
