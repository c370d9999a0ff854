#include "actors/core/session/request_check.hpp"

#include "actors/core/base/new_password.hpp"
#include "actors/core/session/additions_check.hpp"
#include "actors/core/session/app_fields.hpp"
#include "actors/core/session/import_check.hpp"
#include "actors/core/session/policy_check.hpp"
#include "actors/core/session/reserved_names.hpp"
#include "actors/core/session/rich_check.hpp"
#include "actors/core/session/sealed_check.hpp"
#include "actors/core/timeline/audit_page.hpp"
#include "schema/app_ids.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "schema/limits/watchers.hpp"
#include "schema/limits/webhooks.hpp"
#include "schema/record.hpp"
#include "schema/webhook.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <string_view>
#include <vector>

namespace parley::core {

namespace {

/// Names a field, what it must be, and what it is.
template <class Number>
complaint out_of_range(std::string_view field, const std::string& right, Number value) {
  std::array<char, 32> digits{};
  auto end = std::to_chars(digits.begin(), digits.end(), value).ptr;
  return {ec::malformed, "'" + std::string{field} + "' must be " + right + ", not "
                           + std::string{digits.begin(), end}};
}

complaint check_time(std::string_view field, time_us x) {
  return x >= 0 ? ec::none : out_of_range(field, "a time in 1970 or later", x);
}

complaint check_filled(std::string_view field, std::string_view text) {
  if (!text.empty() && is_utf8(text))
    return ec::none;
  return {ec::bad_text, "'" + std::string{field} + "' must be UTF-8 and not empty"};
}

complaint no_counter() {
  return {ec::malformed, "'counter' must not be 0"};
}

complaint check_hash(std::string_view x) {
  if (x.size() == limits::file_hash_bytes)
    return ec::none;
  return out_of_range("sha256", "32 bytes long (64 hexadecimal digits)", x.size());
}

complaint check_names(const std::vector<std::string_view>& names) {
  if (names.size() > limits::names_per_request)
    return over(limits::names_per_request, "names in a request");
  for (auto name : names)
    if (!normalize_name(name))
      return ec::bad_name;
  return ec::none;
}

struct thing_check {
  complaint operator()(std::monostate) const {
    return ec::none;
  }

  complaint operator()(const wire::file& x) const {
    if (!x.key.empty())
      return {ec::malformed, "the 'key' of a file must be inside a sealed body"};
    if (x.name.size() > limits::file_name_bytes)
      return over(limits::file_name_bytes, "bytes in the name of a file");
    if (x.type.size() > limits::file_type_bytes)
      return over(limits::file_type_bytes, "bytes in the type of a file");
    if (x.preview.size() > limits::preview_bytes)
      return over(limits::preview_bytes, "bytes in the preview of a picture");
    if (auto wrong = check_filled("name", x.name); wrong != ec::none)
      return wrong;
    if (auto wrong = check_media(x); wrong != ec::none)
      return wrong;
    return is_utf8(x.type) ? check_hash(x.hash) : ec::bad_text;
  }

  complaint operator()(const wire::location& x) const {
    if (x.label.size() > limits::title_bytes)
      return over(limits::title_bytes, "bytes in the label of a place");
    if (!is_utf8(x.label))
      return ec::bad_text;
    // Of a number that is none, no comparison holds.
    if (!(std::abs(x.latitude) <= 90))
      return out_of_range("latitude", "from -90 to 90", x.latitude);
    if (!(std::abs(x.longitude) <= 180))
      return out_of_range("longitude", "from -180 to 180", x.longitude);
    return ec::none;
  }

