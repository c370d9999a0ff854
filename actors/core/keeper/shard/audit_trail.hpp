#pragma once

#include "actors/core/jobs/job.hpp"
#include "actors/core/timeline/audit_page.hpp"
#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// Reads the audit trail of all shards for a backend, and stores the records of operators' commands
/// that change no rows.
class audit_trail {
public:
  audit_trail(writer_state& state, writer_io& io) : state_(state), io_(io) {}

  void decide(const waiting_request& x, const wire::list_audit_records& body);
  void execute(const command& order, const store_audit_record& x);

private:
  void read(const waiting_request& x, audit_page page);

  writer_state& state_;
  writer_io& io_;
};

/// Deletes a shard's audit records that are older than `before`.
job expire_audit_records(shard_id shard, time_us before);

} // namespace parley::core
