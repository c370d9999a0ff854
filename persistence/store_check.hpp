#pragma once

#include "persistence/store.hpp"
#include "persistence/store_relations.hpp"
#include "schema/file_ref.hpp"
#include "schema/record.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace parley {

/// What a store holds.
struct store_counts {
  struct share {
    uint64_t rows = 0;
    uint64_t bytes = 0; ///< Of keys and values, before they are packed.
  };

  std::map<char, share> kinds; ///< By the letter in keys; those of Raft are under 'R'.
  uint64_t users = 0;
  uint64_t direct_chats = 0;
  uint64_t rooms = 0;
  uint64_t messages = 0; ///< Events and changes of messages, too.
};

/// Reads all rows of a store that no node uses, counts them and looks whether they fit
/// together:
///
///   - each decodes;
///   - of every conversation each message is there, from the first that is kept to the last;
///   - a tenant's index names exactly its users, conversations and cases, and guests that exist;
///   - nobody has read, received or joined behind the last message;
///   - who wrote a message that names a file has the file, and so has the disk;
///   - lists and contacts agree with their conversations (store_relations.hpp).
///
/// A node of a cluster has rows of one shard that are newer than those of another, and not
/// all files: there only the first three count, and what one shard says of itself.
///
/// Heads of all conversations are in memory, some 60 bytes each.
class store_check {
public:
  /// Told of what should not be, one line each.
  using complaint = std::function<void(const std::string&)>;

  store_check(const row_view& rows, bool alone, std::function<bool(const file_ref&)> has_file,
              complaint complain);

  /// The rows of a shard and of its Raft group; then, once all were read, what they say of
  /// the others. What cannot be read is a complaint.
  void read(shard_id shard);
  void compare(shard_id shard);

  /// What the node keeps for itself.
  void read_node();

  const store_counts& counts() const noexcept {
    return counts_;
  }

private:
  struct known_conversation {
    seq_t first = 1;
    seq_t head = 0;
    bool is_direct = false;
  };

  /// A message that names a file.
  struct name {
    user_id by;
    file_ref file;
    conversation_id in;
    seq_t seq = 0;
  };

  /// A complaint that does not count while the conversation or the user is being deleted.
  struct doubt {
    conversation_id in;
    user_id user;
    std::string text;
  };

  void scan(const key_range& range, const row_view::visitor& visit);
  void count(char kind, std::string_view key, std::string_view value);
  void look_at(char kind, std::string_view key, std::string_view value);
  void look_at_messages(std::string_view key, std::string_view row);
  void check_files(shard_id shard);
  void settle_doubts();
  seq_t head_of(conversation_id id) const;
  void check_catalog(shard_id shard);
  void expect_entry(char kind, std::string_view key, std::string_view value);
  void check_entries();
  bool is_of_guest(const key& entry);
  seq_t seq_of_entry(conversation_id id, const record::member& x) const;
  void not_behind(conversation_id id, seq_t seq, const char* who, user_id owner = {});

  const row_view& rows_;
  bool alone_;
  std::function<bool(const file_ref&)> has_file_;
  complaint complain_;
  store_relations relations_;
  std::vector<doubt> doubts_;
  store_counts counts_;
  std::unordered_map<conversation_id, known_conversation> conversations_;
  std::vector<name> names_;        ///< Of the shard that is read.
  std::set<key> entries_;          ///< That shard's part of the tenants' indexes.
  std::set<key> expected_entries_; ///< The entries that its other rows need.
};

} // namespace parley
