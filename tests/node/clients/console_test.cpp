#include "tests/support/device.hpp"

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <fstream>
#include <memory>

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

// `parley` as a chat, typed at through a pipe or a terminal, against a real node.

BOOST_AUTO_TEST_SUITE(console_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// Somebody at a console.
class person {
public:
  person(const node_process& node, const std::string& name)
      : person(node, name, std::make_shared<temp_dir>()) {
    // nop
  }

  /// The same device in another window, if `state` is that of the first.
  person(const node_process& node, const std::string& name, std::shared_ptr<temp_dir> state)
      : state_(std::move(state)) {
    auto pipe = (place_.path() / "typed").string();
    BOOST_REQUIRE(::mkfifo(pipe.c_str(), 0600) == 0);
    keys_ = ::open(pipe.c_str(), O_RDWR | O_CLOEXEC);
    auto command = std::string{"exec "} + PARLEY + " --connect " + node.endpoint() + " --user "
                   + name + " --state-dir " + state_->path().string() + " < " + pipe;
    program_ = std::make_unique<child_process>(
      std::vector<std::string>{"/bin/sh", "-c", command},
      std::vector<std::string>{std::string{"PARLEY_PASSWORD="} + password});
    sees("logged in as " + name);
  }

  ~person() {
    ::close(keys_);
  }

  person(const person&) = delete;
  person& operator=(const person&) = delete;

  void types(const std::string& line) {
    auto text = line + "\n";
    BOOST_REQUIRE(::write(keys_, text.data(), text.size()) == static_cast<ssize_t>(text.size()));
  }

  /// Waits for these words, behind those that were waited for before.
  void sees(const std::string& words) {
    try {
      wait_until("the console shows: " + words, [&] {
        seen_ = screen().find(words, read_);
        return seen_ != std::string::npos;
      });
    } catch (const timed_out& e) {
      throw timed_out(std::string{e.what()} + "; it shows:\n" + screen());
    }
    read_ = seen_ + words.size();
  }

  /// What stands behind the words that were seen last, to the end of the line.
  std::string rest_of_line() const {
    auto text = screen();
    return text.substr(read_, text.find('\n', read_) - read_);
  }

  std::string screen() const {
    return program_->out();
  }

  int wait() {
    return program_->wait();
  }

  const std::shared_ptr<temp_dir>& state() const noexcept {
    return state_;
  }

private:
  std::shared_ptr<temp_dir> state_;
  temp_dir place_;
  int keys_ = -1;
  std::unique_ptr<child_process> program_;
  size_t read_ = 0;
  size_t seen_ = 0;
};

/// A program at a terminal, with somebody at the keyboard.
class seat {
public:
  explicit seat(const std::string& command) {
    BOOST_REQUIRE(::grantpt(keys_) == 0);
    BOOST_REQUIRE(::unlockpt(keys_) == 0);
    std::string line = ::ptsname(keys_);
    line_ = ::open(line.c_str(), O_RDWR | O_NOCTTY | O_CLOEXEC); // Or it hangs up in between.
    program_ = std::make_unique<child_process>(std::vector<std::string>{"/bin/sh", "-c",
                                                                        "exec setsid --ctty --wait "
                                                                          + command + " <" + line
                                                                          + " >" + line + " 2>&1"},
                                               std::vector<std::string>{"TERM=dumb", "NO_COLOR=1"});
  }

  ~seat() {
    ::close(line_);
    ::close(keys_);
  }

  seat(const seat&) = delete;
  seat& operator=(const seat&) = delete;

  void presses(const std::string& keys) {
    BOOST_REQUIRE(::write(keys_, keys.data(), keys.size()) == static_cast<ssize_t>(keys.size()));
  }

  void sees(const std::string& words) {
    wait_until("the terminal shows: " + words, [&] {
      char bytes[4096];
      pollfd waits{keys_, POLLIN, 0};
      while (::poll(&waits, 1, 0) > 0 && (waits.revents & POLLIN) != 0)
        shown_.append(
          bytes, static_cast<size_t>(std::max<ssize_t>(::read(keys_, bytes, sizeof bytes), 0)));
      auto at = shown_.find(words);
      if (at != std::string::npos)
        shown_.erase(0, at + words.size());
      return at != std::string::npos;
    });
  }

  bool echoes() const {
    termios how{};
    BOOST_REQUIRE(::tcgetattr(line_, &how) == 0);
    return (how.c_lflag & ECHO) != 0;
  }

  int wait() {
    return program_->wait();
  }

private:
  int keys_ = ::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
  int line_ = -1;
  std::string shown_;
  std::unique_ptr<child_process> program_;
};

struct one_node {
  node_process node;

  one_node() {
    for (auto name : {"ada", "bob", "eve"})
      register_person(node, name);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, one_node)

BOOST_AUTO_TEST_CASE(two_people_write_and_see_each_other_receive_and_read) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/msg bob good morning");
  ada.sees("stored as #1");
  bob.sees(" ada: good morning");
  bob.types("/msg ada good morning to you");
  bob.types("how are you?");
  bob.sees("ada has received up to #"); // She wrote to him, so she lets him know.
  ada.sees(" bob: good morning to you");
  ada.sees(" bob: how are you?");
  ada.types("/read");
  ada.sees("read; 0 unread");
  bob.sees("ada has read up to #3");
  ada.types("/history 2");
  ada.sees(" bob: good morning to you");
  ada.sees(" bob: how are you?");
}

BOOST_AUTO_TEST_CASE(a_conversation_is_put_on_top_silenced_and_out_of_the_list) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  bob.types("/msg ada good morning");
  ada.sees(" bob: good morning");
  ada.types("/chat pin");
  ada.sees("! which one?");
  ada.types("/msg bob");
  ada.types("/chat pin");
  ada.sees("direct  bob  (1 unread)  (pinned)\n");
  ada.types("/chat mute");
  ada.sees("(pinned)  (muted)\n");
  ada.types("/list");
  ada.sees("(muted)  ");
  ada.sees("bob: good morning");
  ada.sees("  0 unread, 1 muted\n");
  ada.types("/chat hide");
  ada.sees("(hidden)\n");
  ada.types("/list");
  ada.sees("nothing yet\n");
  ada.types("/list hidden");
  ada.sees("direct  bob");
  ada.types("/chat show");
  ada.sees("(pinned)  (muted)\n");
  ada.types("/chat unmute");
  ada.types("/chat unpin");
  ada.sees("direct  bob  (1 unread)\n");
  ada.types("/chat forget");
  ada.sees("! /chat pin, unpin");
}

