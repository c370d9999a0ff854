#include "schema/limits/operators.hpp"
#include "tests/support/ctl.hpp"
#include "tests/support/device.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <sstream>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

// What a real node logs, and that nobody has to wait for it.

BOOST_AUTO_TEST_SUITE(log_test)

using namespace parley;
using namespace parley::testing;

namespace {

std::vector<std::string> lines_with(const std::string& log, const std::string& words) {
  std::vector<std::string> result;
  std::istringstream in{log};
  for (std::string line; std::getline(in, line);)
    if (line.find(words) != std::string::npos)
      result.push_back(line);
  return result;
}

void wait_for_log(const node_process& node, const std::string& words) {
  wait_until(words, [&] { return !lines_with(node.log(), words).empty(); });
}

/// The number behind `name` in a line.
uint64_t number_in(const std::string& line, const std::string& name) {
  return std::stoull(line.substr(line.find(" " + name + "=") + name.size() + 2));
}

} // namespace

// -- lines ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(nobody_can_forge_a_line) {
  temp_dir place;
  auto dir = place.path() / "a\" b=1\nevent=forged\x1b[2J";
  node_process node{dir};
  wait_for_log(node, "event=started");
  BOOST_TEST(node.log().find("\nevent=forged") == std::string::npos);
  BOOST_TEST(node.log().find('\x1b') == std::string::npos);
  BOOST_TEST(lines_with(node.log(), R"(/a\" b=1\nevent=forged\u001b[2J")").size() == 1u,
             node.log());
}

BOOST_AUTO_TEST_CASE(every_line_is_an_object_if_that_is_wanted) {
  node_process node{std::vector<std::string>{"--log-format", "json", "--log-level", "debug"}};
  auto ada = import_person(node, "ada");
  BOOST_TEST(ada.text_stored("ada", "a note").seq == 1u);
  BOOST_TEST(node.stop() == 0);
  std::map<std::string, nlohmann::json> events;
  for (auto& line : lines_with(node.log(), "")) {
    auto x = nlohmann::json::parse(line);
    events[x["event"]] = x;
  }
  BOOST_TEST(events["started"]["port"] == node.port());
  BOOST_TEST(events["started"]["level"] == "info");
  BOOST_TEST(events["stopped"]["drained"] == true);
  BOOST_TEST(events["request"]["user"] == "ada");
}

BOOST_AUTO_TEST_CASE(a_request_can_be_followed_to_the_disk_and_back) {
  node_process node{std::vector<std::string>{"--log-level", "debug"}};
  auto ada = import_person(node, "ada");
  ada.text_stored("ada", "a note");
  wait_for_log(node, "what=send");
  auto sent = lines_with(node.log(), "what=send").at(0);
  auto request = sent.substr(sent.find("request="), sent.find(" what=") - sent.find("request="));
  wait_for_log(node, "event=answered " + request);
  std::vector<std::string> events;
  for (auto& line : lines_with(node.log(), " " + request + " "))
    events.push_back(
      line.substr(line.find("event="), line.find(" request=") - line.find("event=")));
  std::vector<std::string> expected{"event=request", "event=taken", "event=decided",
                                    "event=answered"};
  BOOST_TEST(events == expected, boost::test_tools::per_element());
  // What was written in between has the room's id and the writer's number.
  auto taken = lines_with(node.log(), "event=taken " + request).at(0);
  auto appended = lines_with(node.log(), "event=append by=room " + taken.substr(taken.find("id=")));
  BOOST_REQUIRE(!appended.empty());
  auto writer = "writer=" + std::to_string(number_in(appended[0], "writer"));
  BOOST_TEST(!lines_with(node.log(), "event=durable by=journal " + writer + " ").empty());
}

// -- how many -----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_storm_of_one_event_is_counted) {
  node_process node;
  constexpr size_t storm = size_t{3} * limits::log_lines_of_event;
  for (size_t i = 0; i < storm; ++i)
    raw_client{node.port()}.write(std::string(64, '\xff'));
  auto told = [&] {
    auto result = lines_with(node.log(), "event=session-closed").size();
    for (auto& line : lines_with(node.log(), "event=log-left-out of=session-closed"))
      result += number_in(line, "count");
    return result;
  };
  wait_until("all are told", [&] { return told() == storm; });
  BOOST_TEST(!lines_with(node.log(), "event=log-left-out").empty());
}

BOOST_AUTO_TEST_CASE(who_does_not_read_the_log_holds_up_nobody) {
  temp_dir place;
  auto pipe = place.path() / "pipe";
  BOOST_REQUIRE(::mkfifo(pipe.c_str(), 0600) == 0);
  auto end = ::open(pipe.c_str(), O_RDWR | O_CLOEXEC | O_NONBLOCK);
  auto script = place.path() / "parleyd";
  std::ofstream{script} << "#!/bin/sh\nexec '" << PARLEYD << "' \"$@\" 2>'" << pipe.string()
                        << "'\n";
  std::filesystem::permissions(script, std::filesystem::perms::owner_all);
  node_process node{{"--log-level", "debug", "--user-rate", "0"}, free_port(), script};
  auto ada = import_person(node, "ada");
  for (size_t i = 0; i < limits::log_lines / 4; ++i) // Each with more lines than that.
    ada.text_stored("ada", "a note");
  std::string log;
  wait_until("it says how many are lost", [&] {
    char some[4096];
    for (ssize_t count = 0; (count = ::read(end, some, sizeof some)) > 0;)
      log.append(some, static_cast<size_t>(count));
    return log.find("event=log-dropped count=") != std::string::npos;
  });
  ::close(end);
}

// -- how much, and where ------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_level_changes_while_the_node_runs) {
  node_process node;
  BOOST_TEST(ctl_json(node, {"log"})["now"] == "info");
  BOOST_TEST(ctl_json(node, {"log", "debug"})["before"] == "info");
  auto ada = import_person(node, "ada");
  wait_for_log(node, "event=answered");
  auto back = ctl_json(node, {"log", "error"});
  BOOST_TEST(back["before"] == "debug");
  BOOST_TEST(back["now"] == "error");
  auto refused = ctl(node, {"log", "loud"});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(refused.err.ends_with("the log level must be debug, info, warn, error or off\n"),
             refused.err);
  wait_until("the audit log has it", [&] {
    return read_file(node.data_dir() / "audit.log")
             .find("event=admin-log from=127.0.0.1 about=\"level error\" outcome=done")
           != std::string::npos;
  });
  BOOST_TEST(node.stop() == 0);
  BOOST_TEST(lines_with(node.log(), "event=stopped").empty());
}

BOOST_AUTO_TEST_CASE(a_file_has_the_same_lines) {
  temp_dir place;
  auto file = place.path() / "logs" / "node.log";
  node_process node{std::vector<std::string>{"--log-file", file}};
  BOOST_TEST(node.stop() == 0);
  BOOST_TEST(read_file(file) == node.log());
  BOOST_TEST(lines_with(node.log(), "event=stopped drained=true").size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_file_that_cannot_be_written_is_said_at_once) {
  temp_dir place;
  auto ended = run({PARLEYD, "--data-dir", place.path() / "data", "--log-file", "/proc/none/log"});
  BOOST_TEST(ended.status == 1);
  BOOST_TEST(ended.err.starts_with("parleyd: cannot log: "), ended.err);
  BOOST_TEST(std::count(ended.err.begin(), ended.err.end(), '\n') == 1);
  BOOST_TEST(!std::filesystem::exists(place.path() / "data"));
}

BOOST_AUTO_TEST_SUITE_END()
