#pragma once

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/signal_set.hpp>
#include <asio/streambuf.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::chat {

/// Lines from standard input, without blocking: GNU readline on a terminal,
/// plain lines else. There is one only, because readline knows one only.
class terminal {
public:
  struct events {
    std::function<void(const std::string&)> line;
    std::function<void()> end;

    /// What the word may become that begins at `start` of a line; nothing for names of files.
    std::function<std::optional<std::vector<std::string>>(std::string_view line, size_t start)>
      complete;
  };

  terminal(asio::io_context& context, events app);
  ~terminal();

  terminal(const terminal&) = delete;
  terminal& operator=(const terminal&) = delete;

  /// Prints a line above the one that is being edited.
  void print(const std::string& text);

  /// These rows stand between what was printed and the line that is being edited, until others
  /// take their place. What is wider than the terminal is cut off.
  void pin(std::vector<std::string> rows);

  /// With colours, if there are any, as escape sequences.
  void prompt(const std::string& text);

  /// Gives the terminal to somebody else for the time of `use`.
  void lend(const std::function<void()>& use);

  /// Whether something was typed that is gone now.
  bool clear_line();

  void stop();

private:
  static void line_edited(char* line);
  static char** complete(const char* word, int start, int end);

  void open_editor();
  void close_editor();
  void erase_pinned();
  void draw_pinned();
  void show_pinned(bool yes);
  void wait();
  void wait_for_signals();
  void read_plain();

  static terminal* only_;

  asio::posix::stream_descriptor input_;
  asio::signal_set signals_;
  asio::streambuf plain_;
  events app_;
  std::string prompt_ = "> ";
  std::vector<std::string> pinned_;
  size_t drawn_ = 0; ///< Rows above the prompt that are to be erased.
  bool edits_;
  bool stopped_ = false;
};

/// Whether somebody sits there: standard input and output are a terminal.
bool is_interactive();

/// Readline removes and moves over characters as the locale has them; all texts are UTF-8.
/// To be called first of all.
void use_utf8();

} // namespace parley::chat
