#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"

BOOST_AUTO_TEST_SUITE(room_attachments_test)

using namespace parley;
using namespace parley::testing;

namespace {

using kind = wire::revision_kind;

/// A room of ada and bob. Ada has the files of an album: the last two attachments are equal, and
/// the last one has a thumbnail.
struct fixture : room_on_disk {
  explicit fixture(uint16_t format = room_rules{}.format) {
    rules.format = format;
    wake();
    make("ada", {"bob"});
    for (size_t i = 0; i < limits::attachments_per_message; ++i) {
      owned.push_back(*file_ref::of(std::string(32, static_cast<char>('a' + i)), 70 + i));
      kept.insert({user_of("ada"), owned.back()});
    }
    for (auto& x : owned)
      album.push_back({"a.png", "image/png", x.size, x.hash_bytes()});
    album.back() = album[album.size() - 2];
    album.back().thumbnail = {"image/webp", owned.back().size, owned.back().hash_bytes()};
    outbox.clear();
  }

  wire::send message() {
    return text("ada", "the scratch", {.attachments = album});
  }

  /// Returns the files whose names the one outbox row gives, or takes back.
  std::set<file_ref> told(bool named) {
    BOOST_REQUIRE(outbox.size() == 1u);
    std::set<file_ref> result;
    for (auto all = std::exchange(outbox, {}); auto& x : all[0].namings)
      if (x.named == named)
        result.insert(x.file);
    return result;
  }

  std::optional<file_ref> file_at(seq_t seq, uint32_t index, bool thumbnail = false) {
    files.clear();
    say("bob", wire::get_file{id, seq, 0, false, index, thumbnail});
    return files.empty() ? std::nullopt : std::optional{std::get<get_piece>(files[0]).file};
  }

  std::vector<file_ref> owned;
  std::vector<wire::file> album;
};

struct older_room : fixture {
  older_room() : fixture(record::format_with_additions - 1) {
    // nop
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_FIXTURE_TEST_CASE(files_from_before_their_index_are_listed_behind_newer_ones, older_room) {
  auto older = seq_of(ask("ada", message()));
  for (size_t i = 0; i < limits::page_rows; ++i)
    write("bob", "between");
  rules.format = record::format_with_additions;
  wake();
  auto newer = seq_of(ask("ada", message()));
  std::vector<seq_t> listed;
  wire::list_files request{id};
  do {
    auto page = std::get<wire::found>(answer_to(say("bob", request)));
    for (auto bytes : page.records)
      listed.push_back(std::get<wire::message>(wire::decode_server(bytes)->body).seq);
    request.before = page.next;
  } while (request.before != 0);
  BOOST_TEST(listed == (std::vector{newer, older}));
}

BOOST_AUTO_TEST_CASE(all_files_and_thumbnails_are_named_and_freed_in_one_row_each) {
  const std::set<file_ref> all{owned.begin(), owned.end()};
  auto seq = seq_of(ask("ada", message()));
  BOOST_TEST((told(true) == all));
  BOOST_TEST(refusal("ada", change("ada", {seq, kind::recall})) == ec::none);
  BOOST_TEST((told(false) == all));
  BOOST_TEST(!file_at(seq, 0));
}

BOOST_AUTO_TEST_CASE(one_file_that_the_sender_lacks_refuses_the_message) {
  for (auto& x : owned) {
    kept.erase({user_of("ada"), x});
    BOOST_TEST(refusal("ada", message()) == ec::unknown_file);
    kept.insert({user_of("ada"), x});
  }
}

BOOST_AUTO_TEST_CASE(an_index_picks_a_file_or_its_thumbnail) {
  auto seq = seq_of(ask("ada", message()));
  BOOST_TEST((file_at(seq, 3) == owned[3]));
  BOOST_TEST((file_at(seq, 9) == owned[8]));
  BOOST_TEST((file_at(seq, 9, true) == owned[9]));
  BOOST_TEST(!file_at(seq, 3, true));
  BOOST_TEST((file_at(seq, 10) == owned[9])); // As in a sealed message, thumbnails follow.
  BOOST_TEST(!file_at(seq, 11));
}

BOOST_AUTO_TEST_CASE(an_edit_replaces_the_text_and_keeps_the_attachments) {
  auto seq = seq_of(ask("ada", message()));
  BOOST_TEST(refusal("ada", change("ada", {seq, kind::edit, {{}, "the dent"}})) == ec::none);
  auto edited = std::get<wire::revised>(shown("bob", seq).body).content;
  BOOST_TEST(edited.body == "the dent");
  BOOST_REQUIRE(edited.has_attachments());
  BOOST_TEST(edited.extra->attachments.size() == album.size());
  BOOST_TEST((file_at(seq, 3) == owned[3]));
}

BOOST_AUTO_TEST_CASE(one_attachment_without_a_text_is_stored_as_a_file) {
  auto seq = seq_of(ask("ada", text("ada", "", {.attachments = {album[0]}})));
  auto stored = std::get<wire::content>(shown("bob", seq).body);
  BOOST_TEST(!stored.has_attachments());
  BOOST_TEST(std::get<wire::file>(stored.extra->thing).hash == album[0].hash);
}

BOOST_AUTO_TEST_CASE(a_caption_is_refused_while_a_node_would_show_it_without_its_file) {
  auto seq = seq_of(ask("ada", text("ada", "", {.attachments = {album[0]}})));
  BOOST_TEST(refusal("ada", change("ada", {seq, kind::edit, {{}, "the dent"}})) == ec::unsupported);
  BOOST_TEST(std::get<wire::content>(shown("bob", seq).body).as_file() != nullptr);
}

BOOST_AUTO_TEST_CASE(a_repeat_with_other_attachments_is_no_repeat) {
  auto first = message();
  auto other = first;
  other.content = first.content.with([](auto& x) { x.attachments.pop_back(); });
  auto seq = seq_of(ask("ada", first));
  BOOST_TEST(seq_of(ask("ada", first)) == seq);
  BOOST_TEST(refusal("ada", other) != ec::none);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
