#include "actors/core/webhooks/event_data.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/facts.hpp"
#include "schema/json/json.hpp"
#include "schema/json/text.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace parley::core {

namespace {

using some_type = std::optional<event_type>;

/// What only the admins of a room learn, and so stands in its log alone.
some_type private_type_of(wire::event_kind x) {
  using enum wire::event_kind;
  switch (x) {
    case asked:
      return event_type::member_asked;
    case refused:
      return event_type::member_refused;
    case invited:
      return event_type::member_invited;
    case banned:
      return event_type::member_banned;
    case unbanned:
      return event_type::member_unbanned;
    case muted:
      return event_type::member_muted;
    default:
      return std::nullopt;
  }
}

struct type_of {
  some_type operator()(const wire::content&) const {
    return event_type::message_created;
  }

  some_type operator()(const wire::tombstone&) const {
    return event_type::message_recalled;
  }

  some_type operator()(const wire::revision& x) const {
    using enum wire::revision_kind;
    if (x.kind == edit)
      return event_type::message_edited;
    if (x.kind == recall && x.message == 0)
      return event_type::message_recalled;
    return x.kind == react ? event_type::reaction_added : event_type::reaction_removed;
  }

  some_type operator()(const wire::event& x) const {
    using enum wire::event_kind;
    switch (x.kind) {
      case created:
        return event_type::room_created;
      case dissolved:
        return event_type::room_dissolved;
      case added:
        return event_type::member_added;
      case joined:
        return event_type::member_joined;
      case left:
        return event_type::member_left;
      case removed:
        return event_type::member_removed;
      case appointed:
        return event_type::member_role;
      default: // The timelines of format 9 have the private ones too.
        return private_type_of(x.kind).value_or(event_type::room_changed);
    }
  }

  template <class T>
  some_type operator()(const T&) const {
    return std::nullopt;
  }
};

some_type type_in_log(const wire::message& x) {
  auto event = std::get_if<wire::event>(&x.body);
  return event != nullptr ? private_type_of(event->kind) : std::nullopt;
}

bool passes(const webhook& hook, event_type type, const wire::message& x) {
  auto change = std::get_if<wire::revision>(&x.body);
  auto what =
    type == event_type::message_edited ? &change->content : std::get_if<wire::content>(&x.body);
  return hook.wants(type) && (!hook.own_device || x.device != hook.own_device)
         && (what == nullptr || hook.covers(*what));
}

bool is_sealed(const wire::message& x) {
  auto change = std::get_if<wire::revision>(&x.body);
  auto what = change != nullptr ? &change->content : std::get_if<wire::content>(&x.body);
  return what != nullptr && what->as_sealed() != nullptr;
}

void append_members(std::string& out, nlohmann::json x, bool content) {
  if (!content)
    for (auto name :
         {"text", "body", "file", "attachments", "location", "reaction", "data", "title", "label"})
      x.erase(name);
  auto text = x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  out.append(text, 1, text.size() - 2);
}

/// A service is no party of its direct chats, and who writes to themselves is the only one.
void append_context(std::string& out, const conversation_events& in, const wire::message& x) {
  out += in.parties.empty() ? R"(,"conversation_kind":"room")" : R"(,"conversation_kind":"direct")";
  auto other = std::ranges::find_if(in.parties, [&x](auto& y) { return y.name != x.sender_name; });
  if (other == in.parties.end())
    return;
  wire::append_string(out += R"(,"to":)", other->name);
  if (!other->sees)
    out += R"(,"held":true)";
}

void append_people(std::string& out, const webhook& hook, const event_context& context,
                   const std::vector<std::string_view>& names) {
  auto list = nlohmann::json::array();
  std::set<user_id> known;
  for (auto name : names) {
    auto at = context.people.find(user_of(name));
    if (at == context.people.end() || at->second.closed != 0 || !known.insert(at->first).second)
      continue;
    auto profile = profile_of(at->first, at->second, true);
    if (!hook.content)
      profile.shown = {};
    list.push_back(wire::to_json(profile));
  }
  append_members(out += ',', {{"people", std::move(list)}}, true);
}

/// Adds what the webhook wants `with` its events.
void append_extras(std::string& out, const webhook& hook, const event_context& context,
                   const conversation_events& in, const wire::message& x) {
  if (hook.has_extra(wire::with_people)) {
    auto names = names_in(x);
    for (auto& party : in.parties)
      names.emplace_back(party.name);
    append_people(out, hook, context, names);
  }
  auto at = context.rooms.find(x.conversation);
  if (at == context.rooms.end())
    return;
  nlohmann::json room{{"tags", at->second.tags}};
  if (!at->second.key.empty())
    room["key"] = at->second.key;
  if (hook.content && !at->second.data.empty())
    room["data"] = nlohmann::json::parse(at->second.data, nullptr, false);
  append_members(out += ',', {{"room", std::move(room)}}, true);
}

} // namespace

std::vector<std::string_view> names_in(const wire::message& x) {
  std::vector<std::string_view> result{x.sender_name};
  if (auto event = std::get_if<wire::event>(&x.body))
    result.insert(result.end(), event->members.begin(), event->members.end());
  return result;
}

std::vector<std::string_view> names_in(const stored_event& x) {
  std::vector<std::string_view> result;
  for (auto& each : x.what)
    if (auto text = std::get_if<std::string>(&each.value);
        text != nullptr && (each.name == "user" || each.name == "contact" || each.name == "other"))
      result.emplace_back(*text);
  return result;
}

bool add_record(const webhook& hook, const event_context& context, const conversation_events& in,
                const wire::message& x, bool of_log, event_batch& out) {
  auto type = of_log ? type_in_log(x) : std::visit(type_of{}, x.body);
  if (!type || !passes(hook, *type, x))
    return true;
  auto data = [&](std::string& text) {
    auto is_gone = std::holds_alternative<wire::tombstone>(x.body);
    if (hook.content && !of_log && !is_gone && !is_sealed(x)) {
      wire::append_members(text, x);
    } else {
      auto all = wire::to_json(x);
      if (is_sealed(x))
        all["sealed"] = true;
      if (is_gone)
        all["target"] = x.seq; // As the recall itself has it.
      if (of_log)
        for (auto name : {"seq", "ordinal"})
          all.erase(name);
      append_members(text, std::move(all), hook.content);
    }
    append_context(text, in, x);
    append_extras(text, hook, context, in, x);
  };
  auto number = of_log ? x.seq | event_of_log : x.seq;
  return out.add({same_bits<event_source>(x.conversation), number, *type, x.time}, data);
}

bool add_loss(event_source of, const webhook_place& at, seq_t to, event_batch& out) {
  return out.add(
    {of, at.seq | event_of_loss, event_type::events_lost, at.since}, [&](std::string& text) {
      append_members(text, {{"conversation", in_hex(of)}, {"from", at.seq}, {"to", to}}, true);
    });
}

bool add_of_person(const webhook& hook, const event_context& context, event_source of,
                   const stored_event& x, event_batch& out) {
  if (!hook.wants(x.type))
    return true;
  return out.add({of, static_cast<uint64_t>(x.time) | event_of_person, x.type, x.time},
                 [&](std::string& text) {
                   append_members(text, facts_json(x.what), hook.content);
                   if (hook.has_extra(wire::with_people))
                     append_people(text, hook, context, names_in(x));
                 });
}

} // namespace parley::core
