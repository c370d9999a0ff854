#include "tools/parleyctl/top/top_screen.hpp"

#include "schema/admin/actor_rows.hpp"
#include "schema/id_text.hpp"
#include "tools/parleyctl/commands/inspect_actor.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render_actors.hpp"
#include "tools/parleyctl/render/render_facts.hpp"
#include "tools/text/fold.hpp"

#include <algorithm>
#include <atomic>
#include <clocale>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include <ncurses.h>

namespace parley::ctl {

top_source::top_source(const options& how, std::string_view key)
    : connection_(how, key), of_all_nodes_(how.for_all_nodes),
      wanted_(std::get<admin::list_workers>(how.question)) {
  // nop
}

answer top_source::ask(const admin::request_body& what) {
  return of_all_nodes_ ? connection_.ask_all(what) : connection_.ask(what);
}

answer top_source::next(top_view& into) {
  if (last_ == std::chrono::steady_clock::time_point{})
    if (auto first = count(into, {}); first.status != done)
      return first;
  auto workers = ask(chosen());
  auto list = std::get_if<facts>(&workers.body);
  return list == nullptr ? workers : count(into, std::move(*list));
}

answer top_source::count(top_view& into, facts workers) {
  auto figures = ask(admin::ask_figures{});
  auto now = std::chrono::steady_clock::now();
  std::chrono::duration<double> since = now - std::exchange(last_, now);
  if (auto numbers = std::get_if<facts>(&figures.body))
    into.add(std::move(*numbers), std::move(workers), since.count());
  return figures;
}

void top_source::choose(admin::list_workers whom) {
  std::lock_guard guard{mutex_};
  wanted_ = std::move(whom);
}

admin::list_workers top_source::chosen() const {
  std::lock_guard guard{mutex_};
  return wanted_;
}

namespace {

constexpr auto keys = "q quit  j, k move  enter look  d disconnect  s sort  f filter  space stop";

constexpr auto key_ms = 100; ///< That a look for a key may take.

/// The terminal as curses has it, until the end of the block.
class screen {
public:
  screen() {
    std::setlocale(LC_ALL, "");
    initscr();
    cbreak();
    noecho();
    keypad(stdscr, TRUE);
    curs_set(0);
    timeout(key_ms);
  }

  ~screen() {
    endwin();
  }

  screen(const screen&) = delete;
  screen& operator=(const screen&) = delete;

  /// What is typed behind the question, until Enter.
  static std::string ask(const char* question) {
    char typed[64];
    move(LINES - 1, 0);
    clrtoeol();
    addstr(question);
    timeout(-1);
    echo();
    curs_set(1);
    auto read = getnstr(typed, sizeof typed - 1);
    curs_set(0);
    noecho();
    timeout(key_ms);
    return read == OK ? typed : "";
  }

  /// Whether `y` is pressed.
  static bool confirms(const std::string& question) {
    put(LINES - 1, question + std::string(static_cast<size_t>(COLS), ' '), true);
    timeout(-1);
    auto pressed = getch();
    timeout(key_ms);
    return pressed == 'y';
  }

  static void put(int line, const std::string& words, bool marked = false) {
    if (line >= LINES)
      return;
    if (marked)
      attron(A_REVERSE);
    auto fitting = text::first_columns(words, static_cast<size_t>(COLS));
    mvaddnstr(line, 0, fitting.data(), static_cast<int>(fitting.size()));
    if (marked)
      attroff(A_REVERSE);
  }
};

/// What an operator does with the keyboard while a thread of its own asks the node.
class session {
public:
  session(top_source& source, const options& how, std::string_view key)
      : source_(source), how_(how), key_(key), asking_([this] { ask(); }) {
    // nop
  }

  ~session() {
    over_ = true;
    source_.end();
    asking_.join();
  }

  exit_status run() {
    while (true) {
      draw();
      auto pressed = getch();
      if (pressed == 'q')
        return done;
      press(pressed);
      std::lock_guard guard{mutex_};
      if (wrong_.status != done)
        return wrong_.status;
    }
  }

  std::string why() {
    std::lock_guard guard{mutex_};
    return wrong_.text;
  }

private:
  void ask() {
    while (!over_) {
      auto fresh = view_;
      auto answered = source_.next(fresh);
      std::lock_guard guard{mutex_};
      if (!paused_)
        shown_ = fresh;
      view_ = std::move(fresh);
      wrong_ = {answered.status, answered.text, {}, {}};
      if (answered.status != done)
        return;
    }
  }

