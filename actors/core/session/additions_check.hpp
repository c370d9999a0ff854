#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/wire.hpp"

namespace parley::core {

// The limits of the requests and fields of the feature `additions`.

complaint check_additions(const wire::content& x);
complaint check_additions(const wire::annotate& x);
complaint check_additions(const wire::vote& x);
complaint check_additions(const wire::send_signal& x);
complaint check_additions(const wire::schedule& x);
complaint check_additions(const wire::list_scheduled& x);
complaint check_additions(const wire::remind& x);
complaint check_additions(const wire::search& x);
complaint check_additions(const wire::list_files& x);
complaint check_additions(const wire::search_all& x);
complaint check_additions(const wire::unread_threads& x);
complaint check_additions(const wire::query_rooms& x);
complaint check_additions(const wire::list_conversations& x);

/// No picture passes, too.
complaint check_picture(std::string_view bytes, size_t most);

/// Returns true if an older request has one of these fields.
bool has_additions(const wire::client_body& x);

} // namespace parley::core
