#pragma once

#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// Who is in a conversation: members, past members, and outsiders, who asked to join, are banned or
/// invited. Each change is made here and in the rows of the same append.
class roster {
public:
  explicit roster(conversation_id id) : id_(id) {
    // nop
  }

  void load(const std::vector<row>& members, const std::vector<row>& outsiders);

  /// Null for a user who is not a member now.
  const record::member* current(user_id user) const;

  /// Null for a user who was never a member.
  const record::member* find(user_id user) const;

  /// Members now.
  size_t size() const noexcept {
    return current_;
  }

  /// The seq of the last event that let somebody in or out.
  seq_t last_change() const noexcept {
    return last_change_;
  }

  /// Nobody is or was a member.
  bool empty() const noexcept {
    return members_.empty();
  }

  /// Past ones too, by id.
  const std::map<user_id, record::member>& members() const noexcept {
    return members_;
  }

  void put(user_id user, const record::member& x, effect& rows);
  void erase(user_id user, effect& rows);
  void appoint(user_id user, wire::room_role role, effect& rows, std::string_view app_role = {});

  /// How far a current member came: kept here, and written when the caller wants it.
  record::member* cursors_of(user_id user);
  void write(user_id user, effect& rows) const;

  /// The next change leaves a note for this current member. The last note is erased.
  void begin_rest(user_id user, effect& rows);

  /// Leaves a note for each member who rests. The rows must not be droppable.
  void note_change(effect& rows) {
    if (has_resting_)
      note_for_all(rows);
  }

  /// Counts that the member has hidden messages, which is a change for that member alone.
  /// `revisions` is the room's count, or nothing if the format cannot name the messages.
  void note_hidden(user_id user, const std::vector<seq_t>& seqs, std::optional<uint64_t> revisions,
                   effect& rows);

  /// Leaves the notes in droppable rows. The rests go on, so the next change writes them again.
  void note_droppable_change(effect& rows);

  void erase_notes(effect& rows);

  const std::map<user_id, record::outsider>& outsiders() const noexcept {
    return outsiders_;
  }

  /// Among which outsiders the user stands now; `members` if among none.
  wire::member_list list_of(user_id user, time_us now) const;

  void put_outsider(user_id user, const record::outsider& x, effect& rows);
  void erase_outsider(user_id user, effect& rows);

  /// From now on, notes the users whose watches a change concerns.
  void track_changes() noexcept {
    is_tracked_ = true;
  }

  bool has_changes() const noexcept {
    return !changed_.empty();
  }

  /// Returns these users, each with whether the list of members shows the change.
  std::map<user_id, bool> take_changes() {
    return std::exchange(changed_, {});
  }

  void check_invariants(seq_t head) const;

private:
  void track(user_id user, const record::member* now);
  void note_for_all(effect& rows);
  void put_note(user_id user, record::member& x, effect& rows) const;
  void end_rest(user_id user, record::member& x, effect& rows) const;

  conversation_id id_;
  std::map<user_id, record::member> members_;
  std::map<user_id, record::outsider> outsiders_;
  size_t current_ = 0;
  seq_t last_change_ = 0;
  bool has_resting_ = false;
  bool is_tracked_ = false;
  std::map<user_id, bool> changed_;
};

} // namespace parley::core
