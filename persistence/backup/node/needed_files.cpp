#include "persistence/backup/node/needed_files.hpp"

#include "schema/limits/files.hpp"
#include "schema/record.hpp"

#include <string>

namespace parley {

needed_files::needed_files(shard_id shard)
    : shard_(shard), rest_{keys::kept_files(shard, 0).from, keys::kept_files(shard, UINT8_MAX).to} {
  // nop
}

needed_files::needed_files(shard_id shard, file_id file)
    : shard_(shard), rest_(keys::keepers(shard, file)) {
  // nop
}

status needed_files::read_page(const row_view& rows, std::vector<file_ref>& out) {
  out.clear();
  std::vector<record::kept_file> page;
  std::optional<key> next;
  auto scanned = rows.scan(rest_, [&page, &next](std::string_view at, std::string_view value) {
    if (page.size() == limits::file_census_rows)
      next = key::from(at);
    else if (auto kept = record::decode<record::kept_file>(value))
      page.push_back(*kept);
    return !next;
  });
  if (!scanned.ok())
    return scanned;
  for (auto& kept : page) {
    std::optional<std::string> ban;
    if (kept.names == 0)
      if (auto read = read_row(rows, keys::banned_file(shard_, kept.file.id()), ban); !read.ok())
        return read;
    if (!ban && last_ != kept.file)
      last_ = out.emplace_back(kept.file);
  }
  ended_ = !next;
  rest_.from = next.value_or(rest_.to);
  return {};
}

} // namespace parley
