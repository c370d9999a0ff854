#include "actors/core/webhooks/webhook_check.hpp"

#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

namespace {

std::string check_sizes(const webhook& x) {
  for (auto [size, most, what] :
       {std::tuple{x.url.size(), limits::webhook_url_bytes, "bytes in a URL"},
        {x.events.size(), limits::webhook_patterns, "events"},
        {x.rooms.size(), limits::webhook_rooms, "rooms"},
        {x.users.size(), limits::webhook_users, "users"},
        {x.kinds.size(), limits::webhook_kinds, "kinds"},
        {x.tags.size(), limits::tags_per_room, "tags"},
        {x.with.size(), size_t{2}, "words in 'with'"}})
    if (size > most)
      return "at most " + std::to_string(most) + " " + what;
  return {};
}

std::string check_filters(webhook& x) {
  for (auto& pattern : x.events)
    if (events_named(pattern) == 0)
      return "there is no event " + std::string{cut_to(pattern, limits::name_bytes)};
  for (auto& user : x.users)
    if (auto name = normalize_name(user))
      user = *std::move(name);
    else
      return "each user must be a valid user name";
  for (auto& tag : x.tags)
    if (tag.empty() || tag.size() > limits::tag_bytes || !is_utf8(tag))
      return "a tag is empty or too long";
  for (auto& word : x.with)
    if (word != wire::with_people && word != with_room)
      return "'with' can contain only people and room";
  auto is_kind = [](auto& y) { return !y.empty() && y.size() <= limits::kind_bytes && is_utf8(y); };
  return std::ranges::all_of(x.kinds, is_kind) ? "" : "a kind is empty or too long";
}

bool is_key(std::string_view x) {
  auto slash = x.find('/');
  return slash != std::string_view::npos && normalize_name(x.substr(0, slash)) == x.substr(0, slash)
         && normalize_name(x.substr(slash + 1));
}

} // namespace

std::string check_change(change_webhook& x) {
  auto& values = x.values;
  auto sets = [&x](uint16_t which) { return (x.sets & which) != 0; };
  auto adds = x.what == change_webhook::verb::add;
  if (x.what > change_webhook::verb::replay)
    return "there is no such change";
  if (adds && values.pull && (sets(change_webhook::url) || values.before_send))
    return "a feed cannot have a URL or be a before-send hook";
  if (adds && !values.pull && !sets(change_webhook::url))
    return "a webhook needs a URL, unless it is a feed that workers pull";
  if (adds && values.before_send && !sets(change_webhook::fails_open))
    return "specify whether a before-send hook fails open or closed";
  if (sets(change_webhook::timeout)
      && (values.timeout_ms == 0 || values.timeout_ms > limits::before_send_within_max.count()))
    return "the timeout must be 1 to " + std::to_string(limits::before_send_within_max.count())
           + " ms";
  if (!values.own_key.empty() && !is_key(values.own_key))
    return "the webhook's own key must have the form SERVICE/KEY";
  if (sets(change_webhook::name) && normalize_name(values.name) != values.name)
    return "a name must be 1 to " + std::to_string(limits::name_bytes) + " of a-z 0-9 . _ -";
  if (sets(change_webhook::secret)
      && (values.secret.size() < limits::webhook_secret_bytes_min
          || values.secret.size() > limits::webhook_secret_bytes_max))
    return "a secret must have " + std::to_string(limits::webhook_secret_bytes_min) + " to "
           + std::to_string(limits::webhook_secret_bytes_max) + " bytes";
  auto wrong = check_sizes(values);
  return wrong.empty() ? check_filters(values) : wrong;
}

} // namespace parley::core
