#include "tests/support/device.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include <sys/stat.h>

// `parley` for scripts, against a real node.

BOOST_AUTO_TEST_SUITE(command_line_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct one_node {
  node_process node;
  temp_dir states;

  std::vector<std::string> command(const std::string& user, std::vector<std::string> words) {
    std::vector<std::string> result{PARLEY, "--connect",   node.endpoint(),     "--user",
                                    user,   "--state-dir", states.path() / user};
    result.insert(result.end(), words.begin(), words.end());
    return result;
  }

  finished parley(const std::string& user, std::vector<std::string> words,
                  const std::string& secret = password) {
    return run(command(user, std::move(words)), {"PARLEY_PASSWORD=" + secret});
  }

  /// Each line as JSON.
  static std::vector<nlohmann::json> lines(const std::string& text) {
    std::istringstream in{text};
    std::vector<nlohmann::json> result;
    for (std::string line; std::getline(in, line);)
      result.push_back(nlohmann::json::parse(line));
    return result;
  }

  size_t tokens_of(const std::string& user) {
    size_t result = 0;
    for (auto& x : std::filesystem::recursive_directory_iterator{states.path() / user})
      result += x.path().extension() == ".token";
    return result;
  }

  void people() {
    BOOST_REQUIRE(parley("ada", {"register"}).status == 0);
    BOOST_REQUIRE(parley("bob", {"register"}).status == 0);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, one_node)

BOOST_AUTO_TEST_CASE(an_account_is_made_once) {
  auto first = parley("ada", {"register"});
  BOOST_TEST(first.status == 0);
  BOOST_TEST(first.out == "registered\n");
  std::filesystem::remove_all(states.path() / "ada");
  auto second = parley("ada", {"register"}, "another one");
  BOOST_TEST(second.status == 1);
  BOOST_TEST(second.err == "parley: the name is taken\n");
}

BOOST_AUTO_TEST_CASE(who_sends_to_a_full_disk_is_told_so) {
  people();
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "hello"}).status == 0);
  BOOST_TEST(node.stop() == 0);
  node.start({"--disk-reserve", "1000000000"});
  auto refused = parley("ada", {"--timeout", "1", "send", "--to", "bob", "hello"});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(
    refused.err
    == "parley: not acknowledged in time: the disk is nearly full; it may arrive or not\n");
}

BOOST_AUTO_TEST_CASE(the_token_is_kept_where_only_its_owner_reads_it) {
  people();
  for (auto& x : std::filesystem::recursive_directory_iterator{states.path() / "ada"}) {
    struct stat info{};
    BOOST_REQUIRE(::stat(x.path().c_str(), &info) == 0);
    BOOST_TEST((info.st_mode & 077) == 0u);
  }
  BOOST_TEST(tokens_of("ada") == 1u);
  // The password is not needed again.
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "hi"}, "wrong password").status == 0);
}

BOOST_AUTO_TEST_CASE(what_is_sent_is_listened_to) {
  people();
  child_process listener{command("bob", {"listen", "--json", "--count", "3", "--seconds", "20"}),
                         {std::string{"PARLEY_PASSWORD="} + password}};
  // A token of its own: the device is known and will miss nothing.
  wait_until("bob listens", [&] { return tokens_of("bob") == 2; });
  std::vector<std::string> texts{"hello", "\xe2\x82\xac and \"quotes\"", "two\nlines"};
  for (size_t i = 0; i < texts.size(); ++i) {
    auto sent = parley("ada", {"send", "--to", "bob", "--json", texts[i]});
    BOOST_TEST(sent.status == 0);
    BOOST_TEST(nlohmann::json::parse(sent.out)["seq"] == i + 1);
  }
  BOOST_TEST(listener.wait() == 0);
  auto heard = lines(listener.out());
  BOOST_REQUIRE(heard.size() == texts.size());
  for (size_t i = 0; i < texts.size(); ++i) {
    BOOST_TEST(heard[i]["type"] == "message");
    BOOST_TEST(heard[i]["seq"] == i + 1);
    BOOST_TEST(heard[i]["sender"] == "ada");
    BOOST_TEST(heard[i]["text"] == texts[i]);
  }
}

