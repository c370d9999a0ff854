#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/logins/known_devices.hpp"

#include <string>
#include <string_view>

namespace parley::core {

/// Lets in who sends requests only, over any number of connections: devices, API keys, services in
/// the user's name, and tickets for a file. The inbox does not remember them: they are not online,
/// and get no pushes.
class quiet_logins {
public:
  quiet_logins(inbox_state& state, inbox_io& io, known_devices& devices);

  /// One of the user's devices. `token` is new, or empty.
  void let_in(const waiting_request& x, record::device& known, const credential& proof,
              std::string token);

  /// After a short token, which makes no device here.
  void let_in_briefly(const waiting_request& x, device_id device);

  /// False if it is not the token of an API key.
  bool let_in_by_key(const waiting_request& x, std::string_view token);

  /// Returns false if it is no viewer token of one of the account's keys.
  bool let_in_viewer(const waiting_request& x, std::string_view token);

  void decide(const waiting_request& x, const wire::issue_viewer_token& body);

  void decide(const waiting_request& x, const wire::ticket_login& body);
  void decide(const waiting_request& x, const wire::act_for& body);

  // For operators: the facts have the new key, which nobody is shown again.
  void execute(const command& order, const add_key& x);
  void execute(const command& order, const remove_key& x);
  void execute(uint64_t ticket, const check_key& x);

  /// Closes a connection whose login would not be let in any more. The inbox of the user is asked,
  /// and also that of a service that acts for the user.
  void check_again(const origin& who);

private:
  ec why_outdated(const origin& who, const origin& now) const;
  record::api_key* use_key(std::string_view token);
  void ensure_issuer(record::api_key& key);
  void commit_keys(const command& order, const std::vector<record::api_key>& before, facts shown);
  void answer(const waiting_request& x, const credential& proof, std::string token,
              std::string ticket_key);
  void note_use(time_us& last_used);

  inbox_state& state_;
  inbox_io& io_;
  known_devices& devices_;
};

} // namespace parley::core
