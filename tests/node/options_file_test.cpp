#include "node/options/options.hpp"

#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>

BOOST_AUTO_TEST_SUITE(options_file_test)

using namespace parley;

namespace {

struct fixture : testing::temp_dir {
  node_options read;
  std::string said; ///< On standard error.

  /// The exit status; nothing: the options are fine.
  std::optional<int> parse(const std::string& text, std::vector<std::string> flags = {}) {
    auto file = (path() / "parley.toml").string();
    std::ofstream{file, std::ios::binary} << text;
    flags.insert(flags.begin(), {"parleyd", "--config", file});
    std::vector<char*> words;
    words.reserve(flags.size());
    for (auto& x : flags)
      words.push_back(x.data());
    std::ostringstream errors;
    auto before = std::cerr.rdbuf(errors.rdbuf());
    read = {};
    auto status = parse_options(static_cast<int>(words.size()), words.data(), read);
    std::cerr.rdbuf(before);
    said = errors.str();
    return status;
  }

  /// The data directory that a line names.
  std::string data_dir(const std::string& line) {
    BOOST_TEST(!parse(line), said);
    return read.data_dir;
  }

  /// Refused, in one line that names the place.
  void refuses(const std::string& text, const std::string& line, const std::string& why) {
    BOOST_TEST((parse(text) == std::optional{2}));
    BOOST_TEST(said.find("parley.toml:" + line + ": ") != said.npos, said);
    BOOST_TEST(said.find(why) != said.npos, said);
    BOOST_TEST(said.find('\n') == said.size() - 1, said);
  }
};

struct with_environment : fixture {
  std::vector<std::string> names;

  void set(const char* name, const char* value) {
    ::setenv(names.emplace_back(name).c_str(), value, 1);
  }

