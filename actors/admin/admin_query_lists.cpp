#include "actors/admin/admin_query.hpp"
#include "actors/carry.hpp"
#include "actors/threads/stalls.hpp"
#include "schema/admin/operator_names.hpp"
#include "schema/limits/operators.hpp"

#include <utility>

// Lists of users, rooms, API keys, tenants, stalls and jobs, and the last lines of the logs.

namespace parley {

void admin_query_state::ask(const admin::list_entries& x) {
  if (x.what == admin::list_entries::kind::tenant_traffic)
    return answer(dir_->meters.tenants.describe(now_of(self).steady));
  if (x.what == admin::list_entries::kind::stalls)
    return answer(stalls().describe());
  if (x.what == admin::list_entries::kind::jobs)
    return answer(dir_->meters.jobs.describe(now_of(self).wall));
  if (x.what > admin::list_entries::kind::tenants)
    return refuse(ec::unsupported);
  if (auto wrong = admin::why_no_tenant(x.tenant); !x.tenant.empty() && !wrong.empty())
    return refuse(ec::malformed, wrong);
  listed_.emplace(x);
  wait(limits::node_within);
  list_on();
}

void admin_query_state::list_on() {
  auto next = listed_->next_queries();
  if (next.empty())
    return answer(listed_->page());
  load rows{.group = map_group, .queries = std::move(next), .latest = true};
  auto reader = dir_->reader_of(rows, {});
  detail::send_home(self, reader, std::move(rows));
}

void admin_query_state::add(const rows& x) {
  if (cases_)
    return show_cases(x);
  if (names_)
    return add_actor_names(x);
  if (x.code != ec::none || x.results.empty())
    return x.code == ec::retry
             ? refuse(x.code,
                      "a shard that this list needs does not answer; check `cluster status`")
             : refuse(x.code == ec::none ? ec::internal : x.code);
  if (audit_page_) {
    audit_page_->add(x.results);
    return read_audit_page();
  }
  listed_->add(x.results);
  list_on();
}

void admin_query_state::ask(const admin::ask_log& x) {
  facts lines;
  for (auto& line : endpoint_->last_lines(x.audit))
    if (line.find(x.containing) != std::string::npos)
      lines.emplace_back("line", std::move(line));
  fact::list all{lines.size()};
  answer(facts{{"lines", all, std::move(lines)}});
}

} // namespace parley
