#pragma once

#include "tools/parley/command.hpp"
#include "tools/parley/console/completion.hpp"
#include "tools/parley/console/screen.hpp"
#include "tools/parley/history_reader.hpp"
#include "tools/parley/login.hpp"
#include "tools/parley/room_words.hpp"
#include "tools/parley/wave.hpp"
#include "tools/render/render.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::chat {

/// Does what was typed: sends a plain line to the conversation on the screen,
/// and knows what each /command does. A new command is a method here and a row
/// in the table of commands.cpp; /help is made of that table.
///
/// A line may decide where the next ones go, and have to ask a node for that. Until then
/// the next ones wait; if it came to nothing, they go nowhere rather than to the wrong reader.
class commands {
public:
  /// The program around them.
  class host {
  public:
    /// With `create`, makes the account first.
    virtual void log_in(bool create) = 0;

    /// A request was answered, and what its answer made us ask was asked.
    virtual void settled() = 0;

    virtual void quit() = 0;

  protected:
    ~host() = default;
  };

  commands(const options& how, login& node, screen& view, host& program)
      : how_(how), node_(node), view_(view), program_(program) {
    // nop
  }

  void typed(const std::string& line);

  /// Lines that wait for an answer, or for one before them, and files that are on their way.
  size_t unsent() const noexcept {
    return turns_ + ahead_.size() + files_;
  }

  /// The first thing to see after a login.
  void welcome();

  /// The next `welcome` is like the first.
  void welcome_anew() noexcept {
    was_here_ = false;
  }

  /// Shows a message as the node has stored it.
  void show_stored(conversation_id in, seq_t seq);

  /// The node that was asked is gone for good: nothing of it comes any more.
  void give_up();

  vocabulary words() const;

private:
  struct row;
  static const row table[];

  struct topic;
  static const topic topics[];

  // Where lines go (place_commands.cpp).
  void run(const command& x);
  void begin_turn();
  void end_turn();
  void go_back();
  void go_nowhere();
  void go_nowhere(const std::string& why);
  void with_rooms(const std::function<void()>& use);
  void learn_rooms(std::function<void()> done, std::function<void()> failed);
  void open_chat(const place& where);
  void show_unread(conversation_id id);

  void write_here(const command& x);
  void write_to_user(const command& x);
  void write_to_room(const command& x);

  // What becomes of messages (message_commands.cpp).
  void reply(const command& x);
  void edit(const command& x);
  void recall(const command& x);
  void react(const command& x);
  void unreact(const command& x);
  void versions(const command& x);
  void readers(const command& x);
  void hide(const command& x);
  void forward(const command& x);
  void write_file(const command& x);
  void save(const command& x);
  void write_location(const command& x);

  void create_room(const command& x);
  void create_live_room(const command& x);
  void attach(const command& x);
  void write_to_all(const command& x);
  void make_room(const command& x, bool live);
  void join(const command& x);
  void leave(const command& x);
  void invite(const command& x);
  void kick(const command& x);
  void members(const command& x);

  // Threads, and what is marked on messages (thread_commands.cpp).
  void thread(const command& x);
  void threads(const command& x);
  void follow(const command& x);
  void pin(const command& x);
  void pins(const command& x);
  void reactions(const command& x);
  void mark_unread(const command& x);
  void disappear(const command& x);
  void show_selected(const wire::read_history& what, const std::function<void(seq_t)>& done);

  // What else changes in rooms (room_commands.cpp).
  void ban(const command& x);
  void unban(const command& x);
  void promote(const command& x);
  void demote(const command& x);
  void mute(const command& x);
  void unmute(const command& x);
  void approve(const command& x);
  void refuse(const command& x);
  void asking(const command&);
  void rename(const command& x);
  void announce(const command& x);
  void entrance(const command& x);
  void quiet(const command& x);
  void transfer(const command& x);
  void mentioners(const command& x);
  void dissolve(const command&);
  void keep(const command& x);
  void claim(const command&);
  void inviters(const command& x);
  void slow(const command& x);
  void newcomers(const command& x);
  void share(const command& x);

  // Against trouble (safety_commands.cpp).
  void member_list(const command& x);
  void room_log(const command& x);
  void stop_wave(const command& x);
  void survey_wave(const std::shared_ptr<wave>& which, const std::function<void()>& done);
  void show_wave(const std::shared_ptr<wave>& which, const std::string& time);
  void ban_wave(const std::shared_ptr<wave>& which);
  void link(const command& x);
  void enter_by_link(const command& x);
  void invitations(const command&);
  void privacy(const command& x);
  void report_messages(const command& x);
  void report_room(const command& x);
  void report_user(const command& x);

  /// Word number `reason_at` is the reason; the text follows it.
  void report(const command& x, size_t reason_at, wire::report what);

  /// Says so if there is no conversation on the screen.
  bool is_in_room();

  // Sealed conversations (sealed_commands.cpp).
  void keys(const command& x);
  void create_keys(const command&);
  void add_keys(const command& x);
  void replace_keys(const command& x);
  void seal(const command&);
  void repair(const command&);
  void verify(const command& x);
  void make_keys(bool replace);
  void trust(client::identity whom, const std::string& said);
  void show_readers(const client::group_view& x);

  /// Whether a report may go out. In a sealed conversation the first try only says what it shows.
  bool agrees_to_disclose(const command& x, conversation_id in);

  /// Says so if nobody is logged in, or if `needs_place` and no conversation is on the screen.
  bool can_ask(bool needs_place);

