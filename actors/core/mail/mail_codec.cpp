#include "actors/core/mail/mail_codec.hpp"

#include "actors/core/mail/mail_parts.hpp"

namespace parley {

namespace mail_parts {

namespace {

using capnp_id = wire::schema::Id;

// -- to a room ------------------------------------------------------------------------

struct room_writer {
  schema::ToRoom::Builder out;

  void operator()(const requests& x) {
    write_requests(out.initRequests(), x);
  }

  void operator()(const subscribe& x) {
    auto to = out.initSubscribe();
    write_id(to.initUser(), x.user);
    to.setWantOwn(x.want_own);
    to.setEpoch(x.epoch);
    to.setJoined(x.joined);
    to.setOnce(x.once);
  }

  void operator()(const unsubscribe& x) {
    auto to = out.initUnsubscribe();
    write_id(to.initUser(), x.user);
    to.setEpoch(x.epoch);
  }

  void operator()(const receipt& x) {
    write_receipt(out.initReceipt(), x);
  }

  void operator()(const user_checked& x) {
    auto to = out.initUserChecked();
    write_id(to.initUser(), x.user);
    to.setExists(x.exists);
    to.setFull(x.full);
    to.setContactsFull(x.contacts_full);
    to.setBlocksFull(x.blocks_full);
    to.setAskingFull(x.asking_full);
    to.setChatsFull(x.chats_full);
    to.setRefuses(x.refuses);
    to.setInvitedOnly(x.invited_only);
    to.setYoung(x.young);
    to.setWrite(static_cast<wire::schema::Audience>(x.write));
    to.setWaitMs(x.wait_ms);
    to.setCounted(x.counted);
    to.setUnlistedFull(x.unlisted_full);
  }

  void operator()(const file_checked& x) {
    auto to = out.initFileChecked();
    write_id(to.initUser(), x.user);
    write_file(to.initFile(), x.file);
    to.setKept(x.kept);
  }

  void operator()(const dispatch& x) {
    auto to = out.initDispatch();
    write_id(to.initConversation(), x.confirms.conversation);
    to.setVersion(x.confirms.version);
    write_id(to.initUser(), x.confirms.user);
    write_requests(to.initWhat(), x.what);
  }

  void operator()(const wipe_order& x) {
    out.setWipe(data(bytes_of(x)));
  }

  void operator()(const command& x) {
    out.setCommand(data(bytes_of(x)));
  }

  void operator()(const place_order&) {
    // It stays here.
  }

  void operator()(const tick&) {
    // It stays here.
  }
};

room_event read_room_event(schema::ToRoom::Reader x) {
  switch (x.which()) {
    case schema::ToRoom::REQUESTS:
      return read_requests(x.getRequests());
    case schema::ToRoom::SUBSCRIBE: {
      auto wish = x.getSubscribe();
      return subscribe{read_id<user_id>(wish.getUser()), wish.getEpoch(), wish.getJoined(),
                       wish.getWantOwn(), wish.getOnce()};
    }
    case schema::ToRoom::UNSUBSCRIBE: {
      auto gone = x.getUnsubscribe();
      return unsubscribe{read_id<user_id>(gone.getUser()), gone.getEpoch()};
    }
    case schema::ToRoom::RECEIPT:
      return read_receipt(x.getReceipt());
    case schema::ToRoom::USER_CHECKED: {
      auto checked = x.getUserChecked();
      return user_checked{read_id<user_id>(checked.getUser()),
                          checked.getExists(),
                          checked.getFull(),
                          checked.getContactsFull(),
                          checked.getBlocksFull(),
                          checked.getAskingFull(),
                          checked.getChatsFull(),
                          checked.getRefuses(),
                          checked.getInvitedOnly(),
                          checked.getYoung(),
                          static_cast<wire::audience>(checked.getWrite()),
                          checked.getWaitMs(),
                          checked.getCounted(),
                          checked.getUnlistedFull()};
    }
    case schema::ToRoom::FILE_CHECKED: {
      auto checked = x.getFileChecked();
      return file_checked{read_id<user_id>(checked.getUser()), read_file(checked.getFile()),
                          checked.getKept()};
    }
    case schema::ToRoom::WIPE:
      return read_order(x.getWipe(), read_id<user_id>(x.getTo()));
    case schema::ToRoom::COMMAND:
      return read_command(x.getCommand());
    case schema::ToRoom::DISPATCH: {
      auto in = x.getDispatch();
      return dispatch{{read_id<conversation_id>(in.getConversation()), in.getVersion(),
                       read_id<user_id>(in.getUser())},
                      read_requests(in.getWhat())};
    }
  }
  malformed();
}

// -- to an inbox ----------------------------------------------------------------------

struct inbox_writer {
  schema::ToInbox::Builder out;

