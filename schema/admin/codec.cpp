#include "schema/admin.hpp"

#include "schema/admin.mapping.hpp"
#include "schema/cluster_settings.hpp"

#include <algorithm>

// What the generator leaves to be written by hand for admin.capnp and webhook.capnp. The two belong
// together: commands have webhooks in them, and stored events have facts.

namespace parley {

// -- rules ------------------------------------------------------------------------------------

bool zero_follows_every_message(trace_rule& x) {
  x.every = std::max(x.every, 1u);
  return true;
}

bool settle_filters(webhook& x) {
  x.settle();
  return true;
}

bool has_known_type(const stored_event& x) {
  return x.type < event_type::types;
}

// -- fields that are mapped by hand -----------------------------------------------------------

namespace admin::schema {

bool get_about(Command::Reader in, give_command& x) {
  auto count = std::get_if<count_erasures>(&x.what);
  return count == nullptr || mapping::get(in.getAbout(), *count);
}

void put_about(Command::Builder out, const give_command& x) {
  if (auto count = std::get_if<count_erasures>(&x.what))
    mapping::put(out.initAbout(), *count);
}

bool get_error(AdminReply::Reader in, error& x) {
  auto why = in.getError();
  auto code = static_cast<ec>(why.getCode());
  x = {code < ec::ec_count ? code : ec::internal, view(why.getText())};
  return true;
}

void put_error(AdminReply::Builder out, const error& x) {
  mapping::put(out.initError(), wire::error{x.code, x.text});
}

} // namespace admin::schema

namespace webhook_schema {

bool get_facts(Event::Reader in, stored_event& x) {
  frame bytes;
  if (!mapping::get(in.getFacts(), bytes))
    return false;
  if (bytes.empty())
    return true;
  auto reply = admin::decode_reply(bytes);
  auto found = reply ? std::get_if<facts>(&reply->body) : nullptr;
  if (found != nullptr)
    x.what = std::move(*found);
  return found != nullptr;
}

void put_facts(Event::Builder out, const stored_event& x) {
  auto bytes = x.what.empty() ? frame{} : admin::encode(admin::reply{0, x.what});
  out.setFacts(as_data(bytes.bytes()));
}

bool get_fields(Places::Reader in, std::vector<webhook_place>& xs) {
  return mapping::get(in.getAll(), xs);
}

void put_fields(Places::Builder out, const std::vector<webhook_place>& xs) {
  mapping::put(out.initAll(count_of(xs)), xs);
}

} // namespace webhook_schema

// -- frames and rows --------------------------------------------------------------------------

std::optional<admin::request> admin::decode_request(const frame& bytes) {
  return mapping::decode<schema::AdminRequest, request>(bytes.bytes());
}

std::optional<admin::reply> admin::decode_reply(const frame& bytes) {
  return mapping::decode<schema::AdminReply, reply>(bytes.bytes());
}

frame admin::encode(const request& x) {
  return mapping::encode<schema::AdminRequest>(x);
}

frame admin::encode(const reply& x) {
  return mapping::encode<schema::AdminReply>(x);
}

frame encode(const cluster_settings& x) {
  return mapping::encode<webhook_schema::Webhooks>(x);
}

frame encode(const std::vector<webhook_place>& xs) {
  return mapping::encode<webhook_schema::Places>(xs);
}

frame encode(const stored_event& x) {
  return mapping::encode<webhook_schema::Event>(x);
}

settings_ptr decode_settings(std::string_view bytes) {
  return mapping::decode<webhook_schema::Webhooks, settings_ptr>(bytes).value_or(nullptr);
}

std::optional<std::vector<webhook_place>> decode_places(std::string_view bytes) {
  return mapping::decode<webhook_schema::Places, std::vector<webhook_place>>(bytes);
}

std::optional<stored_event> decode_stored_event(std::string_view bytes) {
  return mapping::decode<webhook_schema::Event, stored_event>(bytes);
}

} // namespace parley
