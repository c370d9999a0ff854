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

#include <algorithm>
#include <array>
#include <cstring>
#include <string>
#include <type_traits>

// What nodes answer and push.

namespace parley::wire {

namespace {

static_assert(static_cast<int>(ec::ec_count) == static_cast<int>(schema::ErrorCode::REFUSED) + 1,
              "error.hpp and client.capnp name the same errors");
error read_error(schema::Error::Reader x) {
  auto code = static_cast<ec>(x.getCode());
  if (code >= ec::ec_count)
    code = ec::internal;
  return {code, view(x.getText()), x.getRetryable(), x.getRetryAfterMs()};
}

void write_error(schema::Error::Builder out, const error& x) {
  out.setCode(static_cast<schema::ErrorCode>(x.code));
  set_text(out.initText(count_of(x.text)), x.text);
  out.setRetryable(x.retryable);
  out.setRetryAfterMs(x.retry_after_ms);
}

std::optional<server_body> read_body(schema::ServerFrame::Reader x) {
  using which = schema::ServerFrame;
  switch (x.which()) {
    case which::MESSAGE:
      return read_message(x.getMessage());
    case which::SENT: {
      auto y = x.getSent();
      return sent{read_id<conversation_id>(y.getConversation()), y.getSeq(), y.getTime(),
                  y.getRepeated()};
    }
    case which::DONE:
      return done{};
    case which::ERROR:
      return read_error(x.getError());
    case which::WELCOME: {
      auto y = x.getWelcome();
      return welcome{y.getVersion(),         view(y.getAgent()),
                     y.getMaxFrameBytes(),   y.getMaxTextBytes(),
                     y.getCreditSends(),     y.getCreditBytes(),
                     y.getPingSeconds(),     read_names(y.getNodes()),
                     view(y.getHome()),      read_names(y.getFeatures()),
                     view(y.getDeployment())};
    }
    case which::SESSION: {
      auto y = x.getSession();
      return session{read_id<user_id>(y.getUser()), device_id{y.getDevice()}, view(y.getToken()),
                     y.getTime(), view(y.getTicketKey())};
    }
    case which::CONVERSATIONS:
      return read_conversations_page(x.getConversations());
    case which::HISTORY: {
      auto y = x.getHistory();
      history_page page{
        read_id<conversation_id>(y.getConversation()), y.getHead(), {}, y.getMore(), y.getFirst()};
      for (auto z : y.getRecords())
        page.records.push_back(view(z));
      return page;
    }
    case which::CHANGE: {
      auto y = x.getChange();
      return change{read_id<conversation_id>(y.getRoom()), y.getSeq(), y.getPending(), y.getAsked(),
                    y.getRepeated()};
    }
    case which::MEMBERS:
      return read_members_page(x.getMembers());
    case which::CONVERSATION:
      return read_conversation(x.getConversation());
    case which::RECEIPT: {
      auto y = x.getReceipt();
      return receipt{read_id<conversation_id>(y.getConversation()), read_id<user_id>(y.getUser()),
                     y.getDelivered(), y.getRead()};
    }
    case which::READERS: {
      auto y = x.getReaders();
      readers_page page{read_id<conversation_id>(y.getConversation()),
                        y.getSeq(),
                        y.getMembers(),
                        y.getDelivered(),
                        y.getRead(),
                        {},
                        y.getMore()};
      for (auto z : y.getReaders())
        page.readers.push_back({read_id<user_id>(z.getUser()), view(z.getName())});
      return page;
    }
    case which::CLOSING:
      return closing{read_error(x.getClosing()), read_names(x.getClosing().getElsewhere())};
    case which::PING:
      return ping{};
    case which::PONG:
      return pong{};
    case which::VERSIONS: {
      auto y = x.getVersions();
      versions_page page{read_id<conversation_id>(y.getConversation()), y.getSeq(), {}};
      for (auto z : y.getRecords())
        page.records.push_back(view(z));
      return page;
    }
    case which::HIDDEN:
      return hidden{read_id<conversation_id>(x.getHidden().getConversation()),
                    read_numbers(x.getHidden().getSeqs())};
    case which::TYPING:
      return typing{read_id<conversation_id>(x.getTyping().getConversation()),
                    read_id<user_id>(x.getTyping().getUser())};
    case which::FILE_STATE:
      return file_state{x.getFileState().getHeld(), x.getFileState().getStored()};
    case which::FILE_PIECE: {
      auto y = x.getFilePiece();
      return file_piece{y.getSize(), y.getOffset(), view(y.getData()), read_file(y.getFile())};
    }
    case which::CONTACT:
      return read_contact(x.getContact());
    case which::CONTACTS:
      return read_contacts_page(x.getContacts());
    case which::PRESENCE:
      return read_presence(x.getPresence());
    case which::PRESENCES:
      return read_presences(x.getPresences());
    case which::PRESENCE_FORGOTTEN:
      return presence_forgotten{};
    case which::LIVE:
      return live_message{read_message(x.getLive())};
    case which::DROPPED:
      return dropped{read_id<conversation_id>(x.getDropped().getConversation()),
                     x.getDropped().getCount()};
    case which::DEVICES:
      return read_devices(x.getDevices());
    case which::NOTICES:
      return read_notices_page(x.getNotices());
    case which::FOUND: {
      auto y = x.getFound();
      found page{read_id<conversation_id>(y.getConversation()), {}, y.getNext()};
      for (auto record : y.getRecords())
        page.records.push_back(view(record));
      return page;
    }
    case which::ACCOUNTS:
      return read_accounts_page(x.getAccounts());
    case which::ROOMS:
      return read_rooms_page(x.getRooms());
    case which::PROOF:
      return proof{view(x.getProof())};
    case which::PROFILE:
      return read_user_profile(x.getProfile());
    case which::ONLINE_TIMES:
      return read_online_times_found(x.getOnlineTimes());
    case which::PRIVACY:
      return read_safety(x.getPrivacy());
    case which::INVITATION:
      return read_safety(x.getInvitation());
    case which::INVITATIONS:
      return read_safety(x.getInvitations());
    case which::LINKS:
      return read_safety(x.getLinks());
    case which::ROOM_LOG:
      return read_safety(x.getRoomLog());
    case which::REPORTS:
      return read_safety(x.getReports());
    case which::LOGGED:
      return logged{read_message(x.getLogged())};
    case which::DEVICE_ADDED:
      return device_added{read_device(x.getDeviceAdded())};
    case which::GROWN:
      return grown{x.getGrown()};
    case which::PIECE:
      return read_piece(x.getPiece());
    case which::NONE:
      break;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

struct server_writer {
  schema::ServerFrame::Builder out;

  void operator()(const unknown&) {
    out.setNone();
  }

  void operator()(const message& x) {
    write_message(out.initMessage(), x);
  }

  void operator()(const sent& x) {
    auto y = out.initSent();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.seq);
    y.setTime(x.time);
    y.setRepeated(x.repeated);
  }

  void operator()(const done&) {
    out.setDone();
  }

  void operator()(const error& x) {
    write_error(out.initError(), x);
  }

  void operator()(const welcome& x) {
    auto y = out.initWelcome();
    y.setVersion(x.version);
    set_text(y.initAgent(count_of(x.agent)), x.agent);
    y.setMaxFrameBytes(x.max_frame_bytes);
    y.setMaxTextBytes(x.max_text_bytes);
    y.setCreditSends(x.credit_sends);
    y.setCreditBytes(x.credit_bytes);
    y.setPingSeconds(x.ping_seconds);
    write_names(y.initNodes(count_of(x.nodes)), x.nodes);
    set_text(y.initHome(count_of(x.home)), x.home);
    if (!x.features.empty())
      write_names(y.initFeatures(count_of(x.features)), x.features);
    if (!x.deployment.empty())
      y.setDeployment(as_data(x.deployment));
  }

  void operator()(const session& x) {
    auto y = out.initSession();
    write_id(y.initUser(), x.user);
    y.setDevice(x.device.value);
    y.setToken(as_data(x.token));
    y.setTime(x.time);
    if (!x.ticket_key.empty())
      y.setTicketKey(as_data(x.ticket_key));
  }

  void operator()(const conversations_page& x) {
    write_conversations_page(out.initConversations(), x);
  }

  void operator()(const history_page& x) {
    auto y = out.initHistory();
    write_id(y.initConversation(), x.conversation);
    y.setHead(x.head);
    auto list = y.initRecords(count_of(x.records));
    for (size_t i = 0; i < x.records.size(); ++i)
      list.set(static_cast<capnp::uint>(i), as_data(x.records[i]));
    y.setMore(x.more);
    y.setFirst(x.first);
  }

  void operator()(const change& x) {
    auto y = out.initChange();
    write_id(y.initRoom(), x.room);
    y.setSeq(x.seq);
    y.setPending(x.pending);
    y.setAsked(x.asked);
    y.setRepeated(x.repeated);
  }

  void operator()(const members_page& x) {
    write_members_page(out.initMembers(), x);
  }

  void operator()(const conversation& x) {
    write_conversation(out.initConversation(), x);
  }

  void operator()(const receipt& x) {
    auto y = out.initReceipt();
    write_id(y.initConversation(), x.conversation);
    write_id(y.initUser(), x.user);
    y.setDelivered(x.delivered);
    y.setRead(x.read);
  }

  void operator()(const readers_page& x) {
    auto y = out.initReaders();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.seq);
    y.setMembers(x.members);
    y.setDelivered(x.delivered);
    y.setRead(x.read);
    auto list = y.initReaders(count_of(x.readers));
    for (capnp::uint i = 0; i < list.size(); ++i) {
      write_id(list[i].initUser(), x.readers[i].user);
      set_text(list[i].initName(count_of(x.readers[i].name)), x.readers[i].name);
    }
    y.setMore(x.more);
  }

  void operator()(const closing& x) {
    auto y = out.initClosing();
    write_error(y, x.why);
    write_names(y.initElsewhere(count_of(x.elsewhere)), x.elsewhere);
  }

  void operator()(const ping&) {
    out.setPing();
  }

  void operator()(const pong&) {
    out.setPong();
  }

  void operator()(const versions_page& x) {
    auto y = out.initVersions();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.seq);
    auto list = y.initRecords(count_of(x.records));
    for (capnp::uint i = 0; i < list.size(); ++i)
      list.set(i, as_data(x.records[i]));
  }

