#pragma once

#include "schema/wire.hpp"

#include <string_view>

// What the members of enums are called in JSON: as in client.capnp, in snake_case. One that is of a
// newer node is "unknown".

namespace parley::wire {

std::string_view name_of(conversation_kind x);
std::string_view name_of(room_role x);
std::string_view name_of(room_access x);
std::string_view name_of(event_kind x);
std::string_view name_of(revision_kind x);
std::string_view name_of(tombstone_kind x);
std::string_view name_of(contact_state x);
std::string_view name_of(presence_state x);
std::string_view name_of(visibility x);
std::string_view name_of(device_kind x);
std::string_view name_of(member_list x);
std::string_view name_of(audience x);
std::string_view name_of(report_reason x);
std::string_view name_of(conversation_list x);
std::string_view name_of(contact_list x);
std::string_view name_of(presence_wish x);

// And back; false if nothing is called so.
bool read_word(std::string_view word, conversation_list& out);
bool read_word(std::string_view word, room_access& out);
bool read_word(std::string_view word, room_role& out);
bool read_word(std::string_view word, member_list& out);
bool read_word(std::string_view word, contact_list& out);
bool read_word(std::string_view word, visibility& out);
bool read_word(std::string_view word, presence_wish& out);
bool read_word(std::string_view word, device_kind& out);
bool read_word(std::string_view word, conversation_kind& out);
bool read_word(std::string_view word, event_kind& out);
bool read_word(std::string_view word, revision_kind& out);
bool read_word(std::string_view word, tombstone_kind& out);
bool read_word(std::string_view word, contact_state& out);
bool read_word(std::string_view word, presence_state& out);
bool read_word(std::string_view word, audience& out);
bool read_word(std::string_view word, report_reason& out);

/// For people: "asks to be let in", "by invitation".
std::string_view phrase_of(event_kind x);
std::string_view phrase_of(room_access x);

} // namespace parley::wire
