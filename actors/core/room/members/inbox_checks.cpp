#include "actors/core/room/members/inbox_checks.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "schema/backoff.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/raft.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include "schema/tenants.hpp"
#include <algorithm>
#include <bit>

namespace parley::core {

namespace {

using namespace std::chrono_literals;

/// How long a room waits for an inbox. An election takes far less.
constexpr auto inbox_answers_within = 5s;

/// How long after its last refusal a room remembers that a shard was silent.
constexpr auto silence_remembered_for = 10s;

} // namespace

void refuse_probe(const waiting_request& x, room_log& log) {
  constexpr std::chrono::microseconds until_next_miss = limits::name_miss_every;
  if (x.from->confined)
    log.refuse(x, {ec::forbidden, std::string{reaches_no_strangers}});
  else
    log.postpone(x, until_next_miss.count(), too_many_misses);
}

bool inbox_checks::know_user(user_id user, user_id host) {
  return know(user, {room_.id, host});
}

bool inbox_checks::know_host(user_id host, const std::vector<std::string_view>& reaches,
                             const record::report_made& report) {
  if (users_.contains(host))
    return true;
  check_user question{room_.id, host, {}, report};
  for (auto given : reaches)
    if (auto name = normalize_name(given); name && !room_.members.current(user_of(*name)))
      question.reaches.push_back(user_of(*name));
  return know(host, std::move(question));
}

bool inbox_checks::know(user_id user, check_user question) {
  if (users_.contains(user))
    return true;
  question.tenant = room_.tenant;
  if (auto [at, fresh] = asked_users_.emplace(user, std::move(question)); fresh) {
    give_up_at_ = room_.now.steady + inbox_answers_within;
    await_answers(0);
    room_.out->inboxes.push_back({user, at->second});
  }
  return false;
}

bool inbox_checks::admits(const waiting_request& x, room_log& log) const {
  auto wait = time_us{of(x.from->user).wait_ms} * 1000;
  if (x.what.probing)
    refuse_probe(x, log);
  else if (wait != 0)
    log.postpone(x, wait, "this account has reached its daily limit for contacting new people");
  return !x.what.probing && wait == 0;
}

bool inbox_checks::may_reach(const waiting_request& x, const person& whom, room_log& log) const {
  if (!of(whom.first).confined || x.from->is_trusted())
    return true;
  log.refuse(x, forbidden("only the app can contact " + whom.second,
                          "its backend must open the conversation"));
  return false;
}

bool inbox_checks::may_name_users(const waiting_request& x, room_log& log) const {
  auto is_full = [](const auto& y) { return y.second.unlisted_full; };
  if (x.from->is_service() || std::ranges::none_of(users_, is_full))
    return true;
  log.refuse(x, ec::too_many_conversations,
             "only contacts can name a user whom " + std::to_string(limits::unlisted_per_user)
               + " conversations outside their list have named");
  return false;
}

bool inbox_checks::know_users(const std::vector<std::string_view>& names, user_id host) {
  auto all = true;
  for (auto given : names)
    if (auto name = normalize_name(given))
      all = know_user(user_of(*name), host) && all;
  return all;
}

bool inbox_checks::know_outsiders(const std::vector<std::string_view>& names, user_id host) {
  auto all = true;
  for (auto given : names)
    if (auto name = normalize_name(given))
      all = know(user_of(*name), {.asker = room_.id, .host = host, .as_outsider = true}) && all;
  return all;
}

bool inbox_checks::know_blocks_among(const std::vector<std::string_view>& names, user_id host) {
  check_user question{room_.id, host};
  for (auto given : names)
    question.among.push_back(user_of(*normalize_name(given)));
  auto all = true;
  for (auto user : question.among)
    all = know(user, question) && all;
  return all;
}

bool inbox_checks::know_file(user_id user, const wire::content& x, bool bound) {
  if (!x.extra)
    return true;
  auto all = true;
  for (auto& file : wire::refs_of(x)) {
    if (files_.contains({user, file}))
      continue;
    all = false;
    check_file question{room_.id, file, tenant_tag(room_.tenant), bound};
    if (asked_files_.try_emplace({user, file}, question).second) {
      asked_files_at_ = room_.now.steady;
      await_answers(0);
      room_.out->inboxes.push_back({user, question});
    }
  }
  return all;
}

/// A question is lost when the inbox's shard changes its leader, and a client waits meanwhile. So
/// the first repeat comes after one election timeout.
void inbox_checks::await_answers(unsigned repeats) {
  repeats_ = repeats;
  repeat_at_ =
    room_.now.steady + backoff(limits::raft_election, repeats, limits::ask_again_after, 0, 0);
}

bool inbox_checks::take(const user_checked& x) {
  silent_shards_ &= ~mask_of(shard_of(x.user));
  auto asked = asked_users_.find(x.user);
  if (asked == asked_users_.end() || (x.counted != 0 && x.counted != asked->second.digest()))
    return false;
  asked_users_.erase(asked);
  users_[x.user] = x;
  give_up_at_ = room_.now.steady + inbox_answers_within;
  return true;
}

bool inbox_checks::take(const file_checked& x) {
  auto asked = asked_files_.erase({x.user, x.file}) != 0;
  if (asked)
    files_[{x.user, x.file}] = x.kept ? ec::none : ec::unknown_file;
  return asked;
}

const user_checked& inbox_checks::of(user_id user) const {
  static const user_checked nobody{};
  auto at = users_.find(user);
  return at == users_.end() ? nobody : at->second;
}

account_status inbox_checks::status_of(user_id user, std::string_view name) const {
  auto& x = of(user);
  return {.user = user,
          .name = name,
          .role = x.service ? record::role::service : record::role::person,
          .tenant = room_.tenant,
          .open = x.exists,
          .locked = x.locked,
          .confined = x.confined,
          .denied = x.denied};
}

ec inbox_checks::may_name(user_id user, const wire::content& x) const {
  for (auto& file : wire::refs_of(x))
    if (auto at = files_.find({user, file}); at == files_.end() || at->second != ec::none)
      return at == files_.end() ? ec::unknown_file : at->second;
  return ec::none;
}

std::optional<shard_id> inbox_checks::give_up() {
  if (asked_users_.empty())
    return std::nullopt;
  auto now = room_.now.steady;
  if (now >= silent_until_)
    silent_shards_ = 0;
  shard_mask awaited = 0;
  for (auto& [user, question] : asked_users_)
    awaited |= mask_of(shard_of(user));
  if (now >= give_up_at_)
    silent_shards_ |= awaited;
  if ((awaited & silent_shards_) == 0)
    return std::nullopt;
  silent_until_ = now + silence_remembered_for;
  asked_users_.clear();
  return shard_id{static_cast<uint8_t>(std::countr_zero(awaited & silent_shards_))};
}

void inbox_checks::forget() {
  users_.clear();
  files_.clear();
}

void inbox_checks::ask_again() {
  if (room_.now.steady < deadline())
    return;
  await_answers(repeats_ + 1);
  if (!asked_files_.empty() && room_.now.steady >= asked_files_at_ + limits::answer_within)
    for (auto& x : std::exchange(asked_files_, {}))
      files_[x.first] = ec::retry;
  for (auto& [named, question] : asked_files_)
    room_.out->inboxes.push_back({named.first, question});
  for (auto& [user, question] : asked_users_)
    room_.out->inboxes.push_back({user, question});
}

std::chrono::microseconds inbox_checks::deadline() const noexcept {
  auto asks = !asked_users_.empty() || !asked_files_.empty();
  return asks ? repeat_at_ : never;
}

} // namespace parley::core
