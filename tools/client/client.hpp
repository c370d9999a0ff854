#pragma once

#include "actors/core/net/tls.hpp"
#include "schema/address.hpp"
#include "schema/client/content.hpp"
#include "schema/file_ref.hpp"
#include "schema/wire.hpp"
#include "tools/client/events.hpp"
#include "tools/client/growing_message.hpp"
#include "tools/client/token_source.hpp"

#include <asio/io_context.hpp>

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

// One device of one user. A program that greets bob and prints what it hears:
//
//   #include "tools/client/client.hpp"
#include "schema/limits.hpp"
//
//   #include <iostream>
//
//   struct printer final : parley::client::events {
//     void on_message(const parley::wire::message& x) override {
//       if (auto content = std::get_if<parley::wire::content>(&x.body))
//         std::cout << x.sender_name << ": " << content->body << std::endl;
//     }
//   };
//
//   int main() {
//     asio::io_context context;
//     printer heard;
//     parley::client::client ada{
//       context,
//       {.nodes = {{"127.0.0.1", 7710}}, .name = "ada", .password = "correct horse",
//        .create_if_missing = true},
//       heard};
//     ada.start();
//     ada.send_to("bob", {{}, "hello"});
//     context.run();
//   }
//
// Each login with a password makes a device; who keeps the token of on_session
// and gives it next time comes back as the same one, and misses nothing. See docs/build/bots.md.

namespace parley::client {

struct options {
  std::vector<address> nodes{};             ///< Tried in turn, after those that a node has named.
  std::shared_ptr<core::tls_context> tls{}; ///< Whom to trust; none: plain text.
  std::string name{};
  std::string password{}; ///< Makes a new device. Unused if there is a token.
  std::string token{};    ///< Brings a device back.
  std::string jwt{};      ///< Instead of the password, where the node believes who signed it.
  wire::device_kind kind = wire::device_kind::other; ///< Of the device.
  std::string label{};                               ///< How its user calls the device.
  bool create = false;                               ///< Registers the account first.
  bool log_in = true;                                ///< Else only hello: enough to register.
  bool reconnect = true;                             ///< Else the first failure is the end.
  std::string agent = "parley-client";
  size_t max_messages = 1024; ///< Unacknowledged, of all conversations.
  size_t max_bytes = 4 << 20; ///< Of their bodies.
  size_t max_requests = 4096; ///< That wait for a connection or an answer.

  /// Instead of `token`: which one goes to which node (token_store.hpp).
  std::shared_ptr<token_source> tokens{};

  /// Speaks through a WebSocket, as browsers do and as some networks want it.
  bool websocket = false;

  /// And says everything in JSON there, to show that nothing is missing.
  bool json = false;

  /// Logs in, and registers the account if there is none.
  bool create_if_missing = false;

  /// Where this device keeps its keys for sealed conversations. By default `tokens` says where;
  /// without both they last as long as the client.
  std::filesystem::path key_file{};

  /// Acknowledgements that follow another wait for up to 100 ms, which spares the node. Set it only
  /// if the io_context runs all the time.
  bool gather_acks = false;

  /// For load tests: logs in and sends as the SDKs with a cache do, and ignores their pushes.
  bool as_app = false;
};

/// What became of a call of `send`.
struct sending {
  ec code = ec::none; ///< `no_credit`: too much is unacknowledged.
  conversation_id conversation;
  uint64_t counter = 0; ///< Comes back in `on_sent` or `on_send_refused`.
};

/// One of the attachments of a message, or its thumbnail.
struct which_file {
  uint32_t index = 0;
  bool thumbnail = false;
};

/// Hears one answer: an error with code `none` and what was asked for, or the
/// error. `retry` means that the connection broke and the outcome is unknown.
template <class Answer>
using handler = std::function<void(const wire::error&, const Answer&)>;

/// Hears one answer, of whatever kind.
using answer_handler = std::function<void(const wire::server_body&)>;

/// Random bytes for wire::change_links.
std::string draw_link_code();

/// Random, in 8 groups of 4 letters and digits. Nothing stores it: its user must.
std::string draw_recovery_key();

/// Derives a user's recovery key from a random secret that an app keeps for this user. The error is
/// `bad_name`, or `malformed` unless the secret has 32 or more characters of hexadecimal or base64.
status recovery_key_from_secret(std::string_view user, std::string_view secret, std::string& key);

/// Stays online as far as the network allows. Messages are sent in order,
/// repeated until the server stored them or refused them for good, and received
/// in order, each once. What is unread, old, or a member's is asked for with
/// `request`.
///
/// All calls in the thread of the io_context. Everything done in one turn of
/// its loop leaves in one write.
class client final {
public:
  client(asio::io_context& context, options how, events& app);
  ~client();

