#include "actors/core/keeper/shard/index_job.hpp"

#include "actors/core/jobs/steps.hpp"
#include "schema/rows/catalog.hpp"

namespace parley::core {

namespace {

void put_catalog_entries(job_host& host, const std::vector<row>& page) {
  for (auto& x : page)
    for (auto& entry : catalog::entries_of(x.key.bytes(), x.value.bytes()))
      host.changes().put(entry, record::encode(record::counter{1}));
}

void put_file_entries(job_host& host, const std::vector<row>& page) {
  for (auto& x : page)
    if (auto kept = record::decode<record::kept_file>(x.value.bytes()))
      host.changes().put(keys::file_index(keys::user_at_end(x.key.bytes()), kept->file.id()),
                         record::encode(record::kept_file{kept->file}));
}

} // namespace

/// Appends of the earlier format that are in flight are committed before the first step's.
job index_shard(shard_id shard, uint16_t format) {
  auto version = catalog::version_in(format);
  auto wait_for_appends = [shard](job_host& host) {
    host.changes().erase(catalog::complete(shard).byte(UINT8_MAX));
  };
  auto mark = [shard, version](job_host& host) {
    host.changes().put(catalog::complete(shard), record::encode(record::counter{version}));
  };
  auto files = format >= record::format_with_jobs ? keys::kept_files(shard) : key_range{};
  return {
    .kind = record::job_kind::index_shard,
    .of = "shard " + std::to_string(shard.value),
    .steps = {
      once("wait for earlier writes", wait_for_appends),
      for_each_page("index accounts", keys::accounts(shard, {}), put_catalog_entries),
      for_each_page("index conversations", keys::conversations(shard, {}), put_catalog_entries),
      for_each_page("index files", files, put_file_entries),
      once("mark the indexes as complete", mark),
    }};
}

} // namespace parley::core
