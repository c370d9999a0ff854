#include "actors/core/session/logged_reads.hpp"

#include "actors/core/session/request_route.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"

namespace parley::core {

namespace {

/// Whether the request reads the messages of its conversation, or opens them to others.
bool reads_conversation(const wire::client_body& x) {
  if (auto change = std::get_if<wire::change_room>(&x))
    return change->history == wire::history_access::all;
  return wire::is_any<wire::read_history, wire::read_versions, wire::search, wire::get_file,
                      wire::export_page, wire::list_reactions, wire::list_files>(x);
}

} // namespace

std::optional<read_line> read_in(const origin& who, const wire::client_body& x) {
  if (wire::is_any<wire::act_for, wire::issue_token>(x))
    return read_line{who.name, who.key, {}, normalize_name(named_user(x)).value_or("")};
  if (auto asked = std::get_if<wire::get_case>(&x))
    return read_line{who.name, who.key, asked->conversation};
  if (!who.is_backend_with(scope::read))
    return std::nullopt;
  if (auto pull = std::get_if<wire::pull>(&x))
    return read_line{who.name, who.key, {}, {}, pull->feed};
  if (reads_conversation(x))
    return read_line{who.name, who.key, *wire::conversation_of(x)};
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
