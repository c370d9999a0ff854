#include "persistence/store_check.hpp"

#include "persistence/memory_store.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"
#include "schema/record.hpp"
#include "schema/rows/message_row.hpp"
#include "schema/tenants.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <set>

// What is found in a store that is not as it should be.

BOOST_AUTO_TEST_SUITE(store_check_test)

using namespace parley;

namespace {

const user_id ada = user_of("ada");
const user_id bob = user_of("bob");
const conversation_id chat = direct_conversation(ada, bob);
const std::string hash(limits::file_hash_bytes, 'h');
const file_ref file = *file_ref::of(hash, 5);

frame message_of(seq_t seq, const wire::content& content = {{}, "text"}) {
  wire::message x{chat, seq, seq, 1, ada, "ada", {3}, seq, content};
  return wire::encode_answer(0, x);
}

/// Ada and bob, who wrote ten messages, of which the first rows are shared.
struct fixture {
  memory_store rows;
  bool alone = true;
  std::set<std::string> on_disk{hash};
  store_counts counts;

  fixture() {
    record::conversation conversation;
    conversation.created = 1;
    put(keys::conversation(chat), record::encode(conversation));
    record::account account;
    account.name = "ada";
    put(keys::account(ada), record::encode(account));
    record::member member;
    member.truly.read = 10;
    put(keys::member(chat, ada), record::encode(member));
    put(keys::message(chat, 1), join_messages(std::vector{message_of(1), message_of(2)}));
    for (seq_t seq = 3; seq <= 10; ++seq)
      put(keys::message(chat, seq), message_of(seq));
    put(keys::cursor(bob, {4}, chat), record::encode(record::cursor{10, 0}));
  }

  void put(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(rows.write({&change, 1}, store::space::free).ok());
  }

  void erase(const key& at) {
    effect change;
    change.erase(at);
    BOOST_REQUIRE(rows.write({&change, 1}, store::space::free).ok());
  }

  std::vector<std::string> complaints() {
    std::vector<std::string> result;
    store_check check{
      rows, alone,
      [this](const file_ref& x) { return on_disk.contains(std::string{x.hash_bytes()}); },
      [&result](const std::string& what) { result.push_back(what); }};
    check.read_node();
    for (uint8_t i = 0; i < shard_count; ++i)
      check.read({i});
    for (uint8_t i = 0; i < shard_count; ++i)
      check.compare({i});
    counts = check.counts();
    return result;
  }

  /// The one thing that is wrong.
  std::string complaint() {
    auto all = complaints();
    for (auto& x : all)
      BOOST_TEST_MESSAGE(x);
    BOOST_REQUIRE(all.size() == 1u);
    return all.front();
  }

