#pragma once

#include "tools/parleyctl/options.hpp"
#include "tools/parleyctl/render/render.hpp"

#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdint>
#include <stdexcept>
#include <string>

// What parleyctl says: results on standard output, one line when something went wrong.

namespace parley::ctl {

/// Ends a command of several steps; main() prints it.
struct command_failed : std::runtime_error {
  command_failed(exit_status status, const std::string& why) : runtime_error(why), status(status) {
    // nop
  }

  exit_status status;
};

/// Prints a line on standard error.
void warn(const std::string& what);

/// Prints why, and gives the status back.
int fail(exit_status status, const std::string& why);

/// Prints a result. Fails if nobody can read it.
int print(const std::string& text);
int print(const nlohmann::json& x);

/// Shows on standard error what is about to happen. Unless `yes`, it asks there and reads a line.
/// Throws command_failed if that is not `y` or `yes`.
void confirm(const std::string& what, bool yes);

/// Columns of the terminal that results go to, or $COLUMNS; without either there is no limit,
/// for a program reads them.
size_t width();

/// One object on a line.
std::string to_line(const nlohmann::json& x);

/// Shows on standard error how far something is that takes a while: on a terminal in one
/// line that renews itself, elsewhere a line at each tenth; nothing of what is over in a
/// second.
class progress_line {
public:
  /// Numbers are shown as `words` has them.
  explicit progress_line(std::string what, std::string (*words)(uint64_t) = in_bytes);

  /// Leaves the terminal as if nothing had been said.
  ~progress_line();

  progress_line(const progress_line&) = delete;
  progress_line& operator=(const progress_line&) = delete;

  void show(uint64_t so_far, uint64_t of);

private:
  std::string what_;
  std::string (*words_)(uint64_t);
  bool terminal_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  uint64_t shown_ = 0; ///< Per cent.
};

} // namespace parley::ctl
