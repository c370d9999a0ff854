#pragma once

#include "actors/core/mail/origin.hpp"
#include "schema/cluster_settings.hpp"

#include <optional>
#include <string_view>

// What the before-send hook is asked about. The node of the sender asks; whoever decides the
// request insists on the answer, so a node that has not heard of the hook lets nothing past it.

namespace parley {

struct question {
  std::string_view about; ///< As docs/build/before-send.md lists them.
  wire::content what;
};

/// Nothing if the hook is not asked about this request. `in`: no conversation for a profile.
std::optional<question> question_for(const webhook& hook, const origin& from, conversation_id in,
                                     const wire::client_body& x);

/// `refused`; `retry` if the hook has not answered; or none.
ec verdict_on(const cluster_settings& all, const origin& from, conversation_id in,
              const wire::client_body& x);

} // namespace parley
