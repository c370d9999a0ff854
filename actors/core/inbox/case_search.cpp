#include "actors/core/inbox/case_search.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/timeline/shown_cases.hpp"
#include "actors/core/writer/spread_reads.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <deque>

namespace parley::core {

namespace {

/// The conversation and the seq at the end of the key of a case, or of its entry.
constexpr size_t case_name_bytes = sizeof(conversation_id) + sizeof(seq_t);

std::string_view case_name_in(const key& x) {
  return x.bytes().substr(x.bytes().size() - case_name_bytes);
}

keys::place case_named(std::string_view x) {
  return {keys::conversation_at_end(x.substr(0, sizeof(conversation_id))), keys::seq_at_end(x)};
}

} // namespace

/// The cases of a tenant are found by its index, and those of none among all.
void case_search::decide(const waiting_request& x, const wire::find_cases& body) {
  auto last = body.page.empty() ? keys::place{} : case_named(body.page);
  auto tenant = tenant_owner(x.from->tenant);
  auto is_indexed = !x.from->tenant.empty();
  auto prefix =
    is_indexed ? keys::entries_prefix(tenant, keys::entry_kind::report) : keys::cases_prefix();
  auto after = is_indexed ? keys::case_entry(tenant, last.conversation, last.seq)
                          : keys::report_case(last.conversation, last.seq);
  read_spread(io_, x, prefix, after, std::min(rows_of_page(body.limit), limits::cases_per_page),
              [this, x, decided = body.decided](const spread_page& found) {
                std::vector<query> queries;
                for (auto& row : found.rows) {
                  auto at = case_named(case_name_in(row.key));
                  queries.push_back(query::of_row(keys::report_case(at.conversation, at.seq)));
                }
                std::string next{found.more ? case_name_in(found.rows.back().key) : ""};
                read_anywhere(io_, x, std::move(queries),
                              [this, x, decided, next](const rows& cases) {
                                show_cases(x, cases, decided, next);
                              });
              });
}

void case_search::show_cases(const waiting_request& x, const rows& found, bool decided,
                             std::string_view next) {
  std::deque<record::report_case> read;
  wire::cases_page page{{}, next};
  for (auto& one : found.results)
    for (auto& row : one) {
      auto known = record::decode<record::report_case>(row.value.bytes());
      if (!known || known->tenant != x.from->tenant || known->until <= state_.now.trusted()
          || (!decided && known->decision != record::case_decision::open))
        continue;
      auto at = case_named(case_name_in(row.key));
      known->reports.resize(std::min<size_t>(known->reports.size(), 1));
      page.cases.push_back(
        shown_case(at.conversation, at.seq, read.emplace_back(*std::move(known))));
    }
  io_.answer_from_memory(x, std::move(page));
}

} // namespace parley::core
