#pragma once

#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"

#include <nlohmann/json.hpp>

#include <optional>
#include <set>
#include <vector>

// What a user's export shows of each row. It leaves out credentials, push tokens and keys, and all
// that would tell who has reported or blocked the user. Times are microseconds since 1970.

namespace parley::core::exported_rows {

using results = std::vector<std::vector<row>>;

std::vector<query> queries_of_account(user_id user, std::string_view tenant);
nlohmann::json of_account(const record::account& x, const results& found);

/// The text of a report is in its case, while that exists.
nlohmann::json of_report(const record::report_made& x, std::string_view by,
                         const std::vector<row>& its_case);

/// Returns an array of the annotations of one message.
nlohmann::json annotations_in(conversation_id id, const row& revised);

/// Returns null for a row that only remembers a version.
nlohmann::json of_contact(const row& x);

nlohmann::json of_file(const file_ref& x);

// What a user has written in a room beside its timeline. The last two return null for the rows of
// others.
nlohmann::json of_picture(const row& x);
nlohmann::json of_log_entry(const row& x, user_id author);
nlohmann::json of_ban(const row& x, user_id author);

std::vector<query> queries_of_conversation(user_id user, conversation_id id);

/// The user's part in one conversation, from the results of those queries.
struct conversation {
  conversation(conversation_id id, const record::account& user, const results& found);

  std::optional<record::conversation> row;
  std::optional<record::member> member;
  std::set<seq_t> hidden; ///< The messages that the user has hidden.
  bool is_listed = false;
  nlohmann::json data; ///< Null if the user is not to know of the conversation.
};

} // namespace parley::core::exported_rows
