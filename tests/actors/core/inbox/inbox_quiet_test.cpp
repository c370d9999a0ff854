#include "tests/actors/core/inbox/devices_on_disk.hpp"

#include "actors/core/inbox/logins/short_tokens.hpp"
#include "tests/support/callers.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>
#include <string>

// Logins for requests only, and devices that programs name.

BOOST_AUTO_TEST_SUITE(inbox_quiet_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

constexpr time_us second = 1'000'000;

struct fixture : devices_on_disk {
  origin_ptr let_in; ///< The last one.
  std::vector<outcome> outcomes;

  void carry(actions&& out) override {
    for (auto& x : out.parcels)
      if (x.login)
        let_in = x.login;
    for (auto& x : out.outcomes)
      outcomes.push_back(x);
    devices_on_disk::carry(std::move(out));
  }

  wire::server_body ask_quietly(std::string_view token) {
    return ask(connection(), wire::quiet_login{{"ada", {}, token, {}}});
  }

  std::vector<wire::device> list(session_id from) {
    return std::get<wire::devices>(ask(from, wire::list_devices{})).all;
  }

  wire::session make_device(std::string_view word, bool temporary = false) {
    wire::login x{"ada", "password", {}, {}};
    x.device = word;
    x.temporary = temporary;
    auto answered = ask(connection(), wire::quiet_login{x});
    BOOST_REQUIRE(std::holds_alternative<wire::session>(answered));
    return std::get<wire::session>(answered);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_quiet_login_disturbs_nobody) {
  auto here = come(phone);
  BOOST_TEST((code_of(ask_quietly(token_of(phone))) == ec::none));
  BOOST_TEST(let_in->quiet);
  BOOST_TEST((let_in->device == phone));
  BOOST_TEST(closed.empty());
  BOOST_TEST(list(here)[0].online);
  BOOST_TEST(!list(here)[1].online);
}

BOOST_AUTO_TEST_CASE(it_counts_as_use_to_some_minutes) {
  now.wall += 3600 * second;
  ask_quietly(token_of(old_phone));
  auto here = come(laptop);
  auto all = list(here);
  auto used = std::find_if(all.begin(), all.end(), [](auto& x) { return x.id == old_phone; });
  BOOST_TEST(used->last_used == now.wall);
}

BOOST_AUTO_TEST_CASE(a_wrong_token_lets_nobody_in) {
  BOOST_TEST((code_of(ask_quietly("token 70")) == ec::wrong_credentials));
}

BOOST_AUTO_TEST_CASE(the_same_word_is_the_same_device_with_another_token) {
  auto first = make_device("my script");
  auto again = make_device("my script");
  BOOST_TEST((first.device == again.device));
  BOOST_TEST((make_device("").device != make_device("").device));
}

BOOST_AUTO_TEST_CASE(devices_without_a_word_are_the_first_to_go) {
  auto named = make_device("my script").device;
  for (int i = 0; i < 40; ++i) {
    now.wall += second;
    make_device("");
  }
  auto here = come(laptop);
  auto all = list(here);
  for (auto id : {named, phone, old_phone, laptop})
    BOOST_TEST(std::any_of(all.begin(), all.end(), [id](auto& x) { return x.id == id; }));
}

BOOST_AUTO_TEST_CASE(a_temporary_device_is_gone_after_an_hour) {
  auto id = make_device({}, true).device;
  auto here = come(laptop);
  auto is_there = [&] {
    auto all = list(here);
    return std::any_of(all.begin(), all.end(), [id](auto& x) { return x.id == id; });
  };
  BOOST_TEST(is_there());
  now.wall += 3601 * second;
  now.steady += 3601s;
  BOOST_TEST(!is_there());
}

BOOST_AUTO_TEST_CASE(a_ticket_is_good_for_one_file_and_some_time) {
  wire::cursor file{{1, 2}, 5};
  auto until = now.wall / second + 100;
  auto proof = ticket_proof(ticket_key_of(hash_token(token_of(phone))), {1, 2}, 5, until);
  auto show = [&](const wire::cursor& what) {
    return code_of(ask(connection(), wire::ticket_login{"ada", phone, what, until, proof}));
  };
  BOOST_TEST((show(file) == ec::none));
  BOOST_TEST((let_in->file == file));
  BOOST_TEST((show({{1, 2}, 6}) == ec::wrong_credentials));
  BOOST_TEST((code_of(ask(connection(), wire::ticket_login{"ada", {99}, file, until, {}}))
              == ec::wrong_credentials)); // No device has an empty proof.
  now.wall += 100 * second;
  BOOST_TEST((show(file) == ec::token_expired));
}

BOOST_AUTO_TEST_CASE(rows_alone_make_tickets_only_for_a_library_that_takes_no_key) {
  const core::token_keys signing{"secret of this incarnation", {}, false};
  record::account account{"ada", record::role::person, "hash", {}, 1};
  account.token_key = make_token();
  account.devices.push_back({phone, hash_token(token_of(phone)), now.wall});
  put(keys::account(ada), record::encode(account));
  restart();
  inbox->sign_with(signing);
  auto accepts_derived_ticket = [&](device_id id) {
    auto stored = record::decode<record::account>(*read_row(disk, keys::account(ada)));
    auto known = std::ranges::find(stored->devices, id, &record::device::id);
    BOOST_REQUIRE((known != stored->devices.end()));
    auto until = now.wall / second + 100;
    auto proof = ticket_proof(ticket_key_of(known->token_hash), {1, 2}, 5, until);
    return code_of(ask(connection(), wire::ticket_login{"ada", id, {{1, 2}, 5}, until, proof}))
           == ec::none;
  };
  auto log_in_with = [&](const std::string& token, bool takes_key) {
    wire::login x{"ada", {}, token, {}};
    x.takes_ticket_key = takes_key;
    BOOST_REQUIRE((code_of(ask(connection(), x)) == ec::none));
  };

  log_in_with(token_of(phone), false);
  BOOST_TEST(accepts_derived_ticket(phone));
  log_in_with(token_of(phone), true);
  BOOST_TEST(!accepts_derived_ticket(phone));
  for (auto id : {phone, laptop}) {
    log_in_with(sign_short_token(signing, account, {id, now.wall + 100 * second}), false);
    BOOST_TEST(!accepts_derived_ticket(id));
  }
}

BOOST_AUTO_TEST_CASE(a_service_may_ask_in_a_users_name) {
  auto act = [this](scopes may) {
    auto who = parley::testing::logged_in(
      origin{connection(), user_of("shop"), {3}, record::role::service, "shop", true, may});
    wire::act_for body{"ada"};
    auto bytes = wire::encode(wire::client_frame{++numbers, body});
    requests burst{who, {{numbers, wire::act_for{"ada"}, bytes}}};
    step(inbox_event{std::move(burst)});
    return code_of(wire::decode_server(answers[{who->session, numbers}])->body);
  };
  BOOST_TEST((act(scope::act) == ec::none));
  BOOST_TEST((let_in->user == ada));
  BOOST_TEST(let_in->actor == "shop");
  BOOST_TEST(let_in->scopes == scope::act);
  BOOST_TEST((act(scope::rooms | scope::send) == ec::none));
  BOOST_TEST(let_in->scopes == scope::rooms);
  step(inbox_event{command{1, lock_account{lock_account::for_good}}});
  BOOST_TEST((act(scope::act) == ec::locked));
}

BOOST_AUTO_TEST_CASE(a_person_gets_no_api_key) {
  step(inbox_event{command{1, add_key{"ada", "web", scope::send}}});
  BOOST_TEST((outcomes.back().code == ec::name_taken));
}

// -- the end of an account ------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_closed_account_lets_nobody_in_and_keeps_its_name) {
  auto here = come(laptop);
  BOOST_TEST((code_of(ask(here, wire::close_account{})) == ec::none));
  BOOST_TEST((closed[here] == ec::revoked));
  BOOST_TEST((code_of(ask_quietly(token_of(phone))) == ec::wrong_credentials));
  restart();
  BOOST_TEST(
    (code_of(ask(connection(), wire::login{"ada", "password", {}, {}})) == ec::wrong_credentials));
  BOOST_TEST((log_in(connection(), phone) == ec::wrong_credentials));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
