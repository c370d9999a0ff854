#include "schema/client/content.hpp"
#include "schema/client.json.hpp"

#include <algorithm>
#include <memory>
#include <utility>

// What a message says, in requests and in answers.

namespace parley::wire {

namespace {

/// Writes the address of the message's next file.
void write_url(json_writer& out, const char* parameter = "") {
  auto& [first, index] = out.files;
  if (!first.empty())
    write_value(out, "url",
                first + (index == 0 ? "" : "&index=" + std::to_string(index)) + parameter);
}

/// Writes a text that ends with the line that stands for the attachments.
void write_fallback(json_writer& out, const content& x) {
  std::string text{x.is_text() ? x.body : ""};
  auto line = fallback_line(x.extra->attachments.size(), !text.empty());
  write_value(out, "text", text + line);
  write_value(out, "fallback", line.size());
}

void write_additions(json_writer& out, const content_extra& x) {
  if (!x.summary.empty())
    write_value(out, "summary", x.summary);
  if (!x.push.empty())
    write_object<in_json::PushText>(out, "push", x.push);
  if (x.poll)
    write_object<in_json::Poll>(out, "poll", x.poll);
  if (x.also_in_room)
    write_value(out, "also_in_room", true);
}

void write_picture_url(json_writer& out, cursor at) {
  if (at.seq == 0 || out.style.addresses == nullptr)
    return;
  if (auto address = out.style.addresses->of_message(at); !address.empty())
    write_value(out, "picture_url", address + "&picture=true");
}

} // namespace

void write_picture_address(json_writer& out, const annotation& x) {
  if (x.picture)
    write_picture_url(out, out.message);
}

void write_picture_address(json_writer& out, const conversation& x) {
  write_picture_url(out, {x.id, x.picture});
}

void write_picture_address(json_writer& out, const room& x) {
  write_picture_url(out, {x.id, x.picture});
}

void write_picture_size(json_writer& out, const file& x) {
  if (x.width != 0 || x.height != 0) {
    write_value(out, "width", x.width);
    write_value(out, "height", x.height);
  }
  write_url(out);
  ++out.files.written;
}

void read_picture_size(fields& in, file& x) {
  read_value(in, "width", x.width);
  read_value(in, "height", x.height);
  in.get<std::string_view>("url"); // Messages have it, and a client may send their file on.
}

void write_file_address(json_writer& out, const sealed_file&) {
  write_url(out);
  ++out.files.written;
}

void read_file_address(fields& in, sealed_file&) {
  in.get<std::string_view>("url");
}

void write_file_address(json_writer& out, const thumbnail&) {
  write_url(out, "&thumbnail=true");
}

void read_file_address(fields& in, thumbnail&) {
  in.get<std::string_view>("url");
}

void write_content(json_writer& out, const content& x) {
  if (x.extra) {
    if (x.extra->reply_to != 0)
      write_value(out, "reply_to", x.extra->reply_to);
    if (!x.extra->mentions.empty())
      write_value(out, "mentions", x.extra->mentions);
    if (x.has_mention_spans())
      write_objects<in_json::MentionSpan>(out, "mention_spans", x.extra->mention_spans);
    if (!x.extra->forwarded.empty())
      write_value(out, "forwarded", x.extra->forwarded);
    if (x.extra->interrupted)
      write_value(out, "interrupted", true);
    if (x.has_data())
      write_json(out, "data", x.extra->data);
    if (x.has_attachments())
      write_objects<in_json::File>(out, "attachments", x.extra->attachments);
    if (x.extra->thread != 0)
      write_value(out, "thread", x.extra->thread);
    if (x.extra->mention_all)
      write_value(out, "mention_all", true);
    if (x.extra->expires != 0)
      write_value(out, "expires", x.extra->expires);
    if (x.extra->alert != alert::normal)
      write_enum(out, "alert", x.extra->alert, words::alert);
    write_additions(out, *x.extra);
    if (auto what = std::get_if<file>(&x.extra->thing))
      return write_object<in_json::File>(out, "file", *what);
    if (auto where = std::get_if<location>(&x.extra->thing))
      return write_object<in_json::Location>(out, "location", *where);
    if (auto what = x.as_sealed())
      return write_object<in_json::Sealed>(out, "sealed", *what);
  }
  if (out.style.has_fallback_lines && x.has_attachments())
    write_fallback(out, x);
  else if (x.is_text())
    write_value(out, "text", x.body);
  if (!x.is_text()) {
    write_value(out, "kind", x.kind);
    write_bytes(out, "body", x.body);
  }
}

void read_content(fields& in, content& x) {
  content_extra extra{{},
                      in.get<seq_t>("reply_to"),
                      in.get<std::vector<std::string_view>>("mentions"),
                      user_in(in, "forwarded")};
  read_objects<in_json::File>(in, "attachments", extra.attachments);
  read_objects<in_json::MentionSpan>(in, "mention_spans", extra.mention_spans);
  auto things = {"text", "kind", "file", "location", "sealed"};
  auto is_bare = !extra.attachments.empty()
                 && std::ranges::none_of(things, [&in](auto name) { return in.has(name); });
  auto what = is_bare ? "text" : in.only_of({"text", "kind", "file", "location", "sealed"});
  if (what == "text") {
    read_value(in, "text", x.body);
  } else if (what == "kind") {
    read_value(in, "kind", x.kind);
    read_bytes(in, "body", x.body);
  } else if (what == "file") {
    read_object<in_json::File>(in, "file", extra.thing.emplace<file>());
  } else if (what == "sealed") {
    read_object<in_json::Sealed>(in, "sealed", extra.thing.emplace<sealed>());
  } else {
    read_object<in_json::Location>(in, "location", extra.thing.emplace<location>());
  }
  extra.interrupted = in.get<bool>("interrupted");
  read_json(in, "data", extra.data);
  read_value(in, "thread", extra.thread);
  read_value(in, "mention_all", extra.mention_all);
  read_exact_time(in, "expires", extra.expires);
  read_enum(in, "alert", extra.alert, words::alert);
  read_value(in, "summary", extra.summary);
  read_object<in_json::PushText>(in, "push", extra.push);
  read_object<in_json::Poll>(in, "poll", extra.poll);
  read_value(in, "also_in_room", extra.also_in_room);
  if (auto fallback = in.get<uint32_t>("fallback"); !extra.attachments.empty())
    x.body.remove_suffix(std::min<size_t>(fallback, x.body.size()));
  if (extra.thing.index() != 0 || extra.interrupted || extra.is_composed())
    x.extra = std::make_shared<const content_extra>(std::move(extra));
}

} // namespace parley::wire
