#include "tools/parleyctl/console.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <utility>

#include <sys/ioctl.h>
#include <unistd.h>

namespace parley::ctl {

void warn(const std::string& what) {
  std::fprintf(stderr, "parleyctl: %s\n", what.c_str());
}

int fail(exit_status status, const std::string& why) {
  warn(why);
  return status;
}

int print(const std::string& text) {
  std::fputs(text.c_str(), stdout);
  return std::fflush(stdout) == 0 ? done : failed;
}

int print(const nlohmann::json& x) {
  return print(to_line(x));
}

void confirm(const std::string& what, bool yes) {
  std::fputs(what.c_str(), stderr);
  if (yes)
    return;
  std::fputs("Go on? [y/N] ", stderr);
  std::string said;
  std::getline(std::cin, said);
  if (::isatty(STDIN_FILENO) == 0)
    std::fputs("\n", stderr);
  if (said != "y" && said != "yes")
    throw command_failed{failed, "nothing was done; --yes goes on without asking"};
}

size_t width() {
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col != 0)
    return size.ws_col;
  auto said = std::getenv("COLUMNS");
  auto columns = said == nullptr ? 0 : std::strtoul(said, nullptr, 10);
  return columns == 0 ? SIZE_MAX : columns;
}

std::string to_line(const nlohmann::json& x) {
  return x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

progress_line::progress_line(std::string what, std::string (*words)(uint64_t))
    : what_(std::move(what)), words_(words), terminal_(::isatty(STDERR_FILENO) != 0) {
  // nop
}

progress_line::~progress_line() {
  if (terminal_ && shown_ != 0)
    std::fputs("\r\033[K", stderr);
}

void progress_line::show(uint64_t so_far, uint64_t of) {
  auto percent = of == 0 ? 0 : std::min(so_far, of) * 100 / of;
  if (percent < shown_ + (terminal_ ? 1 : 10) || percent == 100
      || std::chrono::steady_clock::now() < began_ + std::chrono::seconds{1})
    return;
  shown_ = percent;
  constexpr uint64_t percent_per_cell = 5;
  std::string bar(percent / percent_per_cell, '#');
  bar.resize(100 / percent_per_cell, ' ');
  auto lead = terminal_ ? "\r\033[K[" + bar + "] " : "";
  // The line is one write, or a terminal would show half of it in between.
  std::fprintf(stderr, "%s%s: %s of %s, %u%%%s", lead.c_str(), what_.c_str(),
               words_(so_far).c_str(), words_(of).c_str(), static_cast<unsigned>(percent),
               terminal_ ? "" : "\n");
  std::fflush(stderr);
}

} // namespace parley::ctl