  /// Calls `then` unless the request would log out the last device with keys. At a terminal the
  /// first try of such a line only warns, and from a pipe it warns and goes on.
  void warn_of_last_keys(const command& x, const wire::revoke& what, std::function<void()> then);

  /// A handler for a call of the client, which says what went wrong. The next lines wait for it.
  template <class Result>
  client::handler<Result> in_turn(std::function<void(const Result&)> use,
                                  std::function<void()> failed = {});

  // Contacts (contact_commands.cpp).
  void contact(const command& x);
  void withdraw(const command& x);
  void accept(const command& x);
  void reject(const command& x);
  void unfriend(const command& x);
  void block(const command& x);
  void unblock(const command& x);
  void remark(const command& x);
  void contacts(const command& x);
  void change_contact(const command& x, wire::contact_change what, const std::string& verb);

  // Presence (presence_commands.cpp).
  void presence(const command& x);
  void watch(const command& x);
  void unwatch(const command& x);
  void away(const command&);
  void back(const command&);
  void visibility(const command& x);

  // Devices (device_commands.cpp).
  void devices(const command&);
  void revoke(const command& x);
  void change_password(const command& x);
  void ask_for_passwords();

  // Profiles, and who was online when (profile_commands.cpp).
  void profile(const command& x);
  void display_name(const command& x);
  void avatar(const command& x);
  void online(const command&);
  void change_profile(const wire::set_profile& change);

  // The list (conversation_commands.cpp).
  void settle(const command& x);
  void read(const command&);

  void list(const command& x);
  void unread(const command&);
  void list(wire::conversation_list which, bool only_unread);

  void history(const command& x);
  void search(const command& x);
  void make_account(const command&);
  void log_in(const command&);
  void help(const command& x);
  void help_line(const std::string& what, std::string_view about);
  void quit(const command&);

  void write(const std::string& text, wire::content_extra extra = {});
  void write(wire::content what);
  client::sending send_to(const place& where, wire::content what);
  void upload(const command& x,
              std::function<void(const place&, std::string, client::attachment)> use);
  void send_on(const std::string& to, wire::cursor from, const frame& content, uint32_t kept = 0);
  void revise(wire::revision what);

  /// Says what went wrong, if something did.
  void check(ec code);

  /// The message here that the first word names; says so if there is none.
  std::optional<seq_t> message_of(const command& x);

  /// Says what went wrong, and tells `failed` if there is one.
  template <class Answer>
  void ask(const wire::client_body& what, std::function<void(const Answer&)> use,
           std::function<void()> failed = {});

  /// Asks for page after page. `use(page, next)` says in `next` where to go on; returns false
  /// if that was the last.
  template <class Answer, class Request>
  void ask_pages(const Request& first, std::function<bool(const Answer&, Request&)> use,
                 std::function<void()> failed = {});

  /// Gives all pages to the wave, and then calls `done`.
  template <class Answer, class Request>
  void read_for_wave(const std::shared_ptr<wave>& which, const Request& first,
                     std::function<void()> done);

  /// Returns what a page of messages needs to show the current names in mentions.
  wire::extras extras_for_names();

  void read_messages(const std::shared_ptr<history_reader>& reader,
                     const std::function<void(const history_reader&)>& use);

  void show_record(std::string_view record);

  /// Asks for a change of a room, and says the verb when it is done.
  void change(const wire::client_body& what, const std::string& verb);

  /// The same, and what is typed next goes into the room.
  void enter(const wire::client_body& what, const std::string& verb);

  /// What the word asks of this room; or how to say it, if something is missing.
  void change_here(std::string_view word, const room_words& with, const std::string& done,
                   const std::string& usage);
  void change_members(const command& x, const std::string& done);

  /// The room that was named, else the one on the screen.
  void with_room(const command& x, std::function<void(conversation_id)> use);

  const options& how_;
  login& node_;
  screen& view_;
  host& program_;
  std::deque<command> ahead_; ///< Typed while it is not known where they go.
  std::map<conversation_id, std::vector<std::pair<std::string, client::attachment>>>
    attached_;                ///< For the next message, with their names.
  size_t files_ = 0;          ///< On their way.
  size_t turns_ = 0;          ///< Answers that will say so.
  std::optional<place> back_; ///< After lines that were meant for a place that there is not.
  std::string warned_report_; ///< The last report that was only explained.
  std::string warned_logout_; ///< The last line that would have logged out the last keys.
  bool knows_rooms_ = false;
  bool was_here_ = false; ///< Logged in before.
};

template <class Answer>
void commands::ask(const wire::client_body& what, std::function<void(const Answer&)> use,
                   std::function<void()> failed) {
  if (!node_.started()) {
    view_.say("! /login first");
    return failed ? failed() : void();
  }
  node_->request<Answer>(what, [this, use = std::move(use), failed = std::move(failed)](
                                 const wire::error& error, const Answer& x) {
    if (error.code == ec::none)
      use(x);
    else
      view_.say("! " + to_text(error));
    if (error.code != ec::none && failed)
      failed();
    program_.settled();
  });
}

template <class Answer, class Request>
void commands::ask_pages(const Request& first, std::function<bool(const Answer&, Request&)> use,
                         std::function<void()> failed) {
  ask<Answer>(
    first,
    [this, first, use, failed](const Answer& page) {
      auto next = first;
      if (use(page, next))
        ask_pages(next, use, failed);
    },
    failed);
}

} // namespace parley::chat
