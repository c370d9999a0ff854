#pragma once

#include "actors/core/inbox/inbox.hpp"
#include "actors/core/keeper/keeper.hpp"
#include "actors/core/room/room.hpp"
#include "actors/core/webhooks/dispatcher.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/support/callers.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <random>

namespace parley::testing {

using namespace std::chrono_literals;

/// Rooms, inboxes and the dispatcher of a node over a store in memory, and a receiver. The disk
/// and each of them work through their mail in order, and take turns at random.
struct webhook_world {
  using job = std::function<void()>;

  /// What a crash ends.
  struct node {
    explicit node(webhook_meters& meters) : dispatcher({1}, meters) {
      // nop
    }

    core::dispatcher dispatcher;
    settings_ptr settings;
    std::map<conversation_id, core::room> rooms;
    std::map<user_id, core::inbox> inboxes;
    std::map<keeper_id, core::keeper> keepers;
    std::deque<job> disk, residents, events, receiver;
  };

  memory_store disk;
  moment now{1'700'000'000'000'000, 1h};
  std::mt19937_64 dice{1};
  webhook_meters meters;
  std::unique_ptr<node> live;
  uint64_t numbers = 0;
  bool loses_announcements = false;

  std::function<http_result(const nlohmann::json&)> answer = [](auto&) {
    return http_result{.status = 204};
  };
  std::vector<std::chrono::microseconds> tries;
  std::vector<nlohmann::json> taken; ///< Events.
  std::vector<std::string> troubles; ///< As they are logged; empty: recovered.
  size_t largest_body = 0;
  size_t most_requests = 0; ///< At a time.
  size_t most_open = 0;     ///< Of the dispatcher.
  std::map<conversation_id, seq_t> acknowledged;
  outcome last_outcome;
  std::vector<ec> refusals;          ///< Of requests.
  bool reads_of_others_fail = false; ///< As while shard 0 has no leader.

  webhook_world() {
    crash();
  }

  void crash() {
    live = std::make_unique<node>(meters);
    for (uint8_t i = 0; i < shard_count; ++i)
      dispatch(dispatcher_event{shard_led{{i}, true}});
  }

  template <class Event>
  void dispatch(Event x) {
    live->events.emplace_back([this, x] {
      webhook_actions out;
      live->dispatcher.step(x, now, out);
      most_open = std::max(most_open, live->dispatcher.open());
      for (auto& news : out.news)
        troubles.push_back(news.trouble);
      for (auto& post : out.posts)
        live->receiver.emplace_back([this, post] { receive(post); });
      most_requests = std::max(most_requests, live->receiver.size());
      carry(std::move(out), [](committed) {}, [this](const rows& found) { dispatch(found); });
    });
  }

  void receive(const http_post& x) {
    tries.push_back(now.steady);
    largest_body = std::max(largest_body, x.body.size());
    auto events = nlohmann::json::parse(x.body)["data"];
    auto result = answer(events);
    if (result.is_success())
      taken.insert(taken.end(), events.begin(), events.end());
    result.number = x.number;
    dispatch(result);
  }

  /// It is woken if it sleeps.
  template <class Id, class Event>
  void give(Id id, Event x) {
    if constexpr (std::is_same_v<Id, user_id>)
      if (id == nobody_in(shard_of(id)))
        return give(same_bits<keeper_id>(id), std::move(x));
    live->residents.emplace_back([this, id, x] {
      auto [at, fresh] = all_of(id).try_emplace(id, id, writer_id{++numbers}, 1);
      actions out;
      at->second.follow(live->settings);
      if (fresh) {
        at->second.read_settings();
        at->second.start(now, out);
      }
      at->second.step(x, now, out);
      auto back = [this, id](const auto& what) { this->give(id, what); };
      carry(std::move(out), back, back);
    });
  }

  std::map<conversation_id, core::room>& all_of(conversation_id) const {
    return live->rooms;
  }

  std::map<user_id, core::inbox>& all_of(user_id) const {
    return live->inboxes;
  }

  std::map<keeper_id, core::keeper>& all_of(keeper_id) const {
    return live->keepers;
  }

  void carry(actions&& out, const std::function<void(committed)>& written,
             const std::function<void(const rows&)>& read) {
    for (auto& x : out.appends)
      live->disk.emplace_back([this, x, written] {
        BOOST_REQUIRE(x.what.empty() || disk.write({&x.what, 1}).ok());
        written({x.number});
      });
    for (auto& x : out.loads)
      live->disk.emplace_back([this, x, read] {
        rows found{x.token, x.latest && reads_of_others_fail ? ec::retry : ec::none, {}};
        for (auto& query : x.queries)
          (void)run_query(disk, query, found.results.emplace_back());
        read(found);
      });
    for (auto& x : out.rooms)
      give(x.to, x.what);
    for (auto& x : out.relays)
      if (auto added = std::get_if<outbox_added>(&x.what); added != nullptr && added->room_waits)
        give(added->row.conversation, room_event{outbox_delivered{added->row.version}});
    for (auto& x : out.inboxes)
      if (auto asked = std::get_if<check_user>(&x.what))
        give(asked->asker, room_event{user_checked{x.to, true}});
      else
        give(x.to, x.what);
    for (auto& x : out.webhooks) {
      if (auto newer = std::get_if<settings_ptr>(&x))
        take_newer(live->settings, *newer);
      if (!loses_announcements || !is_announcement(x))
        dispatch(x);
    }
    hear(out);
  }

  void hear(const actions& out) {
    for (auto& x : out.outcomes)
      if (x.ticket != 0)
        last_outcome = x;
    for (auto& parcel : out.parcels)
      for (auto& x : parcel.frames)
        if (auto said = wire::decode_server(x.bytes);
            auto sent = std::get_if<wire::sent>(&said->body))
          acknowledged[sent->conversation] = std::max(acknowledged[sent->conversation], sent->seq);
        else if (auto error = std::get_if<wire::error>(&said->body))
          refusals.push_back(error->code);
  }

  /// So many steps, or until nobody has anything to do.
  void run(size_t steps = SIZE_MAX) {
    for (; steps != 0; --steps) {
      std::vector<std::deque<job>*> busy;
      for (auto x : {&live->disk, &live->residents, &live->events, &live->receiver})
        if (!x->empty())
          busy.push_back(x);
      if (busy.empty())
        return;
      auto& chosen = *busy[dice() % busy.size()];
      auto next = std::move(chosen.front());
      chosen.pop_front();
      next();
    }
  }

  void pass(std::chrono::microseconds time, std::chrono::microseconds at_once = 50ms) {
    for (auto until = now.steady + time; now.steady < until;) {
      run();
      now.steady += at_once;
      now.wall += at_once.count();
      std::erase_if(live->rooms, [this](auto& x) { return x.second.idle(now); });
      for (auto& [id, room] : live->rooms)
        if (room.next_deadline() <= now.steady)
          give(id, room_event{tick{}});
      if (live->dispatcher.next_deadline() <= now.steady)
        dispatch(tick{});
    }
    run();
  }

  /// As an operator does it: in shard 0, and then in all.
  void change(const change_webhook& x) {
    give(nobody_in({0}), inbox_event{command{1, x}});
    run();
    BOOST_REQUIRE(last_outcome.code == ec::none);
    for (uint8_t i = 0; i < shard_count; ++i)
      give(nobody_in({i}), inbox_event{command{1, copy_webhooks{live->settings->version}}});
    run();
  }

  void add_webhook() {
    change({change_webhook::verb::add, {.url = "http://receiver"}, change_webhook::url});
  }

  requests burst_of(const wire::client_body& what) {
    auto from = parley::testing::logged_in(
      origin{make_session({1}, 1), user_of("ada"), {7}, record::role::person, "ada"});
    auto bytes = wire::encode(wire::client_frame{++numbers, what});
    return {from, {{numbers, wire::decode_client(bytes)->body, bytes}}};
  }

  void say(conversation_id in, const wire::client_body& what) {
    give(in, room_event{burst_of(what)});
  }

  /// Into one of Ada's direct chats.
  conversation_id write(size_t chat, std::string_view text = "hello") {
    auto name = "user" + std::to_string(chat);
    auto id = direct_conversation(user_of("ada"), user_of(name));
    say(id, wire::send{{}, name, ++numbers, 0, {{}, text}});
    return id;
  }

  /// Rows of this kind, in all shards.
  size_t count_rows(key_range (*of)(shard_id)) const {
    std::vector<row> found;
    for (uint8_t i = 0; i < shard_count; ++i)
      (void)run_query(disk, {of({i})}, found);
    return found.size();
  }
};

} // namespace parley::testing
