#pragma once

#include "schema/peer/shard_read.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace parley::core {

/// Reads the names by which people know some users and conversations. It reads the store, because
/// their actors may be too busy to answer.
class actor_names {
public:
  void want(user_id x);
  void want(conversation_id x);

  /// Returns the rows to read next, or nothing if all are read.
  std::vector<query> next_queries();

  /// Takes the results of those queries.
  void add(const std::vector<std::vector<row>>& found);

  /// Returns id:ID for a user with an app's id, perhaps behind tenant:NAME/, and otherwise the
  /// user's name. Both functions return an empty text if no name was found.
  std::string of(user_id x) const;

  /// Returns a room's title, or USER,USER for a direct chat.
  std::string of(conversation_id x) const;

private:
  void add_conversation(conversation_id id, const std::vector<row>& own,
                        const std::vector<row>& members);

  std::vector<conversation_id> unread_conversations_; ///< They are read first.
  std::set<user_id> unread_users_;
  std::map<user_id, std::string> users_;
  std::map<conversation_id, std::string> rooms_;
  std::map<conversation_id, std::vector<user_id>> direct_chats_;
};

} // namespace parley::core