  complaint operator()(const wire::sealed& x) const {
    return check_sealed(x);
  }
};

complaint check_extra(const wire::content_extra& x) {
  if (x.nested)
    return {ec::malformed, "composed content cannot be nested"};
  if (x.interrupted)
    return {ec::malformed, "only the node can mark a text as interrupted"};
  if (x.mention_spans.size() > limits::mention_spans_per_message)
    return over(limits::mention_spans_per_message, "spans of mentions in a message");
  if (wire::mentioned_in(x).size() > limits::mentions_per_message)
    return over(limits::mentions_per_message, "mentions in a message");
  if (!x.forwarded.empty() && !normalize_name(x.forwarded))
    return ec::bad_name;
  if (auto code = check_names(x.mentions); code != ec::none)
    return code;
  if (!x.data.empty() && std::holds_alternative<wire::sealed>(x.thing))
    return {ec::malformed, "the 'data' of a sealed message must be inside its body"};
  if (auto wrong = check_data(x.data, limits::data_bytes); wrong != ec::none)
    return wrong;
  for (auto& file : x.attachments)
    if (auto wrong = thing_check{}(file); wrong != ec::none)
      return wrong;
  if (x.alert > wire::alert::ring)
    return {ec::malformed, "'alert' must be normal, none or ring"};
  return std::visit(thing_check{}, x.thing);
}

complaint check_spans(const wire::content& x) {
  auto why = wire::why_wrong_spans(x);
  return {why.empty() ? ec::none : ec::malformed, why};
}

complaint check_content(const wire::content& x) {
  if (x.extra)
    for (auto& wrong :
         {check_attachments(x), check_extra(*x.extra), check_spans(x), check_additions(x)})
      if (wrong != ec::none)
        return wrong;
  if (x.extra && x.extra->thing.index() != 0)
    return ec::none;
  if (x.body.size() > limits::text_bytes)
    return over(limits::text_bytes, "bytes in a message");
  if (x.kind.size() > limits::kind_bytes)
    return over(limits::kind_bytes, "bytes in the kind of a message");
  if (x.is_text())
    return (!x.body.empty() || x.has_attachments()) && is_utf8(x.body) ? ec::none : ec::bad_text;
  return is_utf8(x.kind) ? ec::none : ec::bad_text;
}

complaint check_piece(const wire::grow& x) {
  if (x.offset + x.content.body.size() > limits::text_bytes)
    return over(limits::text_bytes, "bytes in a message");
  if (!is_utf8(x.content.body))
    return {ec::bad_text, "a piece must consist of complete UTF-8 characters"};
  if (x.content.has_mention_spans())
    return {ec::malformed,
            "'mention_spans' can be sent only when a streaming (growing) message is finished"};
  return x.content.extra ? first_of({check_extra(*x.content.extra), check_additions(x.content)})
                         : ec::none;
}

complaint check_revision(const wire::revision& x) {
  if (x.kind == wire::revision_kind::edit)
    return check_content(x.content);
  if (x.kind == wire::revision_kind::recall)
    return ec::none;
  if (x.reaction.size() > limits::reaction_bytes)
    return over(limits::reaction_bytes, "bytes in a reaction");
  return check_filled("reaction", x.reaction);
}

complaint check_app_id(std::string_view x) {
  if (is_app_id(x))
    return ec::none;
  return {ec::bad_name, "an app's id or key must have 1 to " + std::to_string(limits::app_id_bytes)
                          + " bytes of UTF-8"};
}

complaint check_name_or_id(std::string_view name, std::string_view id) {
  if (!normalize_name(name) && (!name.empty() || id.empty()))
    return ec::bad_name;
  return id.empty() ? ec::none : check_app_id(id);
}

complaint check_prefix(const wire::directory_search& x) {
  if (x.prefix.size() > limits::search_bytes)
    return over(limits::search_bytes, "bytes to search for");
  return first_of({check_filled("prefix", x.prefix), check_directory(x.directory)});
}

/// Whether a body is within its limits, whoever sent it.
struct body_check {
  complaint operator()(const wire::hello& x) const {
    if (x.version != wire::protocol_version)
      return ec::version;
    if (x.agent.size() > limits::agent_bytes)
      return over(limits::agent_bytes, "bytes in the name of a client program");
    return ec::none;
  }

  complaint operator()(const wire::register_account& x) const {
    return normalize_name(x.name) ? check_new_password(x.password) : ec::bad_name;
  }

  complaint operator()(const wire::login& x) const {
    if (x.kind > wire::device_kind::bot)
      return ec::malformed;
    if (auto wrong = x.tenant.empty() ? ec::none : check_tenant_name(x.tenant); wrong != ec::none)
      return wrong;
    if (x.label.size() > limits::device_label_bytes)
      return over(limits::device_label_bytes, "bytes in the label of a device");
    if (!is_utf8(x.label))
      return ec::bad_text;
    if (x.device.size() > limits::device_label_bytes)
      return over(limits::device_label_bytes, "bytes in the word for a device");
    if (x.jwt.size() > limits::jwt_bytes)
      return over(limits::jwt_bytes, "bytes in a JSON Web Token");
    if (normalize_name(x.name) || (x.name.empty() && !x.jwt.empty()))
      return ec::none;
    if (x.jwt.empty())
      return ec::wrong_credentials;
    return {ec::wrong_credentials,
            "the name must be 1 to 64 characters of a-z 0-9 . _ - or be left out; other subjects "
            "(sub) need --jwt-ids"};
  }

