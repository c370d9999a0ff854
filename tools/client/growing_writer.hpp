#pragma once

#include "schema/wire.hpp"
#include "tools/client/send_queue.hpp"

#include <optional>
#include <string>
#include <vector>

namespace parley::client {

/// What the writer of one growing message sends, and when (docs/build/clients.md). One request is
/// on its way at a time; what is appended meanwhile leaves together. Each answer says how much the
/// room has, so after an election the text goes again from its beginning.
class growing_writer {
public:
  /// To the user `peer` if there is one. `counter` is a random number other than 0.
  growing_writer(conversation_id to, std::string peer, uint64_t counter, seq_t reply_to = 0,
                 seq_t thread = 0);

  void allow_stop() noexcept {
    stoppable_ = true;
  }

  /// `bytes` may end within a character. Nothing is appended if the code is not `none`.
  ec append(std::string_view bytes);

  /// The first of these two counts. A character that is not complete is left out.
  void finish(std::vector<std::string> mentions = {},
              const std::vector<wire::mention_span>& spans = {});
  void interrupt();

  /// The request that is due, now on its way. Its views are valid until the next call.
  std::optional<wire::grow> take(steady_time now);

  /// True if that was the outcome: `sent`, or an error for good. A broken connection is `retry`.
  bool answered(const wire::server_body& x, steady_time now);

  /// The room gives a writer little time to show that it is back.
  void reconnected() noexcept {
    alive_until_ = {};
  }

  /// When `take` has something; nothing while that depends on an answer or on the program.
  std::optional<steady_time> wakes_at() const;

  conversation_id conversation() const noexcept {
    return to_;
  }

  bool is_reply() const noexcept {
    return reply_to_ != 0 || thread_ != 0;
  }

  bool is_open() const noexcept {
    return last_ == wire::grow_step::piece;
  }

  /// It was given up before it had a text, so there is nothing to send.
  bool is_void() const noexcept {
    return last_ == wire::grow_step::interrupt && text_.empty();
  }

  const std::string& text() const noexcept {
    return text_;
  }

private:
  wire::content content_of(std::string_view text, bool whole) const;

  conversation_id to_;
  std::string peer_;
  uint64_t counter_;
  seq_t reply_to_;
  seq_t thread_;
  bool stoppable_ = false;
  std::vector<std::string> mentions_;
  std::vector<std::pair<std::string, wire::mention_span>> spans_; ///< Each behind its user's name.
  std::string text_;                                              ///< Whole characters ...
  std::string rest_;                              ///< ... and the beginning of the next one.
  size_t held_ = 0;                               ///< By the room.
  wire::grow_step last_ = wire::grow_step::piece; ///< How it is to end; `piece`: not yet.
  std::optional<wire::grow_step> in_flight_;
  steady_time not_before_{};
  steady_time alive_until_{}; ///< Then an empty piece is due.
};

} // namespace parley::client
