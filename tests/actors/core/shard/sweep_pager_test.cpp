#include "actors/core/shard/sweep_pager.hpp"

#include "schema/keys.hpp"
#include "schema/limits/rooms.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(sweep_pager_test)

using namespace parley;

namespace {

struct fixture {
  static constexpr shard_id shard{3};
  static constexpr std::chrono::hours long_pause{9};

  key_range all = keys::conversations(shard, {});
  moment now{0, std::chrono::hours{5}};
  core::sweep_pager pager{shard, all, long_pause, 100};

  fixture() {
    pager.lead(now);
  }

  static std::vector<row> full_page() {
    std::vector<row> page(limits::retention_page);
    page.back().key = keys::conversation({uint64_t{shard.value} << 58, 7});
    return page;
  }

  /// Waits for the next read, and returns where it begins.
  std::string next_read() {
    now.steady = pager.next_deadline();
    actions out;
    BOOST_REQUIRE(pager.tick(now, out));
    return std::string{out.loads.at(0).queries.at(0).range.from.bytes()};
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_page_is_read_again_if_a_question_about_it_gets_no_answer, fixture) {
  auto first = next_read();
  pager.take(full_page());
  actions out;
  pager.ask({{all}}, now, out);
  BOOST_TEST(next_read() == first);
}

BOOST_FIXTURE_TEST_CASE(after_a_short_page_it_pauses_and_begins_again, fixture) {
  auto first = next_read();
  pager.take(full_page());
  pager.turn(now);
  BOOST_TEST(next_read() > full_page().back().key.bytes());
  pager.take({});
  pager.turn(now);
  BOOST_TEST((pager.next_deadline() == now.steady + long_pause));
  BOOST_TEST(next_read() == first);
}

BOOST_FIXTURE_TEST_CASE(a_shard_is_swept_hourly_although_its_leader_keeps_changing, fixture) {
  constexpr std::chrono::microseconds term = std::chrono::minutes{10};
  auto sweeps = 0;
  for (now.wall = 1'700'000'000'000'000; now.steady < std::chrono::hours{29};) {
    core::sweep_pager next{{60}, all, std::chrono::hours{1}, 100};
    next.lead(now);
    now.steady += term;
    now.wall += term.count();
    actions out;
    sweeps += next.tick(now, out) ? 1 : 0;
  }
  BOOST_TEST(sweeps == 24);
}

BOOST_AUTO_TEST_SUITE_END()
