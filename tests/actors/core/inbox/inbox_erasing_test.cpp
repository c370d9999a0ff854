#include "tests/actors/core/inbox/inbox_on_disk.hpp"

#include "actors/core/jobs/orders.hpp"
#include "schema/limits/delivery.hpp"
#include "tests/support/read_row.hpp"

BOOST_AUTO_TEST_SUITE(inbox_erasing_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr size_t many = 2 * limits::conversations_at_once + 1;

struct erased_inbox : inbox_on_disk {
  erased_inbox() {
    put(keys::account(ada), record::encode(record::account{"ada", record::role::person, {}, {}}));
  }

  void carry(actions&& out) override {
    for (auto& x : out.outcomes)
      answer = x;
    for (auto& x : out.rooms)
      if (auto checked = std::get_if<user_checked>(&x.what))
        last_check = *checked;
      else if (std::holds_alternative<requests>(x.what))
        asked.push_back(x.to);
    for (auto& load : out.loads)
      for (auto& query : load.queries) {
        std::vector<row> found;
        BOOST_REQUIRE(run_query(disk, query, found).ok());
        largest_read = std::max(largest_read, found.size());
      }
    write_and_read(out);
  }

  /// One of the shard of Ada.
  conversation_id room(uint64_t number) const {
    return {ada.high, number};
  }

  /// Ada has left so many rooms that the first `count` drop out of her list.
  void drop_rooms(uint64_t count) {
    record::mailbox box{wire::conversation_kind::room, "old", 2, 1, 2, 0, 0, {}};
    for (uint64_t i = 1; i <= limits::past_conversations; ++i) {
      box.since = static_cast<time_us>(i);
      put(keys::mailbox(ada, room(i)), record::encode(box));
    }
    begin();
    for (uint64_t i = 1; i <= count; ++i)
      step(inbox_event{membership_change{{1, i}, 2, box.kind, {ada, "new", 1, 2, 0, {}}}});
    std::optional<std::string> dropped;
    BOOST_REQUIRE(read_row(disk, keys::mailbox(ada, room(count)), dropped).ok() && !dropped);
    begin();
  }

  std::vector<record::outbox> outbox() const {
    std::vector<row> found;
    BOOST_REQUIRE(run_query(disk, {keys::outbox(conversation_id{ada.high, ada.low})}, found).ok());
    std::vector<record::outbox> result;
    result.reserve(found.size());
    for (auto& x : found)
      result.push_back(*record::decode<record::outbox>(x.value.bytes()));
    return result;
  }

  size_t rooms_ordered() const {
    size_t result = 0;
    for (auto& x : outbox())
      result += x.wiped.size();
    return result;
  }

  const fact& execute(command_body what) {
    step(inbox_event{command{1, std::move(what)}});
    return answer.facts.at(0);
  }

  outcome answer;
  user_checked last_check;
  std::vector<conversation_id> asked; ///< By requests in the name of Ada.
  size_t largest_read = 0;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_user_is_erased_in_rooms_that_dropped_out_of_the_list, erased_inbox) {
  drop_rooms(many);
  execute(erase_user{});
  BOOST_TEST(rooms_ordered() == limits::past_conversations + many);
  BOOST_TEST(largest_read <= limits::conversations_at_once);
}

BOOST_FIXTURE_TEST_CASE(a_file_is_erased_in_rooms_that_dropped_out_of_the_list, erased_inbox) {
  drop_rooms(1);
  record::wipe what{.by = "service", .until = wire::for_ever, .file = std::string(32, 'x')};
  step(inbox_event{wipe_order{{room(0), 1, ada}, std::make_shared<const record::wipe>(what)}});
  BOOST_TEST(rooms_ordered() == limits::past_conversations + 1);
}

BOOST_FIXTURE_TEST_CASE(an_inbox_that_could_not_be_read_confirms_no_erasure, erased_inbox) {
  down = mask_of(shard_of(ada));
  begin();
  BOOST_REQUIRE(inbox->failed());
  actions out;
  record::wipe what{.by = "service", .until = wire::for_ever};
  inbox->step(wipe_order{{room(0), 1, ada}, std::make_shared<const record::wipe>(what)}, now, out);
  BOOST_TEST(out.appends.empty());
}

BOOST_FIXTURE_TEST_CASE(a_file_is_erased_in_a_chat_that_is_not_in_the_list_yet, erased_inbox) {
  begin();
  step(inbox_event{check_file{room(1), {}}});
  record::wipe what{.by = "service", .until = wire::for_ever, .file = std::string(32, 'x')};
  step(inbox_event{wipe_order{{room(0), 1, ada}, std::make_shared<const record::wipe>(what)}});
  BOOST_TEST(rooms_ordered() == 1u);
}

BOOST_FIXTURE_TEST_CASE(a_room_that_tells_a_deleted_account_of_itself_is_wiped, erased_inbox) {
  begin();
  step(inbox_event{command{1, close_for_good{}}});
  auto closing = outbox().at(0);
  step(inbox_event{closing_due{closing.conversation, closing.version}});
  BOOST_REQUIRE(rooms_ordered() == 0u);
  step(inbox_event{
    membership_change{room(1), 2, wire::conversation_kind::room, {ada, "new", 2, 0, 0, {}}}});
  BOOST_TEST(rooms_ordered() == 1u);
  BOOST_TEST(!read_row(disk, keys::mailbox(ada, room(1))));
}

BOOST_FIXTURE_TEST_CASE(an_account_is_deleted_in_rooms_that_dropped_out_of_the_list, erased_inbox) {
  drop_rooms(many);
  step(inbox_event{command{1, close_for_good{}}});
  auto closing = outbox().at(0);
  for (int repeat = 0; repeat < 2; ++repeat) {
    step(inbox_event{closing_due{closing.conversation, closing.version}});
    BOOST_TEST(rooms_ordered() == limits::past_conversations + many);
  }
  BOOST_TEST(disk.rows() == outbox().size() + 1); // The account.
}

BOOST_FIXTURE_TEST_CASE(a_closed_account_leaves_the_next_room_when_one_has_answered, erased_inbox) {
  constexpr auto rooms = 5 * limits::left_at_once;
  record::mailbox box{wire::conversation_kind::room, "tea", 1, 1, 0, 0, 0, {}};
  for (uint64_t i = 1; i <= rooms; ++i)
    put(keys::mailbox(ada, room(i)), record::encode(box));
  begin();
  step(inbox_event{command{1, close_for_good{}}});
  auto closing = outbox().at(0);
  step(inbox_event{closing_due{closing.conversation, closing.version}});
  for (size_t answered = 0; answered < asked.size(); ++answered) {
    BOOST_REQUIRE(asked.size() - answered <= limits::left_at_once);
    step(inbox_event{membership_change{asked[answered], 2, box.kind, {ada, "tea", 1, 2, 0, {}}}});
  }
  BOOST_TEST(asked.size() == rooms);
  BOOST_TEST(rooms_ordered() == rooms);
}

BOOST_FIXTURE_TEST_CASE(rooms_learn_when_strangers_have_caused_too_many_notes, erased_inbox) {
  for (uint64_t i = 1; i < limits::unlisted_per_user; ++i)
    put(keys::unlisted(ada, room(i)), record::encode(record::counter{1}));
  begin();
  auto is_full_for = [this](user_id host) {
    step(inbox_event{check_user{room(0), host}});
    return last_check.unlisted_full;
  };
  BOOST_TEST(!is_full_for(user_of("eve")));
  step(inbox_event{invitation_news{1, {.room = room(0), .is_note = true}}});
  BOOST_TEST(is_full_for(user_of("eve")));
  BOOST_TEST(!is_full_for(ada));
}

BOOST_FIXTURE_TEST_CASE(a_count_can_leave_out_orders_about_others, erased_inbox) {
  std::vector<record::outbox> all(4);
  all[0].wipe = {.by = std::string{service_name}, .seqs = {1}};
  all[1].wipe = core::all_words_of(user_of("bob"), 0);
  all[2].wipe = core::all_words_of(user_of("eve"), 0);
  all[3].closing = user_of("eve");
  for (uint64_t i = 0; i < all.size(); ++i) {
    all[i].conversation = room(i + 1);
    put(keys::outbox(all[i].conversation, 1), record::encode(all[i]));
  }
  begin_keeper();
  auto count = [this](count_erasures x) { return std::get<int64_t>(execute(x).value); };
  BOOST_TEST(count({}) == 4);
  BOOST_TEST(count({.conversation = room(1)}) == 1);
  BOOST_TEST(count({.user = user_of("bob")}) == 1);
}

BOOST_FIXTURE_TEST_CASE(cases_are_read_in_pages_and_the_oldest_are_listed, erased_inbox) {
  for (uint64_t i = 1; i <= many; ++i) {
    record::report_case x{.user = std::to_string(i), .until = wire::for_ever};
    x.opened = i == 7 ? 1 : static_cast<time_us>(2 * many - i);
    put(keys::report_case(room(i), 1), record::encode(x));
  }
  begin_keeper();
  auto& cases = execute(list_cases{false, 2});
  BOOST_TEST(largest_read <= limits::conversations_at_once);
  BOOST_TEST(std::get<fact::list>(cases.value).count == many);
  std::string users;
  for (auto& x : cases.facts)
    users += std::get<std::string>(std::ranges::find(x.facts, "user", &fact::name)->value) + ' ';
  BOOST_TEST(users == "7 " + std::to_string(many) + ' ');
}

BOOST_FIXTURE_TEST_CASE(orders_to_erase_are_counted_in_pages, erased_inbox) {
  for (uint64_t i = 1; i <= many; ++i) {
    record::outbox x{room(i), 1, wire::conversation_kind::room, {}};
    x.wipe.by = i % 4 == 1 ? service_name : "an admin";
    x.erases = i % 4 == 3;
    put(keys::outbox(x.conversation, x.version), record::encode(x));
  }
  begin_keeper();
  auto count = std::get<int64_t>(execute(count_erasures{}).value);
  BOOST_TEST(count == static_cast<int64_t>(many / 2 + 1));
  BOOST_TEST(largest_read <= limits::conversations_at_once);
}

BOOST_FIXTURE_TEST_CASE(a_purge_waits_for_the_names_of_cases_and_not_of_messages, erased_inbox) {
  for (seq_t seq : {seq_t{1}, keys::outbox_of_files | 1}) {
    record::outbox x{room(1), seq, wire::conversation_kind::room, {}, ada, {{seq, {}, true}}};
    put(keys::outbox(x.conversation, x.version), record::encode(x));
  }
  begin_keeper();
  BOOST_TEST(std::get<int64_t>(execute(count_erasures{}).value) == 1);
}

BOOST_AUTO_TEST_SUITE_END()
