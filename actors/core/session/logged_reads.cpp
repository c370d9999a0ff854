#include "actors/core/session/logged_reads.hpp"

#include "actors/core/access/access_table.hpp"
#include "actors/core/session/request_route.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"

namespace parley::core {

std::optional<read_line> read_in(const origin& who, const wire::client_body& x) {
  auto reads_all = who.is_backend_with(scope::read);
  switch (access::rule_for(x).logged) {
    case access::logs_user:
      if (who.key.empty() && std::holds_alternative<wire::import_account>(x))
        break; // The service token imports accounts in bulk, faster than the log is written.
      return read_line{who.is_service() ? who.name : who.actor,
                       who.key,
                       {},
                       normalize_name(named_user(x)).value_or("")};
    case access::logs_feed:
      return read_line{who.name, who.key, {}, {}, std::get<wire::pull>(x).feed};
    case access::logs_case:
      return read_line{who.name, who.key, std::get<wire::get_case>(x).conversation};
    case access::logs_sharing:
      if (std::get<wire::change_room>(x).history != wire::history_access::all)
        break;
      [[fallthrough]];
    case access::logs_messages:
      if (reads_all)
        return read_line{who.name, who.key, *wire::conversation_of(x)};
      break;
    case access::unlogged:
      break;
  }
  return std::nullopt;
}

bool logged_reads::log(const read_line& x, time now) {
  auto is_old = [now](time at) { return now - at >= limits::read_logged_every; };
  std::lock_guard guard{mutex_};
  if (is_old(swept_at_)) {
    std::erase_if(logged_at_, [&is_old](const auto& y) { return is_old(y.second); });
    swept_at_ = now;
  }
  if (auto known = logged_at_.find(x); known != logged_at_.end() && !is_old(known->second))
    return true;
  if (!write(x))
    return false;
  if (logged_at_.size() >= limits::read_lines_known)
    logged_at_.clear();
  logged_at_.insert_or_assign(x, now);
  return true;
}

} // namespace parley::core
