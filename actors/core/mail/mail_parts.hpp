#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/admin.hpp"
#include "schema/capnp_frame.hpp"
#include "schema/codec.hpp"
#include "schema/mail.capnp.h"
#include "schema/rows/record_parts.hpp"

#include <memory>

// What mail of several kinds contains, between mail.capnp and plain values. Only
// mail_codec.cpp includes this.

namespace parley::mail_parts {

namespace schema = mail_schema;

/// What a decoder throws when a part is malformed; with_root catches it.
[[noreturn]] inline void malformed() {
  kj::throwFatalException({kj::Exception::Type::FAILED, __FILE__, __LINE__});
}

inline capnp::Data::Reader data(const frame& x) {
  return as_data(x.bytes());
}

inline frame read_frame(capnp::Data::Reader x) {
  auto copy = frame_in(x);
  if (!copy)
    malformed();
  return *std::move(copy);
}

inline void write_origin(schema::Origin::Builder out, const origin& x) {
  out.setSession(x.session.value);
  write_id(out.initUser(), x.user);
  out.setDevice(x.device.value);
  out.setRole(static_cast<record::schema::Account::Role>(x.role));
  set_text(out.initName(count_of(x.name)), x.name);
  if (!x.address.empty())
    set_text(out.initAddress(count_of(x.address)), x.address);
  out.setVerdict(static_cast<schema::Origin::Verdict>(x.verdict));
  if (!x.refusal.empty())
    set_text(out.initRefusal(count_of(x.refusal)), x.refusal);
  if (!x.quiet)
    return;
  out.setQuiet(true);
  out.setScopes(x.scopes);
  set_text(out.initActor(count_of(x.actor)), x.actor);
  auto file = out.initFile();
  write_id(file.initConversation(), x.file.conversation);
  file.setSeq(x.file.seq);
}

inline origin_ptr read_origin(schema::Origin::Reader x) {
  auto name = x.getName();
  auto actor = x.getActor();
  auto file = x.getFile();
  return std::make_shared<const origin>(
    origin{session_id{x.getSession()},
           read_id<user_id>(x.getUser()),
           device_id{x.getDevice()},
           static_cast<record::role>(x.getRole()),
           {name.begin(), name.size()},
           x.getQuiet(),
           x.getScopes(),
           {actor.begin(), actor.size()},
           {read_id<conversation_id>(file.getConversation()), file.getSeq()},
           std::string{view(x.getAddress())},
           static_cast<verdict>(x.getVerdict()),
           std::string{view(x.getRefusal())}});
}

inline void write_requests(schema::Requests::Builder out, const requests& x) {
  write_origin(out.initFrom(), *x.from);
  auto frames = out.initFrames(count_of(x.items));
  for (capnp::uint i = 0; i < frames.size(); ++i)
    frames.set(i, data(x.items[i].bytes));
  out.setProbing(!x.items.empty() && x.items.back().probing);
}

inline requests read_requests(schema::Requests::Reader x) {
  requests result{read_origin(x.getFrom()), {}};
  for (auto bytes : x.getFrames()) {
    auto copy = read_frame(bytes);
    auto decoded = wire::decode_client(copy);
    if (!decoded)
      malformed();
    result.items.push_back(
      {decoded->request, std::move(decoded->body), std::move(copy), x.getProbing()});
  }
  return result;
}

inline void write_receipt(schema::Receipt::Builder out, const receipt& x) {
  write_id(out.initUser(), x.user);
  out.setDelivered(x.shown.delivered);
  out.setRead(x.shown.read);
  out.setTrulyDelivered(x.truly.delivered);
  out.setTrulyRead(x.truly.read);
  out.setDiscreet(x.discreet);
  if (x.blocked)
    record::write_ids(out.initBlocked(count_of(*x.blocked)), *x.blocked);
}

inline receipt read_receipt(schema::Receipt::Reader x) {
  receipt result{read_id<user_id>(x.getUser()),
                 {x.getDelivered(), x.getRead()},
                 {x.getTrulyDelivered(), x.getTrulyRead()},
                 x.getDiscreet()};
  if (x.hasBlocked())
    result.blocked =
      std::make_shared<const std::vector<user_id>>(record::read_ids<user_id>(x.getBlocked()));
  result.truly.merge(result.shown); // Earlier builds say nothing else.
  return result;
}

inline record::outbox read_outbox(capnp::Data::Reader x) {
  auto row = record::decode<record::outbox>(read_frame(x).bytes());
  if (!row)
    malformed();
  return *std::move(row);
}

inline frame bytes_of(const wipe_order& x) {
  record::outbox row{x.confirms.conversation, x.confirms.version, {}, {}};
  row.wipe = *x.what;
  return record::encode(row);
}

inline wipe_order read_order(capnp::Data::Reader x, user_id confirmer) {
  auto row = read_outbox(x);
  return {{row.conversation, row.version, confirmer},
          std::make_shared<const record::wipe>(std::move(row.wipe))};
}

inline frame bytes_of(const command& x) {
  return admin::encode(admin::request{x.ticket, admin::give_command{user_id{}, x.what}});
}

inline command read_command(capnp::Data::Reader x) {
  auto bytes = read_frame(x);
  auto asked = admin::decode_request(bytes);
  auto given = asked ? std::get_if<admin::give_command>(&asked->body) : nullptr;
  if (given == nullptr || !travels(given->what))
    malformed();
  return {asked->number, std::move(given->what)};
}

inline frame bytes_of(const outcome& x) {
  if (x.code != ec::none)
    return admin::encode(admin::reply{x.ticket, admin::error{x.code, {}}});
  return admin::encode(admin::reply{x.ticket, x.facts});
}

inline outcome read_outcome(capnp::Data::Reader x) {
  auto bytes = read_frame(x);
  auto reply = admin::decode_reply(bytes);
  if (!reply)
    malformed();
  if (auto found = std::get_if<facts>(&reply->body))
    return {reply->number, ec::none, std::move(*found)};
  auto refused = std::get_if<admin::error>(&reply->body);
  return {reply->number, refused != nullptr ? refused->code : ec::internal};
}

inline void write_file(schema::File::Builder out, const file_ref& x) {
  out.setHash(as_data(x.hash_bytes()));
  out.setSize(x.size);
}

inline file_ref read_file(schema::File::Reader x) {
  auto file = file_ref::of(view(x.getHash()), x.getSize());
  if (!file)
    malformed();
  return *file;
}

inline void write_asker(schema::FileOf::Builder out, const asker& x) {
  out.setSession(x.session.value);
  out.setRequest(x.request);
}

inline asker read_asker(schema::FileOf::Reader x) {
  return {session_id{x.getSession()}, x.getRequest()};
}

inline void write_note(schema::PresenceNote::Builder out, const presence_note& x) {
  out.setKind(static_cast<schema::PresenceNote::Kind>(x.kind));
  write_id(out.initUser(), x.user);
  set_text(out.initName(count_of(x.name)), x.name);
  out.setEpoch(x.epoch);
  out.setState(static_cast<wire::schema::ServerFrame::Presence::State>(x.state));
  out.setLastSeen(x.last_seen);
  out.setWatches(x.watches);
}

inline presence_note read_note(schema::PresenceNote::Reader x) {
  auto kind = static_cast<note_kind>(x.getKind());
  auto state = static_cast<wire::presence_state>(x.getState());
  if (kind > note_kind::unwanted || state > wire::presence_state::online)
    malformed();
  auto name = x.getName();
  return {kind,
          read_id<user_id>(x.getUser()),
          {name.begin(), name.size()},
          x.getEpoch(),
          state,
          x.getLastSeen(),
          x.getWatches()};
}

} // namespace parley::mail_parts