  client(const client&) = delete;
  client& operator=(const client&) = delete;

  /// Connects. To be called once, or again after `stop`.
  void start();

  /// The same after a token or password was refused, with another password. What waits to be
  /// sent or asked goes on waiting. A message that had left is looked for in history first, so that
  /// it is stored once. What was written for the user since this client's first login still comes.
  void start(std::string_view password);

  /// Disconnects and stays so. Unacknowledged messages are kept for `start`.
  void stop();

  /// Breaks the connection as a network would; the client connects again.
  void interrupt();

  sending send(conversation_id to, wire::content what);

  /// To a user by name; the first message makes the conversation.
  sending send_to(std::string_view user, wire::content what);

  /// Begins a text that others read while it is written; it answers the message `reply_to`, if
  /// that is not 0. Needs a node that names wire::feature_growing.
  [[nodiscard]] growing_message grow(conversation_id to, seq_t reply_to = 0);
  [[nodiscard]] growing_message grow_to(std::string_view user, seq_t reply_to = 0);

  /// Changes a message: in one order with what is sent there, and like a send
  /// heard of in `on_sent` or `on_send_refused`. Needs a node that names
  /// wire::feature_revisions, as sends of contents with an extra do.
  sending revise(conversation_id in, wire::revision what);

  sending edit(conversation_id in, seq_t seq, wire::content what) {
    return revise(in, {seq, wire::revision_kind::edit, std::move(what)});
  }

  sending recall(conversation_id in, seq_t seq) {
    return revise(in, {seq, wire::revision_kind::recall});
  }

  sending react(conversation_id in, seq_t seq, std::string_view with) {
    return revise(in, {seq, wire::revision_kind::react, {}, with});
  }

  sending unreact(conversation_id in, seq_t seq, std::string_view with) {
    return revise(in, {seq, wire::revision_kind::unreact, {}, with});
  }

  /// Asks anything that `client.capnp` has and is no send or revise; encodes `what`
  /// at once. Waits for the connection; is not repeated once it was sent.
  template <class Answer>
  void request(const wire::client_body& what, handler<Answer> done) {
    ask(what, [done = std::move(done)](const wire::server_body& body) {
      if (auto found = std::get_if<Answer>(&body))
        done({}, *found);
      else if (auto error = std::get_if<wire::error>(&body))
        done(*error, {});
      else
        done(wire::make_error(ec::internal, "the answer is of another kind"), {});
    });
  }

  /// Stops a message that is `stoppable`. After `unknown_message`, ask again if it still grows: its
  /// room may have had a new leader.
  void stop_growing(const growing_text& x, handler<wire::done> done) {
    request<wire::done>(wire::stop_growing{{x.conversation, x.sender, x.counter}}, std::move(done));
  }

  /// Puts a file, so that messages can name it (wire::file). Goes on after whatever
  /// breaks, also one that an earlier program began. `unsupported`: the node does not
  /// name wire::feature_files.
  void upload(const std::filesystem::path& path, handler<file_ref> done);

  /// Fetches the file that a message names; what has come stands in `to`.part, where
  /// the next try goes on.
  void download(conversation_id in, seq_t seq, const std::filesystem::path& to,
                handler<file_ref> done);

  /// As `upload`, but encrypts the file if the conversation is sealed, which needs keys.
  void upload_for(conversation_id to, const std::filesystem::path& path, handler<attachment> done);

  /// As `download`, which also decrypts, but says more of what was written.
  void save_file(conversation_id in, seq_t seq, const std::filesystem::path& to,
                 handler<saved_file> done);

