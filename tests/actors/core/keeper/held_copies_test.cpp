#include "tests/actors/core/inbox/inbox_on_disk.hpp"

#include "schema/limits/delivery.hpp"
#include "schema/limits/safety.hpp"
#include "schema/limits/webhooks.hpp"
#include "tests/support/read_row.hpp"

BOOST_AUTO_TEST_SUITE(held_copies_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// The keeper of the shard of Ada, who has events about Bob.
struct holder : inbox_on_disk {
  holder() {
    begin_keeper();
  }

  void carry(actions&& out) override {
    confirmed += out.relays.size();
    for (auto& x : out.loads)
      x.latest = holds_other_shards; // Holds every read.
    write_and_read(out);
  }

  void order(const std::string& gone) {
    record::wipe what{.by = "service", .users = {user_of(gone)}, .forget = true};
    step(inbox_event{
      wipe_order{{{1, 2}, ++numbers, nobody}, std::make_shared<const record::wipe>(what)}});
  }

  static frame event_about(std::string_view name) {
    return encode(
      stored_event{event_type::contact_accepted, 1, {{"user", "ada"}, {"contact", name}}});
  }

  key letter(uint64_t number) const {
    return keys::dead_letter(same_bits<event_source>(ada), {1}, event_of_person | number);
  }

  bool is_about(const key& at, std::string_view name) const {
    return read_row(disk, at) == event_about(name).bytes();
  }

  const user_id nobody = nobody_in(shard_of(ada));
  size_t confirmed = 0;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(all_pages_of_dead_letters_lose_the_name_and_no_other, holder) {
  constexpr uint64_t last = limits::conversations_at_once + 1;
  for (uint64_t i = 0; i <= last; ++i)
    put(letter(i), event_about(i == 1 ? "eve" : "bob"));
  order("bob");
  BOOST_TEST(confirmed == 1u);
  BOOST_TEST(is_about(letter(0), deleted_name));
  BOOST_TEST(is_about(letter(1), "eve"));
  BOOST_TEST(is_about(letter(last), deleted_name));
}

BOOST_FIXTURE_TEST_CASE(an_event_that_is_refused_afterwards_brings_no_name_back, holder) {
  order("bob");
  now.steady += limits::webhook_answer_within;
  BOOST_TEST(!keeper->idle(now));
  dispatcher_rows refused;
  refused.what.put(letter(1), event_about("bob"));
  step(inbox_event{refused});
  BOOST_TEST(is_about(letter(1), deleted_name));
}

BOOST_FIXTURE_TEST_CASE(an_event_that_is_delivered_during_a_pass_stays_deleted, holder) {
  auto delivered = keys::person_event(ada, {1}, 1);
  auto waiting = keys::person_event(ada, {1}, 2);
  put(delivered, event_about("bob"));
  put(waiting, event_about("bob"));
  holds_other_shards = true;
  order("bob");
  step(rows{held_rows.back()}); // The notices. Now the events have been read.
  dispatcher_rows deletion;
  deletion.what.erase(delivered);
  step(inbox_event{deletion});
  holds_other_shards = false;
  step(rows{held_rows.back()});
  BOOST_TEST(confirmed == 1u);
  BOOST_TEST(is_about(waiting, deleted_name));
  BOOST_TEST(!is_about(delivered, deleted_name));
}

BOOST_FIXTURE_TEST_CASE(orders_that_come_during_a_pass_share_the_next_one, holder) {
  keeper->run_in_cluster(true); // There, a pass that changes nothing waits for a commit, too.
  auto waiting = keys::person_event(ada, {1}, 1);
  put(waiting, event_about("eve"));
  auto before = queries_made;
  holds_commits = true;
  order("bob");
  order("eve");
  order("dot");
  BOOST_TEST(confirmed == 0u);
  holds_commits = false;
  step(committed{held, ec::none});
  BOOST_TEST(confirmed == 3u);
  BOOST_TEST(is_about(waiting, deleted_name));
  BOOST_TEST(queries_made - before == 2u * 3u); // Notices, events, dead letters.
}

BOOST_FIXTURE_TEST_CASE(orders_beyond_the_limit_are_taken_when_older_ones_are_over, holder) {
  holds_commits = true;
  order("bob");
  for (size_t i = 1; i < limits::copy_orders + 3; ++i)
    order("user" + std::to_string(i));
  holds_commits = false;
  step(committed{held, ec::none});
  order("eve");
  BOOST_TEST(confirmed == limits::copy_orders);
  now.steady += std::chrono::minutes{1};
  put(letter(1), event_about("bob"));
  order("eve");
  BOOST_TEST(confirmed == limits::copy_orders + 1);
  BOOST_TEST(is_about(letter(1), "bob"));
}

BOOST_FIXTURE_TEST_CASE(any_number_of_rooms_can_erase_one_name_without_a_pause, holder) {
  for (size_t i = 0; i < limits::copy_orders + 3; ++i)
    order("bob");
  BOOST_TEST(confirmed == limits::copy_orders + 3);
}

BOOST_AUTO_TEST_SUITE_END()
