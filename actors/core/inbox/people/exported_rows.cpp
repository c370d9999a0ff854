#include "actors/core/inbox/people/exported_rows.hpp"

#include "actors/core/timeline/read_position.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/json/json.hpp"
#include "schema/json/words.hpp"
#include "schema/limits/requests.hpp"
#include "schema/rows/push_rows.hpp"
#include "schema/tenants.hpp"
#include "schema/text/base64.hpp"

#include <algorithm>

namespace parley::core::exported_rows {

namespace {

using json = nlohmann::json;

/// The most rows of one kind that an export shows for one conversation.
constexpr size_t rows_per_conversation = 4096;

enum account_result : uint8_t {
  sessions_result,
  invitations_result,
  push_result,
  user_case_result
};

enum conversation_result : uint8_t {
  conversation_result,
  member_result,
  outsider_result,
  mailbox_result,
  scheduled_result,
  threads_result,
  hidden_result,
  cases_result
};

template <class T>
std::optional<T> first_in(const std::vector<row>& found) {
  return found.empty() ? std::nullopt : record::decode<T>(found.front().value.bytes());
}

/// Returns an array of what `show` makes of each row, without its nulls.
template <class T, class Show>
json each_in(const std::vector<row>& found, Show show) {
  auto result = json::array();
  for (auto& x : found)
    if (auto value = record::decode<T>(x.value.bytes()))
      if (json shown = show(x.key.bytes(), *value); !shown.is_null())
        result.push_back(std::move(shown));
  return result;
}

json app_data_in(const std::string& x) {
  auto result = json::parse(x, nullptr, false);
  return result.is_object() ? result : json::object();
}

/// Only a decision against the user is shown. Any other case would tell that somebody has reported.
json decisions_in(const std::vector<row>& cases, std::string_view name) {
  return each_in<record::report_case>(cases, [name](auto, const record::report_case& x) {
    auto is_against =
      x.decision != record::case_decision::open && x.decision != record::case_decision::dismissed;
    return x.user == name && is_against
             ? json{{"decision", wire::name_of(x.decision)}, {"time", x.decided}, {"seqs", x.seqs}}
             : json{};
  });
}

json texts_of_reports(const std::vector<row>& cases, std::string_view name) {
  return each_in<record::report_case>(cases, [name](auto, const record::report_case& x) {
    auto own = std::ranges::find(x.reports, name, &record::report_case::report::by);
    return own != x.reports.end() ? json{{"time", own->time}, {"text", own->text}} : json{};
  });
}

json devices_of(const record::account& x, const record::push_user& push) {
  auto result = json::array();
  for (auto& device : x.devices) {
    auto apps = json::array();
    for (auto& with_push : push.devices)
      if (with_push.id == device.id)
        for (auto& token : with_push.tokens)
          apps.push_back(token.app);
    result.push_back({{"device", in_hex(device.id)},
                      {"kind", wire::name_of(device.kind)},
                      {"label", device.label},
                      {"created", device.created},
                      {"last_used", device.last_used},
                      {"address", device.address},
                      {"push_apps", std::move(apps)}});
  }
  return result;
}

json membership_of(const record::member& x) {
  auto stays = json::array();
  for (auto& stay : x.earlier)
    stays.push_back({{"first", stay.first}, {"last", stay.last}});
  if (has_stay(x))
    stays.push_back({{"first", x.joined}, {"last", x.left}});
  return {{"role", wire::name_of(x.role())},
          {"app_role", x.app_role},
          {"data", app_data_in(x.data)},
          {"stays", std::move(stays)},
          {"since", x.since},
          {"removed", x.removed},
          {"muted_until", x.muted_until},
          {"delivered", x.truly.delivered},
          {"read", x.truly.read}};
}

json scheduled_in(const std::vector<row>& found) {
  return each_in<record::scheduled>(found, [](auto, const record::scheduled& x) {
    frame bytes{x.message};
    auto stored = x.message.empty() ? std::nullopt : wire::decode_server(bytes);
    return stored ? json{{"at", x.at}, {"message", wire::to_json(stored->body).value}} : json{};
  });
}

} // namespace

std::vector<query> queries_of_account(user_id user, std::string_view tenant) {
  return {{keys::online_sessions(user)},
          {keys::invitations(user)},
          query::of_row(keys::push_user(user)),
          query::of_row(keys::report_case(reports_of(user, tenant), 0))};
}

json of_account(const record::account& x, const results& found) {
  auto push = first_in<record::push_user>(found[push_result]).value_or(record::push_user{});
  auto& quiet = push.quiet_hours;
  json account{{"name", x.name},
               {"id", x.subject},
               {"tenant", x.tenant},
               {"display_name", x.profile.display_name},
               {"avatar", x.profile.avatar},
               {"data", app_data_in(x.data)},
               {"directory", x.directory},
               {"created", x.created},
               {"last_seen", x.last_seen},
               {"locked", x.locked_by_app},
               {"locked_until", x.locked_until},
               {"deactivated", x.deactivated},
               {"confined", x.confined},
               {"moderator", x.moderator},
               {"rights", x.rights},
               {"visibility", wire::name_of(x.visibility)},
               {"privacy", wire::to_json(x.privacy)},
               {"quiet_hours", {{"from", quiet.from}, {"to", quiet.to}, {"zone", quiet.zone}}},
               {"devices", devices_of(x, push)}};
  auto sessions = each_in<record::online_session>(found[sessions_result], [](auto, auto& y) {
    return json{{"device", in_hex(y.device)}, {"start", y.start}, {"end", y.end}};
  });
  auto invitations = each_in<record::invitation>(found[invitations_result], [](auto, auto& y) {
    return json{{"room", in_hex(y.room)}, {"title", y.title}, {"by", y.by}, {"until", y.until}};
  });
  return {{"account", std::move(account)},
          {"online_sessions", std::move(sessions)},
          {"invitations", std::move(invitations)},
          {"decisions", decisions_in(found[user_case_result], x.name)}};
}

json of_report(const record::report_made& x, std::string_view by,
               const std::vector<row>& its_case) {
  json result{{"time", x.time},
              {"conversation", in_hex(x.conversation)},
              {"seq", x.seq},
              {"user", x.user},
              {"reason", wire::name_of(x.reason)}};
  for (auto& own : texts_of_reports(its_case, by))
    result["text"] = own["text"];
  return result;
}

json annotations_in(conversation_id id, const row& revised) {
  auto result = json::array();
  if (auto state = record::decode<record::revised>(revised.value.bytes()))
    for (auto& x : state->annotations)
      if (!x.data.empty())
        result.push_back({{"conversation", in_hex(id)},
                          {"seq", keys::seq_at_end(revised.key.bytes())},
                          {"name", x.name},
                          {"data", app_data_in(x.data)}});
  return result;
}

json of_contact(const row& x) {
  auto contact = record::decode<record::contact>(x.value.bytes());
  if (!contact
      || (contact->state == wire::contact_state::none && !contact->blocked
          && contact->remark.empty()))
    return {};
  return {{"user", contact->name},       {"state", wire::name_of(contact->state)},
          {"since", contact->since},     {"greeting", contact->greeting},
          {"blocked", contact->blocked}, {"remark", contact->remark}};
}

json of_file(const file_ref& x) {
  return {{"sha256", to_hex(x.hash_bytes())}, {"size", x.size}};
}

json of_picture(const row& x) {
  auto picture = record::decode<record::picture>(x.value.bytes());
  return picture ? json{{"picture", to_base64(picture->bytes)}} : json{};
}

json of_log_entry(const row& x, user_id author) {
  auto stored = wire::decode_server(x.value);
  auto entry = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  auto event = entry != nullptr ? std::get_if<wire::event>(&entry->body) : nullptr;
  if (event == nullptr || entry->sender != author || event->text.empty())
    return {};
  return {{"log_entry", {{"time", entry->time}, {"users", event->members}, {"text", event->text}}}};
}

json of_ban(const row& x, user_id author) {
  auto ban = record::decode<record::outsider>(x.value.bytes());
  if (!ban || ban->banned_by != author)
    return {};
  return {{"ban", {{"user", ban->name}, {"since", ban->since}, {"reason", ban->reason}}}};
}

std::vector<query> queries_of_conversation(user_id user, conversation_id id) {
  return {query::of_row(keys::conversation(id)),
          query::of_row(keys::member(id, user)),
          query::of_row(keys::outsider(id, user)),
          query::of_row(keys::mailbox(user, id)),
          {keys::scheduled(id, user), limits::page_rows, 4 * limits::page_bytes},
          {keys::followed(id, user, UINT64_MAX), rows_per_conversation},
          {keys::hidden(id, user, 0, UINT64_MAX - 1), rows_per_conversation},
          {keys::cases(id), limits::page_rows, 4 * limits::page_bytes}};
}

conversation::conversation(conversation_id id, const record::account& user, const results& found)
    : row(first_in<record::conversation>(found[conversation_result])),
      member(first_in<record::member>(found[member_result])),
      is_listed(!found[mailbox_result].empty()) {
  for (auto& x : found[hidden_result])
    hidden.insert(keys::seq_at_end(x.key.bytes()));
  auto outsider = first_in<record::outsider>(found[outsider_result]);
  auto scheduled = scheduled_in(found[scheduled_result]);
  if (!row || !(is_listed || outsider || !scheduled.empty() || (member && has_stay(*member))))
    return;
  data = {{"id", in_hex(id)},
          {"kind", wire::name_of(row->kind)},
          {"key", row->key},
          {"scheduled", std::move(scheduled)},
          {"reports", texts_of_reports(found[cases_result], user.name)},
          {"decisions", decisions_in(found[cases_result], user.name)}};
  if (auto box = first_in<record::mailbox>(found[mailbox_result]))
    data.update({{"title", box->title},
                 {"tags", box->tags},
                 {"read", std::max(box->read_seq, member ? read_position(*member) : 0)},
                 {"pinned", box->settings.pinned},
                 {"muted_until", box->settings.muted_until},
                 {"notify", wire::name_of(box->settings.notify)}});
  if (member)
    data["membership"] = membership_of(*member);
  if (outsider)
    data[outsider->banned       ? "ban"
         : outsider->invited_by ? "invitation"
                                : "request"] = {
      {"since", outsider->since}, {"until", outsider->until}, {"reason", outsider->reason}};
  data["threads"] =
    each_in<record::follower>(found[threads_result], [](std::string_view at, auto& x) {
      return json{{"root", ~keys::seq_at_end(at)}, {"read", x.read}, {"following", x.following}};
    });
  data["hidden"] = hidden;
}

} // namespace parley::core::exported_rows
