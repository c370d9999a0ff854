#include "actors/core/inbox/logins/online_sessions.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/logins/online_times.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>

namespace parley::core {

online_sessions::online_sessions(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
  // nop
}

void online_sessions::begin(record::device& of, bool taken_back) {
  auto now = state_.now.trusted();
  std::chrono::microseconds gap = limits::online_gap;
  if (taken_back && of.session_open)
    gap += limits::online_noted_every;
  auto away = now - of.last_used;
  if (of.session == 0 || away > gap.count() || away < -gap.count()) {
    of.session = ++state_.account->sessions;
    of.session_start = now;
  }
  of.last_used = now;
  of.session_open = false; // Until it is noted.
  if (state_.devices.empty())
    noted_at_ = state_.now.steady;
}

void online_sessions::note(effect& what) {
  if (!state_.account)
    return;
  state_.account->last_seen = state_.now.trusted();
  for (auto& x : state_.devices)
    if (auto known = state_.known_device(x.id)) {
      known->session_open = true;
      write(what, *known);
    }
  noted_at_ = state_.now.steady;
  what.put(keys::account(state_.id), record::encode(*state_.account));
}

void online_sessions::end(effect& what, device_id of) {
  if (auto known = state_.known_device(of)) { // Else it was logged out.
    known->session_open = false;
    write(what, *known);
  }
}

bool online_sessions::is_note_due() const noexcept {
  return state_.now.steady >= noted_at_ + limits::online_noted_every;
}

void online_sessions::write(effect& what, record::device& of) {
  auto now = state_.now.trusted();
  auto& account = *state_.account;
  if (clock_was_set(of)) { // Nobody was online for what it passed over.
    of.session = ++account.sessions;
    of.session_start = now;
  }
  of.last_used = now;
  if (account.sessions - of.session >= limits::online_sessions_kept)
    of.session = ++account.sessions; // Others have gone round the ring.
  what.put(keys::online_session(state_.id, of.session),
           record::encode(record::online_session{of.id, of.session_start, now}));
}

/// Whether the wall has gone another way than the steady clock since it was noted last.
bool online_sessions::clock_was_set(const record::device& of) const {
  constexpr std::chrono::microseconds gap = limits::online_gap;
  std::chrono::microseconds passed{state_.now.trusted() - of.last_used};
  return passed < -gap || passed > state_.now.steady - noted_at_ + gap;
}

void online_sessions::decide(const waiting_request& x, const wire::read_online_times& body) {
  if (x.from->user != state_.id && !x.from->is_service())
    return io_.refuse(x, forbidden("a user can read only their own online times",
                                   "use an API key with the scope 'users'"));
  if (!state_.account)
    return io_.refuse(x, ec::unknown_user);
  io_.load({{keys::online_sessions(state_.id)}}, [this, x, since = body.since,
                                                  until = body.until](const rows& found) {
    auto now = state_.now.trusted();
    std::vector<wire::online_session> all;
    for (auto& row : found.results[0])
      if (auto past = record::decode<record::online_session>(row.value.bytes());
          past && !is_now(*past))
        all.push_back({past->device, past->start, past->end, false});
    for (auto& known : state_.account->devices)
      if (state_.is_online(known.id))
        all.push_back({known.id, known.session_start, now, true});
    io_.answer_from_memory(x, online_times_of(std::move(all), since, until == 0 ? now + 1 : until));
  });
}

/// Whether it lasts still.
bool online_sessions::is_now(const record::online_session& x) const {
  auto& devices = state_.account->devices;
  return state_.is_online(x.device)
         && std::any_of(devices.begin(), devices.end(), [&x](const record::device& known) {
              return known.id == x.device && known.session_start == x.start;
            });
}

} // namespace parley::core
