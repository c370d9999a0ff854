#include "schema/client.json.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/json/text.hpp"
#include "schema/json/words.hpp"

#include <algorithm>
#include <string>

// The entries of a timeline: messages, events, revisions and tombstones.

namespace parley::wire {

// -- events -----------------------------------------------------------------------------------

void write_event_values(json_writer& out, const event& x) {
  write_value(out, "event", phrase_of(x.kind));
  if (x.kind == event_kind::appointed || x.kind == event_kind::inviters_changed
      || x.kind == event_kind::mention_all_changed)
    write_value(out, "role", name_of(x.role));
  if (x.kind == event_kind::access_changed) {
    write_value(out, "access", phrase_of(x.access));
    write_value(out, "access_kind", name_of(x.access));
  }
  if (x.kind == event_kind::keep_changed)
    write_object<in_json::Retention>(out, "keep", x.keep);
}

void read_event_values(fields& in, event& x) {
  read_enum(in, "role", x.role, words::role);
  read_enum(in, "access_kind", x.access, words::access);
  read_object<in_json::Retention>(in, "keep", x.keep);
}

// -- the body of a message --------------------------------------------------------------------

namespace {

/// Readers of JSON also get spans for derived names that their writer gave none.
void write_shown(json_writer& out, const content& x) {
  if (!may_have_derived_name(x.body))
    return write_content(out, x);
  write_content(out, x.with([&x](content_extra& extra) { extra.mention_spans = spans_of(x); }));
}

/// Clients show reactions in the order in which they are written, so that order is fixed.
void write_reactions(json_writer& out, auto all) {
  auto write_each = [&](std::string_view name, auto number_of) {
    if (!all.empty())
      out.key(name).object([&] {
        for (auto& x : all)
          out.escaped_key(x.what).number(uint64_t{number_of(x)});
      });
  };
  std::ranges::sort(all, {}, [](auto& x) { return x.what; });
  write_each("reactions", [](auto& x) { return x.count; });
  std::vector<std::string_view> own;
  for (auto& x : all)
    if (x.own)
      own.push_back(x.what);
  if (!own.empty())
    write_value(out, "own_reactions", own);
  std::erase_if(all, [](auto& x) { return x.record == 0; });
  write_each("reaction_records", [](auto& x) { return x.record; });
}

/// Returns the address of the message's first file, or an empty text. The file of an edited
/// message stands in the record of its last edit, but attachments do not.
std::string address_of_files(const message& x, const file_addresses& addresses) {
  auto now = std::get_if<revised>(&x.body);
  auto change = std::get_if<revision>(&x.body);
  auto what = now != nullptr      ? &now->content
              : change != nullptr ? &change->content
                                  : std::get_if<content>(&x.body);
  if (what == nullptr || !what->extra)
    return {};
  if (what->has_attachments())
    return addresses.of_message({x.conversation, x.seq});
  auto has_file = what->as_sealed() != nullptr ? !what->as_sealed()->files.empty()
                                               : std::holds_alternative<file>(what->extra->thing);
  auto seq = now != nullptr && now->edited != 0 ? now->edited : x.seq;
  return has_file ? addresses.of_message({x.conversation, seq}) : "";
}

struct body_writer {
  json_writer& out;

  void operator()(const content& x) const {
    out.key("type").string("message");
    write_shown(out, x);
  }

  void operator()(const event& x) const {
    out.key("type").string("event");
    in_json::Event::write(out, x);
  }

  void operator()(const revision& x) const {
    out.key("type").string("revision");
    write_value(out, "target", x.target);
    write_value(out, "change", name_of(x.kind));
    if (x.keeps_file)
      write_value(out, "keeps_file", true);
    if (x.kind == revision_kind::edit)
      return write_shown(out, x.content);
    if (x.message != 0)
      write_value(out, "message", x.message);
    if (x.thread != 0)
      write_value(out, "thread", x.thread);
    if (x.kind == revision_kind::recall)
      return;
    write_value(out, "reaction", x.reaction);
    write_value(out, "count", x.count);
  }

  void operator()(const revised& x) const {
    (*this)(x.content);
    if (x.edited != 0)
      write_value(out, "edited", x.edited);
    if (x.replies != 0) {
      write_value(out, "replies", x.replies);
      write_value(out, "last_reply", x.last_reply);
    }
    write_reactions(out, x.reactions);
    if (!x.annotations.empty())
      write_objects<in_json::Annotation>(out, "annotations", x.annotations);
    if (x.tally)
      write_object<in_json::Tally>(out, "tally", x.tally);
  }

