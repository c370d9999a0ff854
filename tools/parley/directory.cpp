#include "tools/parley/directory.hpp"

#include "schema/identity.hpp"
#include "tools/parley/command.hpp"
#include "tools/render/render.hpp"

#include <algorithm>

namespace parley::chat {

namespace {

/// As many as the programs show of an id; so many are meant for one.
constexpr size_t id_start = 8;

/// Candidates that an error has room for.
constexpr size_t most_listed = 10;

std::string line_of(const directory::entry& x) {
  return "\n  " + to_text(x.id) + "  " + printable(x.title) + (x.left ? "  (left)" : "")
         + "  last used " + to_time(x.active);
}

/// Whether the title stands at the beginning of the line, and ends with a word.
bool begins_with_title(std::string_view line, std::string_view title) {
  return line.starts_with(title) && (line.size() == title.size() || line[title.size()] == ' ');
}

} // namespace

// -- learning -----------------------------------------------------------------------

void directory::learn(const wire::conversation& x) {
  auto [place, fresh] = places_.emplace(x.id, entries_.size());
  if (fresh)
    entries_.emplace_back();
  entries_[place->second] = {
    x.id, x.kind, std::string{x.title}, x.active, x.read, x.last_seq != 0, x.hidden};
  if (x.kind == wire::conversation_kind::direct)
    learn(x.title);
}

void directory::learn(std::string_view name) {
  if (auto normal = normalize_name(name))
    people_.emplace(user_of(*normal), *normal);
}

void directory::rename(conversation_id room, std::string_view title) {
  if (auto known = places_.find(room); known != places_.end())
    entries_[known->second].title = title;
}

void directory::read(conversation_id id, seq_t upto) {
  if (auto known = places_.find(id); known != places_.end())
    entries_[known->second].read = std::max(entries_[known->second].read, upto);
}

// -- finding ------------------------------------------------------------------------

template <class Fits>
directory::entries directory::rooms_that(Fits fits) const {
  entries found;
  for (auto& x : entries_)
    if (x.kind != wire::conversation_kind::direct && !(x.left && x.hidden) && fits(x))
      found.push_back(&x);
  return found;
}

status directory::one_of(const entries& found, std::string_view text, std::string_view why,
                         conversation_id& out) const {
  auto shown = printable(text);
  if (found.empty())
    return {ec::unknown_conversation, shown + ": no such room in your list"};
  if (found.size() == 1) {
    out = found.front()->id;
    return {};
  }
  auto words =
    shown + ": " + std::to_string(found.size()) + " rooms " + std::string{why} + ", or use an id:";
  for (size_t i = 0; i < std::min(found.size(), most_listed); ++i)
    words += line_of(*found[i]);
  if (found.size() > most_listed)
    words += "\n  and " + std::to_string(found.size() - most_listed) + " more";
  return {ec::unknown_conversation, words};
}

status directory::find(std::string_view text, conversation_id& out) const {
  if (auto id = parse_id(text)) {
    out = *id;
    return {};
  }
  auto named = rooms_that([text](const entry& x) {
    return x.title == text || (text.size() >= id_start && to_text(x.id).starts_with(text));
  });
  if (!named.empty())
    return one_of(named, text, "are called so", out);
  auto begun = rooms_that([text](const entry& x) {
    return !text.empty() && (x.title.starts_with(text) || to_text(x.id).starts_with(text));
  });
  return one_of(begun, text, "begin so", out);
}

status directory::split(std::string_view line, conversation_id& out, std::string& text) const {
  auto rest = line;
  auto word = take_word(rest);
  text = rest;
  if (line.starts_with('"') || parse_id(word))
    return find(word, out);
  auto whole = rooms_that([line](const entry& x) { return x.title == line; });
  if (rest.empty() || !whole.empty()) {
    text.clear();
    return find(line, out);
  }
  auto titled = rooms_that([line](const entry& x) { return begins_with_title(line, x.title); });
  auto meant = rooms_that([line](const entry& x) {
    return begins_with_title(line, x.title) || x.title.starts_with(line);
  });
  if (titled.empty() && !meant.empty()) {
    text.clear();
    return one_of(meant, line, "begin so", out);
  }
  if (!titled.empty()) {
    auto& title = titled.front()->title;
    auto same = [&title](const entry* x) { return x->title == title; };
    if (!std::all_of(meant.begin(), meant.end(), same))
      return one_of(meant, line, "may be meant; put the title in quotes", out);
    text = line.substr(std::min(title.size() + 1, line.size()));
    return find(title, out);
  }
  auto done = find(word, out);
  auto found = done.ok() ? entry_of(out) : nullptr;
  if (found != nullptr && found->title.starts_with(std::string{word} + " "))
    return {ec::unknown_conversation,
            "which part is the title? Put it in quotes: \"" + printable(found->title) + "\" TEXT"};
  return done;
}

// -- naming -------------------------------------------------------------------------

std::vector<conversation_id> directory::all() const {
  std::vector<conversation_id> result;
  for (auto& x : entries_)
    result.push_back(x.id);
  return result;
}

const directory::entry* directory::entry_of(conversation_id id) const {
  auto known = places_.find(id);
  return known == places_.end() ? nullptr : &entries_[known->second];
}

std::string directory::name_of(conversation_id id) const {
  auto start = to_text(id).substr(0, id_start);
  auto known = entry_of(id);
  if (known == nullptr || known->title.empty())
    return start;
  auto same = rooms_that([known](const entry& x) { return x.title == known->title; });
  return printable(known->title) + (same.size() > 1 ? " " + start : "");
}

std::optional<std::string> directory::name_of(user_id user) const {
  auto found = people_.find(user);
  if (found == people_.end())
    return std::nullopt;
  return found->second;
}

std::vector<std::string> directory::titles() const {
  std::vector<std::string> result;
  // A title that steers the terminal does not get into the line that somebody types.
  for (auto x : rooms_that([](const entry& y) { return !y.left && printable(y.title) == y.title; }))
    result.push_back(x->title);
  return result;
}

std::vector<std::string> directory::people() const {
  std::vector<std::string> result;
  for (auto& [user, name] : people_)
    result.push_back(name);
  return result;
}

} // namespace parley::chat
