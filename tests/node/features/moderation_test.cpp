#include "schema/case_id.hpp"
#include "schema/identity.hpp"
#include "tests/support/cluster_operator.hpp"
#include "tests/support/disk_search.hpp"
#include "tests/support/files.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <fstream>
#include <random>

// What operators and moderators do about what people wrote, with parleyctl and real nodes.

BOOST_AUTO_TEST_SUITE(moderation_test)

using namespace parley;
using namespace parley::testing;

namespace {

using words = std::vector<std::string>;

/// Longer than a leader keeps its log for a node that is away.
constexpr auto long_patience = 90s;

/// Letters at random: LZ4 leaves nearly all of them as they are.
std::string marker(size_t size = 48) {
  static std::mt19937_64 random{random_number()};
  std::string result;
  while (result.size() < size)
    result += static_cast<char>('A' + random() % 26);
  return result;
}

/// Any of three parts will do, for compression may have broken another.
bool is_on_disk(const std::string& text, const node_process& node) {
  constexpr size_t part = 16;
  return std::ranges::any_of(std::array{0 * part, 1 * part, 2 * part}, [&](size_t at) {
    return !places_of(text.substr(at, part), node.data_dir()).empty();
  });
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

words texts_in(device& who, conversation_id id) {
  words result;
  for (auto& x : who.history(id))
    if (auto text = text_of(*x); !text.empty())
      result.push_back(text);
  return result;
}

words ctl_line(const node_process& node, words what) {
  what.insert(what.begin(), {PARLEYCTL, "--node", node.admin_endpoint(), "--key-file",
                             node.data_dir() / "admin.key"});
  return what;
}

/// What `parleyctl erase` printed.
std::string erase(const node_process& node, words what) {
  what.insert(what.begin(), "erase");
  what.emplace_back("--yes");
  auto x = run(ctl_line(node, std::move(what)), {}, long_patience);
  BOOST_TEST_REQUIRE(x.status == 0, x.err);
  return x.out;
}

words message_of(const wire::sent& x) {
  return {"message", in_hex(x.conversation), std::to_string(x.seq)};
}

words file_of(const std::string& bytes) {
  auto file = ref_of(bytes);
  return {"file", to_hex(file.hash_bytes())};
}

wire::sent share(device& who, const std::string& to, const std::string& bytes) {
  put(who, bytes);
  return send_file(who, to, ref_of(bytes));
}

/// Gives the case.
std::string report(device& who, const wire::sent& x) {
  who.ask<wire::done>(
    wire::report{x.conversation, {x.seq}, {}, wire::report_reason::threat, "look"});
  return to_text(case_id{x.conversation, x.seq});
}

void wait_for_audit(const node_process& node, const std::string& line) {
  wait_until("the audit log has " + line,
             [&] { return has(read_file(node.data_dir() / "audit.log"), line); });
}

void is_refused(const finished& x, const std::string& why) {
  BOOST_TEST(x.status == 1);
  BOOST_TEST(has(x.err, why), x.err);
}

struct one_node {
  node_process node;
  device eve = import_person(node, "eve");
  device bob = import_person(node, "bob");

  finished with_key(const char* file, words what) const {
    return ctl(node.admin_endpoint(), node.data_dir() / file, std::move(what));
  }

  finished moderator(words what) const {
    return with_key("moderator.key", std::move(what));
  }
};

struct three_nodes {
  void wait_until_all_have(const std::string& text) {
    for (size_t i = 1; i <= nodes.size(); ++i)
      wait_until("each node has it", [&] { return is_on_disk(text, nodes[i]); });
  }

  cluster_process nodes;
  device eve = import_person(nodes[1], "eve");
  device bob = import_person(nodes[2], "bob");
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(erasing, one_node)

BOOST_AUTO_TEST_CASE(an_erased_message_is_on_no_disk_and_its_neighbours_stay) {
  auto sorted = marker();
  auto large = marker(4000);
  auto fresh = marker();
  auto kept = marker();
  auto chat = eve.text_stored("bob", sorted).conversation;
  eve.text_stored("bob", large);
  ctl_json(node, {"compact"});
  wait_for_log(node, "event=files-merged");
  eve.text_stored("bob", kept);
  eve.text_stored("bob", fresh);
  for (auto& x : {sorted, large, fresh})
    BOOST_TEST_REQUIRE(is_on_disk(x, node));
  BOOST_TEST(erase(node, {"message", "bob,eve", "1", "2", "4", "--reason", "order 17"})
             == "hidden    no client can get it any more\n"
                "erased    from the disks and logs of node 1\n");
  for (auto& x : {sorted, large, fresh})
    BOOST_TEST(!is_on_disk(x, node));
  BOOST_TEST(is_on_disk(kept, node));
  BOOST_TEST(texts_in(bob, chat) == words{kept});
  wait_for_audit(node, "event=admin-erase-messages from=127.0.0.1 about=\"conversation "
                         + in_hex(chat)
                         + "\" outcome=done key=full ids=1,2,4 case=- reason=\"order 17\"");
}

BOOST_AUTO_TEST_CASE(the_edits_of_an_erased_message_go_with_it) {
  auto first = marker();
  auto second = marker();
  auto sent = eve.text_stored("bob", first);
  eve.ask<wire::sent>(
    wire::revise{sent.conversation, 1000, 0, {sent.seq, wire::revision_kind::edit, {{}, second}}});
  BOOST_TEST_REQUIRE(is_on_disk(second, node));
  erase(node, message_of(sent));
  BOOST_TEST((!is_on_disk(first, node) && !is_on_disk(second, node)));
}

BOOST_AUTO_TEST_CASE(an_edit_can_be_erased_by_its_own_number) {
  auto text = marker();
  auto sent = eve.text_stored("bob", "harmless");
  auto edit = *eve.ask<wire::sent>(
    wire::revise{sent.conversation, 1000, 0, {sent.seq, wire::revision_kind::edit, {{}, text}}});
  BOOST_TEST_REQUIRE(is_on_disk(text, node));
  erase(node, message_of(edit));
  BOOST_TEST(!is_on_disk(text, node));
}

BOOST_AUTO_TEST_CASE(an_event_of_a_room_is_not_said_to_be_erased) {
  auto room = eve.ask<wire::change>(wire::create_room{1, marker(), {"bob"}, false})->room;
  is_refused(ctl(node, {"erase", "message", in_hex(room), "1", "--yes"}), "cannot be erased");
}

BOOST_AUTO_TEST_CASE(a_user_is_erased_in_rooms_that_they_left_or_that_are_closed) {
  auto in_left = marker();
  auto in_closed = marker();
  auto left = bob.ask<wire::change>(wire::create_room{1, "left", {"eve"}, false})->room;
  auto closed = bob.ask<wire::change>(wire::create_room{2, "closed", {"eve"}, false})->room;
  eve.ask<wire::sent>(wire::send{left, {}, 1000, 0, {{}, in_left}});
  eve.ask<wire::sent>(wire::send{closed, {}, 1001, 0, {{}, in_closed}});
  eve.ask<wire::change>(wire::leave{left});
  ctl_json(node, {"close-room", in_hex(closed)});
  erase(node, {"user", "eve"});
  BOOST_TEST(!is_on_disk(in_left, node));
  BOOST_TEST(!is_on_disk(in_closed, node));
}

BOOST_AUTO_TEST_CASE(nothing_is_erased_without_a_yes) {
  auto sent = eve.text_stored("bob", "stays");
  auto answer = [&](const std::string& said) {
    auto line = ctl_line(node, {"erase", "message", "bob,eve", "1"});
    line.insert(line.begin(), {"/bin/sh", "-c", "echo " + said + " | \"$@\"", "sh"});
    return run(line);
  };
  is_refused(answer("no"), "nothing was done");
  BOOST_TEST(texts_in(bob, sent.conversation) == words{"stays"});
  BOOST_TEST(answer("y").status == 0);
  BOOST_TEST(texts_in(bob, sent.conversation).empty());
}

BOOST_AUTO_TEST_CASE(what_does_not_exist_is_not_said_to_be_erased) {
  eve.text_stored("bob", "one");
  is_refused(ctl(node, {"erase", "message", "bob,eve", "2", "--yes"}), "no such message");
  BOOST_TEST(ctl(node, {"erase", "message", "ada,eve", "1", "--yes"}).status == 1);
  BOOST_TEST(ctl(node, {"erase", "user", "ada", "--yes"}).status == 1);
  BOOST_TEST(ctl(node, {"erase", "file", "abc", "--yes"}).status == 2);
  is_refused(with_key("viewer.key", {"erase", "user", "eve", "--yes"}), "read-only");
}

BOOST_AUTO_TEST_CASE(an_erased_file_goes_without_its_grace_and_is_banned) {
  auto bytes = marker(100'000);
  auto sent = share(eve, "bob", bytes);
  auto traced = ctl_json(node, {"trace", "message", "bob,eve", "1"});
  BOOST_TEST(traced["sha256"] == file_of(bytes)[1]);
  BOOST_TEST_REQUIRE(is_on_disk(bytes, node));
  BOOST_TEST(has(erase(node, file_of(bytes)), "\nerased "));
  BOOST_TEST(!is_on_disk(bytes, node));
  std::string got;
  BOOST_TEST((get(bob, sent.conversation, sent.seq, got) != ec::none));
  BOOST_CHECK_THROW(put(eve, bytes), std::runtime_error);
  BOOST_CHECK_THROW(put(bob, bytes), std::runtime_error);
}

BOOST_AUTO_TEST_CASE(a_file_that_a_case_names_is_hidden_and_kept_until_the_case_goes) {
  auto bytes = marker(1000);
  auto sent = share(eve, "bob", bytes);
  auto id = report(bob, sent);
  auto said = erase(node, file_of(bytes));
  BOOST_TEST((has(said, "\nkept ") && !has(said, "erased")), said);
  BOOST_TEST(is_on_disk(bytes, node));
  std::string got;
  BOOST_TEST((get(bob, sent.conversation, sent.seq, got) != ec::none));
  ctl_json(node, {"report", "delete", id, "--yes"});
  BOOST_TEST(has(erase(node, file_of(bytes)), "\nerased "));
  BOOST_TEST(!is_on_disk(bytes, node));
}

BOOST_AUTO_TEST_CASE(of_an_erased_user_nothing_stays_but_what_others_wrote) {
  auto ada = import_person(node, "ada");
  auto to_bob = marker();
  auto to_ada = marker();
  auto in_room = marker();
  auto chat = eve.text_stored("bob", to_bob).conversation;
  eve.text_stored("ada", to_ada);
  bob.text_stored("eve", "my own");
  auto room = eve.ask<wire::change>(wire::create_room{1, "room", {"bob"}, false})->room;
  eve.ask<wire::sent>(wire::send{room, {}, 1000, 0, {{}, in_room}});
  BOOST_TEST(has(erase(node, {"user", "eve"}), "\nerased "));
  for (auto& x : {to_bob, to_ada, in_room})
    BOOST_TEST(!is_on_disk(x, node));
  BOOST_TEST(texts_in(bob, chat) == words{"my own"});
}

BOOST_AUTO_TEST_CASE(backups_and_evidence_that_have_it_are_named) {
  temp_dir backups;
  auto sent = eve.text_stored("bob", marker());
  auto id = report(bob, sent);
  ctl_json(node, {"backup", "create", backups.path()});
  BOOST_TEST(std::filesystem::exists(backups.path() / "1" / "moderator.key"));
  auto said = erase(node, message_of(sent));
  BOOST_TEST(has(said, "\nbackup    " + (backups.path() / "1").string() + " of node 1"), said);
  BOOST_TEST(has(said, "\nevidence  case " + id), said);
}

BOOST_AUTO_TEST_CASE(an_erasure_goes_on_after_a_kill) {
  auto text = marker();
  constexpr size_t count = 2000;
  for (size_t i = 0; i < count; i += 20) {
    for (size_t j = 1; j < 20; ++j)
      eve.text("bob", text);
    eve.text_stored("bob", text);
  }
  child_process erasing{ctl_line(node, {"erase", "user", "eve", "--yes"})};
  wait_for_audit(node, "event=admin-erase-user");
  node.kill();
  BOOST_TEST(erasing.wait() != 0);
  BOOST_TEST(!has(erasing.out(), "erased"));
  node.start();
  bob.reconnect(node);
  wait_until("it is hidden", [&] { return texts_in(bob, bob.with("eve")).empty(); }, long_patience);
  BOOST_TEST(has(erase(node, {"user", "eve"}), "\nerased "));
  BOOST_TEST(!is_on_disk(text, node));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(cases, one_node)

BOOST_AUTO_TEST_CASE(the_queue_has_the_open_cases_of_all_shards_oldest_first) {
  words ids;
  for (auto name : {"ada", "max", "sue", "tom"}) {
    auto reporter = import_person(node, name);
    ids.push_back(report(reporter, eve.text_stored(name, "threat")));
  }
  auto listed = [this](words what) {
    words result;
    auto found = ctl_json(node, std::move(what));
    for (auto& x : found["cases"])
      result.push_back(x["case"]);
    return result;
  };
  BOOST_TEST(listed({"reports"}) == ids);
  BOOST_TEST(listed({"reports", "--limit", "1"}) == words{ids[0]});
  BOOST_TEST(moderator({"report", "dismiss", ids[0]}).status == 0);
  BOOST_TEST(listed({"reports"}) == (words{ids.begin() + 1, ids.end()}));
  BOOST_TEST(listed({"reports", "--all"}) == ids);
}

BOOST_AUTO_TEST_CASE(of_two_decisions_the_second_is_a_conflict) {
  auto sent = eve.text_stored("bob", "threat");
  auto id = report(bob, sent);
  auto seen = ctl_json(node, {"report", "show", id})["version"].dump();
  BOOST_TEST(moderator({"report", "dismiss", id, "--seen", seen}).status == 0);
  is_refused(moderator({"report", "erase", id, "--yes", "--seen", seen}), "conflict");
  is_refused(moderator({"report", "erase", id, "--yes"}), "conflict");
  BOOST_TEST(texts_in(bob, sent.conversation) == words{"threat"});
}

BOOST_AUTO_TEST_CASE(an_erased_case_hides_the_message_tells_both_and_keeps_the_evidence) {
  auto text = marker();
  auto sent = eve.text_stored("bob", text);
  auto id = report(bob, sent);
  auto said =
    moderator({"report", "erase", id, "--yes", "--tell", "removed", "--reason", "rule 3"});
  BOOST_TEST(has(said.out, "\nhidden "), said.out + said.err);
  BOOST_TEST(texts_in(bob, sent.conversation).empty());
  for (auto who : {&bob, &eve}) {
    while (text_of(*who->message()) != "removed")
      continue;
  }
  BOOST_TEST(has(moderator({"report", "show", id}).out, text));
  temp_dir to;
  BOOST_TEST(moderator({"report", "export", id, to.path() / "case"}).status == 0);
  BOOST_TEST(has(read_file(to.path() / "case"), text));
  is_refused(moderator({"report", "export", id, to.path() / "case"}), "exists already");
  wait_for_audit(node, "outcome=done key=moderator ids=- case=" + id + " reason=\"rule 3\"");
  wait_for_audit(node, "event=admin-show-case");
  auto audit = read_file(node.data_dir() / "audit.log");
  BOOST_TEST((!has(audit, text) && !has(audit, "removed")));
}

BOOST_AUTO_TEST_CASE(a_moderator_gets_the_files_of_a_case_and_no_others) {
  temp_dir to;
  auto other = marker();
  auto bytes = marker(150'000);
  share(eve, "eve", other);
  auto id = report(bob, share(eve, "bob", bytes));
  erase(node, file_of(bytes));
  auto got = moderator({"report", "file", id, file_of(bytes)[1], to.path() / "a"});
  BOOST_TEST_REQUIRE(got.status == 0, got.err);
  BOOST_TEST((read_file(to.path() / "a") == bytes));
  wait_for_audit(node, "key=moderator ids=" + file_of(bytes)[1] + "+131072 case=" + id);
  is_refused(moderator({"report", "file", id, file_of(other)[1], to.path() / "b"}), "no such file");
  is_refused(with_key("viewer.key", {"report", "file", id, file_of(bytes)[1], to.path() / "b"}),
             "cases need moderator.key");
  BOOST_TEST(!std::filesystem::exists(to.path() / "b"));
}

BOOST_AUTO_TEST_CASE(a_case_about_an_edit_erases_the_message) {
  auto sent = eve.text_stored("bob", "harmless");
  auto edit = *eve.ask<wire::sent>(wire::revise{
    sent.conversation, 1000, 0, {sent.seq, wire::revision_kind::edit, {{}, "threat"}}});
  BOOST_TEST(moderator({"report", "erase", report(bob, edit), "--yes"}).status == 0);
  auto history = bob.history(sent.conversation);
  BOOST_TEST(std::ranges::none_of(
    history, [](auto& x) { return has(std::string{x.bytes.bytes()}, "threat"); }));
}

BOOST_AUTO_TEST_CASE(a_moderator_locks_the_author_for_30_days_at_most_and_shortens_no_lock) {
  auto first = report(bob, eve.text_stored("bob", "one"));
  auto second = report(bob, eve.text_stored("bob", "two"));
  BOOST_TEST(moderator({"report", "lock", first, "--for", "31d"}).status == 2);
  BOOST_TEST(moderator({"report", "lock", first, "--for", "30d"}).status == 0);
  auto locked = ctl_json(node, {"inspect", "user", "eve"});
  BOOST_TEST(locked["locked"] == true);
  auto again = ctl_json(node, {"report", "lock", second, "--for", "1h"});
  BOOST_TEST(again["locked_until"] == locked["locked_until"]);
}

BOOST_AUTO_TEST_CASE(the_key_of_moderators_opens_cases_and_nothing_else) {
  auto id = report(bob, eve.text_stored("bob", "threat"));
  for (auto& what : {words{"status"},
                     {"actors"},
                     {"inspect", "user", "eve"},
                     {"lock", "eve"},
                     {"trace", "message", "bob,eve", "1"},
                     {"erase", "user", "eve", "--yes"},
                     {"report", "keep", id, "--for", "1s"},
                     {"report", "delete", id, "--yes"}})
    is_refused(moderator(what), "can only read and decide moderation cases");
  is_refused(with_key("viewer.key", {"report", "show", id}), "cases need moderator.key");
  is_refused(with_key("viewer.key", {"reports"}), "cases need moderator.key");
  auto before = read_file(node.data_dir() / "moderator.key");
  ctl_json(node, {"renew", "key"});
  BOOST_TEST(read_file(node.data_dir() / "moderator.key") != before);
  BOOST_TEST(moderator({"reports"}).status == 0);
}

BOOST_AUTO_TEST_CASE(a_case_that_is_kept_outlives_its_decision) {
  auto id = report(bob, eve.text_stored("bob", "threat"));
  auto kept = ctl_json(node, {"report", "keep", id, "--for", "900d"});
  BOOST_TEST(ctl_json(node, {"report", "dismiss", id})["kept_until"] == kept["kept_until"]);
  ctl_json(node, {"report", "delete", id, "--yes"});
  is_refused(ctl(node, {"report", "show", id}), "no such case");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(audit, one_node)

BOOST_AUTO_TEST_CASE(looking_at_people_is_written_down) {
  auto chat = eve.text_stored("bob", "one").conversation;
  BOOST_TEST(with_key("viewer.key", {"inspect", "user", "eve"}).status == 0);
  ctl_json(node, {"trace", "message", "bob,eve", "1"});
  wait_for_audit(node,
                 "event=admin-inspect from=127.0.0.1 about=\"user eve\" outcome=done key=viewer");
  wait_for_audit(node, "event=admin-trace from=127.0.0.1 about=\"conversation " + in_hex(chat)
                         + "\" outcome=done key=full ids=\"1\"");
}

BOOST_AUTO_TEST_CASE(lines_go_when_their_days_are_over) {
  ctl_json(node, {"inspect", "user", "eve"});
  node.stop();
  auto file = node.data_dir() / "audit.log";
  auto older = node.data_dir() / "audit.1.log";
  auto today = read_file(file);
  std::string long_ago = "time=2020-01-01T00:00:00.000+00:00 event=login user=old\n";
  std::ofstream{file} << long_ago << today;
  std::ofstream{older} << long_ago;
  node.start({"--audit-days", "30"});
  wait_until("the old lines are gone",
             [&] { return !std::filesystem::exists(older) && read_file(file) == today; });
  BOOST_TEST(ctl(node, {"inspect", "user", "bob"}).status == 0);
  wait_for_audit(node, "about=\"user bob\"");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(cluster, three_nodes)

BOOST_AUTO_TEST_CASE(any_node_gives_the_file_of_a_case) {
  temp_dir to;
  auto bytes = marker(100'000);
  auto id = report(bob, share(eve, "bob", bytes));
  for (size_t asked = 1; asked <= nodes.size(); ++asked) {
    auto file = to.path() / std::to_string(asked);
    ctl_json(nodes[asked], {"report", "file", id, file_of(bytes)[1], file});
    BOOST_TEST((read_file(file) == bytes));
  }
}

BOOST_AUTO_TEST_CASE(any_node_erases_from_the_disks_and_logs_of_all) {
  auto kept = marker();
  eve.text_stored("bob", kept);
  for (size_t asked = 1; asked <= nodes.size(); ++asked) {
    auto text = marker();
    auto bytes = marker(1000);
    auto sent = eve.text_stored("bob", text);
    share(bob, "eve", bytes);
    wait_until_all_have(text);
    wait_until_all_have(bytes);
    for (auto& [what, gone] : {std::pair{message_of(sent), text}, {file_of(bytes), bytes}}) {
      BOOST_TEST(
        has(erase(nodes[asked], what), "\nerased    from the disks and logs of nodes 1, 2, 3\n"));
      for (size_t i = 1; i <= nodes.size(); ++i)
        BOOST_TEST(!is_on_disk(gone, nodes[i]));
    }
  }
  for (size_t i = 1; i <= nodes.size(); ++i)
    nodes[i].kill();
  for (size_t i = 1; i <= nodes.size(); ++i)
    nodes[i].start();
  nodes.wait_until_served();
  bob.reconnect(nodes[3]);
  BOOST_TEST(texts_in(bob, bob.with("eve")) == words{kept});
}

BOOST_AUTO_TEST_CASE(a_node_that_is_away_is_named_and_purged_when_it_is_back) {
  auto text = marker();
  auto sent = eve.text_stored("bob", text);
  wait_until_all_have(text);
  nodes[3].kill();
  auto said = erase(nodes[1], message_of(sent));
  BOOST_TEST(has(said, "of nodes 1, 2\naway      node 3 "), said);
  BOOST_TEST((!is_on_disk(text, nodes[1]) && !is_on_disk(text, nodes[2])));
  BOOST_TEST(is_on_disk(text, nodes[3]));
  nodes[3].start();
  nodes.wait_until_served();
  BOOST_TEST(has(erase(nodes[3], message_of(sent)), "of nodes 1, 2, 3\n"));
  BOOST_TEST(!is_on_disk(text, nodes[3]));
}

BOOST_AUTO_TEST_CASE(any_node_shows_and_decides_a_case) {
  auto id = report(bob, eve.text_stored("bob", "threat"));
  for (size_t i = 1; i <= nodes.size(); ++i) {
    BOOST_TEST(ctl_json(nodes[i], {"reports"})["cases"][0]["case"] == id);
    BOOST_TEST(has(ctl(nodes[i], {"report", "show", id}).out, "threat"));
  }
  for (size_t i = 1; i <= nodes.size(); ++i) {
    BOOST_TEST(ctl_json(nodes[i], {"report", "lock", id, "--for", "1h"}).contains("locked_until"));
    is_refused(ctl(nodes[i], {"report", "dismiss", id}), "conflict");
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
