#pragma once

#include "persistence/store.hpp"
#include "tests/simulation/request_script.hpp"

#include <list>
#include <string>
#include <vector>

namespace parley::simulation {

/// A tenant's backend deletes a ticket while its customer writes, and a direct chat. Whatever
/// breaks:
///
/// - No row has their titles or texts, and no list has them.
/// - The ticket's key stays taken, and the chat continues its seqs.
/// - The tenant's usage equals what the clients have counted.
class help_desk {
public:
  /// Needs the vendor of schools::accounts().
  explicit help_desk(server& node);

  void look_after();

  bool is_done() const noexcept {
    return script_.is_done() && !is_writing_;
  }

  /// Call it when all is done and the outboxes are empty.
  std::string traces_in(const store& disk) const;

  /// After that: checks what is left, and the usage.
  void look_back();

  std::string broken_promises() const {
    return script_.failures();
  }

private:
  void add_users();
  void add_room(const char* key, const char* title, conversation_id& out);
  void add_messages(const conversation_id& to, const char* text);
  void add_deletion(const conversation_id& which);
  void keep_writing();
  void check_usage(const wire::usage& x);

  server& node_;
  patient_client vendor_;
  patient_client backend_;
  std::vector<std::string> names_;
  std::list<patient_client> users_; ///< The agent and the customer.
  request_script script_;
  request_script::sender by_backend_ = [this]() -> patient_client& { return backend_; };
  request_script::sender by_agent_ = [this]() -> patient_client& { return users_.front(); };
  conversation_id deleted_room_{};
  conversation_id kept_room_{};
  conversation_id chat_{};
  seq_t last_in_chat_ = 0;
  uint64_t counter_ = 0;
  uint64_t acknowledged_ = 0;
  bool is_writing_ = false;
};

} // namespace parley::simulation
