#include "schema/codec.hpp"

#include "schema/client/contact_codec.hpp"
#include "schema/client/conversation_codec.hpp"
#include "schema/client/device_codec.hpp"
#include "schema/client/growing_codec.hpp"
#include "schema/client/message_codec.hpp"
#include "schema/client/presence_codec.hpp"
#include "schema/client/room_change_codec.hpp"
#include "schema/client/safety_codec.hpp"
#include "schema/client/service_codec.hpp"
#include "schema/client/user_codec.hpp"
#include "schema/limits.hpp"

#include <type_traits>

// What clients say, for who hears it.

namespace parley::wire {

namespace {

cursor read_cursor(schema::Cursor::Reader x) {
  return {read_id<conversation_id>(x.getConversation()), x.getSeq()};
}

std::vector<cursor> read_cursors(capnp::List<schema::Cursor>::Reader xs) {
  std::vector<cursor> result;
  result.reserve(xs.size());
  for (auto x : xs)
    result.push_back(read_cursor(x));
  return result;
}

/// A request with a kind of content that is not known here is as unknown as a new request.
client_body read_body(schema::ClientFrame::Reader x) {
  using which = schema::ClientFrame;
  switch (x.which()) {
    case which::HELLO: {
      auto y = x.getHello();
      return hello{y.getVersion(), view(y.getAgent()), view(y.getUser())};
    }
    case which::REGISTER: {
      auto y = x.getRegister();
      return register_account{view(y.getName()), view(y.getPassword())};
    }
    case which::LOGIN: {
      auto result = read_login(x.getLogin());
      result.resume = read_cursors(x.getLogin().getResume());
      return result;
    }
    case which::LOGOUT:
      return logout{};
    case which::CHANGE_PASSWORD: {
      auto y = x.getChangePassword();
      return change_password{view(y.getOld()), view(y.getNew())};
    }
    case which::IMPORT_ACCOUNT:
      return import_account{view(x.getImportAccount().getName())};
    case which::SEND: {
      auto y = x.getSend();
      auto body = read_content(y.getContent());
      if (!body)
        break;
      send result{{}, {}, y.getCounter(), y.getPrevious(), *body};
      if (y.getTo().isUser())
        result.user = view(y.getTo().getUser());
      else
        result.conversation = read_id<conversation_id>(y.getTo().getConversation());
      return result;
    }
    case which::ACK:
      return ack{read_cursors(x.getAck().getCursors())};
    case which::READ:
      return read{read_cursor(x.getRead())};
    case which::CONVERSATIONS:
      return read_conversation_list(x.getConversations());
    case which::CHANGE_CONVERSATION:
      return read_conversation_change(x.getChangeConversation());
    case which::HISTORY: {
      auto y = x.getHistory();
      return read_history{read_id<conversation_id>(y.getConversation()),
                          y.getFrom(),
                          y.getTo(),
                          y.getLimit(),
                          y.getBack(),
                          y.getSince(),
                          y.getUntil()};
    }
    case which::CREATE_ROOM: {
      auto y = x.getCreateRoom();
      return create_room{y.getNonce(),
                         view(y.getTitle()),
                         read_names(y.getMembers()),
                         y.getOpen(),
                         static_cast<room_access>(y.getAccess()),
                         y.getLive()};
    }
    case which::INVITE:
      return invite{read_id<conversation_id>(x.getInvite().getRoom()),
                    read_names(x.getInvite().getMembers())};
    case which::KICK:
      return kick{read_id<conversation_id>(x.getKick().getRoom()),
                  read_names(x.getKick().getMembers())};
    case which::JOIN:
      return join{read_id<conversation_id>(x.getJoin())};
    case which::LEAVE:
      return leave{read_id<conversation_id>(x.getLeave())};
    case which::MEMBERS: {
      auto y = x.getMembers();
      return list_members{read_id<conversation_id>(y.getRoom()), read_id<user_id>(y.getAfter()),
                          y.getLimit(), static_cast<member_list>(y.getWhich())};
    }
    case which::READERS: {
      auto y = x.getReaders();
      return list_readers{read_id<conversation_id>(y.getConversation()), y.getSeq(),
                          read_id<user_id>(y.getAfter()), y.getLimit()};
    }
    case which::CHANGE_ROOM:
      return read_change(x.getChangeRoom());
    case which::CHANGE_MEMBERS:
      return read_change(x.getChangeMembers());
    case which::CHANGE_CONTACT:
      return read_contact_change(x.getChangeContact());
    case which::CONTACTS:
      return read_contact_list(x.getContacts());
    case which::SET_PRESENCE:
      return read_presence_change(x.getSetPresence());
    case which::ASK_PRESENCE:
      return read_presence_request(x.getAskPresence());
    case which::DEVICES:
      return list_devices{};
    case which::REVOKE:
      return revoke{read_numbers(x.getRevoke().getDevices()), x.getRevoke().getOthers()};
    case which::SEARCH: {
      auto y = x.getSearch();
      return search{read_id<conversation_id>(y.getConversation()), view(y.getText()), y.getBefore(),
                    y.getLimit()};
    }
    case which::BROADCAST: {
      auto found = read_broadcast(x.getBroadcast());
      if (!found)
        break;
      return *std::move(found);
    }
    case which::NOTICES:
      return read_notices{x.getNotices().getShard(), x.getNotices().getLimit()};
    case which::CONFIRM_NOTICES:
      return read_confirmation(x.getConfirmNotices());
    case which::PROVE: {
      auto y = x.getProve();
      return prove{view(y.getName()), y.getToken(), view(y.getChallenge())};
    }
    case which::QUIET_LOGIN:
      return quiet_login{read_login(x.getQuietLogin())};
    case which::TICKET_LOGIN: {
      auto y = x.getTicketLogin();
      return ticket_login{view(y.getName()), device_id{y.getDevice()}, read_cursor(y.getFile()),
                          y.getUntil(), view(y.getProof())};
    }
    case which::ACT_FOR:
      return act_for{view(x.getActFor())};
    case which::ACCOUNTS:
      return list_accounts{read_id<user_id>(x.getAccounts().getAfter()),
                           x.getAccounts().getLimit()};
    case which::ROOMS:
      return list_rooms{read_id<conversation_id>(x.getRooms().getAfter()), x.getRooms().getLimit()};
    case which::CLOSE_ACCOUNT:
      return close_account{view(x.getCloseAccount())};
    case which::SET_PROFILE:
      return set_profile{read_profile(x.getSetProfile())};
    case which::PROFILE:
      return ask_profile{view(x.getProfile())};
    case which::ONLINE_TIMES:
      return read_online_times{view(x.getOnlineTimes().getName()), x.getOnlineTimes().getSince(),
                               x.getOnlineTimes().getUntil()};
    case which::PING:
      return ping{};
    case which::PONG:
      return pong{};
    case which::REVISE: {
      auto y = x.getRevise();
      auto what = read_revision(y.getWhat());
      if (!what)
        break;
      return revise{read_id<conversation_id>(y.getConversation()), y.getCounter(), y.getPrevious(),
                    *std::move(what)};
    }
    case which::VERSIONS: {
      auto y = read_cursor(x.getVersions());
      return read_versions{y.conversation, y.seq};
    }
    case which::HIDE:
      return hide{read_id<conversation_id>(x.getHide().getConversation()),
                  read_numbers(x.getHide().getSeqs())};
    case which::TYPING:
      return typing{read_id<conversation_id>(x.getTyping()), {}};
    case which::PUT_FILE: {
      auto y = x.getPutFile();
      return put_file{view(y.getHash()), y.getSize(),    y.getOffset(),
                      view(y.getData()), y.getUnnamed(), view(y.getFound())};
    }
    case which::GET_FILE: {
      auto y = x.getGetFile();
      return get_file{read_id<conversation_id>(y.getConversation()), y.getSeq(), y.getOffset(),
                      y.getAbout()};
    }
    case which::GET_AVATAR: {
      auto y = x.getGetAvatar();
      return get_avatar{view(y.getName()), view(y.getHash()), y.getOffset()};
    }
    case which::KEEP_FILE: {
      auto y = read_cursor(x.getKeepFile());
      return keep_file{y.conversation, y.seq};
    }
    case which::SET_PRIVACY:
      return read_safety(x.getSetPrivacy());
    case which::PRIVACY:
      return ask_privacy{};
    case which::EXPEL:
      return read_safety(x.getExpel());
    case which::ENTER: {
      auto y = x.getEnter();
      return enter{read_id<conversation_id>(y.getRoom()), view(y.getCode()), y.getLook()};
    }
    case which::LINKS:
      return read_safety(x.getLinks());
    case which::ROOM_LOG: {
      auto y = x.getRoomLog();
      return read_room_log{read_id<conversation_id>(y.getRoom()), y.getBefore(), y.getLimit()};
    }
    case which::INVITATIONS:
      return list_invitations{read_id<conversation_id>(x.getInvitations().getAfter()),
                              x.getInvitations().getLimit()};
    case which::REPORT:
      return read_safety(x.getReport());
    case which::REPORTS:
      return list_reports{};
    case which::GROW:
      return read_grow(x.getGrow());
    case which::GROWING:
      return read_growing_request(x.getGrowing());
    case which::NONE:
      break;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

} // namespace

std::optional<client_frame> decode_client(const frame& bytes) {
  return with_root<schema::ClientFrame>(bytes.bytes(),
                                        [](auto root) -> std::optional<client_frame> {
                                          return client_frame{root.getRequestId(), read_body(root)};
                                        });
}

std::optional<uint64_t> peek_send(const frame& bytes) {
  return with_root<schema::ClientFrame>(bytes.bytes(), [](auto root) {
    return root.isSend() ? std::optional<uint64_t>{root.getRequestId()} : std::nullopt;
  });
}

} // namespace parley::wire
