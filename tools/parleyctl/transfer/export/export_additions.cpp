#include "tools/parleyctl/transfer/export/export_additions.hpp"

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

} // namespace parley::ctl::transfer
