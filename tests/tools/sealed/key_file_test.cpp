#include "tools/client/sealed/key_file.hpp"

#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <thread>

BOOST_AUTO_TEST_SUITE(key_file_test)

using namespace parley;
using namespace parley::sealing;

namespace fs = std::filesystem;

struct folder {
  testing::temp_dir dir{testing::fastest_temp_path()};
  fs::path path = dir.path() / "state" / "ada.keys";
  key_file file{path};

  static std::string loaded(key_file& from) {
    std::optional<bytes> newer;
    BOOST_TEST(from.load(newer).ok());
    return std::string{newer.value_or("nothing new")};
  }

  static bool save(key_file& to, view state) {
    auto saved = to.lock().ok() && to.save(state).ok();
    to.unlock();
    return saved;
  }
};

BOOST_FIXTURE_TEST_CASE(reading_creates_nothing, folder) {
  BOOST_TEST(loaded(file) == "nothing new");
  BOOST_TEST(fs::is_empty(dir.path()));
}

BOOST_FIXTURE_TEST_CASE(only_the_owner_reads_it, folder) {
  BOOST_TEST(save(file, "keys"));
  BOOST_TEST((fs::status(path).permissions() == (fs::perms::owner_read | fs::perms::owner_write)));
  BOOST_TEST((fs::status(path.parent_path()).permissions() == fs::perms::owner_all));
}

BOOST_FIXTURE_TEST_CASE(another_program_sees_each_change_once, folder) {
  key_file other{path};
  for (view state : {"one", "two"}) {
    BOOST_TEST(save(file, state));
    BOOST_TEST(loaded(file) == "nothing new");
    BOOST_TEST(loaded(other) == state);
    BOOST_TEST(loaded(other) == "nothing new");
  }
  fs::remove(path);
  BOOST_TEST(loaded(other).empty());
}

BOOST_FIXTURE_TEST_CASE(a_failed_save_leaves_the_old_keys, folder) {
  BOOST_TEST(save(file, "old"));
  fs::create_directory(path.string() + ".new");
  BOOST_TEST(!save(file, "new"));
  key_file other{path};
  BOOST_TEST(loaded(other) == "old");
}

BOOST_FIXTURE_TEST_CASE(changes_under_the_lock_lose_nothing, folder) {
  auto append = [this] {
    key_file own{path};
    bytes state;
    for (int i = 0; i < 200 && own.lock().ok(); ++i) {
      std::optional<bytes> newer;
      std::ignore = own.load(newer);
      state = newer.value_or(state) + "x";
      std::ignore = own.save(state);
      own.unlock();
    }
  };
  std::thread other{append};
  append();
  other.join();
  BOOST_TEST(loaded(file).size() == 400u);
}

BOOST_AUTO_TEST_SUITE_END()
