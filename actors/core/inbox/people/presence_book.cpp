#include "actors/core/inbox/people/presence_book.hpp"

#include "schema/limits/people.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

auto place_of(std::vector<acquaintance>& people, user_id x) {
  return std::lower_bound(people.begin(), people.end(), x,
                          [](const acquaintance& y, user_id id) { return y.user < id; });
}

} // namespace

void presence_book::add_contacts(const std::vector<user_id>& users) {
  auto others = std::exchange(people_, std::vector<acquaintance>(people_.size() + users.size()));
  auto other = others.begin();
  auto to = people_.begin();
  for (auto user : users) {
    while (other != others.end() && other->user < user)
      *to++ = std::move(*other++);
    to->user = user;
    to++->contact = true;
  }
  std::move(other, others.end(), to);
}

acquaintance* presence_book::find(user_id x) {
  auto at = place_of(people_, x);
  return at != people_.end() && at->user == x ? &*at : nullptr;
}

acquaintance& presence_book::meet(user_id x) {
  auto at = place_of(people_, x);
  if (at == people_.end() || at->user != x)
    at = people_.insert(at, acquaintance{x});
  return *at;
}

void presence_book::part(user_id x) {
  auto at = place_of(people_, x);
  if (at != people_.end() && at->user == x && !at->contact && !at->blocked && !at->told
      && at->watchers == 0)
    people_.erase(at);
}

bool presence_book::has_space_for_stranger() const {
  auto is_stranger = [](const acquaintance& x) { return x.told && !x.contact; };
  auto count = std::count_if(people_.begin(), people_.end(), is_stranger);
  return static_cast<size_t>(count) < limits::watchers_per_user;
}

} // namespace parley::core
