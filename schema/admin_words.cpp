#include "schema/admin_words.hpp"

#include "schema/id_text.hpp"

#include <array>
#include <variant>

namespace parley::admin {

namespace {

std::string_view word_of(const cluster_change& x) {
  constexpr std::array<std::string_view, std::variant_size_v<cluster_change>> words{
    "join", "leave", "replace", "move", "rebalance"};
  return words[x.index()];
}

/// Nothing for one that only looks.
std::string_view word_of(const decltype(command::what)& x) {
  constexpr std::array<std::string_view, std::variant_size_v<decltype(command::what)>> words{
    "",           "",        "doze",       "lock",          "reset-password", "kick",
    "dissolve",   "add-key", "remove-key", "close-account", "erase-messages", "erase-user",
    "erase-file", "",        "list-cases", "show-case",     "decide-case",    "keep-case",
    "suspend"};
  return words[x.index()];
}
/// What a question changes, in a word for the audit log; nothing if it only looks.
struct order_of {
  std::string_view operator()(const start_drain&) const {
    return "drain";
  }

  std::string_view operator()(const change_cluster& x) const {
    return word_of(x.what);
  }

  std::string_view operator()(const give_command& x) const {
    return word_of(x.what);
  }

  std::string_view operator()(const follow&) const {
    return "follow";
  }

  std::string_view operator()(const stop_following&) const {
    return "stop-following";
  }

  std::string_view operator()(const make_backup& x) const {
    return x.directory.empty() ? "" : "backup";
  }

  std::string_view operator()(const compact&) const {
    return "compact";
  }

  std::string_view operator()(const change_log& x) const {
    return x.level.empty() ? "" : "log";
  }

  std::string_view operator()(const renew& x) const {
    return x.what == renewed::admin_key ? "renew-key" : "renew-certificate";
  }

  template <class T>
  std::string_view operator()(const T&) const {
    return {};
  }
};

struct addressee_words {
  std::string operator()(const std::string& user) const {
    return "user " + user;
  }

  std::string operator()(user_id x) const {
    return "user " + in_hex(x);
  }

  std::string operator()(conversation_id x) const {
    return "conversation " + in_hex(x);
  }

  std::string operator()(session_id x) const {
    return "session " + std::to_string(x.value);
  }

  std::string operator()(shard_id x) const {
    return "shard " + std::to_string(x.value);
  }

  std::string operator()(every_shard) const {
    return "every shard";
  }

  std::string operator()(the_journal) const {
    return "journal";
  }

  std::string operator()(node_id x) const {
    return "node " + std::to_string(x.value);
  }
};

} // namespace

std::string_view word_of(const request_body& x) {
  return std::visit(order_of{}, x);
}

std::string in_words(const addressee& x) {
  return std::visit(addressee_words{}, x);
}

} // namespace parley::admin
