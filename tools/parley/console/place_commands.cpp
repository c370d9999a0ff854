#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/render/render.hpp"

#include <algorithm>
#include <array>
#include <utility>

// Where lines go: to whom, into which room, and to nobody while that is not known.

namespace parley::chat {

namespace {

/// Of those who open a chat; the rest is history.
constexpr uint32_t most_unread_shown = 30;

/// They send nothing anywhere.
bool may_overtake(const command& x) {
  constexpr std::array<std::string_view, 4> all{"quit", "help", "login", "register"};
  return std::find(all.begin(), all.end(), x.verb) != all.end();
}

/// A title may be in quotes.
std::string_view title_in(std::string_view line) {
  auto rest = line;
  auto word = take_word(rest);
  return rest.empty() ? word : line;
}

} // namespace

// -- one line after the other -------------------------------------------------------------

void commands::typed(const std::string& line) {
  auto x = parse_command(line);
  if (!x)
    return;
  if (turns_ != 0 && !may_overtake(*x))
    return ahead_.push_back(*std::move(x));
  run(*x);
  go_back();
}

void commands::begin_turn() {
  ++turns_;
}

void commands::end_turn() {
  if (turns_ != 0)
    --turns_;
  while (turns_ == 0 && !ahead_.empty()) {
    auto next = std::move(ahead_.front());
    ahead_.pop_front();
    run(next);
  }
  go_back();
}

void commands::give_up() {
  if (std::exchange(turns_, 0) == 0)
    return;
  go_nowhere();
  end_turn();
}

void commands::go_nowhere(const std::string& why) {
  view_.say("! " + why);
  go_nowhere();
}

void commands::go_nowhere() {
  if (view_.here())
    back_ = view_.here();
  view_.turn_away();
}

/// Whoever sees the prompt knows where the next line goes. A pipe does not look.
void commands::go_back() {
  if (turns_ != 0)
    return;
  auto before = std::exchange(back_, std::nullopt);
  if (before && !view_.here() && view_.is_terminal())
    view_.turn_to(*before);
}

// -- people and rooms -----------------------------------------------------------------------

void commands::open_chat(const place& where) {
  view_.turn_to(where);
  if (view_.is_terminal() && node_.started())
    show_unread(where.id);
}

void commands::show_unread(conversation_id id) {
  auto known = view_.names().entry_of(id);
  if (known == nullptr || known->kind == wire::conversation_kind::live)
    return;
  wire::read_history what{id, known->read + 1, 0, most_unread_shown};
  what.back = true;
  read_messages(std::make_shared<history_reader>(what), [this](const history_reader& found) {
    if (found.has_more())
      view_.note("  there are more unread ones: /history N shows the last N");
  });
}

void commands::write_to_user(const command& x) {
  auto name = x.words.empty() ? std::nullopt : normalize_name(x.words[0]);
  if (!name)
    return go_nowhere("/msg NAME TEXT");
  view_.names().learn(*name);
  const place where{direct_conversation(user_of(how_.user), user_of(*name)), *name};
  auto text = x.text_after(1);
  if (text.empty())
    return open_chat(where);
  view_.turn_to(where);
  write(text);
}

void commands::write_to_room(const command& x) {
  if (x.words.empty())
    return go_nowhere("/room ROOM TEXT");
  auto go = [this, line = x.line] {
    conversation_id id;
    std::string text;
    if (auto done = view_.names().split(line, id, text); !done.ok())
      return go_nowhere(done.text);
    if (text.empty())
      return open_chat({id, {}});
    view_.turn_to({id, {}});
    write(text);
  };
  if (parse_id(x.words[0]))
    go();
  else
    with_rooms(go);
}

void commands::with_room(const command& x, std::function<void(conversation_id)> use) {
  if (x.words.empty()) {
    if (view_.here())
      return use(view_.here()->id);
    return view_.say("! which room? Its title or id, or enter it first: /room ROOM");
  }
  auto find = [this, line = x.line, use = std::move(use)] {
    conversation_id id;
    if (auto done = view_.names().find(title_in(line), id); !done.ok())
      return view_.say("! " + done.text);
    use(id);
  };
  if (parse_id(title_in(x.line)))
    find();
  else
    with_rooms(find);
}

/// Of two rooms with one title the second may stand on another page.
void commands::with_rooms(const std::function<void()>& use) {
  if (knows_rooms_)
    return use();
  if (!node_.started())
    return go_nowhere("/login first");
  if (!node_->online())
    view_.say("  waits for the node, which knows your rooms");
  begin_turn();
  learn_rooms(
    [this, use] {
      use();
      end_turn();
    },
    [this] {
      go_nowhere();
      end_turn();
    });
}

void commands::learn_rooms(std::function<void()> done, std::function<void()> failed) {
  ask_pages<wire::conversations_page, wire::list_conversations>(
    {{}, static_cast<uint32_t>(limits::page_rows)},
    [this, done = std::move(done)](const auto& page, auto& next) {
      for (auto& x : page.conversations) {
        view_.names().learn(x);
        next.after = x.id;
      }
      if (page.more && !page.conversations.empty())
        return true;
      knows_rooms_ = true;
      view_.refresh_prompt();
      done();
      return false;
    },
    std::move(failed));
}

} // namespace parley::chat