  void operator()(const requests& x) {
    write_requests(out.initRequests(), x);
  }

  void operator()(const head& x) {
    auto to = out.initHead();
    write_id(to.initConversation(), x.conversation);
    to.setSeq(x.seq);
    to.setOrdinal(x.ordinal);
    to.setTime(x.time);
    write_receipt(to.initTold(), x.told);
    to.setHasOwn(x.has_own);
    to.setOwnSeq(x.own_seq);
    to.setOwnOrdinal(x.own_ordinal);
  }

  void operator()(const check_user& x) {
    write_id(out.initCheckUser(), x.asker);
    write_id(out.initHost(), x.host);
    if (!x.reaches.empty())
      record::write_ids(out.initReaches(count_of(x.reaches)), x.reaches);
    if (x.report.conversation)
      out.setReport(data(record::encode(record::reports_made{{x.report}})));
  }

  void operator()(const membership_change& x) {
    out.setMembership(
      data(record::encode(record::outbox{x.conversation, x.version, x.kind, {x.what}})));
  }

  void operator()(const contact_news& x) {
    record::outbox row{x.conversation, x.version, wire::conversation_kind::direct, {}};
    row.contacts.push_back({{}, x.what});
    out.setContact(data(record::encode(row)));
  }

  void operator()(const detach& x) {
    out.setDetach(x.session.value);
  }

  void operator()(const pulse& x) {
    write_origin(out.initPulse(), *x.from);
  }

  void operator()(const file_held& x) {
    auto to = out.initFileHeld();
    write_file(to.initFile(), x.file);
    write_asker(to, x.to);
  }

  void operator()(const take_file& x) {
    auto to = out.initTakeFile();
    write_file(to.initFile(), x.file);
    write_asker(to, x.to);
    to.setHome(x.home.value);
  }

  void operator()(const check_file& x) {
    auto to = out.initCheckFile();
    write_file(to.initFile(), x.file);
    write_id(to.initRoom(), x.asker);
  }

  void operator()(const naming_change& x) {
    out.setNamings(data(record::encode(record::outbox{
      x.conversation, x.version, wire::conversation_kind::direct, {}, {}, x.files})));
  }

  void operator()(const unneeded_file& x) {
    write_id(out.initUnneededFile(), x.file);
  }

  void operator()(const presence_note& x) {
    write_note(out.initPresence(), x);
  }

  void operator()(const absence_note& x) {
    record::outbox row{x.conversation, x.version, x.kind, {}};
    row.absence = x.what;
    out.setAbsence(data(record::encode(row)));
  }

  void operator()(const invitation_news& x) {
    record::outbox row{x.what.room, x.version, wire::conversation_kind::room, {}};
    row.invitation = x.what;
    out.setInvitation(data(record::encode(row)));
  }

  void operator()(const wipe_order& x) {
    out.setWipe(data(bytes_of(x)));
  }

  void operator()(const command& x) {
    out.setCommand(data(bytes_of(x)));
  }