BOOST_AUTO_TEST_CASE(people_become_contacts_and_note_something_on_each_other) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/contact bob it is me");
  bob.sees("* ada  asks to be a contact  \"it is me\"");
  bob.types("/contacts asked");
  bob.sees("1 in all");
  bob.types("/accept ada");
  ada.sees("* bob  contact");
  bob.sees(" ada: it is me");
  ada.types("/remark bob from work");
  ada.sees("noted of bob");
  ada.types("/contacts");
  ada.sees("bob  contact  (from work)");
  bob.types("/block ada");
  bob.sees("blocked ada");
  ada.types("/msg bob hello?");
  ada.sees("stored as #"); // She is not told.
  bob.types("/msg ada go away");
  bob.sees("! not sent: ");
  bob.types("/list");
  bob.sees("(blocked)");
  bob.types("/unblock ada");
  bob.sees("unblocked ada");
  ada.types("and now?");
  bob.sees(" ada: and now?");
  BOOST_TEST(bob.screen().find("hello?") == std::string::npos);
  BOOST_TEST(ada.screen().find("blocked") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(people_see_who_is_there) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/watch bob");
  ada.sees("bob  offline");
  bob.types("/visibility everyone");
  bob.sees("seen by everyone");
  ada.sees("* bob  online");
  bob.types("/away");
  ada.sees("* bob  away");
  node.kill();
  node.start();
  ada.sees("* bob  away"); // Both have said again what a node forgets.
  bob.types("/back");
  ada.sees("* bob  online");
  ada.types("/presence bob");
  ada.sees("bob  online");
}

BOOST_AUTO_TEST_CASE(who_comes_and_goes_is_said_in_plain_words) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/room create reading bob");
  ada.sees("created ");
  auto id = ada.rest_of_line();
  bob.sees(" [reading] ada: * created: ada, bob\n");
  ada.types("/invite eve");
  bob.sees(" [reading] ada: * added: eve\n");
  ada.types("/members");
  ada.sees("  3 members");
  ada.types("good morning");
  bob.sees("ada: good morning");
  ada.types("/readers 3");
  ada.sees("  read by 0 of 2, received by ");
  bob.types("/leave reading");
  ada.sees(" bob: * left\n");
  bob.types("/join " + id);
  bob.sees("! "); // It is closed.
  ada.types("/entrance open");
  ada.sees("changed the entrance of");
  bob.types("/join " + id);
  ada.sees(" bob: * joined\n");
  ada.types("/kick bob");
  ada.sees(" ada: * removed: bob\n");
}