  const std::string name = "conversation " + to_hex(key{}.id(chat).bytes());
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(finds_nothing_where_all_is_well_and_counts_it) {
  BOOST_TEST(complaints().empty());
  BOOST_TEST(counts.users == 1u);
  BOOST_TEST(counts.direct_chats == 1u);
  BOOST_TEST(counts.rooms == 0u);
  BOOST_TEST(counts.messages == 10u);
  BOOST_TEST(counts.kinds['t'].rows == 9u);
}

BOOST_AUTO_TEST_CASE(finds_messages_that_are_missing) {
  erase(keys::message(chat, 5));
  erase(keys::message(chat, 6));
  BOOST_TEST(complaint() == name + ": messages 5 to 6 are missing");
  record::conversation conversation;
  conversation.created = 1;
  conversation.first = 7; // They were let go.
  put(keys::conversation(chat), record::encode(conversation));
  BOOST_TEST(complaints().empty());
}

BOOST_AUTO_TEST_CASE(finds_a_lost_end_by_those_who_know_of_it) {
  erase(keys::message(chat, 10));
  auto found = complaints();
  BOOST_REQUIRE(found.size() == 2u);
  std::sort(found.begin(), found.end());
  BOOST_TEST(found[0] == name + " ends at 9, and a device is at 10");
  BOOST_TEST(found[1] == name + " ends at 9, and a member is at 10");
  alone = false; // Where devices are may be newer than the chat.
  BOOST_TEST(complaint() == name + " ends at 9, and a member is at 10");
}

BOOST_AUTO_TEST_CASE(finds_rows_that_do_not_decode) {
  put(keys::account(bob), frame{std::string(8, '\xff')});
  auto account = keys::account(bob);
  BOOST_TEST(complaint() == "row " + to_hex(account.bytes()) + " does not decode");
  erase(account);
  put(keys::message(chat, 4), message_of(9));
  BOOST_TEST(complaints().front() == name + ": message 4 does not decode");
}

BOOST_AUTO_TEST_CASE(finds_files_that_are_named_and_not_there) {
  wire::content content;
  content.extra = std::make_shared<const wire::content_extra>(
    wire::content_extra{wire::file{"plan.pdf", "", file.size, file.hash_bytes()}});
  put(keys::message(chat, 4), message_of(4, content));
  BOOST_TEST(complaint() == name + ": message 4 names a file that its sender has not got");
  put(keys::kept_file(ada, file.id()), record::encode(record::kept_file{file, 1, 0}));
  BOOST_TEST(complaints().empty());
  on_disk.clear();
  BOOST_TEST(complaint() == "file " + to_hex(hash) + " is not on the disk");
  alone = false; // It may be on another one.
  BOOST_TEST(complaints().empty());
}

BOOST_AUTO_TEST_CASE(finds_a_tenants_row_without_its_entry_and_the_reverse) {
  alone = false;
  auto north = tenant_owner("north");
  auto club = room_conversation(bob, {}, 1);
  record::account account;
  record::conversation room;
  record::conversation pair;
  record::report_case report;
  room.kind = wire::conversation_kind::room;
  account.tenant = room.tenant = pair.tenant = report.tenant = "north";
  auto alone_with = direct_conversation(bob, bob);
  for (auto& [at, value, entry] :
       {std::tuple{keys::account(bob), record::encode(account),
                   keys::tenant_entry(north, keys::entry_kind::user, bob)},
        {keys::conversation(club), record::encode(room),
         keys::tenant_entry(north, keys::entry_kind::room, club)},
        {keys::conversation(alone_with), record::encode(pair),
         keys::tenant_entry(north, keys::entry_kind::chat, alone_with)},
        {keys::report_case(club, 3), record::encode(report), keys::case_entry(north, club, 3)}}) {
    put(at, value);
    BOOST_TEST(complaint() == "the index of a tenant lacks the entry " + to_hex(entry.bytes()));
    put(entry, record::encode(record::counter{1}));
    BOOST_TEST(complaints().empty());
    erase(at);
    BOOST_TEST(complaint()
               == "row " + to_hex(entry.bytes()) + " names nothing that belongs to its tenant");
    erase(entry);
  }
}

BOOST_AUTO_TEST_CASE(finds_a_list_that_is_ahead_or_behind_without_news_on_the_way) {
  record::mailbox box;
  box.joined = 1;
  box.version = 2;
  put(keys::mailbox(bob, chat), record::encode(box));
  BOOST_TEST(complaint().ends_with("lists it, and never was a member"));
  put(keys::member(chat, bob), record::encode(record::member{"bob", false, 1}));
  BOOST_TEST(complaint().ends_with("lists a later version of it"));
  erase(keys::mailbox(bob, chat));
  BOOST_TEST(complaint().ends_with("is a member, and does not list it"));
  put(keys::outbox(chat, 1), record::encode(record::outbox{}));
  BOOST_TEST(complaints().empty());
}

BOOST_AUTO_TEST_CASE(finds_a_contact_that_its_chat_does_not_have) {
  put(keys::contact(bob, ada), record::encode(record::contact{ada, "ada", 2}));
  BOOST_TEST(complaint().ends_with("has a later version of its contact"));
  put(keys::contact(bob, ada),
      record::encode(record::contact{ada, "ada", 0, wire::contact_state::contact}));
  BOOST_TEST(complaint().ends_with("has another contact or block"));
}

BOOST_AUTO_TEST_CASE(accepts_a_conversation_that_its_tenants_deletion_has_half_erased) {
  auto north = tenant_owner("north");
  record::conversation conversation;
  conversation.created = 1;
  conversation.tenant = "north";
  put(keys::conversation(chat), record::encode(conversation));
  put(keys::tenant_entry(north, keys::entry_kind::chat, chat), record::encode(record::counter{1}));
  erase(keys::message(chat, 1));
  BOOST_TEST(complaint() == name + ": messages 1 to 2 are missing");
  put(keys::tenant(north),
      record::encode(record::tenant{"north", 1, wire::tenant_state::deleting}));
  BOOST_TEST(complaints().empty());
}

BOOST_AUTO_TEST_CASE(finds_a_guest_without_an_account) {
  auto entry_of = [](user_id x) {
    return keys::tenant_entry(tenant_owner("north"), keys::entry_kind::guest, x);
  };
  put(entry_of(ada), record::encode(record::counter{1}));
  BOOST_TEST(complaints().empty());
  put(entry_of(bob), record::encode(record::counter{1}));
  BOOST_TEST(complaint().ends_with("names nothing that belongs to its tenant"));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
