#pragma once

#include "actors/log.hpp"

#include <functional>
#include <future>

namespace parley {

/// The name of the log that audit() writes to; the program's own where there is none.
inline constexpr auto audit_log = "audit";

/// For whoever must find out later who came in and what operators did: a line of logfmt
/// for each, none of which holds a secret. However many there are, none is left out here.
template <class... Values>
void audit(log::line<std::type_identity_t<Values>...> what, const Values&... values) {
  auto log = spdlog::get(audit_log);
  (log ? log.get() : spdlog::default_logger_raw())
    ->info(fmt::format(what.words, log::shown(values)...));
}

/// Returns a future that is ready once the operating system has all earlier audit lines. A node
/// sets it before it starts its actors. Without it, audit() itself writes.
inline std::function<std::future<void>()> flush_audit_log;

} // namespace parley
