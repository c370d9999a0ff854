#pragma once

#include "persistence/backup/node/backup_reader.hpp"
#include "persistence/backup/node/backup_writer.hpp"

#include "persistence/data_directory.hpp"
#include "persistence/data_key.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/raft/rows.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"
#include "tests/persistence/log/logged_stores.hpp"
#include "tests/persistence/rows.hpp"
#include "tests/support/disk_search.hpp"
#include "tests/support/read_file.hpp"

#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>

#include <fstream>

namespace parley::testing {

namespace data = boost::unit_test::data;

namespace fs = std::filesystem;

const auto plain_and_encrypted = data::make({false, true});
const std::string operators_key(disk_cipher::key_bytes, 'o');

/// A node's directory without a node.
struct backup_fixture {
  temporary_directory place;
  fs::path dir = place.path() / "data";
  fs::path backups = place.path() / "backups";
  fs::path restored = place.path() / "restored";
  std::string key; ///< None: it is plain.
  std::shared_ptr<const disk_cipher> cipher;
  std::shared_ptr<store> rows;
  std::shared_ptr<file_store> files;
  seq_t written = 0;
  bool allow_missing_files = false;
  decltype(backup_source::fetch_files) fetch_files;

  void begin(bool encrypted = false) {
    if (encrypted)
      key = operators_key;
    BOOST_REQUIRE(unlock_data_directory(dir, key, cipher).ok());
    open_again();
    BOOST_REQUIRE(begin_log(*rows).ok());
    std::ofstream{dir / "service.token"} << "a secret of the service\n";
    std::ofstream{dir / "viewer.key"} << "a key to look\n";
  }

  void open_again() {
    rows.reset();
    rows = open_in(dir);
    std::unique_ptr<file_store> opened;
    BOOST_REQUIRE(file_store::open(dir, 0, cipher, opened).ok());
    files = std::move(opened);
  }

  std::shared_ptr<store> open_in(const fs::path& where) const {
    rocks_options options;
    options.reserve_bytes = 0;
    options.cipher = cipher;
    std::unique_ptr<store> opened;
    auto done = open_rocks_store(where, options, opened);
    BOOST_REQUIRE_MESSAGE(done.ok(), done.text);
    return opened;
  }

  /// Rows, of which some are large.
  void write(size_t count) {
    effect change;
    for (std::mt19937_64 dice{written}; count != 0; --count) {
      ++written;
      change.put(keys::message(conversation_in(written % 64), written),
                 row_of_large_message(written % 10 == 0 ? 4096 : 64, dice));
    }
    BOOST_REQUIRE(testing::write(*rows, change).ok());
  }

  /// The rows of a shard before the settings of webhooks, in which a restore notes itself, and
  /// those behind.
  static std::array<key_range, 2> rows_of(uint8_t shard) {
    auto all = keys::everything({shard});
    auto note = keys::with_prefix(keys::settings({shard}));
    return {{{all.from, note.from}, {note.to, all.to}}};
  }

  static size_t count_in(const row_view& from) {
    size_t result = 0;
    for (uint8_t i = 0; i < shard_count; ++i)
      for (auto& range : rows_of(i))
        BOOST_TEST(from.scan(range, [&result](auto, auto) { return ++result, true; }).ok());
    return result;
  }

  file_ref put_file(const std::string& text) {
    sha256 hash;
    hash.feed(text);
    upload_key upload{{1, 2}, *file_ref::of(hash.finish(), text.size())};
    BOOST_REQUIRE(files->append(upload, 0, text).ok());
    auto work = files->complete_soon(upload);
    status result;
    while (!work->step(result))
      continue;
    BOOST_REQUIRE(result.ok());
    return upload.file;
  }

  std::unique_ptr<backup_writer> writer(uint64_t keep = 0) const {
    return std::make_unique<backup_writer>(
      backup_source{dir, rows, files, cipher, 0, {}, {}, fetch_files},
      backup_order{backups, keep, allow_missing_files}, 1'000'000);
  }

  /// Makes one, doing `meanwhile` before each step.
  template <class Meanwhile>
  status back_up(backup_progress& progress, uint64_t keep, Meanwhile meanwhile) {
    auto work = writer(keep);
    status result;
    do
      meanwhile();
    while (!work->step(result));
    progress = work->progress();
    return result;
  }

  backup_progress back_up(uint64_t keep = 0) {
    backup_progress result;
    auto done = back_up(result, keep, [] {});
    BOOST_REQUIRE_MESSAGE(done.ok(), done.text);
    return result;
  }

  status try_backup() {
    backup_progress ignored;
    return back_up(ignored, 0, [] {});
  }

  /// The row of a file that a message names.
  static effect naming(const file_ref& file) {
    effect result;
    result.put(keys::kept_file({1, 2}, file.id()), record::encode(record::kept_file{file, 1, 0}));
    return result;
  }

  uint64_t absent_from_last() const {
    std::unique_ptr<backup_reader> backup;
    absent_files absent;
    BOOST_REQUIRE(open(backup).ok());
    BOOST_REQUIRE(backup->count_absent(absent).ok());
    return absent.count();
  }

  status open(std::unique_ptr<backup_reader>& out, uint64_t number = 0) const {
    return backup_reader::open(backups, number, key, out);
  }

  status verify(uint64_t number = 0) const {
    std::unique_ptr<backup_reader> backup;
    auto opened = open(backup, number);
    return opened.ok() ? backup->verify([](uint64_t, uint64_t) {}) : opened;
  }

  status restore(uint64_t number = 0, bool alone = false) const {
    std::unique_ptr<backup_reader> backup;
    auto opened = open(backup, number);
    return opened.ok() ? backup->restore(restored, alone, [](uint64_t, uint64_t) {}) : opened;
  }

  std::vector<known_backup> known() const {
    std::vector<known_backup> result;
    BOOST_TEST(list_backups(backups, result).ok());
    return result;
  }

  static std::string read(const fs::path& file) {
    return testing::read_file(file);
  }

  static void flip(const fs::path& file, size_t at) {
    auto bytes = read(file);
    bytes.at(at) ^= 1;
    std::ofstream{file, std::ios::binary} << bytes;
  }

  static std::vector<fs::path> files_below(const fs::path& dir) {
    std::vector<fs::path> result;
    for (auto& x : fs::recursive_directory_iterator{dir})
      if (x.is_regular_file())
        result.push_back(x.path());
    return result;
  }
};

/// Whether it is one line with these words.
inline boost::test_tools::assertion_result says(const status& x, const std::string& words) {
  boost::test_tools::assertion_result result{!x.ok() && x.text.find(words) != std::string::npos
                                             && x.text.find('\n') == std::string::npos};
  result.message() << x.text;
  return result;
}

} // namespace parley::testing