  complaint operator()(const wire::quiet_login& x) const {
    return (*this)(static_cast<const wire::login&>(x));
  }

  complaint operator()(const wire::ticket_login& x) const {
    return normalize_name(x.name) && x.file.seq != 0 ? ec::none : ec::wrong_credentials;
  }

  complaint operator()(const wire::act_for& x) const {
    return normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::close_account& x) const {
    return x.name.empty() || normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::prove& x) const {
    if (!normalize_name(x.name))
      return ec::bad_name;
    if (x.challenge.size() != limits::challenge_bytes)
      return out_of_range("challenge", "32 bytes long", x.challenge.size());
    return ec::none;
  }

  complaint operator()(const wire::revoke& x) const {
    constexpr auto most = 2 * limits::devices_per_user; // Temporary ones have their own limit.
    if (x.devices.size() > most)
      return over(most, "devices");
    return ec::none;
  }

  complaint operator()(const wire::search& x) const {
    if (x.text.size() > limits::search_bytes)
      return over(limits::search_bytes, "bytes to search for");
    return !x.text.empty() && is_utf8(x.text) ? check_additions(x) : ec::bad_text;
  }

  complaint operator()(const wire::set_profile& x) const {
    auto name = x.display_name.value_or("");
    auto avatar = x.avatar.value_or("");
    if (name.size() > limits::display_name_bytes)
      return over(limits::display_name_bytes, "bytes in a display name");
    if (avatar.size() > limits::avatar_bytes)
      return over(limits::avatar_bytes, "bytes in the address of a picture");
    if (!is_utf8(name) || !is_utf8(avatar))
      return ec::bad_text;
    if (!name.empty() && !is_readable(name))
      return {ec::bad_text, "a display name must not be blank or contain text direction marks"};
    return ec::none;
  }

  complaint operator()(const wire::ask_profile& x) const {
    return x.name.empty() || normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::get_avatar& x) const {
    return normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::read_online_times& x) const {
    if (!x.name.empty() && !normalize_name(x.name))
      return ec::bad_name;
    if (x.until != 0 && x.until < x.since)
      return {ec::malformed, "'until' must not be before 'since'"};
    return check_time("since", x.since);
  }

  complaint operator()(const wire::change_password& x) const {
    return check_new_password(x.new_password);
  }

  complaint operator()(const wire::import_account& x) const {
    return check_name_or_id(x.name, x.id);
  }

  complaint operator()(const wire::put_user& x) const {
    return first_of({check_name_or_id(x.name, x.id),
                     (*this)(wire::set_profile{x.shown.display_name, x.shown.avatar}),
                     check_directory(x.directory), check_patch(x.data, limits::data_bytes),
                     check_rights_name_if_any(x.rights, "profile")});
  }

  complaint operator()(const wire::issue_token& x) const {
    constexpr std::chrono::seconds most = limits::short_token_for_max;
    if (x.seconds > most.count())
      return out_of_range("seconds", "at most " + std::to_string(most.count()), x.seconds);
    if (x.device.size() > limits::device_label_bytes)
      return over(limits::device_label_bytes, "bytes in the word for a device");
    return check_name_or_id(x.name, x.id);
  }

  complaint operator()(const wire::issue_viewer_token& x) const {
    constexpr std::chrono::seconds most = limits::short_token_for_max;
    if (x.seconds > most.count())
      return out_of_range("seconds", "at most " + std::to_string(most.count()), x.seconds);
    if (x.rooms.empty() || x.rooms.size() > limits::watched_rooms)
      return {ec::malformed,
              "'rooms' must have 1 to " + std::to_string(limits::watched_rooms) + " room ids"};
    return ec::none;
  }

  complaint operator()(const wire::browse_rooms& x) const {
    return check_directory(x.directory);
  }

  complaint operator()(const wire::clear_live& x) const {
    return first_of({check_names(x.members), check_time("time", x.time)});
  }

  complaint operator()(const wire::ask_people& x) const {
    return first_of({check_names(x.names), check_extras(x.with)});
  }

  complaint operator()(const wire::find_people& x) const {
    return check_prefix(x);
  }

  complaint operator()(const wire::find_rooms& x) const {
    return check_prefix(x);
  }

