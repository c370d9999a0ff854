#pragma once

#include "actors/admin/admin_session.hpp"
#include "tests/actors/town.hpp"
#include "tests/support/read_row.hpp"

namespace parley::testing {

/// The kinds of the rows that have this text.
inline std::string rows_with(const store& disk, const std::string& text) {
  std::string kinds;
  auto note = [&](std::string_view at, std::string_view value) {
    if (value.find(text + '\0') != std::string_view::npos)
      kinds += at[1];
    return true;
  };
  BOOST_REQUIRE(disk.scan({key{}.byte(0), key{}.byte(keys::node_range)}, note).ok());
  return kinds;
}

/// A town with an operator.
struct governed_town : town {
  governed_town() {
    endpoint->dir = dir;
    endpoint->set_keys({make_token(), make_token(), make_token()});
    connect_operator();
  }

  void connect_operator() {
    auto port = static_cast<uint16_t>(++connections);
    line = caf::io::connection_handle::from_int(port);
    network.provide_scribe("admin", port, line);
    ++endpoint->connections; // As the listener does.
    auto spawned = system.middleman().spawn_client(admin_session, "admin", port, endpoint);
    guests.push_back(caf::actor_cast<caf::actor>(*spawned));
    run();
    order(admin::hello{admin::protocol_version, "a test", endpoint->keys().full});
  }

  void order(admin::request_body what) {
    send_bytes(line, admin::encode(admin::request{++counter, std::move(what)}).bytes());
    rest();
  }

  void erase_bob(time_us since = 0) {
    order(admin::give_command{std::string{"bob"}, erase_user{since}});
  }

  /// The users of a town are the app's, so only a rights profile lets them close their accounts.
  void allow_closing() {
    auto token = make_token();
    import("backend", device_id{1}, token, record::role::service);
    lines["backend"] = log_in("backend", token);
    does("backend", wire::rights_profile{"default", {"close_account"}});
    for (int i = 0; i < 4; ++i) // New rights reach an open connection within 10 seconds.
      rest();
  }

  void close_bob() {
    if (!lines.contains("backend"))
      allow_closing();
    say(lines["bob"], 999, wire::close_account{});
    lines.erase("bob");
    for (int i = 0; i < 5; ++i)
      rest();
  }

  /// Nobody answers pings, so all connections end, and rooms and inboxes go to sleep.
  void let_pass(std::chrono::minutes time) {
    for (lines.clear(); time.count() > 0; --time)
      pass(1min);
    connect_operator();
  }

  void put(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(disk->write({&change, 1}).ok());
  }

  conversation_id bob_makes(std::string_view title, std::vector<std::string_view> members) {
    return does<wire::change>("bob", wire::create_room{++counter, title, std::move(members)}).room;
  }

  /// How many frames with this text the user has got.
  size_t got(const std::string& who, const std::string& text) {
    auto has = [&text](const std::string& x) { return x.find(text) != std::string::npos; };
    return static_cast<size_t>(std::ranges::count_if(received[who], has));
  }

  admin_endpoint_ptr endpoint = std::make_shared<admin_endpoint>();
  caf::io::connection_handle line;
  const std::string words = "words of his";
};

} // namespace parley::testing
