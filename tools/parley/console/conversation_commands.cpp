#include "schema/limits/requests.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/render/render.hpp"

#include <cstdlib>
#include <memory>
#include <utility>

// The list of conversations, and what each is to the user.

namespace parley::chat {

/// Whoever sits there has the screen full of what is read, or wants what is new.
void commands::welcome() {
  knows_rooms_ = false; // Others may have changed them.
  if (!view_.is_terminal())
    return list(wire::conversation_list::shown, false);
  if (!std::exchange(was_here_, true)) {
    unread({});
    learn_rooms([] {}, [] {}); // For completion.
  }
}

void commands::list(const command& x) {
  if (x.line != "hidden" && !x.line.empty())
    return view_.say("! /list or /list hidden");
  list(x.line.empty() ? wire::conversation_list::shown : wire::conversation_list::hidden, false);
}

void commands::unread(const command&) {
  list(wire::conversation_list::shown, true);
}

void commands::list(wire::conversation_list which, bool only_unread) {
  auto shown = std::make_shared<size_t>();
  ask_pages<wire::conversations_page, wire::list_conversations>(
    {{}, static_cast<uint32_t>(limits::page_rows), which},
    [this, which, only_unread, shown](const auto& page, auto& next) {
      for (auto& one : page.conversations) {
        view_.names().learn(one);
        next.after = one.id;
        next.active = one.active;
        next.pinned = one.pinned;
        if (only_unread && one.unread == 0 && one.unread_from == 0)
          continue;
        ++*shown;
        auto last = node_.protection_of_last(one);
        view_.say("  " + (view_.is_terminal() ? to_short_text(one, last) : to_text(one, last)));
      }
      if (page.more && !page.conversations.empty())
        return true;
      if (*shown == 0)
        view_.say(only_unread ? "  nothing unread" : "  nothing yet");
      else if (which == wire::conversation_list::shown)
        view_.say("  " + sums_of(page));
      return false;
    });
}

void commands::settle(const command& x) {
  if (!view_.here())
    return view_.say("! which one? Start with /msg NAME or /room ROOM");
  auto minutes = x.words.size() < 2 ? 0 : std::strtoul(x.words[1].c_str(), nullptr, 10);
  auto what = parse_conversation_change(x.words.empty() ? "" : x.words[0], minutes);
  if (!what)
    return view_.say("! /chat pin, unpin, mute [MINUTES], unmute, hide or show");
  what->id = view_.here()->id;
  ask<wire::conversation>(*what, [this](const wire::conversation& now) {
    view_.say("  " + to_text(now, node_.protection_of_last(now)));
  });
}

void commands::read(const command&) {
  if (!view_.here())
    return view_.say("! of what? Start with /msg NAME or /room ROOM");
  auto to = view_.last_seen(view_.here()->id);
  if (to == 0)
    return view_.say("  nothing to read");
  ask<wire::conversation>(wire::read{{view_.here()->id, to}}, [this](const wire::conversation& x) {
    view_.names().learn(x);
    view_.say("  read; " + std::to_string(x.unread) + " unread");
  });
}

} // namespace parley::chat
