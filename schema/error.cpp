#include "schema/error.hpp"

#include <iterator>

namespace parley {

namespace {

constexpr int never = -1;

struct words {
  std::string_view name;
  int retry_ms;
  std::string_view text;
};

constexpr words table[] = {
  {"none", never, "no error"},
  {"malformed", never, "the frame cannot be decoded"},
  {"unsupported", never, "this node does not support the request"},
  {"too_large", never, "a size or count limit was exceeded"},
  {"hello_first", never, "the first frame must be a hello"},
  {"login_first", never, "log in first"},
  {"version", never, "this node requires protocol version 1"},
  {"wrong_credentials", never, "wrong name, password or token"},
  {"name_taken", never, "the name is taken"},
  {"bad_name", never, "a name must be 1 to 64 characters of a-z 0-9 . _ -"},
  {"bad_password", never, "a password must have 8 to 256 bytes"},
  {"bad_text", never, "text must be UTF-8 and not empty"},
  {"unknown_user", never, "no such user"},
  {"unknown_conversation", never, "no such conversation"},
  {"not_member", never, "not a member"},
  {"forbidden", never, "not allowed"},
  {"conflict", never, "this client message id was used for another body"},
  {"client_id_too_old", never, "this client message id is too old"},
  {"out_of_order", 100, "an earlier message has not arrived yet"},
  {"no_credit", 100, "too many unanswered requests"},
  {"overloaded", 1000, "too busy"},
  {"retry", 200, "outcome unknown; retry with the same id"},
  {"storage_full", 5000, "the disk is nearly full"},
  {"storage_failed", 5000, "the disk failed"},
  {"bad_ack", never, "cannot acknowledge a message that was not sent"},
  {"too_many_devices", never, "this user has reached the device limit, and all devices are online"},
  {"too_many_members", never, "the room is full"},
  {"too_many_conversations", never, "the conversation list is full"},
  {"replaced", never, "this device logged in on another connection"},
  {"idle", 0, "the connection was idle for too long"},
  {"unresponsive", 0, "pushes were not acknowledged"},
  {"stopping", 1000, "the node is stopping"},
  {"internal", 1000, "internal error"},
  {"unknown_message", never, "no such message, or it was recalled"},
  {"too_late", never, "too late to change this message"},
  {"unchanged", never, "the request would change nothing"},
  {"too_many", never, "this message was changed too often"},
  {"muted", never, "you may not write here at the moment"},
  {"banned", never, "banned from this room"},
  {"dissolved", never, "the room was dissolved"},
  {"bad_file", never, "the file's content does not match its hash"},
  {"unknown_file", never, "no such file"},
  {"quota_exceeded", never, "the file storage quota is exceeded"},
  {"file_damaged", never, "the file is damaged on disk"},
  {"blocked", never, "you have blocked this user"},
  {"not_contact", never, "you are not contacts"},
  {"no_request", never, "no such request, or it is no longer pending"},
  {"too_many_contacts", never, "the list of contacts is full"},
  {"too_many_requests", never, "too many requests are open"},
  {"too_many_pins", never, "too many conversations are pinned"},
  {"token_expired", never, "the token has expired; ask your backend for a new one"},
  {"revoked", never, "this device was logged out"},
  {"kind_online", never, "another device of this kind is online"},
  {"displaced", never, "another device of this kind has logged in"},
  {"too_many_attempts", 30'000, "too many attempts; wait a while"},
  {"too_fast", 1000, "too many requests: the rate limit is exceeded; retry later"},
  {"too_many_connections", 30'000, "too many connections from this address"},
  {"locked", never, "this account is locked"},
  {"kicked", 1000, "an operator has ended this connection"},
  {"refused", never, "this is not allowed here"},
  {"stale_keys", 100, "the keys of this conversation have changed"},
  {"sealed_only", never,
   "this conversation is encrypted end to end, and does not accept unencrypted content"},
  {"no_keys", never, "this user has not set up encryption"},
  {"not_found", never, "the resource does not exist"},
};

static_assert(std::size(table) == static_cast<size_t>(ec::ec_count),
              "every error code needs its words");

const words& words_of(ec code) noexcept {
  auto index = static_cast<size_t>(code);
  constexpr auto internal = static_cast<size_t>(ec::internal);
  return table[index < std::size(table) ? index : internal];
}

} // namespace

std::string_view name_of(ec code) noexcept {
  return words_of(code).name;
}

std::string_view text_of(ec code) noexcept {
  return words_of(code).text;
}

std::optional<uint32_t> retry_after(ec code) noexcept {
  auto ms = words_of(code).retry_ms;
  if (ms == never)
    return std::nullopt;
  return static_cast<uint32_t>(ms);
}

} // namespace parley
