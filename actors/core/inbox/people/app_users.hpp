#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/logins/known_devices.hpp"

namespace parley::core {

/// The refusal of a backend's token or a JWT for a self-registered account.
inline complaint is_not_of_app() {
  return {ec::name_taken,
          "somebody has registered this name with a password; the app can take the account over "
          "with PUT /v1/users/@NAME and {\"adopt\": true}"};
}

/// Makes the account of a person for whom the app vouches, with the app's defaults. A confined user
/// gets no directory.
void create_app_user(inbox_state& state, inbox_io& io, const std::string& name,
                     std::string_view tenant, bool confined = false);

/// Creates a person's account without a password for a service, unless there is one. Returns why it
/// cannot.
complaint create_for_service(inbox_state& state, inbox_io& io, const origin& from,
                             std::string_view name, std::string_view app_id, bool confined = false);

/// Lets backends create, change, lock and deactivate the account, and gives them short tokens for
/// it.
class app_users {
public:
  app_users(inbox_state& state, inbox_io& io, known_devices& devices,
            known_devices::disconnect disconnect)
      : state_(state), io_(io), devices_(devices), disconnect_(std::move(disconnect)) {
    // nop
  }

  void decide(const waiting_request& x, const wire::put_user& body);
  void decide(const waiting_request& x, const wire::issue_token& body);
  void decide(const waiting_request& x, const wire::deactivate_user& body);
  void decide(const waiting_request& x, const wire::reactivate_user& body);

private:
  void answer(const waiting_request& x, const record::account& then, bool existed);
  bool has_profile(std::string_view name) const;
  void put(const waiting_request& x, const wire::put_user& body);
  /// Whether a service asks about the open account of a person, which is created if need be.
  /// Refuses the request if not.
  bool has_person(const waiting_request& x, std::string_view name, std::string_view app_id,
                  bool confined = false);
  effect adopt();
  void lock(bool yes);
  void import_lock(time_us until);

  inbox_state& state_;
  inbox_io& io_;
  known_devices& devices_;
  known_devices::disconnect disconnect_;
};

/// Tells the devices that are online, and their sessions, if the user's rights have changed.
void tell_of_rights(inbox_state& state);

} // namespace parley::core
