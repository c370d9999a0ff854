#pragma once

#include "actors/core/mail/mail.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// Finds what stands between some erasures and their purge. These rows are not ordered by whom they
/// are about, so one search reads those of all shards, a page at a time, for many subjects at once.
///
/// - Orders that are still to erase a subject's data. Its purge must wait for them.
/// - What an erasure leaves on purpose: cases with their evidence, and events that wait for a
///   webhook or feed.
class purge_search {
public:
  struct findings {
    conversation_id busy{}; ///< The owner of an outbox row that the subject waits for, if any.
    uint8_t retained = 0;   ///< As in record::erasure.
    std::vector<std::string> holders{};
  };

  purge_search();

  /// Call it before the first read.
  void look_for(const erasure_job& x);

  /// Returns the next read, which is empty at the end.
  std::vector<query> queries() const;

  void take(const std::vector<std::vector<row>>& results);

  const findings& of(user_id subject) const {
    return found_.at(subject).what;
  }

private:
  struct source {
    key_range rest;
    void (purge_search::*search)(const row&);
  };

  struct subject {
    record::job_order::verb reply;
    findings what{};
  };

  void search_order(const row& x);
  void search_case(const row& x);
  void search_evidence(const row& x);
  void search_event(const row& x);
  void note(std::string_view name, uint8_t place, const key& holder);
  void note(user_id id, uint8_t place, const key& holder);

  std::vector<source> sources_;
  size_t unfinished_ = 0; ///< How many of the first sources are being read.
  std::map<user_id, subject> found_;
  std::map<user_id, user_id> event_sources_; ///< The conversation that has each.
};

} // namespace parley::core
