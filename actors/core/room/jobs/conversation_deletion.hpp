#pragma once

#include "actors/core/jobs/purge.hpp"
#include "actors/core/room/jobs/room_jobs.hpp"
#include "actors/core/room/moderation/case_book.hpp"
#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/room/timeline/retention_line.hpp"

namespace parley::core {

/// The one way in which a conversation is deleted: by a backend, with its tenant, with the last
/// person in a direct chat, or some time after a room was dissolved. deletion_steps.hpp has the
/// job. Meanwhile the room only answers requests, and then it ends: its state is out of date.
///
/// The conversation's row has the receipt. A purge, if one is asked for, follows in the next life.
class conversation_deletion {
public:
  conversation_deletion(room_state& room, room_log& log, room_jobs& jobs, case_book& cases,
                        retention_line& kept, exactly_once& results);

  /// Also for an erasure.
  bool ready(const waiting_request& x, const wire::delete_conversation& body);
  void decide(const waiting_request& x, const wire::delete_conversation& body);
  void decide(const waiting_request& x, const wire::erase_conversation& body);
  void decide(const waiting_request& x, const wire::get_conversation_deletion& body);

  /// Takes all messages out of view, and begins the job. Its end answers the request, if there is
  /// one. The open append must have no other record.
  void begin(session_id to = {}, uint64_t request = 0);

  /// The same with a purge. The end of the deletion confirms the order.
  void erase_for(const outbox_confirmed& order = {});

  /// Begins the deletion with the tenant.
  void begin_with_tenant(const outbox_confirmed& order);

  /// Begins what the conversation's row says is pending.
  void resume();

  /// Takes any order but the first `end_conversation`.
  void take(const job_news& x);

  bool has_begun() const noexcept {
    return mode_ != mode::none;
  }

  /// Returns true once the last step is durable.
  bool is_done() const noexcept {
    return jobs_.runner.size() == 0 && log_.is_settled();
  }

  /// Takes the steps that are possible now.
  void go_on();

  /// Returns the refusal of what comes meanwhile. A direct chat will take it again.
  ec refusal() const noexcept {
    return mode_ == mode::by_itself && room_.is_direct() ? ec::retry : ec::unknown_conversation;
  }

  /// Returns true if a request that comes meanwhile must be stored: it asks for the purge, or has
  /// an idempotency key, whose retry must not delete later messages.
  bool joins(const waiting_request& x) const;

  /// Answers a request that comes meanwhile.
  void answer(const waiting_request& x);

private:
  enum class mode : uint8_t { none, by_itself, with_tenant };

  record::erasure receipt() const;
  void put_receipt(const record::erasure& x);
  bool is_deleted() const noexcept;
  bool is_repeat(const waiting_request& x) const;
  void remember(const waiting_request& x);
  void request_purge();
  wire::deletion shown_receipt() const;

  room_state& room_;
  room_log& log_;
  room_jobs& jobs_;
  case_book& cases_;
  retention_line& kept_;
  exactly_once& results_;
  purge purge_;
  mode mode_ = mode::none;
};

} // namespace parley::core
