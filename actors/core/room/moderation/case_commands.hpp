#pragma once

#include "actors/core/room/moderation/case_book.hpp"

namespace parley::core {

/// What moderators and operators do with a case. Each command is answered by its ticket.
class case_commands {
public:
  case_commands(room_state& room, room_log& log, lookups& reads, case_book& cases);

  void execute(uint64_t ticket, const show_case& x);
  void execute(uint64_t ticket, const read_case_file& x);
  void execute(const command& order, const decide_case& x);
  void execute(const command& order, const keep_case& x);

  // The same for backends.
  void decide(const waiting_request& x, const wire::get_case& body);
  void decide(const waiting_request& x, const wire::judge_case& body);
  void decide(const waiting_request& x, const wire::delete_case& body);

private:
  using conclusion = std::function<void(ec, const record::report_case&)>;

  bool is_kept(const record::report_case& x) const noexcept;
  void show(const waiting_request& x, seq_t seq, const record::report_case& of, const rows& copy);
  void carry_out(const decide_case& x, const conclusion& then);
  /// Calls `then` if there is such a case.
  void with_case(uint64_t ticket, seq_t seq, std::function<void(record::report_case&)> then);

  ec apply(record::report_case& of, const decide_case& x);
  void tell(const record::report_case& of, const decide_case& x);
  void answer(outcome x);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  case_book& cases_;
};

} // namespace parley::core
