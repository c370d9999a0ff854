#include "tools/parley/script/script.hpp"

#include "schema/limits/requests.hpp"
#include "tools/parley/room_words.hpp"

// Conversations and rooms.

namespace parley::chat {

status script::list() {
  wire::list_conversations first{{}, static_cast<uint32_t>(limits::page_rows), how_.list};
  return ask_pages<wire::conversations_page>(first, [this](const auto& page, auto& next) {
    for (auto& x : page.conversations) {
      if (!how_.unread || x.unread != 0)
        print(x);
      next.after = x.id;
      next.active = x.active;
      next.pinned = x.pinned;
    }
    return page.more && !page.conversations.empty();
  });
}

status script::change_conversation() {
  auto what = how_.settings;
  auto done = find_target(what.id);
  return done.ok() ? ask<wire::conversation>(what) : done;
}

status script::change_room() {
  conversation_id room;
  if (!how_.room.empty())
    if (auto done = find_target(room); !done.ok())
      return done;
  if (how_.word == "log")
    return room_log(room);
  if (how_.word == "wave")
    return stop_wave(room);
  if (how_.word == "link")
    return link(room);
  if (how_.word == "enter")
    return enter_by_link();
  auto what = room_request(how_.word, how_.with, room, now());
  if (!what)
    return {ec::malformed, room_help(how_.word)};
  return ask<wire::change>(*what, [this, adds = adds_people(*what)](const wire::change& x) {
    if (how_.word == "create")
      std::cout << to_text(x.room) << "\n";
    else if (x.asked)
      std::cout << "asked to be let in\n";
    else if (how_.word == "transfer" && login_->has_feature(wire::feature_safety))
      std::cout << offer_text(how_.with.words[0], how_.user) << "\n";
    if (adds && x.pending)
      std::cerr << "parley: " << perhaps_invited << "\n";
  });
}

status script::members() {
  wire::list_members first{{}, {}, 0, how_.members};
  if (auto done = find_target(first.room); !done.ok())
    return done;
  return ask_pages<wire::members_page>(first, [this](const auto& page, auto& next) {
    for (auto& x : page.members) {
      std::cout << (how_.json ? to_line(to_json(x)) : to_text(x, next.which)) << "\n";
      next.after = x.user;
    }
    return page.more && !page.members.empty();
  });
}

} // namespace parley::chat
