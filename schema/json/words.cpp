#include "schema/json/words.hpp"

#include <algorithm>
#include <array>

namespace parley::wire {

namespace {

template <class Enum, size_t N>
std::string_view find(const std::array<std::string_view, N>& words, Enum x,
                      std::string_view otherwise = "unknown") {
  auto at = static_cast<size_t>(x);
  return at < N ? words[at] : otherwise;
}

template <class... Words>
constexpr std::array<std::string_view, sizeof...(Words)> words(Words... x) {
  return {x...};
}

constexpr auto conversation_kinds = words("direct", "room", "live");
constexpr auto room_roles = words("member", "admin", "owner");
constexpr auto accesses = words("closed", "open", "by_request");
constexpr auto access_phrases = words("by invitation", "open", "by request");
constexpr auto revision_kinds = words("edit", "recall", "react", "unreact");
constexpr auto tombstone_kinds = words("recalled", "hidden");
constexpr auto contact_states = words("none", "asking", "asked", "contact");
constexpr auto presence_states = words("offline", "away", "online");
constexpr auto visibilities = words("contacts", "everyone", "nobody");

constexpr auto event_kinds =
  words("created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused",
        "appointed", "muted", "quieted", "unquieted", "renamed", "announced", "access_changed",
        "dissolved", "keep_changed", "offered", "inviters_changed", "slow_changed",
        "newcomers_changed", "invited", "recalled", "link_made", "link_revoked");
constexpr auto event_phrases =
  words("created", "added", "joined", "left", "removed", "banned", "unbanned", "asks to be let in",
        "not let in", "appointed", "muted", "only admins may write now",
        "everybody may write again", "renamed", "announced", "entrance", "dissolved the room",
        "messages are kept", "offered the room", "who may invite", "slow mode", "newcomers wait",
        "invited", "recalled a message of", "made a link", "revoked a link of");
static_assert(event_kinds.size() == event_phrases.size());

constexpr auto conversation_lists = words("all", "shown", "hidden");
constexpr auto member_lists = words("members", "asking", "banned", "newest", "invited");
constexpr auto audiences = words("everybody", "contacts", "nobody");
constexpr auto contact_lists = words("contacts", "asking", "asked", "blocked");
constexpr auto presence_wishes = words("ask", "watch", "unwatch");

template <class Enum, size_t N>
bool find_word(const std::array<std::string_view, N>& words, std::string_view word, Enum& out) {
  auto at = std::find(words.begin(), words.end(), word);
  if (at != words.end())
    out = static_cast<Enum>(at - words.begin());
  return at != words.end();
}

} // namespace

std::string_view name_of(conversation_kind x) {
  return find(conversation_kinds, x);
}

std::string_view name_of(room_role x) {
  return find(room_roles, x);
}

std::string_view name_of(room_access x) {
  return find(accesses, x);
}

std::string_view name_of(event_kind x) {
  return find(event_kinds, x);
}

std::string_view name_of(revision_kind x) {
  return find(revision_kinds, x);
}

std::string_view name_of(tombstone_kind x) {
  return find(tombstone_kinds, x);
}

std::string_view name_of(contact_state x) {
  return find(contact_states, x);
}

std::string_view name_of(presence_state x) {
  return find(presence_states, x);
}

std::string_view name_of(visibility x) {
  return find(visibilities, x);
}

std::string_view name_of(device_kind x) {
  return find(device_kind_names, x);
}

std::string_view name_of(member_list x) {
  return find(member_lists, x);
}

std::string_view name_of(audience x) {
  return find(audiences, x);
}

std::string_view name_of(report_reason x) {
  return find(report_reason_names, x);
}

std::string_view name_of(conversation_list x) {
  return find(conversation_lists, x);
}

std::string_view name_of(contact_list x) {
  return find(contact_lists, x);
}

std::string_view name_of(presence_wish x) {
  return find(presence_wishes, x);
}

bool read_word(std::string_view word, audience& out) {
  return find_word(audiences, word, out);
}

bool read_word(std::string_view word, report_reason& out) {
  return find_word(report_reason_names, word, out);
}

bool read_word(std::string_view word, conversation_list& out) {
  return find_word(conversation_lists, word, out);
}

bool read_word(std::string_view word, room_access& out) {
  return find_word(accesses, word, out);
}

bool read_word(std::string_view word, room_role& out) {
  return find_word(room_roles, word, out);
}

bool read_word(std::string_view word, member_list& out) {
  return find_word(member_lists, word, out);
}

bool read_word(std::string_view word, contact_list& out) {
  return find_word(contact_lists, word, out);
}

bool read_word(std::string_view word, visibility& out) {
  return find_word(visibilities, word, out);
}

bool read_word(std::string_view word, presence_wish& out) {
  return find_word(presence_wishes, word, out);
}

bool read_word(std::string_view word, device_kind& out) {
  return find_word(device_kind_names, word, out);
}

bool read_word(std::string_view word, conversation_kind& out) {
  return find_word(conversation_kinds, word, out);
}

bool read_word(std::string_view word, event_kind& out) {
  return find_word(event_kinds, word, out);
}

bool read_word(std::string_view word, revision_kind& out) {
  return find_word(revision_kinds, word, out);
}

bool read_word(std::string_view word, tombstone_kind& out) {
  return find_word(tombstone_kinds, word, out);
}

bool read_word(std::string_view word, contact_state& out) {
  return find_word(contact_states, word, out);
}

bool read_word(std::string_view word, presence_state& out) {
  return find_word(presence_states, word, out);
}

std::string_view phrase_of(event_kind x) {
  return find(event_phrases, x, "changed");
}

std::string_view phrase_of(room_access x) {
  return find(access_phrases, x);
}

} // namespace parley::wire
