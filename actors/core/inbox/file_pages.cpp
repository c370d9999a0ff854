#include "actors/core/inbox/file_pages.hpp"

#include "actors/core/jobs/steps.hpp"
#include "actors/core/timeline/catalog_page.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/operators.hpp"
#include "schema/rows/row_kinds.hpp"

namespace parley::core {

namespace {

constexpr row_kinds::kind index_rows{"file_index"};

} // namespace

std::vector<query> file_page::queries(user_id user, std::string_view after) {
  auto shard = shard_of(user);
  if (after.empty())
    return {query::of_row(catalog::complete(shard))};
  if (index_rows.has(after))
    return {{rest_of(keys::file_index(user), after), limits::erased_files_per_step}};
  return {{rest_of(keys::kept_files(shard), after), limits::conversations_at_once}};
}

file_page::file_page(user_id user, std::string_view after,
                     const std::vector<std::vector<row>>& found) {
  auto& page = found.at(0);
  if (after.empty()) {
    auto is_indexed = catalog_version(page) >= catalog::version_in(record::format_with_jobs);
    next = is_indexed ? keys::file_index(user, {}) : keys::kept_file(nobody_in(shard_of(user)), {});
    return;
  }
  for (auto& x : page) {
    next = x.key;
    auto is_own = index_rows.has(after) || keys::user_at_end(x.key.bytes()) == user;
    if (auto kept = is_own ? record::decode<record::kept_file>(x.value.bytes()) : std::nullopt)
      files.push_back(kept->file);
    if (files.size() == limits::erased_files_per_step)
      return;
  }
  if (page.size() < queries(user, after).front().max_rows)
    next.reset();
}

} // namespace parley::core
