#pragma once

#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "tools/client/client.hpp"
#include "tools/client/connection.hpp"
#include "tools/client/growing_reader.hpp"
#include "tools/client/growing_writer.hpp"
#include "tools/client/receive_order.hpp"
#include "tools/client/sealed/keyring.hpp"
#include "tools/client/send_queue.hpp"

#include <asio/steady_timer.hpp>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace parley::client {

/// The former content of a message whose edit with this counter waits to be sealed.
struct edited_message {
  uint64_t counter = 0;
  frame content{};
};

/// What a client does, behind client.hpp; nobody else includes this.
///
///   engine_session.cpp   from connecting to being online, and back
///   engine_tokens.cpp    which token goes to which node
///   engine.cpp           sending, and looking after time
///   engine_receive.cpp   answers and pushes
///   engine_takeover.cpp  going on as another device
///   engine_missed.cpp    what came while it was logged out, another deployment, and a restore
///   engine_presence.cpp  who is online, and whether one is oneself
///   engine_growing.cpp   messages that grow
///   engine_keys.cpp      the keyring's requests, setting up and upkeep
///   engine_sealing.cpp   nothing plain leaves for a sealed conversation
///   engine_opening.cpp   what comes from one is decrypted
///   engine_search.cpp    and it is searched on the device
///
///   start -> connect -> hello -> (register) -> login -> online -+
///              ^                                                |
///              +--------- pause, doubling, jitter <-- failure --+
class engine final : private connection::owner, private sealing::keyring::host {
public:
  engine(asio::io_context& context, options how, events& app);
  ~engine();

  engine(const engine&) = delete;
  engine& operator=(const engine&) = delete;

  void start();
  void use_password(std::string_view password);
  void stop();
  void interrupt();
  sending send(conversation_id to, wire::content what);
  sending send_to(std::string_view user, wire::content what);
  sending revise(conversation_id in, wire::revision what);

  /// To the user `peer` if there is one.
  growing_message grow(conversation_id to, std::string_view peer, seq_t reply_to, seq_t thread = 0);
  void change_growing(uint64_t counter, const std::function<void(growing_writer&)>& change);

  /// An `internal` request is forgotten when the connection breaks.
  void ask(const wire::client_body& what, answer_handler done, bool internal = false);

  /// As `ask`, for the application: seals and opens what has to be.
  void request(const wire::client_body& what, answer_handler done);

  using group_change = void (sealing::keyring::*)(const sealing::destination&,
                                                  const sealing::keyring::then&);

  /// After the first login, which decides where the keys are.
  void with_keys(const std::function<void(sealing::keyring&)>& use);
  void set_up_keys(sealing::bytes recovery_key, bool replace, handler<own_keys> done);
  void change_group(group_change how, conversation_id id, handler<group_view> done);
  void trust(std::string user, std::string fingerprint, bool verified, handler<wire::done> done);
  protection protection_of(const wire::message& x) const;
  size_t awaiting_trust() const noexcept;

  /// Calls `then` when `keys().is_sealed` can be relied on, which may take a request.
  void learn_sealing(conversation_id id, std::function<void()> then);

  /// Returns why this device cannot write in a sealed conversation, if it has no keys.
  wire::error lack_of_keys() const;

  /// Nothing if `user` is no name.
  std::optional<conversation_id> chat_with(std::string_view user);
  sealing::destination destination_of(conversation_id id);

  const sealing::keyring& keys() const noexcept {
    return keys_;
  }

  bool renews_keys() const noexcept {
    return keeps_up_;
  }

  void set_away(bool away);
  void watch(const std::vector<std::string>& names, answer_handler done);
  void unwatch(const std::vector<std::string>& names);

  bool online() const noexcept {
    return phase_ == phase::online;
  }

  device_id device() const noexcept {
    return device_;
  }

  size_t unacknowledged() const noexcept {
    return unacknowledged_;
  }

  size_t unanswered() const noexcept {
    return pending_.size() + requests_.size() + unacknowledged_ + ending_writers() + key_waits_;
  }

  seq_t held(conversation_id id) const;
  bool has_feature(std::string_view name) const override;

private:
  enum class phase { stopped, pausing, connecting, greeting, online };

  struct conversation {
    conversation_id id;
    std::string peer; ///< Sends name this user until the conversation exists.
    send_queue out;
    receive_order in;
    uint64_t touched = 0;
    time_us latest = 0; ///< The time of the last message handed over; it outlasts a restore.
    bool ready = false;
    bool ack_due = false;
    bool reading = false;
    bool begins_late = false;   ///< At its first message since `first_login_`.
    bool searching = false;     ///< For what a former device sent ...
    steady_time in_doubt_until; ///< ... which may arrive until then.

