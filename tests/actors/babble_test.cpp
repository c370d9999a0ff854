#include "actors/core/session/requests.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/client_fixture.hpp"
#include "tests/support/from_environment.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstdlib>
#include <random>
#include <set>
#include <string_view>

BOOST_AUTO_TEST_SUITE(babble_test)

using namespace parley;
using namespace std::chrono_literals;

// Clients that say anything at all: every request but those about files, in every state,
// with fields that are right, wrong or of somebody else, frames with flipped bits, disks
// that fill up. Whatever
// they say, each request is answered once, nothing is an internal error, and the node
// serves who comes then. PARLEY_SEED=N makes one life of it, PARLEY_SEEDS how many there are.

namespace {

constexpr std::array<std::string_view, 9> names{"ada",    "bob", "cyd",        "dot", "service",
                                                "nobody", "",    "Not a name", "ADA"};
constexpr size_t users = 5; ///< The first of them; the last one is a service.

const std::string long_text(limits::text_bytes, 'x');
const std::string too_long(limits::text_bytes + 1, 'x');
const std::array<std::string_view, 8> texts{"hello",
                                            "",
                                            "words of a house",
                                            "\xff\xfe",
                                            "\xe5\xae\xb6 \xe3\x81\x84\xe3\x81\x88",
                                            std::string_view{"nul\0", 4},
                                            long_text,
                                            too_long};

constexpr std::string_view api_key = "the key of a backend";
constexpr std::string_view sealing_key = "a public key of thirty-two bytes";

constexpr auto steps_of_life = 2000;

/// Requests that nobody answers.
bool is_silent(const wire::client_body& x) {
  return wire::is_any<wire::ack, wire::pong>(x);
}

struct babbler : client_fixture {
  struct client {
    caf::io::connection_handle line{};
    std::set<uint64_t> asked;
    bool open = false;
  };

  explicit babbler(uint64_t seed) : random(seed) {
    dir->agreed_format = record::format_version;
    dir->search = dir->notices = dir->sealing = true;
    for (size_t i = 0; i < users; ++i)
      make_account(i);
    conversations = {{1, 2}, {}};
    for (size_t i = 0; i < users; ++i)
      for (size_t j = 0; j <= i; ++j)
        conversations.push_back(direct_conversation(user_of(names[i]), user_of(names[j])));
  }

  /// With as many devices as there can be, for some will log out.
  void make_account(size_t user) {
    auto role = names[user] == "service" ? record::role::service : record::role::person;
    record::account account{std::string{names[user]}, role, {}, {}, 1};
    for (uint64_t i = 1; i <= limits::devices_per_user; ++i) {
      tokens[user].push_back(make_token());
      account.devices.push_back(
        {device_id{100 * user + i}, hash_token(tokens[user].back()), 1, true});
    }
    if (role == record::role::service)
      account.keys.push_back({"backend", hash_token(api_key),
                              scope::send | scope::rooms | scope::users | scope::read, 1});
    effect change;
    change.put(keys::account(user_of(names[user])), record::encode(account));
    BOOST_REQUIRE(disk->write({&change, 1}, store::space::free).ok());
  }

  // -- drawing ----------------------------------------------------------------------

  uint64_t below(uint64_t end) {
    return std::uniform_int_distribution<uint64_t>{0, end - 1}(random);
  }

  bool chance(unsigned percent) {
    return below(100) < percent;
  }

  template <class List>
  auto& one_of(List& list) {
    return list[below(list.size())];
  }

  std::string_view name() {
    return one_of(names);
  }

  conversation_id conversation() {
    return one_of(conversations);
  }

  /// Mostly a small number.
  uint64_t number() {
    return chance(90) ? below(20) : chance(50) ? random() : UINT64_MAX;
  }

  std::vector<std::string_view> some_names() {
    std::vector<std::string_view> result;
    while (chance(60))
      result.push_back(name());
    return result;
  }

  template <class Enum>
  Enum any(Enum last) {
    return static_cast<Enum>(below(static_cast<uint64_t>(last) + (chance(95) ? 1 : 3)));
  }

  std::string_view data() {
    return chance(80) ? R"({"a": {"b": null}})" : one_of(texts);
  }

