#include "schema/codec.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/parley/time_text.hpp"
#include "tools/render/render.hpp"

// Threads, and what is marked on messages: pins, reactions, unread, and when they disappear.

namespace parley::chat {

namespace {

std::string line_of(const wire::thread& x) {
  return "  #" + std::to_string(x.root) + ": " + std::to_string(x.replies)
         + (x.replies == 1 ? " reply, " : " replies, ") + std::to_string(x.unread) + " unread"
         + (x.following ? "" : ", not followed");
}

} // namespace

/// Shows all pages. `done` gets the seq of the last message, or 0.
void commands::show_selected(const wire::read_history& what,
                             const std::function<void(seq_t)>& done) {
  ask_pages<wire::history_page, wire::read_history>(
    what, [this, done](const auto& page, auto& next) {
      for (auto record : page.records) {
        show_record(record);
        auto decoded = wire::decode_server(record);
        if (auto x = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr)
          next.from = x->seq + 1;
      }
      if (page.more && !page.records.empty())
        return true;
      done(next.from == 0 ? 0 : next.from - 1);
      return false;
    });
}

void commands::thread(const command& x) {
  auto root = message_of(x);
  if (!root)
    return;
  if (x.words.size() > 1)
    return write(x.text_after(1), {.thread = *root});
  auto id = view_.here()->id;
  show_selected({.conversation = id, .shared = true, .thread = *root},
                [this, id, root](seq_t last) {
                  if (last == 0)
                    return view_.say("  no replies yet");
                  ask<wire::thread>(wire::change_thread{id, *root, wire::thread_change::read, last},
                                    [](const wire::thread&) {});
                });
}

void commands::threads(const command&) {
  if (!view_.here())
    return view_.say("! of what? Start with /msg NAME or /room ROOM");
  auto count = std::make_shared<size_t>();
  ask_pages<wire::threads_page, wire::list_threads>({view_.here()->id},
                                                    [this, count](const auto& page, auto& next) {
                                                      for (auto& one : page.threads)
                                                        view_.say(line_of(one));
                                                      *count += page.threads.size();
                                                      next.before = page.next;
                                                      if (page.next == 0 && *count == 0)
                                                        view_.say("  you follow no thread here");
                                                      return page.next != 0;
                                                    });
}

void commands::follow(const command& x) {
  if (auto root = message_of(x))
    ask<wire::thread>(wire::change_thread{view_.here()->id, *root, wire::thread_change::following,
                                          0, x.verb == "follow"},
                      [this](const wire::thread& now) { view_.say(line_of(now)); });
}

void commands::pin(const command& x) {
  if (auto seq = message_of(x))
    ask<wire::change>(wire::pin_message{view_.here()->id, *seq, x.verb == "pin"},
                      [this, said = x.verb + "ned #" + std::to_string(*seq)](const wire::change&) {
                        view_.say("  " + said);
                      });
}

void commands::pins(const command&) {
  if (is_in_room())
    show_selected({.conversation = view_.here()->id, .shared = true, .pinned = true},
                  [this](seq_t last) {
                    if (last == 0)
                      view_.say("  nothing is pinned");
                  });
}

void commands::reactions(const command& x) {
  auto seq = message_of(x);
  if (!seq)
    return;
  ask_pages<wire::reactions_page, wire::list_reactions>(
    {view_.here()->id, *seq}, [this](const auto& page, auto& next) {
      for (auto& one : page.reactions) {
        auto line = "  " + printable(one.name) + ":";
        for (auto with : one.with)
          line += " " + printable(with);
        view_.say(line);
        next.after = one.user;
      }
      if (!next.after)
        view_.say("  nobody has reacted");
      return page.more && !page.reactions.empty();
    });
}

void commands::mark_unread(const command& x) {
  if (auto seq = message_of(x))
    ask<wire::conversation>(
      wire::change_conversation{
        .id = view_.here()->id, .what = wire::conversation_change::mark_unread, .seq = *seq},
      [this](const wire::conversation& now) {
        view_.say("  " + to_text(now, node_.protection_of_last(now)));
      });
}

void commands::disappear(const command& x) {
  if (!view_.here())
    return view_.say("! where? Start with /msg NAME or /room ROOM");
  auto seconds = x.line == "off" ? std::optional<uint32_t>{0} : parse_duration(x.line);
  if (!seconds)
    return view_.say("! /disappear TIME, from 10s to 365d; or /disappear off");
  auto& here = *view_.here();
  std::string whose = here.peer.empty() ? "new messages " : "your new messages ";
  ask<wire::change>(wire::set_disappearing{here.id, here.peer, *seconds}, [this, whose, seconds](
                                                                            const wire::change&) {
    view_.say("  " + whose + (*seconds == 0 ? "stay" : "disappear after " + to_duration(*seconds)));
  });
}

} // namespace parley::chat
