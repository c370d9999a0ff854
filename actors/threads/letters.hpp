#pragma once

#include <caf/mailbox_element.hpp>
#include <caf/scheduled_actor.hpp>
#include <caf/stateful_actor.hpp>

#include <type_traits>
#include <typeinfo>

// The short way from a mailbox to a handler, for the actors that get most messages. CAF compares
// the name of a message's type with each handler, and then makes a promise for the answer. A letter
// is a message of one value that nobody answers: the type of its mailbox element names the handler.

namespace parley {

/// Calls the handler of a letter. Returns false if the element is none.
using letter_opener = bool (*)(caf::scheduled_actor& receiver, caf::mailbox_element& x);

namespace detail {

template <class Handler, class Self, class Message>
std::type_identity<Message> parameter_of(void (Handler::*)(Self*, Message) const);

/// The type of the second parameter of a handler.
template <class Handler, class Self>
using handled_by = typename decltype(parameter_of(&Handler::template operator()<Self*>))::type;

template <class Handler, class Self>
bool open_letter(Self* self, caf::mailbox_element& x) {
  using letter = caf::mailbox_element_vals<std::remove_cvref_t<handled_by<Handler, Self>>>;
  if (&typeid(x) != &typeid(letter)) // Their names need no comparing: a miss costs only time.
    return false;
  Handler{}(self, std::get<0>(static_cast<letter&>(x).data()));
  return true;
}

} // namespace detail

/// Returns a behaviour whose handlers get letters by the short way, and all other messages of their
/// types from CAF. A handler captures nothing and returns nothing:
///
///   return take_letters(self, [](auto self, append& x) { self->state.add(x); });
///
/// Such an actor must not make requests, have timeouts or change its behaviour.
template <class State, class Base, class... Handlers>
typename Base::behavior_type take_letters(caf::stateful_actor<State, Base>* self, Handlers...) {
  using actor = caf::stateful_actor<State, Base>;
  self->open_letters_with([](caf::scheduled_actor& receiver, caf::mailbox_element& x) {
    return (detail::open_letter<Handlers>(static_cast<actor*>(&receiver), x) || ...);
  });
  return {[self](detail::handled_by<Handlers, actor> x) { Handlers{}(self, x); }...};
}

} // namespace parley
