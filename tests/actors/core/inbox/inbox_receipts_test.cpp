#include "schema/limits/delivery.hpp"
#include "tests/actors/core/inbox/inbox_on_disk.hpp"

BOOST_AUTO_TEST_SUITE(inbox_receipts_test)

using namespace parley;
using namespace parley::testing;

namespace {

const session_id phone = make_session({1}, 1);
constexpr device_id phone_device{7};

/// Whom the conversation is with, or that it is a room; and what ada did there.
enum class company : uint8_t { contact, blocked, written_to, stranger, room };

/// Ada gets two messages and reads one of them.
struct fixture : inbox_on_disk {
  const conversation_id chat{1, 1};
  std::vector<receipt> receipts;
  bool wrote = false;

  void carry(actions&& out) override {
    write_and_read(out);
    for (auto& x : out.rooms)
      if (auto told = std::get_if<receipt>(&x.what))
        receipts.push_back(*told);
      else if (std::holds_alternative<subscribe>(x.what))
        step(inbox_event{head{chat, 1, 1, 1, {}, true, wrote ? 1u : 0u, wrote ? 1u : 0u}});
  }

  void prepare(wire::visibility seen_by, company with) {
    record::account account{"ada", record::role::person, {}, {}, 1};
    account.visibility = seen_by;
    account.devices.push_back({phone_device, hash_token("token"), 1, true});
    record::mailbox box;
    box.kind =
      with == company::room ? wire::conversation_kind::room : wire::conversation_kind::direct;
    box.title = "bob";
    box.joined = box.version = 1;
    effect rows;
    rows.put(keys::account(ada), record::encode(account));
    rows.put(keys::mailbox(ada, chat), record::encode(box));
    rows.put(keys::cursor(ada, phone_device, chat), record::encode(record::cursor{1}));
    if (with == company::contact || with == company::blocked)
      rows.put(keys::contact(ada, user_of("bob")),
               record::encode(bob(2, with == company::blocked)));
    wrote = with == company::written_to;
    BOOST_REQUIRE(disk.write({&rows, 1}).ok());
  }

  static record::contact bob(uint64_t version, bool blocked) {
    return {user_of("bob"), "bob", version, wire::contact_state::contact, 1, {}, blocked};
  }

  void tell(seq_t seq) {
    wire::message what{
      chat, seq, seq, 1, user_of("bob"), "bob", {9}, 1, wire::content{{}, "hello"}};
    auto bytes = wire::encode_answer(0, what);
    effect row;
    row.put(keys::message(chat, seq), bytes);
    BOOST_REQUIRE(disk.write({&row, 1}).ok());
    burst all{chat, {{seq, seq, 1, what.sender, what.device, 1, bytes}}};
    step(inbox_event{new_messages{std::make_shared<const burst>(std::move(all))}});
  }

  /// What the room is told of ada, as "delivered/read"; nothing if that is nothing.
  std::string shown(wire::visibility seen_by, company with) {
    prepare(seen_by, with);
    begin();
    say(phone, {}, wire::login{"ada", {}, "token", {}});
    tell(2);
    tell(3);
    say(phone, phone_device, wire::ack{{{chat, 3}}});
    say(phone, phone_device, wire::read{{chat, 2}});
    return shown();
  }

  std::string shown() {
    receipts.clear();
    now.steady += limits::room_receipt_every;
    step(inbox_event{tick{}});
    BOOST_REQUIRE(!receipts.empty());
    BOOST_TEST((receipts.back().truly == record::reach{3, 2})); // Operators may know.
    auto& seen = receipts.back().shown;
    return seen == record::reach{}
             ? ""
             : std::to_string(seen.delivered) + '/' + std::to_string(seen.read);
  }
};

std::string shown(wire::visibility seen_by, company with) {
  return fixture{}.shown(seen_by, with);
}

} // namespace

BOOST_AUTO_TEST_CASE(who_is_seen_by_everyone_tells_everyone_but_who_is_blocked) {
  for (auto with : {company::contact, company::written_to, company::stranger, company::room})
    BOOST_TEST(shown(wire::visibility::everyone, with) == "3/2");
  BOOST_TEST(shown(wire::visibility::everyone, company::blocked) == "");
}

BOOST_AUTO_TEST_CASE(who_is_seen_by_contacts_tells_them_and_whom_they_wrote_to) {
  BOOST_TEST(shown(wire::visibility::contacts, company::contact) == "3/2");
  BOOST_TEST(shown(wire::visibility::contacts, company::written_to) == "3/2");
  BOOST_TEST(shown(wire::visibility::contacts, company::stranger) == "");
  BOOST_TEST(shown(wire::visibility::contacts, company::blocked) == "");
}

BOOST_AUTO_TEST_CASE(a_room_is_told_what_was_read_and_not_when_a_device_is_there) {
  BOOST_TEST(shown(wire::visibility::contacts, company::room) == "2/2");
}

BOOST_AUTO_TEST_CASE(who_is_seen_by_nobody_tells_nobody) {
  for (auto with : {company::contact, company::written_to, company::stranger, company::room})
    BOOST_TEST(shown(wire::visibility::nobody, with) == "");
}

BOOST_AUTO_TEST_CASE(who_is_not_blocked_any_more_is_told_though_no_device_is_there) {
  fixture all;
  BOOST_TEST(all.shown(wire::visibility::everyone, company::blocked) == "");
  all.step(inbox_event{detach{phone}});
  all.step(inbox_event{contact_news{all.chat, 3, fixture::bob(3, false)}});
  BOOST_TEST(all.shown() == "3/2");
}

BOOST_AUTO_TEST_SUITE_END()
