#include "tests/actors/town.hpp"

#include <fstream>
#include <functional>

// The table "Who learns what" of docs/use/people.md. Each row is lived twice: once Bob does it, and
// once he does not. Who receives anything else in the two lives, be it a push, an answer, an error
// or the size of a page, has learned it.

BOOST_AUTO_TEST_SUITE(who_learns_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// What happens in a life; `it` is what differs.
using story = std::function<void(town&, bool it)>;

std::map<std::string, transcript> live(const story& what, bool it, bool sealed = false) {
  town x{sealed};
  what(x, it);
  x.rest();
  for (auto& name : observers)
    x.pry(name);
  return x.received;
}

/// Something that Bob does, or not, before everybody approaches him.
story first(std::function<void(town&)> act) {
  return [act = std::move(act)](town& x, bool it) {
    if (it)
      act(x);
    x.approach();
  };
}

/// The same, after they have.
story then(std::function<void(town&)> act) {
  return [act = std::move(act)](town& x, bool it) {
    x.approach();
    if (it)
      act(x);
  };
}

void receive_all(town& x) {
  for (auto [id, seq] : x.heads["bob"])
    x.ack(x.lines["bob"], id, seq);
}

void read_all(town& x) {
  for (auto [id, seq] : std::map{x.heads["bob"]})
    x.does("bob", wire::read{{id, seq}});
}

/// Not the contact: a block ends presence, which looks like going offline.
void to_all_but_contacts(town& x, how what) {
  for (auto name : {"stranger", "member", "former", "admin"})
    x.does("bob", wire::change_contact{name, what});
}

void shut_out(town& x) {
  x.does("bob", wire::set_privacy{wire::privacy_change::write, wire::audience::nobody});
  x.does("bob", wire::set_privacy{wire::privacy_change::mention, wire::audience::nobody});
}

void be_turned_away(town& x) {
  x.does("bob", wire::join{x.club});
  x.does("admin", wire::change_members{x.club, {"bob"}, wire::member_change::refuse});
  x.does("admin", wire::expel{x.club, {"bob"}, 0, "no"});
  x.does("admin",
         wire::change_members{x.hall, {"bob"}, wire::member_change::mute, {}, wire::for_ever});
}

void be_invited(town& x) {
  x.does("bob", wire::set_privacy{wire::privacy_change::add, wire::audience::nobody});
  x.does("admin", wire::invite{x.club, {"bob"}});
}

void report_all(town& x) {
  x.does("bob", wire::report{x.hall, {2}});
  x.does("bob", wire::report{x.hall});
  for (auto& name : observers)
    x.does("bob", wire::report{.user = name});
}

/// Returns the seq of the last message of the hall that the former member has seen.
seq_t of_long_ago(town& x) {
  return x.heads["former"][x.hall] - 1;
}

void reply_and_react(town& x) {
  auto reply = wire::content{{}, "agreed"}.with([&](auto& y) { y.thread = of_long_ago(x); });
  x.does("bob", wire::send{x.hall, {}, ++x.counter, 0, reply});
  x.does("bob", wire::revise{
                  x.hall, ++x.counter, 0, {of_long_ago(x), wire::revision_kind::react, {}, "+1"}});
}

void follow_and_mark(town& x) {
  x.does("bob",
         wire::change_thread{x.hall, of_long_ago(x), wire::thread_change::following, 0, true});
  x.does("bob", wire::change_thread{x.hall, of_long_ago(x), wire::thread_change::read, 100});
  for (auto [id, seq] : std::map{x.heads["bob"]})
    x.does("bob", wire::change_conversation{
                    .id = id, .what = wire::conversation_change::mark_unread, .seq = seq});
}

void recall_one_of_two_texts(town& x, bool it) {
  auto seq = x.write("bob", x.hall, it ? "one secret" : "quite another secret");
  x.does("bob", wire::revise{x.hall, ++x.counter, 0, {seq, wire::revision_kind::recall}});
  x.rest();
  x.received.clear();
}

void log_in_elsewhere(town& x) {
  auto token = make_token();
  x.import("service", device_id{1}, token, record::role::service);
  x.lines["service"] = x.log_in("service", token);
  x.say(x.lines["service"], 3, wire::import_account{"bob"});
  auto answer = x.heard(x.lines["service"]).at(0);
  x.log_in("bob", std::string{std::get<wire::session>(wire::decode_server(answer)->body).token});
}

const std::map<std::string, story> stories{
  {"his display name and picture",
   first([](town& x) { x.does("bob", wire::set_profile{"Bob B.", "pic"}); })},
  {"whether he is online",
   then([](town& x) { x.does("bob", wire::set_presence{wire::presence_change::away}); })},
  {"that his phone received a message", then(receive_all)},
  {"what he read", then(read_all)},
  {"that he writes to Ada", then([](town& x) {
     x.write("bob", direct_conversation(user_of("bob"), user_of("ada")), "hi");
   })},
  {"that he blocked them, or somebody else", first([](town& x) {
     to_all_but_contacts(x, how::block);
     x.does("bob", wire::change_contact{"ada", how::block});
   })},
  {"that he refused their request", then([](town& x) { to_all_but_contacts(x, how::reject); })},
  {"who may write to him and mention him", first(shut_out)},
  {"that he left the room", then([](town& x) { x.does("bob", wire::leave{x.hall}); })},
  {"what he writes in the room", then([](town& x) { x.write("bob", x.hall, "hello all"); })},
  {"his replies and reactions in the room", then(reply_and_react)},
  {"which threads he follows, and what he marks as unread", then(follow_and_mark)},
  {"that his messages to Ada disappear",
   then([](town& x) { x.does("bob", wire::set_disappearing{{}, "ada", 60}); })},
  {"his quiet hours, and what notifies him", then([](town& x) {
     x.does("bob", wire::quiet_hours{"22:00", "07:00", "UTC"});
     x.does("bob", wire::change_conversation{.id = x.hall,
                                             .what = wire::conversation_change::notify,
                                             .notify = wire::notify_level::none});
   })},
  {"that he asked to join, was refused, banned or muted", then(be_turned_away)},
  {"that he was invited", then(be_invited)},
  {"that he reported somebody", then(report_all)},
  {"what he recalled, afterwards", recall_one_of_two_texts},
  {"his devices and addresses", then(log_in_elsewhere)},
  {"the public keys of his devices, and when he renews them", then([](town& x) {
     x.does("bob", wire::set_keys{some_key, false, some_key, "a newer package"});
   })},
};

std::string first_difference(const transcript& one, const transcript& other) {
  std::vector<std::string> odd;
  std::ranges::set_symmetric_difference(one, other, std::back_inserter(odd));
  return odd.empty() ? "nothing differs" : odd.front() + "\nand " + odd.back();
}

std::vector<std::vector<std::string>> rows_of_the_page() {
  static const std::regex cell{R"(\| ([^|]+) )"};
  std::ifstream page{DOCS "/use/people.md"};
  std::string line;
  while (std::getline(page, line) && !line.starts_with("| about Bob |"))
    continue;
  std::getline(page, line);
  std::vector<std::vector<std::string>> rows;
  while (std::getline(page, line) && line.starts_with('|'))
    rows.emplace_back(std::sregex_token_iterator{line.begin(), line.end(), cell, 1},
                      std::sregex_token_iterator{});
  return rows;
}

void compare_with_the_page(bool sealed) {
  auto rows = rows_of_the_page();
  BOOST_REQUIRE(rows.size() == stories.size());
  for (auto& row : rows) {
    BOOST_REQUIRE(row.size() == observers.size() + 1);
    auto with = live(stories.at(row[0]), true, sealed);
    auto without = live(stories.at(row[0]), false, sealed);
    for (size_t i = 0; i < observers.size(); ++i) {
      auto& name = observers[i];
      BOOST_TEST((with[name] != without[name]) == (row[i + 1] != "-"),
                 row[0] << ", " << name << ": " << first_difference(with[name], without[name]));
    }
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(everybody_learns_what_the_page_says_and_nothing_else) {
  compare_with_the_page(false);
}

BOOST_AUTO_TEST_CASE(the_page_holds_in_sealed_conversations_too) {
  compare_with_the_page(true);
}

BOOST_AUTO_TEST_CASE(who_hides_and_sends_no_receipts_is_seen_by_nobody) {
  auto hidden = [](town& x, bool it) {
    x.does("bob", wire::set_presence{wire::presence_change::visibility, wire::visibility::nobody});
    x.does("bob", wire::set_privacy{wire::privacy_change::receipts, {}, false});
    x.approach();
    if (!it)
      return;
    receive_all(x);
    read_all(x);
    x.does("bob", wire::set_presence{wire::presence_change::away});
  };
  auto with = live(hidden, true);
  auto without = live(hidden, false);
  for (auto& name : observers)
    BOOST_TEST((with[name] == without[name]),
               name << ": " << first_difference(with[name], without[name]));
}

BOOST_AUTO_TEST_CASE(an_inviter_cannot_tell_a_block_from_a_setting) {
  auto invited = [](town& x, bool it) {
    if (it)
      x.does("bob", wire::change_contact{"admin", how::block});
    else
      x.does("bob", wire::set_privacy{wire::privacy_change::add, wire::audience::contacts});
    BOOST_TEST(x.does<wire::change>("admin", wire::invite{x.club, {"bob"}}).pending);
    x.approach();
  };
  auto with = live(invited, true)["admin"];
  auto without = live(invited, false)["admin"];
  BOOST_TEST((with == without), first_difference(with, without));
}

BOOST_AUTO_TEST_SUITE_END()
