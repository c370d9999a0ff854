#include "actors/core/inbox/people/presence.hpp"

#include "actors/core/access/forbidden.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

presence::presence(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
  // nop
}

void presence::tick() {
  tell();
  if (state_.now.steady >= ask_at_)
    ask_doubtful();
  if (state_.now.steady >= inquire_at_)
    inquire_again();
}

std::chrono::microseconds presence::deadline() const noexcept {
  return std::min({pace_.deadline(), ask_at_, inquire_at_});
}

// -- how the user is --------------------------------------------------------------------

void presence::changed() {
  auto is = wire::presence_state::offline;
  for (auto& x : state_.devices)
    if (x.cursors_loaded && !x.cut_off)
      is = std::max(is, x.away ? wire::presence_state::away : wire::presence_state::online);
  pace_.becomes(is, state_.now.steady);
  tell();
}

/// Contacts may have come meanwhile without this user being there to be greeted.
void presence::tell() {
  auto comes = pace_.told() == wire::presence_state::offline;
  if (!pace_.take_due(state_.now.steady))
    return;
  auto goes = pace_.told() == wire::presence_state::offline;
  for (auto& x : people_) {
    auto hears = x.told && x.may_see(state_.visibility());
    auto watched = x.contact && x.epoch != 0;
    if (comes && x.contact)
      write_note(x, note_kind::greet);
    else if (hears || (goes && watched))
      write_note(x, note_kind::tell);
    if (state_.devices.empty()) { // Nobody says any more how they are.
      x.state = wire::presence_state::offline;
      x.doubts = 0;
    }
  }
}

void presence::write_note(const acquaintance& to, note_kind kind, bool shard_is_full) {
  presence_note x{.kind = kind, .user = state_.id, .epoch = state_.epoch};
  if (state_.account)
    x.name = state_.account->name;
  if (to.may_see(state_.visibility())) {
    x.state = pace_.told();
    x.last_seen = last_seen();
    x.too_many_watchers =
      !to.contact && (shard_is_full || (!to.told && !people_.has_space_for_stranger()));
  } else if (to.blocked && state_.visibility() != wire::visibility::nobody) {
    x.last_seen = to.seen;
  }
  x.watches = present() && to.watched();
  if (kind == note_kind::ask)
    x.tenant = state_.tenant();
  state_.out->inboxes.push_back({to.user, std::move(x)});
}

bool presence::present() const noexcept {
  return !state_.devices.empty() || pace_.told() != wire::presence_state::offline;
}

time_us presence::last_seen() const noexcept {
  return state_.account && pace_.told() == wire::presence_state::offline ? state_.account->last_seen
                                                                         : 0;
}

time_us presence::last_seen_by(user_id x) {
  auto known = find(x);
  auto who = known != nullptr ? *known : acquaintance{x};
  if (who.blocked || !who.may_see(state_.visibility()))
    return who.seen;
  return pace_.told() == wire::presence_state::offline ? last_seen() : state_.now.trusted();
}

bool presence::is_among(user_id x, wire::audience who) {
  auto known = find(x);
  if (known != nullptr && known->blocked)
    return false;
  return who == wire::audience::everybody
         || (who == wire::audience::contacts && known != nullptr && known->contact);
}

const std::shared_ptr<const std::vector<user_id>>& presence::blocked() {
  if (std::exchange(blocks_changed_, false)) {
    std::vector<user_id> all;
    for (auto& x : people_)
      if (x.blocked)
        all.push_back(x.user);
    blocked_ = all.empty() ? nullptr : std::make_shared<const std::vector<user_id>>(std::move(all));
  }
  return blocked_;
}

void presence::decide(const waiting_request& x, const wire::set_presence& body) {
  if (body.what == wire::presence_change::visibility)
    return change_visibility(x, body.visibility);
  auto from = state_.device_of(x.from->session);
  if (from == nullptr)
    return io_.refuse(x, x.from->quiet
                           ? forbidden("a connection without pushes is never online or away",
                                       "use login over WebSocket or TCP")
                           : ec::retry);
  from->away = body.what == wire::presence_change::away;
  changed();
  io_.answer(x, wire::done{});
}

void presence::change_visibility(const waiting_request& x, wire::visibility to) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  state_.account->visibility = to;
  effect change;
  change.put(keys::account(state_.id), record::encode(*state_.account));
  io_.commit_for(x, std::move(change), [this, x] {
    io_.answer(x, wire::done{});
    for (auto& y : people_)
      if (y.told)
        write_note(y, note_kind::tell);
  });
}