  void operator()(const hidden& x) {
    auto y = out.initHidden();
    write_id(y.initConversation(), x.conversation);
    write_numbers(y.initSeqs(count_of(x.seqs)), x.seqs);
  }

  void operator()(const typing& x) {
    auto y = out.initTyping();
    write_id(y.initConversation(), x.conversation);
    write_id(y.initUser(), x.user);
  }

  void operator()(const notices_page& x) {
    write_notices_page(out.initNotices(), x);
  }

  void operator()(const file_state& x) {
    auto y = out.initFileState();
    y.setHeld(x.held);
    y.setStored(x.stored);
  }

  void operator()(const file_piece& x) {
    auto y = out.initFilePiece();
    y.setSize(x.size);
    y.setOffset(x.offset);
    y.setData(as_data(x.data));
    if (!x.about.hash.empty())
      write_file(y.initFile(), x.about);
  }

  void operator()(const contact& x) {
    write_contact(out.initContact(), x);
  }

  void operator()(const contacts_page& x) {
    write_contacts_page(out.initContacts(), x);
  }

  void operator()(const presence& x) {
    write_presence(out.initPresence(), x);
  }

  void operator()(const presences& x) {
    write_presences(out.initPresences(), x);
  }

  void operator()(const presence_forgotten&) {
    out.setPresenceForgotten();
  }

