#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/timeline/wide_cursor.hpp"

#include <vector>

namespace parley::core {

/// Returns true if the request spans the conversations of its user.
inline bool is_wide(const wire::client_body& x) {
  auto scheduled = std::get_if<wire::list_scheduled>(&x);
  return scheduled != nullptr
           ? !scheduled->conversation
           : wire::is_any<wire::search_all, wire::unread_threads, wire::read_all>(x);
}

/// Answers such requests. The inbox names the conversations, and each gets an ordinary request of
/// the user, so its room decides what the user may see:
///
///   request --> inbox --> cursor --> a request to each room --> their pages --> one page
///
/// All these have numbers of the session's own, because a client may use one number many times.
class wide_requests {
public:
  /// Returns the request for the user's inbox.
  request begin(const origin_ptr& who, request x);

  /// Returns true if `answer` is a part of a page, and is not for the client. The last part becomes
  /// the whole page instead. Further requests are added to `out`.
  bool takes(outgoing& answer, std::vector<room_mail>& out);

  /// The request was refused by the session.
  void forget(uint64_t number);

  size_t size() const noexcept {
    return open_.size();
  }

private:
  struct open_request {
    origin_ptr who;
    request asked;
    uint64_t number = 0; ///< That of the request to the inbox. Those to the rooms follow it.
    wide_cursor cursor{};
    std::vector<frame> parts{}; ///< The answer of each open conversation of the cursor.
    size_t missing = 0;
  };

  static void ask_rooms(open_request& x, std::vector<room_mail>& out);

  std::vector<open_request> open_;
  uint32_t begun_ = 0;
};

} // namespace parley::core
