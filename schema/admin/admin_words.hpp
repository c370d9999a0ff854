#pragma once

#include "schema/admin.hpp"

#include <string>
#include <string_view>

// What operators want changed, in words for the audit log.

namespace parley::admin {

/// Nothing for what only looks.
std::string_view word_of(const request_body& x);

/// For what only looks, but at people's data; else nothing.
std::string_view look_of(const request_body& x);

/// What a command is about besides its addressee: messages, a file or a time; "-" if nothing.
std::string ids_of(const request_body& x);

/// The case that a command is about; "-" if none.
std::string case_of(const request_body& x);

/// Whom a command is for.
std::string in_words(const addressee& x);

} // namespace parley::admin