  void press(int key) {
    std::unique_lock guard{mutex_};
    if (!page_.empty()) {
      if (key != ERR)
        page_.clear();
      return;
    }
    switch (key) {
      case KEY_UP:
      case 'k':
        chosen_ = std::max<size_t>(chosen_, 2) - 1;
        break;
      case KEY_DOWN:
      case 'j':
        chosen_ += chosen_ < rows_.size();
        break;
      case ' ':
        paused_ = !paused_;
        break;
      case 's':
        sort_by_next();
        break;
      case 'f':
        if (shown_.empty())
          break; // Kinds are not known yet.
        guard.unlock();
        filter(screen::ask("only this kind, or users that begin with (nothing: all): "));
        break;
      case '\n':
      case 'd':
        guard.unlock();
        if (chosen_ <= rows_.size())
          key == 'd' ? disconnect(rows_[chosen_ - 1]) : look_at(rows_[chosen_ - 1]);
        break;
      default:
        break;
    }
  }

  void sort_by_next() {
    auto whom = source_.chosen();
    auto next = (static_cast<size_t>(whom.sort) + 1) % admin::worker_order_names.size();
    whom.sort = static_cast<admin::worker_order>(next);
    source_.choose(std::move(whom));
  }

  /// The kinds are those that the node has now.
  void filter(const std::string& typed) {
    std::lock_guard guard{mutex_};
    auto is_kind = shown_.has_kind(typed);
    auto whom = source_.chosen();
    whom.kind = is_kind ? admin::released_name_of(typed) : "";
    whom.of = is_kind ? "" : typed;
    source_.choose(std::move(whom));
    chosen_ = 1;
  }

  void look_at(const fact& actor) {
    say(actor_lines(actor, ask_for_state(how_, key_, actor), static_cast<size_t>(COLS)));
  }

  /// Disconnects the user of a session or an inbox.
  void disconnect(const fact& actor) {
    auto kind = admin::text_in_row(actor, "kind");
    std::string user{admin::text_in_row(actor, "of")};
    if (user.empty() || (kind != "session" && (kind != "inbox" || parse_hex<user_id>(user))))
      return say("only users with a device here can be disconnected");
    auto name = in_words(shown_actor(actor).facts.front().value);
    if (!screen::confirms("disconnect " + name + "? (y/n) "))
      return;
    auto answer = admin_connection{how_, key_}.ask(admin::give_command{user, disconnect_devices{}});
    auto found = std::get_if<facts>(&answer.body);
    say(found == nullptr ? answer.text : facts_lines(*found, static_cast<size_t>(COLS)));
  }

  void say(const std::string& text) {
    std::lock_guard guard{mutex_};
    page_ = lines_of(text);
  }

  void draw() {
    std::lock_guard guard{mutex_};
    erase();
    auto line = 0;
    if (!page_.empty()) {
      for (auto& x : page_)
        screen::put(line++, x);
      screen::put(LINES - 1, "any key goes back", true);
      refresh();
      return;
    }
    constexpr auto fixed_lines = 16; // The kinds get a third of the others, the actors the rest.
    auto asked = source_.chosen();
    auto columns = static_cast<size_t>(COLS);
    auto kinds = static_cast<size_t>(std::max((LINES - fixed_lines) / 3, 1));
    for (auto& x : shown_.head(asked, columns, kinds))
      screen::put(line++, x);
    screen::put(line++, who_is_shown() + (paused_ ? "  STOPPED" : ""));
    rows_ = shown_.actors(asked, static_cast<size_t>(std::max(LINES - line - 2, 1)));
    chosen_ = std::clamp<size_t>(rows_.size(), 1, chosen_);
    size_t row = 0;
    for (auto& x : lines_of(actors_table(rows_, asked, columns))) {
      if (line < LINES - 1)
        screen::put(line++, x, row != 0 && row == chosen_);
      ++row;
    }
    screen::put(LINES - 1, keys, true);
    refresh();
  }

  std::string who_is_shown() const {
    auto whom = source_.chosen();
    std::string result{"by "};
    result += sorted_by(whom);
    for (auto& only : {std::string{admin::source_name_of(whom.kind)}, whom.of})
      if (!only.empty())
        result += ", " + only;
    return result;
  }

  top_source& source_;
  const options& how_;
  std::string_view key_;
  std::mutex mutex_;
  top_view view_;  ///< Only of the thread that asks.
  top_view shown_; ///< The rest is of both.
  answer wrong_;
  std::vector<std::string> page_;
  facts rows_; ///< The actors on the screen. Only the thread that draws uses them.
  size_t chosen_ = 1;
  bool paused_ = false;
  std::atomic<bool> over_{false};
  std::thread asking_;
};

} // namespace

int show_top(top_source& source, const options& how, std::string_view key) {
  std::string why;
  exit_status result;
  {
    screen all;
    session talk{source, how, key};
    result = talk.run();
    why = talk.why();
  }
  return result == done ? done : fail(result, why);
}

} // namespace parley::ctl
