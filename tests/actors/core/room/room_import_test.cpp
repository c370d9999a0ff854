#include "schema/limits/apps.hpp"
#include "schema/limits/raft.hpp"
#include "tests/actors/core/room/room_on_disk.hpp"

BOOST_AUTO_TEST_SUITE(room_import_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr time_us long_ago = 1'600'000'000'000'000;

struct importing : room_on_disk {
  importing() {
    rules.backends = true;
    api_keys = {{"shop", scope::import | scope::read | scope::rooms}};
  }

  static wire::import_batch batch(seq_t start, std::vector<wire::imported_message> messages) {
    auto head =
      std::make_shared<const wire::conversation_head>(wire::conversation_head{long_ago, "bike"});
    return {
      .room = id, .fingerprint = 7, .head = head, .start = start, .messages = std::move(messages)};
  }

  static wire::import_batch last(seq_t start, std::vector<wire::member_state> members) {
    return {
      .room = id, .fingerprint = 7, .start = start, .members = std::move(members), .last = true};
  }

  static wire::imported_message by(std::string_view sender, std::string_view words) {
    return {sender, long_ago + 1, {{}, words}};
  }

  wire::imported send(const wire::import_batch& x) {
    return std::get<wire::imported>(ask("shop", x));
  }

  void order_wipe(const std::string& user) {
    record::wipe what{.by = "service", .users = {user_of(user)}, .until = wire::for_ever};
    step(
      room_event{wipe_order{{id, 5, user_of(user)}, std::make_shared<const record::wipe>(what)}});
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_batch_that_does_not_start_at_the_head_is_ignored, importing) {
  auto first = batch(2, {by("ada", "one"), by("bob", "two")});
  BOOST_TEST(send(first).next == 4u);
  wake();
  BOOST_TEST(send(first).next == 4u);
  BOOST_TEST(send(batch(5, {by("ada", "too early")})).next == 4u);
  BOOST_TEST(send(last(4, {{"ada"}})).ended);
  BOOST_TEST(send(first).ended);
  BOOST_TEST(history("ada").size() == 3u);
  BOOST_TEST(shown("ada", 3).time == long_ago + 1);
}

BOOST_FIXTURE_TEST_CASE(other_lines_and_a_room_in_use_are_conflicts, importing) {
  send(batch(2, {by("ada", "one")}));
  auto changed = batch(3, {by("ada", "two")});
  changed.fingerprint = 8;
  BOOST_TEST(refusal("shop", changed) == ec::conflict);
  importing other;
  other.make("ada", {});
  BOOST_TEST(other.refusal("shop", batch(2, {by("ada", "one")})) == ec::conflict);
}

BOOST_FIXTURE_TEST_CASE(a_batch_with_one_wrong_record_writes_nothing, importing) {
  nobody = user_of("eve");
  BOOST_TEST(refusal("shop", batch(2, {by("ada", "one"), by("eve", "two")})) == ec::unknown_user);
  BOOST_TEST(refusal("shop", batch(2, {by("ada", "one"), {"ada", long_ago, {{}, "older"}}}))
             == ec::malformed);
  BOOST_TEST(refusal("shop", batch(2, {{"ada", now.wall + 1, {{}, "later"}}})) == ec::malformed);
  BOOST_TEST(refusal("shop", wire::get_room{id}) == ec::unknown_conversation);
}

BOOST_FIXTURE_TEST_CASE(requests_and_orders_to_erase_wait_for_the_last_batch, importing) {
  send(batch(2, {by("ada", "one")}));
  BOOST_TEST((notes.at(0).invited == std::vector{user_of("ada")}));
  BOOST_TEST(refusal("shop", wire::get_room{id}) == ec::retry);
  order_wipe("ada");
  BOOST_TEST(confirmed.empty());
  send(batch(3, {by("ada", "two")}));
  send(last(4, {{"bob"}}));
  finish_jobs();
  BOOST_TEST(confirmed.size() == 1u);
  for (seq_t seq : {2, 3})
    BOOST_TEST(std::holds_alternative<wire::tombstone>(shown("bob", seq).body));
}

BOOST_FIXTURE_TEST_CASE(an_import_without_a_batch_for_a_day_ends_by_itself, importing) {
  send(batch(2, {by("ada", "one")}));
  now.wall += one_day - 1;
  wake();
  BOOST_TEST(refusal("shop", wire::get_room{id}) == ec::retry);
  ++now.wall;
  BOOST_TEST(refusal("shop", wire::get_room{id}) == ec::none);
}

BOOST_FIXTURE_TEST_CASE(lists_learn_where_a_member_began_and_stopped_reading, importing) {
  auto liked = by("ada", "one");
  liked.reactions = {{"bob", "+1"}, {"ada", "+1"}};
  BOOST_TEST(send(batch(2, {liked, by("ada", "two"), by("ada", "three"), by("ada", "four")})).next
             == 8u);
  send(last(8, {{.user = "bob", .stays = {{2, 2}, {6, 0}}, .unread_from = 7}}));
  auto& told = outbox.at(0).members.at(0);
  BOOST_TEST(told.ordinal == 2u);
  BOOST_TEST((told.headstart == record::headstart{7, 6, 3}));
  BOOST_TEST((history("bob").size() == 1 && history("bob", 3).at(0).seq == 6));
  BOOST_TEST(std::get<wire::revised>(shown("shop", 2).body).reactions.at(0).count == 2u);
  auto exported = std::get<wire::exported>(ask("shop", wire::export_page{id})).members.at(0);
  BOOST_TEST(
    (exported.stays.size() == 2 && exported.stays[1].first == 6 && exported.unread_from == 7));
}

BOOST_FIXTURE_TEST_CASE(records_of_a_closed_account_become_tombstones, importing) {
  nobody = user_of("eve");
  full.closed = true;
  send(batch(2, {by("eve", "secret")}));
  full.closed = false;
  send(last(3, {{"ada"}}));
  auto stored = shown("ada", 2);
  BOOST_TEST(std::holds_alternative<wire::tombstone>(stored.body));
  BOOST_TEST(stored.sender_name == deleted_name);
  BOOST_TEST(stored.ordinal == 1u);
}

BOOST_FIXTURE_TEST_CASE(many_words_reactions_and_members_fit_into_entries_of_a_log, importing) {
  rules.search = rules.search_prefixes = true;
  std::string words;
  std::vector<std::string> names;
  for (int i = 0; i < 2500; ++i)
    words += std::to_string(10'000 + i * 7) + " ";
  for (size_t i = 0; i < 3 * limits::import_records; ++i)
    names.push_back(std::string(60, 'n') + std::to_string(i));
  auto liked = by("ada", words);
  for (size_t i = 1; i < limits::import_records; ++i)
    liked.reactions.push_back({names[i], "+1"});
  auto end = send(batch(2, {liked})).next;
  for (size_t from = 0; from < names.size(); from += limits::import_records) {
    auto some = last(end, {});
    some.last = from + limits::import_records == names.size();
    for (size_t i = 0; i < limits::import_records; ++i)
      some.members.push_back({names[from + i]});
    BOOST_TEST(send(some).ended == some.last);
  }
  BOOST_TEST(largest_append <= limits::raft_entry_bytes);
  BOOST_TEST(outbox.size() == 3u);
  BOOST_TEST((outbox[0].version < outbox[1].version && outbox[1].version < outbox[2].version));
}

BOOST_AUTO_TEST_SUITE_END()
