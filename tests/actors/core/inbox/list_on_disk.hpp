#pragma once

#include "schema/limits/delivery.hpp"
#include "tests/actors/core/inbox/inbox_on_disk.hpp"
#include "tests/support/callers.hpp"

#include <map>

namespace parley::testing::lists {

using list = wire::conversation_list;
using how = wire::conversation_change;

inline const session_id phone = make_session({1}, 1);
inline const session_id laptop = make_session({1}, 2);

/// Rooms from this number on are in shard 1, and all others in shard 0.
inline constexpr uint64_t far_room = 1'000'000;

inline conversation_id room_of(uint64_t i) {
  return {(i >= far_room ? uint64_t{1} << 58 : 0) | i, i};
}

inline uint64_t index_of(conversation_id id) {
  return id.low;
}

/// Ada has two devices. Rooms are played: what they have is stored and told.
struct list_on_disk : inbox_on_disk {
  struct room {
    seq_t head = 0;
    ordinal_t ordinal = 0;
    time_us time = 0;
  };

  std::map<conversation_id, room> rooms;
  std::map<std::pair<session_id, uint64_t>, frame> answers;
  std::map<session_id, std::vector<frame>> pushes;
  std::map<session_id, device_id> devices{{phone, {7}}, {laptop, {8}}};
  bool asks_own = false;
  size_t heads_asked = 0;
  conversation_id silent_room; ///< It does not answer with its head.
  conversation_id slow_room;   ///< Its grant of a rest waits in `late_grant`.
  rest_decided late_grant;

  list_on_disk() {
    record::account account{"ada", record::role::person, {}, {}, 1};
    for (auto& [session, device] : devices)
      account.devices.push_back(
        {device, hash_token("token " + std::to_string(device.value)), 1, true});
    write(keys::account(ada), record::encode(account));
  }

  void write(const key& at, frame value) {
    effect what;
    what.put(at, std::move(value));
    BOOST_REQUIRE(disk.write({&what, 1}).ok());
  }

  /// A room in which ada is from its first event on.
  void add_room(uint64_t i, const std::string& title = "room", std::vector<std::string> tags = {}) {
    record::mailbox box;
    box.tags = std::move(tags);
    box.kind = wire::conversation_kind::room;
    box.title = title;
    box.joined = box.version = box.read_seq = 1;
    write(keys::mailbox(ada, room_of(i)), record::encode(box));
    store(i, false);
  }

  /// The next message of a room, or an event.
  stored_message store(uint64_t i, bool counts = true, bool mentions_ada = false) {
    auto& x = rooms[room_of(i)];
    ++x.head;
    x.ordinal += counts;
    x.time = now.wall += 1000;
    wire::message message{room_of(i), x.head, x.ordinal, x.time, user_of("bob"), "bob", {9}, 1, {}};
    if (counts)
      message.body = wire::content{{}, "hello"};
    else
      message.body = wire::event{};
    auto bytes = wire::encode_answer(0, message);
    write(keys::message(room_of(i), x.head), bytes);
    if (mentions_ada)
      write(keys::mention(room_of(i), ada, x.head), record::encode(record::counter{1}));
    return {x.head, x.ordinal, x.time, message.sender, message.device, 1, bytes};
  }

  /// The same, and ada's inbox is told.
  void tell(uint64_t i, bool counts = true, bool mentions_ada = false) {
    burst what{room_of(i), {store(i, counts, mentions_ada)}};
    step(inbox_event{new_messages{std::make_shared<const burst>(std::move(what))}});
  }

  void wake() {
    begin();
    log_in();
    pushes.clear();
  }

  void log_in() {
    for (auto& [session, device] : devices) {
      auto token = "token " + std::to_string(device.value);
      say(session, wire::login{"ada", {}, token, {}});
    }
  }

  void carry(actions&& out) override {
    for (auto& x : out.parcels)
      for (auto& item : x.frames)
        if (item.request == 0)
          pushes[x.to].push_back(item.bytes);
        else
          answers[{x.to, item.request}] = item.bytes;
    write_and_read(out);
    for (auto& x : out.rooms)
      if (auto asked = std::get_if<subscribe>(&x.what)) {
        asks_own = asked->want_own;
        ++heads_asked;
        if (x.to == silent_room || is_in(down, x.to))
          continue;
        auto& known = rooms[x.to];
        head answer{x.to, known.head, known.ordinal, known.time};
        answer.has_own = asked->want_own;
        step(inbox_event{answer});
      } else if (auto wish = std::get_if<ask_rest>(&x.what)) {
        rest_decided grant{x.to, wish->ticket, true};
        if (x.to == slow_room)
          late_grant = grant;
        else if (!is_in(down, x.to))
          step(inbox_event{grant});
      }
  }

  wire::conversations_page quiet_page(const wire::list_conversations& what) {
    auto quiet = parley::testing::logged_in(origin{phone, ada, {7}, {}, "ada", true});
    step(inbox_event{requests{quiet, {{++numbers, what, {}}}}});
    auto said = wire::decode_server(answers.at({phone, numbers})).value_or(wire::server_frame{});
    return std::get<wire::conversations_page>(said.body);
  }

  void let_all_rest() {
    begin();
    inbox->follow_format(record::format_with_list_index);
    quiet_page({});
    pass_pauses();
  }

  void pass_pauses() {
    for (auto i = 0; i < 10; ++i) {
      now.steady += limits::conversations_pause;
      step(inbox_event{tick{}});
    }
  }

  /// As a restore does.
  void invalidate_index() {
    std::optional<std::string> row;
    BOOST_REQUIRE(read_row(disk, keys::account(ada), row).ok());
    auto account = record::decode<record::account>(row.value_or("")).value_or(record::account{});
    account.list_index.incarnation = 0;
    write(keys::account(ada), record::encode(account));
  }

  uint64_t say(session_id from, const wire::client_body& body) {
    return inbox_on_disk::say(from, devices[from], body);
  }

  template <class Answer>
  Answer ask(const wire::client_body& body) {
    auto number = say(phone, body);
    BOOST_REQUIRE((answers.contains({phone, number})));
    return std::get<Answer>(wire::decode_server(answers[{phone, number}])->body);
  }

  wire::conversation change(uint64_t i, how what, bool yes, time_us until = 0) {
    return ask<wire::conversation>(wire::change_conversation{room_of(i), what, yes, until});
  }

  ec refusal(const wire::client_body& body) {
    return ask<wire::error>(body).code;
  }

  wire::conversations_page page(list which = list::shown) {
    return ask<wire::conversations_page>(wire::list_conversations{{}, 0, which});
  }

  std::vector<uint64_t> order(list which = list::shown) {
    std::vector<uint64_t> result;
    for (auto& x : page(which).conversations)
      result.push_back(index_of(x.id));
    return result;
  }

  /// What the laptop was told of a conversation, the last time.
  std::optional<wire::conversation> told() {
    std::optional<wire::conversation> result;
    for (auto& x : pushes[laptop]) {
      auto push = wire::decode_server(x);
      if (auto state = std::get_if<wire::conversation>(&push->body))
        result = *state;
    }
    return result;
  }
};

} // namespace parley::testing::lists
