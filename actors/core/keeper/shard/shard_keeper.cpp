#include "actors/core/keeper/shard/shard_keeper.hpp"

#include "actors/core/base/handlers.hpp"
#include "actors/core/keeper/shard/index_job.hpp"
#include "actors/core/keeper/shard/usage_jobs.hpp"

namespace parley::core {

bool shard_keeper::decide(const waiting_request& x) {
  return x.what.body.visit([this, &x](auto& body) {
    return ask_all([&](auto&... parts) { return (decided_by(parts, x, body) || ...); });
  });
}

bool shard_keeper::execute(const command& x) {
  return x.what->visit([this, &x](auto& what) {
    return ask_all([&](auto&... parts) { return (executed_by(parts, x, what) || ...); });
  });
}

void shard_keeper::take(const inbox_event& x) {
  if (auto order = std::get_if<wipe_order>(&x))
    copies_.take(*order);
  else if (auto written = std::get_if<dispatcher_rows>(&x))
    dispatcher_.on(*written);
  else if (auto claim = std::get_if<token_news>(&x))
    tokens_.take(*claim);
  else if (auto news = std::get_if<job_news>(&x))
    begin_job(*news);
}

void shard_keeper::begin_job(const job_news& x) {
  using enum record::job_order::verb;
  auto shard = shard_of(state_.id);
  if (x.what.what == end_issuer)
    settings_.take(x);
  else if (x.what.what == fold_usage)
    jobs_.runner.start(sum_usage(shard, state_.now.trusted()));
  else if (x.what.what == end_usage)
    jobs_.runner.start(delete_usage(shard, x.what.tenant), x.confirms);
  else if (x.what.what == expire_audit)
    jobs_.runner.start(expire_audit_records(shard, static_cast<time_us>(x.what.number)));
  else if (x.what.what == build_catalog && state_.format >= record::format_with_catalog)
    jobs_.runner.start(index_shard(shard, state_.format));
}

} // namespace parley::core