BOOST_AUTO_TEST_CASE(messages_are_changed_by_their_numbers) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/msg bob helo");
  bob.sees(" #1 ada: helo");
  ada.types("/edit 1 hello");
  bob.sees(" #2 ada: * #1 now says: hello");
  bob.types("/msg ada @ada hello");
  ada.sees(" #3 bob: @ada hello");
  bob.types("/react #1 +1");
  ada.sees(" #4 bob: * +1 to #1 (1)");
  ada.types("/list");
  ada.sees("direct  bob");
  ada.types("/reply 3 to you, too");
  bob.sees(" #5 ada: (to #3) to you, too");
  bob.types("/history");
  bob.sees(" #1 ada: hello (edited)  +1 1");
  bob.types("/versions 1");
  bob.sees(" #1 ada: helo");
  bob.types("/recall 1");
  bob.sees("! not sent: a direct chat has no permission 'recall_others'");
  bob.types("/forward 1 eve");
  bob.sees("stored as #1");
  ada.types("/recall 1");
  bob.sees(" #6 ada: * recalled #1");
  bob.types("/hide 5");
  bob.sees("hidden #5");
  bob.types("/history");
  bob.sees(" #1 ada: * recalled");
  bob.sees(" #5 ada: * hidden");
}

BOOST_AUTO_TEST_CASE(files_are_sent_saved_and_sent_on_by_commands) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  person eve{node, "eve"};
  temp_dir place;
  auto path = (place.path() / "plan.txt").string();
  std::ofstream{path} << std::string(200'000, 'x');
  ada.types("/file " + path);
  ada.sees("! to whom?");
  ada.types("/msg bob look");
  bob.sees(" #1 ada: look");
  ada.types("/file " + path);
  bob.sees(" #2 ada: [file plan.txt, 200000 bytes]");
  ada.types("/file " + path + ".not");
  ada.sees("! plan.txt.not: cannot read the file");
  bob.types("/msg ada thanks");
  bob.types("/save 2 " + path + ".copy");
  bob.sees("saved " + path + ".copy, 200000 bytes");
  BOOST_TEST(std::filesystem::file_size(path + ".copy") == 200'000u);
  bob.types("/save 1 " + path + ".copy");
  bob.sees(": no such file");
  bob.types("/forward 2 eve");
  eve.sees(" #1 bob: (forwarded) [file plan.txt, 200000 bytes]");
  eve.types("/msg bob nice");
  eve.types("/save 1 " + path + ".again");
  eve.sees("saved " + path + ".again");
}

BOOST_AUTO_TEST_CASE(an_owner_runs_a_room_by_commands) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/room create reading bob");
  bob.sees(" [reading] ada: * created: ada, bob\n");
  ada.types("/promote bob");
  bob.sees(" ada: * appointed as admin: bob\n");
  ada.types("/members");
  ada.sees("  ada (owner)");
  bob.types("/room reading");
  bob.types("/rename books");
  ada.sees(" bob: * renamed: books\n");
  bob.types("/announce read more");
  ada.sees(" bob: * announced: read more\n");
  bob.types("/dissolve");
  bob.sees("! you lack the permission 'dissolve'");
  ada.types("/demote bob");
  bob.sees(" ada: * appointed as member: bob\n");
  ada.types("/quiet on");
  bob.sees(" ada: * only admins may write now\n");
  bob.types("may I?");
  bob.sees("! not sent: you may not write here at the moment");
  ada.types("/quiet off");
  bob.sees(" ada: * everybody may write again\n");
  ada.types("/mute 5 bob");
  ada.sees(" ada: * muted until "); // In the log, which only admins see.
  bob.types("and now?");
  bob.sees("! not sent: you may not write here at the moment");
  ada.types("/unmute bob");
  ada.sees(" ada: * muted no more: bob\n");
  ada.types("/entrance request");
  bob.sees(" ada: * entrance: by request\n");
  ada.types("/ban bob");
  ada.sees(" ada: * banned: bob\n");
  bob.sees(" ada: * removed: bob\n");
  ada.types("/dissolve");
  ada.sees("dissolved ");
}

BOOST_AUTO_TEST_CASE(a_room_that_is_offered_changes_hands_when_it_is_claimed) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/room create reading bob\n/transfer bob");
  ada.sees("offered to bob, who may claim the room for 7 days");
  bob.sees(" ada: * offered the room until ");
  bob.types("/room reading\n/claim");
  bob.sees("you own ");
  bob.types("/inviters owner");
  ada.sees(" bob: * who may invite: owner\n");
  bob.types("/newcomers 10m");
  ada.sees(" bob: * newcomers wait: 10 minutes\n");
}

