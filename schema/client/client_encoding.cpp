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

// What clients say, for who says it.

namespace parley::wire {

namespace {

void write_cursor(schema::Cursor::Builder out, const cursor& x) {
  write_id(out.initConversation(), x.conversation);
  out.setSeq(x.seq);
}

void write_cursors(capnp::List<schema::Cursor>::Builder out, const std::vector<cursor>& xs) {
  for (size_t i = 0; i < xs.size(); ++i)
    write_cursor(out[static_cast<capnp::uint>(i)], xs[i]);
}

struct client_writer {
  schema::ClientFrame::Builder out;

  void operator()(const unknown&) {
    out.setNone();
  }

  void operator()(const hello& x) {
    auto y = out.initHello();
    y.setVersion(x.version);
    set_text(y.initAgent(count_of(x.agent)), x.agent);
    set_text(y.initUser(count_of(x.user)), x.user);
  }

  void operator()(const register_account& x) {
    auto y = out.initRegister();
    set_text(y.initName(count_of(x.name)), x.name);
    set_text(y.initPassword(count_of(x.password)), x.password);
  }

  void operator()(const login& x) {
    auto y = out.initLogin();
    write_login(y, x);
    if (!x.resume.empty())
      write_cursors(y.initResume(count_of(x.resume)), x.resume);
  }

  void operator()(const quiet_login& x) {
    write_login(out.initQuietLogin(), x);
  }

  void operator()(const ticket_login& x) {
    auto y = out.initTicketLogin();
    set_text(y.initName(count_of(x.name)), x.name);
    y.setDevice(x.device.value);
    write_cursor(y.initFile(), x.file);
    y.setUntil(x.until);
    y.setProof(as_data(x.proof));
  }

  void operator()(const act_for& x) {
    set_text(out.initActFor(count_of(x.name)), x.name);
  }

  void operator()(const list_accounts& x) {
    write_id(out.initAccounts().initAfter(), x.after);
    out.getAccounts().setLimit(x.limit);
  }

  void operator()(const list_rooms& x) {
    write_id(out.initRooms().initAfter(), x.after);
    out.getRooms().setLimit(x.limit);
  }

  void operator()(const close_account& x) {
    set_text(out.initCloseAccount(count_of(x.name)), x.name);
  }

  void operator()(const logout&) {
    out.setLogout();
  }

  void operator()(const change_password& x) {
    auto y = out.initChangePassword();
    set_text(y.initOld(count_of(x.old_password)), x.old_password);
    set_text(y.initNew(count_of(x.new_password)), x.new_password);
  }

  void operator()(const import_account& x) {
    auto y = out.initImportAccount();
    set_text(y.initName(count_of(x.name)), x.name);
  }

  void operator()(const send& x) {
    auto y = out.initSend();
    if (x.user.empty())
      write_id(y.getTo().initConversation(), x.conversation);
    else
      set_text(y.getTo().initUser(count_of(x.user)), x.user);
    y.setCounter(x.counter);
    y.setPrevious(x.previous);
    write_content(y.initContent(), x.content);
  }

  void operator()(const ack& x) {
    write_cursors(out.initAck().initCursors(count_of(x.cursors)), x.cursors);
  }

  void operator()(const read& x) {
    write_cursor(out.initRead(), x.to);
  }

  void operator()(const list_conversations& x) {
    write_conversation_list(out.initConversations(), x);
  }

  void operator()(const change_conversation& x) {
    write_conversation_change(out.initChangeConversation(), x);
  }

  void operator()(const read_history& x) {
    auto y = out.initHistory();
    write_id(y.initConversation(), x.conversation);
    y.setFrom(x.from);
    y.setTo(x.to);
    y.setLimit(x.limit);
    y.setBack(x.back);
    y.setSince(x.since);
    y.setUntil(x.until);
  }

  void operator()(const create_room& x) {
    auto y = out.initCreateRoom();
    y.setNonce(x.nonce);
    set_text(y.initTitle(count_of(x.title)), x.title);
    write_names(y.initMembers(count_of(x.members)), x.members);
    y.setOpen(x.open);
    y.setAccess(static_cast<schema::Access>(x.access));
    y.setLive(x.live);
  }

  void operator()(const invite& x) {
    write_names_of(out.initInvite(), x.room, x.members);
  }

  void operator()(const kick& x) {
    write_names_of(out.initKick(), x.room, x.members);
  }

  void operator()(const join& x) {
    write_id(out.initJoin(), x.room);
  }

  void operator()(const leave& x) {
    write_id(out.initLeave(), x.room);
  }

  void operator()(const list_members& x) {
    auto y = out.initMembers();
    write_id(y.initRoom(), x.room);
    write_id(y.initAfter(), x.after);
    y.setLimit(x.limit);
    y.setWhich(static_cast<schema::ClientFrame::MembersRequest::Which>(x.which));
  }

  void operator()(const list_readers& x) {
    auto y = out.initReaders();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.seq);
    write_id(y.initAfter(), x.after);
    y.setLimit(x.limit);
  }

  void operator()(const change_room& x) {
    write_change(out.initChangeRoom(), x);
  }

  void operator()(const change_members& x) {
    write_change(out.initChangeMembers(), x);
  }