  /// Few of them fit to the one before.
  wire::import_batch batch() {
    wire::import_batch result{.fingerprint = below(2), .start = 1 + below(4), .last = chance(50)};
    if (chance(50))
      result.users = {name(), name()};
    else
      result.key = name();
    result.head =
      std::make_shared<const wire::conversation_head>(wire::conversation_head{1, "title"});
    if (chance(50))
      result.messages = {{name(), 1 + static_cast<time_us>(below(2)), content(), {{name(), "+1"}}}};
    else
      result.members = {
        {name(), any(wire::room_role::owner), {{1 + below(2), below(3)}}, number()}};
    return result;
  }

  wire::content content() {
    wire::content result{chance(90) ? "" : "kind", one_of(texts)};
    if (chance(80))
      return result;
    auto extra = std::make_shared<wire::content_extra>();
    extra->reply_to = number();
    extra->mentions = some_names();
    extra->forwarded = name();
    extra->thread = chance(50) ? number() : 0;
    extra->mention_all = chance(10);
    extra->alert = any(wire::alert::ring);
    if (chance(10))
      extra->attachments.resize(below(12),
                                {"a.png", {}, number(), "a hash of thirty-two bytes ....."});
    if (chance(30))
      extra->thing = wire::location{chance(80) ? 52.5 : 1e300, 13.4, one_of(texts)};
    else if (chance(30))
      extra->thing =
        wire::file{"a.png", one_of(texts), number(), "a hash of thirty-two bytes ....."};
    else if (chance(20))
      extra->thing = wire::sealed{number(), one_of(texts)};
    result.extra = std::move(extra);
    return result;
  }

  wire::revision revision() {
    wire::revision result;
    result.target = number();
    result.kind = any(wire::revision_kind::unreact);
    if (result.kind == wire::revision_kind::edit)
      result.content = content();
    result.reaction = chance(80) ? "+1" : one_of(texts);
    return result;
  }

  wire::login login() {
    auto who = below(users);
    if (chance(3))
      return {names[who], "a wrong password", {}, {}};
    if (chance(3)) {
      wire::login result{names[who], {}, {}, {}};
      result.jwt = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhZGEifQ.no-signature";
      return result;
    }
    auto by = chance(95) ? who : below(users);
    return {names[who], {}, one_of(tokens[by]), {{conversation(), number()}}};
  }

  std::string_view link_code() {
    return chance(80) ? "sixteen bytes .." : one_of(texts);
  }