  template <class T>
  void operator()(const T&) {
    // Notices and shows travel in a tell; hashes and ticks stay here.
  }
};

check_user read_check(schema::ToInbox::Reader x) {
  check_user result{read_id<conversation_id>(x.getCheckUser()), read_id<user_id>(x.getHost()),
                    record::read_ids<user_id>(x.getReaches())};
  if (!x.hasReport())
    return result;
  auto made = record::decode<record::reports_made>(read_frame(x.getReport()).bytes());
  if (!made || made->all.size() != 1)
    malformed();
  result.report = std::move(made->all.front());
  return result;
}

inbox_event read_inbox_event(schema::ToInbox::Reader x) {
  switch (x.which()) {
    case schema::ToInbox::REQUESTS:
      return read_requests(x.getRequests());
    case schema::ToInbox::HEAD: {
      auto in = x.getHead();
      return head{read_id<conversation_id>(in.getConversation()),
                  in.getSeq(),
                  in.getOrdinal(),
                  in.getTime(),
                  read_receipt(in.getTold()),
                  in.getHasOwn(),
                  in.getOwnSeq(),
                  in.getOwnOrdinal()};
    }
    case schema::ToInbox::CHECK_USER:
      return read_check(x);
    case schema::ToInbox::INVITATION: {
      auto row = read_outbox(x.getInvitation());
      if (!row.invitation.room)
        malformed();
      return invitation_news{row.version, std::move(row.invitation)};
    }
    case schema::ToInbox::WIPE:
      return read_order(x.getWipe(), read_id<user_id>(x.getTo()));
    case schema::ToInbox::COMMAND:
      return read_command(x.getCommand());
    case schema::ToInbox::MEMBERSHIP: {
      auto row = read_outbox(x.getMembership());
      if (row.members.size() != 1)
        malformed();
      return membership_change{row.conversation, row.version, row.kind, std::move(row.members[0])};
    }
    case schema::ToInbox::CONTACT: {
      auto row = read_outbox(x.getContact());
      if (row.contacts.size() != 1)
        malformed();
      return contact_news{row.conversation, row.version, std::move(row.contacts[0].what)};
    }
    case schema::ToInbox::DETACH:
      return detach{session_id{x.getDetach()}};
    case schema::ToInbox::PULSE:
      return pulse{read_origin(x.getPulse())};
    case schema::ToInbox::FILE_HELD:
      return file_held{read_asker(x.getFileHeld()), read_file(x.getFileHeld().getFile())};
    case schema::ToInbox::TAKE_FILE: {
      auto in = x.getTakeFile();
      if (in.getHome() >= shard_count)
        malformed();
      return take_file{read_asker(in), read_file(in.getFile()), shard_id{in.getHome()}};
    }
    case schema::ToInbox::CHECK_FILE: {
      auto in = x.getCheckFile();
      return check_file{read_id<conversation_id>(in.getRoom()), read_file(in.getFile())};
    }
    case schema::ToInbox::NAMINGS: {
      auto row = read_outbox(x.getNamings());
      return naming_change{row.conversation, row.version, std::move(row.namings)};
    }
    case schema::ToInbox::UNNEEDED_FILE:
      return unneeded_file{read_id<file_id>(x.getUnneededFile())};
    case schema::ToInbox::PRESENCE:
      return read_note(x.getPresence());
    case schema::ToInbox::ABSENCE: {
      auto row = read_outbox(x.getAbsence());
      if (row.absence.users.size() != 1)
        malformed();
      return absence_note{row.conversation, row.version, row.kind, std::move(row.absence)};
    }
  }
  malformed();
}

// -- to many inboxes, to a session ------------------------------------------------------

stored_message read_message(capnp::Data::Reader x) {
  auto bytes = read_frame(x);
  auto decoded = wire::decode_server(bytes);
  auto message = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  if (message == nullptr)
    malformed();
  return {message->seq,    message->ordinal, message->time,   message->sender,
          message->device, message->counter, std::move(bytes)};
}

void write_tell(schema::Tell::Builder out, const tell& x) {
  write_id(out.initConversation(), x.conversation);
  auto users = out.initUsers(count_of(x.to));
  for (capnp::uint i = 0; i < users.size(); ++i)
    write_id(users[i], x.to[i]);
  if (auto shown = std::get_if<show>(&x.what)) {
    out.setDroppable(shown->droppable);
    out.setLive(shown->live);
    return out.setShow(data(shown->bytes));
  }
  auto& burst = *std::get<new_messages>(x.what).what;
  auto messages = out.initMessages(count_of(burst.messages));
  for (capnp::uint i = 0; i < messages.size(); ++i)
    messages.set(i, data(burst.messages[i].bytes));
}

tell read_tell(schema::Tell::Reader x) {
  tell result{read_id<conversation_id>(x.getConversation()), {}, show{}};
  for (auto user : x.getUsers())
    result.to.push_back(read_id<user_id>(user));
  if (result.to.empty())
    malformed();
  if (x.isShow()) {
    result.what = show{read_frame(x.getShow()), x.getDroppable(), x.getLive()};
    return result;
  }
  burst told{result.conversation, {}};
  for (auto message : x.getMessages())
    told.messages.push_back(read_message(message));
  result.what = new_messages{std::make_shared<const burst>(std::move(told))};
  return result;
}

void write_parcel(schema::Parcel::Builder out, const parcel& x) {
  out.setSession(x.to.value);
  auto frames = out.initFrames(count_of(x.frames));
  for (capnp::uint i = 0; i < frames.size(); ++i) {
    frames[i].setRequest(x.frames[i].request);
    frames[i].setBytes(data(x.frames[i].bytes));
  }
  if (x.login)
    write_origin(out.initLogin(), *x.login);
  out.setClose(static_cast<wire::schema::ErrorCode>(x.close));
  out.setEnded(x.ended);
  out.setMisses(x.misses);
  out.setLive(x.live);
}

parcel read_parcel(schema::Parcel::Reader x) {
  parcel result{session_id{x.getSession()},
                {},
                {},
                static_cast<ec>(x.getClose()),
                x.getEnded(),
                x.getLive(),
                x.getMisses()};
  if (result.close >= ec::ec_count)
    result.close = ec::internal; // A newer node's reason.
  for (auto item : x.getFrames())
    result.frames.push_back({item.getRequest(), read_frame(item.getBytes())});
  if (x.hasLogin())
    result.login = read_origin(x.getLogin());
  return result;
}

// -- mail -------------------------------------------------------------------------------

struct mail_writer {
  schema::Mail::Builder out;

