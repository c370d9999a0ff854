#pragma once

#include "actors/core/keeper/settings/dispatcher_requests.hpp"
#include "actors/core/keeper/settings/id_secret.hpp"
#include "actors/core/keeper/settings/settings_commands.hpp"
#include "actors/core/keeper/shard/audit_trail.hpp"
#include "actors/core/keeper/shard/erase_commands.hpp"
#include "actors/core/keeper/shard/held_copies.hpp"
#include "actors/core/keeper/shard/listing.hpp"
#include "actors/core/keeper/shard/notice_requests.hpp"
#include "actors/core/keeper/tokens/token_owners.hpp"
#include "actors/core/writer/writer_jobs.hpp"

namespace parley::core {

/// The rows that belong to a whole shard: its copy of the cluster's settings, the id secret, the
/// owners of push tokens, notices, the sums of usage, the audit trail, and its indexes.
class shard_keeper {
public:
  shard_keeper(writer_state& state, writer_io& io, writer_jobs& jobs)
      : state_(state), jobs_(jobs), copies_(state, io), settings_(state, io),
        dispatcher_(state, io, settings_, copies_), id_secret_(state, io), tokens_(state, io),
        listing_(state, io), notices_(io, copies_), erasures_(state, io), audit_(state, io) {}

  void keep_notices(bool yes) noexcept {
    notices_.keep(yes);
  }

  /// Takes the row of the settings.
  void load(const std::vector<row>& found) {
    settings_.load(found);
  }

  // These return false if no part knows the request or the command.
  bool decide(const waiting_request& x);
  bool execute(const command& x);

  void take(const inbox_event& x);

  /// It must stay awake until then.
  std::chrono::microseconds needed_until() const noexcept {
    return copies_.needed_until();
  }

private:
  void begin_job(const job_news& x);

  template <class F>
  bool ask_all(F f) {
    return f(settings_, dispatcher_, id_secret_, listing_, notices_, erasures_, audit_);
  }

  writer_state& state_;
  writer_jobs& jobs_;
  held_copies copies_;
  settings_commands settings_;
  dispatcher_requests dispatcher_;
  id_secret id_secret_;
  token_owners tokens_;
  listing listing_;
  notice_requests notices_;
  erase_commands erasures_;
  audit_trail audit_;
};

} // namespace parley::core