  wire::client_body body() {
    switch (below(135)) {
      case 0:
        return wire::hello{chance(95) ? wire::protocol_version : 7, "babbler", name()};
      case 1:
        return wire::register_account{name(), chance(80) ? "a password" : one_of(texts)};
      case 2:
        return login();
      case 3:
        return chance(10) ? wire::client_body{wire::logout{}} : wire::ping{};
      case 4:
        return wire::change_password{one_of(texts), "another password"};
      case 5:
        return wire::import_account{name()};
      case 6:
      case 7:
      case 8:
        return wire::send{conversation(), chance(50) ? name() : "", number(), number(), content()};
      case 9:
        return wire::ack{{{conversation(), number()}, {conversation(), number()}}};
      case 10:
        return wire::read{{conversation(), number()}};
      case 11:
        return wire::list_conversations{conversation(), static_cast<uint32_t>(number()),
                                        any(wire::conversation_list::hidden)};
      case 12:
        return wire::read_history{conversation(),
                                  number(),
                                  number(),
                                  static_cast<uint32_t>(number()),
                                  chance(50),
                                  0,
                                  0,
                                  chance(50),
                                  {},
                                  chance(20) ? number() : 0,
                                  chance(10)};
      case 13:
        return wire::create_room{number(),
                                 one_of(texts),
                                 some_names(),
                                 chance(50),
                                 any(wire::room_access::by_request),
                                 chance(20),
                                 chance(15),
                                 any(wire::history_access::all),
                                 chance(10) ? one_of(texts) : ""};
      case 14:
        return wire::invite{conversation(), some_names()};
      case 15:
        return wire::kick{conversation(), some_names()};
      case 16:
        return wire::join{conversation()};
      case 17:
        return wire::leave{conversation()};
      case 18:
        return wire::list_members{conversation(), user_of(name()), static_cast<uint32_t>(number()),
                                  any(wire::member_list::invited)};
      case 19:
        return wire::pong{};
      case 20:
      case 21:
        return wire::revise{conversation(), number(), number(), revision()};
      case 22:
        return wire::read_versions{conversation(), number()};
      case 23:
        return wire::hide{conversation(), {number(), number()}};
      case 24:
        return wire::typing{conversation(), {}};
      case 25: {
        wire::change_room result{conversation(), any(wire::room_change::managed), one_of(texts)};
        if (result.what == wire::room_change::transfer)
          result.text = name();
        result.keep = {number(), number()};
        result.quiet = chance(50);
        result.history = any(wire::history_access::all);
        result.seconds = static_cast<uint32_t>(number());
        return result;
      }
      case 26:
        return wire::change_members{conversation(), some_names(), any(wire::member_change::refuse),
                                    any(wire::room_role::admin), static_cast<time_us>(number())};
      case 27:
        return wire::change_contact{name(), any(wire::contact_change::remark), one_of(texts)};
      case 28:
        return wire::list_contacts{user_of(name()), static_cast<uint32_t>(number()),
                                   any(wire::contact_list::blocked)};
      case 29:
        return chance(50)
                 ? wire::client_body{wire::set_presence{any(wire::presence_change::visibility),
                                                        any(wire::visibility::nobody)}}
                 : wire::ask_presence{some_names(), any(wire::presence_wish::unwatch)};
      case 30:
        return wire::change_conversation{conversation(), any(wire::conversation_change::notify),
                                         chance(50), static_cast<time_us>(number()), number()};
      case 31:
        return wire::list_readers{conversation(), number(), user_of(name()),
                                  static_cast<uint32_t>(number())};
      case 32:
        return chance(80) ? wire::client_body{wire::list_devices{}}
                          : wire::revoke{{number()}, chance(5)};
      case 33:
        return chance(50) ? wire::client_body{wire::set_profile{one_of(texts), one_of(texts)}}
                          : wire::ask_profile{name()};
      case 34:
        return wire::read_online_times{name(), static_cast<time_us>(number()),
                                       static_cast<time_us>(number())};
      case 35:
        return wire::search{conversation(), one_of(texts), number(),
                            static_cast<uint32_t>(number())};
      case 36:
        return wire::read_notices{static_cast<uint8_t>(below(70)), static_cast<uint32_t>(number())};
      case 37:
        return wire::confirm_notices{
          {{static_cast<time_us>(number()), user_of(name()), conversation(), number()}}};
      case 38:
        return wire::prove{name(), number(), one_of(texts)};
      case 39:
        return wire::quiet_login{login()};
      case 40:
        return wire::ticket_login{name(),
                                  {number()},
                                  {conversation(), number()},
                                  static_cast<int64_t>(number()),
                                  one_of(texts)};
      case 41:
        return wire::act_for{name()};
      case 42:
        return chance(50) ? wire::client_body{wire::list_accounts{user_of(name()), 10}}
                          : wire::list_rooms{conversation(), static_cast<uint32_t>(number())};
      case 43:
        return chance(5) ? wire::client_body{wire::close_account{name()}} : wire::ping{};
      case 44:
        return wire::get_avatar{name(), name(), number()};
      case 45:
        return wire::set_privacy{any(wire::privacy_change::receipts), any(wire::audience::nobody),
                                 chance(50)};
      case 46:
        if (chance(30))
          return wire::list_invitations{conversation(), static_cast<uint32_t>(number())};
        return chance(50) ? wire::client_body{wire::ask_privacy{}} : wire::list_reports{};
      case 47:
        return wire::expel{conversation(), some_names(), static_cast<time_us>(number()),
                           one_of(texts), static_cast<uint32_t>(number())};
      case 48:
        return chance(50)
                 ? wire::client_body{wire::enter{conversation(), link_code(), chance(20)}}
                 : wire::change_links{
                     conversation(), any(wire::link_change::revoke), link_code(), 0, 0, number()};
      case 49:
        return wire::read_room_log{conversation(), number(), static_cast<uint32_t>(number())};
      case 50:
        return wire::report{chance(80) ? conversation() : conversation_id{},
                            std::vector<seq_t>(below(3), number()), name(),
                            any(wire::report_reason::other), one_of(texts)};
      case 51:
        return wire::grow{conversation(),
                          chance(50) ? name() : "",
                          1 + below(3),
                          any(wire::grow_step::interrupt),
                          static_cast<uint32_t>(below(2) * number()),
                          content()};
      case 52:
        return wire::read_growing{conversation(), user_of(names[below(users)]), 1 + below(3)};
      case 53:
        return chance(50) ? wire::client_body{wire::get_room{conversation()}}
                          : wire::resolve{chance(40)   ? "id:7"
                                          : chance(70) ? "key:7"
                                                       : one_of(texts)};
      case 54:
        return wire::put_user{name(),
                              chance(50) ? "" : one_of(texts),
                              {one_of(texts)},
                              false,
                              {chance(50), chance(50), chance(50), chance(5), chance(50)},
                              chance(50),
                              chance(80) ? "acme" : one_of(texts),
                              data()};
      case 55:
        return wire::issue_token{name(), {}, static_cast<uint32_t>(number()), one_of(texts)};
      case 56:
        if (chance(50))
          return wire::ask_people{some_names()};
        return chance(50) ? wire::client_body{wire::find_people{{one_of(texts), "acme"}}}
                          : wire::find_rooms{{one_of(texts), "acme"}};
      case 57:
        return wire::stop_growing{{conversation(), user_of(names[below(users)]), 1 + below(3)}};
      case 58:
        return batch();
      case 59:
        return chance(50) ? wire::client_body{wire::export_page{conversation()}}
                          : wire::list_blocks{name()};
      case 61:
        return chance(50) ? wire::client_body{wire::list_chats{{conversation()}}}
                          : wire::pull{number()};
      case 62:
        return wire::settle{number(), one_of(texts)};
      case 63:
        return wire::set_keys{sealing_key, chance(50), sealing_key, one_of(texts)};
      case 64:
        return wire::ask_keys{some_names(), chance(50), conversation()};
      case 65:
        return wire::commit_keys{conversation(), chance(50) ? name() : "",
                                 chance(80) ? 0 : number(), number(), one_of(texts)};
      case 66:
        return wire::read_key_log{conversation(), number(), chance(50)};
      case 67:
        return wire::pin_message{conversation(), number(), chance(70)};
      case 68:
        return wire::set_disappearing{conversation(), chance(50) ? name() : "",
                                      chance(70) ? 10 : static_cast<uint32_t>(number())};
      case 69:
        return wire::list_reactions{conversation(), number(), user_of(name()),
                                    static_cast<uint32_t>(number())};
      case 70:
        return wire::list_threads{conversation(), number(), static_cast<uint32_t>(number())};
      case 71:
        return wire::change_thread{conversation(), number(), any(wire::thread_change::following),
                                   number(), chance(50)};
      case 72:
        return chance(50) ? wire::set_push{} : wire::set_push{name(), one_of(texts)};
      case 75:
        return wire::use_vault{any(wire::vault_slot::passkeys), number(), one_of(texts)};
      case 77:
        return wire::put_tenant{one_of(texts), chance(50)};
      case 78:
        return wire::delete_tenant{{one_of(texts)}};
      case 79:
        return wire::list_tenants{};
      case 80:
        return wire::add_outsiders{conversation(), some_names()};
      case 81:
        return wire::room_type{
          "class", {{one_of(texts), {"write"}}, {"teacher", {"ban"}}}, chance(50)};
      case 82:
        return wire::delete_room_type{chance(50) ? "class" : one_of(texts)};
      case 83:
        return wire::rights_profile{one_of(texts), {"block"}, some_names()};
      case 84:
        return wire::set_roster{conversation(), one_of(texts), {{one_of(names)}}, "class"};
      case 85:
        return wire::put_words{{any(wire::word_action::flag), "class"}, one_of(texts)};
      case 86:
        return wire::find_cases{one_of(texts), static_cast<uint32_t>(number()), chance(50)};
      case 87:
        return wire::get_case{conversation(), number()};
      case 88:
        return wire::judge_case{conversation(), number(), any(wire::case_decision::locked)};
      case 90:
        return wire::get_tenant{one_of(texts)};
      case 91:
        return wire::delete_profile{one_of(texts)};
      case 92:
        return wire::ask_rights{};
      case 93:
        return wire::ask_words{any(wire::word_action::flag), chance(50) ? "class" : one_of(texts)};
      case 94:
        return wire::annotate{conversation(), number(), chance(50) ? "preview" : one_of(texts),
                              data()};
      case 95:
        return wire::vote{conversation(), number(), {number()}};
      case 96:
        return wire::end_poll{conversation(), number()};
      case 97:
        return wire::send_signal{conversation(), one_of(texts), data()};
      case 98:
        return wire::schedule{conversation(), chance(50) ? name() : "", number(),
                              static_cast<time_us>(number()), content()};
      case 99:
        return wire::unschedule{conversation(), number()};
      case 100:
        return wire::list_scheduled{chance(50) ? conversation() : conversation_id{}};
      case 101:
        return wire::remind{conversation(), number(), static_cast<uint32_t>(number())};
      case 102:
        return wire::list_files{
          conversation(), number(), 0, {}, name(), any(wire::file_filter::others)};
      case 103:
        return wire::search_all{one_of(texts), chance(20), {}, any(wire::file_filter::others)};
      case 104:
        return wire::unread_threads{chance(50) ? "" : one_of(texts)};
      case 105:
        return wire::read_all{};
      case 106:
        return wire::query_rooms{{one_of(texts)}, {}, name()};
      case 107:
        return wire::ask_delivery{conversation(), number(), name()};
      case 108:
        return wire::delete_conversation{conversation()};
      case 109:
        return wire::export_user{name(), one_of(texts)};
      case 110:
        return wire::erase_account{name()};
      case 111:
        return wire::get_erasure{{name()}};
      case 112:
        return wire::get_usage{one_of(texts), one_of(texts)};
      case 113:
        return wire::put_quotas{one_of(texts), number(), number()};
      case 114:
        return wire::get_user_deletion{{name()}};
      case 115:
        return wire::erase_conversation{{conversation()}};
      case 116:
        return wire::get_conversation_deletion{conversation()};
      case 117:
        return wire::erase_tenant{{one_of(texts)}};
      case 118:
        return wire::get_tenant_deletion{{one_of(texts)}};
      case 119:
        return wire::delete_case{conversation(), number()};
      case 120:
        return wire::schedule_tenant_deletion{one_of(texts), static_cast<uint32_t>(number())};
      case 121:
        return wire::cancel_tenant_deletion{{one_of(texts)}};
      case 122:
        return wire::deactivate_user{one_of(names)};
      case 123:
        return wire::reactivate_user{one_of(names)};
      case 124:
        return wire::list_audit_records{
          .since = static_cast<time_us>(number()), .page = one_of(texts), .user = one_of(names)};
      case 125:
        return wire::watch{conversation()};
      case 126:
        return wire::unwatch{{conversation()}};
      case 127:
        return wire::browse_rooms{.page = one_of(texts), .limit = static_cast<uint32_t>(number())};
      case 128:
        return wire::issue_viewer_token{{conversation()}, static_cast<uint32_t>(number())};
      case 129:
        return wire::clear_live{conversation(), some_names(), static_cast<time_us>(number())};
      case 130:
        return wire::put_settings{any(wire::registration::open), name(), chance(50) ? "" : "class",
                                  any(wire::visibility::nobody), chance(50)};
      case 131:
        return wire::ask_settings{};
      case 132: // Without the first text, which serves_who_comes() sends.
        return wire::put_app_words{any(wire::word_action::flag),
                                   texts[1 + below(texts.size() - 1)]};
      case 133:
        return wire::ask_app_words{any(wire::word_action::flag)};
      case 134:
        return wire::room_type{.type = "class",
                               .preset = chance(80) ? "team" : one_of(texts),
                               .without = {chance(80) ? "watcher_role" : one_of(texts)}};
      case 89:
        return wire::change_members{.room = conversation(),
                                    .members = some_names(),
                                    .what = wire::member_change::app_role,
                                    .app_role = one_of(texts)};
      case 73:
        return wire::ask_push{};
      case 74:
        return wire::quiet_hours{"22:00", chance(50) ? "07:00" : one_of(texts),
                                 chance(50) ? "UTC" : one_of(texts)};
      case 60:
        return wire::change_room{.room = conversation(),
                                 .what = any(wire::room_change::directory),
                                 .text = data(),
                                 .tags = some_names(),
                                 .if_changed = chance(50)};
      default:
        return wire::broadcast{number(), number(), content()};
    }
  }