// -- how others are ---------------------------------------------------------------------

void presence::on(const record::contact& x) {
  auto contact = x.state == wire::contact_state::contact && !x.blocked;
  if (!contact && !x.blocked && people_.find(x.user) == nullptr)
    return;
  auto& known = people_.meet(x.user);
  if (contact != known.contact || x.blocked != known.blocked) {
    if (!contact)
      becomes(known, wire::presence_state::offline,
              0); // Should a device watch them, it hears more.
    known.contact = contact;
    blocks_changed_ |= std::exchange(known.blocked, x.blocked) != x.blocked;
    known.seen = x.seen;
    if (present() && known.watched())
      write_note(known, contact ? note_kind::greet : note_kind::ask);
    else if (known.epoch != 0)
      write_note(known, note_kind::tell);
  }
  people_.part(x.user);
}

void presence::becomes(acquaintance& x, wire::presence_state to, time_us last_seen) {
  x.doubts = 0;
  x.last_seen = last_seen;
  if (std::exchange(x.state, to) != to)
    show(x);
}

void presence::watch(online_device& by, user_id whom) {
  if (std::find(by.watched.begin(), by.watched.end(), whom) != by.watched.end())
    return;
  by.watched.push_back(whom);
  ++people_.meet(whom).watchers;
}

void presence::unwatch(online_device& by, user_id whom) {
  if (std::erase(by.watched, whom) == 0)
    return;
  auto& known = people_.meet(whom);
  --known.watchers;
  if (!known.watched()) {
    known.state = wire::presence_state::offline;
    write_note(known, note_kind::tell);
  }
  people_.part(whom);
}

void presence::forget(online_device& x) {
  while (!x.watched.empty())
    unwatch(x, x.watched.back());
  std::erase_if(inquiries_,
                [&x](const inquiry& y) { return y.asked.from->session == x.who->session; });
}

void presence::on(const presence_note& x) {
  if (x.kind == note_kind::ask)
    state_.use();
  if (x.kind == note_kind::ask && state_.account && !is_seen_in(*state_.account, x.tenant))
    return state_.out->inboxes.push_back( // As the inbox of a name that nobody has.
      {x.user, presence_note{.kind = note_kind::answer, .user = state_.id, .epoch = state_.epoch}});
  auto& known = people_.meet(x.user);
  if (x.epoch >= known.epoch) {
    known.epoch = x.epoch;
    known.told = x.watches && (known.told || known.contact || people_.has_space_for_stranger());
    if (x.kind != note_kind::unwanted && known.watched()) {
      known.name = x.name;
      becomes(known, x.state, x.last_seen);
    }
    if (x.kind != note_kind::unwanted)
      learn(x);
    // Of devices that have just come all are about to be told, and until then nobody that
    // there are none: this may be the next life of an inbox.
    auto comes = pace_.told() == wire::presence_state::offline
                 && std::any_of(state_.devices.begin(), state_.devices.end(),
                                [](auto& y) { return !y.cut_off; });
    if ((x.kind == note_kind::greet || x.kind == note_kind::ask) && !comes)
      write_note(known, note_kind::answer, x.shard_is_full);
    else if (x.kind == note_kind::tell && !(present() && known.watched()))
      write_note(known, note_kind::unwanted);
  }
  people_.part(x.user);
}

// -- inquiries ----------------------------------------------------------------------------

void presence::decide(const waiting_request& x, const wire::ask_presence& body) {
  auto from = state_.device_of(x.from->session);
  auto only_asks = body.wish == wire::presence_wish::ask;
  if (from == nullptr && !(x.from->quiet && only_asks))
    return io_.refuse(x, x.from->quiet
                           ? forbidden("a connection without pushes cannot watch presence",
                                       "use login over WebSocket or TCP, or only ask")
                           : ec::retry);
  inquiry one{x, {}, state_.now.steady + limits::answer_within};
  for (auto name : body.names) {
    auto folded = *normalize_name(name);
    one.people.push_back({user_of(folded), folded});
  }
  if (body.wish == wire::presence_wish::unwatch)
    for (auto& person : std::exchange(one.people, {}))
      unwatch(*from, person.user);
  if (body.wish == wire::presence_wish::watch) {
    auto more = std::set<user_id>(from->watched.begin(), from->watched.end());
    for (auto& person : one.people)
      more.insert(person.user);
    if (more.size() > limits::watched_per_device)
      return io_.refuse(x, over(limits::watched_per_device, "people whom a device watches"));
    for (auto& person : one.people)
      if (person.user != state_.id)
        watch(*from, person.user);
  }
  inquire(one);
  inquiries_.push_back(std::move(one));
  answer_inquiries();
}