BOOST_AUTO_TEST_CASE(what_was_listened_to_does_not_come_again) {
  people();
  auto listen = [&] {
    return lines(parley("bob", {"listen", "--json", "--count", "1", "--seconds", "10"}).out);
  };
  // The device of `listen` is made before there is anything to hear.
  parley("bob", {"listen", "--seconds", "0.2"});
  for (auto text : {"first", "second"}) {
    BOOST_TEST(parley("ada", {"send", "--to", "bob", text}).status == 0);
    auto heard = listen();
    BOOST_REQUIRE(heard.size() == 1u);
    BOOST_TEST(heard[0]["text"] == text);
  }
}

BOOST_AUTO_TEST_CASE(what_could_not_be_printed_comes_again) {
  people();
  parley("bob", {"listen", "--seconds", "0.2"});
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "hello"}).status == 0);
  std::string words;
  for (auto& x : command("bob", {"listen", "--json", "--count", "1", "--seconds", "10"}))
    words += x + " ";
  auto full = run({"/bin/sh", "-c", words + "> /dev/full"});
  BOOST_TEST(full.status == 1);
  BOOST_TEST(full.err == "parley: the output cannot be written\n");
  auto heard = lines(run({"/bin/sh", "-c", words}).out);
  BOOST_REQUIRE(heard.size() == 1u);
  BOOST_TEST(heard[0]["text"] == "hello");
}

BOOST_AUTO_TEST_CASE(a_password_is_changed_and_the_old_one_opens_nothing) {
  people();
  std::ofstream{states.path() / "new"} << "battery staple\n";
  auto change = [this](const std::string& secret) {
    return parley("ada", {"password", "--new-password-file", states.path() / "new"}, secret);
  };
  BOOST_TEST(change("a wrong one").err == "parley: wrong name, password or token\n");
  BOOST_TEST(change(password).status == 0);
  BOOST_TEST(parley("ada", {"list"}).status == 0); // This device stays.
  std::filesystem::remove_all(states.path() / "ada");
  BOOST_TEST(parley("ada", {"list"}).status == 1);
  BOOST_TEST(parley("ada", {"list"}, "battery staple").status == 0);
}

