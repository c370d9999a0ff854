#include "schema/json/request.hpp"

#include "schema/client.json.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"
#include "schema/json/words.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <charconv>

// Requests: the shapes that client.capnp leaves to be written by hand, and the frames. Nodes read
// them, and clients write them.

namespace parley::wire {

using nlohmann::json;

// -- logins and devices -----------------------------------------------------------------------

void write_credentials(json_writer& out, const login& x) {
  if (!x.jwt.empty())
    write_value(out, "jwt", x.jwt);
  else if (!x.token.empty())
    write_bytes(out, "token", x.token);
  else
    write_value(out, "password", x.password);
}

void read_credentials(fields& in, login& x) {
  auto what = in.only_of({"password", "token", "jwt"});
  if (what != "jwt")
    in.require("name");
  read_value(in, "password", x.password);
  read_bytes(in, "token", x.token);
  read_value(in, "jwt", x.jwt);
  if (what == "token" && x.token.empty())
    throw bad_json{"'token' is empty"};
}

void write_resume(json_writer& out, const login& x) {
  write_objects<in_json::Cursor>(out, "resume", x.resume);
}

/// core::json_stream has taken `auto_ack` out.
void read_resume(fields& in, login& x) {
  read_objects<in_json::Cursor>(in, "resume", x.resume);
}

void write_which_devices(json_writer& out, const revoke& x) {
  if (x.others)
    return write_value(out, "others", true);
  out.key("devices").list(x.devices, [&out](auto id) { out.hex({id}); });
}

void read_which_devices(fields& in, revoke& x) {
  in.only_of({"devices", "others"});
  read_value(in, "others", x.others);
  for (auto id : in.get<std::vector<device_id>>("devices"))
    x.devices.push_back(id.value);
}

// -- messages ---------------------------------------------------------------------------------

void write_addressee(json_writer& out, const auto& x) {
  write_value(out, "to", x.user.empty() ? in_hex(x.conversation) : "@" + std::string{x.user});
}

void read_addressee(fields& in, auto& x) {
  if (auto to = in.need<std::string_view>("to"); to.starts_with('@'))
    x.user = to.substr(1);
  else
    read_value(in, "to", x.conversation);
}

void write_growing_text(json_writer& out, const grow& x) {
  write_addressee(out, x);
  if (x.step != grow_step::interrupt)
    write_content(out, x.content);
}

void read_growing_text(fields& in, grow& x) {
  read_addressee(in, x);
  if (x.step != grow_step::interrupt)
    read_content(in, x.content);
}

void write_change(json_writer& out, const revise& x) {
  write_value(out, "target", x.what.target);
  write_value(out, "change", name_of(x.what.kind));
  if (x.what.drops_attachments)
    out.key("attachments").raw("[]");
  if (x.what.kind == revision_kind::edit)
    write_content(out, x.what.content);
  else if (x.what.kind != revision_kind::recall)
    write_value(out, "reaction", x.what.reaction);
}

void read_change(fields& in, revise& x) {
  x.what.target = in.need<seq_t>("target");
  x.what.kind = in.need<revision_kind>("change");
  if (x.what.kind == revision_kind::edit)
    read_content(in, x.what.content);
  else if (x.what.kind != revision_kind::recall)
    x.what.reaction = in.need<std::string_view>("reaction");
  x.what.drops_attachments = x.what.kind == revision_kind::edit && in.has("attachments")
                             && !x.what.content.has_attachments();
}

// -- rooms and contacts -----------------------------------------------------------------------

void write_entrance(json_writer& out, const create_room& x) {
  write_value(out, "access", name_of(x.entrance()));
}

void read_entrance(fields& in, create_room& x) {
  read_value(in, "access", x.access);
}

void write_contact_change(json_writer& out, const change_contact& x) {
  write_enum(out, "change", x.what, words::change_contact);
  write_value(out, "text", x.text);
}

void read_contact_change(fields& in, change_contact& x) {
  in.require("change");
  read_enum(in, "change", x.what, words::change_contact);
  read_value(in, "text", x.text);
}

void write_link_change(json_writer& out, const change_links& x) {
  if (x.what != link_change::list)
    write_enum(out, "change", x.what, words::links_request);
  if (x.what == link_change::make) {
    write_bytes(out, "code", x.code);
    write_value(out, "seconds", x.seconds);
    write_value(out, "uses", x.uses);
  } else if (x.what == link_change::revoke) {
    write_short_id(out, "link", x.id);
  }
}

/// A new link without a code gets a random one.
void read_link_change(fields& in, change_links& x) {
  read_enum(in, "change", x.what, words::links_request);
  if (x.what == link_change::make) {
    x.code = in.has("code") ? in.get_bytes("code")
                            : in.keep(make_token().substr(0, limits::link_code_bytes));
    read_value(in, "seconds", x.seconds);
    read_value(in, "uses", x.uses);
  } else if (x.what == link_change::revoke) {
    read_short_id(in, "link", x.id);
  }
}

// -- pages ------------------------------------------------------------------------------------

void write_list_place(json_writer& out, const list_conversations& x) {
  write_value(out, "which", name_of(x.which));
  if (x.after)
    write_value(out, "page", list_page_text(x.after, x.active, x.pinned, x.by_sort_time));
}

/// `page` is what the answer before called `next`: see list_page_text(). It decides the order.
void read_list_place(fields& in, list_conversations& x) {
  x.which = in.get("which", conversation_list::shown);
  auto page = in.get<std::string_view>("page");
  if (page.empty())
    return;
  auto active = page.find('.');
  auto pinned = page.rfind('.');
  auto whole = active != std::string_view::npos && pinned > active
               && from_hex(page.substr(0, active), x.after);
  if (whole) {
    auto end = page.data() + pinned;
    whole = std::from_chars(page.data() + active + 1, end, x.active).ptr == end;
    auto flags = page.substr(pinned + 1);
    x.pinned = flags == "1" || flags == "3";
    x.by_sort_time = flags == "2" || flags == "3";
  }
  if (!whole)
    in.refuse("page", "the 'next' of an answer");
}

void write_page_before(json_writer&, const auto&) {}

void read_page_before(fields& in, auto& x) {
  read_page(in, "page", x.before);
}

void write_rest_of_notice(json_writer&, const notice_place&) {}

void read_rest_of_notice(fields& in, notice_place&) {
  in.skip_rest();
}

// -- frames -----------------------------------------------------------------------------------

frame read_request(uint64_t number, std::string_view member, const json& given,
                   const json_asker& by) {
  return read_request(number, member, tape_of(given).front(), by);
}

frame read_request(uint64_t number, std::string_view member, const json_token& given,
                   const json_asker& by) {
  auto& members = in_json::ClientFrame::members;
  auto at = std::ranges::find(members, member);
  if (member.empty() || at == std::end(members))
    throw bad_json{"'" + std::string{member} + "' is not a known request"};
  if (!given.is<json_token::object>())
    refuse_value(member, "an object", given.tree());
  json_context context{by};
  fields in{given, context};
  client_frame result{number, {}};
  in_json::ClientFrame::read(static_cast<size_t>(at - members), in, result.body);
  in.end();
  return encode(result);
}

named_json to_json(const client_body& x) {
  auto member = in_json::ClientFrame::members[x.index()];
  return {member.empty() ? "none" : member, tree_of<in_json::ClientFrame>(x)};
}

} // namespace parley::wire
