#include "tools/parleyctl/rescue/findings.hpp"

#include "schema/limits/rescue.hpp"
#include "tools/text/printable.hpp"

#include <array>

namespace parley::ctl::rescue {

namespace {

struct finding_words {
  const char* name; ///< DO NOT CHANGE: scripts look for it.
  const char* text;
};

constexpr auto words_of_findings = std::to_array<finding_words>({
  {"mended_lists", "users whose conversations or invitations were mended"},
  {"mended_contacts", "users whose contacts were mended"},
  {"kept_departures", "rooms that members had left, and leave again"},
  {"kept_closings", "closed accounts that are erased again"},
  {"kept_bans", "banned files that are erased again"},
  {"unused_replicas", "shards that come from the target after all"},
  {"lost_messages", "conversations known to have lost their last messages"},
  {"lost_conversations", "lost conversations"},
  {"lost_accounts", "lost accounts, whose names stay reserved"},
  {"lost_relations", "direct chats whose contact or block names no known users, and is dropped"},
  {"lost_files", "lost files, whose messages are recalled"},
  {"lost_seals", "conversations that are no longer sealed"},
  {"suspended_tenants", "tenants that may have been deleted, and are suspended"},
  {"lost_id_secret", "users whom the app's ids no longer find, because shard 0 lacks its secret"},
});

static_assert(words_of_findings.size() == static_cast<size_t>(finding::lost_id_secret) + 1);

} // namespace

std::string findings::text() const {
  std::string result;
  for (auto& [what, names] : names_) {
    result += words_of_findings[static_cast<size_t>(what)].text;
    result += ": " + std::to_string(names.size()) + "\n";
    if (what < finding::unused_replica)
      continue;
    auto at = names.begin();
    for (size_t i = 0; i < limits::rescue_names_shown && at != names.end(); ++i)
      result += "  " + text::printable(*at++) + "\n";
    if (at != names.end())
      result += "  ... (--json names all)\n";
  }
  return result;
}

nlohmann::json findings::json() const {
  auto result = nlohmann::json::object();
  for (auto& [what, names] : names_)
    result[words_of_findings[static_cast<size_t>(what)].name] = names;
  return result;
}

} // namespace parley::ctl::rescue