  /// Makes the file that a message names one's own, so that other messages can name it.
  void keep_file(conversation_id in, seq_t seq, handler<wire::file_state> done);

  /// Changes what is between the user and somebody else; answered when it is durable.
  /// May be repeated. Needs a node that names wire::feature_contacts.
  void change_contact(std::string_view name, wire::contact_change what,
                      handler<wire::change> done) {
    change_contact(name, what, {}, std::move(done));
  }

  /// With a greeting or a remark. A greeting is not encrypted, so a sealed chat refuses it.
  void change_contact(std::string_view name, wire::contact_change what, std::string_view text,
                      handler<wire::change> done) {
    request<wire::change>(wire::change_contact{name, what, text}, std::move(done));
  }

  /// Says whether nobody is at this device. Kept, and said again after every login, as
  /// what is watched is. Needs a node that names wire::feature_presence.
  void set_away(bool away);

  /// How these are; `on_presence` tells when that changes, until `unwatch`.
  void watch(const std::vector<std::string>& names, handler<wire::presences> done);
  void unwatch(const std::vector<std::string>& names);

  /// What a conversation is to the user, on all devices; answered when it is durable.
  /// May be repeated. Needs a node that names wire::feature_list.
  void pin(conversation_id id, bool yes, handler<wire::conversation> done) {
    request<wire::conversation>(wire::change_conversation{id, wire::conversation_change::pin, yes},
                                std::move(done));
  }

  /// Until then, in microseconds since 1970; 0: no longer, or wire::for_ever.
  void mute(conversation_id id, time_us until, handler<wire::conversation> done) {
    request<wire::conversation>(
      wire::change_conversation{id, wire::conversation_change::mute, false, until},
      std::move(done));
  }

  /// Until something is written in it.
  void hide(conversation_id id, bool yes, handler<wire::conversation> done) {
    request<wire::conversation>(wire::change_conversation{id, wire::conversation_change::hide, yes},
                                std::move(done));
  }

  /// The user's devices, and to log them out. These and what follows need a node that
  /// names wire::feature_devices.
  void devices(handler<wire::devices> done) {
    request<wire::devices>(wire::list_devices{}, std::move(done));
  }

  void revoke(const std::vector<device_id>& which, handler<wire::done> done) {
    wire::revoke what;
    for (auto id : which)
      what.devices.push_back(id.value);
    request<wire::done>(what, std::move(done));
  }

  /// How the user wants to be shown, and how others do; no name: oneself.
  void set_profile(const wire::profile& shown, handler<wire::done> done) {
    request<wire::done>(wire::set_profile{shown.display_name, shown.avatar}, std::move(done));
  }

  void profile(std::string_view name, handler<wire::user_profile> done) {
    request<wire::user_profile>(wire::ask_profile{name}, std::move(done));
  }

  /// When a user was online. Only services may ask for others than themselves.
  void online_times(const wire::read_online_times& what, handler<wire::online_times> done) {
    request<wire::online_times>(what, std::move(done));
  }

  /// Messages of a conversation with all words of a text, newest first, as history shows
  /// them. Needs a node that names wire::feature_search, unless the conversation is sealed: that
  /// is searched on this device. An empty page may have a `next`.
  void search(const wire::search& what, handler<wire::found> done) {
    request<wire::found>(what, std::move(done));
  }

  /// How long the messages of a room are kept, unless the deployment lets them go
  /// sooner. For the owner; needs a node that names wire::feature_retention.
  void set_retention(conversation_id room, wire::retention how_long, handler<wire::change> done) {
    wire::change_room what{room, wire::room_change::keep};
    what.keep = how_long;
    request<wire::change>(what, std::move(done));
  }

  /// For service accounts: to everybody who has an account. `counter` rises with each
  /// broadcast of this device; repeated, with the same content, it sends nothing twice.
  /// Answered when it is durable: it then reaches everybody, whatever breaks. Needs a node
  /// that names wire::feature_broadcasts.
  void broadcast(uint64_t counter, wire::content what, handler<wire::sent> done) {
    request<wire::sent>(wire::broadcast{counter, 0, std::move(what)}, std::move(done));
  }

