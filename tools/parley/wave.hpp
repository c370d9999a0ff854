#pragma once

#include "schema/wire.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace parley::chat {

inline constexpr std::string_view wave_usage = "wave TIME [list|ban] [except NAMES...]";

/// What stands behind the word `wave`.
struct wave_words {
  uint32_t seconds = 0;
  bool bans = false; ///< Otherwise the newcomers are only listed.
  std::vector<std::string> except{};
};

/// Returns nothing unless the words are as in `wave_usage`.
std::optional<wave_words> read_wave_words(const std::vector<std::string>& words,
                                          bool bans_by_default);

/// The requests against many accounts that came into a room at once, in their order: `closing`,
/// pages of `listing`, of `history` and of `log`, then each `next_ban`. It spares admins, the
/// owner, and the members whom they added, invited or let in. The web chat has the same rules in
/// web/chat/src/state/wave.ts.
class wave {
public:
  /// Of those who came in the `seconds` before `now`.
  wave(conversation_id room, wave_words words, time_us now);

  bool bans() const noexcept {
    return words_.bans;
  }

  wire::change_room closing() const;
  wire::list_members listing() const;

  /// The timeline tells who was added.
  wire::read_history history() const;

  /// Only the log tells who was invited, which may have been long before.
  wire::read_room_log log() const;

  /// Each takes a page and sets `next`. Returns false after the last page.
  bool take(const wire::members_page& page, wire::list_members& next);
  bool take(const wire::history_page& page, wire::read_history& next);
  bool take(const wire::room_log_page& page, wire::read_room_log& next);

  /// An error if a name behind `except` is no newcomer: a typing error would ban that person.
  std::optional<std::string> complaint() const;

  /// A line for each newcomer: "[x] eve" for one who is to be banned, or "[ ] bob  added by ada".
  std::vector<std::string> lines() const;

  /// For as many as a request may name; nothing after the last. Views point into this object.
  std::optional<wire::expel> next_ban(time_us now);

  /// "closed the entrance; banned 200, and recalled what they wrote"
  std::string outcome() const;

private:
  void note_hosts(const wire::message& x);
  bool is_spared(const std::string& name) const;

  conversation_id room_;
  wave_words words_;
  time_us began_;
  std::vector<std::string> newcomers_;
  std::set<std::string, std::less<>> admins_;
  std::map<std::string, std::string> hosts_; ///< By the name of a member: who added them.
  size_t passed_ = 0;                        ///< Newcomers that `next_ban` is done with.
  size_t banned_ = 0;
};

} // namespace parley::chat
