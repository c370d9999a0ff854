#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/audit_filter.hpp"
#include "schema/fact.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"
#include "schema/rows/audit_rows.hpp"

#include <string>
#include <vector>

namespace parley::core {

/// Reads one page of the audit trail. It merges the records of all shards by their times, and then
/// looks up the names of their users.
class audit_page {
public:
  /// Returns what is wrong with the page or the times of a filter.
  static complaint check(const audit_filter& x) {
    if (!x.page.empty() && x.page.size() != audit_rows::id_bytes)
      return {ec::malformed, "'page' must be the 'next' of an answer, or the 'id' of a record"};
    if (x.until != 0 && x.until < x.since)
      return {ec::malformed, "'until' must not be before 'since'"};
    return ec::none;
  }

  /// Takes a checked filter.
  explicit audit_page(audit_filter x);

  /// Takes the results of `queries`.
  void add(const std::vector<std::vector<row>>& found);

  /// For a backend. The result points into the page.
  wire::audit_page shown() const;

  /// For an operator.
  facts describe() const;

  std::vector<query> queries; ///< To read next. It is empty when the page is complete.

private:
  struct entry {
    std::string id;
    record::audit what;
    std::string app_id{};
  };

  void add_records(const std::vector<std::vector<row>>& found);
  void add_names(const std::vector<std::vector<row>>& found);

  audit_filter filter_;
  std::vector<entry> entries_;
  std::string next_;
};

} // namespace parley::core
