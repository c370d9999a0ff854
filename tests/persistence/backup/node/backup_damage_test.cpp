#include "tests/persistence/backup/node/backup_fixture.hpp"

using namespace parley;
using namespace parley::testing;

BOOST_FIXTURE_TEST_SUITE(backup_damage_test, backup_fixture)

BOOST_DATA_TEST_CASE(a_changed_byte_of_a_backup_is_found_with_the_file_and_never_restored,
                     plain_and_encrypted, encrypted) {
  begin(encrypted);
  write(200);
  put_file("text");
  back_up();
  size_t count = 0;
  for (auto& file : files_below(backups / "1")) {
    auto size = fs::file_size(file);
    if (size == 0)
      continue;
    auto name = file.lexically_relative(backups / "1").string();
    flip(file, size / 2);
    auto found = verify();
    BOOST_TEST(!found.ok(), name);
    BOOST_TEST(found.text.find('1') != std::string::npos);
    if (name != "BACKUP" && name != "sealed.key")
      BOOST_TEST(found.text.find(name) != std::string::npos, name + ": " + found.text);
    BOOST_TEST(!restore().ok());
    BOOST_TEST(!fs::exists(restored));
    flip(file, size / 2);
    ++count;
  }
  BOOST_TEST(count > 5u);
  BOOST_TEST(verify().text == "");
  fs::remove(files_below(backups / "1" / "files").at(0));
  BOOST_TEST(says(verify(), "No such file or directory"));
}

BOOST_DATA_TEST_CASE(damage_of_the_node_does_not_get_into_a_backup, plain_and_encrypted,
                     encrypted) {
  begin(encrypted);
  write(2000);
  open_again();
  back_up();
  write(2000);
  open_again(); // Which sorts the log into files.
  fs::path fresh;
  for (auto& file : files_below(dir / "rocksdb"))
    if (file.extension() == ".sst" && !fs::exists(backups / "1" / "rocksdb" / file.filename()))
      fresh = file;
  BOOST_REQUIRE(!fresh.empty());
  // The middle of a small encrypted file is padding, which nothing reads.
  flip(fresh, (fs::file_size(fresh) + (encrypted ? disk_cipher::header_bytes : 0)) / 2);
  backup_progress progress;
  BOOST_TEST(says(back_up(progress, 1, [] {}), fresh.filename().string() + " does not match its"));
  BOOST_TEST(known().size() == 1u);
  BOOST_TEST(verify(1).text == "");
}

BOOST_DATA_TEST_CASE(a_damaged_file_is_left_out_until_it_is_whole_again, plain_and_encrypted,
                     encrypted) {
  begin(encrypted);
  std::string text(200'000, 'x');
  auto file = put_file(text);
  put_file("another");
  auto content = [this] {
    for (auto& x : files_below(dir / "files" / "contents"))
      if (fs::file_size(x) > 100'000)
        return x;
    return fs::path{};
  };
  flip(content(), 150'000);
  BOOST_TEST(back_up().damaged == 1u);
  BOOST_TEST(!file_store::look_into(backups / "1", cipher)->has(file));
  std::string piece;
  BOOST_TEST((files->read(file, 149'000, piece).code == ec::file_damaged));
  files->drop({{1, 2}, file});
  put_file(text);
  BOOST_TEST(back_up().damaged == 0u);
  BOOST_TEST(file_store::look_into(backups / "2", cipher)->has(file));
  BOOST_TEST(verify(2).text == "");
}

BOOST_DATA_TEST_CASE(a_backup_that_would_lack_a_file_is_made_only_if_that_is_allowed,
                     plain_and_encrypted, encrypted) {
  begin(encrypted);
  auto file = put_file("lost");
  BOOST_REQUIRE(testing::write(*rows, naming(file)).ok());
  BOOST_REQUIRE(testing::write(*rows, naming(put_file("kept"))).ok());
  files->remove(file.hash_bytes());
  BOOST_TEST(says(try_backup(), "would lack the file " + to_hex(file.hash_bytes())));
  BOOST_TEST(known().empty());
  allow_missing_files = true;
  BOOST_TEST(back_up().missing == 1u);
  BOOST_TEST(known().at(0).record->missing == 1u);
  BOOST_TEST(absent_from_last() == 1u);
  BOOST_TEST(restore().text == "");
}

BOOST_AUTO_TEST_CASE(a_backup_needs_no_file_that_was_erased) {
  begin();
  auto file = put_file("erased");
  effect change;
  change.put(keys::kept_file({1, 2}, file.id()), record::encode(record::kept_file{file, 0, 0}));
  change.put(keys::banned_file(shard_of(user_id{1, 2}), file.id()),
             record::encode(record::counter{1}));
  BOOST_REQUIRE(testing::write(*rows, change).ok());
  BOOST_REQUIRE(files->erase(file.hash_bytes()).ok());
  BOOST_TEST(try_backup().text == "");
}

BOOST_AUTO_TEST_CASE(a_node_that_can_fetch_files_mends_a_damaged_one_for_the_next_backup) {
  begin();
  std::string text(200'000, 'x');
  auto file = put_file(text);
  BOOST_REQUIRE(testing::write(*rows, naming(file)).ok());
  flip(files_below(dir / "files" / "contents").at(0), 150'000);
  fetch_files = [&] {
    return [&, looks = 0]() mutable {
      if (++looks < 3)
        return false;
      files->drop({{1, 2}, file});
      return put_file(text) == file;
    };
  };
  BOOST_TEST(says(try_backup(), "would lack the file"));
  BOOST_TEST(try_backup().text == "");
  BOOST_TEST(absent_from_last() == 0u);
}

BOOST_AUTO_TEST_CASE(a_backup_of_a_later_format_is_refused) {
  begin();
  back_up();
  std::ofstream{backups / "1" / "BACKUP"} << "format 2\nwhat else is there\n";
  BOOST_TEST(says(verify(), "has format 2; this program knows 1"));
  BOOST_TEST(says(restore(), "has format 2; this program knows 1"));
  BOOST_TEST(back_up().number == 2u);
}

BOOST_AUTO_TEST_CASE(a_backup_is_restored_only_where_nothing_is) {
  begin();
  back_up();
  fs::create_directory(restored);
  std::ofstream{restored / "thesis.tex"} << "years of work";
  BOOST_TEST(says(restore(), "is not empty (thesis.tex)"));
  BOOST_TEST(read(restored / "thesis.tex") == "years of work");
  fs::remove(restored / "thesis.tex");
  fs::create_directory(restored / "lost+found");
  BOOST_TEST(restore().text == "");
  BOOST_TEST(says(restore(), "is not empty"));
}

BOOST_AUTO_TEST_CASE(a_directory_that_holds_something_else_takes_no_backups) {
  begin();
  backups = place.path();
  backup_progress progress;
  BOOST_TEST(says(back_up(progress, 0, [] {}), "contains unrelated files (data)"));
  backups = place.path() / "no" / "disk";
  BOOST_TEST(says(back_up(progress, 0, [] {}), "cannot make " + backups.string()));
  BOOST_TEST(says(verify(), "cannot read " + backups.string()));
  backups = place.path() / "none";
  fs::create_directory(backups);
  BOOST_TEST(says(verify(), "there is no backup in " + backups.string()));
}

BOOST_AUTO_TEST_SUITE_END()
