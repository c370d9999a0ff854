#pragma once

namespace parley::core {

// Rooms and inboxes are made of parts. Each has a function `decide` for every request that it
// decides, `ready` if a request needs something first, and `on` for every event that it takes. So
// whoever adds a request writes its function, and nothing else has to know of it.

/// A rarely used part is passed as a function that creates it. That is only called for a request or
/// event which the part handles.
template <class Part>
auto& part_of(Part& part) {
  if constexpr (requires { part(); })
    return part();
  else
    return part;
}

/// Whether `part` decides such requests. If it does, it has decided `x`.
template <class Part, class Request, class Body>
bool decided_by(Part& part, const Request& x, const Body& body) {
  constexpr auto does = requires { part_of(part).decide(x, body); };
  if constexpr (does)
    part_of(part).decide(x, body);
  return does;
}

/// Whether `part` knows all that it needs to decide `x`, if it has to. If not, it has asked.
template <class Part, class Request, class Body>
bool is_ready(Part& part, const Request& x, const Body& body) {
  if constexpr (requires { part_of(part).ready(x, body); })
    return part_of(part).ready(x, body);
  return true;
}

/// Whether `part` takes such events. If it does, it has taken `x`.
template <class Part, class Event>
bool taken_by(Part& part, const Event& x) {
  constexpr auto does = requires { part_of(part).on(x); };
  if constexpr (does)
    part_of(part).on(x);
  return does;
}

/// Whether `part` takes such commands of operators. If it does, the outcome will follow. A function
/// that stores an audit record gets the whole command, and any other its ticket.
template <class Part, class Command, class Body>
bool executed_by(Part& part, const Command& x, const Body& body) {
  if constexpr (requires { part_of(part).execute(x, body); })
    part_of(part).execute(x, body);
  else if constexpr (requires { part_of(part).execute(x.ticket, body); })
    part_of(part).execute(x.ticket, body);
  else
    return false;
  return true;
}

} // namespace parley::core
