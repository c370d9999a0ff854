#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/parley/safety_words.hpp"
#include "tools/parley/time_text.hpp"
#include "tools/render/render.hpp"

#include <algorithm>

// Against trouble: what admins look at, waves, links, invitations, privacy and reports.

namespace parley::chat {

namespace {

constexpr uint32_t log_lines = 20;

/// "17" or "#17,18"; empty if it is anything else.
std::vector<seq_t> seqs_in(std::string_view text) {
  std::vector<seq_t> result;
  for (size_t from = 0; from <= text.size();) {
    auto end = std::min(text.find(',', from), text.size());
    auto word = text.substr(from, end - from);
    auto seq = number_in(word.substr(word.starts_with('#') ? 1 : 0)).value_or(0);
    if (seq == 0)
      return {};
    result.push_back(seq);
    from = end + 1;
  }
  return result;
}

} // namespace

// -- for admins -----------------------------------------------------------------------

/// The verb names the list.
void commands::member_list(const command& x) {
  auto which = wire::member_list::members;
  if (!is_in_room() || !wire::read_word(x.verb, which))
    return;
  ask_pages<wire::members_page, wire::list_members>(
    {view_.here()->id, {}, static_cast<uint32_t>(limits::page_rows), which},
    [this](const auto& page, auto& next) {
      for (auto& m : page.members) {
        view_.names().learn(m.name);
        view_.say("  " + to_text(m, next.which));
        next.after = m.user;
      }
      if (page.more && !page.members.empty())
        return true;
      view_.say("  " + std::to_string(page.total) + " in all");
      return false;
    });
}

void commands::room_log(const command& x) {
  auto lines = x.words.empty() ? log_lines : number_in(x.words[0]).value_or(0);
  if (lines == 0 || lines > UINT32_MAX)
    return view_.say("! /log N: the last N entries");
  if (!is_in_room())
    return;
  ask_pages<wire::room_log_page, wire::read_room_log>(
    {view_.here()->id, 0, static_cast<uint32_t>(lines)}, [this](const auto& page, auto& next) {
      for (auto record : page.records)
        if (auto entry = wire::decode_server(record))
          view_.say("  " + to_log_line(std::get<wire::message>(entry->body)));
      next.before = page.next;
      next.limit -= std::min(next.limit, static_cast<uint32_t>(page.records.size()));
      if (page.next != 0 && next.limit != 0)
        return true;
      view_.say(page.next != 0 ? "  there may be older ones" : "  that is all of the log");
      return false;
    });
}

void commands::stop_wave(const command& x) {
  auto words = read_wave_words(x.words, false);
  if (!words)
    return view_.say("! /" + std::string{wave_usage} + ", with a TIME as 10m or 2h");
  if (!is_in_room())
    return;
  auto which = std::make_shared<wave>(view_.here()->id, *words, now());
  auto show = [this, which, time = x.words[0]] { show_wave(which, time); };
  if (which->bans())
    ask<wire::change>(which->closing(),
                      [this, which, show](const wire::change&) { survey_wave(which, show); });
  else
    survey_wave(which, show);
}

template <class Answer, class Request>
void commands::read_for_wave(const std::shared_ptr<wave>& which, const Request& first,
                             std::function<void()> done) {
  ask_pages<Answer, Request>(first, [which, done = std::move(done)](const auto& page, auto& next) {
    auto more = which->take(page, next);
    if (!more)
      done();
    return more;
  });
}

void commands::survey_wave(const std::shared_ptr<wave>& which, const std::function<void()>& done) {
  read_for_wave<wire::members_page>(which, which->listing(), [this, which, done] {
    read_for_wave<wire::history_page>(which, which->history(), [this, which, done] {
      read_for_wave<wire::room_log_page>(which, which->log(), done);
    });
  });
}

void commands::show_wave(const std::shared_ptr<wave>& which, const std::string& time) {
  if (auto why = which->complaint())
    return view_.say("! " + *why);
  auto lines = which->lines();
  for (auto& line : lines)
    view_.say("  " + printable(line));
  if (which->bans())
    ban_wave(which);
  else if (lines.empty())
    view_.say("  nobody came in that time");
  else
    view_.say("  /wave " + time + " ban [except NAMES...] bans those with [x]");
}

void commands::ban_wave(const std::shared_ptr<wave>& which) {
  if (auto next = which->next_ban(now()))
    ask<wire::change>(*next, [this, which](const wire::change&) { ban_wave(which); });
  else
    view_.say("  " + which->outcome());
}

// -- ways in --------------------------------------------------------------------------

void commands::link(const command& x) {
  if (!is_in_room())
    return;
  auto code = client::draw_link_code();
  auto what = link_request(x.words, view_.here()->id, code);
  if (!what)
    return view_.say("! /link make [TIME [USES]], /link list or /link revoke ID");
  ask<wire::links>(*what, [this, made = what->what == wire::link_change::make](auto& found) {
    for (auto& y : found.all)
      if (!made)
        view_.say("  " + to_text(y));
      else if (!y.code.empty())
        view_.say("  " + to_text(y) + "\n  /enter " + link_text(found.room, y.code));
    if (found.all.empty())
      view_.say("  no links");
  });
}

void commands::enter_by_link(const command& x) {
  auto to = parse_link(x.line);
  if (!to)
    return go_nowhere("/enter LINK: ROOM/CODE, or an address that ends with #enter/ROOM/CODE");
  enter(wire::enter{to->room, to->code}, "joined");
}

void commands::invitations(const command&) {
  ask_pages<wire::invitations_page, wire::list_invitations>(
    {}, [this](const auto& page, auto& next) {
      for (auto& x : page.invitations) {
        view_.say("  " + to_text(x));
        next.after = x.room;
      }
      if (page.more && !page.invitations.empty())
        return true;
      view_.say(next.after ? "  /join ID accepts, /leave ID declines" : "  no invitations");
      return false;
    });
}

// -- for everybody --------------------------------------------------------------------

void commands::privacy(const command& x) {
  auto what = privacy_request(x.words);
  if (!what)
    return view_.say("! /" + std::string{privacy_usage});
  ask<wire::privacy>(*what, [this](const wire::privacy& y) { view_.say("  " + to_text(y)); });
}

void commands::report_messages(const command& x) {
  auto seqs = x.words.empty() ? std::vector<seq_t>{} : seqs_in(x.words[0]);
  if (seqs.empty() || !view_.here())
    return view_.say("! in a chat: /report N,... REASON [TEXT] or /report room REASON [TEXT]; "
                     "anywhere: /report user NAME REASON [TEXT]");
  report(x, 1, {view_.here()->id, std::move(seqs)});
}

void commands::report_room(const command& x) {
  if (is_in_room())
    report(x, 1, {view_.here()->id});
}

/// A live room stores nothing: there the report names the room, and its text quotes.
void commands::report_user(const command& x) {
  if (x.words.size() < 2)
    return view_.say("! /report user NAME REASON [TEXT]");
  auto here = view_.here() ? view_.names().entry_of(view_.here()->id) : nullptr;
  auto live = here != nullptr && here->kind == wire::conversation_kind::live;
  report(x, 2, {live ? here->id : conversation_id{}, {}, x.words[1]});
}

void commands::report(const command& x, size_t reason_at, wire::report what) {
  if (x.words.size() <= reason_at || !wire::read_word(x.words[reason_at], what.reason)) {
    std::string all;
    for (auto name : wire::report_reason_names)
      all.append(all.empty() ? "" : ", ").append(name);
    return view_.say("! why? One of " + all);
  }
  if (!agrees_to_disclose(x, what.conversation))
    return;
  auto text = x.text_after(reason_at + 1);
  what.text = text;
  ask<wire::done>(what, [this](const wire::done&) { view_.say("  reported"); });
}

} // namespace parley::chat
