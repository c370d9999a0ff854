#include "schema/admin/admin_words.hpp"

#include "schema/case_id.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/push.hpp"

#include <array>
#include <variant>

namespace parley::admin {

namespace {

std::string_view word_of(const cluster_change& x) {
  constexpr std::array<std::string_view, std::variant_size_v<cluster_change>> words{
    "join", "leave", "replace", "move", "rebalance", "prefer"};
  return words[x.index()];
}

std::string_view word_of(const change_webhook& x) {
  constexpr std::array<std::string_view, 5> words{"add-webhook", "change-webhook", "remove-webhook",
                                                  "renew-webhook-secret", "replay-webhook"};
  auto at = static_cast<size_t>(x.what);
  return words[at < words.size() ? at : 1];
}

std::string_view word_of(const change_push& x) {
  constexpr std::array<std::string_view, 4> words{"add-push-app", "change-push-app",
                                                  "remove-push-app", "set-push-delay"};
  auto at = static_cast<size_t>(x.what);
  return words[at < words.size() ? at : 1];
}

std::string_view word_of(const change_operations& x) {
  constexpr std::array<std::string_view, 6> words{
    "add-operator", "remove-operator", "schedule-backups", "", "", "take-over"};
  auto at = static_cast<size_t>(x.what);
  return at < words.size() ? words[at] : "";
}

/// Nothing for one that only looks.
std::string_view word_of(const command_body& x) {
  if (auto change = std::get_if<change_webhook>(&x))
    return word_of(*change);
  if (auto change = std::get_if<change_push>(&x))
    return word_of(*change);
  if (auto change = std::get_if<change_operations>(&x))
    return word_of(*change);
  if (auto change = std::get_if<change_service_token>(&x))
    return change->ends ? "end-service-tokens" : "renew-service-token";
  if (std::holds_alternative<test_push>(x))
    return "test-push";
  if (auto asked = std::get_if<ask_dispatcher>(&x))
    return asked->what == ask_dispatcher::verb::test ? "test-webhook" : "";
  if (auto letters = std::get_if<dead_letters>(&x))
    return letters->again ? "resend-dead-letters" : "";
  if (auto decided = std::get_if<decide_case>(&x)) {
    constexpr std::array<std::string_view, 4> decisions{"decide-case", "dismiss-case", "erase-case",
                                                        "lock-case"};
    auto at = static_cast<size_t>(decided->decision);
    return decisions[at < decisions.size() ? at : 0];
  }
  constexpr std::array<std::string_view, std::variant_size_v<command_body>> words{"",
                                                                                  "",
                                                                                  "doze",
                                                                                  "lock",
                                                                                  "reset-password",
                                                                                  "kick",
                                                                                  "dissolve",
                                                                                  "add-key",
                                                                                  "remove-key",
                                                                                  "close-account",
                                                                                  "erase-messages",
                                                                                  "erase-user",
                                                                                  "erase-file",
                                                                                  "",
                                                                                  "list-cases",
                                                                                  "show-case",
                                                                                  "decide-case",
                                                                                  "keep-case",
                                                                                  "suspend",
                                                                                  "read-case-file"};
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

  std::string_view operator()(const cluster_backup& x) const {
    constexpr std::array<std::string_view, 7> words{"",
                                                    "cluster-backup",
                                                    "verify-backup",
                                                    "cancel-backup",
                                                    "revoke-revived-access",
                                                    "keep-revived-access",
                                                    "repeat-erasures"};
    auto at = static_cast<size_t>(x.what);
    return words[at < words.size() ? at : 1];
  }

  std::string_view operator()(const compact&) const {
    return "compact";
  }

  std::string_view operator()(const ask_erasure& x) const {
    return x.purge == 0 ? "" : "purge";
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
  return x.visit(order_of{});
}

std::string_view look_of(const request_body& x) {
  if (std::holds_alternative<ask_way>(x))
    return "trace";
  if (auto list = std::get_if<list_entries>(&x))
    return list->what >= list_entries::kind::stalls ? "" : "list";
  if (std::holds_alternative<open_dashboard>(x))
    return "dashboard";
  if (auto audit = std::get_if<ask_audit>(&x))
    return audit->page.empty() ? "read-audit" : "";
  auto given = std::get_if<give_command>(&x);
  if (given != nullptr && is_any<explain_delivery>(given->what))
    return "trace";
  if (given == nullptr || !std::holds_alternative<inspect_state>(given->what))
    return {};
  auto is_of_people = []<class T>(const T&) {
    return std::is_same_v<T, std::string> || std::is_same_v<T, user_id>
           || std::is_same_v<T, conversation_id> || std::is_same_v<T, session_id>;
  };
  return std::visit(is_of_people, given->to) ? "inspect" : "";
}

std::string ids_of(const request_body& x) {
  if (auto way = std::get_if<ask_way>(&x))
    return way->which.seq != 0
             ? std::to_string(way->which.seq)
             : in_hex(way->which.device) + "/" + std::to_string(way->which.counter);
  if (auto erasure = std::get_if<ask_erasure>(&x); erasure != nullptr && !erasure->file.empty())
    return to_hex(erasure->file);
  auto given = std::get_if<give_command>(&x);
  if (given == nullptr)
    return "-";
  if (auto file = std::get_if<erase_file>(&given->what))
    return to_hex(file->hash);
  if (auto piece = std::get_if<read_case_file>(&given->what))
    return to_hex(piece->hash) + "+" + std::to_string(piece->offset);
  if (auto user = std::get_if<erase_user>(&given->what))
    return user->since == 0 ? "all" : "since " + std::to_string(user->since);
  if (auto kept = std::get_if<keep_case>(&given->what))
    return kept->until == 0 ? "deleted" : "until " + std::to_string(kept->until);
  if (auto lock = std::get_if<lock_account>(&given->what))
    return lock->until == 0                        ? "unlocked"
           : lock->until == lock_account::for_good ? "forever"
                                                   : "until " + std::to_string(lock->until);
  if (auto added = std::get_if<add_key>(&given->what))
    return added->successor_of.empty() ? added->name
                                       : added->name + " successor-of " + added->successor_of;
  if (auto removed = std::get_if<remove_key>(&given->what))
    return removed->name;
  if (auto id = webhook_in(given->what))
    return std::to_string(id.value);
  if (auto change = std::get_if<change_push>(&given->what))
    return change->what == change_push::verb::delay
             ? std::to_string(change->delay_ms) + " ms"
             : change->values.name.substr(0, limits::push_app_name_bytes);
  if (auto change = std::get_if<change_operations>(&given->what)) {
    auto named = change->key.name + change->plan.target;
    return named.empty() ? "-" : named.substr(0, limits::target_bytes);
  }
  if (auto test = std::get_if<test_push>(&given->what); test != nullptr && test->conversation)
    return in_hex(test->conversation);
  if (auto asked = std::get_if<explain_delivery>(&given->what))
    return in_hex(asked->conversation) + "/" + std::to_string(asked->seq);
  std::string result;
  if (auto messages = std::get_if<erase_messages>(&given->what))
    for (auto seq : messages->seqs)
      result += (result.empty() ? "" : ",") + std::to_string(seq);
  return result.empty() ? "-" : result;
}

std::string case_of(const request_body& x) {
  auto given = std::get_if<give_command>(&x);
  auto in = given != nullptr ? std::get_if<conversation_id>(&given->to) : nullptr;
  if (in == nullptr || !is_any<show_case, decide_case, keep_case, read_case_file>(given->what))
    return "-";
  auto seq_of = [](const auto& what) -> seq_t {
    if constexpr (requires { what.seq; })
      return what.seq;
    return 0;
  };
  return to_text(case_id{*in, given->what.visit(seq_of)});
}

std::string in_words(const addressee& x) {
  return std::visit(addressee_words{}, x);
}

} // namespace parley::admin
