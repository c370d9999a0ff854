#include "actors/core/webhooks/event_data.hpp"

#include "actors/core/mail/origin.hpp"
#include "schema/id_text.hpp"
#include "schema/json/facts.hpp"
#include "schema/json/json.hpp"
#include "schema/json/text.hpp"

#include <algorithm>
#include <optional>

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

  some_type operator()(const wire::tombstone& x) const {
    if (x.why == wire::tombstone_kind::hidden) // An edit that later ones have replaced.
      return std::nullopt;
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
      case members_changed: // The room's log says how.
        return std::nullopt;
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
  if (event == nullptr)
    return std::nullopt;
  return event->unlisted ? type_of{}(*event) : private_type_of(event->kind);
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
    for (auto name : {"text", "body", "file", "attachments", "location", "reaction", "data",
                      "title", "label", "mention_spans", "summary", "push", "poll", "options"})
      x.erase(name);
  auto text = x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  out.append(text, 1, text.size() - 2);
}

/// A service is no party of its direct chats, and who writes to themselves is the only one.
void append_context(std::string& out, const conversation_events& in, const wire::message& x) {
  out += in.parties.empty() ? R"(,"conversation_kind":"room")" : R"(,"conversation_kind":"direct")";
  if (!in.tenant.empty())
    wire::append_string(out += R"(,"tenant":)", in.tenant);
  auto other = std::ranges::find_if(in.parties, [&x](auto& y) { return y.name != x.sender_name; });
  if (other == in.parties.end())
    return;
  wire::append_string(out += R"(,"to":)", other->name);
  if (!other->sees)
    out += R"(,"held":true)";
}

/// Adds what the webhook wants `with` its events.
void append_extras(std::string& out, const webhook& hook, const event_context& context,
                   const std::vector<std::string_view>& names, conversation_id in) {
  if (auto extras = extras_for(hook, context, names, in); !extras.empty())
    append_members(out += ',', std::move(extras), true);
}

std::vector<std::string_view> names_with_parties(const conversation_events& in,
                                                 const wire::message& x) {
  auto result = names_in(x);
  for (auto& party : in.parties)
    result.emplace_back(party.name);
  return result;
}

} // namespace

bool add_record(const webhook& hook, const event_context& context, const conversation_events& in,
                const wire::message& x, bool of_log, event_batch& out) {
  auto type = of_log ? type_in_log(x) : std::visit(type_of{}, x.body);
  if (!type || x.aside != 0 || !passes(hook, *type, x))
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
      auto event = std::get_if<wire::event>(&x.body);
      if (event != nullptr && event->unlisted) { // It has the place of its nameless event.
        all["seq"] = event->target;
        all.erase("target");
      } else if (of_log) {
        all.erase("seq");
        all.erase("ordinal");
      }
      append_members(text, std::move(all), hook.content);
    }
    append_context(text, in, x);
    if (!hook.with.empty())
      append_extras(text, hook, context, names_with_parties(in, x), x.conversation);
  };
  auto number = of_log ? x.seq | event_of_log : x.seq;
  auto timer = x.device == scheduler_device && *type == event_type::message_created ? x.counter : 0;
  return out.add({same_bits<event_source>(x.conversation), number, *type, x.time, timer}, data);
}

bool add_loss(const webhook& hook, const event_context& context, event_source of,
              const webhook_place& at, seq_t to, std::string_view tenant, event_batch& out) {
  return out.add(
    {of, at.seq | event_of_loss, event_type::events_lost, at.since}, [&](std::string& text) {
      append_members(text, {{"conversation", in_hex(of)}, {"from", at.seq}, {"to", to}}, true);
      if (!tenant.empty())
        wire::append_string(text += R"(,"tenant":)", tenant);
      auto extras = extras_for(hook, context, {}, same_bits<conversation_id>(of));
      if (extras.contains("room"))
        append_members(text += ',', {{"room", extras["room"]}}, true);
    });
}

bool add_of_person(const webhook& hook, const event_context& context, event_source of,
                   const stored_event& x, event_batch& out) {
  if (!hook.wants(x.type))
    return true;
  return out.add({of, static_cast<uint64_t>(x.time) | event_of_person, x.type, x.time, x.timer},
                 [&](std::string& text) {
                   append_members(text, facts_json(x.what), hook.content);
                   append_extras(text, hook, context, names_in(x), conversation_in(x));
                 });
}

} // namespace parley::core
