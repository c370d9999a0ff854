#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/support/callers.hpp"
#include "tests/support/codes.hpp"

#include <boost/test/unit_test.hpp>

#include <memory>
#include <string>

namespace parley::testing {

/// What the parts of ada's inbox share, without an inbox.
struct inbox_parts {
  const user_id ada = user_of("ada");
  const conversation_id chat{1, 2};
  actions out;
  core::inbox_state state{ada, 3};
  core::inbox_io io{state, {7}};

  inbox_parts() {
    state.out = &out;
    state.now = {1'700'000'000'000'000, std::chrono::hours{1}};
    state.account = record::account{"ada", record::role::person, {}, {}, state.now.wall};
  }

  void pass(std::chrono::microseconds time) {
    state.now.steady += time;
    state.now.wall += time.count();
  }

  /// A device that is online and knows where it is.
  core::online_device& add_device(uint64_t id) {
    auto& x = state.devices.emplace_back();
    x.id = {id};
    x.cursors_loaded = true;
    x.who = parley::testing::logged_in(
      origin{make_session({1}, id), ada, {id}, record::role::person, "ada"});
    return x;
  }

  /// A conversation of which ada is a member from its first message on.
  core::list_entry& add_chat(conversation_id id, seq_t head) {
    auto& x = state.list.try_emplace(id).first->second;
    x.box.joined = 1;
    x.head = x.head_ordinal = head;
    state.list.set_head_known(x, true);
    return x;
  }

  static waiting_request asked(uint64_t number, wire::client_body body = wire::logout{}) {
    auto from = parley::testing::logged_in(
      origin{make_session({1}, 1), user_of("ada"), {1}, record::role::person, "ada"});
    return {std::move(from), {number, std::move(body), {}}};
  }

  bool is_answered(uint64_t number) const {
    for (auto& parcel : out.parcels)
      for (auto& item : parcel.frames)
        if (item.request == number)
          return true;
    return false;
  }
};

} // namespace parley::testing
