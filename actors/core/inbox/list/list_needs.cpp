#include "actors/core/inbox/list/list_needs.hpp"

#include "schema/identity.hpp"

namespace parley::core {

void list_needs::add_entry(conversation_id id) {
  if (!state_.list.is_active(id)
      && (state_.list.contains(id) || !state_.list.looked_up.contains(id)))
    entries.push_back(id);
}

void list_needs::add_lookup(conversation_id id) {
  if (!state_.list.is_active(id) && !state_.list.looked_up.contains(id))
    lookups.push_back(id);
}

void list_needs::add(const inbox_event& x) {
  x.visit([this]<class T>(const T& event) {
    if constexpr (std::same_as<T, requests>) {
      for (auto& item : event.items)
        add(*event.from, item);
    } else if constexpr (std::same_as<T, membership_change> || std::same_as<T, contact_news>) {
      add_entry(event.conversation);
    } else if constexpr (std::same_as<T, wipe_order> || std::same_as<T, job_news>) {
      add_entry(event.confirms.conversation);
    } else if constexpr (std::same_as<T, absence_note>) {
      if (state_.devices.empty())
        add_entry(event.conversation);
    } else if constexpr (std::same_as<T, check_file>) {
      add_lookup(event.asker);
    } else if constexpr (std::same_as<T, check_user> || std::same_as<T, command>) {
      add(event);
    } else if constexpr (std::same_as<T, closing_due>) {
      all = !state_.is_open();
    }
  });
}

void list_needs::add(const origin& from, const request& x) {
  if (auto ack = std::get_if<wire::ack>(&x.body)) {
    for (auto& at : ack->cursors)
      add_entry(at.conversation);
  } else if (auto mark = std::get_if<wire::read>(&x.body)) {
    add_entry(mark->to.conversation);
  } else if (auto change = std::get_if<wire::change_conversation>(&x.body)) {
    add_entry(change->id);
  } else if (auto question = std::get_if<wire::ask_delivery>(&x.body)) {
    add_entry(question->conversation);
  } else if (std::holds_alternative<wire::set_push>(x.body)) {
    unread = !has_push_token_; // The first token starts the badge.
  } else if (auto asked = std::get_if<wire::ask_keys>(&x.body); asked != nullptr && x.probing) {
    for (auto given : asked->names)
      if (auto name = normalize_name(given))
        add_lookup(direct_conversation(state_.id, user_of(*name)));
  } else if (x.probing && from.user != state_.id) {
    add_lookup(direct_conversation(state_.id, from.user));
  }
}

void list_needs::add(const check_user& x) {
  if (x.host == state_.id && x.tenant != state_.tenant())
    add_lookup(x.asker);
  if (state_.account->registered)
    for (auto user : x.reaches)
      add_lookup(direct_conversation(state_.id, user));
}

void list_needs::add(const command& x) {
  if (auto question = std::get_if<explain_delivery>(&*x.what))
    add_entry(question->conversation);
  else if (auto test = std::get_if<test_push>(&*x.what))
    add_entry(test->conversation);
}

} // namespace parley::core