  /// For service accounts: who was away when something was written for them, oldest first,
  /// and the same ones until they are confirmed. Each of the 64 shards has a feed. Need a
  /// node that names wire::feature_notices.
  void notices(uint8_t shard, handler<wire::notices_page> done) {
    request<wire::notices_page>(wire::read_notices{shard, 0}, std::move(done));
  }

  /// All of one shard.
  void confirm(std::vector<wire::notice_place> notices, handler<wire::done> done) {
    request<wire::done>(wire::confirm_notices{std::move(notices)}, std::move(done));
  }

  /// What the user lets others do and see. These and what follows need a node that names
  /// wire::feature_safety.
  void privacy(handler<wire::privacy> done) {
    request<wire::privacy>(wire::ask_privacy{}, std::move(done));
  }

  void set_privacy(const wire::set_privacy& what, handler<wire::privacy> done) {
    request<wire::privacy>(what, std::move(done));
  }

  /// Bans with an end and a reason, and perhaps recalls what they wrote.
  void expel(const wire::expel& what, handler<wire::change> done) {
    request<wire::change>(what, std::move(done));
  }

  /// Takes a room that was offered to the user, or has no owner.
  void claim(conversation_id room, handler<wire::change> done) {
    request<wire::change>(wire::change_room{room, wire::room_change::claim}, std::move(done));
  }

  /// For admins: what was done to people in a room, newest first.
  void room_log(const wire::read_room_log& what, handler<wire::room_log_page> done) {
    request<wire::room_log_page>(what, std::move(done));
  }

  /// The new link is the one with a code; no later answer has that. 0: as the node sees fit.
  void make_link(conversation_id room, uint32_t seconds, uint32_t uses, handler<wire::links> done);

  void links(conversation_id room, handler<wire::links> done) {
    request<wire::links>(wire::change_links{room}, std::move(done));
  }

  void revoke_link(conversation_id room, uint64_t id, handler<wire::links> done) {
    request<wire::links>(
      wire::change_links{.room = room, .what = wire::link_change::revoke, .id = id},
      std::move(done));
  }

  /// Joins by the code of a link.
  void enter(conversation_id room, std::string_view code, handler<wire::change> done) {
    request<wire::change>(wire::enter{room, code}, std::move(done));
  }

  /// What a link leads to, without joining.
  void look_at_link(conversation_id room, std::string_view code, handler<wire::invitation> done) {
    request<wire::invitation>(wire::enter{room, code, true}, std::move(done));
  }

  /// wire::join accepts one, wire::leave declines it.
  void invitations(const wire::list_invitations& what, handler<wire::invitations_page> done) {
    request<wire::invitations_page>(what, std::move(done));
  }

  /// Asks moderators to look at messages, a room or a user. In a sealed conversation this
  /// discloses the messages and the five before each, with their edits: tell the user first.
  void report(const wire::report& what, handler<wire::done> done) {
    request<wire::done>(what, std::move(done));
  }

  /// Those that the user made.
  void reports(handler<wire::reports> done) {
    request<wire::reports>(wire::list_reports{}, std::move(done));
  }

  // -- push notifications -------------------------------------------------------------
  // These need a node that names wire::feature_push. A send has `alert` in its wire::content_extra.

  /// Gives the node this device's token. Call it at each start. An empty request removes the
  /// tokens.
  void set_push(const wire::set_push& what, handler<wire::push_state> done) {
    request<wire::push_state>(what, std::move(done));
  }

  /// Asks for the push apps and the user's quiet hours.
  void push_state(handler<wire::push_state> done) {
    request<wire::push_state>(wire::ask_push{}, std::move(done));
  }

  void set_quiet_hours(const wire::quiet_hours& what, handler<wire::push_state> done) {
    request<wire::push_state>(what, std::move(done));
  }

  /// Sets which messages of a conversation notify the user's devices.
  void set_notify(conversation_id id, wire::notify_level level, handler<wire::conversation> done) {
    request<wire::conversation>(wire::change_conversation{.id = id,
                                                          .what = wire::conversation_change::notify,
                                                          .notify = level},
                                std::move(done));
  }

