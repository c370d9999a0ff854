#include "tools/parley/console/screen.hpp"

#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "tools/client/sealed/content.hpp"
#include "tools/parley/sealed_words.hpp"
#include "tools/render/render.hpp"
#include "tools/text/fold.hpp"

#include <algorithm>
#include <cstdio>
#include <sstream>

namespace parley::chat {

namespace {

/// Of a title among other words; a longer one is cut, and the id stands behind it.
constexpr size_t tag_bytes = 40;

/// Of all growing messages together, and how many of these are shown.
constexpr size_t growing_rows = 12;
constexpr size_t growing_shown = 4;

bool is_same(const client::growing_text& a, const client::growing_text& b) {
  return a.conversation == b.conversation && a.sender == b.sender && a.counter == b.counter;
}

/// The first row, which says who writes, and the last ones.
void add_rows(const std::string& lines, size_t most, std::vector<std::string>& out) {
  std::vector<std::string> rows;
  std::istringstream in{lines};
  for (std::string row; std::getline(in, row);)
    rows.push_back(row);
  if (rows.size() > most) {
    rows.erase(rows.begin() + 1, rows.end() - static_cast<ptrdiff_t>(most - 1));
    rows[1] = std::string{text::next_line.substr(1)} + "...";
  }
  out.insert(out.end(), rows.begin(), rows.end());
}

bool mentions(const wire::message& x, std::string_view user) {
  auto revised = std::get_if<wire::revised>(&x.body);
  auto content = revised != nullptr ? &revised->content : std::get_if<wire::content>(&x.body);
  if (content == nullptr || !content->extra)
    return false;
  auto& all = content->extra->mentions;
  return std::find(all.begin(), all.end(), user) != all.end();
}

} // namespace

screen::screen(std::string user, std::function<bool(conversation_id)> is_sealed)
    : user_(std::move(user)), is_sealed_(std::move(is_sealed)) {
  // nop
}

void screen::open(asio::io_context& context, terminal::events app) {
  terminal_ = std::make_unique<terminal>(context, std::move(app));
  refresh_prompt();
}

void screen::close() {
  if (terminal_)
    terminal_->stop();
}

void screen::lend(const std::function<void()>& use) {
  if (terminal_)
    terminal_->lend(use);
  else
    use();
}

bool screen::clear_line() {
  return terminal_ && terminal_->clear_line();
}

// -- lines ----------------------------------------------------------------------

std::string screen::paint(text::look what, std::string_view text) const {
  return text::paint(colours_, what, text);
}

void screen::say(const std::string& line) {
  auto seen = line.starts_with("! ") ? paint(text::look::trouble, line) : line;
  if (rich_)
    seen = text::fold(seen, text::terminal_columns());
  if (terminal_)
    terminal_->print(seen);
  else
    std::puts(seen.c_str());
}

void screen::note(const std::string& line) {
  say(paint(text::look::quiet, line));
}

void screen::complain(const std::string& why) {
  if (terminal_)
    say("! " + why);
  else
    std::fprintf(stderr, "parley: %s\n", why.c_str());
}

void screen::learn(const std::vector<wire::user_profile>& people) {
  for (auto& x : people)
    display_names_[x.user] = x.shown.display_name;
}

/// Returns what a message says, with the display names that are known.
std::string screen::text_of(const wire::message& x, client::protection how) const {
  auto shown = x;
  std::string text;
  if (auto content = sealing::content_of(shown)) {
    text = wire::with_current_names(*content, [this](std::string_view user) {
      auto at = display_names_.find(user_of(user));
      return at == display_names_.end() ? std::string{} : at->second;
    });
    content->body = text;
  }
  return to_text(shown, how);
}

void screen::show(const wire::message& x, client::protection how) {
  names_.learn(x.sender_name);
  if (auto event = std::get_if<wire::event>(&x.body);
      event != nullptr && event->kind == wire::event_kind::renamed) {
    names_.rename(x.conversation, event->text);
    refresh_prompt();
  }
  saw(x.conversation, x.seq);
  auto& read = receipts_[x.conversation][x.sender].read;
  if (x.aside == 0 && !x.apart)
    read = std::max(read, x.seq); // Who answers has read.
  if (is_shown(x))
    say(head(x, " #" + std::to_string(x.seq)) + text_of(x, how));
}

void screen::show(const client::key_change& x) {
  auto is_here = !x.conversation || (here_ && here_->id == x.conversation);
  auto alarms = x.what == client::key_change::kind::identity_changed;
  say((alarms ? "! " : "  * ") + (is_here ? "" : room_tag(x.conversation) + " ")
      + to_text(x, user_));
  refresh_prompt();
}

void screen::show_live(const wire::message& x, client::protection how) {
  names_.learn(x.sender_name);
  say(head(x, {}) + text_of(x, how));
}

void screen::show_growing(const client::growing_text& x) {
  if (!rich_)
    return;
  auto at = std::ranges::find_if(growing_, [&x](const auto& y) { return is_same(x, y); });
  if (at == growing_.end())
    growing_.push_back(x);
  else
    at->text = x.text;
  pin_growing();
}

void screen::hide_growing(const client::growing_text& x) {
  if (std::erase_if(growing_, [&x](const auto& y) { return is_same(x, y); }) != 0)
    pin_growing();
}

void screen::pin_growing() {
  std::vector<std::string> rows;
  auto count = std::min(growing_.size(), growing_shown);
  for (size_t i = 0; i < count; ++i) {
    auto& x = growing_[i];
    wire::message shown{x.conversation,           0, 0, now(), x.sender, x.sender_name, {}, 0,
                        wire::content{{}, x.text}};
    add_rows(text::fold(head(shown, " writing") + to_text(shown), text::terminal_columns()),
             growing_rows / count, rows);
  }
  if (terminal_)
    terminal_->pin(std::move(rows));
}

/// All that stands before a text; nobody can write between its parts.
std::string screen::head(const wire::message& x, const std::string& number) const {
  auto result = paint(text::look::quiet, to_time(x.time) + number) + tag_of(x);
  if (rich_ && mentions(x, user_))
    result += " " + paint(text::look::for_you, "(for you)");
  return result + " " + paint(text::look::person, x.sender_name) + ": ";
}

std::string screen::tag_of(const wire::message& x) const {
  auto from_peer = x.conversation == direct_conversation(user_of(user_), x.sender);
  auto is_here = here_ && here_->id == x.conversation;
  auto known = names_.entry_of(x.conversation);
  auto direct = from_peer || (known != nullptr && known->kind == wire::conversation_kind::direct);
  if (rich_ && direct) {
    auto to = x.sender_name == user_ ? " to " + names_.name_of(x.conversation) : "";
    return " " + paint(text::look::personal, "(private" + to + ")");
  }
  return from_peer || is_here ? "" : " " + paint(text::look::room, room_tag(x.conversation));
}

std::string screen::room_tag(conversation_id id) const {
  auto title = names_.name_of(id);
  if (!rich_)
    return "[" + title + "]";
  std::replace(title.begin(), title.end(), '[', '(');
  std::replace(title.begin(), title.end(), ']', ')');
  if (title.size() > tag_bytes) {
    auto cut = tag_bytes;
    while ((static_cast<unsigned char>(title[cut]) & 0xc0) == 0x80)
      --cut; // Not within a character.
    title = title.substr(0, cut) + "... " + to_text(id).substr(0, 8);
  }
  return "[" + title + "]";
}

void screen::show(const wire::dropped& x) {
  say("  " + std::to_string(x.count) + " not shown in " + names_.name_of(x.conversation));
}

void screen::show(const client::sent_message& x) {
  if (x.seq == 0)
    return; // In a live room it is shown like everybody's.
  saw(x.conversation, x.seq);
  names_.read(x.conversation, x.seq); // Who answers has read.
  note("  stored as #" + std::to_string(x.seq));
}

void screen::show(const wire::receipt& x) {
  auto who = names_.name_of(x.user);
  if (!who || *who == user_)
    return;
  auto& known = receipts_[x.conversation][x.user];
  if (x.read > known.read)
    note("  " + *who + " has read up to #" + std::to_string(x.read));
  else if (x.delivered > std::max(known.delivered, known.read))
    note("  " + *who + " has received up to #" + std::to_string(x.delivered));
  known = x;
}

void screen::show(const wire::typing& x) {
  auto who = x.name.empty() ? names_.name_of(x.user) : std::string{x.name};
  if (who && here_ && here_->id == x.conversation)
    note("  " + *who + " is writing");
}

// -- where we are -----------------------------------------------------------------

void screen::turn_to(place where) {
  here_ = std::move(where);
  refresh_prompt();
}

void screen::turn_away() {
  here_.reset();
  refresh_prompt();
}

void screen::online(bool x) {
  online_ = x;
  refresh_prompt();
}

void screen::refresh_prompt() {
  if (!terminal_)
    return;
  auto where = user_;
  if (here_ && here_->peer.empty())
    where += " in " + paint(text::look::room, room_tag(here_->id));
  else if (here_)
    where += " to " + here_->peer + " " + paint(text::look::personal, "(private)");
  if (here_ && is_sealed_(here_->id))
    where += " " + paint(text::look::personal, "(sealed)");
  terminal_->prompt(where
                    + (online_ ? "> " : " " + paint(text::look::trouble, "(offline)") + "> "));
}

void screen::saw(conversation_id id, seq_t seq) {
  auto& last = seen_[id];
  last = std::max(last, seq);
}

void screen::forget() {
  names_ = {};
  seen_.clear();
  receipts_.clear();
}

seq_t screen::last_seen(conversation_id id) const {
  auto found = seen_.find(id);
  return found == seen_.end() ? 0 : found->second;
}

} // namespace parley::chat
