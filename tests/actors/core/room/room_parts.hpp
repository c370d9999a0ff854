#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/support/callers.hpp"
#include "tests/support/codes.hpp"

#include <boost/test/unit_test.hpp>

#include <memory>
#include <string>
#include <utility>

namespace parley::testing {

/// What the parts of a room share, without a room. Ada owns it, bob and eve are members.
struct room_parts {
  actions out;
  core::room_state room{{1, 2}};
  core::lookups reads{room};
  core::webhook_places places{room, reads};
  core::room_log log{room, places, {7}, 3};
  const user_id ada = user_of("ada");
  const user_id bob = user_of("bob");
  const user_id eve = user_of("eve");

  room_parts() {
    room.out = &out;
    room.now = {1'000'000, std::chrono::hours{1}};
    room.conversation =
      record::conversation{wire::conversation_kind::room, "room", false, room.now.wall};
    effect rows;
    for (std::string name : {"ada", "bob", "eve"}) {
      record::member x{name, name == "ada", 1};
      room.members.put(user_of(name), x, rows);
    }
  }

  static waiting_request asked_by(const std::string& name, uint64_t number,
                                  wire::client_body body = wire::leave{}) {
    auto from = parley::testing::logged_in(
      origin{make_session({1}, 1), user_of(name), {7}, record::role::person, name});
    return {std::move(from), {number, std::move(body), {}}};
  }

  /// Everything that was begun is durable.
  void commit() {
    log.flush();
    log.release(log.last(), [this](core::pending_append& x) {
      for (auto& answer : x.answers)
        out.parcels.push_back(std::move(answer));
    });
  }

  /// What was answered to `number`, or nothing.
  std::optional<wire::server_body> answer_to(uint64_t number) const {
    for (auto& parcel : out.parcels)
      for (auto& item : parcel.frames)
        if (item.request == number)
          return wire::decode_server(item.bytes)->body;
    return std::nullopt;
  }

  /// The code of a refusal; none if there is another answer, or no answer.
  ec refusal_of(uint64_t number) const {
    auto body = answer_to(number);
    auto error = body ? std::get_if<wire::error>(&*body) : nullptr;
    return error != nullptr ? error->code : ec::none;
  }
};

} // namespace parley::testing
