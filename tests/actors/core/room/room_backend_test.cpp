#include "tests/actors/core/room/room_on_disk.hpp"

BOOST_AUTO_TEST_SUITE(room_backend_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct with_backends : room_on_disk {
  with_backends() {
    rules.backends = true;
    api_keys = {{"shop", scope::rooms | scope::send}, {"reader", scope::read}};
  }

  static wire::create_room managed(const std::vector<std::string_view>& members) {
    return {.nonce = 1, .title = "bike", .members = members, .managed = true};
  }

  /// Changes of members are answered through the outbox, so no answer means that it is done.
  ec outcome(const std::string& who, wire::client_body what) {
    auto number = say(who, std::move(what));
    auto body = answers.contains(number) ? answer_to(number) : wire::done{};
    auto error = std::get_if<wire::error>(&body);
    return error == nullptr ? ec::none : error->code;
  }

  wire::members_page settings() {
    return std::get<wire::members_page>(ask("shop", wire::list_members{id, {}, 0}));
  }

  std::map<std::string, wire::room_role> roles() {
    std::map<std::string, wire::room_role> result;
    for (auto& x : settings().members)
      result.emplace(x.name, x.role);
    return result;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, with_backends)

BOOST_AUTO_TEST_CASE(a_backend_ranks_above_the_owner_without_being_a_member) {
  make("ada", {"bob"});
  auto seq = write("ada", "hello");
  BOOST_TEST(outcome("shop", change("shop", {seq, wire::revision_kind::recall})) == ec::none);
  BOOST_TEST(outcome("shop", wire::kick{id, {"ada"}}) == ec::none);
  BOOST_TEST(outcome("shop", wire::invite{id, {"cyd"}}) == ec::none);
  BOOST_TEST(roles().size() == 2u);
  BOOST_TEST(outcome("cyd", wire::change_room{id, wire::room_change::claim}) == ec::forbidden);
  BOOST_TEST(outcome("bob", wire::change_room{id, wire::room_change::claim}) == ec::none);
}

BOOST_AUTO_TEST_CASE(a_backend_has_no_rank_until_all_nodes_know_the_format) {
  make("ada", {"bob"});
  rules.backends = false;
  BOOST_TEST(outcome("shop", wire::kick{id, {"bob"}}) == ec::unknown_conversation);
  BOOST_TEST(outcome("reader", wire::read_history{id}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_backend_has_no_rank_in_a_direct_chat) {
  say("ada", wire::send{{}, "bob", 1, 0, {{}, "hello"}});
  BOOST_TEST(outcome("shop", wire::list_members{id, {}, 0}) == ec::unknown_conversation);
  BOOST_TEST(history("reader").size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_backend_has_no_rank_in_the_room_of_broadcasts) {
  say("service", wire::broadcast{1, 0, {{}, "to all"}});
  BOOST_TEST(outcome("shop", wire::invite{id, {"bob"}}) == ec::unknown_conversation);
  BOOST_TEST(outcome("shop", change("shop", {1, wire::revision_kind::recall}))
             == ec::unknown_conversation);
}

BOOST_AUTO_TEST_CASE(a_managed_room_has_no_owner_and_only_backends_invite) {
  say("shop", managed({"ada"}));
  wake();
  BOOST_TEST((roles() == std::map<std::string, wire::room_role>{{"ada", wire::room_role::member}}));
  BOOST_TEST(outbox.at(0).members.size() == 1u);
  BOOST_TEST(outcome("ada", wire::change_room{id, wire::room_change::claim}) == ec::forbidden);
  BOOST_TEST(outcome("shop", wire::change_room{id, wire::room_change::transfer, "ada"})
             == ec::forbidden);
  BOOST_TEST(outcome("ada", wire::invite{id, {"bob"}}) == ec::forbidden);
}

BOOST_AUTO_TEST_CASE(a_person_makes_no_room_managed) {
  BOOST_TEST(outcome("ada", managed({})) == ec::forbidden);
  make("ada", {});
  BOOST_TEST(outcome("ada", wire::change_room{id, wire::room_change::managed}) == ec::forbidden);
}

BOOST_AUTO_TEST_CASE(a_managed_room_may_begin_without_members) {
  BOOST_TEST(std::get<wire::change>(ask("shop", managed({}))).seq == 1u);
  wake();
  BOOST_TEST(write("shop", "first") == 2u);
  auto renamed = ask("shop", wire::change_room{id, wire::room_change::title, "car"});
  BOOST_TEST(std::get<wire::change>(renamed).seq == 3u);
  BOOST_TEST(outbox.empty());
  BOOST_TEST(outcome("shop", wire::invite{id, {"ada"}}) == ec::none);
  BOOST_TEST(history("reader").size() == 4u);
}

BOOST_AUTO_TEST_CASE(a_backend_whose_list_is_full_gets_a_managed_room) {
  full.full = true;
  BOOST_TEST(outcome("service", wire::create_room{1, "bike", {}}) == ec::too_many_conversations);
  BOOST_TEST(outcome("shop", wire::create_room{1, "bike", {}}) == ec::none);
  BOOST_TEST(settings().managed);
  BOOST_TEST(outbox.empty());
}

BOOST_AUTO_TEST_CASE(the_owner_of_a_room_that_becomes_managed_is_an_admin) {
  make("ada", {"bob"});
  say("ada", wire::change_room{id, wire::room_change::transfer, "bob"});
  BOOST_TEST(outcome("shop", wire::change_room{id, wire::room_change::managed}) == ec::none);
  wake();
  BOOST_TEST((roles().at("ada") == wire::room_role::admin));
  BOOST_TEST(outcome("bob", wire::change_room{id, wire::room_change::claim}) == ec::forbidden);
}

BOOST_AUTO_TEST_CASE(a_room_becomes_managed_when_the_backend_that_owns_it_leaves) {
  make("shop", {"ada"});
  BOOST_TEST(outcome("shop", wire::leave{id}) == ec::none);
  wake();
  BOOST_TEST(settings().managed);
  BOOST_TEST(!roles().contains("shop"));
}

BOOST_AUTO_TEST_CASE(a_room_with_a_key_is_found_again_whatever_the_request_says) {
  quiet = true;
  auto what = managed({});
  what.key = "order-17";
  say("shop", what);
  what.title = "car";
  BOOST_TEST(std::get<wire::change>(ask("shop", what)).repeated);
  say("shop", wire::invite{id, {"ada"}});
  BOOST_TEST(std::get<wire::room>(ask("shop", wire::get_room{id})).key == "order-17");
  auto for_ada = std::get<wire::room>(ask("ada", wire::get_room{id}));
  BOOST_TEST(for_ada.title == "bike");
  BOOST_TEST(for_ada.key.empty());
}

BOOST_AUTO_TEST_CASE(the_link_of_a_backend_lets_in_until_it_is_revoked) {
  constexpr std::string_view code = "sixteen bytes ..";
  say("shop", managed({}));
  auto link =
    std::get<wire::links>(ask("shop", wire::change_links{id, wire::link_change::make, code}))
      .all.at(0)
      .id;
  wake();
  BOOST_TEST(outcome("ada", wire::enter{id, code}) == ec::none);
  say("shop", wire::change_links{id, wire::link_change::revoke, {}, 0, 0, link});
  BOOST_TEST(outcome("bob", wire::enter{id, code}) == ec::unknown_conversation);
  BOOST_TEST(roles().size() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