BOOST_AUTO_TEST_CASE(slow_mode_says_how_long_the_wait_is) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/room create reading bob\n/slow 1h");
  bob.sees(" ada: * slow mode: 1 hour\n");
  bob.types("/room reading one\ntwo");
  bob.sees("! not sent: this room is in slow mode; the wait is 1 hour");
  ada.types("/slow off");
  bob.sees(" ada: * slow mode: off\n");
  bob.types("three");
  ada.sees(" bob: three\n");
}

BOOST_AUTO_TEST_CASE(a_link_lets_in_and_a_wave_puts_out) {
  person ada{node, "ada"};
  person eve{node, "eve"};
  ada.types("/room create reading\n/link make 1h 5");
  ada.sees("by ada, 5 uses left");
  ada.sees("/enter ");
  eve.types("/enter https://chat.example/#enter/" + ada.rest_of_line() + "\nbuy now");
  ada.sees(" #3 eve: buy now");
  ada.types("/report 3 spam again and again");
  ada.sees("  reported");
  ada.types("/report user eve spam");
  ada.sees("  reported");
  ada.types("/report room boring");
  ada.sees("! why? One of spam, abuse");
  ada.types("/newest");
  ada.sees("  eve  member  since ");
  ada.types("/wave 10m ban");
  ada.sees("* recalled #3");
  ada.types("/ban bob --for 2h --reason not today");
  ada.sees(": bob  \"not today\"");
  ada.types("/banned");
  ada.sees("  2 in all");
  ada.types("/log");
  ada.sees(": eve  \"came with a wave\"");
  ada.sees(" ada: * made a link until ");
}

BOOST_AUTO_TEST_CASE(a_wave_is_listed_first_and_spares_those_whom_an_admin_added) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  person eve{node, "eve"};
  bob.types("/privacy add contacts");
  bob.sees("add contacts");
  ada.types("/room create reading\n/invite bob\n/link make");
  ada.sees("/enter ");
  auto link = ada.rest_of_line();
  bob.types("/join " + link.substr(0, 32) + "\nglad to be here");
  ada.sees(" bob: glad to be here");
  eve.types("/enter " + link + "\nbuy now");
  ada.sees(" eve: buy now");
  ada.types("/wave 10m");
  ada.sees("  [x] eve\n");
  ada.sees("  [ ] bob  added by ada\n");
  ada.sees("  /wave 10m ban [except NAMES...] bans those with [x]");
  ada.types("/wave 10m ban except eva");
  ada.sees("! eva is not among those who came in that time; nobody was banned");
  ada.types("/wave 10m ban except eve");
  ada.sees("  closed the entrance; banned nobody");
  ada.types("/wave 10m ban");
  ada.sees("  closed the entrance; banned 1,");
  ada.types("/newest");
  ada.sees("  bob  member  since ");
}

BOOST_AUTO_TEST_CASE(who_may_not_be_added_is_invited) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  bob.types("/privacy add contacts");
  bob.sees("write everybody, add contacts, mention everybody, receipts on");
  ada.types("/room create reading bob");
  ada.sees("created ");
  auto id = ada.rest_of_line();
  ada.sees("some may have been invited instead");
  bob.sees("* invitation: " + id + "  reading  by ada");
  ada.types("/invited");
  ada.sees("  bob  invited");
  bob.types("/invitations");
  bob.sees(id + "  reading  by ada");
  bob.types("/join " + id);
  ada.sees(" bob: * joined\n");
}

BOOST_AUTO_TEST_CASE(a_new_device_is_announced_with_its_address) {
  person first{node, "ada"};
  person second{node, "ada"};
  first.sees("* a new device logged in as you: ");
  first.sees("from 127.0.0.1");
}

BOOST_AUTO_TEST_CASE(help_shows_the_commands_and_an_unknown_one_is_refused) {
  person ada{node, "ada"};
  ada.types("/help");
  ada.sees("  /room create TITLE NAMES...   make a room");
  ada.sees("  /quit");
  ada.types("/nonsense");
  ada.sees("! no such command: /nonsense; try /help");
  ada.types("/quit");
  BOOST_TEST(ada.wait() == 0);
}

BOOST_AUTO_TEST_CASE(why_the_node_closes_is_said_in_words) {
  person ada{node, "ada"};
  BOOST_TEST(node.stop() == 0);
  ada.sees("offline: the node is stopping\n");
  node.start();
  ada.sees("logged in as ada");
  BOOST_TEST(node.stop() == 0);
  ada.sees("offline: the node is stopping\n"); // Also the second time.
}