  // -- attachments, threads, pins and disappearing messages ---------------------------
  // These need a node that names wire::feature_rich. A send has `attachments`, `thread` and
  // `mention_all` in its wire::content_extra, and wire::read_history reads a thread or the pins.
  // The application drops a message that it has at its `expires`: no record tells of that.

  /// As the functions above, for one of several files.
  void save_file(conversation_id in, seq_t seq, which_file which, const std::filesystem::path& to,
                 handler<saved_file> done);
  void keep_file(conversation_id in, seq_t seq, which_file which, handler<wire::file_state> done);

  /// As `grow`, for a reply in the thread of `root`.
  [[nodiscard]] growing_message grow_in_thread(conversation_id to, seq_t root);

  /// Lists the threads that the user follows.
  void threads(const wire::list_threads& what, handler<wire::threads_page> done) {
    request<wire::threads_page>(what, std::move(done));
  }

  void follow_thread(conversation_id in, seq_t root, bool yes, handler<wire::thread> done) {
    request<wire::thread>(wire::change_thread{in, root, wire::thread_change::following, 0, yes},
                          std::move(done));
  }

  /// Marks the replies up to `seq` as read.
  void read_thread(conversation_id in, seq_t root, seq_t seq, handler<wire::thread> done) {
    request<wire::thread>(wire::change_thread{in, root, wire::thread_change::read, seq},
                          std::move(done));
  }

  void pin_message(conversation_id room, seq_t seq, bool yes, handler<wire::change> done) {
    request<wire::change>(wire::pin_message{room, seq, yes}, std::move(done));
  }

  /// Lists who has reacted to a message.
  void reactions(const wire::list_reactions& what, handler<wire::reactions_page> done) {
    request<wire::reactions_page>(what, std::move(done));
  }

  /// Marks the conversation as unread on all devices, until the next wire::read.
  void mark_unread(conversation_id id, seq_t from, handler<wire::conversation> done) {
    request<wire::conversation>(
      wire::change_conversation{
        .id = id, .what = wire::conversation_change::mark_unread, .seq = from},
      std::move(done));
  }

  /// Lets new messages disappear: all in a room, or the user's own in a direct chat.
  void set_disappearing(const wire::set_disappearing& what, handler<wire::change> done) {
    request<wire::change>(what, std::move(done));
  }

  // -- polls, signals, scheduled messages and queries ---------------------------------
  // These need a node that names wire::feature_additions. A send has `summary`, `push`, `poll` and
  // `also_in_room` in its wire::content_extra, and wire::list_conversations has `tags` and `title`.

  /// Replaces the user's vote. Options count from 0, and an empty list takes the vote back.
  void vote(conversation_id in, seq_t seq, std::vector<uint64_t> options,
            handler<wire::tally> done) {
    request<wire::tally>(wire::vote{in, seq, std::move(options)}, std::move(done));
  }

  void end_poll(conversation_id in, seq_t seq, handler<wire::tally> done) {
    request<wire::tally>(wire::end_poll{in, seq}, std::move(done));
  }

  /// Lists the voters, with the options that each has `chosen`.
  void votes(wire::list_reactions what, handler<wire::reactions_page> done) {
    what.votes = true;
    request<wire::reactions_page>(what, std::move(done));
  }

  /// Removes the link preview of an own message.
  void remove_preview(conversation_id in, seq_t seq, handler<wire::done> done) {
    request<wire::done>(wire::annotate{in, seq, wire::link_preview}, std::move(done));
  }

  /// Sends a small event to the members who are online. `data` is a JSON object, or empty.
  void signal(conversation_id to, std::string_view kind, std::string_view data,
              handler<wire::done> done) {
    request<wire::done>(wire::send_signal{to, kind, data}, std::move(done));
  }

  /// Lets the node send a message later. A repeat with the same `counter` is harmless. If that is
  /// 0, the client draws one.
  void schedule(wire::schedule what, handler<wire::scheduled> done);

  /// Cancels a scheduled message, or dismisses one that was refused.
  void unschedule(conversation_id in, uint64_t id, handler<wire::scheduled> done) {
    request<wire::scheduled>(wire::unschedule{in, id}, std::move(done));
  }

