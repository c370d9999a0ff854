#include "persistence/store_check.hpp"
#include "schema/id_text.hpp"
#include "tests/actors/admin_fixture.hpp"

#include <set>

BOOST_AUTO_TEST_SUITE(catalog_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

using ids = std::set<conversation_id>;

/// A store of format 12 with three users, a room, a direct chat and an API key.
struct old_store : endpoint_fixture {
  std::string token = make_token();
  uint64_t counter = 0;
  conversation_id room;
  conversation_id chat;

  old_store() {
    dir->agreed_format = 12;
    for (auto name : {"ada", "bob", "eve"})
      import(name, device_id{1}, token);
    record::account shop{"shop", record::role::service, {}, {}, 1};
    shop.keys.push_back({"all", hash_token(token), scope::users | scope::rooms | scope::read, 1});
    put(keys::account(user_of("shop")), record::encode(shop));
    room = make_room();
    chat = write_to("bob");
  }

  void put(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(disk->write({&change, 1}).ok());
  }

  /// The views in the answer dangle.
  template <class Answer>
  Answer does(const std::string& who, wire::client_body what) {
    auto line = connect();
    say(line, 1, wire::hello{});
    wire::login login{who, {}, token, {}};
    say(line, 2, who == "shop" ? wire::client_body{wire::quiet_login{login}} : login);
    say(line, 3, std::move(what));
    for (auto tries = 0; tries < 100; ++tries, pass(20ms))
      for (auto& bytes : heard(line))
        if (auto got = *wire::decode_server(bytes); got.request == 3) {
          if (auto error = std::get_if<wire::error>(&got.body))
            BOOST_FAIL(error->text);
          caf::anon_send(guests.back(), caf::io::connection_closed_msg{line});
          return std::get<Answer>(got.body);
        }
    throw std::runtime_error("no answer");
  }

  conversation_id make_room() {
    return does<wire::change>("ada", wire::create_room{++counter, "tea", {"bob"}, false}).room;
  }

  conversation_id write_to(const char* peer) {
    return does<wire::sent>("ada", text(peer, ++counter, "hello")).conversation;
  }

  template <class Request>
  ids listed(uint32_t limit = 1) {
    ids result;
    Request request;
    request.limit = limit;
    do {
      auto page = does<wire::rooms_page>("shop", request);
      for (auto& x : page.rooms)
        BOOST_TEST(result.insert(x.id).second);
      request.after = page.next;
    } while (request.after);
    return result;
  }

  size_t shown_to_operator(admin::list_entries::kind what, std::string tenant = {}) {
    auto line = enter();
    size_t result = 0;
    for (admin::list_entries request{what, {}, {}, 0, std::move(tenant)};;) {
      ask(line, 2, request);
      auto more = false;
      reply<facts>(line, 2, [&](const facts& x) {
        result += x.front().facts.size();
        more = x.size() > 1 && from_hex(std::get<std::string>(x.back().value), request.after);
      });
      if (!more)
        return result;
    }
  }

  void pass_an_hour() {
    pass(61min); // A shard's first sweep waits 56 s, and then for its time within the hour.
    for (auto i = 0; i < 15; ++i)
      pass(1s);
  }

  void upgrade() {
    dir->agreed_format = record::format_version;
    pass_an_hour();
  }

  struct verdict {
    std::string complaints;
    bool has_catalog = false;
  };

  verdict checked() const {
    verdict result;
    store_check check{*disk, true, [](auto&) { return true; },
                      [&result](auto& x) { result.complaints += x; }};
    for (uint8_t i = 0; i < shard_count; ++i)
      check.read({i});
    result.has_catalog = check.counts().kinds.contains('_');
    return result;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, old_store)

BOOST_AUTO_TEST_CASE(nothing_is_written_while_a_node_has_an_earlier_format) {
  pass_an_hour();
  BOOST_TEST(!checked().has_catalog);
  BOOST_TEST((listed<wire::list_chats>() == ids{chat}));
}

BOOST_AUTO_TEST_CASE(lists_have_old_and_new_rows_before_and_after_the_backfill) {
  dir->agreed_format = record::format_version;
  ids rooms{room, make_room()};
  record::conversation old{wire::conversation_kind::room, "old", false, 1};
  old.noted = true;
  for (uint64_t i = 1; i <= 600; ++i) // Several pages in one shard.
    put(keys::conversation(*rooms.insert({1, i}).first), record::encode(old));
  BOOST_TEST((listed<wire::list_rooms>(100) == rooms));
  pass_an_hour();
  rooms.insert(make_room());
  ids chats{chat, write_to("eve")};
  BOOST_TEST((listed<wire::list_rooms>(100) == rooms));
  BOOST_TEST((listed<wire::list_chats>() == chats));
  BOOST_TEST(shown_to_operator(admin::list_entries::kind::rooms) == rooms.size());
  BOOST_TEST(checked().complaints == "");
}

BOOST_AUTO_TEST_CASE(the_list_of_chats_reads_no_room) {
  upgrade();
  disk->spoil(keys::conversation(room));
  BOOST_TEST((listed<wire::list_chats>() == ids{chat}));
}

BOOST_AUTO_TEST_CASE(the_list_of_keys_reads_no_person) {
  upgrade();
  auto line = enter();
  ask(line, 2, admin::give_command{std::string{"crm"}, add_key{"crm", "new", scope::read}});
  pass(1s);
  disk->spoil(keys::account(user_of("eve")));
  BOOST_TEST(shown_to_operator(admin::list_entries::kind::keys) == 2u);
  BOOST_TEST(shown_to_operator(admin::list_entries::kind::keys, "school") == 0u);
}

BOOST_AUTO_TEST_CASE(a_backfill_on_a_full_disk_is_repeated) {
  disk->fill();
  upgrade();
  disk->drain();
  ids chats{chat, write_to("eve")};
  BOOST_TEST((listed<wire::list_chats>() == chats));
  pass_an_hour();
  disk->spoil(keys::conversation(room));
  BOOST_TEST((listed<wire::list_chats>() == chats));
}

BOOST_AUTO_TEST_CASE(a_deleted_chat_is_not_listed_until_its_next_message) {
  dir->agreed_format = record::format_version;
  for (auto round = 0; round < 2; ++round, pass_an_hour()) { // Without and with the catalog.
    does<wire::change>("shop", wire::delete_conversation{chat});
    BOOST_TEST(listed<wire::list_chats>().empty());
    write_to("bob");
    BOOST_TEST((listed<wire::list_chats>() == ids{chat}));
  }
}

BOOST_AUTO_TEST_CASE(store_check_finds_a_missing_entry) {
  upgrade();
  import("mallory");
  BOOST_TEST(checked().complaints.starts_with("the catalog lacks"));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
