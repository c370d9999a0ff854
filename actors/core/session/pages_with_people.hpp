#pragma once

#include "actors/core/mail/mail.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Completes the pages that were asked for `with` people. Rooms do not read accounts, because a
/// failed read fails a room. So the session holds the page back, and asks the user's own inbox
/// under the number of the request:
///
///   page --> held, `people` to the inbox --> profiles --> page with people
class pages_with_people {
public:
  /// Notes a request that is on its way, if it wants people.
  void expect(const origin_ptr& who, const request& x);

  /// Returns the question for the inbox if `answer` is a page that is held back from now on. If it
  /// is the answer to that question, it becomes the whole page.
  std::optional<inbox_mail> complete(outgoing& answer);

  /// The request was refused by the session.
  void forget(uint64_t number);

  bool empty() const noexcept {
    return open_.empty();
  }

private:
  struct open_page {
    uint64_t number = 0;
    origin_ptr who;
    bool with_data = false;
    frame page{}; ///< Empty until it has come.
  };

  std::vector<open_page> open_; ///< Each has taken credit.
};

} // namespace parley::core