  // -- talking ----------------------------------------------------------------------

  void come(client& x) {
    x = {connect(), {}, true};
    say(x.line, 1, wire::hello{});
    if (chance(20))
      say(x.line, 2, wire::quiet_login{{"service", {}, api_key, {}}});
    else if (chance(90))
      say(x.line, 2, login());
  }

  void ask(client& x) {
    auto what = body();
    said.insert(what.index());
    auto request = is_silent(what) ? 0 : ++requests;
    if (request != 0)
      x.asked.insert(request);
    say(x.line, request, std::move(what));
  }

  /// A frame, or two, with something wrong with them.
  void garble(client& x) {
    std::string bytes{wire::encode(wire::client_frame{0, body()}).bytes()};
    bytes += wire::encode(wire::client_frame{0, body()}).bytes();
    for (auto flips = below(4); flips > 0; --flips) {
      auto& byte = bytes[below(std::min<size_t>(bytes.size(), 200))];
      byte = static_cast<char>(byte ^ (1 << below(8)));
    }
    if (chance(20))
      bytes.resize(below(bytes.size()) + 1);
    send_bytes(x.line, bytes);
    x.asked.clear(); // Who knows what the node took it for.
    x.open = false;  // Nothing that follows need be understood.
    note(x);
  }

  void note(client& x) {
    for (auto& bytes : heard(x.line)) {
      auto decoded = wire::decode_server(bytes);
      BOOST_REQUIRE(decoded);
      auto error = std::get_if<wire::error>(&decoded->body);
      BOOST_REQUIRE((error == nullptr || error->code != ec::internal));
      BOOST_REQUIRE(
        (error == nullptr || error->text != text_of(ec::forbidden))); // It has a reason.
      if (auto made = std::get_if<wire::change>(&decoded->body))
        conversations.push_back(made->room);
      if (std::holds_alternative<wire::closing>(decoded->body)) {
        x.open = false;
        x.asked.clear();
      } else if (decoded->request > 2 && x.open) {
        BOOST_REQUIRE_MESSAGE(x.asked.erase(decoded->request) == 1,
                              "answer " << decoded->body.index() << " "
                                        << (error ? name_of(error->code) : "") << " to request "
                                        << decoded->request);
      }
    }
  }