/// Asks those who have not said it yet. Users know themselves, and do not see whom they block.
void presence::inquire(inquiry& x) {
  for (auto& person : x.people) {
    auto known = people_.find(person.user);
    if (person.user == state_.id) {
      person.state = pace_.told();
      person.known = true;
    } else if (known != nullptr && known->blocked) {
      person.known = true;
    } else if (!person.known) {
      write_note(known != nullptr ? *known : acquaintance{person.user}, note_kind::ask);
    }
  }
  inquire_at_ = std::min(inquire_at_, state_.now.steady + limits::ask_again_after);
}

void presence::learn(const presence_note& x) {
  for (auto& one : inquiries_)
    for (auto& person : one.people)
      if (person.user == x.user) {
        person.state = x.state;
        person.last_seen = x.last_seen;
        person.too_many_watchers = x.too_many_watchers;
        person.known = true;
      }
  answer_inquiries();
}

void presence::answer_inquiries() {
  std::erase_if(inquiries_, [this](const inquiry& x) {
    wire::presences found{{}, state_.visibility()};
    for (auto& person : x.people) {
      if (!person.known)
        return false;
      found.found.push_back(
        {person.user, person.name, person.state, person.last_seen, person.too_many_watchers});
    }
    io_.answer(x.asked, std::move(found));
    return true;
  });
}

void presence::inquire_again() {
  inquire_at_ = never;
  std::erase_if(inquiries_, [this](const inquiry& x) { return state_.now.steady >= x.until; });
  for (auto& x : inquiries_)
    inquire(x);
}

// -- what devices are shown -----------------------------------------------------------------

void presence::show(const acquaintance& x) {
  for (auto& to : state_.devices)
    if (to.cursors_loaded)
      show(to, x);
}

void presence::show(online_device& to, const acquaintance& x) {
  auto has = [](const auto& list, user_id user) {
    return std::find(list.begin(), list.end(), user) != list.end();
  };
  if (!x.contact && !has(to.watched, x.user))
    return;
  if (to.window.has_space_for_page())
    state_.out->answer(
      to.who->session, 0,
      wire::encode_answer(0, wire::presence{x.user, x.name, x.state, x.last_seen}));
  else if (!has(to.unsaid, x.user))
    to.unsaid.push_back(x.user);
}

void presence::show_all(online_device& to) {
  if (to.taken_back)
    state_.out->answer(to.who->session, 0, wire::encode_answer(0, wire::presence_forgotten{}));
  for (auto& x : people_)
    if (x.state != wire::presence_state::offline)
      show(to, x);
}

void presence::show_unsaid(online_device& to) {
  if (to.unsaid.empty() || !to.window.has_space_for_page())
    return;
  for (auto user : std::exchange(to.unsaid, {}))
    if (auto x = people_.find(user))
      show(to, *x);
}

bool presence::lose_sight(const reachable& x) {
  auto news = false;
  for (auto& to : state_.devices)
    if (node_of(to.who->session) == x.peer)
      news = std::exchange(to.cut_off, !x.yes) == x.yes || news;
  if (news)
    changed();
  return news && !x.yes
         && std::all_of(state_.devices.begin(), state_.devices.end(),
                        [](const online_device& y) { return y.cut_off; });
}

// -- when notes may be lost -------------------------------------------------------------------

/// What was said last counts for a while: contacts who come back greet, others are asked then.
void presence::resync(const unsure& x) {
  if (!present())
    return;
  for (auto& known : people_) {
    if (!known.watched() || !x.concerns(shard_of(known.user)))
      continue;
    if (known.contact)
      write_note(known, note_kind::greet);
    if (known.contact && known.state == wire::presence_state::offline)
      continue;
    known.doubts = 1;
    ask_at_ = std::min(ask_at_, state_.now.steady + limits::presence_grace);
  }
  for (auto& one : inquiries_)
    inquire(one);
}

/// An inbox that sleeps does not hear a greeting: so at last it is asked.
void presence::ask_doubtful() {
  ask_at_ = never;
  for (auto& x : people_) {
    if (x.doubts == 1) {
      x.doubts = 2;
      write_note(x, note_kind::ask);
      ask_at_ = state_.now.steady + limits::ask_again_after;
    } else if (x.doubts == 2) {
      becomes(x, wire::presence_state::offline, 0);
    }
  }
}

} // namespace parley::core
