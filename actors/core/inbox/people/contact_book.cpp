#include "actors/core/inbox/people/contact_book.hpp"

#include "actors/core/base/page.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

using state = wire::contact_state;

bool stands_in(const record::contact& x, wire::contact_list which) {
  switch (which) {
    case wire::contact_list::contacts:
      return x.state == state::contact;
    case wire::contact_list::asking:
      return x.state == state::asking;
    case wire::contact_list::asked:
      return x.state == state::asked;
    case wire::contact_list::blocked:
      return x.blocked;
  }
  return false;
}

bool is_open(const record::contact& x) {
  return x.state == state::asking || x.state == state::asked;
}

bool says_nothing(const record::contact& x) {
  return x.state == state::none && !x.blocked;
}

constexpr time_us request_for = std::chrono::microseconds{limits::contact_request_for}.count();

} // namespace

void contact_book::enter(const record::contact& x) {
  for (size_t i = 0; i < counts_.size(); ++i)
    counts_[i] += stands_in(x, static_cast<wire::contact_list>(i));
  if (is_open(x))
    open_.emplace(x.since, x.user);
  if (says_nothing(x))
    silent_.emplace(x.since, x.user);
}

void contact_book::withdraw(const record::contact& x) {
  for (size_t i = 0; i < counts_.size(); ++i)
    counts_[i] -= stands_in(x, static_cast<wire::contact_list>(i));
  open_.erase({x.since, x.user});
  silent_.erase({x.since, x.user});
}

void contact_book::load(record::contact x) {
  auto [at, added] = rows_.try_emplace(x.user);
  if (!added)
    withdraw(at->second);
  at->second = std::move(x);
  enter(at->second);
}

const record::contact* contact_book::learn(const record::contact& x) {
  auto known = find(x.user);
  if (known != nullptr && x.version <= known->version)
    return nullptr;
  auto now = x;
  if (known != nullptr && x.name.empty())
    now.name = known->name;
  if (known != nullptr && !says_nothing(x))
    now.remark = known->remark;
  load(std::move(now));
  return find(x.user);
}

const record::contact* contact_book::remark(user_id user, std::string_view text) {
  auto at = rows_.find(user);
  if (at == rows_.end())
    return nullptr;
  auto deletes = text.empty() && !at->second.remark.empty();
  if (says_nothing(at->second) && !deletes)
    return nullptr;
  at->second.remark = text;
  return &at->second;
}

std::vector<user_id> contact_book::expire(time_us now) {
  std::vector<user_id> ended;
  while (!open_.empty() && now >= open_.begin()->first + request_for) {
    auto [since, user] = *open_.begin();
    ended.push_back(user);
    end_request(user, since + request_for);
  }
  return ended;
}

void contact_book::end_request(user_id of, time_us at) {
  auto x = rows_[of];
  x.since = at;
  x.state = state::none;
  x.greeting.clear();
  load(std::move(x));
}

std::vector<user_id> contact_book::make_place_for(user_id asker, time_us now) {
  if (count(wire::contact_list::asked) <= limits::contact_requests)
    return {};
  const record::contact* least = nullptr;
  for (auto& [since, user] : open_)
    if (auto& x = rows_[user]; x.state == state::asked && user != asker)
      if (least == nullptr || (x.young && !least->young))
        least = &x;
  auto user = least->user;
  end_request(user, now);
  return {user};
}

void contact_book::forget(user_id own, time_us now, effect& out) {
  constexpr std::chrono::microseconds patience = limits::contact_forgotten_after;
  while (!silent_.empty()) {
    auto [since, user] = *silent_.begin();
    if (silent_.size() <= limits::contacts_remembered && now < since + patience.count())
      break;
    out.erase(keys::contact(own, user));
    silent_.erase(silent_.begin());
    rows_.erase(user);
  }
}

std::optional<time_us> contact_book::next_end() const {
  return open_.empty() ? std::nullopt : std::optional{open_.begin()->first + request_for};
}

const record::contact* contact_book::find(user_id user) const {
  auto at = rows_.find(user);
  return at == rows_.end() ? nullptr : &at->second;
}

wire::contacts_page contact_book::page(const wire::list_contacts& x) const {
  auto limit = rows_of_page(x.limit);
  wire::contacts_page result{{}, false, static_cast<uint32_t>(count(x.which))};
  size_t bytes = 0;
  for (auto at = rows_.upper_bound(x.after); at != rows_.end(); ++at) {
    if (!stands_in(at->second, x.which))
      continue;
    bytes += at->second.name.size() + at->second.greeting.size() + at->second.remark.size();
    if (result.contacts.size() == limit || bytes > limits::page_bytes) {
      result.more = true;
      break;
    }
    result.contacts.push_back(show_contact(at->second));
  }
  return result;
}

wire::contact show_contact(const record::contact& x) {
  return {x.user, x.name, x.state, x.since, x.greeting, x.remark, x.blocked};
}

} // namespace parley::core
