#include "tools/parley/console/terminal.hpp"

#include "tools/parley/console/completion.hpp"

#include <asio/post.hpp>
#include <asio/read_until.hpp>
#include <langinfo.h>
#include <unistd.h>

#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <istream>
#include <utility>

// After <cstdio>: it uses FILE without saying so.
#include <readline/history.h>
#include <readline/readline.h>

namespace parley::chat {

namespace {

/// Readline counts what stands between these as no column.
std::string without_width(const std::string& text) {
  std::string result;
  for (size_t at = 0; at < text.size();) {
    auto colour = text.find("\x1b[", at);
    auto end = colour == std::string::npos ? colour : text.find('m', colour);
    result += text.substr(at, colour - at);
    if (end == std::string::npos)
      break;
    result += RL_PROMPT_START_IGNORE + text.substr(colour, end + 1 - colour) + RL_PROMPT_END_IGNORE;
    at = end + 1;
  }
  return result;
}

} // namespace

terminal* terminal::only_ = nullptr;

terminal::terminal(asio::io_context& context, events app)
    : input_(context, ::dup(STDIN_FILENO)), signals_(context), app_(std::move(app)),
      edits_(isatty(STDIN_FILENO) != 0) {
  only_ = this;
  if (!edits_) {
    read_plain();
    return;
  }
  rl_catch_signals = 0; // They come to the loop, which knows more.
  rl_catch_sigwinch = 0;
  rl_completer_word_break_characters = const_cast<char*>(" \t");
  rl_attempted_completion_function = &terminal::complete;
  for (auto signal : {SIGWINCH, SIGCONT})
    signals_.add(signal);
  wait_for_signals();
  open_editor();
  wait();
}

terminal::~terminal() {
  stop();
  only_ = nullptr;
}

void terminal::open_editor() {
  if (edits_)
    rl_callback_handler_install(without_width(prompt_).c_str(), &terminal::line_edited);
}

void terminal::close_editor() {
  if (edits_)
    rl_callback_handler_remove();
}

void terminal::print(const std::string& text) {
  if (edits_ && !stopped_)
    rl_clear_visible_line();
  erase_pinned();
  std::puts(text.c_str());
  draw_pinned();
  std::fflush(stdout);
  if (edits_ && !stopped_) {
    rl_on_new_line();
    rl_forced_update_display();
  }
}

void terminal::pin(std::vector<std::string> rows) {
  if (!edits_ || stopped_)
    return;
  pinned_ = std::move(rows);
  show_pinned(true);
}

/// The cursor is at the beginning of the cleared line.
void terminal::erase_pinned() {
  if (drawn_ != 0)
    std::printf("\x1b[%zuA\x1b[J", std::exchange(drawn_, 0)); // Up, and clear from there on.
}

void terminal::draw_pinned() {
  for (auto& row : pinned_)
    std::printf("\x1b[?7l%s\x1b[?7h\n", row.c_str()); // Without wrapping.
  drawn_ = pinned_.size();
}

/// A key may move the prompt down, so the rows are away while readline takes one.
void terminal::show_pinned(bool yes) {
  if (stopped_ || (pinned_.empty() && drawn_ == 0))
    return;
  rl_clear_visible_line();
  erase_pinned();
  if (yes)
    draw_pinned();
  rl_on_new_line();
  rl_forced_update_display();
}

void terminal::prompt(const std::string& text) {
  if (text == std::exchange(prompt_, text) || !edits_ || stopped_)
    return;
  rl_clear_visible_line();
  rl_set_prompt(without_width(text).c_str());
  rl_on_new_line();
  rl_forced_update_display();
}

void terminal::lend(const std::function<void()>& use) {
  if (edits_ && !stopped_)
    rl_clear_visible_line();
  erase_pinned();
  close_editor();
  use();
  if (!stopped_)
    open_editor();
}

bool terminal::clear_line() {
  auto typed = rl_end != 0;
  show_pinned(false);
  std::puts("^C");
  rl_replace_line("", 1);
  rl_on_new_line();
  rl_forced_update_display();
  show_pinned(true);
  return typed;
}

void terminal::stop() {
  if (std::exchange(stopped_, true))
    return;
  asio::error_code ignored;
  input_.cancel(ignored);
  signals_.cancel(ignored);
  if (edits_)
    rl_clear_visible_line();
  erase_pinned();
  pinned_.clear();
  close_editor();
}

void terminal::wait() {
  input_.async_wait(asio::posix::stream_descriptor::wait_read,
                    [this](const asio::error_code& error) {
                      if (error || stopped_)
                        return;
                      show_pinned(false);
                      rl_callback_read_char();
                      show_pinned(true);
                      if (!stopped_)
                        wait();
                    });
}

/// The window has another size, or a shell had the terminal meanwhile.
void terminal::wait_for_signals() {
  signals_.async_wait([this](const asio::error_code& error, int signal) {
    if (error || stopped_)
      return;
    if (signal == SIGCONT) {
      drawn_ = 0;
      rl_deprep_terminal(); // Or it believes that nothing has changed.
      rl_prep_terminal(1);
      rl_on_new_line();
      rl_forced_update_display();
    } else {
      rl_resize_terminal();
    }
    wait_for_signals();
  });
}

void terminal::line_edited(char* line) {
  if (line == nullptr) {
    std::puts("");
    return only_->app_.end();
  }
  std::string text = line;
  std::free(line);
  if (!text.empty())
    add_history(text.c_str());
  // Later: readline still holds this line.
  asio::post(only_->input_.get_executor(), [text] {
    if (only_ != nullptr)
      only_->app_.line(text);
  });
}

/// Readline wants what all have in common, then each, in memory that it can free.
char** terminal::complete(const char*, int start, int end) {
  auto found = only_->app_.complete(std::string_view{rl_line_buffer, static_cast<size_t>(end)},
                                    static_cast<size_t>(start));
  if (!found)
    return nullptr; // It looks for files.
  rl_attempted_completion_over = 1;
  if (found->empty())
    return nullptr;
  std::vector<std::string> all{common_start(*found)};
  if (found->size() > 1)
    all.insert(all.end(), found->begin(), found->end());
  auto result = static_cast<char**>(std::calloc(all.size() + 1, sizeof(char*)));
  for (size_t i = 0; i < all.size(); ++i)
    result[i] = ::strdup(all[i].c_str());
  return result;
}

void terminal::read_plain() {
  asio::async_read_until(input_, plain_, '\n', [this](const asio::error_code& error, size_t) {
    if (stopped_)
      return;
    std::istream in{&plain_};
    std::string text;
    if (std::getline(in, text))
      app_.line(text);
    if (error)
      return app_.end();
    read_plain();
  });
}

bool is_interactive() {
  return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0;
}

void use_utf8() {
  std::setlocale(LC_CTYPE, "");
  if (std::strcmp(::nl_langinfo(CODESET), "UTF-8") == 0)
    return;
  ::setenv("LC_ALL", "C.UTF-8", 1); // Readline asks for it by itself.
  std::setlocale(LC_CTYPE, "C.UTF-8");
}

} // namespace parley::chat
