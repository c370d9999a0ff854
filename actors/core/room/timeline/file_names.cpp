#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/jobs/purge.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

std::vector<file_ref> files_in(const wire::message& x) {
  auto content = wire::content_of(x);
  return content != nullptr ? wire::refs_of(*content) : std::vector<file_ref>{};
}

void note_files(const wire::message& x, std::vector<record::named_file>& out) {
  for (auto& file : files_in(x))
    out.push_back({x.seq, file, false});
}

void put_naming(room_state& room, room_log& log, user_id user, const wire::content& x) {
  std::vector<record::named_file> named;
  for (auto& file : wire::refs_of(x))
    named.push_back({room.head + 1, file, true});
  put_namings(room, log, user, room.head + 1, std::move(named));
}

void put_namings(room_state& room, room_log& log, user_id keeper, uint64_t by,
                 std::vector<record::named_file> files) {
  if (files.empty())
    return;
  auto note = [&](user_id subject, const file_ref& file) {
    note_deleted_file(subject, keeper, file, shard_of(room.id), room.now.trusted(), log.rows());
  };
  for (auto& x : files) {
    if (x.named || room.rules.format < record::format_with_jobs)
      continue;
    if (!x.forget) // Otherwise the conversation is deleted with its tenant.
      note(as_confirmer(room.id), x.file);
    if (!room.tenant.empty())
      note(subject_of_tenant(tenant_tag(room.tenant)), x.file);
  }
  log.put_outbox(
    {{room.id, by | keys::outbox_of_files, room.conversation->kind, {}, keeper, std::move(files)},
     {},
     0});
}

} // namespace parley::core
