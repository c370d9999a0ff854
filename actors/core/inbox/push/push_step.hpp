#pragma once

#include "actors/core/inbox/push/alert_rules.hpp"

namespace parley::core {

/// The facts from which an inbox tells whether a message was pushed. It stores nothing for each
/// message, so they are the state of the conversation's notification and the rules as they are now.
struct push_evidence {
  const wire::message& message;
  const record::alerted& alert; ///< It is empty if the conversation has none.
  alert_rule rule;
  std::string_view why_no_device;
  bool had_token = false;
  bool is_read = false;
  time_us now = 0;
};

/// The result may point into `x.alert`.
wire::delivery_step push_step(const push_evidence& x);

} // namespace parley::core
