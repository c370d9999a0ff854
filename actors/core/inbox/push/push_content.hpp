#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "schema/record.hpp"

#include <string>

namespace parley::core {

/// Returns the kind of notification that brings a device to the state `x`.
push_kind kind_of_push(const record::alerted& x, record::need what);

struct push_sender {
  std::string name{}; ///< As the notification shows it.
  bool is_service = false;
};

/// Fills in the title and the text of a job that has its kind and token. `content` is null if the
/// message is gone. Sealed, custom and disappearing messages show the device's words instead.
/// Only the `push` of a service can remove the sender's name from a notification.
void put_words(push_job& job, const record::mailbox& box, const push_sender& sender,
               const wire::content* content, bool app_has_text);

/// The same without a sender, a room or a text, for a device whose login has ended.
void put_anonymous_words(push_job& job, const wire::content* content);

} // namespace parley::core
