#include "tools/parleyctl/transfer/export/export_additions.hpp"

#include "schema/codec.hpp"
#include "schema/limits/additions.hpp"
#include "schema/text/base64.hpp"

#include <algorithm>
#include <set>

namespace parley::ctl::transfer {

namespace {

void put_added_content(export_line& out, const wire::content_extra& x) {
  put_text(out, "summary", x.summary);
  if (!x.push.empty()) {
    put_text(out["push"], "title", x.push.title);
    put_text(out["push"], "text", x.push.text);
    put_text(out["push"], "sound", x.push.sound);
  }
  if (x.poll) {
    out["poll"]["options"] = x.poll->options;
    put_number(out["poll"], "votes", x.poll->votes);
    put_time(out["poll"], "ends", x.poll->ends);
  }
  put_flag(out, "also_in_room", x.also_in_room);
}

} // namespace

wire::message message_in(const frame& record) {
  auto decoded = wire::decode_server(record);
  auto message = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  if (message == nullptr)
    throw command_failed{failed, "the node sent a record that is no message"};
  return std::move(*message);
}

void put_additions(export_line& out, const wire::revised& now) {
  if (now.content.extra)
    put_added_content(out, *now.content.extra);
  put_flag(out, "poll_ended", now.tally && now.tally->ended);
  for (auto& x : now.annotations) {
    export_line one{{"name", x.name}};
    put_data(one, x.data);
    put_flag(one, "before_edit", x.seq < now.edited);
    out["annotations"].push_back(std::move(one));
  }
}

std::map<std::string, std::vector<uint64_t>> ballots_of(node_session& node, conversation_id id,
                                                        seq_t poll, const voter_names& voters) try {
  std::map<std::string, std::vector<uint64_t>> result;
  for (wire::list_reactions request{.conversation = id, .seq = poll, .votes = true};;) {
    auto page = node.ask<wire::reactions_page>(request);
    for (auto& x : page.reactions)
      if (auto user = voters.find(x.user); user != voters.end())
        result.emplace(*user->second, x.chosen);
    if (!page.more || page.reactions.empty())
      return result;
    request.after = page.reactions.back().user;
  }
} catch (const refused& why) {
  if (why.code != ec::unknown_message) // Retention may have let the poll go meanwhile.
    throw;
  return {};
}

std::string picture_of(node_session& node, conversation_id id, seq_t seq) try {
  for (std::string bytes;;) {
    auto piece = node.ask<wire::file_piece>(
      wire::get_file{.conversation = id, .seq = seq, .offset = bytes.size(), .picture = true});
    bytes += piece.data;
    if (piece.data.empty() || bytes.size() >= piece.size)
      return to_base64(bytes);
  }
} catch (const refused& why) {
  if (why.code != ec::unknown_message && why.code != ec::unknown_file)
    throw;
  return {};
}

uint64_t exported_timers::seconds_to_reminder(const wire::message& x) const {
  using std::chrono::seconds;
  auto at = reminders.find(x.seq);
  if (at == reminders.end())
    return 0;
  auto after = std::chrono::ceil<seconds>(std::chrono::microseconds{at->second - x.time});
  return static_cast<uint64_t>(
    std::clamp<seconds>(after, seconds{1}, limits::timer_ahead_max).count());
}

/// A timer that is tried again moves back in the order, so two pages may have it.
exported_timers timers_of(node_session& node, conversation_id id) {
  exported_timers result;
  std::set<exported_timers::scheduled_name> seen;
  for (auto page = node.ask<wire::exported>(wire::export_page{id}); !page.timers.empty();) {
    page = node.ask<wire::exported>(wire::export_page{id, {}, page.timers});
    for (auto& x : page.scheduled)
      if (auto [name, is_new] = seen.emplace(message_in(frame{x.message}).sender, x.id); is_new)
        result.scheduled.emplace_back(*name, frame{x.message});
    for (auto& x : page.reminders)
      result.reminders[x.seq] = x.at;
  }
  return result;
}

} // namespace parley::ctl::transfer
