#pragma once

#include "persistence/store.hpp"
#include "schema/file_ref.hpp"
#include "schema/record.hpp"

#include <functional>
#include <optional>
#include <string>

namespace parley {

/// The part of store_check that compares the rows of users with those of their conversations, in a
/// store that has all shards of one moment.
///
/// A user's row is never ahead of its conversation. It may be behind while the conversation's
/// outbox has a row, during an import, and while its account or its tenant is being deleted.
class store_relations {
public:
  using complaint = std::function<void(const std::string&)>;

  store_relations(const row_view& rows, std::function<seq_t(conversation_id)> head_of,
                  complaint complain);

  /// Compares the members, lists, contacts and names of files in a shard with their other ends.
  void compare(shard_id shard) const;

  /// Checks that the sender of a message keeps the file that it names.
  void compare_file(conversation_id in, seq_t seq, user_id sender, const file_ref& file) const;

  /// Returns true if the account is closed, or its tenant is being deleted.
  bool is_leaving(user_id user) const;

  /// Returns true if the conversation's tenant is being deleted.
  bool is_ending(conversation_id id) const;

private:
  template <class Record>
  std::optional<Record> get(const key& at) const;

  template <class Record, class Visitor>
  void each(key_range range, Visitor visit) const;

  void compare_member(conversation_id id, user_id user, const record::member& x) const;
  void compare_mailbox(user_id user, conversation_id id, const record::mailbox& x) const;
  void compare_contact(user_id user, const record::contact& x) const;
  bool has_news(conversation_id id) const;
  bool is_deleting(const std::string& tenant) const;
  void complain(conversation_id id, user_id user, const char* what) const;

  const row_view& rows_;
  std::function<seq_t(conversation_id)> head_of_;
  complaint complain_;
};

} // namespace parley
