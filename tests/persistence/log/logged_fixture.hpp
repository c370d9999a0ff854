#pragma once

#include "persistence/open_file.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "tests/persistence/log/logged_stores.hpp"
#include "tests/persistence/rows.hpp"
#include "tests/support/child_process.hpp"

#include <boost/test/unit_test.hpp>

#include <fcntl.h>

namespace parley::testing {

/// A store with a log, and the files of that.
struct logged_fixture {
  temporary_directory place;
  std::filesystem::path dir = place.path() / "data";
  rocks_options options{.reserve_bytes = 0, .cipher = nullptr};
  std::unique_ptr<store> rows;

  status open() {
    rows.reset();
    return open_rocks_store(dir, options, rows);
  }

  void begin() {
    BOOST_REQUIRE_EQUAL(open().text, "");
    BOOST_REQUIRE_EQUAL(begin_log(*rows).text, "");
  }

  void crash() {
    testing::crash(rows, dir);
  }

  static key message(seq_t seq) {
    return keys::message(conversation_in(3), seq);
  }

  /// Each in a record of its own.
  void write_messages(seq_t first, seq_t last) {
    for (auto seq = first; seq <= last; ++seq)
      BOOST_REQUIRE_EQUAL(write(*rows, put(message(seq), seq)).text, "");
  }

  size_t messages() const {
    return numbers(*rows, keys::messages(conversation_in(3), 1, UINT32_MAX)).size();
  }

  std::vector<std::filesystem::path> segments() const {
    std::vector<std::filesystem::path> result;
    for (auto& x : std::filesystem::directory_iterator{log_directory(dir)})
      if (x.path().extension() == ".wal")
        result.push_back(x.path());
    return result;
  }

  static void overwrite(const std::filesystem::path& file, uint64_t at, std::string_view bytes) {
    BOOST_REQUIRE_EQUAL(open_file(file, O_WRONLY).write(at, bytes).text, "");
  }
};

} // namespace parley::testing
