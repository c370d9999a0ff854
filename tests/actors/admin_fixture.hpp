#pragma once

#include "tests/actors/client_fixture.hpp"

#include "actors/admin/admin_session.hpp"
#include "actors/io/listener.hpp"
#include "schema/limits/requests.hpp"

#include <boost/test/unit_test.hpp>

namespace parley {

/// Admins at the endpoint of a node.
struct endpoint_fixture : client_fixture {
  admin_endpoint_ptr endpoint = std::make_shared<admin_endpoint>();
  caf::actor last; ///< The session of who came last.

  endpoint_fixture() {
    endpoint->dir = dir;
    dir->operators = endpoint;
    endpoint->set_keys({make_token(), make_token(), make_token()});
    endpoint->version = "1.2.3";
    endpoint->starts = 1;
    endpoint->started_at = now();
  }

  static time_us wall() {
    using namespace std::chrono;
    return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
  }

  std::chrono::microseconds now() {
    using namespace std::chrono;
    return duration_cast<microseconds>(scheduler.clock().now().time_since_epoch());
  }

  /// A connection, with its admin session.
  caf::io::connection_handle knock() {
    auto hdl = caf::io::connection_handle::from_int(static_cast<int64_t>(++connections));
    auto port = static_cast<uint16_t>(connections);
    network.provide_scribe("admin", port, hdl);
    ++endpoint->connections; // As the listener does.
    auto spawned = system.middleman().spawn_client(admin_session, "admin", port, endpoint);
    BOOST_REQUIRE(spawned);
    last = caf::actor_cast<caf::actor>(*spawned);
    guests.push_back(last);
    run();
    inputs.emplace(connections, frame_decoder{limits::frame_bytes});
    return hdl;
  }

  caf::io::connection_handle enter() {
    auto hdl = knock();
    ask(hdl, 1, admin::hello{admin::protocol_version, "a test", endpoint->keys().full});
    heard(hdl);
    return hdl;
  }

  void ask(caf::io::connection_handle to, uint64_t number, admin::request_body body) {
    send_bytes(to, admin::encode(admin::request{number, std::move(body)}).bytes());
  }

  /// The code of the one reply that came, which must be an error to `number`.
  ec refusal(caf::io::connection_handle from, uint64_t number) {
    auto frames = heard(from);
    BOOST_REQUIRE_EQUAL(frames.size(), 1u);
    auto x = *admin::decode_reply(frames[0]);
    BOOST_TEST(x.number == number);
    return std::get<admin::error>(x.body).code;
  }

  /// What `whom` says when it is looked at.
  template <class Use>
  void look_at(caf::io::connection_handle from, admin::addressee whom, Use use) {
    ask(from, 2, admin::give_command{std::move(whom), inspect_state{}});
    reply<facts>(from, 2, use);
  }

  static const fact& in(const facts& all, std::string_view name) {
    auto at =
      std::find_if(all.begin(), all.end(), [name](const fact& x) { return x.name == name; });
    BOOST_REQUIRE_MESSAGE(at != all.end(), name);
    return *at;
  }

  /// Why a client was sent away.
  ec closed(caf::io::connection_handle from) {
    for (auto& bytes : heard(from)) {
      auto decoded = *wire::decode_server(bytes);
      if (auto bye = std::get_if<wire::closing>(&decoded.body))
        return bye->why.code;
    }
    return ec::none;
  }

  device_id device_of(const std::string& name) const {
    std::optional<std::string> row;
    BOOST_REQUIRE(read_row(*database, keys::account(user_of(name)), row).ok());
    return record::decode<record::account>(*row)->devices.front().id;
  }

  /// Calls `use` with the one reply that came, which must be a T.
  template <class T, class Use>
  void reply(caf::io::connection_handle from, uint64_t number, Use use) {
    auto frames = heard(from);
    BOOST_REQUIRE_EQUAL(frames.size(), 1u);
    auto x = *admin::decode_reply(frames[0]);
    BOOST_TEST(x.number == number);
    BOOST_REQUIRE(std::holds_alternative<T>(x.body));
    use(std::get<T>(x.body));
  }
};

} // namespace parley
