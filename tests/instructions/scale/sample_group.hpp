#pragma once

#include "tests/instructions/scale/bench_node.hpp"

#include <utility>
#include <vector>

namespace parley::scale {

/// Users who talk only among themselves. A large store consists of many such groups.
struct group_shape {
  size_t users = 0;
  size_t rooms = 0;                               ///< Each has three members and ten messages.
  std::vector<std::pair<size_t, size_t>> chats{}; ///< Each has one message.

  conversation_id room(size_t group, size_t number) const {
    return room_conversation(user_of(user_name(group, number % users)),
                             device_id{number % users + 1}, number + 1);
  }

  /// Returns the ids of a group's users, and then those of its conversations.
  std::vector<user_id> ids(size_t group) const {
    std::vector<user_id> result;
    result.reserve(users + rooms + chats.size());
    for (size_t i = 0; i < users; ++i)
      result.push_back(user_of(user_name(group, i)));
    for (size_t i = 0; i < rooms; ++i)
      result.push_back(same_bits<user_id>(room(group, i)));
    for (auto [a, b] : chats)
      result.push_back(same_bits<user_id>(direct_conversation(result[a], result[b])));
    return result;
  }
};

/// Returns the rows that a node writes for group 0, whose users read their lists and then leave.
inline std::shared_ptr<store> sample_group(const group_shape& shape) {
  bench_node node{std::make_shared<memory_store>()};
  for (size_t i = 0; i < shape.users; ++i) {
    node.import(user_name(0, i), device_id{i + 1}, token_of_all);
    node.connect();
    node.post_login(i, user_name(0, i));
  }
  node.pass_online(1s);
  for (size_t i = 0; i < shape.rooms; ++i) {
    auto second = user_name(0, (i + 1) % shape.users);
    auto third = user_name(0, (i + 2) % shape.users);
    node.post(i % shape.users, wire::create_room{i + 1, "a room", {second, third}, false});
    node.pass_online(100ms);
    for (size_t n = 0; n < 10; ++n) {
      node.post_text((i + n % 3) % shape.users, shape.room(0, i), "");
      node.run();
    }
  }
  for (auto [a, b] : shape.chats) {
    node.post_text(a, {}, user_name(0, b));
    node.pass_online(100ms);
  }
  for (size_t i = 0; i < shape.users; ++i) {
    node.post(i, wire::list_conversations{{}, 50, wire::conversation_list::shown});
    node.pass_online(1s);
  }
  node.pass_online(1s);
  expect(node.answered == node.asked, "the sample's requests are answered");
  for (size_t i = 0; i < shape.users; ++i)
    caf::anon_send(node.guests[i], caf::io::connection_closed_msg{bench_node::line(i)});
  for (auto second = 0; second < 60; ++second)
    node.pass(1s);
  return node.disk->clone();
}

} // namespace parley::scale