  /// Lists the user's messages that wait or were refused, in one conversation or in all.
  void scheduled(const wire::list_scheduled& what, handler<wire::scheduled_page> done) {
    request<wire::scheduled_page>(what, std::move(done));
  }

  /// Lists the messages that have pictures or files, newest first.
  void files(const wire::list_files& what, handler<wire::found> done) {
    request<wire::found>(what, std::move(done));
  }

  /// Sets the bytes of a PNG, JPEG, GIF or WebP as the room's picture. No bytes remove it.
  void set_picture(conversation_id room, std::string_view bytes, handler<wire::change> done) {
    request<wire::change>(wire::change_room{room, wire::room_change::picture, bytes},
                          std::move(done));
  }

  /// Searches all conversations. The node sees the words, and finds none in sealed ones.
  void search_all(const wire::search_all& what, handler<wire::found_all> done) {
    request<wire::found_all>(what, std::move(done));
  }

  /// Lists the followed threads that have unread replies, in all conversations.
  void unread_threads(const wire::unread_threads& what, handler<wire::unread_threads_page> done) {
    request<wire::unread_threads_page>(what, std::move(done));
  }

  /// Marks all conversations and threads as read.
  void read_all(handler<wire::done> done) {
    request<wire::done>(wire::read_all{}, std::move(done));
  }

  // -- sealed conversations ---------------------------------------------------------
  // Once a device has keys, sending, editing and reading work there as anywhere. What cannot be
  // sealed is refused, and never sent plain. These need a node that names wire::feature_sealed.

  void keys(handler<own_keys> done);

  /// Gives this device keys, and opens the user's history. The first device passes a key from
  /// `draw_recovery_key`, after it has shown it. `wrong_credentials`: the user has another key.
  void set_up_keys(std::string_view recovery_key, handler<own_keys> done);

  /// The same for a user who has lost the recovery key. Other devices then need the new one, and
  /// only those that have keys now can read what was written until now.
  void replace_keys(std::string_view recovery_key, handler<own_keys> done);

  /// Encrypts a conversation from now on, for good. Needs a node that names wire::feature_sealing.
  /// wire::create_room with `sealed` makes a room that is sealed from its first message.
  void seal(conversation_id room, handler<group_view> done);
  void seal_with(std::string_view user, handler<group_view> done);

  /// Begins a new group with the devices of all members, for a device that is outside.
  void repair(conversation_id in, handler<group_view> done);

  void readers_of(conversation_id id, handler<group_view> done);
  void identity_of(std::string_view user, handler<identity> done);

  /// Accepts the user's identity if it has this fingerprint, as verified or not.
  void trust(std::string_view user, std::string_view fingerprint, bool verified,
             handler<wire::done> done);

  /// Whether this device has ever seen the conversation sealed.
  bool is_sealed(conversation_id id) const;

  /// Returns the protection of a message, during the event or handler that brought it. Asked later,
  /// every content in a sealed conversation counts as `plain`.
  protection protection_of(const wire::message& x) const;

  /// Counts the unacknowledged messages that wait for a call of `trust`.
  size_t awaiting_trust() const noexcept;

  /// Whether the device is renewing its keys. A program that runs only briefly waits for that.
  bool renews_keys() const noexcept;

  bool online() const noexcept;

  /// Whether the last welcome named it; false before the first.
  bool has_feature(std::string_view name) const;

  /// 0 before the first login.
  device_id device() const noexcept;

  /// Messages that are not acknowledged yet.
  size_t unacknowledged() const noexcept;

  /// Sends, requests and files on their way or waiting for a connection.
  size_t unanswered() const noexcept;

  /// The last place in order that this device holds; 0 if none is known.
  seq_t held(conversation_id id) const;

private:
  void ask(const wire::client_body& what, answer_handler done);

  asio::io_context& context_;
  std::unique_ptr<engine> engine_;

  /// Of files, that have not ended; they may outlive the client, and notice.
  std::shared_ptr<size_t> transfers_ = std::make_shared<size_t>();
};

} // namespace parley::client
