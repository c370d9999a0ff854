#include "tools/parleyctl/render/render_actors.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(actors_lines_test)

using namespace parley;

namespace {

/// The answer of a node of release 0.5.0, which has no summary, references, names or times.
std::string shown(uint64_t silent) {
  facts rows{{"actor", 7, {{"kind", "courier"}, {"of", "shard 5"}, {"memory", fact::bytes{0}}}}};
  return ctl::actors_lines({fact{"kinds", facts{{"courier", 64}}},
                            {"silent", silent},
                            {"actors", fact::list{1}, std::move(rows)}},
                           {}, 100);
}

fact room_called(std::string_view name) {
  return {"actor", 7, {{"kind", "room"}, {"reference", "room/7@1"}, {"name", name}, {"rate", 5.0}}};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_list_with_gaps_says_so) {
  BOOST_TEST(shown(0).find("did not answer") == std::string::npos);
  BOOST_TEST(shown(3).starts_with(shown(0) + "3 of the shards and I/O threads did not answer"));
}

BOOST_AUTO_TEST_CASE(what_an_older_node_does_not_measure_is_a_dash) {
  BOOST_TEST(shown(0)
             == "kinds: outbox_relay 64\n\n"
                "ACTOR           NAME     RATE  WORKED  WAITED  WAITING  MEMORY  OPEN  HANDLED  AGE"
                "  IDLE\n"
                "outbox_relay 7  shard 5     -       -       -        -       -     -        -    -"
                "     -\n");
}

BOOST_AUTO_TEST_CASE(a_title_neither_steers_the_terminal_nor_displaces_the_load) {
  auto table = ctl::actors_table({room_called("\x1b[2J" + std::string(100, 'x') + "7")}, {}, 80);
  BOOST_TEST(table.find('\x1b') == std::string::npos);
  BOOST_TEST(table.find("..xxxxxxxxx7   5.0") != std::string::npos);
  BOOST_TEST(table.find("WAITED") < 80u);
}

BOOST_AUTO_TEST_CASE(columns_stay_aligned_beside_other_letters) {
  auto table = ctl::actors_table({room_called("café"), room_called("cafe")}, {}, 200);
  BOOST_TEST(table.find("café   5.0") != std::string::npos);
  BOOST_TEST(table.find("cafe   5.0") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
