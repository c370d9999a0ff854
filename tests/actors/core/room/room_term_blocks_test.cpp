#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/raft.hpp"

#include <algorithm>
#include <random>

// Compares search results with a plain map of the texts, while terms move into blocks.

BOOST_AUTO_TEST_SUITE(room_term_blocks_test)

using namespace parley;
using namespace parley::testing;

namespace {

using seqs = std::vector<seq_t>;

struct fixture : room_on_disk {
  fixture() {
    rules.search = true;
    rules.format = record::format_version;
    wake();
    make("ada", {"bob"});
  }

  seqs found(std::string_view words, uint32_t limit = 0) {
    seqs result;
    seq_t before = 0;
    do {
      auto page = std::get<wire::found>(ask("bob", wire::search{id, words, before, limit}));
      for (auto bytes : page.records)
        result.push_back(std::get<wire::message>(wire::decode_server(bytes)->body).seq);
      before = page.next;
    } while (before != 0);
    return result;
  }

  size_t index_rows() {
    return rows_in(keys::with_prefix(key{}.byte(shard_of(id).value).byte('j'))).size();
  }

  wire::revise recall(seq_t seq) {
    return change("ada", {seq, wire::revision_kind::recall});
  }
};

struct random_history : fixture {
  explicit random_history(unsigned seed) : dice(seed) {
    // nop
  }

  std::string word() {
    auto vocabulary = 1 + dice() % 40;
    return "w" + std::to_string(dice() % vocabulary) + " ";
  }

  std::string sentence() {
    return word() + word() + word() + std::string(dice() % 20 == 0 ? 2000 : 0, '.');
  }

  /// The recall is in the middle of a burst, so it meets blocks that are about to be indexed.
  void write_and_recall(seq_t target) {
    auto first = sentence();
    auto second = sentence();
    auto numbers = say_at_once("ada", {text("ada", first), recall(target), text("ada", second)});
    texts[seq_of(answer_to(numbers[0]))] = first;
    texts[seq_of(answer_to(numbers[2]))] = second;
    texts.erase(target);
  }

  void act() {
    auto words = sentence();
    auto roll = dice() % 10;
    if (texts.empty() || roll > 2) {
      texts[write("ada", words)] = words;
      return;
    }
    auto target = std::next(texts.begin(), static_cast<ptrdiff_t>(dice() % texts.size()))->first;
    if (roll == 0)
      wake();
    else if (roll == 1)
      write_and_recall(target);
    else if (refusal("ada", change("ada", {target, wire::revision_kind::edit, {{}, words}}))
             == ec::none)
      texts[target] = words;
  }

  seqs expected(const std::string& one, const std::string& other) const {
    seqs result;
    for (auto& [seq, words] : texts)
      if (words.find(one) != std::string::npos && words.find(other) != std::string::npos)
        result.push_back(seq);
    return result;
  }

  std::mt19937 dice;
  std::map<seq_t, std::string, std::greater<>> texts;
};

} // namespace

BOOST_AUTO_TEST_CASE(search_agrees_with_the_texts_and_recalls_leave_no_term) {
  for (unsigned seed = 1; seed <= 4; ++seed) {
    random_history x{seed};
    for (int step = 0; step < 400; ++step) {
      x.rules.format = step < 40 ? 12 : record::format_version;
      x.act();
      auto one = x.word();
      auto other = step % 2 == 0 ? one : x.word();
      BOOST_TEST_REQUIRE(x.found(one + other, 7) == x.expected(one, other),
                         "seed " << seed << ", step " << step);
    }
    for (auto& [seq, words] : x.texts)
      BOOST_TEST_REQUIRE(x.refusal("ada", x.recall(seq)) == ec::none);
    BOOST_TEST(x.index_rows() == 0u, "seed " << seed);
  }
}

BOOST_FIXTURE_TEST_CASE(a_complete_block_has_one_row_per_term, fixture) {
  while (write("ada", "the same three") < 127)
    continue;
  BOOST_TEST(index_rows() == 2 * 3u);
}

BOOST_FIXTURE_TEST_CASE(under_retention_no_row_has_the_terms_of_two_messages, fixture) {
  rules.keep.messages = 1000;
  for (int i = 0; i < 100; ++i)
    write("ada", "word");
  BOOST_TEST(index_rows() == 100u);
}

BOOST_FIXTURE_TEST_CASE(an_old_rare_word_is_found_together_with_a_frequent_one, fixture) {
  write("ada", "a needle");
  auto both = write("ada", "the needle");
  for (int i = 0; i < 1500; ++i)
    write("ada", "the hay");
  BOOST_TEST(found("the needle") == seqs{both});
  BOOST_TEST(found("the").size() == 1501u);
}

BOOST_FIXTURE_TEST_CASE(a_block_of_distinct_words_fits_into_log_entries, fixture) {
  for (int word = 1000; word < 8000;) {
    std::string words;
    while (words.size() < 500)
      words += std::to_string(word++) + " ";
    write("ada", words);
  }
  BOOST_TEST(index_rows() > 6000u);
  BOOST_TEST(largest_append <= limits::raft_entry_bytes);
}

BOOST_AUTO_TEST_SUITE_END()
