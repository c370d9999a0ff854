#pragma once

#include "actors/core/inbox/logins/known_devices.hpp"
#include "actors/core/inbox/people/user_contacts.hpp"
#include "actors/core/inbox/push/pushes.hpp"
#include "actors/core/writer/writer_jobs.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>

namespace parley::core {

/// The end of an account. At once nobody can log in any more; then the user leaves all rooms and
/// contacts, limits::left_at_once at a time. An outbox row makes sure of that: the relay wakes the
/// inbox again and again until nothing is left. At last it orders a wipe in all conversations. The
/// name stays taken.
///
///   open --close_account--> closed, name known --nothing left--> closed, no name
///
/// A conversation may have got the name meanwhile, and its news comes too late for these orders. It
/// is answered by an order of its own.
class account_closing {
public:
  account_closing(inbox_state& state, inbox_io& io, writer_jobs& jobs, known_devices& devices,
                  user_contacts& contacts, pushes& push, known_devices::disconnect disconnect);

  void decide(const waiting_request& x, const wire::close_account& body);
  void execute(const command& order, const close_for_good& x);

  /// Closes the open account. `write` must commit the rows, and then disconnect the devices.
  void close(const std::function<void(effect)>& write);

  /// The relay asks whether anything is left.
  void on(const closing_due& x);

  /// A room or a contact has changed. If the user was leaving it, the next one gets its turn.
  void go_on(conversation_id changed);

  /// Whether the news is too late for the deletion; then it has been dealt with.
  bool turns_away(const membership_change& x);
  bool turns_away(const invitation_news& x);
  bool turns_away(const contact_news& x);

private:
  struct contact_end {
    std::string name;
    wire::contact_change what;
  };

  /// Rooms and contacts that the user still has to leave, by their conversations.
  struct departure {
    std::map<conversation_id, std::optional<contact_end>> to_ask{}; ///< Without a contact: a room.
    std::set<conversation_id> asked{};
  };

  job make_job();
  progress leave(step_input in);
  void leave_more();
  void ask(conversation_id room, const wire::client_body& what) const;
  bool has_ordered_wipes() const noexcept;
  record::outbox farewell_to(std::span<const user_id> users) const;
  void wipe_late(const outbox_confirmed& news, std::vector<record::outbox> rows = {});
  std::vector<record::outbox> farewells() const;
  void erase_the_rest(job_host& host);

  inbox_state& state_;
  inbox_io& io_;
  writer_jobs& jobs_;
  known_devices& devices_;
  user_contacts& contacts_;
  pushes& pushes_;
  known_devices::disconnect disconnect_;
  std::unique_ptr<departure> departure_;
  bool is_wiping_ = false; ///< Before format 14, the account does not say so.
};

} // namespace parley::core
