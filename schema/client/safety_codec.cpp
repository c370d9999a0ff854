#include "schema/client/safety_codec.hpp"

#include "schema/client/message_codec.hpp"

namespace parley::wire {

// -- requests -------------------------------------------------------------------------------

client_body read_safety(schema::ClientFrame::SetPrivacy::Reader x) {
  using which = schema::ClientFrame::SetPrivacy;
  switch (x.which()) {
    case which::WRITE:
      return set_privacy{privacy_change::write, static_cast<audience>(x.getWrite())};
    case which::ADD:
      return set_privacy{privacy_change::add, static_cast<audience>(x.getAdd())};
    case which::MENTION:
      return set_privacy{privacy_change::mention, static_cast<audience>(x.getMention())};
    case which::RECEIPTS:
      return set_privacy{privacy_change::receipts, audience::everybody, x.getReceipts()};
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

void write_safety(schema::ClientFrame::SetPrivacy::Builder out, const set_privacy& x) {
  auto who = static_cast<schema::Audience>(x.who);
  switch (x.what) {
    case privacy_change::write:
      return out.setWrite(who);
    case privacy_change::add:
      return out.setAdd(who);
    case privacy_change::mention:
      return out.setMention(who);
    case privacy_change::receipts:
      return out.setReceipts(x.receipts);
  }
}

client_body read_safety(schema::ClientFrame::Expel::Reader x) {
  return expel{read_id<conversation_id>(x.getRoom()), read_names(x.getMembers()), x.getUntil(),
               view(x.getReason()), x.getWipe()};
}

void write_safety(schema::ClientFrame::Expel::Builder out, const expel& x) {
  write_id(out.initRoom(), x.room);
  write_names(out.initMembers(count_of(x.members)), x.members);
  out.setUntil(x.until);
  set_text(out.initReason(count_of(x.reason)), x.reason);
  out.setWipe(x.wipe);
}

client_body read_safety(schema::ClientFrame::LinksRequest::Reader x) {
  using which = schema::ClientFrame::LinksRequest;
  auto room = read_id<conversation_id>(x.getRoom());
  switch (x.which()) {
    case which::LIST:
      return change_links{room};
    case which::MAKE:
      return change_links{room, link_change::make, view(x.getMake()), x.getSeconds(), x.getUses()};
    case which::REVOKE:
      return change_links{.room = room, .what = link_change::revoke, .id = x.getRevoke()};
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

void write_safety(schema::ClientFrame::LinksRequest::Builder out, const change_links& x) {
  write_id(out.initRoom(), x.room);
  switch (x.what) {
    case link_change::list:
      return out.setList();
    case link_change::make:
      out.setSeconds(x.seconds);
      out.setUses(x.uses);
      return out.setMake(as_data(x.code));
    case link_change::revoke:
      return out.setRevoke(x.id);
  }
}

client_body read_safety(schema::ClientFrame::Report::Reader x) {
  return report{read_id<conversation_id>(x.getConversation()), read_numbers(x.getSeqs()),
                view(x.getUser()), static_cast<report_reason>(x.getReason()), view(x.getText())};
}

void write_safety(schema::ClientFrame::Report::Builder out, const report& x) {
  write_id(out.initConversation(), x.conversation);
  write_numbers(out.initSeqs(count_of(x.seqs)), x.seqs);
  set_text(out.initUser(count_of(x.user)), x.user);
  out.setReason(static_cast<schema::Reason>(x.reason));
  set_text(out.initText(count_of(x.text)), x.text);
}

// -- answers --------------------------------------------------------------------------------

privacy read_safety(schema::ServerFrame::Privacy::Reader x) {
  return {static_cast<audience>(x.getWrite()), static_cast<audience>(x.getAdd()),
          static_cast<audience>(x.getMention()), x.getReceipts()};
}

void write_safety(schema::ServerFrame::Privacy::Builder out, const privacy& x) {
  out.setWrite(static_cast<schema::Audience>(x.write));
  out.setAdd(static_cast<schema::Audience>(x.add));
  out.setMention(static_cast<schema::Audience>(x.mention));
  out.setReceipts(x.receipts);
}

invitation read_safety(schema::ServerFrame::Invitation::Reader x) {
  return {read_id<conversation_id>(x.getRoom()), view(x.getTitle()), view(x.getBy()), x.getUntil(),
          x.getMembers()};
}

void write_safety(schema::ServerFrame::Invitation::Builder out, const invitation& x) {
  write_id(out.initRoom(), x.room);
  set_text(out.initTitle(count_of(x.title)), x.title);
  set_text(out.initBy(count_of(x.by)), x.by);
  out.setUntil(x.until);
  out.setMembers(x.members);
}

invitations_page read_safety(schema::ServerFrame::InvitationsPage::Reader x) {
  invitations_page result{{}, x.getMore()};
  for (auto y : x.getInvitations())
    result.invitations.push_back(read_safety(y));
  return result;
}

void write_safety(schema::ServerFrame::InvitationsPage::Builder out, const invitations_page& x) {
  auto list = out.initInvitations(count_of(x.invitations));
  for (capnp::uint i = 0; i < list.size(); ++i)
    write_safety(list[i], x.invitations[i]);
  out.setMore(x.more);
}

links read_safety(schema::ServerFrame::Links::Reader x) {
  links result{read_id<conversation_id>(x.getRoom())};
  for (auto y : x.getLinks())
    result.all.push_back(
      {y.getId(), view(y.getBy()), y.getCreated(), y.getUntil(), y.getUses(), view(y.getCode())});
  return result;
}

void write_safety(schema::ServerFrame::Links::Builder out, const links& x) {
  write_id(out.initRoom(), x.room);
  auto list = out.initLinks(count_of(x.all));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& y = x.all[i];
    list[i].setId(y.id);
    set_text(list[i].initBy(count_of(y.by)), y.by);
    list[i].setCreated(y.created);
    list[i].setUntil(y.until);
    list[i].setUses(y.uses);
    list[i].setCode(as_data(y.code));
  }
}

room_log_page read_safety(schema::ServerFrame::RoomLogPage::Reader x) {
  room_log_page result{read_id<conversation_id>(x.getRoom()), {}, x.getNext()};
  for (auto y : x.getRecords())
    result.records.push_back(view(y));
  return result;
}

void write_safety(schema::ServerFrame::RoomLogPage::Builder out, const room_log_page& x) {
  write_id(out.initRoom(), x.room);
  auto list = out.initRecords(count_of(x.records));
  for (capnp::uint i = 0; i < list.size(); ++i)
    list.set(i, as_data(x.records[i]));
  out.setNext(x.next);
}

reports read_safety(schema::ServerFrame::Reports::Reader x) {
  reports result;
  for (auto y : x.getReports())
    result.all.push_back({y.getTime(), read_id<conversation_id>(y.getConversation()), y.getSeq(),
                          view(y.getUser()), static_cast<report_reason>(y.getReason())});
  return result;
}

void write_safety(schema::ServerFrame::Reports::Builder out, const reports& x) {
  auto list = out.initReports(count_of(x.all));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& y = x.all[i];
    list[i].setTime(y.time);
    write_id(list[i].initConversation(), y.conversation);
    list[i].setSeq(y.seq);
    set_text(list[i].initUser(count_of(y.user)), y.user);
    list[i].setReason(static_cast<schema::Reason>(y.reason));
  }
}

} // namespace parley::wire
