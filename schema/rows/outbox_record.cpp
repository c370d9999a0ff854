#include "schema/rows/record_parts.hpp"

namespace parley::record {

namespace {

void write_namings(schema::Outbox::Builder out, const outbox& x) {
  if (x.namings.empty())
    return;
  write_id(out.initKeeper(), x.keeper);
  auto list = out.initNamings(count_of(x.namings));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& naming = x.namings[i];
    list[i].setSeq(naming.seq);
    list[i].setHash(as_data(naming.file.hash_bytes()));
    list[i].setSize(naming.file.size);
    list[i].setNamed(naming.named);
  }
}

void write_walk(schema::Walk::Builder out, const walk& x) {
  write_id(out.initService(), x.service);
  set_text(out.initName(count_of(x.name)), x.name);
  out.setShard(x.shard.value);
  write_id(out.initAfter(), x.after);
}

walk read_walk(schema::Walk::Reader in) {
  return {read_id<user_id>(in.getService()),
          string(in.getName()),
          {in.getShard()},
          read_id<user_id>(in.getAfter())};
}

void write_absence(schema::Absence::Builder out, const absence& x) {
  set_text(out.initSender(count_of(x.sender)), x.sender);
  out.setSeq(x.seq);
  out.setOrdinal(x.ordinal);
  out.setTime(x.time);
  auto users = out.initUsers(count_of(x.users));
  for (capnp::uint i = 0; i < users.size(); ++i) {
    write_id(users[i].initUser(), x.users[i].id);
    users[i].setMentioned(x.users[i].mentioned);
    users[i].setOnlyMentioned(x.users[i].only_mentioned);
  }
}

absence read_absence(schema::Absence::Reader in) {
  absence x{string(in.getSender()), in.getSeq(), in.getOrdinal(), in.getTime()};
  for (auto user : in.getUsers())
    x.users.push_back(
      {read_id<user_id>(user.getUser()), user.getMentioned(), user.getOnlyMentioned()});
  return x;
}

} // namespace

frame encode(const outbox& x) {
  return build<schema::Outbox>([&x](schema::Outbox::Builder out) {
    write_id(out.initConversation(), x.conversation);
    out.setVersion(x.version);
    out.setKind(kind(x.kind));
    out.setErases(x.erases);
    auto members = out.initMembers(static_cast<capnp::uint>(x.members.size()));
    for (capnp::uint i = 0; i < members.size(); ++i) {
      auto& member = x.members[i];
      write_id(members[i].initUser(), member.user);
      set_text(members[i].initTitle(count_of(member.title)), member.title);
      members[i].setJoined(member.joined);
      members[i].setLeft(member.left);
      members[i].setOrdinal(member.ordinal);
      write_stays(members[i], member.earlier);
      members[i].setGuest(member.guest);
    }
    write_namings(out, x);
    if (x.walk.service)
      write_walk(out.initWalk(), x.walk);
    if (!x.absence.users.empty())
      write_absence(out.initAbsence(), x.absence);
    if (x.closing)
      write_id(out.initClosing(), x.closing);
    if (x.invitation.room) {
      write_invitation(out.initInvitation(), x.invitation);
      write_ids(out.initInvited(count_of(x.invited)), x.invited);
    }
    if (!x.wipe.by.empty()) {
      write_wipe(out.initWipe(), x.wipe);
      write_ids(out.initWiped(count_of(x.wiped)), x.wiped);
      write_ids(out.initHolders(count_of(x.holders)), x.holders);
    }
    if (x.contacts.empty())
      return;
    auto contacts = out.initContacts(count_of(x.contacts));
    for (capnp::uint i = 0; i < contacts.size(); ++i) {
      write_id(contacts[i].initUser(), x.contacts[i].user);
      write_contact(contacts[i].initContact(), x.contacts[i].what);
    }
  });
}

template <>
std::optional<outbox> decode<outbox>(std::string_view bytes) {
  return with_root<schema::Outbox>(bytes, [](schema::Outbox::Reader in) -> std::optional<outbox> {
    auto id = in.getConversation();
    outbox x{read_id<conversation_id>(id), in.getVersion(), kind(in.getKind()), {}};
    for (auto member : in.getMembers())
      x.members.push_back({read_id<user_id>(member.getUser()), string(member.getTitle()),
                           member.getJoined(), member.getLeft(), member.getOrdinal(),
                           stays(member.getEarlier()), member.getGuest()});
    x.keeper = read_id<user_id>(in.getKeeper());
    for (auto naming : in.getNamings())
      if (auto file = file_ref::of(view(naming.getHash()), naming.getSize()))
        x.namings.push_back({naming.getSeq(), *file, naming.getNamed()});
    for (auto contact : in.getContacts())
      x.contacts.push_back(
        {read_id<user_id>(contact.getUser()), read_contact(contact.getContact())});
    x.walk = read_walk(in.getWalk());
    x.absence = read_absence(in.getAbsence());
    x.closing = read_id<user_id>(in.getClosing());
    x.invitation = read_invitation(in.getInvitation());
    x.invited = read_ids<user_id>(in.getInvited());
    x.wipe = read_wipe(in.getWipe());
    x.wiped = read_ids<conversation_id>(in.getWiped());
    x.erases = in.getErases();
    x.holders = read_ids<user_id>(in.getHolders());
    return x;
  });
}

} // namespace parley::record
