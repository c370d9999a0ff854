#include "actors/core/web/json_input.hpp"

#include "schema/json/request.hpp"
#include "schema/limits/http.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(json_input_test)

using namespace parley;

BOOST_AUTO_TEST_CASE(both_parsers_give_the_same_value) {
  for (auto text :
       {R"({"b": {"a": []}, "a": 2, "": null})", R"(["\ud83d\ude00 \u0000\n", "雪", true])",
        "[0, -1, 18446744073709551615, -9223372036854775808, 1024.0, 1e3, 0.1]"}) {
    auto careful = wire::parse_json(text);
    auto quick = core::parse_ordinary_json(text);
    BOOST_REQUIRE(quick != nullptr);
    BOOST_TEST(quick->tree().dump() == careful.dump());
    BOOST_TEST(wire::tape_of(careful).front().tree().dump() == careful.dump());
  }
}

BOOST_AUTO_TEST_CASE(a_text_to_mend_or_refuse_is_left_to_the_careful_parser) {
  auto levels = limits::json_nesting + 1;
  for (auto& text : std::vector<std::string>{
         "", "{", "{} {}", R"({"a": 1, "a": 2})", R"(["\ud83d"])", R"(["\ude00"])", "[\"\xff\"]",
         "[18446744073709551616]", std::string(levels, '[') + std::string(levels, ']'),
         '"' + std::string(limits::web_body_bytes, 'x') + '"'})
    BOOST_TEST(!core::parse_ordinary_json(text), text.substr(0, 40));
}

BOOST_AUTO_TEST_SUITE_END()
