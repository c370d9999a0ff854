#include "schema/client/service_codec.hpp"

#include "schema/client/message_codec.hpp"

namespace parley::wire {

std::optional<broadcast> read_broadcast(schema::ClientFrame::Broadcast::Reader x) {
  auto what = read_content(x.getContent());
  if (!what)
    return std::nullopt;
  return broadcast{x.getCounter(), x.getPrevious(), *std::move(what)};
}

void write_broadcast(schema::ClientFrame::Broadcast::Builder out, const broadcast& x) {
  out.setCounter(x.counter);
  out.setPrevious(x.previous);
  write_content(out.initContent(), x.content);
}

confirm_notices read_confirmation(schema::ClientFrame::ConfirmNotices::Reader x) {
  confirm_notices result;
  for (auto y : x.getNotices())
    result.notices.push_back({y.getTime(), read_id<user_id>(y.getUser()),
                              read_id<conversation_id>(y.getConversation()), y.getSeq()});
  return result;
}

void write_confirmation(schema::ClientFrame::ConfirmNotices::Builder out,
                        const confirm_notices& x) {
  auto list = out.initNotices(count_of(x.notices));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    list[i].setTime(x.notices[i].time);
    write_id(list[i].initUser(), x.notices[i].user);
    write_id(list[i].initConversation(), x.notices[i].conversation);
    list[i].setSeq(x.notices[i].seq);
  }
}

accounts_page read_accounts_page(schema::ServerFrame::AccountsPage::Reader x) {
  accounts_page page{{}, read_id<user_id>(x.getNext())};
  for (auto y : x.getAccounts())
    page.accounts.push_back({read_id<user_id>(y.getUser()), view(y.getName()), y.getService(),
                             y.getCreated(), y.getLastSeen(), y.getLocked()});
  return page;
}

void write_accounts_page(schema::ServerFrame::AccountsPage::Builder out, const accounts_page& x) {
  auto list = out.initAccounts(count_of(x.accounts));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& from = x.accounts[i];
    write_id(list[i].initUser(), from.user);
    set_text(list[i].initName(count_of(from.name)), from.name);
    list[i].setService(from.service);
    list[i].setCreated(from.created);
    list[i].setLastSeen(from.last_seen);
    list[i].setLocked(from.locked);
  }
  write_id(out.initNext(), x.next);
}

rooms_page read_rooms_page(schema::ServerFrame::RoomsPage::Reader x) {
  rooms_page page{{}, read_id<conversation_id>(x.getNext())};
  for (auto y : x.getRooms())
    page.rooms.push_back({read_id<conversation_id>(y.getRoom()), view(y.getTitle()), y.getCreated(),
                          static_cast<room_access>(y.getAccess()), y.getLive(), y.getDissolved()});
  return page;
}

void write_rooms_page(schema::ServerFrame::RoomsPage::Builder out, const rooms_page& x) {
  auto list = out.initRooms(count_of(x.rooms));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& from = x.rooms[i];
    write_id(list[i].initRoom(), from.id);
    set_text(list[i].initTitle(count_of(from.title)), from.title);
    list[i].setCreated(from.created);
    list[i].setAccess(static_cast<schema::Access>(from.access));
    list[i].setLive(from.live);
    list[i].setDissolved(from.dissolved);
  }
  write_id(out.initNext(), x.next);
}

notices_page read_notices_page(schema::ServerFrame::NoticesPage::Reader x) {
  notices_page page;
  for (auto y : x.getNotices())
    page.notices.push_back({{y.getTime(), read_id<user_id>(y.getUser()),
                             read_id<conversation_id>(y.getConversation()), y.getSeq()},
                            view(y.getName()),
                            static_cast<conversation_kind>(y.getKind()),
                            view(y.getTitle()),
                            view(y.getSender()),
                            y.getUnread(),
                            y.getMentions(),
                            y.getMentioned()});
  return page;
}

void write_notices_page(schema::ServerFrame::NoticesPage::Builder out, const notices_page& x) {
  auto list = out.initNotices(count_of(x.notices));
  for (capnp::uint i = 0; i < list.size(); ++i) {
    auto& from = x.notices[i];
    list[i].setTime(from.at.time);
    write_id(list[i].initUser(), from.at.user);
    set_text(list[i].initName(count_of(from.name)), from.name);
    write_id(list[i].initConversation(), from.at.conversation);
    list[i].setKind(static_cast<schema::ServerFrame::Conversation::Kind>(from.kind));
    set_text(list[i].initTitle(count_of(from.title)), from.title);
    set_text(list[i].initSender(count_of(from.sender)), from.sender);
    list[i].setSeq(from.at.seq);
    list[i].setUnread(from.unread);
    list[i].setMentions(from.mentions);
    list[i].setMentioned(from.mentioned);
  }
}

} // namespace parley::wire