  template <class T>
    requires std::same_as<T, wire::export_user> || std::derived_from<T, wire::erase_account>
             || std::same_as<T, wire::deactivate_user> || std::same_as<T, wire::reactivate_user>
  complaint operator()(const T& x) const {
    return normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::list_audit_records& x) const {
    if (!x.user.empty() && !normalize_name(x.user))
      return ec::bad_name;
    if (auto wrong = audit_page::check({{}, x.since, x.until, std::string{x.page}});
        wrong != ec::none)
      return wrong;
    return x.tenant.empty() ? ec::none : check_tenant_name(x.tenant);
  }

  complaint operator()(const wire::list_blocks& x) const {
    return normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::ask_delivery& x) const {
    return normalize_name(x.name) ? ec::none : ec::bad_name;
  }

  complaint operator()(const wire::import_batch& x) const {
    return check_import(x);
  }

  complaint operator()(const wire::pull& x) const {
    if (x.limit > limits::feed_batches_max)
      return over(limits::feed_batches_max, "batches in a pull");
    return x.shard < shard_count ? check_lease(x.lease) : ec::malformed;
  }

  complaint operator()(const wire::settle& x) const {
    if (!feed_cursor::from(x.cursor))
      return {ec::malformed, "this is not the 'cursor' of a batch"};
    return check_lease(x.keep);
  }

  complaint operator()(const wire::resolve& x) const {
    auto text = x.text.substr(x.text.starts_with(no_tenant_mark) ? no_tenant_mark.size() : 0);
    for (auto mark : {app_id_mark, room_key_mark})
      if (text.starts_with(mark))
        return check_app_id(text.substr(mark.size()));
    return {ec::malformed, "'text' must begin with id: or key:"};
  }

  complaint operator()(const wire::send& x) const {
    if (!x.user.empty() && !normalize_name(x.user))
      return ec::bad_name;
    return x.counter == 0 ? no_counter() : check_content(x.content);
  }

  complaint operator()(const wire::schedule& x) const {
    return first_of(
      {check_additions(x), (*this)(wire::send{x.conversation, x.user, x.counter, 0, x.content})});
  }

  complaint operator()(const wire::grow& x) const {
    if (!x.user.empty() && !normalize_name(x.user))
      return ec::bad_name;
    if (x.counter == 0)
      return no_counter();
    if (x.step > wire::grow_step::interrupt)
      return ec::malformed;
    if (!x.content.is_text() || x.content.has_attachments() || x.content.as_poll() != nullptr)
      return {ec::malformed, "only text messages can be streamed (grow)"};
    if (x.content.extra && x.content.extra->mention_all)
      return {ec::malformed, "a growing message cannot have 'mention_all'"};
    return x.step == wire::grow_step::end ? check_content(x.content) : check_piece(x);
  }

  complaint operator()(const wire::broadcast& x) const {
    if (x.counter == 0)
      return no_counter();
    auto extra = x.content.extra.get();
    auto plain = extra == nullptr
                 || (extra->reply_to == 0 && wire::mentioned_in(*extra).empty()
                     && !std::holds_alternative<wire::file>(extra->thing));
    if (!plain)
      return {ec::unsupported, "a broadcast cannot have 'file', 'reply_to' or 'mentions'"};
    if (is_rich(x.content))
      return {ec::unsupported,
              "a broadcast cannot have 'attachments', 'thread', 'mention_all' or 'alert'"};
    if (x.content.as_sealed() != nullptr)
      return {ec::unsupported, "a broadcast cannot be sealed"};
    return check_content(x.content);
  }

  complaint operator()(const wire::read_notices& x) const {
    return x.shard < shard_count ? ec::none : ec::malformed;
  }

  complaint operator()(const wire::confirm_notices& x) const {
    if (x.notices.size() > limits::page_rows)
      return over(limits::page_rows, "notices in a request");
    auto same = [&x](const wire::notice_place& y) {
      return shard_of(y.user) == shard_of(x.notices.front().user);
    };
    if (!std::all_of(x.notices.begin(), x.notices.end(), same))
      return {ec::malformed, "all 'notices' of a request must be from one feed"};
    return ec::none;
  }

  complaint operator()(const wire::revise& x) const {
    if (x.counter == 0)
      return no_counter();
    return x.what.count != 0 || x.what.message != 0 || x.what.thread != 0 ? ec::malformed
                                                                          : check_revision(x.what);
  }

  complaint operator()(const wire::hide& x) const {
    if (x.seqs.size() > limits::hidden_per_request)
      return over(limits::hidden_per_request, "messages in a request");
    return ec::none;
  }

