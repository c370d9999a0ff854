#pragma once

#include "schema/limits/requests.hpp"
#include "tests/support/device.hpp"

namespace parley::testing {

struct one_node {
  node_process node{std::vector<std::string>{"--user-rate", "0"}}; // Some say a lot.
  device ada = import_person(node, "ada");
  device bob = import_person(node, "bob");

  /// Another device of the same user.
  device twin_of(const device& who) {
    return import_person(node, who.name());
  }

  /// Stores texts "FROM" .. "TO" for `to`, a full window at a time.
  void store(device& from, const std::string& to, uint64_t first, uint64_t last,
             const std::string& padding = "") {
    while (first <= last) {
      std::vector<uint64_t> requests;
      for (size_t bytes = 0; first <= last && requests.size() < limits::credit_sends
                             && bytes < limits::credit_bytes / 2;
           ++first) {
        auto body = std::to_string(first) + padding;
        bytes += body.size();
        requests.push_back(from.text(to, body));
      }
      for (auto request : requests)
        from.answer_as<wire::sent>(request);
    }
  }

  wire::conversation listed(device& who, conversation_id id) {
    auto page = who.ask<wire::conversations_page>(wire::list_conversations{{}, 0});
    for (auto& x : page->conversations)
      if (x.id == id) {
        auto result = x;
        result.title = result.last = {};
        return result;
      }
    throw std::runtime_error("the conversation is not in the list");
  }

  uint64_t unread(device& who, conversation_id id) {
    return listed(who, id).unread;
  }
};

} // namespace parley::testing
