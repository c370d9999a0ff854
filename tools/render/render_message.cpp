#include "tools/render/render.hpp"

#include "schema/sealed/file_cipher.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

// Messages as lines: what was written, what happened, what changed.

namespace parley::chat {

namespace {

/// Who joins and who leaves does it; the others have it done to them.
bool is_about_sender(std::string_view sender, const wire::event& x) {
  auto needs_name =
    x.kind == wire::event_kind::link_revoked || x.kind == wire::event_kind::recalled;
  return !needs_name && x.members.size() == 1 && x.members[0] == sender;
}

std::string until_of(const wire::event& x) {
  return x.until == 0 ? "" : " until " + to_time(x.until);
}

/// What an event has besides names.
std::string detail_of(const wire::event& x) {
  switch (x.kind) {
    case wire::event_kind::appointed:
      return " as " + (x.text.empty() ? std::string{name_of(x.role)} : printable(x.text));
    case wire::event_kind::muted:
      return x.until == 0 ? " no more" : " until " + to_time(x.until);
    case wire::event_kind::renamed:
    case wire::event_kind::announced:
      return ": " + printable(x.text);
    case wire::event_kind::type_changed:
      return ": " + (x.text.empty() ? "none" : printable(x.text));
    case wire::event_kind::access_changed:
      return ": " + std::string{phrase_of(x.access)};
    case wire::event_kind::keep_changed:
      return ": " + to_text(x.keep);
    case wire::event_kind::banned:
      return until_of(x)
             + (x.seconds == 0 ? "" : ", and recalled the last " + to_duration(x.seconds));
    case wire::event_kind::offered:
      return x.members.empty() ? " no more" : until_of(x);
    case wire::event_kind::link_made:
      return until_of(x);
    case wire::event_kind::pinned:
    case wire::event_kind::unpinned:
      return " #" + std::to_string(x.target);
    case wire::event_kind::mention_all_changed:
    case wire::event_kind::inviters_changed:
      return ": " + std::string{name_of(x.role)} + (x.role == wire::room_role::owner ? "" : "s");
    case wire::event_kind::slow_changed:
    case wire::event_kind::newcomers_changed:
    case wire::event_kind::disappearing_changed:
      return ": " + (x.seconds == 0 ? "off" : to_duration(x.seconds));
    default:
      return {};
  }
}

std::string number(seq_t seq) {
  return "#" + std::to_string(seq);
}

// -- lines --------------------------------------------------------------------------

/// What the lines of this program begin with where others have their texts.
constexpr std::array own_beginnings{"* ",    "(to #",   "(from ",  "[file ", "[at ",
                                    "(in #", "(@all) ", "(until ", "[poll]", "[poll,"};

std::string written(std::string_view body) {
  auto end = body.find_last_not_of("\r\n"); // A line end at the end says nothing.
  body = body.substr(0, end == std::string_view::npos ? 0 : end + 1);
  auto imitates = std::any_of(own_beginnings.begin(), own_beginnings.end(),
                              [body](auto x) { return body.starts_with(x); });
  return (imitates ? "\\" : "") + printable(body, text::next_line);
}

struct thing_line {
  std::string operator()(std::monostate) const {
    return {};
  }

  std::string operator()(const wire::file& x) const {
    auto size = x.key.empty() ? x.size : sealing::file_cipher::plain_size(x.size);
    auto length = x.duration_ms == 0 ? "" : ", " + to_duration((x.duration_ms + 999ULL) / 1000);
    return "[file " + printable(x.name) + ", " + std::to_string(size) + " bytes" + length + "]";
  }

  std::string operator()(const wire::location& x) const {
    char degrees[64];
    std::snprintf(degrees, sizeof degrees, "[at %.5f, %.5f", x.latitude, x.longitude);
    return degrees + (x.label.empty() ? "" : ": " + printable(x.label)) + "]";
  }

