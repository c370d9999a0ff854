#include "actors/core/session/logged_reads.hpp"

#include "schema/identity.hpp"
#include "schema/limits.hpp"

namespace parley::core {

namespace {

/// Returns the conversation whose messages the request reads, or opens to others.
conversation_id conversation_read_by(const wire::client_body& x) {
  if (auto history = std::get_if<wire::read_history>(&x))
    return history->conversation;
  if (auto versions = std::get_if<wire::read_versions>(&x))
    return versions->conversation;
  if (auto search = std::get_if<wire::search>(&x))
    return search->conversation;
  if (auto file = std::get_if<wire::get_file>(&x))
    return file->conversation;
  auto change = std::get_if<wire::change_room>(&x);
  auto opens_past = change != nullptr && change->history == wire::history_access::all;
  return opens_past ? change->room : conversation_id{};
}

} // namespace

std::optional<read_line> read_in(const origin& who, const wire::client_body& x) {
  if (auto act = std::get_if<wire::act_for>(&x))
    return read_line{who.name, who.key, {}, normalize_name(act->name).value_or("")};
  auto conversation = conversation_read_by(x);
  if (!conversation || !who.is_backend_with(scope::read))
    return std::nullopt;
  return read_line{who.name, who.key, conversation};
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
  logged_at_.insert_or_assign(x, now);
  return true;
}

} // namespace parley::core
