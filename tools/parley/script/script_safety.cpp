#include "tools/parley/script/script.hpp"

#include "schema/codec.hpp"
#include "tools/parley/safety_words.hpp"
#include "tools/parley/sealed_words.hpp"
#include "tools/parley/time_text.hpp"
#include "tools/parley/wave.hpp"

#include <algorithm>

// The log of a room, waves, links, invitations, privacy and reports.

namespace parley::chat {

status script::room_log(conversation_id room) {
  auto more = false;
  auto done = ask_pages<wire::room_log_page>(
    wire::read_room_log{room, 0, how_.limit}, [this, &more](const auto& page, auto& next) {
      for (auto record : page.records)
        if (auto x = wire::decode_server(record)) {
          auto& entry = std::get<wire::message>(x->body);
          std::cout << (how_.json ? to_line(to_json(entry)) : to_log_line(entry)) << "\n";
        }
      next.before = page.next;
      next.limit -= std::min(next.limit, static_cast<uint32_t>(page.records.size()));
      more = page.next != 0;
      return more && next.limit != 0;
    });
  if (done.ok() && more && !how_.limit_given)
    std::cerr << "parley: there may be more; --limit N prints up to N entries\n";
  return done;
}

status script::stop_wave(conversation_id room) {
  auto words = read_wave_words(how_.with.words, true);
  if (!words)
    return {ec::malformed, "room " + std::string{wave_usage} + ", with a TIME as 10m or 2h"};
  wave which{room, *words, now()};
  auto take = [&which](const auto& page, auto& next) { return which.take(page, next); };
  auto done = which.bans() ? ask<wire::change>(which.closing()) : status{};
  if (done.ok())
    done = ask_pages<wire::members_page>(which.listing(), take);
  if (done.ok())
    done = ask_pages<wire::history_page>(which.history(), take);
  if (done.ok())
    done = ask_pages<wire::room_log_page>(which.log(), take);
  if (!done.ok())
    return done;
  if (auto why = which.complaint())
    return {ec::not_member, *why};
  for (auto& line : which.lines()) // After a ban, standard output has only the outcome.
    (which.bans() ? std::cerr : std::cout) << printable(line) << "\n";
  while (which.bans() && done.ok()) {
    auto next = which.next_ban(now());
    if (!next) {
      std::cout << which.outcome() << "\n";
      break;
    }
    done = ask<wire::change>(*next);
  }
  return done;
}

status script::link(conversation_id room) {
  auto code = client::draw_link_code();
  auto what = link_request(how_.with.words, room, code);
  if (!what)
    return {ec::malformed, "room link make [TIME [USES]], room link list or room link revoke ID"};
  return ask<wire::links>(*what, [this, change = what->what](const wire::links& found) {
    for (auto& x : found.all)
      if (!x.code.empty() && !how_.json)
        std::cout << link_text(found.room, x.code) << "\n";
      else if (!x.code.empty() || change == wire::link_change::list)
        print_value(x);
  });
}

status script::enter_by_link() {
  auto to = how_.with.words.size() == 1 ? parse_link(how_.with.words[0]) : std::nullopt;
  if (!to)
    return {ec::malformed,
            "room enter LINK: ROOM/CODE, or an address that ends with #enter/ROOM/CODE"};
  return ask<wire::change>(wire::enter{to->room, to->code},
                           [](const wire::change& x) { std::cout << to_text(x.room) << "\n"; });
}

status script::invitations() {
  return ask_pages<wire::invitations_page>(wire::list_invitations{},
                                           [this](const auto& page, auto& next) {
                                             for (auto& x : page.invitations) {
                                               print_value(x);
                                               next.after = x.room;
                                             }
                                             return page.more && !page.invitations.empty();
                                           });
}

status script::privacy() {
  auto what = privacy_request(how_.with.words);
  if (!what)
    return {ec::malformed, std::string{privacy_usage}};
  return ask<wire::privacy>(*what, [this](const wire::privacy& x) { print_value(x); });
}

status script::report() {
  wire::report what{{}, how_.seqs, how_.about, how_.reason, how_.text};
  if (!how_.to.empty() || !how_.room.empty())
    if (auto done = find_target(what.conversation); !done.ok())
      return done;
  auto done = ask<wire::done>(what);
  if (done.ok() && login_->is_sealed(what.conversation))
    std::cerr << "parley: " << report_discloses << '\n';
  return done;
}

} // namespace parley::chat
