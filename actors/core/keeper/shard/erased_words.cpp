#include "actors/core/keeper/shard/erased_words.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// Whether that has changed it.
bool erase_if(bool yes, std::string& text) {
  return yes && std::exchange(text, deleted_name) != deleted_name;
}

std::string_view text_in(const stored_event& x, std::string_view name) {
  auto at = std::ranges::find(x.what, name, &fact::name);
  auto found = at != x.what.end() ? std::get_if<std::string>(&at->value) : nullptr;
  return found != nullptr ? std::string_view{*found} : std::string_view{};
}

/// A backend cannot delete its own data of a user or a device without the name.
bool tells_of_end(event_type x) {
  return x == event_type::user_deleted || x == event_type::device_revoked;
}

} // namespace

void erased_words::keep(const wipe_order& x, time until) {
  if (x.what->forget) {
    auto user = x.what->users.front();
    users_[user] = until;
    if (x.what->until != 0 && x.what->until != wire::for_ever)
      deleted_at_[user] = x.what->until;
    else
      deleted_at_.erase(user);
  }
  if (x.what->titles)
    titles_[x.confirms.conversation] = until;
  if (x.what->titles && x.what->all_words)
    senders_[x.confirms.conversation] = until;
}

void erased_words::forget_expired(time now) {
  auto has_expired = [now](const auto& x) { return x.second <= now; };
  std::erase_if(users_, has_expired);
  std::erase_if(deleted_at_, [this](const auto& x) { return !users_.contains(x.first); });
  std::erase_if(titles_, has_expired);
  std::erase_if(senders_, has_expired);
}

bool erased_words::has_name(std::string_view x) const {
  return users_.contains(user_of(x));
}

/// The title of a direct chat is a name.
std::optional<frame> erased_words::of_notice(const row& x) const {
  auto notice = record::decode<record::notification>(x.value.bytes());
  if (!notice)
    return std::nullopt;
  if (users_.contains(notice->user))
    return frame{};
  auto in = notice->conversation;
  auto is_direct = notice->kind == wire::conversation_kind::direct;
  auto changed =
    erase_if(is_direct ? has_name(notice->title) : titles_.contains(in), notice->title);
  changed |= erase_if(has_name(notice->sender) || senders_.contains(in), notice->sender);
  return changed ? std::optional{record::encode(*notice)} : std::nullopt;
}

std::optional<frame> erased_words::of_event(const row& x) const {
  auto event = decode_stored_event(x.value.bytes());
  if (!event || event->what.empty())
    return std::nullopt;
  auto source = same_bits<user_id>(keys::event_of(x.key.bytes()).source);
  auto deleted = deleted_at_.find(source);
  if (deleted != deleted_at_.end() && event->time <= deleted->second)
    return frame{};
  auto is_own = deleted == deleted_at_.end() && users_.contains(source);
  auto in = parse_hex<conversation_id>(text_in(*event, "conversation")).value_or(conversation_id{});
  auto is_erased = [&](std::string_view name, const std::string& text) {
    if (name == "user")
      return is_own && !tells_of_end(event->type);
    if (name == "label")
      return is_own && !text.empty();
    if (name == "title")
      return text_in(*event, "kind") == "direct" ? has_name(text) : titles_.contains(in);
    if (name == "sender")
      return has_name(text) || senders_.contains(in);
    return (name == "contact" || name == "other") && has_name(text);
  };
  auto changed = false;
  for (auto& each : event->what)
    if (auto text = std::get_if<std::string>(&each.value))
      changed |= erase_if(is_erased(each.name, *text), *text);
  return changed ? std::optional{encode(*event)} : std::nullopt;
}

} // namespace parley::core
