#pragma once

#include "tests/support/files.hpp"
#include "tests/support/mounts.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

#include <fcntl.h>
#include <unistd.h>

namespace parley::testing {

/// A small disk of its own.
struct small_disk {
  temp_dir place;
  std::filesystem::path path = place.path() / "disk";

  explicit small_disk(const std::string& options) {
    std::filesystem::create_directory(path);
    BOOST_REQUIRE(mount_memory(path, options));
  }

  ~small_disk() {
    unmount(path);
  }

  /// Takes all room but so much.
  void fill(size_t leave) {
    auto fd = ::open((path / "ballast").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    auto room = std::filesystem::space(path).available;
    auto taken = ::lseek(fd, 0, SEEK_END);
    BOOST_REQUIRE(::posix_fallocate(fd, taken, static_cast<off_t>(room - leave)) == 0);
    ::close(fd);
  }

  /// Takes all room, even while a node writes or frees some.
  void fill_completely() {
    std::ofstream ballast{path / "ballast", std::ios::app};
    for (std::string page(4096, 'x'); ballast << page << std::flush;)
      continue;
  }

  void empty() {
    std::filesystem::remove(path / "ballast");
  }
};

} // namespace parley::testing
