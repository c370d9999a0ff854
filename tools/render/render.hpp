#pragma once

#include "schema/json/json.hpp"
#include "schema/json/words.hpp"
#include "tools/client/sealed/trust.hpp"
#include "tools/text/printable.hpp"

#include <optional>
#include <string>

// Wire values as lines for people, and as JSON for scripts (schema/json).

namespace parley::chat {

using text::printable;

/// 32 hexadecimal digits.
std::string to_text(conversation_id id);

/// Nothing if `text` is not 32 hexadecimal digits.
std::optional<conversation_id> parse_id(std::string_view text);

/// Microseconds since 1970.
time_us now();

/// Local time of day; with the date if it is not today.
std::string to_time(time_us time);

/// What was written, or what happened ("* created: ada, bob"), without sender and time.
/// A text with several lines has them indented, and one that begins like what happened
/// has a backslash before it.
std::string to_text(const wire::message& x);

/// The same behind a warning, if one is due; or why the message cannot be read.
std::string to_text(const wire::message& x, client::protection how);

/// Returns false for records aside and the event `members_changed`, which people never see.
bool is_shown(const wire::message& x);

/// Returns the member's role in the app, or else the built-in one.
std::string role_of(const wire::member& x);

/// "ID  room  general  (12 unread, 1 for you)  (pinned)  13:02:33 ada: hello"
/// `last` is the protection of its last message.
std::string to_text(const wire::conversation& x, client::protection last = {});

/// The same for somebody who reads: "17e0a1b2  room     general  (12 unread, 1 for you)  ..."
std::string to_short_text(const wire::conversation& x, client::protection last = {});

/// Nothing if the row has none. Its views point into the row's.
std::optional<wire::message> last_of(const wire::conversation& x);

/// What is unread in all: "12 unread, 3 muted, 1 for you"
std::string sums_of(const wire::conversations_page& x);

/// "pin", "unpin", "mute" (for ever if for 0 minutes), "unmute", "hide", "show".
std::optional<wire::change_conversation> parse_conversation_change(std::string_view word,
                                                                   uint64_t minutes);

/// "read by 3 of 7, received by 5"
std::string counts_of(const wire::readers_page& x);

/// "contacts", "asking", "asked", "blocked".
std::optional<wire::contact_list> parse_contact_list(std::string_view text);

/// "bob  asked you  \"hello\"  (from work)"
std::string to_text(const wire::contact& x);

/// "bob  offline, last seen 13:00:34"
std::string to_text(const wire::presence& x);

/// "contacts", "everyone", "nobody".
std::optional<wire::visibility> parse_visibility(std::string_view text);

/// "5d0c8c1c3a4b9e77  mobile  pocket  online, this one"
std::string to_text(const wire::device& x);

/// "ada  Ada Lovelace  https://example.org/ada.png"
std::string to_text(const wire::user_profile& x);

/// "2026-11-30   1 h 02 min 03 s", of UTC.
std::string to_text(const wire::online_day& x);

/// "ada  owner"
std::string to_text(const wire::member& x);

/// As that list has it: "eve  banned  until 13:00:34  \"spam\"", "bob  member  since 13:00:34"
std::string to_text(const wire::member& x, wire::member_list in);

/// "90 seconds", "2 days"
std::string to_duration(uint64_t seconds);

/// An entry of the log of a room: "13:00:34 ada: * banned: eve"
std::string to_log_line(const wire::message& x);

/// "ID  general  by ada, 3 members, until 2026-11-30 14:05"
std::string to_text(const wire::invitation& x);

/// "5d0c8c1c3a4b9e77  by ada, 100 uses left, until 2026-11-30 14:05"
std::string to_text(const wire::link& x);

/// "write everybody, add contacts, mention nobody, receipts on"
std::string to_text(const wire::privacy& x);

/// The text of an error, and how long to wait if that is more than a moment.
std::string to_text(const wire::error& x);

/// "30 days, 1,000 messages", "for ever"
std::string to_text(const wire::retention& x);

/// 16 hexadecimal digits.
std::string to_text(device_id id);
std::optional<device_id> parse_device(std::string_view text);

/// Nothing for other words than those of wire::device_kind_names.
std::optional<wire::device_kind> parse_device_kind(std::string_view text);

} // namespace parley::chat
