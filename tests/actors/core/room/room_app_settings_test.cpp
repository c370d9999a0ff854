#include "schema/limits/apps.hpp"
#include "tests/actors/core/room/room_on_disk.hpp"

BOOST_AUTO_TEST_SUITE(room_app_settings_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct with_shop : room_on_disk {
  with_shop() {
    rules.backends = true;
    api_keys = {{"shop", scope::rooms | scope::send}};
    make("ada", {"bob"});
  }

  static wire::change_room setting(wire::room_change what, std::string_view text = {}) {
    return {id, what, text};
  }

  std::string data() {
    return std::string{std::get<wire::room>(ask("bob", wire::get_room{id})).data};
  }

  size_t entries(std::string_view prefix) {
    std::vector<row> found;
    BOOST_REQUIRE(
      run_query(disk, {keys::directory_entries<conversation_id>(shard_of(id), "acme", prefix)},
                found)
        .ok());
    return found.size();
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(two_patches_keep_each_others_fields, with_shop) {
  ask("shop", setting(wire::room_change::data, R"({"price": 80, "seller": {"a": 1, "b": 2}})"));
  ask("shop", setting(wire::room_change::data, R"({"sold": true, "seller": {"a": null}})"));
  wake();
  BOOST_TEST(data() == R"({"price":80,"seller":{"b":2},"sold":true})");
  BOOST_TEST(refusal("ada", setting(wire::room_change::data, "{}")) == ec::forbidden);
}

BOOST_FIXTURE_TEST_CASE(a_patch_that_makes_the_data_too_large_changes_nothing, with_shop) {
  auto half = [](const std::string& name) {
    return "{\"" + name + "\":\"" + std::string(1100, 'x') + "\"}";
  };
  ask("shop", setting(wire::room_change::data, half("a")));
  BOOST_TEST(refusal("shop", setting(wire::room_change::data, half("b"))) == ec::too_large);
  BOOST_TEST(data() == half("a"));
}

BOOST_FIXTURE_TEST_CASE(the_data_of_a_membership_ends_with_it, with_shop) {
  auto data_of_bob = [this] {
    auto page = std::get<wire::members_page>(
      ask("ada", wire::list_members{.room = id, .after{}, .with = {"data"}}));
    return std::string{std::ranges::find(page.members, "bob", &wire::member::name)->data};
  };
  ask("shop", wire::change_members{.room = id,
                                   .members = {"bob"},
                                   .what = wire::member_change::data,
                                   .data = R"({"seat":4})"});
  BOOST_TEST(data_of_bob() == R"({"seat":4})");
  say("bob", wire::leave{id});
  say("bob", wire::join{id});
  BOOST_TEST(data_of_bob() == "");
}

BOOST_FIXTURE_TEST_CASE(every_change_of_the_lists_carries_the_tags_once, with_shop) {
  say("shop", wire::change_room{.room = id, .what = wire::room_change::tags, .tags = {"sale"}});
  BOOST_TEST(outbox.back().members.size() == 2u);
  say("eve", wire::join{id});
  BOOST_TEST(
    (outbox.back().members.size() == 1 && outbox.back().tags == std::vector<std::string>{"sale"}));
}

BOOST_FIXTURE_TEST_CASE(the_rows_of_a_directory_follow_title_and_entrance, with_shop) {
  ask("shop", setting(wire::room_change::directory, "acme"));
  BOOST_TEST(entries("roo") == 1u);
  wake();
  say("ada", setting(wire::room_change::title, "Élan one two three four"));
  BOOST_TEST(
    (entries("roo") == 0 && entries("ela") == 1 && entries("") == limits::directory_words));
  ask("ada", setting(wire::room_change::access));
  BOOST_TEST(entries("") == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_recall_erases_prefixes_though_the_option_is_off_by_then, with_shop) {
  auto found = [this](std::string_view text) {
    return std::get<wire::found>(
             ask("bob", wire::search{.conversation = id, .text = text, .prefix = true}))
      .records.size();
  };
  rules.search = true;
  write("ada", "bicycle of before");
  rules.search_prefixes = true;
  auto seq = write("ada", "a blue bicycle 自行车");
  BOOST_TEST(
    (found("bicy") == 1 && found("blue bi") == 1 && found("行") == 1 && found("bicycle") == 2));
  BOOST_TEST((found("bicz") == 0 && found("blu bicycle") == 0 && found("blue x") == 0));
  rules.search_prefixes = false;
  ask("ada", change("ada", {seq}));
  std::vector<row> left;
  BOOST_REQUIRE(
    run_query(disk, {keys::with_prefix(key{}.byte(shard_of(id).value).byte('j'))}, left).ok());
  BOOST_TEST(left.size() == 3u); // The words of the first message.
}

BOOST_FIXTURE_TEST_CASE(the_writer_of_a_stopped_message_is_told_so_also_by_a_new_leader,
                        with_shop) {
  wire::grow piece{id, {}, 7, wire::grow_step::piece, 0, {{}, "half"}};
  wire::stop_growing stop{{id, user_of("ada"), 7}};
  ask("ada", piece);
  BOOST_TEST(refusal("bob", stop) == ec::forbidden);
  piece.counter = stop.counter = 8;
  piece.stoppable = true;
  ask("ada", piece);
  BOOST_TEST(refusal("bob", stop) == ec::none);
  BOOST_TEST(refusal("bob", stop) == ec::unknown_message);
  wake();
  auto told = std::get<wire::error>(
    ask("ada", wire::grow{id, {}, 8, wire::grow_step::end, 0, {{}, "half and more"}}));
  BOOST_TEST((told.code == ec::conflict && told.stopped));
  auto stored = std::get<wire::content>(history("bob").back().body);
  BOOST_TEST((stored.body == "half" && stored.is_interrupted()));
}

BOOST_AUTO_TEST_SUITE_END()
