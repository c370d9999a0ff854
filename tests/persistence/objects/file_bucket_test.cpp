#include "persistence/objects/file_bucket.hpp"

#include "persistence/memory_store.hpp"
#include "persistence/objects/directory_store.hpp"
#include "schema/limits/backups.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(file_bucket_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct bucket_with_a_file {
  temporary_directory dir;
  memory_store rows;
  file_bucket bucket{
    std::make_unique<checked_objects>(std::make_unique<directory_store>(dir.path()), "")};
  file_ref file{{'f'}, limits::file_part_bytes + 1};
  standing by;
  std::vector<file_ref> missing;

  /// Puts a copy, which is whole if it has two parts.
  void put_copy(time_us now, uint64_t parts = 2, uint64_t writer = incarnation::original) {
    (void)bucket.put({0}, file, writer, now, [this, parts](uint64_t part, std::string& out) {
      out.assign(size_of_part(file, part), 'x');
      return part < parts ? status{} : status{ec::retry, "cut off"};
    });
  }

  void name_it() {
    effect change;
    change.put(keys::kept_file(user_id{1, 1}, file.id()),
               record::encode(record::kept_file{file, 1}));
    BOOST_REQUIRE(write(rows, change).ok());
  }

  ptrdiff_t objects_after_sweep(time_us before) {
    auto removable = [this](uint64_t writer, time_us time) { return by.inherits(writer, time); };
    missing.clear();
    BOOST_REQUIRE(bucket.sweep({0}, rows, before, removable, missing).ok());
    return std::distance(std::filesystem::directory_iterator{dir.path() / "00"}, {});
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_copy_that_lacks_a_part_is_not_found, bucket_with_a_file) {
  std::string copy;
  put_copy(1, 1);
  BOOST_TEST((bucket.find({0}, file, copy).code == ec::unknown_file));
}

BOOST_FIXTURE_TEST_CASE(a_file_without_a_row_is_swept_after_its_grace, bucket_with_a_file) {
  put_copy(10);
  BOOST_TEST(objects_after_sweep(10) == 2);
  BOOST_TEST(objects_after_sweep(11) == 0);
}

BOOST_FIXTURE_TEST_CASE(a_named_file_keeps_its_newest_whole_copy, bucket_with_a_file) {
  name_it();
  put_copy(10);
  put_copy(20);
  put_copy(30, 1);
  BOOST_TEST(objects_after_sweep(99) == 3);
  std::string copy;
  std::string last;
  BOOST_TEST(bucket.find({0}, file, copy).ok());
  BOOST_TEST(bucket.get(copy, file, 1, last).ok());
  BOOST_TEST(last == "x");
}

constexpr auto restored_id = incarnation::drawn_bit + 7;

BOOST_FIXTURE_TEST_CASE(an_original_sweeps_nothing_that_a_restore_has_put, bucket_with_a_file) {
  put_copy(10);
  put_copy(20, 2, restored_id);
  BOOST_TEST(objects_after_sweep(99) == 2);
}

BOOST_FIXTURE_TEST_CASE(a_restore_sweeps_later_files_of_its_original_only_after_a_takeover,
                        bucket_with_a_file) {
  by.self = {.id = restored_id, .restored_from = 15};
  put_copy(10);
  put_copy(20);
  put_copy(30, 2, restored_id);
  BOOST_TEST(objects_after_sweep(99) == 2);
  by.took_over = 25;
  BOOST_TEST(objects_after_sweep(99) == 0);
}

BOOST_FIXTURE_TEST_CASE(a_newer_copy_of_another_incarnation_replaces_no_own_one,
                        bucket_with_a_file) {
  name_it();
  put_copy(10);
  put_copy(20, 2, restored_id);
  BOOST_TEST(objects_after_sweep(99) == 4);
}

BOOST_FIXTURE_TEST_CASE(a_named_file_without_a_whole_copy_is_missing, bucket_with_a_file) {
  name_it();
  put_copy(10, 1);
  objects_after_sweep(99);
  BOOST_TEST((missing == std::vector{file}));
  put_copy(20, 2, restored_id);
  objects_after_sweep(99);
  BOOST_TEST(missing.empty());
}

BOOST_AUTO_TEST_SUITE_END()