BOOST_AUTO_TEST_CASE(history_and_conversations_show_what_was_said) {
  people();
  for (int i = 1; i <= 5; ++i)
    BOOST_TEST(parley("ada", {"send", "--to", "bob", "text " + std::to_string(i)}).status == 0);
  auto last = lines(parley("bob", {"history", "--to", "ada", "--json", "--limit", "2"}).out);
  BOOST_REQUIRE(last.size() == 2u);
  BOOST_TEST(last[0]["text"] == "text 4");
  BOOST_TEST(last[1]["text"] == "text 5");
  auto first =
    lines(parley("ada", {"history", "--to", "bob", "--json", "--from", "1", "--limit", "1"}).out);
  BOOST_REQUIRE(first.size() == 1u);
  BOOST_TEST(first[0]["text"] == "text 1");
  auto all =
    lines(parley("ada", {"history", "--to", "bob", "--json", "--since", "2020-01-01"}).out);
  BOOST_TEST(all.size() == 5u);
  BOOST_TEST(parley("ada", {"history", "--to", "bob", "--until", "2020-01-01 12:00"}).out == "");
  BOOST_TEST(parley("ada", {"history", "--to", "bob", "--since", "yesterday"}).status == 2);
  auto chats = lines(parley("bob", {"conversations", "--json"}).out);
  BOOST_REQUIRE(chats.size() == 1u);
  BOOST_TEST(chats[0]["title"] == "ada");
  BOOST_TEST(chats[0]["unread"] == 5);
  BOOST_TEST(chats[0]["last"]["text"] == "text 5");
  BOOST_TEST(parley("bob", {"list"}).out.find("(5 unread)") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(all_that_a_user_can_see_is_exported_line_by_line) {
  people();
  BOOST_TEST(parley("ada", {"contact", "request", "bob", "it is me"}).status == 0);
  BOOST_TEST(parley("bob", {"contact", "accept", "ada"}).status == 0);
  for (int i = 0; i < 6; ++i) // More than a page.
    BOOST_TEST(parley("ada", {"send", "--to", "bob", std::string(15'000, 'x')}).status == 0);
  auto all = lines(parley("bob", {"export"}).out);
  auto before_profile = [](const std::vector<nlohmann::json>& x) {
    return std::ranges::find_if(x, [](auto& y) { return y["type"] == "profile"; }) - x.begin();
  };
  BOOST_REQUIRE(before_profile(all) == 10);
  BOOST_TEST(all[0]["type"] == "user");
  BOOST_TEST(all[0]["name"] == "bob");
  BOOST_TEST(all[1]["type"] == "contact");
  BOOST_TEST(all[1]["name"] == "ada");
  BOOST_TEST(all[2]["type"] == "conversation");
  BOOST_TEST(all[2]["title"] == "ada");
  BOOST_TEST(all[3]["text"] == "it is me");
  BOOST_TEST(all[9]["seq"] == 7);
  BOOST_TEST(before_profile(lines(parley("bob", {"export", "--until", "2020-01-01"}).out)) == 3);
}

BOOST_AUTO_TEST_CASE(an_export_has_what_else_the_node_keeps_about_a_user) {
  people();
  BOOST_TEST(parley("bob", {"profile", "--display-name", "Bob B."}).status == 0);
  BOOST_TEST(parley("bob", {"privacy", "add", "contacts"}).status == 0);
  BOOST_TEST(parley("eve", {"register"}).status == 0);
  BOOST_TEST(parley("eve", {"room", "create", "reading", "bob"}).status == 0);
  wait_until("he is invited", [&] { return !parley("bob", {"invitations"}).out.empty(); });
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "buy now"}).status == 0);
  BOOST_TEST(parley("bob", {"report", "--to", "ada", "--seq", "1", "spam", "again"}).status == 0);
  BOOST_TEST(parley("bob", {"contact", "block", "ada"}).status == 0);
  auto all = parley("bob", {"export"});
  BOOST_TEST(all.status == 0, all.err);
  std::map<std::string, nlohmann::json> last;
  for (auto& x : lines(all.out))
    last[x["type"].get<std::string>()] = x;
  BOOST_TEST(last["profile"]["display_name"] == "Bob B.");
  BOOST_TEST(last["visibility"]["visibility"] == "contacts");
  BOOST_TEST(last["privacy"]["add"] == "contacts");
  BOOST_TEST(last["device"]["current"] == true);
  BOOST_TEST(last.contains("online_session"));
  BOOST_TEST(last["contact"]["blocked"] == true);
  BOOST_TEST(last["message"]["text"] == "buy now");
  BOOST_TEST(last["invitation"]["title"] == "reading");
  BOOST_TEST(last["report"]["reason"] == "spam");
}

BOOST_AUTO_TEST_CASE(a_link_lets_in_until_it_is_revoked_and_a_wave_spares_admins) {
  people();
  for (auto name : {"eve", "joe"})
    BOOST_REQUIRE(parley(name, {"register"}).status == 0);
  auto id = parley("ada", {"room", "create", "reading"}).out.substr(0, 32);
  auto as_ada = [&](std::vector<std::string> words) {
    words.insert(words.end(), {"--room", id});
    auto done = parley("ada", words);
    BOOST_TEST(done.status == 0, done.err);
    return done.out;
  };
  auto link = as_ada({"room", "link", "make", "1h", "5"}).substr(0, 65);
  for (auto name : {"bob", "eve"})
    BOOST_TEST(parley(name, {"room", "enter", link}).out == id + "\n");
  auto links = lines(as_ada({"room", "link", "list", "--json"}));
  BOOST_REQUIRE(links.size() == 1u);
  BOOST_TEST(links[0]["uses"] == 3);
  as_ada({"room", "link", "revoke", links[0]["link"].get<std::string>()});
  BOOST_TEST(parley("joe", {"room", "enter", link}).status == 1);
  BOOST_TEST(as_ada({"members", "newest"}).starts_with("eve  member  since "));
  as_ada({"room", "promote", "bob"});
  BOOST_TEST(as_ada({"room", "wave", "10m"})
             == "closed the entrance; banned 1, and recalled what they wrote\n");
  as_ada({"room", "ban", "joe", "--for", "2h", "--reason", "not today"});
  BOOST_TEST(lines(as_ada({"members", "banned", "--json"})).size() == 2u);
  auto log = lines(as_ada({"room", "log", "--json", "--limit", "1"}));
  BOOST_REQUIRE(log.size() == 1u);
  BOOST_TEST(log[0]["text"] == "not today");
  BOOST_TEST(log[0]["until"] > log[0]["time"]);
  BOOST_TEST(as_ada({"room", "transfer", "bob"}).starts_with("offered to bob"));
  BOOST_TEST(parley("bob", {"room", "claim", "--room", id}).status == 0);
  BOOST_TEST(as_ada({"members"}).find("bob  owner") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(who_has_read_a_message_is_printed) {
  people();
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "hello"}).status == 0);
  BOOST_TEST(parley("ada", {"readers", "--to", "bob", "1"}).out
             == "read by 0 of 1, received by 0\n");
  BOOST_TEST(parley("bob", {"send", "--to", "ada", "hi"}).status == 0);
  BOOST_TEST(parley("ada", {"readers", "--to", "bob", "1"}).out
             == "bob\nread by 1 of 1, received by 1\n");
  BOOST_TEST(parley("ada", {"readers", "--to", "bob", "9"}).status == 1);
}

BOOST_AUTO_TEST_CASE(conversations_are_pinned_muted_and_hidden) {
  people();
  BOOST_TEST(parley("ada", {"send", "--to", "bob", "hello"}).status == 0);
  auto listed = [this](std::vector<std::string> how) {
    how.insert(how.begin(), "list");
    how.push_back("--json");
    return lines(parley("bob", how).out);
  };
  auto change = [this](std::vector<std::string> how) {
    how.insert(how.begin(), {"conversation", "--to", "ada"});
    return parley("bob", how);
  };
  BOOST_TEST(change({"pin"}).status == 0);
  BOOST_TEST(change({"mute", "--minutes", "5"}).status == 0);
  auto shown = listed({});
  BOOST_REQUIRE(shown.size() == 1u);
  BOOST_TEST(shown[0]["pinned"] == true);
  BOOST_TEST(shown[0]["muted_until"] > shown[0]["active"]);
  BOOST_TEST(change({"hide"}).status == 0);
  BOOST_TEST(listed({}).empty());
  BOOST_TEST(listed({"--hidden"}).size() == 1u);
  BOOST_TEST(change({"show"}).status == 0);
  BOOST_TEST(change({"unmute"}).status == 0);
  BOOST_TEST(change({"unpin"}).status == 0);
  shown = listed({});
  BOOST_REQUIRE(shown.size() == 1u);
  BOOST_TEST(shown[0]["pinned"] == false);
  BOOST_TEST(shown[0]["muted_until"] == 0);
  BOOST_TEST(change({"forget"}).status == 2);
  BOOST_TEST(parley("bob", {"conversation", "pin", "--room", "none"}).status == 1);
}

BOOST_AUTO_TEST_CASE(contacts_are_asked_and_listed) {
  people();
  BOOST_TEST(parley("ada", {"contact", "request", "bob", "it is me"}).status == 0);
  auto asked = lines(parley("bob", {"contacts", "asked", "--json"}).out);
  BOOST_REQUIRE(asked.size() == 1u);
  BOOST_TEST(asked[0]["name"] == "ada");
  BOOST_TEST(asked[0]["greeting"] == "it is me");
  BOOST_TEST(parley("bob", {"contact", "accept", "ada"}).status == 0);
  auto found = lines(parley("ada", {"contacts", "--json"}).out);
  BOOST_REQUIRE(found.size() == 1u);
  BOOST_TEST(found[0]["state"] == "contact");
  BOOST_TEST(parley("bob", {"contact", "accept", "eve"}).status == 1);
}

BOOST_AUTO_TEST_CASE(presence_is_asked_and_shown_to_whom_one_likes) {
  people();
  BOOST_TEST(parley("bob", {"visibility"}).out == "contacts\n");
  BOOST_TEST(parley("bob", {"visibility", "everyone"}).status == 0);
  auto found = lines(parley("ada", {"presence", "bob", "nobody", "--json"}).out);
  BOOST_REQUIRE(found.size() == 2u);
  BOOST_TEST(found[0]["name"] == "bob");
  BOOST_TEST(found[0]["state"] == "online"); // A moment ago.
  BOOST_TEST(found[1]["state"] == "offline");
  BOOST_TEST(found[1]["last_seen"] == 0);
  BOOST_TEST(parley("bob", {"visibility", "friends"}).status == 2);
}

BOOST_AUTO_TEST_CASE(a_text_comes_from_standard_input_and_a_password_from_a_file) {
  auto file = states.path() / "secret";
  std::ofstream{file} << password << "\n";
  BOOST_TEST(run(command("ada", {"--password-file", file, "register"})).status == 0);
  auto piped = command("ada", {"send", "--to", "ada", "-"});
  std::string line;
  for (auto& word : piped)
    line += "'" + word + "' ";
  BOOST_TEST(run({"/bin/sh", "-c", "printf 'from a pipe' | " + line}).status == 0);
  BOOST_TEST(run({"/bin/sh", "-c", "printf 'two\\r\\nlines\\r\\n' | " + line}).status == 0);
  auto found = lines(parley("ada", {"history", "--to", "ada", "--json"}).out);
  BOOST_REQUIRE(found.size() == 2u);
  BOOST_TEST(found[0]["text"] == "from a pipe");
  BOOST_TEST(found[1]["text"] == "two\nlines");
}

// As a device has one connection, and the next one ends it.
BOOST_AUTO_TEST_CASE(commands_at_the_same_time_are_all_done) {
  people();
  std::vector<std::unique_ptr<child_process>> all;
  for (auto i = 0; i < 8; ++i)
    all.push_back(std::make_unique<child_process>(
      command("ada", {"send", "--to", "bob", "alarm " + std::to_string(i)})));
  for (auto& x : all)
    BOOST_TEST(x->wait() == 0, x->err());
  BOOST_TEST(lines(parley("bob", {"history", "--to", "ada", "--json"}).out).size() == all.size());
}

BOOST_AUTO_TEST_CASE(a_password_is_the_same_typed_and_from_any_editor) {
  auto file = states.path() / "secret";
  auto write = [&file](const std::string& bytes) { std::ofstream{file} << bytes; };
  auto in_as = [&](const std::string& user, std::vector<std::string> words) {
    words.insert(words.begin(), {"--password-file", file});
    return run(command(user, std::move(words))).status;
  };
  write("\xef\xbb\xbf"
        "blue horse\r\n");
  BOOST_TEST(in_as("ada", {"register"}) == 0);
  BOOST_TEST(parley("ada", {"--device", "typed", "profile"}, "blue horse").status == 0);
  // Releases before took the carriage return for a part of it.
  BOOST_TEST(parley("bob", {"register"}, "blue horse\r").status == 0);
  write("blue horse\r\n");
  BOOST_TEST(in_as("bob", {"--device", "filed", "profile"}) == 0);
}

BOOST_AUTO_TEST_CASE(a_title_is_what_was_given_and_two_of_them_name_no_room) {
  people();
  BOOST_TEST(parley("ada", {"room", "create", "[dev, ops]", "bob"}).status == 0);
  auto found = lines(parley("bob", {"list", "--json"}).out);
  BOOST_REQUIRE(found.size() == 1u);
  BOOST_TEST(found[0]["title"] == "[dev, ops]");
  BOOST_TEST(parley("ada", {"send", "--room", "[dev, ops]", "one"}).status == 0);
  auto id = parley("bob", {"room", "create", "[dev, ops]", "ada"}).out;
  for (std::vector<std::string> words :
       {std::vector<std::string>{"send", "two"}, {"room", "dissolve"}, {"history"}, {"members"}}) {
    words.insert(words.end(), {"--room", "[dev, ops]"});
    auto refused = parley("ada", words);
    BOOST_TEST(refused.status == 1);
    BOOST_TEST(refused.err.find(id.substr(0, 32)) != std::string::npos, refused.err);
  }
}

BOOST_AUTO_TEST_CASE(the_token_of_a_deployment_is_kept_whatever_the_list_of_nodes_is) {
  people();
  auto node_at = [this](const std::string& connect) {
    auto words = command("ada", {"list"});
    words[2] = connect;
    return run(std::move(words), {"PARLEY_PASSWORD=wrong"}).status;
  };
  BOOST_TEST(node_at("localhost:" + std::to_string(node.port())) == 0); // It proves who it is.
  BOOST_TEST(node_at("127.0.0.1:1," + node.endpoint()) == 0);
  BOOST_TEST(tokens_of("ada") == 1u);
}

BOOST_AUTO_TEST_CASE(a_mistyped_word_brings_the_one_that_was_meant) {
  BOOST_TEST(parley("ada", {"sned", "--to", "bob", "hi"}).err.find("Did you mean send?")
             != std::string::npos);
  BOOST_TEST(parley("ada", {"list", "--jsn"}).err.find("Did you mean --json?")
             != std::string::npos);
  BOOST_TEST(parley("ada", {"sned"}).status == 2);
}

BOOST_AUTO_TEST_CASE(what_goes_wrong_is_said_in_one_line_and_in_the_status) {
  people();
  auto fails = [&](const finished& x, int status, const std::string& words) {
    BOOST_TEST(x.status == status);
    BOOST_TEST(x.out == "");
    BOOST_TEST(x.err.find(words) != std::string::npos, x.err);
  };
  fails(parley("ada", {"send", "--to", "nobody", "hi"}), 1, "no such user");
  fails(parley("ada", {"send", "hi"}), 2, "--to NAME or --room ID");
  fails(parley("no name", {"conversations"}), 2, "a name must be");
  fails(parley("eve", {"conversations"}), 1, "wrong name, password or token");
  fails(parley("ada", {"listen", "--count", "1", "--seconds", "0.2"}), 1, "only 0 messages");
  node.kill();
  fails(parley("ada", {"--timeout", "1", "send", "--to", "bob", "hi"}), 1, "parley: ");
}

BOOST_AUTO_TEST_CASE(a_send_waits_for_a_node_that_comes_back) {
  people();
  node.kill();
  child_process sender{command("ada", {"--timeout", "20", "send", "--to", "bob", "hi"})};
  wait_until("it tries", [&] { return sender.pid() > 0 && !sender.ended(); });
  node.start();
  BOOST_TEST(sender.wait() == 0);
  BOOST_TEST(lines(parley("bob", {"history", "--to", "ada", "--json"}).out).size() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
