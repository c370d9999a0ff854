#include "tests/actors/core/room/room_on_disk.hpp"

#include <algorithm>

BOOST_AUTO_TEST_SUITE(room_size_limits_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

/// A room in which ada and bob are online.
struct fixture : room_on_disk {
  fixture() {
    make("ada", {"bob"});
  }

  void add_members(int count, bool online) {
    while (count-- > 0) {
      auto name = "u" + std::to_string(requests_made);
      say("ada", wire::invite{id, {name}});
      auto stored = rows_in(keys::with_prefix(keys::member(id, user_of(name)))).at(0);
      auto joined = record::decode<record::member>(stored.value.bytes())->joined;
      if (online)
        step(room_event{subscribe{user_of(name), 1, joined}});
    }
  }

  std::string limited() {
    std::string result;
    auto answer = ask("ada", wire::get_room{id});
    for (auto name : std::get<wire::room>(answer).limited)
      result.append(name).append(" ");
    return result;
  }

  /// Bob reads and types. Returns true if a push of this type follows.
  template <class Push>
  bool pushes() {
    now.steady += 2s;
    auto seq = write("ada", "words");
    tells.clear();
    step(room_event{receipt{user_of("bob"), {seq, seq}, {seq, seq}}});
    say("bob", wire::typing{id, {}});
    return std::ranges::any_of(tells, [](const tell& x) {
      auto shown = std::get_if<show>(&x.what);
      return shown && std::holds_alternative<Push>(wire::decode_server(shown->bytes)->body);
    });
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(typing_and_receipts_depend_on_who_is_online, fixture) {
  add_members(120, false);
  add_members(30, true);
  BOOST_TEST((pushes<wire::receipt>() && limited() == "rings "));
  add_members(1, true);
  BOOST_TEST((!pushes<wire::receipt>() && limited() == "rings receipts "));
  add_members(67, true);
  BOOST_TEST((pushes<wire::typing>() && limited() == "rings receipts "));
  add_members(1, true);
  BOOST_TEST((!pushes<wire::typing>() && limited() == "rings typing receipts "));
}

BOOST_FIXTURE_TEST_CASE(a_room_names_what_its_member_count_limits, fixture) {
  auto members = 2;
  for (auto [size, names] : {std::pair{32, ""},
                             {33, "rings "},
                             {256, "rings "},
                             {257, "push notices rings "},
                             {1000, "push notices rings "},
                             {1001, "push notices rings readers "}}) {
    add_members(size - std::exchange(members, size), false);
    BOOST_TEST(limited() == names);
  }
}

BOOST_AUTO_TEST_SUITE_END()
