#include "actors/core/mail/mail_codec.hpp"

#include "schema/admin.hpp"
#include "schema/codec.hpp"
#include "schema/mail.mapping.hpp"

#include <memory>

// What the generator leaves to be written by hand for mail.capnp. Most of it is mail that travels
// as a frame of another schema: an outbox row, a request of a client or a command.

namespace parley {

// -- rules ------------------------------------------------------------------------------------

/// The kind is not transmitted, because releases up to 0.4.0 do not know it.
bool derive_caller_kind(origin& x) {
  auto has_scopes = x.scopes != scope::all;
  if (!x.user)
    x.kind = caller_kind::anonymous;
  else if (!x.viewed_rooms.empty())
    x.kind = caller_kind::viewer;
  else if (x.file.seq != 0)
    x.kind = caller_kind::file_ticket;
  else if (!x.actor.empty())
    x.kind = caller_kind::acting_backend;
  else if (x.role == record::role::service)
    x.kind = has_scopes ? caller_kind::api_key : caller_kind::service_token;
  else
    x.kind = caller_kind::user;
  if (!has_scopes)
    x.scopes = x.kind == caller_kind::acting_backend ? scope::act : scope::none;
  return true;
}

/// Earlier builds send only what is shown.
bool truly_covers_shown(receipt& x) {
  x.truly.merge(x.shown);
  return true;
}

bool has_known_values(const presence_note& x) {
  return x.kind <= note_kind::unwanted && x.state <= wire::presence_state::online;
}

bool map_unknown_reason(parcel& x) {
  if (x.close >= ec::ec_count)
    x.close = ec::internal;
  return true;
}

namespace mail_schema {

namespace {

capnp::Data::Reader data_of(const frame& x) {
  return as_data(x.bytes());
}

template <class Row>
std::optional<Row> row_in(capnp::Data::Reader in) {
  frame bytes;
  return mapping::get(in, bytes) ? record::decode<Row>(bytes.bytes()) : std::nullopt;
}

} // namespace

// -- requests and commands --------------------------------------------------------------------

bool get_scopes(Origin::Reader in, origin& x) {
  x.scopes = in.getScopes();
  return true;
}

void put_scopes(Origin::Builder out, const origin& x) {
  auto is_limited = x.kind == caller_kind::acting_backend
                      ? (x.scopes & scope::act) == 0
                      : x.kind == caller_kind::api_key || x.scopes != scope::none;
  out.setScopes(is_limited ? x.scopes : scope::all);
}

bool get_frames(Requests::Reader in, requests& x) {
  for (auto element : in.getFrames()) {
    frame bytes;
    auto asked = mapping::get(element, bytes) ? wire::decode_client(bytes) : std::nullopt;
    if (!asked)
      return false;
    x.items.push_back({asked->request, std::move(asked->body), std::move(bytes), in.getProbing()});
  }
  return true;
}

void put_frames(Requests::Builder out, const requests& x) {
  auto frames = out.initFrames(count_of(x.items));
  for (capnp::uint i = 0; i < frames.size(); ++i)
    frames.set(i, data_of(x.items[i].bytes));
  out.setProbing(!x.items.empty() && x.items.back().probing);
}

bool get_command(auto in, command& x) {
  frame bytes;
  auto asked = mapping::get(in.getCommand(), bytes) ? admin::decode_request(bytes) : std::nullopt;
  auto given = asked ? std::get_if<admin::give_command>(&asked->body) : nullptr;
  if (given == nullptr || !travels(given->what))
    return false;
  x = {asked->number, std::move(given->what)};
  if (auto audit = record::decode<record::audit>(given->audit))
    x.audit = std::make_shared<const record::audit>(*std::move(audit));
  return true;
}

void put_command(auto out, const command& x) {
  admin::give_command given{user_id{}, *x.what};
  if (x.audit)
    given.audit = record::encode(*x.audit).bytes();
  out.setCommand(data_of(admin::encode(admin::request{x.ticket, std::move(given)})));
}

bool get_outcome(Mail::Reader in, outcome& x) {
  frame bytes;
  auto reply = mapping::get(in.getOutcome(), bytes) ? admin::decode_reply(bytes) : std::nullopt;
  if (!reply)
    return false;
  auto refused = std::get_if<admin::error>(&reply->body);
  if (auto found = std::get_if<facts>(&reply->body))
    x = {reply->number, ec::none, std::move(*found)};
  else
    x = {reply->number, refused != nullptr ? refused->code : ec::internal};
  return true;
}

void put_outcome(Mail::Builder out, const outcome& x) {
  auto body = x.code == ec::none ? admin::reply_body{x.facts} : admin::error{x.code, {}};
  out.setOutcome(data_of(admin::encode(admin::reply{x.ticket, std::move(body)})));
}

// -- parts of outbox rows ---------------------------------------------------------------------

bool get_wipe(auto in, wipe_order& x) {
  auto row = row_in<record::outbox>(in.getWipe());
  if (!row)
    return false;
  x = {{row->conversation, row->version, {}},
       std::make_shared<const record::wipe>(std::move(row->wipe))};
  return mapping::get(in.getTo(), x.confirms.user);
}

void put_wipe(auto out, const wipe_order& x) {
  record::outbox row{x.confirms.conversation, x.confirms.version, {}, {}};
  row.wipe = *x.what;
  out.setWipe(data_of(record::encode(row)));
}

bool get_membership(ToInbox::Reader in, membership_change& x) {
  auto row = row_in<record::outbox>(in.getMembership());
  if (!row || row->members.size() != 1)
    return false;
  x = {row->conversation,    row->version, row->kind,    std::move(row->members[0]),
       std::move(row->tags), row->sealed,  row->picture, row->as_of};
  return true;
}

void put_membership(ToInbox::Builder out, const membership_change& x) {
  record::outbox row{x.conversation, x.version, x.kind, {x.what}};
  row.tags = x.tags;
  row.sealed = x.sealed;
  row.picture = x.picture;
  row.as_of = x.as_of;
  out.setMembership(data_of(record::encode(row)));
}

bool get_contact(ToInbox::Reader in, contact_news& x) {
  auto row = row_in<record::outbox>(in.getContact());
  if (!row || row->contacts.size() != 1)
    return false;
  x = {row->conversation, row->version, std::move(row->contacts[0].what)};
  return true;
}

void put_contact(ToInbox::Builder out, const contact_news& x) {
  record::outbox row{x.conversation, x.version, wire::conversation_kind::direct, {}};
  row.contacts.push_back({{}, x.what});
  out.setContact(data_of(record::encode(row)));
}

bool get_namings(ToInbox::Reader in, naming_change& x) {
  auto row = row_in<record::outbox>(in.getNamings());
  if (row)
    x = {row->conversation, row->version, std::move(row->namings)};
  return row.has_value();
}

void put_namings(ToInbox::Builder out, const naming_change& x) {
  out.setNamings(data_of(record::encode(
    record::outbox{x.conversation, x.version, wire::conversation_kind::direct, {}, {}, x.files})));
}

bool get_absence(ToInbox::Reader in, absence_note& x) {
  auto row = row_in<record::outbox>(in.getAbsence());
  if (!row || row->absence.users.size() != 1)
    return false;
  x = {row->conversation, row->version, row->kind, std::move(row->absence)};
  return true;
}

void put_absence(ToInbox::Builder out, const absence_note& x) {
  record::outbox row{x.conversation, x.version, x.kind, {}};
  row.absence = x.what;
  out.setAbsence(data_of(record::encode(row)));
}

bool get_invitation(ToInbox::Reader in, invitation_news& x) {
  auto row = row_in<record::outbox>(in.getInvitation());
  if (!row || !row->invitation.room)
    return false;
  x = {row->version, std::move(row->invitation)};
  return true;
}

void put_invitation(ToInbox::Builder out, const invitation_news& x) {
  record::outbox row{x.what.room, x.version, wire::conversation_kind::room, {}};
  row.invitation = x.what;
  out.setInvitation(data_of(record::encode(row)));
}

bool get_to_courier(Mail::Reader in, relay_mail& x) {
  auto to = in.getToCourier();
  x.to = {to.getShard()};
  return x.to.value < shard_count && mapping::get(to, x.what.emplace<outbox_confirmed>());
}

/// Outbox relays learn of new rows only in their own shard, so only confirmations travel.
void put_to_courier(Mail::Builder out, const relay_mail& x) {
  if (auto confirmed = std::get_if<outbox_confirmed>(&x.what)) {
    auto to = out.initToCourier();
    to.setShard(x.to.value);
    mapping::put(to, *confirmed);
  }
}

// -- questions about users and files ----------------------------------------------------------

bool get_check_user(ToInbox::Reader in, check_user& x) {
  mapping::get(in.getCheckUser(), x.asker);
  mapping::get(in.getHost(), x.host);
  mapping::get(in.getReaches(), x.reaches);
  mapping::get(in.getAmong(), x.among);
  mapping::get(in.getAskedIn(), x.tenant);
  x.as_outsider = in.getAsOutsider();
  if (!in.hasReport())
    return true;
  auto made = row_in<record::reports_made>(in.getReport());
  if (!made || made->all.size() != 1)
    return false;
  x.report = std::move(made->all.front());
  return true;
}

void put_check_user(ToInbox::Builder out, const check_user& x) {
  mapping::put(out.initCheckUser(), x.asker);
  mapping::put(out.initHost(), x.host);
  if (!x.reaches.empty())
    mapping::put(out.initReaches(count_of(x.reaches)), x.reaches);
  if (!x.among.empty())
    mapping::put(out.initAmong(count_of(x.among)), x.among);
  if (!x.tenant.empty())
    out.setAskedIn(x.tenant);
  out.setAsOutsider(x.as_outsider);
  if (x.report.conversation)
    out.setReport(data_of(record::encode(record::reports_made{{x.report}})));
}

/// Each of the three kinds of mail has some of the fields.
template <class T>
bool get_fields(FileOf::Reader in, T& x) {
  if constexpr (std::same_as<T, check_file>) {
    mapping::get(in.getRoom(), x.asker);
    if (in.getStatesTenant())
      x.tenant = in.getTenant();
    x.bound = in.getBound();
  } else {
    x.to = {{in.getSession()}, in.getRequest(), in.getTenant()};
  }
  if constexpr (std::same_as<T, take_file>) {
    x.home = {in.getHome()};
    if (x.home.value >= shard_count)
      return false;
  }
  return mapping::get(in.getFile(), x.file);
}

template <class T>
void put_fields(FileOf::Builder out, const T& x) {
  mapping::put(out.initFile(), x.file);
  if constexpr (std::same_as<T, check_file>) {
    mapping::put(out.initRoom(), x.asker);
    out.setTenant(x.tenant.value_or(0));
    out.setStatesTenant(x.tenant.has_value());
    out.setBound(x.bound);
  } else {
    out.setSession(x.to.session.value);
    out.setRequest(x.to.request);
    out.setTenant(x.to.tenant);
  }
  if constexpr (std::same_as<T, take_file>)
    out.setHome(x.home.value);
}

// -- what a room tells its subscribers --------------------------------------------------------

namespace {

bool get_message(capnp::Data::Reader in, std::vector<stored_message>& all) {
  frame bytes;
  auto decoded = mapping::get(in, bytes) ? wire::decode_server(bytes) : std::nullopt;
  auto x = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  if (x != nullptr)
    all.push_back({x->seq, x->ordinal, x->time, x->sender, x->device, x->counter, std::move(bytes),
                   x->aside == 0 && !x->apart && !x->keeps_unread});
  return x != nullptr;
}

} // namespace

bool get_fields(Tell::Reader in, tell& x) {
  mapping::get(in.getConversation(), x.conversation);
  mapping::get(in.getUsers(), x.to);
  if (x.to.empty())
    return false;
  if (in.isRowChanged()) {
    x.what = row_changed{x.conversation};
    return true;
  }
  if (in.isShow())
    return mapping::get(in.getShow(),
                        x.what.emplace<show>(show{{}, in.getDroppable(), in.getLive()}).bytes);
  burst told{x.conversation, {}};
  for (auto message : in.getMessages())
    if (!get_message(message, told.messages))
      return false;
  x.what = new_messages{std::make_shared<const burst>(std::move(told))};
  return true;
}

void put_fields(Tell::Builder out, const tell& x) {
  mapping::put(out.initConversation(), x.conversation);
  mapping::put(out.initUsers(count_of(x.to)), x.to);
  if (std::holds_alternative<row_changed>(x.what))
    return out.setRowChanged();
  if (auto shown = std::get_if<show>(&x.what)) {
    out.setDroppable(shown->droppable);
    out.setLive(shown->live);
    return out.setShow(data_of(shown->bytes));
  }
  auto& all = std::get<new_messages>(x.what).what->messages;
  auto messages = out.initMessages(count_of(all));
  for (capnp::uint i = 0; i < messages.size(); ++i)
    messages.set(i, data_of(all[i].bytes));
}

bool get_fields(Mails::Reader in, std::vector<node_mail>& xs) {
  return mapping::get(in.getItems(), xs);
}

void put_fields(Mails::Builder out, const std::vector<node_mail>& xs) {
  mapping::put(out.initItems(count_of(xs)), xs);
}

} // namespace mail_schema

frame encode_mails(const std::vector<node_mail>& items) {
  return mapping::encode<mail_schema::Mails>(items);
}

std::optional<std::vector<node_mail>> decode_mails(std::string_view bytes) {
  return mapping::decode<mail_schema::Mails, std::vector<node_mail>>(bytes);
}

} // namespace parley
