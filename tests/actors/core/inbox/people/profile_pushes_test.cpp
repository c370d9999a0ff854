#include "schema/limits/delivery.hpp"
#include "tests/actors/core/inbox/devices_on_disk.hpp"

#include <algorithm>

BOOST_AUTO_TEST_SUITE(profile_pushes_test)

using namespace parley;
using namespace parley::testing;

namespace {

using names = std::vector<std::string>;

/// Ada's phone is online, and has got Bob's profile.
struct with_bob : devices_on_disk {
  const user_id bob = user_of("bob");
  session_id from = connection();
  origin_ptr caller;
  names pushed;
  size_t announcements = 0;

  with_bob() {
    store_bob("Bob");
    wire::login login{"ada", {}, "token 7"};
    login.profiles = true;
    BOOST_REQUIRE((code_of(ask(from, login)) == ec::none));
    BOOST_REQUIRE((code_of(ask_on_phone(wire::ask_people{{"bob"}})) == ec::none));
  }

  void carry(actions&& out) override {
    for (auto& x : out.parcels) {
      for (auto& item : x.frames)
        if (auto said = wire::decode_server(item.bytes); said && item.request == 0)
          if (auto page = std::get_if<wire::profiles>(&said->body))
            for (auto& one : page->people)
              pushed.emplace_back(one.shown.display_name);
      if (x.login)
        caller = x.login;
    }
    for (auto& x : out.inboxes)
      announcements += std::holds_alternative<profile_change>(x.what) ? 1 : 0;
    devices_on_disk::carry(std::move(out));
  }

  wire::server_body ask_on_phone(const wire::client_body& body) {
    requests burst{caller, {}};
    auto bytes = wire::encode(wire::client_frame{++numbers, body});
    auto decoded = wire::decode_client(bytes);
    burst.items.push_back({numbers, std::move(decoded->body), std::move(bytes)});
    step(inbox_event{std::move(burst)});
    return wire::decode_server(answers.at({from, numbers}))->body;
  }

  void store_bob(const std::string& display_name) {
    record::account account{"bob", record::role::person, "hash", {}, 1};
    account.profile.display_name = display_name;
    put(keys::account(bob), record::encode(account));
  }

  void rename_bob(const std::string& display_name) {
    store_bob(display_name);
    step(inbox_event{changed_profiles{std::make_shared<const std::vector<user_id>>(1, bob)}});
  }

  /// Gives the inbox the ticks that it asks for.
  void pass(std::chrono::microseconds time) {
    for (auto end = now.steady + time; inbox->next_deadline() <= end;) {
      auto pause = std::max(inbox->next_deadline(), now.steady) - now.steady;
      now.steady += pause;
      now.wall += pause.count();
      step(inbox_event{tick{}});
    }
  }

  /// Fills the phone's window with messages, and returns the ack that empties it.
  wire::ack fill_window() {
    auto chat = direct_conversation(ada, bob);
    record::mailbox box;
    box.title = "bob";
    box.joined = 1;
    put(keys::mailbox(ada, chat), record::encode(box));
    record::membership member;
    member.user = ada;
    member.joined = 1;
    step(inbox_event{membership_change{chat, 1, {}, member}});
    step(inbox_event{head{.conversation = chat}});
    burst all{chat, {}};
    for (seq_t seq = 1; seq <= limits::device_window; ++seq)
      all.messages.push_back({seq, seq, 1, ada, laptop, seq, frame{"12345678"}});
    step(inbox_event{new_messages{std::make_shared<const burst>(std::move(all))}});
    return {{{chat, limits::device_window}}};
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_device_that_does_not_read_gets_only_the_newest_profile_later, with_bob) {
  auto ack = fill_window();
  for (auto name : {"Bobby", "Robert"})
    rename_bob(name);
  BOOST_TEST(pushed.empty());
  say(from, phone, ack);
  BOOST_TEST((pushed == names{"Robert"}));
}

BOOST_FIXTURE_TEST_CASE(a_change_is_pushed_once_its_shard_answers_again, with_bob) {
  down = mask_of(shard_of(bob));
  rename_bob("Bobby");
  pass(std::chrono::seconds{30});
  BOOST_TEST(pushed.empty());
  down = 0;
  pass(std::chrono::seconds{30});
  BOOST_TEST((pushed == names{"Bobby"}));
}

BOOST_FIXTURE_TEST_CASE(only_a_durable_change_of_the_profile_is_announced, with_bob) {
  inbox->follow_format(record::format_with_profile_changes);
  holds_commits = true;
  say(from, phone, wire::set_profile{"Ada L.", ""});
  BOOST_TEST(announcements == 0U);
  holds_commits = false;
  step(committed{held, ec::none});
  BOOST_TEST(announcements == size_t{shard_count});
  restart();
  inbox->follow_format(record::format_with_profile_changes);
  ask(come(laptop), wire::set_profile{"Ada L.", ""});
  BOOST_TEST(announcements == size_t{shard_count});
}

BOOST_AUTO_TEST_SUITE_END()
