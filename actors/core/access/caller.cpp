#include "actors/core/access/caller.hpp"

#include "actors/core/access/forbidden.hpp"

namespace parley::core {

namespace {

caller_kind kind_of_caller(credential::type proof, record::role account) {
  auto is_service = account == record::role::service;
  switch (proof) {
    case credential::type::token:
    case credential::type::stored:
      return is_service ? caller_kind::service_token : caller_kind::user;
    case credential::type::api_key:
      return is_service ? caller_kind::api_key : caller_kind::anonymous;
    case credential::type::file_ticket:
      return caller_kind::file_ticket;
    case credential::type::delegation:
      return caller_kind::acting_backend;
    case credential::type::viewer_token:
      return is_service ? caller_kind::viewer : caller_kind::anonymous;
    case credential::type::none:
      break;
  }
  return caller_kind::anonymous;
}

bool is_unbound_service(const account_status& x) {
  return x.role == record::role::service && x.tenant.empty();
}

} // namespace

complaint why_locked_out(const account_status& account, std::string_view tenant) {
  if (account.open && !tenant.empty() && tenant != account.tenant && !is_unbound_service(account))
    return forbidden("these credentials do not belong to the tenant that the request names",
                     "name no tenant, or use an API key that is not bound to one");
  if (account.deactivated)
    return {ec::locked, "the account is deactivated"};
  return account.locked ? ec::locked : account.tenant_closed;
}

admission make_caller(const credential& proof, const account_status& account,
                      std::string_view tenant) {
  auto kind = kind_of_caller(proof.what, account.role);
  auto acts = kind == caller_kind::acting_backend;
  auto is_service = account.role == record::role::service;
  if (!account.open)
    return {ec::revoked};
  if (acts && is_service) // That would add rights which the key does not have.
    return {forbidden("a backend cannot act for a service", "use an API key of that service")};
  if (auto wrong = why_locked_out(account, tenant); wrong != ec::none)
    return {std::move(wrong)};
  if (kind == caller_kind::anonymous)
    return {ec::revoked};
  return {ec::none,
          {.user = account.user,
           .device = proof.device,
           .role = account.role,
           .name = std::string{account.name},
           .scopes = proof.scopes,
           .actor = proof.actor,
           .file = proof.file,
           .key = proof.key,
           .confined = !acts && account.confined, // The user's restrictions do not bind a backend.
           .lasts = proof.lasts,
           .tenant = std::string{is_unbound_service(account) ? tenant : account.tenant},
           .bound = acts ? proof.actor_is_bound : is_service && !account.tenant.empty(),
           .denied = acts ? right_set{} : account.denied,
           .token = proof.fingerprint,
           .kind = kind,
           .moderator = account.moderator,
           .viewed_rooms = proof.viewed_rooms,
           .grant = proof.grant}};
}

credential delegation_of(const origin& backend) {
  auto may_do_all =
    backend.kind == caller_kind::service_token || (backend.scopes & scope::act) != 0;
  if (!backend.is_trusted() || (!may_do_all && (backend.scopes & scope::rooms) == 0))
    return {};
  return {.what = credential::type::delegation,
          .device = backend.device,
          .fingerprint = backend.token,
          .key = backend.key,
          .scopes = may_do_all ? scope::act : scope::rooms,
          .actor = backend.is_service() ? backend.name : backend.actor,
          .actor_is_bound = backend.bound};
}

} // namespace parley::core