  void operator()(const change_contact& x) {
    write_contact_change(out.initChangeContact(), x);
  }

  void operator()(const list_contacts& x) {
    write_contact_list(out.initContacts(), x);
  }

  void operator()(const set_presence& x) {
    write_presence_change(out.initSetPresence(), x);
  }

  void operator()(const ask_presence& x) {
    write_presence_request(out.initAskPresence(), x);
  }

  void operator()(const list_devices&) {
    out.setDevices();
  }

  void operator()(const revoke& x) {
    auto y = out.initRevoke();
    write_numbers(y.initDevices(count_of(x.devices)), x.devices);
    y.setOthers(x.others);
  }

  void operator()(const set_profile& x) {
    write_profile(out.initSetProfile(), x.shown);
  }

  void operator()(const search& x) {
    auto y = out.initSearch();
    write_id(y.initConversation(), x.conversation);
    set_text(y.initText(count_of(x.text)), x.text);
    y.setBefore(x.before);
    y.setLimit(x.limit);
  }

  void operator()(const broadcast& x) {
    write_broadcast(out.initBroadcast(), x);
  }

  void operator()(const read_notices& x) {
    auto y = out.initNotices();
    y.setShard(x.shard);
    y.setLimit(x.limit);
  }

  void operator()(const confirm_notices& x) {
    write_confirmation(out.initConfirmNotices(), x);
  }

  void operator()(const prove& x) {
    auto y = out.initProve();
    set_text(y.initName(count_of(x.name)), x.name);
    y.setToken(x.token);
    y.setChallenge(as_data(x.challenge));
  }

  void operator()(const ask_profile& x) {
    set_text(out.initProfile(count_of(x.name)), x.name);
  }

  void operator()(const read_online_times& x) {
    auto y = out.initOnlineTimes();
    set_text(y.initName(count_of(x.name)), x.name);
    y.setSince(x.since);
    y.setUntil(x.until);
  }

  void operator()(const ping&) {
    out.setPing();
  }

  void operator()(const pong&) {
    out.setPong();
  }

  void operator()(const revise& x) {
    auto y = out.initRevise();
    write_id(y.initConversation(), x.conversation);
    y.setCounter(x.counter);
    y.setPrevious(x.previous);
    write_revision(y.initWhat(), x.what);
  }

  void operator()(const read_versions& x) {
    write_cursor(out.initVersions(), {x.conversation, x.seq});
  }

  void operator()(const hide& x) {
    auto y = out.initHide();
    write_id(y.initConversation(), x.conversation);
    write_numbers(y.initSeqs(count_of(x.seqs)), x.seqs);
  }

  void operator()(const typing& x) {
    write_id(out.initTyping(), x.conversation);
  }

  void operator()(const put_file& x) {
    auto y = out.initPutFile();
    y.setHash(as_data(x.hash));
    y.setSize(x.size);
    y.setOffset(x.offset);
    y.setData(as_data(x.data));
    y.setUnnamed(x.unnamed);
    if (!x.found.empty())
      y.setFound(as_data(x.found));
  }

  void operator()(const get_avatar& x) {
    auto y = out.initGetAvatar();
    set_text(y.initName(count_of(x.name)), x.name);
    y.setHash(as_data(x.hash));
    y.setOffset(x.offset);
  }

  void operator()(const get_file& x) {
    auto y = out.initGetFile();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.seq);
    y.setOffset(x.offset);
    y.setAbout(x.about);
  }

  void operator()(const keep_file& x) {
    write_cursor(out.initKeepFile(), {x.conversation, x.seq});
  }

  void operator()(const set_privacy& x) {
    write_safety(out.initSetPrivacy(), x);
  }

  void operator()(const ask_privacy&) {
    out.setPrivacy();
  }

  void operator()(const expel& x) {
    write_safety(out.initExpel(), x);
  }

  void operator()(const enter& x) {
    auto y = out.initEnter();
    write_id(y.initRoom(), x.room);
    y.setCode(as_data(x.code));
    y.setLook(x.look);
  }

  void operator()(const change_links& x) {
    write_safety(out.initLinks(), x);
  }

  void operator()(const read_room_log& x) {
    auto y = out.initRoomLog();
    write_id(y.initRoom(), x.room);
    y.setBefore(x.before);
    y.setLimit(x.limit);
  }

  void operator()(const list_invitations& x) {
    write_id(out.initInvitations().initAfter(), x.after);
    out.getInvitations().setLimit(x.limit);
  }

  void operator()(const report& x) {
    write_safety(out.initReport(), x);
  }

  void operator()(const list_reports&) {
    out.setReports();
  }

  void operator()(const grow& x) {
    write_grow(out.initGrow(), x);
  }

  void operator()(const read_growing& x) {
    write_growing_request(out.initGrowing(), x);
  }

private:
  static void write_names_of(schema::ClientFrame::MemberChange::Builder y, conversation_id room,
                             const std::vector<std::string_view>& members) {
    write_id(y.initRoom(), room);
    write_names(y.initMembers(count_of(members)), members);
  }
};
} // namespace

frame encode(const client_frame& x) {
  return build<schema::ClientFrame>([&x](auto root) {
    root.setRequestId(x.request);
    std::visit(client_writer{root}, x.body);
  });
}

} // namespace parley::wire