    std::string with;                          ///< The other user of a direct chat, if known.
    std::vector<std::string> members;          ///< As the key log last named them, if it is sealed.
    bool probed = false;                       ///< Was asked on this connection if it is sealed.
    bool probed_in_vain = false;               ///< The user was not in it then.
    std::vector<std::function<void()>> probes; ///< Wait for that answer.
    bool awaits_keys = false;                  ///< Nothing is sent meanwhile.
    bool held = false;                         ///< What it awaits is that an identity is accepted.
    bool prepared = false;                     ///< The key log was followed for what is queued.
    edited_message edited;
    std::deque<frame> unopened; ///< In order; the first one waits for its key.
  };

  /// A request that is not answered: a send, or something with a handler.
  struct pending {
    conversation* to = nullptr;
    uint64_t counter = 0;
    size_t bytes = 0;
    answer_handler done;
    bool internal = false; ///< Nobody is told when the connection breaks.
  };

  struct history_search;

  struct waiting_request {
    uint64_t number = 0;
    frame bytes;
    pending how;
  };

  /// The protection of the messages that the application is looking at.
  using marks = std::map<std::pair<conversation_id, seq_t>, protection>;

  void on_connected() override;
  void on_frame(std::string_view bytes) override;
  void on_disconnected(const std::string& why) override;

  // Connecting; in engine_session.cpp.
  void connect();
  const address& next_node() const;
  connection::speech speech() const noexcept;
  std::optional<address> read_node(std::string_view text) const;
  bool follow(std::string_view home);
  void learn(const std::vector<std::string_view>& others);
  void greet();
  void log_in();
  void login_refused(const wire::error& why);
  void choose_token();
  void offer_token();
  void have_proved(std::string token);
  void token_accepted();
  void token_refused(ec why);
  bool replace_lost_token();
  void nodes_named(const std::vector<address>& others);
  void logged_in(const wire::session& x);
  void ask_now(const wire::client_body& what, answer_handler done);
  void refuse(const wire::error& why);
  void server_closes(const wire::closing& x);
  void lose(std::string_view why, std::chrono::milliseconds at_least = {});
  void drop_connection();
  std::vector<wire::cursor> resume_cursors() const;

  // Receiving.
  void answered(uint64_t number, const wire::server_body& body);
  void send_answered(conversation& c, uint64_t counter, const wire::server_body& body);
  void pushed(const wire::server_frame& x, std::string_view bytes);
  void received(const wire::message& x, std::string_view bytes);
  bool has_expired(const wire::message& x) const;
  void hand_over(conversation& c, const wire::message& x);
  void deliver_waiting(conversation& c);
  void owe_ack(conversation& c);
  void read_missing(conversation& c, steady_time now);
  void history_came(conversation& c, receive_order::range hole, const wire::server_body& body);

  // Going on as another device.
  void take_over(device_id former);
  void find_sent(conversation& c, seq_t from);
  void sent_found(conversation& c, const wire::server_body& body);

  // What was missed.
  bool meet_deployment(std::string_view deployment, std::string_view incarnation);
  bool meet_account(time_us created);
  void forget_seqs();
  void report_reset();
  void catch_up(time_us now);
  void list_missed(conversation_id after);
  void missed_listed(conversation_id after, const wire::server_body& body);
  void missed_up_to(conversation& c, seq_t head);

  // Presence.
  void presence_forgotten();
  void say_activity();
  void ask_presence(const std::vector<std::string>& names, wire::presence_wish wish,
                    answer_handler done);

  // Messages that grow.
  void grow_answered(uint64_t counter, const wire::server_body& body);
  size_t ending_writers() const noexcept;
  void piece_came(const wire::piece& x);
  void end_growing(const wire::message& x);
  void grow_at(std::optional<steady_time> at);
  void look_after_growing();
  void resume_growing();
  void pause_growing();

  // The keyring.
  void ask_node(const wire::client_body& what, answer_handler done) override;
  time_us node_time() override;
  static time_us wall_time();
  void keys_changed(const key_change& x) override;
  void open_keys();
  void keep_keys_up();
  void list_sealed(conversation_id after, std::vector<conversation_id> found,
                   const handler<std::vector<conversation_id>>& done);
  void later(std::chrono::milliseconds pause, std::function<void()> work);

  // Sealing.
  bool keeps_keys() const;
  bool knows_sealing(const conversation& c) const;
  static void forget_vain_probe(conversation& c);
  std::vector<std::string> members_of(const conversation& c) const;
  bool may_leave(conversation& c, const send_queue::message& x);
  void clear_way(conversation& c);
  void read_edited(conversation& c, uint64_t counter, seq_t target, bool brings_files);
  void prepared(conversation& c, uint64_t counter, const wire::error& outcome);
  void resume(conversation& c);
  void resume_held();
  std::optional<conversation_id> plain_addressee(const wire::client_body& what);
  void request_if_supported(const wire::client_body& what, answer_handler done);
  void create_sealed_room(const wire::create_room& what, answer_handler done);
  void ask_unless_sealed(conversation_id id, const wire::client_body& what, answer_handler done);
  void report(const wire::report& what, answer_handler done);