  void operator()(const live_message& x) {
    write_message(out.initLive(), x.what);
  }

  void operator()(const dropped& x) {
    auto y = out.initDropped();
    write_id(y.initConversation(), x.conversation);
    y.setCount(x.count);
  }

  void operator()(const devices& x) {
    write_devices(out.initDevices(), x);
  }

  void operator()(const found& x) {
    auto y = out.initFound();
    write_id(y.initConversation(), x.conversation);
    auto records = y.initRecords(count_of(x.records));
    for (capnp::uint i = 0; i < records.size(); ++i)
      records.set(i, as_data(x.records[i]));
    y.setNext(x.next);
  }

  void operator()(const accounts_page& x) {
    write_accounts_page(out.initAccounts(), x);
  }

  void operator()(const rooms_page& x) {
    write_rooms_page(out.initRooms(), x);
  }

  void operator()(const proof& x) {
    out.setProof(as_data(x.bytes));
  }

  void operator()(const user_profile& x) {
    write_user_profile(out.initProfile(), x);
  }

  void operator()(const online_times& x) {
    write_online_times(out.initOnlineTimes(), x);
  }

  void operator()(const privacy& x) {
    write_safety(out.initPrivacy(), x);
  }

  void operator()(const invitation& x) {
    write_safety(out.initInvitation(), x);
  }

