#pragma once

#include "schema/wire.hpp"
#include "tests/simulation/server.hpp"
#include "tests/simulation/shown.hpp"
#include "tools/checker/checker.hpp"
#include "tools/client/receive_order.hpp"
#include "tools/client/send_queue.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace parley::simulation {

/// Gets the answer to a request, whatever it is. A broken connection is `retry`.
using on_answer = std::function<void(const wire::server_body&)>;

/// What a request that is not answered yet was about.
struct pending {
  conversation_id conversation;
  uint64_t counter = 0; ///< Of a send; else 0.
  bool audit = false;   ///< A history that is to be compared.
  std::vector<seq_t> hides{};
  seq_t reads = 0; ///< Up to here the user has read.
  std::function<void()> done{};
  seq_t hole_end = 0; ///< Of a history that is to fill a hole.
  on_answer answered{};
};

/// Who looks over a device's shoulder in a life with wipes.
struct watcher {
  std::function<void(std::string_view frame)> received;
  std::function<void(std::string_view text, const wire::sent&)> stored;
};

/// Who looks over a device's shoulder in a life with growing messages.
struct growth_watcher {
  std::function<on_answer(const wire::client_body&)> asks; ///< May give nothing.
  std::function<void(const wire::piece&)> piece;
  std::function<void(const wire::message&)> delivered;
};

/// A simulated client on one device. It keeps its sends and repeats them, brings
/// what it receives into order and tells the checker what its application saw -
/// with the client library's own rules, but without sockets.
class device {
public:
  /// Whom some of its texts mention.
  static constexpr std::string_view mentioned = "user1";

  device(server& node, checker::checker& judge, std::string user, device_id id, std::string token);

  device(const device&) = delete;

  void connect();
  void disconnect();

  bool connected() const noexcept {
    return static_cast<bool>(session_);
  }

  bool online() const noexcept {
    return logged_in_;
  }

  /// Their direct chat, which the node may not have yet.
  conversation_id chat_with(const std::string& peer);

  void send_to_user(const std::string& peer, const std::string& text);
  void send_to(conversation_id conversation, const std::string& text);
  void send_file(conversation_id conversation, const wire::file& what);
  void create_room(uint64_t nonce, const std::vector<std::string>& members);
  void change(conversation_id room, const std::string& member, bool in);
  void leave(conversation_id room);
  void read(conversation_id conversation);

  /// Its account is being closed: it is owed nothing of what it has had to do with so far, and a
  /// refusal says nothing of earlier tries.
  void retire();

  /// The last login was refused for good.
  bool is_shut_out() const noexcept {
    return shut_out_;
  }

  /// Any request, once. `done` is called if it succeeds.
  void ask(wire::client_body what, std::function<void()> done = {});

  /// From now on messages may be recalled by no device.
  void watch(watcher who) {
    watcher_ = std::move(who);
  }

  void watch_growth(growth_watcher who) {
    growth_ = std::move(who);
  }

  /// Any request, once, while it is online.
  void request(wire::client_body what, on_answer then) {
    say(std::move(what), {.conversation = {}, .answered = std::move(then)});
  }

  /// Whether the application got the message.
  bool has(conversation_id id, seq_t seq) const;

  /// Whether it was told of a contact, a request or a block between its user and the other one.
  bool has_heard_of(user_id other) const {
    return heard_of_.contains(other);
  }

  /// Of `meet`: with a lower `n` nobody is blocked or unblocked.
  static constexpr uint64_t meetings_without_blocks = 7;

  /// Asks somebody to be a contact, accepts, blocks and so on; `n` says what.
  void meet(const std::string& other, uint64_t n);

  /// Blocks them no more.
  void forgive(const std::string& other, std::function<void()> done = {});

  /// Reads up to somewhere in some conversation; `n` says where.
  void read_some(uint64_t n);
  void ask_list();

  /// Edits, recalls, or reacts to some message in some conversation, or hides it;
  /// `n` says which and how.
  void revise_some(uint64_t n);

  /// To some message; `n` says which.
  void react(conversation_id id, uint64_t n);

  /// Anybody's; `n` says which.
  void recall_reaction(conversation_id id, uint64_t n);

  size_t reactions_of_others_recalled() const;

  /// Asks for all histories, to compare what they show with what was delivered.
  void audit();

  /// Asks how far the others are in all that it is in.
  void ask_members();

  /// What was shown differently, and audits that have no end yet.
  std::string disagreements() const;

  /// Repeats what was refused for now and reads what is missing.
  void look_after();

  /// Nothing is waiting for an acknowledgement.
  bool settled() const;

  const std::string& user() const noexcept {
    return user_;
  }

  device_id id() const noexcept {
    return id_;
  }

  const std::set<conversation_id>& rooms() const noexcept {
    return rooms_;
  }

  /// Unread per conversation, by the node's last list.
  std::map<conversation_id, wire::conversation> listed;

  /// Answers that a node gives only when something is wrong with it.
  size_t refused_without_reason = 0;

  /// The last seq that the application saw.
  seq_t held(conversation_id id) const;

  /// What is not settled yet, in words.
  std::string open_questions() const;

private:
  struct conversation {
    std::string user; ///< Set until the node knows the chat.
    client::send_queue sends;
    client::receive_order order;
    bool joined = false;
    seq_t last_own = 0;
    seq_t view_from = 0; ///< Of a direct chat: where the last stay began that it was told of.
    simulation::shown shown;
    std::map<uint64_t, frame> own; ///< Sends that are not acknowledged, as a message.
    bool was_away = false;         ///< So that something of it may be unknown here.
  };

  conversation& of(conversation_id id);
  void say(wire::client_body body, pending what = {});
  void receive(parcel&& x);
  void take(const frame& bytes);
  void tell_watchers(const wire::server_frame& x);
  void take(uint64_t request, const wire::message& x, const frame& bytes);
  void take(uint64_t request, const wire::sent& x);
  void take(uint64_t request, const wire::error& x);
  void take(uint64_t request, const wire::history_page& x);
  void take(uint64_t request, const wire::conversation& x);
  void take(uint64_t request, const wire::done&);
  void take(uint64_t request, const wire::members_page& x);
  void take(const wire::receipt& x);
  void tell_version(const wire::message& x, const checker::version& now);
  void note_view(const wire::conversation& x, conversation& to);
  void skip_to(conversation_id id, seq_t first);
  void compare(const wire::history_page& x);
  void ask_audit(conversation_id id, seq_t from);
  void read_to(conversation_id id, seq_t seq);
  void enqueue(conversation_id id, const wire::content& what);
  void enqueue(conversation_id id, const wire::revision& what);
  void hand_over(std::string_view bytes);
  void hand_over_waiting(conversation& x);
  void flush_sends(conversation_id id, conversation& x);
  void acknowledge();
  client::steady_time clock() const;

  server& node_;
  checker::checker& judge_;
  std::string user_;
  device_id id_;
  std::string token_;
  session_id session_;
  bool logged_in_ = false;
  bool shut_out_ = false;
  bool retired_ = false;
  uint64_t requests_ = 0;
  uint64_t login_ = 0; ///< The request that is to log in.
  std::map<uint64_t, pending> pending_;
  std::map<conversation_id, conversation> conversations_;
  std::set<conversation_id> rooms_;
  std::set<conversation_id> audits_;                                      ///< Without an end.
  std::map<std::pair<conversation_id, user_id>, wire::receipt> receipts_; ///< The maximum.
  std::set<user_id> heard_of_;
  std::string disagreements_;
  std::optional<watcher> watcher_;
  std::optional<growth_watcher> growth_;
};

} // namespace parley::simulation