  // Searching.
  void search(const wire::search& what, answer_handler done);
  void search_here(const wire::search& what, const answer_handler& done);
  void search_on(const std::shared_ptr<history_search>& x);
  void search_page(history_search& x, const wire::history_page& page) const;

  // Opening.
  void note(const wire::conversation& x, std::vector<conversation_id>& sealed);
  void open_next(conversation& c);
  void open_answer(conversation_id about, const wire::server_body& body,
                   const answer_handler& done);
  bool has_foreign_record(conversation_id about, const wire::server_body& body) const;
  void show(marks shown, const std::function<void()>& tell);

  // Sending.
  sending enqueue(conversation& c, wire::content what);
  sending enqueue(conversation& c, frame special);
  bool fits(const wire::content& x) const noexcept;
  bool has_place(size_t bytes) const noexcept;
  void refuse_send(conversation& c, uint64_t counter, const wire::error& why);
  bool uncount(conversation& c, const std::optional<send_queue::message>& gone);
  sending queued(conversation& c, size_t bytes, uint64_t counter);
  void turn_soon();
  void turn();
  void send_requests();
  void send_messages(steady_time now);
  void send_acks();
  void write_acks();
  bool has_credit(size_t bytes) const noexcept;
  void make_ready(conversation& c);
  void write(uint64_t number, const frame& bytes, pending how);

  // Time.
  std::chrono::milliseconds patience() const;
  void wake_at(steady_time at);
  void woken();
  void look_after(conversation& c, steady_time now);

  conversation& conversation_of(conversation_id id);

  asio::io_context& context_;
  options options_;
  events& app_;
  asio::steady_timer timer_;
  std::shared_ptr<connection> link_;
  phase phase_ = phase::stopped;

  user_id user_;
  device_id device_;
  std::set<device_id> former_devices_;     ///< That this client was before.
  std::chrono::microseconds node_clock_{}; ///< Minus the steady one.
  std::string token_;
  std::string deployment_;    ///< The one to which the places in `conversations_` belong.
  std::string incarnation_;   ///< The deployment's; it is empty before the first restore.
  bool doubts_token_ = false; ///< The node was restored since the last login.
  time_us account_created_ = 0;
  time_us first_login_ = 0;
  bool behind_ = false; ///< It was logged out, and has not yet listed what it missed.
  node_identity here_;  ///< That this connection is with.
  std::vector<token_source::offer> offers_; ///< For it.
  bool by_password_ = false;                ///< The tokens are no good.
  bool registered_ = false;                 ///< Or may be: an answer was lost.
  unsigned tries_ = 0;
  unsigned ghosts_ = 0;                      ///< Lost connections that may replace this one.
  std::vector<address> others_;              ///< That the server named, best first.
  size_t next_node_ = 0;                     ///< Among these, then those of the options.
  std::optional<address> home_;              ///< Where the server sent this connection to.
  bool follows_ = true;                      ///< Until such a place could not be reached.
  bool home_failed_ = false;                 ///< It has closed a connection since the last login.
  size_t frame_bytes_ = limits::frame_bytes; ///< What the server takes, until it says so ...
  size_t text_bytes_ = limits::text_bytes;   ///< ... as much as this build.
  uint32_t credit_sends_ = 0;
  uint32_t credit_bytes_ = 0;
  std::string farewell_;                        ///< Why the server closes this connection ...
  std::chrono::milliseconds come_back_after_{}; ///< ... and for how long.
  std::chrono::seconds ping_after_;

  uint64_t last_request_ = 0;
  std::unordered_map<uint64_t, pending> pending_;
  size_t pending_bytes_ = 0;
  std::deque<waiting_request> requests_;

  std::unordered_map<conversation_id, std::unique_ptr<conversation>> conversations_;
  std::deque<conversation*> ready_;
  std::vector<conversation*> ack_due_;
  std::vector<wire::cursor> gathered_acks_;
  size_t gathered_messages_ = 0;
  steady_time acks_wait_until_{};
  size_t unacknowledged_ = 0;
  size_t unacknowledged_bytes_ = 0;
  uint64_t touches_ = 0;

  std::map<uint64_t, growing_writer> writers_; ///< By counter.
  growing_reader growing_;
  asio::steady_timer growing_timer_{context_};
  steady_time grows_at_ = steady_time::max();

  sealing::keyring keys_;
  bool keys_open_ = false;
  std::vector<std::function<void(sealing::keyring&)>> await_login_;
  size_t key_waits_ = 0; ///< Calls that wait for the login or for a pause.
  bool keeps_up_ = false;
  steady_time next_upkeep_; ///< At the earliest, after one that failed.
  marks marks_;

  bool away_ = false;
  std::set<std::string> watched_;

  steady_time received_at_;
  steady_time pinged_at_;
  steady_time sent_at_; ///< When the last message left.
  steady_time phase_since_;
  steady_time wakes_at_ = steady_time::max();
  bool turn_scheduled_ = false;
  std::vector<std::string> features_; ///< Of the last welcome.
  std::minstd_rand random_;

  /// Handlers that outlive the client notice.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace parley::client