  complaint operator()(const wire::create_room& x) const {
    if (x.access > wire::room_access::by_request || x.history > wire::history_access::all)
      return ec::malformed;
    if (x.title.size() > limits::title_bytes)
      return over(limits::title_bytes, "bytes in the title of a room");
    if (auto wrong = check_filled("title", x.title); wrong != ec::none)
      return wrong;
    if (!x.key.empty() && !is_app_id(x.key))
      return check_app_id(x.key);
    if (x.unless_blocked && x.members.size() > limits::unblocked_members)
      return over(limits::unblocked_members, "members with 'unless_blocked'");
    return first_of({check_names(x.members), check_data(x.data, limits::data_bytes),
                     check_tags(x.tags), check_directory(x.directory), check_sealed(x),
                     check_rights_name_if_any(x.type, "room type")});
  }

  complaint operator()(const wire::change_room& x) const {
    if (x.access > wire::room_access::by_request || x.inviters > wire::room_role::owner
        || x.history > wire::history_access::all)
      return ec::malformed;
    if (x.keep.seconds > limits::retention_seconds_max)
      return out_of_range(
        "keep.seconds", "at most " + std::to_string(limits::retention_seconds_max), x.keep.seconds);
    if (x.seconds > limits::room_wait_seconds_max)
      return over(limits::room_wait_seconds_max, "seconds of waiting");
    if (x.what == wire::room_change::picture)
      return check_picture(x.text, limits::room_picture_bytes);
    if (x.what == wire::room_change::type)
      return check_rights_name_if_any(x.text, "room type");
    if (x.what == wire::room_change::transfer)
      return normalize_name(x.text) ? ec::none : ec::bad_name;
    if (x.what == wire::room_change::data)
      return check_patch(x.text, limits::data_bytes);
    if (x.what == wire::room_change::tags)
      return check_tags(x.tags);
    if (x.what == wire::room_change::directory)
      return check_directory(x.text);
    auto is_title = x.what == wire::room_change::title;
    if (is_title && x.text.size() > limits::title_bytes)
      return over(limits::title_bytes, "bytes in the title of a room");
    if (x.text.size() > limits::announcement_bytes)
      return over(limits::announcement_bytes, "bytes in an announcement");
    if (is_title)
      return check_filled("title", x.text);
    return is_utf8(x.text) ? ec::none : ec::bad_text;
  }

  complaint operator()(const wire::change_members& x) const {
    if (x.role > wire::room_role::admin)
      return {ec::malformed,
              "'role' must be member or admin; to change the owner, transfer the room"};
    return first_of({check_time("until", x.until), check_names(x.members),
                     check_patch(x.data, limits::member_data_bytes),
                     check_rights_name_if_any(x.app_role, "role")});
  }

  complaint operator()(const wire::change_contact& x) const {
    if (!normalize_name(x.name))
      return ec::bad_name;
    if (x.what == wire::contact_change::remark && x.text.size() > limits::remark_bytes)
      return over(limits::remark_bytes, "bytes in a remark");
    if (x.text.size() > limits::greeting_bytes)
      return over(limits::greeting_bytes, "bytes in a greeting");
    return is_utf8(x.text) ? ec::none : ec::bad_text;
  }

  complaint operator()(const wire::list_contacts& x) const {
    return x.which <= wire::contact_list::blocked ? ec::none : ec::malformed;
  }

  complaint operator()(const wire::set_presence& x) const {
    return x.visibility <= wire::visibility::nobody ? ec::none : ec::malformed;
  }

  complaint operator()(const wire::ask_presence& x) const {
    return x.wish <= wire::presence_wish::unwatch ? check_names(x.names) : ec::malformed;
  }

  complaint operator()(const wire::list_conversations& x) const {
    if (x.which > wire::conversation_list::hidden)
      return ec::malformed;
    if (x.wants_cursor() && x.current)
      return {ec::malformed, "a cursor is for the whole list: leave out 'current'"};
    if (x.wants_cursor() && (x.after || x.unread || !x.tag.empty()))
      return {ec::malformed,
              "a cursor is for the whole list: leave out 'page', 'tag' and 'unread'"};
    return first_of(
      {check_extras(x.with), x.tag.empty() ? ec::none : check_tags({x.tag}), check_additions(x)});
  }

  complaint operator()(const wire::read_history& x) const {
    if (x.skip > wire::skipped_events::events
        || (x.skip != wire::skipped_events::none && !x.folded))
      return {ec::malformed, "'skip' needs 'folded', and must be hidden, members or events"};
    return first_of(
      {check_time("since", x.since), check_time("until", x.until), check_extras(x.with)});
  }