  void step() {
    auto& x = clients[below(clients.size())];
    if (!x.open)
      come(x);
    else if (chance(4))
      garble(x);
    else
      ask(x);
    if (chance(1) && chance(50))
      chance(50) ? disk->fill() : disk->drain();
    if (chance(3))
      pass(std::chrono::milliseconds{below(chance(90) ? 2000 : 40'000)});
    for (auto& y : clients)
      if (y.open)
        note(y);
  }

  void live() {
    for (auto i = 0; i < steps_of_life; ++i)
      step();
    disk->drain();
    for (auto passed = 0ms; passed < 2 * limits::answer_within; passed += limits::session_tick) {
      pass(limits::session_tick);
      for (auto& x : clients)
        if (x.open)
          note(x);
    }
    for (auto& x : clients)
      BOOST_TEST(x.asked.empty());
    serves_who_comes();
  }

  /// Somebody new logs in, writes, and reads all that they wrote without a gap.
  void serves_who_comes() {
    auto new_one = log_in("zoe", import("zoe"));
    for (uint64_t i = 1; i <= 3; ++i)
      say(new_one, 10 + i, text("zoe", i, "hello"));
    say(new_one, 20,
        wire::read_history{direct_conversation(user_of("zoe"), user_of("zoe")), 1, 0, 100});
    size_t stored = 0;
    size_t shown = 0;
    for (auto& bytes : heard(new_one)) {
      auto decoded = *wire::decode_server(bytes);
      stored += std::holds_alternative<wire::sent>(decoded.body);
      if (auto page = std::get_if<wire::history_page>(&decoded.body))
        shown = page->records.size();
    }
    BOOST_TEST(stored == 3u);
    BOOST_TEST(shown == 3u);
  }

  std::mt19937_64 random;
  std::array<std::vector<std::string>, users> tokens; ///< Of devices.
  std::vector<conversation_id> conversations;
  std::array<client, 6> clients;
  std::set<size_t> said; ///< Of wire::client_body.
  uint64_t requests = 10;
};

/// Which the fixture has nobody for.
bool is_about_files(size_t request) {
  auto name = core::request_table[request].name;
  return name == "putFile" || name == "getFile" || name == "keepFile";
}

} // namespace

BOOST_AUTO_TEST_CASE(nothing_that_clients_say_breaks_a_node) {
  auto first =
    testing::from_environment("PARLEY_SEED", testing::from_environment("PARLEY_FIRST_SEED", 1));
  auto lives = std::getenv("PARLEY_SEED") ? 1 : testing::from_environment("PARLEY_SEEDS", 5);
  std::set<size_t> said;
  for (auto seed = first; seed < first + lives; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      babbler all{seed};
      all.live();
      said.merge(all.said);
    }
  if (lives == 1) // One life is too short for every request.
    return;
  for (size_t i = 1; i < core::request_table.size(); ++i)
    BOOST_TEST(said.contains(i) != is_about_files(i), core::request_table[i].name);
}

BOOST_AUTO_TEST_SUITE_END()
