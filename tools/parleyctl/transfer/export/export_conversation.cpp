#include "tools/parleyctl/transfer/export/export_conversation.hpp"

#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/words.hpp"
#include "schema/text/base64.hpp"
#include "tools/parleyctl/transfer/export/export_member.hpp"
#include "tools/parleyctl/transfer/shared_progress.hpp"

#include <map>
#include <tuple>

namespace parley::ctl::transfer {

namespace {

command_failed unreadable(conversation_id id, const refused& why) {
  return {failed, "cannot read the conversation " + in_hex(id) + ": " + why.what()};
}

template <class Request>
void list_all(node_session& node, bool is_direct, std::vector<listed_conversation>& out) {
  Request request;
  do {
    auto page = node.ask<wire::rooms_page>(request);
    for (auto& x : page.rooms) {
      out.push_back({x.id, is_direct, {}});
      if (!is_direct)
        out.back().names = {x.key.empty() ? in_hex(x.id)
                                          : std::string{room_key_mark}.append(x.key)};
    }
    request.after = page.next;
  } while (request.after);
}

/// Returns the two users, or none. A service that wrote first is no member of its chat.
std::vector<std::string> parties_of(const wire::exported& chat,
                                    const std::vector<std::string>& services,
                                    const export_accounts& accounts) {
  std::vector<std::string_view> candidates{services.begin(), services.end()};
  for (auto& member : chat.members)
    candidates.push_back(member.user);
  for (auto& member : chat.members)
    for (auto other : candidates)
      if (accounts.marked(member.user) != nullptr && accounts.marked(other) != nullptr
          && direct_conversation(user_of(member.user), user_of(other)) == chat.conversation) {
        auto [first, second] = std::minmax(*accounts.marked(member.user), *accounts.marked(other));
        return {first, second};
      }
  return {};
}

void put_shared(export_line& out, seq_t shared_from, const exported_messages& messages) {
  if (shared_from == 0)
    return;
  out["history"] = "shared";
  if (auto before = messages.count_before(shared_from);
      before == messages.seqs.size() && before != 0)
    out["shared_after"] = id_of_message(before);
  else if (before != 0)
    out["shared_from"] = id_of_message(before + 1);
}

export_line head_of(const listed_conversation& x, const wire::exported& page,
                    const exported_messages& messages) {
  auto& head = page.head;
  auto time = messages.seqs.empty() ? head.time : std::min(head.time, messages.first_time);
  if (x.is_direct)
    return {{"type", "direct"}, {"users", x.names}, {"time", wire::to_timestamp(time)}};
  export_line result{{"type", "room"}, {"room", x.names.front()}, {"title", head.title}};
  put_time(result, "time", time);
  put_text(result, "room_type", head.type);
  put_text(result, "announcement", head.announcement);
  if (head.access != wire::room_access::closed)
    result["access"] = wire::name_of(head.access);
  put_flag(result, "live", head.live);
  put_shared(result, head.shared_from, messages);
  if (head.keep != wire::retention{}) {
    put_number(result["keep"], "seconds", head.keep.seconds);
    put_number(result["keep"], "messages", head.keep.messages);
  }
  if (!head.tags.empty())
    result["tags"] = head.tags;
  put_text(result, "directory", head.directory);
  put_flag(result, "members_mention_all", head.members_mention_all);
  put_number(result, "disappearing", head.disappearing);
  put_flag(result, "quiet", head.quiet);
  put_number(result, "slow", head.slow);
  put_number(result, "newcomers", head.newcomers);
  if (head.inviters != wire::imported_inviters::usual)
    result["inviters"] = wire::name_of(wire::role_of(head.inviters));
  put_flag(result, "sealable", head.sealable);
  put_flag(result, "orphaned", head.orphaned);
  put_data(result, head.data);
  put_text(result, "picture", to_base64(head.picture));
  put_flag(result, "dissolved", page.dissolved);
  return result;
}

std::string joined(const std::map<std::string, std::string>& lines) {
  std::string result;
  for (auto& [user, line] : lines)
    result += line;
  return result;
}

std::string ban_lines(node_session& node, conversation_id id, const export_accounts& accounts) {
  std::map<std::string, std::string> lines;
  for (wire::list_members request{.room = id, .after{}, .which = wire::member_list::banned};;) {
    auto page = node.ask<wire::members_page>(request);
    for (auto& x : page.members)
      if (auto user = accounts.marked(x.name)) {
        export_line line{{"type", "ban"}, {"user", *user}};
        put_time(line, "until", x.until == wire::for_ever ? 0 : x.until);
        put_text(line, "reason", x.reason);
        lines.emplace(*user, text_of_line(line));
      }
    if (!page.more || page.members.empty())
      return joined(lines);
    request.after = page.members.back().user;
  }
}

/// The members are read after the messages, so a user who left meanwhile gets no later message.
exported_conversation read_conversation(node_session& node, const listed_conversation& x,
                                        const export_accounts& accounts,
                                        const std::filesystem::path& files) {
  exported_conversation result{{}, export_messages(node, x.id, accounts, files), {}};
  std::map<std::string, std::string> members;
  auto has_bans = false;
  wire::export_page request{x.id};
  do {
    auto page = node.ask<wire::exported>(request);
    if (result.head.empty())
      result.head = text_of_line(head_of(x, page, result.messages));
    has_bans = !page.direct && !page.dissolved;
    for (auto& member : page.members)
      if (auto user = accounts.marked(member.user))
        if (auto line = member_line(*user, member, page, result.messages))
          members.emplace(*user, text_of_line(*line));
    request.after = page.next;
  } while (request.after);
  result.people = joined(members) + (has_bans ? ban_lines(node, x.id, accounts) : "");
  return result;
}

} // namespace

std::vector<listed_conversation>
list_conversations(session_pool& pool, const export_accounts& accounts, uint64_t& left_out) {
  std::vector<listed_conversation> result;
  list_all<wire::list_chats>(pool.one(), true, result);
  shared_progress progress{"listing direct chats", result.size()};
  pool.for_each(result.size(), [&](node_session& node, size_t i) {
    try {
      auto chat = node.ask<wire::exported>(wire::export_page{result[i].id});
      result[i].names = parties_of(chat, accounts.services(), accounts);
      if (result[i].names.empty() && accounts.in_tenant()) // The service may be of no tenant.
        result[i].names = parties_of(chat, {first_sender(node, result[i].id)}, accounts);
    } catch (const refused& why) {
      if (why.code != ec::unknown_conversation)
        throw unreadable(result[i].id, why);
    }
    progress.add();
  });
  left_out = std::erase_if(result, [](auto& x) { return x.names.empty(); });
  list_all<wire::list_rooms>(pool.one(), false, result);
  std::ranges::sort(result, {}, [](auto& x) { return std::tie(x.is_direct, x.names); });
  return result;
}

std::optional<exported_conversation> export_conversation(node_session& node,
                                                         const listed_conversation& x,
                                                         const export_accounts& accounts,
                                                         const std::filesystem::path& files) {
  try {
    return read_conversation(node, x, accounts, files);
  } catch (const refused& why) {
    if (why.code != ec::unknown_conversation)
      throw unreadable(x.id, why);
    return std::nullopt;
  }
}

} // namespace parley::ctl::transfer
