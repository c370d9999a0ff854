#include "tools/parleyctl/top/top_screen.hpp"

#include "schema/id_text.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>
#include <atomic>
#include <clocale>
#include <mutex>
#include <optional>
#include <sstream>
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

  static void put(int line, const std::string& text, bool marked = false) {
    if (line >= LINES)
      return;
    if (marked)
      attron(A_REVERSE);
    mvaddnstr(line, 0, text.c_str(), COLS);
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
        chosen_ += shown_.actor(chosen_ + 1) != nullptr;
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
        filter(screen::ask("only this kind, or names that begin with (nothing: all): "));
        break;
      case '\n':
      case 'd':
        if (auto who = shown_.actor(chosen_)) {
          auto copy = *who;
          guard.unlock();
          use(copy, key == 'd');
        }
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
    whom.kind = is_kind ? typed : "";
    whom.of = is_kind ? "" : typed;
    source_.choose(std::move(whom));
    chosen_ = 1;
  }

  /// Looks at it, or disconnects whose it is.
  void use(const fact& actor, bool kicks) {
    auto to = addressee_of(actor);
    if (!to)
      return say("there is no more to know of this one");
    if (kicks && !std::holds_alternative<std::string>(*to))
      return say("only users with a device here can be disconnected");
    if (kicks && !screen::confirms("disconnect " + std::get<std::string>(*to) + "? (y/n) "))
      return;
    admin_connection once{how_, key_};
    auto answer = kicks ? once.ask(admin::give_command{*to, disconnect_devices{}})
                        : once.ask(admin::give_command{*to, inspect_state{}});
    auto found = std::get_if<facts>(&answer.body);
    say(found == nullptr ? answer.text : facts_lines(*found, static_cast<size_t>(COLS)));
  }

  static std::optional<admin::addressee> addressee_of(const fact& actor) {
    auto word = [&actor](std::string_view name) {
      auto found = find_fact(actor.facts, name);
      return found == nullptr ? std::string{} : in_words(found->value);
    };
    auto kind = word("kind");
    auto of = word("of");
    if (kind == "room")
      if (auto id = parse_hex<conversation_id>(of))
        return *id;
    if (kind == "inbox")
      if (auto id = parse_hex<user_id>(of))
        return *id;
    if ((kind == "session" || kind == "inbox") && of != "-")
      return of;
    if (kind == "shard")
      return shard_id{static_cast<uint8_t>(std::atoi(of.c_str()))};
    if (kind == "journal")
      return admin::the_journal{};
    return std::nullopt;
  }

  void say(const std::string& text) {
    std::lock_guard guard{mutex_};
    std::istringstream in{text};
    for (std::string line; std::getline(in, line);)
      page_.push_back(line);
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
    for (auto& x : shown_.head())
      screen::put(line++, x);
    screen::put(line++, who_is_shown() + (paused_ ? "  STOPPED" : ""));
    size_t row = 0;
    for (auto& x : shown_.table(static_cast<size_t>(COLS), sorted_by(source_.chosen()))) {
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
    for (auto& only : {whom.kind, whom.of})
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
