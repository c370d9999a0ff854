#pragma once

#include "schema/wire.hpp"

#include <algorithm>
#include <span>
#include <string_view>

// What the values of enums are called in JSON: as in client.capnp, in snake_case.

namespace parley::wire {

using word_list = std::span<const std::string_view>;

// Each returns the words of all values of its type.
word_list words_of(audience);
word_list words_of(case_decision);
word_list words_of(contact_list);
word_list words_of(contact_state);
word_list words_of(conversation_kind);
word_list words_of(conversation_list);
word_list words_of(device_kind);
word_list words_of(event_kind);
word_list words_of(member_list);
word_list words_of(notify_level);
word_list words_of(presence_state);
word_list words_of(registration);
word_list words_of(report_reason);
word_list words_of(revision_kind);
word_list words_of(alert);
word_list words_of(room_access);
word_list words_of(room_role);
word_list words_of(tombstone_kind);
word_list words_of(visibility);

template <class Enum>
concept has_words = requires(Enum x) { words_of(x); };

/// A value of a newer node is "unknown".
template <has_words Enum>
std::string_view name_of(Enum x) {
  auto all = words_of(x);
  return static_cast<size_t>(x) < all.size() ? all[static_cast<size_t>(x)] : "unknown";
}

/// Returns false if no value has this name.
template <has_words Enum>
bool read_word(std::string_view word, Enum& out) {
  auto all = words_of(out);
  auto at = std::ranges::find(all, word);
  if (at != all.end())
    out = static_cast<Enum>(at - all.begin());
  return at != all.end();
}

/// For people: "asks to be let in", "by invitation".
std::string_view phrase_of(event_kind x);
std::string_view phrase_of(room_access x);

} // namespace parley::wire