  void operator()(const invitations_page& x) {
    write_safety(out.initInvitations(), x);
  }

  void operator()(const links& x) {
    write_safety(out.initLinks(), x);
  }

  void operator()(const room_log_page& x) {
    write_safety(out.initRoomLog(), x);
  }

  void operator()(const reports& x) {
    write_safety(out.initReports(), x);
  }

  void operator()(const logged& x) {
    write_message(out.initLogged(), x.what);
  }

  void operator()(const device_added& x) {
    write_device(out.initDeviceAdded(), x.what);
  }

  void operator()(const grown& x) {
    out.setGrown(x.held);
  }

  void operator()(const piece& x) {
    write_piece(out.initPiece(), x);
  }
};

} // namespace
std::string_view refusal(uint64_t request, ec code) {
  struct form {
    std::string bytes;
    size_t number_at = 0;
  };
  thread_local std::array<form, static_cast<size_t>(ec::ec_count)> forms;
  auto& x = forms[static_cast<size_t>(code)];
  if (x.bytes.empty()) {
    auto some = encode(server_frame{UINT64_MAX, make_error(code)});
    x.bytes = encode(server_frame{0, make_error(code)}).bytes();
    auto differ = std::mismatch(x.bytes.begin(), x.bytes.end(), some.bytes().begin());
    x.number_at = static_cast<size_t>(differ.first - x.bytes.begin());
  }
  std::memcpy(x.bytes.data() + x.number_at, &request, sizeof request);
  return x.bytes;
}

std::optional<server_frame> decode_server(std::string_view bytes) {
  return with_root<schema::ServerFrame>(bytes, [](auto root) -> std::optional<server_frame> {
    auto body = read_body(root);
    if (!body)
      return std::nullopt;
    return server_frame{root.getRequestId(), *std::move(body)};
  });
}

std::optional<server_frame> decode_server(const frame& bytes) {
  return decode_server(bytes.bytes());
}

frame encode(const server_frame& x) {
  return build<schema::ServerFrame>([&x](auto root) {
    root.setRequestId(x.request);
    std::visit(server_writer{root}, x.body);
  });
}

error make_error(ec code, std::string_view text) {
  auto after = retry_after(code);
  return {code, text.empty() ? text_of(code) : text, after.has_value(), after.value_or(0)};
}

} // namespace parley::wire
