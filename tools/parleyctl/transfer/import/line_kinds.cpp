#include "tools/parleyctl/transfer/import/line_kinds.hpp"

#include "schema/app_ids.hpp"
#include "schema/client/mentions.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "tools/parleyctl/transfer/import/addition_fields.hpp"
#include "tools/text/utf8.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <set>
#include <span>

namespace parley::ctl::transfer {

namespace {

/// The node's own test needs the tables of Unicode. This one knows the usual cases.
bool is_readable_name(std::string_view name) {
  auto shows = name.empty();
  while (!name.empty()) {
    auto [x, bytes] = text::first_of(name);
    name.remove_prefix(bytes);
    auto within = [x = x](char32_t first, char32_t last) { return x >= first && x <= last; };
    if (x == 0x61c || within(0x200e, 0x200f) || within(0x202a, 0x202e) || within(0x2066, 0x2069))
      return false;
    shows = shows
            || !(x <= ' ' || within(0x7f, 0xa0) || within(0x2000, 0x200d) || x == 0x2060
                 || x == 0x3000 || x == 0x3164 || x == 0xfeff);
  }
  return shows;
}

conversation_name read_room_name(wire::fields& in) {
  auto text = in.need<std::string_view>("room");
  if (text.starts_with(room_key_mark) && text != room_key_mark) {
    text.remove_prefix(room_key_mark.size());
    check_limit("the key of a room", text.size(), limits::app_id_bytes, "bytes");
    return {.key = std::string{text}};
  }
  auto id = parse_hex<conversation_id>(text);
  if (!id || !*id)
    in.refuse("room", "key: and the app's key, or an id of 32 hexadecimal digits");
  return {.room = *id};
}

conversation_name read_chat_name(wire::fields& in) {
  conversation_name result;
  for (auto user : in.need<std::vector<std::string_view>>("users"))
    result.users.emplace_back(marked_user(in, "users", user));
  if (result.users.size() != 2)
    in.refuse("users", "a list of two users");
  std::ranges::sort(result.users);
  return result;
}

std::vector<std::string_view> read_tags(wire::fields& in) {
  auto tags = in.get<std::vector<std::string_view>>("tags");
  check_limit("a room", tags.size(), limits::tags_per_room, "tags");
  for (auto tag : tags) {
    check_limit("a tag", tag.size(), limits::tag_bytes, "bytes");
    if (tag.empty() || tag.starts_with('@'))
      throw wire::bad_json{"a tag must not be empty or begin with @"};
  }
  return tags;
}

uint32_t read_wait(wire::fields& in, const char* name) {
  auto seconds = in.get<uint32_t>(name);
  check_limit("'" + std::string{name} + "'", seconds, limits::room_wait_seconds_max, "seconds");
  return seconds;
}

/// Reads what says who may do what in the room.
void read_room_rules(wire::fields& in, head_line& out) {
  auto& head = out.head;
  head.type = get_rights_name(in, "room_type");
  head.quiet = in.get<bool>("quiet");
  head.slow = read_wait(in, "slow");
  head.newcomers = read_wait(in, "newcomers");
  if (in.has("inviters"))
    head.inviters = wire::inviters_from(in.get<wire::room_role>("inviters"));
  head.sealable = in.get<bool>("sealable");
  head.orphaned = in.get<bool>("orphaned");
  if (head.orphaned && !out.name.key.empty())
    throw wire::bad_json{"a room with a key is managed, and so cannot be 'orphaned'"};
}

void read_room_settings(wire::fields& in, head_line& out) {
  static constexpr std::array<std::string_view, 3> histories{"joined", "shared", "all"};
  auto& head = out.head;
  head.title = need_text(in, "title", limits::title_bytes);
  head.announcement = get_text(in, "announcement", limits::announcement_bytes);
  head.access = in.get<wire::room_access>("access");
  head.live = in.get<bool>("live");
  head.tags = read_tags(in);
  head.data = get_data(in, limits::data_bytes);
  head.directory = get_text(in, "directory", limits::directory_bytes);
  head.members_mention_all = in.get<bool>("members_mention_all");
  head.disappearing = read_disappearing(in);
  head.picture = read_picture(in, limits::room_picture_bytes);
  read_room_rules(in, out);
  if (in.has("keep")) {
    auto keep = in.inner("keep");
    head.keep = {keep.get<uint64_t>("seconds"), keep.get<uint64_t>("messages")};
    check_limit("'keep'", head.keep.seconds, limits::retention_seconds_max, "seconds");
    keep.end();
  }
  out.dissolved = in.get<bool>("dissolved");
  out.shared_from = get_message_id(in, "shared_from");
  out.shared_after = get_message_id(in, "shared_after");
  head.shared_from = in.get_word("history", histories) == 0 ? 0 : 1;
  if (out.shared_from && out.shared_after)
    throw wire::bad_json{"'shared_from' and 'shared_after' cannot be used together"};
  if ((out.shared_from || out.shared_after) && in.has("history") && head.shared_from == 0)
    throw wire::bad_json{"a room whose 'history' is joined cannot share messages"};
}

/// A file that somebody else made must not reach other files of this machine.
std::string_view read_path(wire::fields& in) {
  auto text = in.need<std::string_view>("path");
  std::filesystem::path path{text};
  if (text.empty() || text.find('\0') != std::string_view::npos || path.is_absolute()
      || std::ranges::count(path, "..") != 0)
    in.refuse("path", "a path within the folder of --files");
  return text;
}

/// One that has only a path gets a type, so that it counts as given before its hash is known.
wire::thumbnail read_thumbnail(wire::fields in, message_line& out) {
  out.paths.push_back(read_path(in));
  wire::thumbnail result{get_text(in, "type", limits::file_type_bytes), in.get<uint64_t>("size"),
                         in.get_bytes("sha256")};
  if (result.empty())
    result.type = "application/octet-stream";
  in.end();
  return result;
}

wire::file read_file_fields(wire::fields in, message_line& out) {
  wire::file file;
  auto path = out.paths.emplace_back(read_path(in));
  file.name = in.has("name") ? need_text(in, "name", limits::file_name_bytes)
                             : path.substr(path.rfind('/') + 1);
  file.type = get_text(in, "type", limits::file_type_bytes);
  file.size = in.get<uint64_t>("size");
  file.hash = in.get_bytes("sha256");
  file.width = in.get<uint32_t>("width");
  file.height = in.get<uint32_t>("height");
  file.preview = in.get_bytes("preview");
  check_limit("'preview'", file.preview.size(), limits::preview_bytes, "bytes");
  file.duration_ms = in.get<uint32_t>("duration_ms");
  file.waveform = in.get_bytes("waveform");
  check_limit("'waveform'", file.waveform.size(), limits::waveform_bytes, "bytes");
  if (in.has("thumbnail"))
    file.thumbnail = read_thumbnail(in.inner("thumbnail"), out);
  in.end();
  return file;
}

wire::location read_location(wire::fields in) {
  wire::location result{in.need<double>("latitude"), in.need<double>("longitude"),
                        get_text(in, "label", limits::title_bytes)};
  if (std::abs(result.latitude) > 90)
    in.refuse("latitude", "from -90 to 90");
  if (std::abs(result.longitude) > 180)
    in.refuse("longitude", "from -180 to 180");
  in.end();
  return result;
}

void read_message_body(wire::fields& in, message_line& out) {
  for (auto& one : in.list("attachments"))
    out.extra.attachments.push_back(read_file_fields(one, out));
  check_limit("a message", out.extra.attachments.size(), limits::attachments_per_message,
              "attachments");
  if (!out.extra.attachments.empty()) { // Any other body is an unknown field then.
    out.body = get_text(in, "text", limits::text_bytes);
    return;
  }
  auto what = in.only_of({"text", "kind", "file", "location"});
  if (what == "text") {
    out.body = need_text(in, "text", limits::text_bytes);
  } else if (what == "kind") {
    out.kind = need_text(in, "kind", limits::kind_bytes);
    out.body = in.get_bytes("body");
    check_limit("'body'", out.body.size(), limits::text_bytes, "bytes");
  } else if (what == "file") {
    out.extra.thing = read_file_fields(in.inner("file"), out);
  } else {
    out.extra.thing = read_location(in.inner("location"));
  }
}

/// The places are checked as the node does it. The users get their names later.
void read_mentions(wire::fields& in, message_line& out) {
  auto& extra = out.extra;
  for (auto user : in.get<std::vector<std::string_view>>("mentions"))
    extra.mentions.push_back(marked_user(in, "mentions", user));
  for (auto& one : in.list("mention_spans")) {
    extra.mention_spans.push_back(
      {need_user(one, "user"), one.need<uint32_t>("offset"), one.need<uint32_t>("length")});
    one.end();
  }
  check_limit("a message", wire::mentioned_in(extra).size(), limits::mentions_per_message,
              "mentions");
  check_limit("a message", extra.mention_spans.size(), limits::mention_spans_per_message,
              "spans of mentions");
  if (extra.mention_spans.empty())
    return;
  auto named = out.for_batch().content.with([](wire::content_extra& x) {
    for (auto& span : x.mention_spans)
      span.user = service_name;
  });
  if (auto why = wire::why_wrong_spans(named); !why.empty())
    throw wire::bad_json{why};
}

std::vector<wire::imported_reaction> read_reactions(wire::fields& in) {
  std::vector<wire::imported_reaction> result;
  std::map<std::string_view, std::set<std::string_view>> by_user;
  std::set<std::string_view> kinds;
  for (auto& one : in.list("reactions")) {
    auto user = need_user(one, "user");
    auto reaction = need_text(one, "reaction", limits::reaction_bytes);
    one.end();
    if (by_user[user].insert(reaction).second) // A repeat changes nothing, as in a chat.
      result.push_back({user, reaction});
    kinds.insert(reaction);
  }
  for (auto& [user, own] : by_user)
    check_limit("a message", own.size(), limits::reactions_per_member, "reactions of one user");
  check_limit("a message", kinds.size(), limits::reactions_per_message, "different reactions");
  return result;
}

} // namespace

std::vector<message_line::file_fields> message_line::files() {
  auto alone = std::get_if<wire::file>(&extra.thing);
  std::vector<file_fields> result;
  for (auto& file : alone != nullptr ? std::span{alone, 1} : std::span{extra.attachments}) {
    result.push_back({file.hash, file.size});
    if (!file.thumbnail.empty())
      result.push_back({file.thumbnail.hash, file.thumbnail.size});
  }
  return result;
}

wire::imported_message message_line::for_batch() const {
  wire::imported_message result{sender, time,    {kind, body}, reactions, pinned,
                                edited, deleted, annotations,  ballots,   poll_ended,
                                apart,  picture, remind};
  result.keeps_unread = keeps_unread;
  if (extra.thing.index() != 0 || extra.interrupted || extra.is_composed())
    result.content.extra = std::make_shared<const wire::content_extra>(extra);
  return result;
}

seq_t message_line::seqs() const {
  return wire::imported_message{
    .sender{}, .reactions = reactions, .edited = edited, .ballots = ballots}
    .seqs();
}

user_line read_user_line(wire::fields& in) {
  auto text = [&in](const char* name, size_t most) {
    return in.has(name) ? std::optional<std::string>{get_text(in, name, most)} : std::nullopt;
  };
  auto truth = [&in](const char* name) {
    return in.has(name) ? std::optional{in.get<bool>(name)} : std::nullopt;
  };
  user_line result;
  result.display_name = text("display_name", limits::display_name_bytes);
  result.avatar = text("avatar", limits::avatar_bytes);
  result.avatar_trusted = truth("avatar_trusted") == true;
  result.directory = text("directory", limits::directory_bytes);
  if (in.has("rights"))
    result.rights = get_rights_name(in, "rights");
  result.locked = truth("locked");
  result.locked_until = get_end(in, "locked_until");
  result.deactivated = truth("deactivated") == true;
  result.confined = truth("confined");
  result.moderator = truth("moderator");
  result.data = get_data(in, limits::data_bytes);
  if (!is_readable_name(result.display_name.value_or("")))
    throw wire::bad_json{"a display name must not be blank or contain text direction marks"};
  in.end();
  return result;
}

head_line read_head_line(json_line& line) {
  auto& in = line.fields();
  auto is_room = line.type() == line_type::room;
  head_line result;
  result.name = is_room ? read_room_name(in) : read_chat_name(in);
  result.head.time = get_time(in, "time");
  if (is_room)
    read_room_settings(in, result);
  in.end();
  return result;
}

message_line read_message_line(wire::fields& in) {
  message_line result;
  result.deleted = in.get<bool>("deleted");
  if (!result.deleted || in.has("sender"))
    result.sender = need_user(in, "sender");
  if (result.deleted) // All else is an unknown field then.
    return result;
  read_message_body(in, result);
  read_mentions(in, result);
  auto names_sender =
    in.has("forwarded") && in.value("forwarded") == result.sender; // As in a send.
  if (names_sender || in.get<bool>("forwarded"))
    result.extra.forwarded = result.sender;
  result.extra.data = get_data(in, limits::data_bytes);
  result.reactions = read_reactions(in);
  result.extra.mention_all = in.get<bool>("mention_all");
  result.pinned = in.get<bool>("pinned");
  result.edited = in.get<bool>("edited");
  result.extra.alert = in.get<wire::alert>("alert");
  result.extra.interrupted = in.get<bool>("interrupted");
  if (result.extra.interrupted && !result.for_batch().content.is_text())
    throw wire::bad_json{"only a text can be 'interrupted'"};
  return result;
}

uint32_t read_disappearing(wire::fields& in) {
  constexpr std::chrono::seconds least = limits::disappearing_min;
  constexpr std::chrono::seconds most = limits::disappearing_max;
  auto seconds = in.get<uint32_t>("disappearing");
  if (seconds != 0 && (seconds < least.count() || seconds > most.count()))
    in.refuse("disappearing",
              std::to_string(least.count()) + " to " + std::to_string(most.count()) + " seconds");
  return seconds;
}

wire::imported_ban read_ban_line(wire::fields& in) {
  wire::imported_ban result{need_user(in, "user"), get_end(in, "until"),
                            get_text(in, "reason", limits::ban_reason_bytes)};
  if (result.until == wire::for_ever)
    result.until = 0;
  in.end();
  return result;
}

} // namespace parley::ctl::transfer
