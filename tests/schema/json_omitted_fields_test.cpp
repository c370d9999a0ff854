#include "schema/capnp_frame.hpp"
#include "schema/client.capnp.h"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/request.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

BOOST_AUTO_TEST_SUITE(json_omitted_fields_test)

using namespace parley;

namespace {

/// Returns what the node makes of a `putSettings` that a client has built itself.
std::optional<wire::put_settings> built_by_client(auto fill, frame& bytes) {
  bytes = build<wire::schema::ClientFrame>([&fill](auto out) { fill(out.initPutSettings()); });
  auto request = wire::decode_client(bytes);
  auto body = std::get_if<wire::put_settings>(&request.value().body);
  return body != nullptr ? std::optional{*body} : std::nullopt;
}

} // namespace

BOOST_AUTO_TEST_CASE(json_tells_a_default_value_from_an_omitted_field) {
  nlohmann::json fields{{"search", false}, {"directory", ""}, {"registration", "local"}};
  auto bytes = wire::read_request(1, "put_settings", fields, {user_of("ada"), 1});
  auto x = std::get<wire::put_settings>(wire::decode_client(bytes).value().body);
  BOOST_TEST((x.search == false && x.directory == ""));
  BOOST_TEST((x.registration == wire::registration::local));
  BOOST_TEST((!x.presence && !x.room_type));
}

BOOST_AUTO_TEST_CASE(in_capn_proto_a_default_value_counts_only_if_it_is_listed) {
  frame bytes;
  auto x = built_by_client([](auto out) { out.setSearch(false); }, bytes).value();
  BOOST_TEST((!x.search && !x.registration && !x.directory));
  x = built_by_client([](auto out) { out.setClear({"search"}); }, bytes).value();
  BOOST_TEST((x.search == false && !x.registration));
  BOOST_TEST(!built_by_client([](auto out) { out.setClear({"serach"}); }, bytes));
}

BOOST_AUTO_TEST_SUITE_END()
