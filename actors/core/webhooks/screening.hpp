#pragma once

#include "actors/core/telemetry/webhook_meters.hpp"
#include "actors/core/webhooks/question_text.hpp"

#include <deque>
#include <map>
#include <set>
#include <unordered_map>

namespace parley::core {

/// Asks the before-send hook, between the sessions of a node and the rooms. A request goes on with
/// the verdict in its origin; the room looks for a repeat first, and then follows it
/// (core/mail/before_send.hpp).
///
/// Each user has a line, in which all of their requests keep their order. One question of a user is
/// asked at a time. When the node has too many, tenants take turns, and so do the users of a
/// tenant. The hook's timeout starts when a question is sent. A question that is never sent gets no
/// verdict, even if the hook fails open.
class screening {
public:
  explicit screening(webhook_meters& meters) : meters_(meters) {
    // nop
  }

  void follow(const settings_ptr& x) {
    take_newer(settings_, x);
  }

  /// To the room of that conversation; without one to the sender's inbox.
  void step(conversation_id to, requests what, moment now, webhook_actions& out);
  void step(const http_result& event, moment now, webhook_actions& out);
  void step(const rows& event, moment now, webhook_actions& out);
  void step(tick event, moment now, webhook_actions& out);

  /// After a step that has thrown: forgets all requests. Sessions answer them with `retry`.
  void start_over();

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// Users who wait.
  size_t open() const noexcept {
    return lines_.size();
  }

private:
  struct item {
    conversation_id to;
    origin_ptr from;
    request what;
    std::chrono::microseconds read_at;
    bool is_question = false;
  };

  struct line {
    std::deque<item> items;
    size_t questions = 0;
    size_t bytes = 0;

    bool has_room_for(bool question) const noexcept;
    void push(item x);
    item pop();
  };

  enum class stage : uint8_t {
    queued,
    reading, ///< It waits for rows, and counts among those under way.
    sent,
  };

  /// The first of a user's line.
  struct open_question {
    user_id user;
    std::chrono::microseconds since;
    std::chrono::microseconds until{};
    stage at = stage::queued;
  };

  const webhook* hook() const noexcept;
  void advance(user_id user);
  void set_deadline(uint64_t number, std::chrono::microseconds within);
  void ask_next();
  void ask(uint64_t number, const event_context* context);
  void decide(uint64_t number, const http_result& answer);
  void give_up(uint64_t number);
  void close(uint64_t number, hook_answer said);
  void pass_on(item&& x, verdict what, std::string text = {});

  webhook_meters& meters_;
  settings_ptr settings_;
  moment now_;
  webhook_actions* out_ = nullptr;
  std::unordered_map<user_id, line> lines_;
  std::map<uint64_t, open_question> open_;
  std::set<std::pair<std::chrono::microseconds, uint64_t>> deadlines_;
  std::set<std::pair<std::string, uint64_t>> queued_; ///< By tenant, oldest first.
  std::string last_tenant_;                           ///< It had the last turn.
  uint64_t numbered_ = 0;
  size_t under_way_ = 0; ///< Also those that were given up.
  bool fails_ = false;
};

} // namespace parley::core
