#include "schema/client/room_change_codec.hpp"

#include "schema/client/message_codec.hpp"

namespace parley::wire {

client_body read_change(schema::ClientFrame::ChangeRoom::Reader x) {
  using which = schema::ClientFrame::ChangeRoom;
  change_room result{read_id<conversation_id>(x.getRoom())};
  switch (x.which()) {
    case which::TITLE:
      result.what = room_change::title;
      result.text = view(x.getTitle());
      return result;
    case which::ANNOUNCEMENT:
      result.what = room_change::announcement;
      result.text = view(x.getAnnouncement());
      return result;
    case which::ACCESS:
      result.what = room_change::access;
      result.access = static_cast<room_access>(x.getAccess());
      return result;
    case which::QUIET:
      result.what = room_change::quiet;
      result.quiet = x.getQuiet();
      return result;
    case which::TRANSFER:
      result.what = room_change::transfer;
      result.text = view(x.getTransfer());
      return result;
    case which::DISSOLVE:
      result.what = room_change::dissolve;
      return result;
    case which::KEEP:
      result.what = room_change::keep;
      result.keep = read_retention(x.getKeep());
      return result;
    case which::CLAIM:
      result.what = room_change::claim;
      return result;
    case which::INVITERS:
      result.what = room_change::inviters;
      result.inviters = static_cast<room_role>(x.getInviters());
      return result;
    case which::SLOW:
      result.what = room_change::slow;
      result.seconds = x.getSlow();
      return result;
    case which::NEWCOMERS:
      result.what = room_change::newcomers;
      result.seconds = x.getNewcomers();
      return result;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

void write_change(schema::ClientFrame::ChangeRoom::Builder out, const change_room& x) {
  write_id(out.initRoom(), x.room);
  switch (x.what) {
    case room_change::title:
      return set_text(out.initTitle(count_of(x.text)), x.text);
    case room_change::announcement:
      return set_text(out.initAnnouncement(count_of(x.text)), x.text);
    case room_change::access:
      return out.setAccess(static_cast<schema::Access>(x.access));
    case room_change::quiet:
      return out.setQuiet(x.quiet);
    case room_change::transfer:
      return set_text(out.initTransfer(count_of(x.text)), x.text);
    case room_change::dissolve:
      return out.setDissolve();
    case room_change::keep:
      return write_retention(out.initKeep(), x.keep);
    case room_change::claim:
      return out.setClaim();
    case room_change::inviters:
      return out.setInviters(static_cast<schema::Role>(x.inviters));
    case room_change::slow:
      return out.setSlow(x.seconds);
    case room_change::newcomers:
      return out.setNewcomers(x.seconds);
  }
}

client_body read_change(schema::ClientFrame::ChangeMembers::Reader x) {
  using which = schema::ClientFrame::ChangeMembers;
  change_members result{read_id<conversation_id>(x.getRoom()), read_names(x.getMembers())};
  switch (x.which()) {
    case which::BAN:
      result.what = member_change::ban;
      return result;
    case which::UNBAN:
      result.what = member_change::unban;
      return result;
    case which::ROLE:
      result.what = member_change::role;
      result.role = static_cast<room_role>(x.getRole());
      return result;
    case which::MUTE:
      result.what = member_change::mute;
      result.until = x.getMute();
      return result;
    case which::APPROVE:
      result.what = member_change::approve;
      return result;
    case which::REFUSE:
      result.what = member_change::refuse;
      return result;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

void write_change(schema::ClientFrame::ChangeMembers::Builder out, const change_members& x) {
  write_id(out.initRoom(), x.room);
  write_names(out.initMembers(count_of(x.members)), x.members);
  switch (x.what) {
    case member_change::ban:
      return out.setBan();
    case member_change::unban:
      return out.setUnban();
    case member_change::role:
      return out.setRole(static_cast<schema::Role>(x.role));
    case member_change::mute:
      return out.setMute(x.until);
    case member_change::approve:
      return out.setApprove();
    case member_change::refuse:
      return out.setRefuse();
  }
}

members_page read_members_page(schema::ServerFrame::MembersPage::Reader x) {
  members_page page{{},
                    x.getTotal(),
                    x.getMore(),
                    static_cast<room_access>(x.getAccess()),
                    x.getQuiet(),
                    view(x.getAnnouncement()),
                    read_retention(x.getKeep()),
                    view(x.getCreator()),
                    view(x.getOfferedTo()),
                    static_cast<room_role>(x.getInviters()),
                    x.getSlow(),
                    x.getNewcomers()};
  for (auto y : x.getMembers())
    page.members.push_back({read_id<user_id>(y.getUser()), view(y.getName()), y.getOwner(),
                            y.getDelivered(), y.getRead(), static_cast<room_role>(y.getRole()),
                            y.getMutedUntil(), y.getSince(), y.getUntil(), view(y.getReason())});
  return page;
}

void write_members_page(schema::ServerFrame::MembersPage::Builder out, const members_page& x) {
  auto list = out.initMembers(count_of(x.members));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto y = list[i];
    auto& member = x.members[i];
    write_id(y.initUser(), member.user);
    set_text(y.initName(count_of(member.name)), member.name);
    y.setOwner(member.owner);
    y.setDelivered(member.delivered);
    y.setRead(member.read);
    y.setRole(static_cast<schema::Role>(member.role));
    y.setMutedUntil(member.muted_until);
    y.setSince(member.since);
    y.setUntil(member.until);
    if (!member.reason.empty())
      set_text(y.initReason(count_of(member.reason)), member.reason);
  }
  out.setTotal(x.total);
  out.setMore(x.more);
  out.setAccess(static_cast<schema::Access>(x.access));
  out.setQuiet(x.quiet);
  if (!x.announcement.empty())
    set_text(out.initAnnouncement(count_of(x.announcement)), x.announcement);
  if (x.keep != retention{})
    write_retention(out.initKeep(), x.keep);
  if (!x.creator.empty())
    set_text(out.initCreator(count_of(x.creator)), x.creator);
  if (!x.offered_to.empty())
    set_text(out.initOfferedTo(count_of(x.offered_to)), x.offered_to);
  out.setInviters(static_cast<schema::Role>(x.inviters));
  out.setSlow(x.slow);
  out.setNewcomers(x.newcomers);
}

} // namespace parley::wire
