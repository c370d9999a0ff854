#pragma once

#include "actors/log.hpp"
#include "schema/record.hpp"

#include <functional>
#include <future>
#include <initializer_list>
#include <string_view>

namespace parley {

/// The name of the log that audit() writes to; the program's own where there is none.
inline constexpr auto audit_log = "audit";

/// A field that follows the others in a line, unless it is empty.
struct audit_field {
  std::string_view name;
  std::string_view value;
};

/// For whoever must find out later who came in and what operators did: a line of logfmt
/// for each, none of which holds a secret. However many there are, none is left out here.
template <class... Values>
void audit_with(std::initializer_list<audit_field> more,
                log::line<std::type_identity_t<Values>...> what, const Values&... values) {
  auto text = fmt::format(what.words, log::shown(values)...);
  for (auto& x : more)
    if (!x.value.empty())
      text += fmt::format(" {}={}", x.name, log::shown(x.value));
  auto log = spdlog::get(audit_log);
  (log ? log.get() : spdlog::default_logger_raw())->info(text);
}

template <class... Values>
void audit(log::line<std::type_identity_t<Values>...> what, const Values&... values) {
  audit_with<Values...>({}, what, values...);
}

/// Writes the line of a record that no session logs, because it is no request's own.
inline void audit_stored(const record::audit& x) {
  audit_with({{"tenant", x.tenant}, {"about", x.target}, {"detail", x.detail}},
             "event={} user=- by={} from=- session=0 outcome=done", x.action, x.actor);
}

/// Returns a future that is ready once the operating system has all earlier audit lines. A node
/// sets it before it starts its actors. Without it, audit() itself writes.
inline std::function<std::future<void>()> flush_audit_log;

} // namespace parley
