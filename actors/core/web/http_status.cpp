#include "actors/core/web/http_status.hpp"

namespace parley::core {

unsigned http_status_of(ec code) noexcept {
  switch (code) {
    case ec::none:
      return 200;
    case ec::malformed:
    case ec::bad_name:
    case ec::bad_password:
    case ec::bad_text:
    case ec::version:
    case ec::hello_first:
    case ec::bad_ack:
      return 400;
    case ec::login_first:
    case ec::wrong_credentials:
    case ec::token_expired:
    case ec::revoked:
      return 401;
    case ec::forbidden:
    case ec::not_contact:
    case ec::blocked:
    case ec::muted:
    case ec::banned:
    case ec::locked:
    case ec::too_late:
    case ec::refused:
    case ec::sealed_only:
      return 403;
    case ec::unknown_user:
    case ec::unknown_conversation:
    case ec::not_member:
    case ec::unknown_message:
    case ec::unknown_file:
    case ec::no_request:
    case ec::not_found:
      return 404;
    case ec::name_taken:
    case ec::quota_exceeded:
    case ec::too_many:
    case ec::too_many_devices:
    case ec::too_many_members:
    case ec::too_many_conversations:
    case ec::too_many_contacts:
    case ec::too_many_requests:
    case ec::too_many_pins:
    case ec::unchanged:
    case ec::kind_online:
    case ec::displaced:
    case ec::replaced:
    case ec::client_id_too_old:
    case ec::out_of_order:
    case ec::stale_keys:
    case ec::no_keys:
      return 409;
    case ec::dissolved:
      return 410;
    case ec::too_large:
      return 413;
    case ec::conflict:
    case ec::bad_file:
      return 422;
    case ec::no_credit:
    case ec::too_fast:
    case ec::too_many_attempts:
    case ec::too_many_connections:
      return 429;
    case ec::unsupported:
      return 501;
    case ec::overloaded:
    case ec::retry:
    case ec::storage_full:
    case ec::storage_failed:
    case ec::stopping:
    case ec::idle:
    case ec::unresponsive:
    case ec::kicked:
      return 503;
    case ec::internal:
    case ec::file_damaged:
    case ec::ec_count:
      break;
  }
  return 500;
}

} // namespace parley::core
