#include "tools/parleyctl/transfer/import/addition_fields.hpp"

#include "schema/client/content.hpp"
#include "schema/client/imported_additions.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/text/base64.hpp"

#include <algorithm>
#include <cctype>

namespace parley::ctl::transfer {

namespace {

std::string_view need_label(wire::fields& in, const char* name) {
  auto text = need_text(in, name, limits::label_bytes);
  auto is_allowed = [](unsigned char x) {
    return std::isalnum(x) != 0 || x == '.' || x == ':' || x == '_' || x == '-';
  };
  if (!std::ranges::all_of(text, is_allowed))
    in.refuse(name, "made of a-z A-Z 0-9 . : _ -");
  return text;
}

wire::push_text read_push(wire::fields in) {
  wire::push_text result{get_text(in, "title", limits::summary_bytes),
                         get_text(in, "text", limits::summary_bytes),
                         in.is_blank("sound") ? "" : need_label(in, "sound")};
  in.end();
  return result;
}

wire::poll read_poll(wire::fields in) {
  wire::poll result{in.need<std::vector<std::string_view>>("options"), in.get<uint32_t>("votes"),
                    get_end(in, "ends")};
  check_limit("a poll", result.options.size(), limits::poll_options, "options");
  if (result.options.size() < 2 || std::ranges::count(result.options, "") != 0)
    in.refuse("options", "a list of at least two texts that are not empty");
  for (auto option : result.options)
    check_limit("an option", option.size(), limits::poll_option_bytes, "bytes");
  check_limit("this poll", result.votes, result.options.size(), "'votes'");
  in.end();
  return result;
}

/// The seq 1 lies before every edit.
wire::annotation read_annotation(wire::fields& in) {
  in.require("data");
  wire::annotation result{need_label(in, "name"), get_data(in, limits::annotation_bytes),
                          in.get<bool>("before_edit") ? 1u : 0u};
  in.end();
  return result;
}

wire::imported_ballot read_ballot(wire::fields& in) {
  wire::imported_ballot result{need_user(in, "user"), in.need<std::vector<uint64_t>>("options")};
  in.end();
  return result;
}

} // namespace

void read_additions(wire::fields& in, message_line& out) {
  out.extra.summary = get_text(in, "summary", limits::summary_bytes);
  if (in.has("push"))
    out.extra.push = read_push(in.inner("push"));
  if (in.has("poll")) {
    need_text(in, "text", SIZE_MAX); // The text is the question.
    out.extra.poll = std::make_shared<const wire::poll>(read_poll(in.inner("poll")));
  }
  out.extra.also_in_room = in.get<bool>("also_in_room");
  out.apart = in.get<bool>("apart");
  out.keeps_unread = in.get<bool>("keeps_unread");
  out.poll_ended = in.get<bool>("poll_ended");
  for (auto& one : in.list("annotations"))
    out.annotations.push_back(read_annotation(one));
  for (auto& one : in.list("ballots"))
    out.ballots.push_back(read_ballot(one));
  out.picture = read_picture(in, limits::link_picture_bytes);
  out.remind = in.get<uint32_t>("remind");
  if (!has_additions(out))
    return;
  if (auto why = wire::why_wrong_additions(out.for_batch()); !why.empty())
    throw wire::bad_json{why};
}

std::string_view read_picture(wire::fields& in, size_t most_bytes) {
  if (in.is_blank("picture"))
    return {};
  auto bytes = in.keep(from_base64(in.get<std::string_view>("picture")));
  check_limit("'picture'", bytes.size(), most_bytes, "bytes");
  if (wire::picture_type(bytes).empty())
    throw wire::bad_json{"'picture' must be a PNG, JPEG, GIF or WebP in base64"};
  return bytes;
}

bool has_additions(const message_line& x) {
  return x.extra.has_additions() || x.apart || x.poll_ended || !x.annotations.empty()
         || !x.ballots.empty() || !x.picture.empty() || x.remind != 0
         || x.reactions.size() >= limits::import_records;
}

} // namespace parley::ctl::transfer
