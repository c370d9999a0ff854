#include "actors/core/web/json_stream.hpp"

#include "schema/codec.hpp"

#include <boost/test/unit_test.hpp>

using namespace parley;

BOOST_AUTO_TEST_SUITE(json_stream_test)

BOOST_AUTO_TEST_CASE(tickets_are_fresh_however_old_the_connection_is) {
  core::written_pushes shared;
  core::json_stream stream{shared};
  auto text_of = [&stream](const wire::server_body& x) {
    auto bytes = wire::encode(wire::server_frame{1, x});
    stream.write(bytes.bytes());
    return stream.take_text();
  };
  text_of(wire::session{{1, 1}, {7}, "token", 0});
  auto avatar = "file:" + std::string(64, 'a');
  for (int day : {0, 1, 30}) {
    stream.step(std::chrono::days{day});
    auto end = "~" + std::to_string((day + 1) * 86400) + "~";
    BOOST_TEST(text_of(wire::user_profile{{2, 2}, "bob", {{}, avatar}}).find(end)
               != std::string::npos);
  }
}

BOOST_AUTO_TEST_SUITE_END()
