#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "schema/record.hpp"

#include <string_view>

namespace parley::core {

/// Returns the kind of notification that brings a device to the state `x`.
push_kind kind_of_push(const record::alerted& x, record::need what);

/// Fills in the title and the text of a job that has its kind and token. `content` is null if the
/// message is gone. Sealed, custom and disappearing messages show the device's words instead.
void put_words(push_job& job, const record::mailbox& box, std::string_view sender,
               const wire::content* content, bool app_has_text);

} // namespace parley::core