  void operator()(const tombstone& x) const {
    out.key("type").string("tombstone");
    in_json::Tombstone::write(out, x);
  }

  void operator()(const unknown&) const {
    out.key("type").string("unknown");
  }
};

void read_revision(fields& in, revision& x) {
  x.target = in.need<seq_t>("target");
  x.kind = in.need<revision_kind>("change");
  if (x.kind == revision_kind::edit)
    read_content(in, x.content);
  read_value(in, "keeps_file", x.keeps_file);
  read_value(in, "reaction", x.reaction);
  read_value(in, "count", x.count);
  read_value(in, "message", x.message);
  if (x.kind == revision_kind::recall)
    read_value(in, "thread", x.thread);
}

void read_revised(fields& in, revised& x) {
  read_content(in, x.content);
  read_value(in, "edited", x.edited);
  read_value(in, "replies", x.replies);
  read_value(in, "last_reply", x.last_reply);
  read_objects<in_json::Annotation>(in, "annotations", x.annotations);
  read_object<in_json::Tally>(in, "tally", x.tally);
  if (in.has("reactions"))
    for (auto& [what, count] : in.object("reactions").items())
      x.reactions.push_back({in.keep(what), count.get<uint32_t>()});
  if (in.has("reaction_records"))
    for (auto records = in.inner("reaction_records"); auto& y : x.reactions)
      y.record = records.get<seq_t>(y.what);
  std::vector<std::string_view> own;
  read_value(in, "own_reactions", own);
  for (auto& y : x.reactions)
    y.own = std::ranges::count(own, y.what) != 0;
}

} // namespace

void write_message_body(json_writer& out, const message& x) {
  if (x.device)
    out.key("client_id").object([&] {
      write_short_id(out, "device", x.device);
      write_decimal(out, "counter", x.counter);
    });
  if (out.style.addresses != nullptr)
    out.files = {address_of_files(x, *out.style.addresses)};
  out.message = {x.conversation, x.seq};
  std::visit(body_writer{out}, x.body);
}

void append_members(std::string& out, const message& x) {
  json_writer members;
  in_json::Message::write(members, x);
  out += std::move(members).take();
}

void read_message_body(fields& in, message& x) {
  if (in.has("client_id")) {
    auto id = in.inner("client_id");
    read_short_id(id, "device", x.device);
    read_decimal(id, "counter", x.counter);
  }
  auto type = in.get<std::string_view>("type");
  if (type == "event")
    in_json::Event::read(in, x.body.emplace<event>());
  else if (type == "revision")
    read_revision(in, x.body.emplace<revision>());
  else if (type == "tombstone")
    in_json::Tombstone::read(in, x.body.emplace<tombstone>());
  else if (!type.empty() && type != "message") // A later kind fills its place, and shows nothing.
    x.body.emplace<tombstone>().why = tombstone_kind::hidden;
  else if (in.has("edited") || in.has("reactions") || in.has("replies") || in.has("annotations")
           || in.has("tally"))
    read_revised(in, x.body.emplace<revised>());
  else
    read_content(in, x.body.emplace<content>());
}

// -- messages in stored frames ----------------------------------------------------------------

namespace {

/// Calls `use` with the message of a stored frame, if it has one.
void with_message_in(std::string_view record, const auto& use) {
  frame bytes{record};
  auto stored = decode_server(bytes);
  if (auto x = stored ? std::get_if<message>(&stored->body) : nullptr)
    use(*x);
}

std::string_view record_of(fields in) {
  message x;
  in_json::Message::read(in, x);
  return in.keep(encode_answer(0, std::move(x)));
}

} // namespace

void write_message(json_writer& out, std::string_view name, std::string_view x) {
  with_message_in(x, [&](auto& found) { write_object<in_json::Message>(out, name, found); });
}

void write_message(json_writer& out, std::string_view name,
                   const std::vector<std::string_view>& xs) {
  auto write = [&](auto& found) { out.object([&] { in_json::Message::write(out, found); }); };
  out.key(name).list(xs, [&](auto x) { with_message_in(x, write); });
}

void read_message(fields& in, const char* name, std::string_view& x) {
  if (in.has(name))
    x = record_of(in.inner(name));
}

void read_message(fields& in, const char* name, std::vector<std::string_view>& xs) {
  for (auto& element : in.list(name))
    xs.push_back(record_of(element));
}

} // namespace parley::wire
