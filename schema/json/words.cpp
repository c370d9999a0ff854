#include "schema/json/words.hpp"

#include "schema/client.json.hpp"

namespace parley::wire {

word_list words_of(audience) {
  return words::audience;
}

word_list words_of(contact_list) {
  return words::contact_list;
}

word_list words_of(contact_state) {
  return words::contact_state;
}

word_list words_of(conversation_kind) {
  return words::conversation_kind;
}

word_list words_of(conversation_list) {
  return words::conversation_list;
}

word_list words_of(device_kind) {
  return words::device_kind;
}

word_list words_of(event_kind) {
  return words::event_kind;
}

word_list words_of(member_list) {
  return words::member_list;
}

word_list words_of(presence_state) {
  return words::presence_state;
}

word_list words_of(registration) {
  return words::registration;
}

word_list words_of(report_reason) {
  return words::reason;
}

word_list words_of(revision_kind) {
  return words::revision;
}

word_list words_of(case_decision) {
  return words::case_decision;
}

word_list words_of(notify_level) {
  return words::notify;
}

word_list words_of(alert) {
  return words::alert;
}

word_list words_of(room_access) {
  return words::access;
}

word_list words_of(room_role) {
  return words::role;
}

word_list words_of(tombstone_kind) {
  return words::tombstone_why;
}

word_list words_of(visibility) {
  return words::visibility;
}

std::string_view phrase_of(event_kind x) {
  static constexpr std::string_view phrases[]{"created",
                                              "added",
                                              "joined",
                                              "left",
                                              "removed",
                                              "banned",
                                              "unbanned",
                                              "asks to be let in",
                                              "not let in",
                                              "appointed",
                                              "muted",
                                              "only admins may write now",
                                              "everybody may write again",
                                              "renamed",
                                              "announced",
                                              "entrance",
                                              "dissolved the room",
                                              "messages are kept",
                                              "offered the room",
                                              "who may invite",
                                              "slow mode",
                                              "newcomers wait",
                                              "invited",
                                              "recalled a message of",
                                              "made a link",
                                              "revoked a link of",
                                              "newcomers may read from here on",
                                              "newcomers may read everything",
                                              "newcomers may read nothing from before",
                                              "the app manages the room",
                                              "changed data",
                                              "changed the tags",
                                              "changed the directory",
                                              "turned on end-to-end encryption",
                                              "changed who may turn on encryption",
                                              "pinned",
                                              "unpinned",
                                              "who may mention all",
                                              "messages disappear",
                                              "changed the members",
                                              "room type",
                                              "changed the picture"};
  static_assert(std::size(phrases) == std::size(words::event_kind));
  return static_cast<size_t>(x) < std::size(phrases) ? phrases[static_cast<size_t>(x)] : "changed";
}

std::string_view phrase_of(room_access x) {
  static constexpr std::string_view phrases[]{"by invitation", "open", "by request"};
  static_assert(std::size(phrases) == std::size(words::access));
  return static_cast<size_t>(x) < std::size(phrases) ? phrases[static_cast<size_t>(x)] : "unknown";
}

} // namespace parley::wire
