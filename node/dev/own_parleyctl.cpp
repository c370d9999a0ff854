#include "node/dev/own_parleyctl.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <spawn.h>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>

namespace parley {

std::string run_own_parleyctl(std::vector<std::string> arguments) {
  auto program =
    std::filesystem::read_symlink("/proc/self/exe").replace_filename("parleyctl").string();
  std::vector<char*> argv{program.data()};
  for (auto& x : arguments)
    argv.push_back(x.data());
  argv.push_back(nullptr);
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    throw std::runtime_error{"cannot run " + program + ": " + std::strerror(errno)};
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, ends[1], STDOUT_FILENO);
  ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  pid_t child = 0;
  auto code = ::posix_spawn(&child, program.c_str(), &files, nullptr, argv.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  ::close(ends[1]);
  std::string output;
  std::array<char, 4096> piece{};
  for (ssize_t got = 0; (got = ::read(ends[0], piece.data(), piece.size())) > 0;)
    output.append(piece.data(), static_cast<size_t>(got));
  ::close(ends[0]);
  if (code != 0)
    throw std::runtime_error{"cannot run " + program + ": " + std::strerror(code)
                             + (code == ENOENT ? "; ./run builds it after the node" : "")};
  if (int ended = 0; ::waitpid(child, &ended, 0) != child || ended != 0)
    throw std::runtime_error{"parleyctl has failed, so the node does not start"};
  return output;
}

} // namespace parley