  std::string operator()(const wire::sealed&) const {
    return "[encrypted]";
  }
};

std::string poll_line(const wire::content& x, const wire::tally& tally) {
  auto& poll = *x.as_poll();
  auto has_ended = tally.ended || (poll.ends != 0 && poll.ends <= now());
  auto result = (has_ended ? "[poll, ended] " : "[poll] ") + written(x.body);
  for (size_t i = 0; i < poll.options.size(); ++i) {
    result += std::ranges::count(tally.chosen, i) != 0 ? "  [x] " : "  [ ] ";
    result += printable(poll.options[i]);
    result += " (" + std::to_string(i < tally.counts.size() ? tally.counts[i] : 0) + ")";
  }
  return result;
}

std::string to_line(const wire::content& x, std::string_view sender,
                    const wire::tally* tally = nullptr) {
  std::string result;
  if (x.extra) {
    if (x.extra->thread != 0)
      result += "(in " + number(x.extra->thread) + ") ";
    if (x.extra->mention_all)
      result += "(@all) ";
    if (x.extra->expires != 0)
      result += "(until " + to_time(x.extra->expires) + ") ";
    for (auto& file : x.extra->attachments)
      result += thing_line{}(file) + " ";
    if (x.extra->reply_to != 0 && x.extra->reply_to != x.extra->thread)
      result += "(to " + number(x.extra->reply_to) + ") ";
    if (!x.extra->forwarded.empty())
      result += x.extra->forwarded == sender ? "(forwarded) "
                                             : "(from " + printable(x.extra->forwarded) + ") ";
    if (x.extra->thing.index() != 0)
      return result + std::visit(thing_line{}, x.extra->thing);
  }
  if (x.as_poll() != nullptr)
    return result + poll_line(x, tally != nullptr ? *tally : wire::tally{});
  if (x.is_text())
    return result + written(x.body) + (x.is_interrupted() ? " (interrupted)" : "");
  result += "[" + printable(x.kind) + ", " + std::to_string(x.body.size()) + " bytes]";
  return x.extra && !x.extra->summary.empty() ? result + " " + printable(x.extra->summary) : result;
}

std::string count_of_replies(uint32_t x) {
  return x == 0 ? "" : "  (" + std::to_string(x) + (x == 1 ? " reply)" : " replies)");
}

struct line_of {
  std::string_view sender;

  std::string operator()(const wire::content& x) const {
    return to_line(x, sender);
  }

  std::string operator()(const wire::event& x) const {
    std::string result = "* " + std::string{phrase_of(x.kind)};
    result += detail_of(x);
    if (is_about_sender(sender, x))
      return result;
    auto between = ": ";
    for (auto member : x.members) {
      result.append(between).append(member);
      between = ", ";
    }
    if (x.kind == wire::event_kind::banned && !x.text.empty())
      result += "  \"" + printable(x.text) + "\"";
    return result;
  }

  std::string operator()(const wire::revision& x) const {
    switch (x.kind) {
      case wire::revision_kind::edit:
        return "* " + number(x.target) + " now says: " + to_line(x.content, sender);
      case wire::revision_kind::recall:
        return "* recalled " + number(x.target)
               + (x.message == 0 ? "" : ", a reaction to " + number(x.message));
      case wire::revision_kind::react:
        return "* " + printable(x.reaction) + " to " + number(x.target) + " ("
               + std::to_string(x.count) + ")";
      case wire::revision_kind::unreact:
        return "* no more " + printable(x.reaction) + " to " + number(x.target) + " ("
               + std::to_string(x.count) + ")";
    }
    return "* changed " + number(x.target);
  }

  std::string operator()(const wire::revised& x) const {
    auto result = to_line(x.content, sender, x.tally.get());
    if (x.edited != 0)
      result += " (edited)";
    for (auto& y : x.reactions)
      result += "  " + printable(y.what) + " " + std::to_string(y.count);
    return result + count_of_replies(x.replies);
  }

  std::string operator()(const wire::tombstone& x) const {
    return "* " + std::string{x.expired ? "disappeared" : name_of(x.why)}
           + count_of_replies(x.replies);
  }

  std::string operator()(const wire::unknown&) const {
    return "* something that this program does not know";
  }
};

} // namespace

bool is_shown(const wire::message& x) {
  auto event = std::get_if<wire::event>(&x.body);
  return x.aside == 0 && (event == nullptr || event->kind != wire::event_kind::members_changed);
}

std::string to_text(const wire::message& x) {
  return std::visit(line_of{x.sender_name}, x.body);
}

std::string to_text(const wire::message& x, client::protection how) {
  switch (how) {
    case client::protection::none:
    case client::protection::sealed:
      return to_text(x);
    case client::protection::untrusted:
      return "(signed by keys that you never accepted) " + to_text(x);
    case client::protection::plain:
      return "(not encrypted) " + to_text(x);
    case client::protection::not_set_up:
      return "* unreadable: this device has no keys; `keys add` takes your recovery key";
    case client::protection::no_key:
      return "* unreadable: this device lacks the key of that time; `keys add` may bring it";
    case client::protection::outside:
      return "* unreadable: this device is not among the readers; try `keys add`, or `repair`";
    case client::protection::duplicate:
      return "* not shown: a copy of another message";
    case client::protection::invalid:
      break;
  }
  return "* unreadable: damaged or forged";
}

} // namespace parley::chat