  ~with_environment() {
    for (auto& x : names)
      ::unsetenv(x.c_str());
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_value_is_what_stands_between_the_quotes) {
  BOOST_TEST(data_dir("data-dir = \"/srv/chat #1\" # not 2\n") == "/srv/chat #1");
  BOOST_TEST(data_dir("data-dir = '/srv/\"chat\"'") == "/srv/\"chat\"");
  BOOST_TEST(data_dir(R"(data-dir = "/srv/\"chat\" \\ 1")") == R"(/srv/"chat" \ 1)");
  BOOST_TEST(data_dir(R"("data-dir" = "\realm")") == R"(\realm)");
}

BOOST_AUTO_TEST_CASE(a_value_needs_no_quotes) {
  BOOST_TEST(data_dir("data-dir = /srv/chat # here\nsearch = true\n") == "/srv/chat");
  BOOST_TEST(read.search);
  BOOST_TEST(data_dir("; somebody's \"notes\n\ndata-dir=chat\nkeep-for = 90d") == "chat");
  BOOST_TEST(read.keep.seconds == 90u * 86400);
}

BOOST_AUTO_TEST_CASE(several_values_are_a_list) {
  for (auto nodes : {"\"1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3/#3\"",
                     "[\"1=127.0.0.1:1\", '2=127.0.0.1:2', # two\n  \"3=127.0.0.1:3/#3\"]",
                     "\"1=127.0.0.1:1\", \"2=127.0.0.1:2\", \"3=127.0.0.1:3/#3\""}) {
    BOOST_TEST(!parse(std::string{"cluster-key = key\nnodes = "} + nodes), said);
    BOOST_REQUIRE(read.nodes.size() == 3u);
    BOOST_TEST(read.nodes[2].zone == "#3");
  }
}

BOOST_AUTO_TEST_CASE(a_list_may_have_an_item_on_each_line_or_stand_twice) {
  for (auto text : {"trusted-proxy = [\n  \"10.0.0.1\", # one\n\n  \"::1\",\n]\nsearch = true\n",
                    "trusted-proxy = \"10.0.0.1\"\nsearch = true\ntrusted-proxy = \"::1\"\n",
                    "[parleyd]\nsearch = true\ntrusted-proxy = [10.0.0.1, ::1,]\nsearch = true"}) {
    BOOST_TEST(!parse(text), said);
    BOOST_TEST(read.trusted_proxies == (std::vector<std::string>{"10.0.0.1", "::1"}));
    BOOST_TEST(read.search);
  }
  BOOST_TEST(!parse("listen = [::1]:7000\nsearch = true"), said);
  BOOST_TEST((read.port == 7000 && read.search));
  refuses("\ntrusted-proxy = [\n\"::1\",\nsearch = true\n", "2", "not closed");
  refuses("trusted-proxy = [\n\"::1\"\n\"10.0.0.1\"\n]\n", "1", "commas");
  refuses("trusted-proxy = [\n\"::1\"\n]\n[node]\n", "4", "no section [node]");
}

BOOST_AUTO_TEST_CASE(a_value_that_may_mean_two_things_is_refused_with_both) {
  for (std::string name : {"keep-for", "keep-reports", "keep-dissolved"})
    refuses(name + " = \"1M\"", "1", "minutes or months");
  refuses("keep-for = 030d", "1", "30d or, in octal, 24d");
  refuses("keep-messages = 0100", "1", "100 or, in octal, 64");
  refuses("keep-for = 1d\nsearch = true\nkeep-for = 90d", "3", "90d here and 1d in line 1");
  BOOST_TEST(!parse("keep-for = 2D\nkeep-reports = 5m\nkeep-messages = 0"), said);
  BOOST_TEST((read.keep.seconds == 172'800 && read.keep_reports == 300));
}

BOOST_AUTO_TEST_CASE(it_does_not_matter_which_editor_wrote_it) {
  std::string text = "data-dir = \"chat\"\r\nkeep-for = \"90d\"\r\n";
  BOOST_TEST(data_dir("\xef\xbb\xbf" + text) == "chat");
  std::string wide = "\xff\xfe";
  for (auto c : text)
    wide += {c, '\0'};
  BOOST_TEST(data_dir(wide) == "chat");
  BOOST_TEST(read.keep.seconds == 90u * 86400);
}

BOOST_AUTO_TEST_CASE(what_is_wrong_is_named_with_its_line) {
  refuses("\ndata-dir = \"chat\n", "2", "not closed");
  refuses("data-dir = 'chat", "1", "not closed");
  refuses("# mine\rdata-dir = chat\r", "1", "CR alone");
  refuses("data-dir = \"chat\"s", "1", "closing quote");
  refuses("\n\ndata-dir = \u201cchat\u201d\n", "3", "\u201c");
  refuses("data-dir = chat\ndata-bir = chat\n", "2", "data-bir");
  refuses("search = true\nkeep-for = \"90 years\"\n", "2", "keep-for");
}

BOOST_AUTO_TEST_CASE(a_directory_that_was_read_otherwise_before_is_not_forgotten) {
  auto line = "data-dir = \"" + (path() / "chat #1").string() + "\"";
  auto before = "\"" + (path() / "chat").string();
  std::filesystem::current_path(path()); // The quote was part of the name, which began there.
  std::filesystem::create_directories(before);
  refuses(line, "1", before);
  BOOST_TEST(said.find("chat #1") != said.npos, said);
  BOOST_TEST(!parse(line, {"--data-dir", "elsewhere"}), said);
  std::filesystem::create_directory(path() / "chat #1");
  BOOST_TEST(data_dir(line) == (path() / "chat #1").string());
}

BOOST_AUTO_TEST_CASE(an_empty_data_directory_is_refused) {
  BOOST_TEST((parse("data-dir = \"\"") == std::optional{2}));
  BOOST_TEST(said.find("--data-dir is empty") != said.npos, said);
  BOOST_TEST((parse("", {"--data-dir", ""}) == std::optional{2}));
}

BOOST_FIXTURE_TEST_CASE(the_environment_counts_after_flags_and_file, with_environment) {
  for (auto name : {"PARLEY_WORKERS", "PARLEY_HASHERS", "PARLEY_CACHE"})
    set(name, "3");
  BOOST_TEST(!parse("hashers = 2", {"--workers", "1"}), said);
  BOOST_TEST(read.workers == 1u);
  BOOST_TEST(read.hashers == 2u);
  BOOST_TEST((read.cache_mib == 3 && read.cache_chosen));
}

BOOST_FIXTURE_TEST_CASE(variables_have_flags_lists_and_units, with_environment) {
  set("PARLEY_SEARCH", "yes");
  set("PARLEY_ALLOW_PLAINTEXT", "no");
  set("PARLEY_TRUSTED_PROXY", "10.0.0.0/8, ::1");
  set("PARLEY_KEEP_FOR", "2h");
  set("PARLEY_VERSION", "is no option");
  BOOST_TEST(!parse(""), said);
  BOOST_TEST((read.search && !read.allow_plaintext));
  BOOST_TEST(read.trusted_proxies == (std::vector<std::string>{"10.0.0.0/8", "::1"}));
  BOOST_TEST(read.keep.seconds == 7200u);
}

BOOST_FIXTURE_TEST_CASE(quotes_and_carriage_returns_of_an_env_file_are_taken_off,
                        with_environment) {
  std::filesystem::current_path(path());
  set("PARLEY_DATA_DIR", "\"chat\"\r");
  set("PARLEY_KEEP_FOR", "'2h'");
  set("PARLEY_TRUSTED_PROXY", R"("10.0.0.0/8", "::1")");
  BOOST_TEST(data_dir("") == "chat");
  BOOST_TEST(read.keep.seconds == 7200u);
  BOOST_TEST(read.trusted_proxies == (std::vector<std::string>{"10.0.0.0/8", "::1"}));
  std::filesystem::create_directory("\"chat\"\r"); // As an earlier version made it.
  BOOST_TEST(data_dir("") == "\"chat\"\r");
  std::filesystem::create_directory("chat");
  BOOST_TEST((parse("") == std::optional{2}));
  BOOST_TEST(said.starts_with("parleyd: PARLEY_DATA_DIR: both chat and"), said);
}

BOOST_FIXTURE_TEST_CASE(a_wrong_variable_is_named_and_never_skipped, with_environment) {
  for (auto name : {"PARLEY_DATA_KEY_FILE", "PARLEY_WORKERS", "PARLEY_SEARCH"}) {
    set(name, "/nowhere");
    BOOST_TEST((parse("") == std::optional{2}), name);
    BOOST_TEST(said.starts_with(std::string{"parleyd: "} + name + ": "), said);
    set(name, "");
  }
}

BOOST_FIXTURE_TEST_CASE(a_secret_in_a_variable_gets_a_warning_and_is_not_shown, with_environment) {
  set("PARLEY_DATA_KEY", "secret");
  BOOST_TEST(!parse(""));
  BOOST_TEST(said == "parleyd: PARLEY_DATA_KEY is ignored; name a file in PARLEY_DATA_KEY_FILE\n");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