BOOST_AUTO_TEST_CASE(another_window_takes_over_and_the_first_says_so_once) {
  person first{node, "ada"};
  person second{node, "ada", first.state()};
  first.sees("this device logged in on another connection\n");
  first.types("/list");
  second.types("/msg bob from here");
  second.sees("stored as #1");
  first.types("/quit");
  BOOST_TEST(first.wait() == 0);
  BOOST_TEST(first.screen().find("another connection")
             == first.screen().rfind("another connection"));
}

BOOST_AUTO_TEST_CASE(a_text_goes_where_the_lines_before_it_lead_or_nowhere) {
  person ada{node, "ada"};
  person bob{node, "bob"};
  ada.types("/room create \"tea club\" bob\nwelcome"); // Typed before the room is there.
  bob.sees(" [tea club] ada: welcome\n");
  ada.types("/room tea club");
  ada.types("to the club");
  bob.sees(" [tea club] ada: to the club\n");
  ada.types("/msg eve hello\n/room tea cup for bob only\nwith sugar");
  ada.sees("which part is the title?");
  ada.sees("! to whom?");
  ada.types("/room tea club the last word");
  bob.sees(" [tea club] ada: the last word\n");
  BOOST_TEST(bob.screen().find("only") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(what_is_not_sent_at_the_end_is_said) {
  person ada{node, "ada"};
  ada.types("/msg bob one");
  ada.sees("stored as #1");
  node.kill();
  ada.sees("offline: ");
  ada.types("two\n/quit");
  ada.sees("! not sent: 1 of your messages");
  BOOST_TEST(ada.wait() == 1);
}

BOOST_AUTO_TEST_CASE(a_terminal_shows_where_a_text_goes_and_what_is_private) {
  person bob{node, "bob"};
  temp_dir state;
  auto secret = (state.path() / "secret").string();
  std::ofstream{secret} << password;
  seat ada{std::string{PARLEY} + " --connect " + node.endpoint() + " --user ada --state-dir "
           + state.path().string() + " --password-file " + secret};
  ada.sees("nothing unread");
  bob.types("/msg ada lunch?");
  ada.sees("(private) bob: lunch?");
  ada.presses("/ms\tbo\t\r"); // Completed to /msg bob.
  ada.sees("ada to bob (private)> ");
  ada.presses("not like th\x03"
              "at one\r");
  bob.sees(" ada: at one\n");
  ada.presses("/unraed\r");
  ada.sees("did you mean /unread?");
  ada.presses("/exit\r"); // As elsewhere.
  BOOST_TEST(ada.wait() == 0);
}

BOOST_AUTO_TEST_CASE(a_pipe_grows_a_message_and_its_text_stays_when_the_writer_is_killed) {
  temp_dir state;
  auto secret = (state.path() / "secret").string();
  std::ofstream{secret} << password;
  auto as = std::string{PARLEY} + " --connect " + node.endpoint() + " --state-dir "
            + state.path().string() + " --password-file " + secret + " --user ";
  seat ada{as + "ada"};
  ada.sees("nothing unread");
  child_process listens{{"/bin/sh", "-c", "exec " + as + "ada listen --json --pieces"}};
  auto pipe = (state.path() / "pipe").string();
  BOOST_REQUIRE(::mkfifo(pipe.c_str(), 0600) == 0);
  auto input = ::open(pipe.c_str(), O_RDWR | O_CLOEXEC);
  child_process bob{{"/bin/sh", "-c", "exec " + as + "bob send --to ada --grow - <" + pipe}};
  BOOST_REQUIRE(::write(input, "Let me\n", 7) == 7);
  ada.sees("writing (private) bob: Let me");
  auto prints = [&listens](const std::string& words) {
    wait_until(words, [&] { return listens.out().find(words) != std::string::npos; });
  };
  prints(R"("text":"Let me","type":"piece")");
  bob.kill();
  ::close(input);
  ada.sees("#1 (private) bob: Let me (interrupted)");
  prints(R"("interrupted":true)");
  BOOST_TEST(run({"/bin/sh", "-c", "echo whole | " + as + "bob send --to ada --grow -"}).status
             == 0);
  ada.sees("#2 (private) bob: whole\r");
}

BOOST_AUTO_TEST_CASE(a_terminal_echoes_again_after_a_password_was_not_given) {
  temp_dir state;
  seat ada{std::string{"env -u PARLEY_PASSWORD "} + PARLEY + " --connect " + node.endpoint()
           + " --user ada --state-dir " + state.path().string() + " list"};
  ada.sees("Password of ada: ");
  BOOST_TEST(!ada.echoes());
  ada.presses("\x03");
  ada.wait();
  BOOST_TEST(ada.echoes());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