  complaint operator()(const wire::change_conversation& x) const {
    return check_time("until", x.until);
  }

  complaint operator()(const wire::list_members& x) const {
    if (x.prefix.size() > limits::search_bytes)
      return over(limits::search_bytes, "bytes to search for");
    if (!x.prefix.empty() && (!is_utf8(x.prefix) || x.which != wire::member_list::members))
      return {ec::malformed, "'prefix' must be UTF-8, and searches only the current members"};
    return x.which <= wire::member_list::invited ? check_extras(x.with) : ec::malformed;
  }

  complaint operator()(const wire::put_file& x) const {
    if (x.size > limits::file_bytes_max)
      return over(limits::file_bytes_max, "bytes in a file");
    if (x.data.size() > limits::file_piece_bytes)
      return over(limits::file_piece_bytes, "bytes in a piece of a file");
    if (x.offset > x.size || x.data.size() > x.size - x.offset)
      return out_of_range("size", "the length of the whole file, which includes this part", x.size);
    auto may_end = x.offset + x.data.size() == x.size || x.size == limits::file_bytes_max;
    auto ends =
      x.found.empty() || (x.unnamed && x.found.size() == limits::file_hash_bytes && may_end);
    return ends ? check_hash(x.hash) : ec::malformed;
  }

  complaint operator()(const wire::invite& x) const {
    return check_names(x.members);
  }

  complaint operator()(const wire::kick& x) const {
    return check_names(x.members);
  }

  complaint operator()(const wire::set_privacy& x) const {
    return x.who <= wire::audience::nobody ? ec::none : ec::malformed;
  }

  complaint operator()(const wire::expel& x) const {
    if (x.reason.size() > limits::ban_reason_bytes)
      return over(limits::ban_reason_bytes, "bytes in the reason of a ban");
    if (!is_utf8(x.reason))
      return ec::bad_text;
    return x.until < 0 ? check_time("until", x.until) : check_names(x.members);
  }

  complaint operator()(const wire::change_links& x) const {
    if (x.what == wire::link_change::make && x.code.size() != limits::link_code_bytes)
      return out_of_range("code", "16 bytes long (32 hexadecimal digits)", x.code.size());
    return ec::none;
  }

  complaint operator()(const wire::report& x) const {
    if (x.seqs.size() > limits::messages_per_report)
      return over(limits::messages_per_report, "messages in a report");
    if (x.text.size() > limits::report_text_bytes)
      return over(limits::report_text_bytes, "bytes in the text of a report");
    if (x.reason > wire::report_reason::other)
      return ec::malformed;
    if (!x.conversation && !x.seqs.empty())
      return {ec::malformed, "'seqs' needs the 'conversation' of these messages"};
    if (!x.conversation && x.user.empty())
      return {ec::bad_name, "a report needs a 'conversation' or a 'user'"};
    if (!x.user.empty() && !normalize_name(x.user))
      return ec::bad_name;
    return is_utf8(x.text) ? check_sealed(x.secrets) : ec::bad_text;
  }

  complaint operator()(const wire::set_keys& x) const {
    return check_sealed(x);
  }

  complaint operator()(const wire::ask_keys& x) const {
    return check_sealed(x);
  }

  complaint operator()(const wire::commit_keys& x) const {
    return check_sealed(x);
  }

  complaint operator()(const wire::use_vault& x) const {
    return check_sealed(x);
  }

  complaint operator()(const wire::set_disappearing& x) const {
    return x.user.empty() || normalize_name(x.user) ? check_disappearing(x.seconds) : ec::bad_name;
  }

  complaint operator()(const wire::add_outsiders& x) const {
    return check_names(x.outsiders);
  }

  complaint operator()(const wire::set_roster& x) const {
    return first_of(
      {x.title ? (*this)(wire::change_room{x.room, wire::room_change::title, *x.title}) : ec::none,
       check_policy(x)});
  }

  complaint operator()(const wire::get_case& x) const {
    return check_extras(x.with);
  }

  template <class T>
  complaint operator()(const T& x) const {
    if constexpr (requires { check_policy(x); })
      return check_policy(x);
    if constexpr (requires { check_additions(x); })
      return check_additions(x);
    if constexpr (requires { x.tenant; })
      return check_tenant_name(x.tenant);
    return ec::none;
  }
};

} // namespace

complaint check_request(const wire::client_body& x) {
  return x.visit(body_check{});
}

} // namespace parley::core
