#pragma once

#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/room/timeline/subjects.hpp"

#include <map>
#include <memory>
#include <set>
#include <span>
#include <vector>

namespace parley::core {

/// Takes records out of all that a room keeps, for recalls and for messages that disappear. It
/// makes tombstones of a message and its edits where they stand, and removes its terms, mentions,
/// reactions, files, digests, its pin and its place in a thread. Its own thread stays.
///
///   know(targets) --> redact(target) for each --> finish()
class redaction {
public:
  redaction(room_state& room, room_log& log, lookups& reads, exactly_once& results, subjects& known,
            push_notes& notes);

  /// Returns true if all rows are known that redacting these changes, and reads them if not. It
  /// waits until all that was stored is durable, so nothing may be stored before finish().
  bool know(std::span<const seq_t> targets);

  /// Returns false for what is no longer kept, has nothing to take out, or was not passed to
  /// know().
  bool can_redact(seq_t target);

  /// The append with the tombstones is the one that is being built afterwards.
  void redact(seq_t target, wire::tombstone left);

  /// Like know(), for drop_edit() of a message whose subject is known.
  bool know_versions(seq_t target);

  /// Makes a tombstone of an old edit, and removes the terms and files that only it has.
  void drop_edit(seq_t target);

  void finish();

private:
  /// They follow each redaction, for the next one may change the same ones.
  struct known_rows {
    std::map<key, frame> messages;
    std::vector<row> results; ///< With digests of the messages.
    std::map<seq_t, std::vector<row>> reacted;
    std::map<key, uint64_t> gone;
    term_bitmaps bitmaps;
    std::map<seq_t, seq_t> reply_before; ///< For each reply: the one before it in its thread, or 0.
    seq_t edit_to_drop = 0;
  };

  /// What some versions of a message have put into other rows.
  struct references {
    std::set<user_id> mentioned;
    std::vector<record::named_file> files;
    std::vector<std::string> texts;
  };

  seq_t edit_to_drop(seq_t target);
  std::vector<seq_t> with_edits(seq_t target);
  references references_of(std::span<const seq_t> versions) const;
  void put_tombstones(const std::vector<seq_t>& versions, wire::tombstone left);
  void erase_file_terms(seq_t target);
  void load(const std::vector<seq_t>& targets);
  void load_results(const std::set<seq_t>& messages, known_rows rows);
  void mark_gone(seq_t target);
  void erase_words(seq_t target, wire::tombstone left);
  void leave_thread(seq_t reply, seq_t root);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  exactly_once& results_;
  subjects& subjects_;
  push_notes& notes_;
  std::unique_ptr<known_rows> rows_;
};

} // namespace parley::core
