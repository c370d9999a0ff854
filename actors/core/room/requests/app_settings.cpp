#include "actors/core/room/requests/app_settings.hpp"

#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"

namespace parley::core {

namespace {

void answer_unchanged(const room_state& room, room_log& log, const waiting_request& x) {
  log.answer(x, wire::change{room.id, room.head, false});
}

void set_text(room_state& room, room_log& log, const waiting_request& x, std::string& setting,
              std::string_view value, wire::event_kind event) {
  if (std::exchange(setting, value) == value)
    return answer_unchanged(room, log, x);
  change_conversation(room, log, x,
                      {event, {}, event == wire::event_kind::type_changed ? value : ""});
}

void set_tags(room_state& room, room_log& log, const waiting_request& x,
              const std::vector<std::string_view>& tags) {
  if (std::ranges::equal(room.conversation->tags, tags))
    return answer_unchanged(room, log, x);
  if (!can_tell_all_lists(room, log, x, "the tags of a room change"))
    return;
  log.flush(); // Webhooks filter each append by the tags that the room has at its end.
  room.conversation->tags.assign(tags.begin(), tags.end());
  change_in_all_lists(room, log, x, {wire::event_kind::tags_changed, {}});
}

void set_sealable(room_state& room, room_log& log, const waiting_request& x, bool yes) {
  if (!room.conversation->managed)
    log.refuse(x, refusals::only_managed_are_sealable());
  else if (std::exchange(room.conversation->sealable, yes) == yes)
    answer_unchanged(room, log, x);
  else
    change_conversation(room, log, x, {wire::event_kind::sealable_changed, {}});
}

} // namespace

void refuse_data(const waiting_request& x, room_log& log, size_t most) {
  log.refuse(x, over(most, "bytes in 'data'"));
}

void change_app_setting(room_state& room, room_log& log, const waiting_request& x,
                        const wire::change_room& body) {
  if (!room.is_managed_by(*x.from))
    return log.refuse(x, refusals::only_backends_describe());
  auto& now = *room.conversation;
  if (now.dissolved && body.what != wire::room_change::data)
    return log.refuse(x, ec::dissolved);
  if (body.what == wire::room_change::tags)
    set_tags(room, log, x, body.tags);
  else if (body.what == wire::room_change::sealable)
    set_sealable(room, log, x, body.sealable);
  else if (body.what == wire::room_change::type && !body.text.empty()
           && !room.type_named(body.text))
    log.refuse(x, no_such_type(body.text));
  else if (body.what == wire::room_change::type)
    set_text(room, log, x, now.type, body.text, wire::event_kind::type_changed);
  else if (body.what == wire::room_change::directory)
    set_text(room, log, x, now.directory, body.text, wire::event_kind::directory_changed);
  else if (auto data = wire::patch_data(now.data, body.text, limits::data_bytes))
    set_text(room, log, x, now.data, *data, wire::event_kind::data_changed);
  else
    refuse_data(x, log, limits::data_bytes);
}

void change_member_data(room_state& room, room_log& log, const waiting_request& x,
                        const wire::change_members& body) {
  if (!room.is_managed_by(*x.from))
    return log.refuse(x, refusals::only_backends_describe());
  if (body.members.size() > limits::members_with_data) // They share one append.
    return log.refuse(x, ec::too_large,
                      "the data of at most " + std::to_string(limits::members_with_data)
                        + " members changes at once");
  std::map<user_id, record::member> changed;
  for (auto given : body.members) {
    auto user = user_of(*normalize_name(given));
    auto member = room.members.current(user);
    if (member == nullptr)
      return log.refuse(x, ec::not_member, given);
    auto data = wire::patch_data(member->data, body.data, limits::member_data_bytes);
    if (!data)
      return refuse_data(x, log, limits::member_data_bytes);
    if (*data != member->data)
      changed.emplace(user, *member).first->second.data = *std::move(data);
  }
  if (changed.empty())
    return answer_unchanged(room, log, x);
  wire::event what{wire::event_kind::data_changed, {}};
  for (auto& [user, member] : changed) {
    room.members.put(user, member, log.rows());
    what.members.emplace_back(member.name);
  }
  auto seq = store_member_event(room, log, *x.from, std::move(what));
  log.answer(x, wire::change{room.id, seq, false});
}

} // namespace parley::core
