#pragma once

#include "tools/parleyctl/transfer/import/line_kinds.hpp"
#include "tools/parleyctl/transfer/import/message_ids.hpp"

#include <map>
#include <string>

namespace parley::ctl::transfer {

/// Reads the lines of one conversation in their order, and turns the ids of messages into seqs.
/// Both the check and the import of a file use it, so they agree. It throws wire::bad_json for a
/// wrong line, and can go on with the next one.
class conversation_reader {
public:
  explicit conversation_reader(const head_line& head);

  message_line read_message(wire::fields& in);
  wire::member_state read_member(wire::fields& in);
  wire::imported_ban read_ban(wire::fields& in);
  message_line read_scheduled(wire::fields& in);

  /// The seq of the first message.
  seq_t start() const noexcept {
    return is_direct_ ? 1 : 2;
  }

  /// The seq behind all messages so far.
  seq_t end() const noexcept {
    return end_;
  }

  /// The time of the head, or else of the first message; 0 if there is none.
  time_us created() const noexcept {
    return created_;
  }

  /// Only after all messages.
  seq_t shared_from() const;

  /// A hash of what the lines so far mean, however they are spelled.
  uint64_t fingerprint() const noexcept {
    return fingerprint_;
  }

  /// Returns true if a line so far has a field that needs disk format 12.
  bool has_moved_state() const noexcept {
    return has_moved_state_;
  }

private:
  seq_range seqs_of(const char* field, const std::string& id) const;
  time_us read_time(wire::fields& in);
  wire::stay read_stay(wire::fields& in) const;
  void read_stays(wire::fields& in, wire::member_state& out) const;
  seq_t count_reply(const std::string& root);
  seq_t read_unread_from(wire::fields& in) const;
  std::vector<seq_t> read_hidden(wire::fields& in) const;
  void note_person(std::string_view user, bool is_ban, bool is_current);
  void mix(wire::import_batch part, std::string_view more = {});

  /// The state of one user according to the lines.
  struct standing {
    bool has_member_line = false;
    bool is_current = false;
    bool is_banned = false;
  };

  bool is_direct_;
  bool is_live_;
  std::vector<std::string> parties_;
  seq_t shared_;
  std::optional<std::string> shared_from_;
  std::optional<std::string> shared_after_;
  time_us created_;
  time_us last_time_;
  seq_t end_ = start();
  message_ids ids_;
  std::map<std::string, standing, std::less<>> people_;
  std::vector<seq_t> replies_; ///< The messages that stand in threads, in order.
  std::vector<seq_t> edited_;  ///< The messages that have the mark `edited`, in order.
  std::map<seq_t, size_t> thread_sizes_;
  std::map<std::string, size_t> scheduled_; ///< The number of scheduled messages of each sender.
  std::string scheduling_;                  ///< The sender of the last one.
  size_t scheduled_bytes_ = 0;              ///< Those of that sender so far.
  size_t pins_ = 0;
  size_t members_ = 0;
  size_t bans_ = 0;
  uint64_t fingerprint_ = 0;
  bool has_moved_state_ = false;
};

} // namespace parley::ctl::transfer
