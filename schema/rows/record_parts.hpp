#pragma once

#include "schema/capnp_frame.hpp"
#include "schema/record.capnp.h"
#include "schema/record.hpp"

// What rows of several kinds have in common, between record.capnp and plain values. Only
// the codecs of rows include this.

namespace parley::record {

inline std::string string(capnp::Text::Reader x) {
  return {x.begin(), x.size()};
}

inline std::string string(capnp::Data::Reader x) {
  return {reinterpret_cast<const char*>(x.begin()), x.size()};
}

template <class Kind>
wire::conversation_kind kind(Kind x) {
  return static_cast<wire::conversation_kind>(x);
}

inline schema::Conversation::Kind kind(wire::conversation_kind x) {
  return static_cast<schema::Conversation::Kind>(x);
}

inline std::vector<stay> stays(capnp::List<schema::Stay>::Reader xs) {
  std::vector<stay> result;
  for (auto x : xs)
    result.push_back({x.getFirst(), x.getLast()});
  return result;
}

template <class Builder>
void write_stays(Builder out, const std::vector<stay>& xs) {
  if (xs.empty())
    return;
  auto list = out.initEarlier(static_cast<capnp::uint>(xs.size()));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    list[i].setFirst(xs[i].first);
    list[i].setLast(xs[i].last);
  }
}

inline void write_contact(schema::Contact::Builder out, const contact& x) {
  write_id(out.initUser(), x.user);
  set_text(out.initName(count_of(x.name)), x.name);
  out.setVersion(x.version);
  out.setState(static_cast<wire::schema::ServerFrame::Contact::State>(x.state));
  out.setSince(x.since);
  if (!x.greeting.empty())
    set_text(out.initGreeting(count_of(x.greeting)), x.greeting);
  out.setBlocked(x.blocked);
  if (!x.remark.empty())
    set_text(out.initRemark(count_of(x.remark)), x.remark);
  out.setYoung(x.young);
  out.setSeen(x.seen);
}

inline contact read_contact(schema::Contact::Reader in) {
  return {read_id<user_id>(in.getUser()),
          string(in.getName()),
          in.getVersion(),
          static_cast<wire::contact_state>(in.getState()),
          in.getSince(),
          string(in.getGreeting()),
          in.getBlocked(),
          string(in.getRemark()),
          in.getYoung(),
          in.getSeen()};
}

template <class Id>
std::vector<Id> read_ids(capnp::List<wire::schema::Id>::Reader xs) {
  std::vector<Id> result;
  for (auto x : xs)
    result.push_back(read_id<Id>(x));
  return result;
}

template <class Id>
void write_ids(capnp::List<wire::schema::Id>::Builder out, const std::vector<Id>& xs) {
  for (capnp::uint i = 0; i < out.size(); ++i)
    write_id(out[i], xs[i]);
}

void write_invitation(schema::Invitation::Builder out, const invitation& x);
invitation read_invitation(schema::Invitation::Reader in);

void write_wipe(schema::Wipe::Builder out, const wipe& x);
wipe read_wipe(schema::Wipe::Reader in);

void write_report(schema::ReportsMade::Made::Builder out, const report_made& x);
report_made read_report(schema::ReportsMade::Made::Reader in);

} // namespace parley::record
