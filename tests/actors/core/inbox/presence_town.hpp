#pragma once

#include "actors/core/inbox/inbox.hpp"
#include "actors/core/shard/watchers.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/support/callers.hpp"
#include "tests/support/read_row.hpp"

#include <boost/test/unit_test.hpp>

#include <deque>
#include <map>
#include <memory>

namespace parley::testing {

using namespace std::chrono_literals;

using state = wire::presence_state;
using wish = wire::presence_wish;
using strings = std::vector<std::string>;

inline std::string in_words(const wire::presence& x) {
  auto words = std::string{x.name};
  words += x.state == state::online ? " online" : x.state == state::away ? " away" : " offline";
  words += x.too_many_watchers ? ", too many watchers" : "";
  return x.last_seen == 0 ? words : words + ", seen";
}

/// The inboxes of some users over rows in memory, and the shards between them. Notes
/// can be lost, and inboxes.
struct town {
  memory_store disk;
  moment now{1'700'000'000'000'000, 1h};
  std::map<user_id, std::unique_ptr<core::inbox>> inboxes;
  std::map<uint8_t, core::watchers> watchers;
  std::deque<inbox_mail> mail;
  std::map<session_id, strings> pushed;
  std::map<session_id, std::map<uint64_t, frame>> answers;
  std::map<session_id, origin_ptr> sessions;
  core::token_keys signing;
  uint64_t epoch = 1;
  uint64_t writers = 0;
  uint64_t numbers = 0;
  size_t notes = 0;
  bool loses_notes = false;
  bool holds_cursors = false; ///< Devices that come wait for what they have.
  std::vector<std::pair<user_id, rows>> held;

  /// One device, of a user with an account.
  struct guest {
    session_id session;
    std::string name;
  };

  town() {
    for (auto name : {"ada", "bob", "eve"})
      make(name);
  }

  void make(const std::string& name) {
    record::account account{name, record::role::person, {}, {}, 1};
    for (uint64_t i = 1; i <= 2; ++i)
      account.devices.push_back({device_id{i}, hash_token("token " + std::to_string(i)), 1, true});
    write(keys::account(user_of(name)), record::encode(account));
  }

  void write(key at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
  }

  record::account account_of(const std::string& name) {
    return *record::decode<record::account>(*read_row(disk, keys::account(user_of(name))));
  }

  // -- the nodes ------------------------------------------------------------------------

  void deliver(inbox_mail x) {
    auto& known = watchers[shard_of(x.to).value];
    auto asleep = !inboxes.contains(x.to);
    if (auto note = std::get_if<presence_note>(&x.what)) {
      ++notes;
      actions out;
      auto passes = !loses_notes && known.pass(x.to, *note, !asleep, epoch, out);
      carry(x.to, std::move(out));
      if (!passes)
        return;
    } else if (asleep && std::holds_alternative<detach>(x.what)) {
      return;
    }
    if (asleep) {
      auto fresh = std::make_unique<core::inbox>(x.to, writer_id{++writers}, epoch);
      auto& inbox = *(inboxes[x.to] = std::move(fresh));
      actions out;
      inbox.sign_with(signing);
      inbox.start(now, out);
      carry(x.to, std::move(out));
      for (auto& note : known.of(x.to))
        step(x.to, inbox_event{note});
    }
    step(x.to, std::move(x.what));
  }

  template <class Event>
  void step(user_id who, Event&& x) {
    actions out;
    inboxes.at(who)->step(std::forward<Event>(x), now, out);
    carry(who, std::move(out));
  }

  void carry(user_id who, actions&& out) {
    for (auto& x : out.parcels)
      for (auto& item : x.frames)
        show(x.to, item);
    for (auto& x : out.inboxes)
      mail.push_back(std::move(x));
    for (auto& x : out.appends) {
      if (!x.what.empty())
        BOOST_REQUIRE(disk.write({&x.what, 1}).ok());
      step(who, committed{x.number, ec::none});
    }
    for (auto& x : out.loads) {
      rows found{x.token, ec::none, {}};
      for (auto& query : x.queries)
        BOOST_REQUIRE(run_query(disk, query, found.results.emplace_back()).ok());
      if (holds_cursors && x.queries.size() == 1)
        held.emplace_back(who, std::move(found));
      else
        step(who, std::move(found));
    }
  }

  void show(session_id to, const outgoing& x) {
    answers[to][x.request] = x.bytes;
    auto decoded = wire::decode_server(x.bytes);
    if (x.request != 0 || !decoded) // Some tests push messages of arbitrary bytes.
      return;
    if (auto seen = std::get_if<wire::presence>(&decoded->body))
      pushed[to].push_back(in_words(*seen));
    else if (std::holds_alternative<wire::presence_forgotten>(decoded->body))
      pushed[to].push_back("forgotten");
  }

  void settle() {
    while (!mail.empty()) {
      auto next = std::move(mail.front());
      mail.pop_front();
      deliver(std::move(next));
    }
  }

  /// In steps as small as timers are, letting go who is idle.
  void pass(std::chrono::microseconds time) {
    auto end = now.steady + time;
    while (now.steady < end) {
      auto next = end;
      for (auto& [user, inbox] : inboxes)
        next = std::min(next, std::max(inbox->next_deadline(), now.steady + 1ms));
      now.wall += (next - now.steady).count();
      now.steady = next;
      std::vector<user_id> awake;
      for (auto& [user, inbox] : inboxes)
        awake.push_back(user);
      for (auto user : awake) {
        step(user, inbox_event{tick{}});
        if (inboxes.at(user)->idle(now))
          inboxes.erase(user);
      }
      settle();
    }
  }

  /// Another node leads: what inboxes and shards had in memory is gone.
  void fail_over(const std::string& name) {
    ++epoch;
    auto user = user_of(name);
    inboxes.erase(user);
    watchers[shard_of(user).value].clear();
    for (auto& [other, inbox] : inboxes)
      mail.push_back({other, unsure{uint64_t{1} << shard_of(user).value, {}}});
    settle();
  }

  /// The others are led elsewhere, where it is not missed.
  void reach(node_id node, bool yes) {
    mail.push_back({user_of("ada"), reachable{node, yes}});
    settle();
  }

  // -- the people -----------------------------------------------------------------------

  void become_contacts(const std::string& one, const std::string& other) {
    set_contact(one, other, wire::contact_state::contact, false);
    set_contact(other, one, wire::contact_state::contact, false);
  }

  void set_contact(const std::string& of, const std::string& other, wire::contact_state to,
                   bool blocked) {
    record::contact x{user_of(other), other, ++numbers, to, 1, {}, blocked, {}};
    auto user = user_of(of);
    if (inboxes.contains(user))
      mail.push_back({user, contact_news{direct_conversation(user, x.user), x.version, x}});
    else
      write(keys::contact(user, x.user), record::encode(x));
    settle();
  }

  guest come(const std::string& name, uint64_t device = 1) {
    guest x{make_session({1}, ++numbers), name};
    auto from = parley::testing::logged_in(origin{x.session, {}, {}, {}, {}});
    auto token = "token " + std::to_string(device);
    say(from, user_of(name), wire::login{name, {}, token, {}});
    sessions[x.session] =
      parley::testing::logged_in(origin{x.session, user_of(name), device_id{device}, {}, name});
    return x;
  }

  void leave(const guest& x) {
    mail.push_back({user_of(x.name), detach{x.session}});
    settle();
  }

  void pulse_of(const guest& x) {
    mail.push_back({user_of(x.name), pulse{sessions[x.session]}});
    settle();
  }

  uint64_t say(const origin_ptr& from, user_id to, const wire::client_body& what) {
    auto bytes = wire::encode(wire::client_frame{++numbers, what});
    auto decoded = wire::decode_client(bytes);
    requests burst{from, {}};
    burst.items.push_back({numbers, std::move(decoded->body), std::move(bytes)});
    auto number = numbers;
    mail.push_back({to, std::move(burst)});
    settle();
    return number;
  }

  uint64_t say(const guest& x, const wire::client_body& what) {
    return say(sessions[x.session], user_of(x.name), what);
  }

  bool answered(const guest& x, uint64_t number) {
    return answers[x.session].contains(number);
  }

  ec refusal(const guest& x, uint64_t number) {
    auto body = wire::decode_server(answers[x.session].at(number))->body;
    auto error = std::get_if<wire::error>(&body);
    return error == nullptr ? ec::none : error->code;
  }

  strings found(const guest& x, uint64_t number) {
    strings result;
    auto bytes = answers[x.session].at(number);
    auto decoded = wire::decode_server(bytes);
    for (auto& one : std::get<wire::presences>(decoded->body).found)
      result.push_back(in_words(one));
    return result;
  }

  strings ask(const guest& x, std::vector<std::string_view> names, wish what = wish::ask) {
    return found(x, say(x, wire::ask_presence{std::move(names), what}));
  }

  void set(const guest& x, wire::presence_change what, wire::visibility to = {}) {
    BOOST_TEST((refusal(x, say(x, wire::set_presence{what, to})) == ec::none));
  }

  void show_to(const guest& x, wire::visibility to) {
    set(x, wire::presence_change::visibility, to);
  }

  void away(const guest& x) {
    set(x, wire::presence_change::away);
  }

  void active(const guest& x) {
    set(x, wire::presence_change::active);
  }

  /// What was pushed since the last call.
  strings seen(const guest& x) {
    return std::exchange(pushed[x.session], {});
  }
};

struct contacts : town {
  contacts() {
    become_contacts("ada", "bob");
  }
};

} // namespace parley::testing
