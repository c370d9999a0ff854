#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/render/render.hpp"

#include <cstdlib>

// What changes in rooms besides who is in.

namespace parley::chat {

bool commands::is_in_room() {
  if (!view_.here())
    view_.say("! enter a room first: /room ROOM");
  return view_.here().has_value();
}

void commands::change_here(std::string_view word, const room_words& with, const std::string& done,
                           const std::string& usage) {
  if (!is_in_room())
    return;
  auto what = room_request(word, with, view_.here()->id, now());
  if (!what)
    return view_.say("! " + usage);
  change(*what, done);
}

void commands::change_members(const command& x, const std::string& done) {
  change_here(x.verb, {x.words}, done, "/" + x.verb + " NAMES...");
}

void commands::ban(const command& x) {
  change_here("ban", ban_words(x.line).value_or(room_words{}), "banned",
              "/ban NAMES... [--for TIME] [--wipe TIME] [--reason TEXT]; a TIME is as 10m, 2h, 7d");
}

void commands::unban(const command& x) {
  change_members(x, "unbanned");
}

void commands::promote(const command& x) {
  change_members(x, "promoted");
}

void commands::demote(const command& x) {
  change_members(x, "demoted");
}

void commands::approve(const command& x) {
  change_members(x, "let in");
}

void commands::refuse(const command& x) {
  change_members(x, "not let in");
}

void commands::unmute(const command& x) {
  change_members(x, "unmuted");
}

void commands::mute(const command& x) {
  room_words with;
  with.minutes = x.words.empty() ? 0 : number_in(x.words[0]).value_or(0);
  if (with.minutes != 0)
    with.words.assign(x.words.begin() + 1, x.words.end());
  change_here("mute", with, "muted", "in a room: /mute MINUTES NAMES...");
}

void commands::asking(const command&) {
  auto& room = view_.here();
  if (!room)
    return view_.say("! enter a room first: /room ROOM");
  ask_pages<wire::members_page, wire::list_members>(
    {room->id, {}, static_cast<uint32_t>(limits::page_rows), wire::member_list::asking},
    [this](const auto& page, auto& next) {
      for (auto& m : page.members) {
        view_.say("  " + std::string{m.name});
        next.after = m.user;
      }
      if (page.more && !page.members.empty())
        return true;
      view_.say("  " + std::to_string(page.total) + " would like to be let in");
      return false;
    });
}

void commands::rename(const command& x) {
  change_here("rename", {{x.line}}, "renamed", "/rename TITLE");
}

void commands::announce(const command& x) {
  change_here("announce", {{x.line}}, "announced in", "/announce TEXT");
}

void commands::transfer(const command& x) {
  if (!is_in_room())
    return;
  if (x.words.size() != 1)
    return view_.say("! /transfer NAME");
  ask<wire::change>(wire::change_room{view_.here()->id, wire::room_change::transfer, x.words[0]},
                    [this, to = x.words[0]](const wire::change&) {
                      auto offers = node_->has_feature(wire::feature_safety);
                      view_.say("  " + (offers ? offer_text(to, how_.user) : "transferred"));
                    });
}

void commands::claim(const command&) {
  change_here("claim", {}, "you own", "/claim");
}

void commands::inviters(const command& x) {
  change_here("inviters", {x.words}, "changed who may invite to",
              "/inviters member, admin or owner");
}

void commands::mentioners(const command& x) {
  if (x.line != "member" && x.line != "admin")
    return view_.say("! /mentioners member or admin");
  if (is_in_room())
    change(wire::change_room{.room = view_.here()->id,
                             .what = wire::room_change::members_mention_all,
                             .members_mention_all = x.line == "member"},
           "changed who may mention all in");
}

void commands::slow(const command& x) {
  change_here("slow", {x.words}, "changed slow mode of", "/slow TIME, from 1s to 7d; or /slow off");
}

void commands::newcomers(const command& x) {
  change_here("newcomers", {x.words}, "changed how long newcomers wait in",
              "/newcomers TIME, from 1s to 7d; or /newcomers off");
}

void commands::share(const command& x) {
  change_here("share", {x.words}, "changed what newcomers may read in", "/share on or off");
}

void commands::dissolve(const command&) {
  change_here("dissolve", {}, "dissolved", "/dissolve");
}

void commands::keep(const command& x) {
  constexpr auto usage = "/keep DAYS [MESSAGES]";
  auto days = x.words.empty() ? std::nullopt : number_in(x.words[0]);
  auto messages = x.words.size() < 2 ? std::optional<uint64_t>{0} : number_in(x.words[1]);
  if (!days || *days > limits::retention_seconds_max / day_seconds || !messages
      || x.words.size() > 2)
    return view_.say(std::string{"! "} + usage);
  change_here("keep", {.keep = {*days * day_seconds, *messages}},
              "changed how long messages are kept in", usage);
}

void commands::entrance(const command& x) {
  change_here("entrance", {{x.line}}, "changed the entrance of",
              "/entrance open, request or closed");
}

void commands::quiet(const command& x) {
  change_here("quiet", {{x.line}}, x.line == "on" ? "quieted" : "unquieted", "/quiet on or off");
}

} // namespace parley::chat