  void operator()(const room_mail& x) {
    auto to = out.initToRoom();
    write_id(to.initTo(), x.to);
    std::visit(room_writer{to}, x.what);
  }

  void operator()(const inbox_mail& x) {
    auto to = out.initToInbox();
    write_id(to.initTo(), x.to);
    std::visit(inbox_writer{to}, x.what);
  }

  void operator()(const relay_mail& x) {
    auto confirmed = std::get_if<outbox_confirmed>(&x.what);
    if (confirmed == nullptr)
      return; // Outbox relays hear of new rows in their own shard only.
    auto to = out.initToCourier();
    to.setShard(x.to.value);
    write_id(to.initConversation(), confirmed->conversation);
    to.setVersion(confirmed->version);
    write_id(to.initUser(), confirmed->user);
  }

  void operator()(const tell& x) {
    write_tell(out.initTell(), x);
  }

  void operator()(const parcel& x) {
    write_parcel(out.initParcel(), x);
  }

  void operator()(const outcome& x) {
    out.setOutcome(data(bytes_of(x)));
  }
};

node_mail read_mail(schema::Mail::Reader x) {
  switch (x.which()) {
    case schema::Mail::TO_ROOM:
      return room_mail{read_id<conversation_id>(x.getToRoom().getTo()),
                       read_room_event(x.getToRoom())};
    case schema::Mail::TO_INBOX:
      return inbox_mail{read_id<user_id>(x.getToInbox().getTo()), read_inbox_event(x.getToInbox())};
    case schema::Mail::TO_COURIER: {
      auto in = x.getToCourier();
      if (in.getShard() >= shard_count)
        malformed();
      return relay_mail{shard_id{in.getShard()},
                        outbox_confirmed{read_id<conversation_id>(in.getConversation()),
                                         in.getVersion(), read_id<user_id>(in.getUser())}};
    }
    case schema::Mail::TELL:
      return read_tell(x.getTell());
    case schema::Mail::PARCEL:
      return read_parcel(x.getParcel());
    case schema::Mail::OUTCOME:
      return read_outcome(x.getOutcome());
  }
  malformed();
}

} // namespace

} // namespace mail_parts

frame encode_mails(const std::vector<node_mail>& items) {
  return build<mail_schema::Mails>([&items](mail_schema::Mails::Builder out) {
    auto list = out.initItems(count_of(items));
    for (capnp::uint i = 0; i < list.size(); ++i)
      std::visit(mail_parts::mail_writer{list[i]}, items[i]);
  });
}

std::optional<std::vector<node_mail>> decode_mails(std::string_view bytes) {
  return with_root<mail_schema::Mails>(
    bytes, [](mail_schema::Mails::Reader in) -> std::optional<std::vector<node_mail>> {
      std::vector<node_mail> result;
      for (auto item : in.getItems())
        result.push_back(mail_parts::read_mail(item));
      return result;
    });
}

} // namespace parley
