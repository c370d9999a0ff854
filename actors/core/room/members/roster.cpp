#include "actors/core/room/members/roster.hpp"

#include "actors/core/timeline/recent_revisions.hpp"
#include "schema/assertion.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace parley::core {

void roster::load(const std::vector<row>& members, const std::vector<row>& outsiders) {
  for (auto& x : members)
    if (auto member = record::decode<record::member>(x.value.bytes())) {
      current_ += member->left == 0;
      has_resting_ |= member->rests;
      last_change_ = std::max({last_change_, member->joined, member->left});
      members_.emplace(keys::user_at_end(x.key.bytes()), *std::move(member));
    }
  for (auto& x : outsiders)
    if (auto outsider = record::decode<record::outsider>(x.value.bytes()))
      outsiders_.emplace(keys::user_at_end(x.key.bytes()), *std::move(outsider));
}

const record::member* roster::current(user_id user) const {
  auto member = find(user);
  return member != nullptr && member->left == 0 ? member : nullptr;
}

const record::member* roster::find(user_id user) const {
  auto at = members_.find(user);
  return at == members_.end() ? nullptr : &at->second;
}

void roster::track(user_id user, const record::member* now) {
  auto before = find(user);
  auto listed = [](const record::member* x) {
    return x != nullptr && x->left == 0 ? std::optional{std::pair{x->role(), x->app_role}}
                                        : std::nullopt;
  };
  auto sanctions = [](const record::member* x) {
    return x != nullptr ? std::pair{x->muted_until, x->removed} : std::pair<time_us, bool>{};
  };
  if (listed(before) != listed(now))
    changed_[user] = true;
  else if (sanctions(before) != sanctions(now))
    changed_.try_emplace(user, false);
}

void roster::put(user_id user, const record::member& x, effect& rows) {
  if (is_tracked_)
    track(user, &x);
  current_ -= current(user) != nullptr;
  current_ += x.left == 0;
  last_change_ = std::max({last_change_, x.joined, x.left});
  auto& own = members_[user];
  auto rest = std::pair{own.rests, own.has_note}; // `x` may be a copy from before the last change.
  own = x;
  std::tie(own.rests, own.has_note) = rest;
  if (own.left != 0)
    end_rest(user, own, rows);
  write(user, rows);
}

void roster::erase(user_id user, effect& rows) {
  if (is_tracked_)
    track(user, nullptr);
  current_ -= current(user) != nullptr;
  if (auto gone = members_.extract(user))
    end_rest(user, gone.mapped(), rows);
  rows.erase(keys::member(id_, user));
}

void roster::appoint(user_id user, wire::room_role role, effect& rows, std::string_view app_role) {
  auto member = members_.at(user);
  PARLEY_ASSERT(member.left == 0);
  member.owner = role == wire::room_role::owner;
  member.admin = role == wire::room_role::admin && app_role.empty();
  member.app_role = app_role;
  put(user, member, rows);
}

record::member* roster::cursors_of(user_id user) {
  auto at = members_.find(user);
  return at != members_.end() && at->second.left == 0 ? &at->second : nullptr;
}

void roster::write(user_id user, effect& rows) const {
  if (auto member = find(user))
    rows.put(keys::member(id_, user), record::encode(*member));
}

void roster::begin_rest(user_id user, effect& rows) {
  auto& member = members_.at(user);
  end_rest(user, member, rows);
  member.rests = has_resting_ = true;
  write(user, rows);
}

void roster::note_for_all(effect& rows) {
  has_resting_ = false;
  for (auto& [user, member] : members_)
    if (member.rests) {
      put_note(user, member, rows);
      write(user, rows);
    }
}

void roster::note_droppable_change(effect& rows) {
  if (!has_resting_)
    return;
  for (auto& [user, member] : members_)
    if (member.rests) {
      put_note(user, member, rows);
      member.rests = true;
      write(user, rows);
    }
}

void roster::note_hidden(user_id user, const std::vector<seq_t>& seqs,
                         std::optional<uint64_t> revisions, effect& rows) {
  auto at = members_.find(user);
  if (at == members_.end())
    return;
  auto member = &at->second;
  if (revisions) {
    auto own = member->own ? *member->own : record::own_changes{};
    auto before = *revisions + member->hides;
    if (own.hidden.entries.empty() && member->hides != 0)
      own.hidden.complete_after = before;
    for (auto seq : seqs)
      add_revision(own.hidden, seq, before + 1);
    member->own = std::make_shared<const record::own_changes>(std::move(own));
  }
  ++member->hides;
  if (member->rests)
    put_note(user, *member, rows);
  write(user, rows);
}

void roster::erase_notes(effect& rows) {
  for (auto& [user, member] : members_)
    end_rest(user, member, rows);
}

void roster::put_note(user_id user, record::member& x, effect& rows) const {
  x.rests = false;
  x.has_note = true;
  rows.put(keys::change_note(user, id_), record::encode(record::counter{1}));
}

void roster::end_rest(user_id user, record::member& x, effect& rows) const {
  x.rests = false;
  if (std::exchange(x.has_note, false))
    rows.erase(keys::change_note(user, id_));
}

wire::member_list roster::list_of(user_id user, time_us now) const {
  auto at = outsiders_.find(user);
  return at == outsiders_.end() ? wire::member_list::members : at->second.list(now);
}

void roster::put_outsider(user_id user, const record::outsider& x, effect& rows) {
  if (is_tracked_ && x.banned)
    changed_.try_emplace(user, false);
  outsiders_[user] = x;
  rows.put(keys::outsider(id_, user), record::encode(x));
}

void roster::erase_outsider(user_id user, effect& rows) {
  if (outsiders_.erase(user) != 0)
    rows.erase(keys::outsider(id_, user));
}

} // namespace parley::core
