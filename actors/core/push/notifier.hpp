#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/push/lane.hpp"
#include "actors/core/push/protocol.hpp"
#include "actors/core/push/returned_jobs.hpp"
#include "actors/core/telemetry/push_meters.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace parley {

/// For the log.
struct push_news {
  enum class verb : uint8_t { paused, resumed, refused, throttled, unthrottled };

  verb what = verb::paused;
  std::string app{};
  std::string host{}; ///< Of a lane of Web Push.
  std::string reason{};
};

/// The actions of one step of the notifier. The results of jobs are in `inboxes`.
struct push_actions : actions {
  std::vector<push_request> requests;
  std::vector<push_news> news;
};

} // namespace parley

namespace parley::core {

/// Turns jobs into requests, and answers into results. It keeps nothing durable and repeats
/// nothing: a job that fails returns to its inbox.
///
///   push_job --> queue of its lane --> push_request --> push_answer --> push_result
///                   | 5 seconds           | 10 seconds                      ^
///                   +---------------------+--------------- later -----------+
///
/// Each job gets exactly one result. A request is made when it leaves, so it has the newest
/// credentials.
class notifier {
public:
  using time = std::chrono::microseconds;

  /// The apps from now on. Queued jobs of one that is gone or off are refused.
  void step(const push_settings& x, const moment& now, push_actions& out);

  void step(push_job&& x, const moment& now, push_actions& out);
  void step(const push_answer& x, const moment& now, push_actions& out);
  void step(tick, const moment& now, push_actions& out);

  /// After a defect: returns all jobs, and forgets all else. The apps must be given again.
  void start_over(push_actions& out);

  /// `never` while it has no jobs and no lanes.
  time next_deadline() const noexcept;

  /// Returns true if large rooms should wait with notifying further members.
  bool has_backlog(time now) const noexcept;

  const push_figures& figures() const noexcept {
    return figures_;
  }

private:
  struct app {
    push_app settings;
    std::shared_ptr<push_protocol> protocol; ///< Null if the key cannot be read.
    uint64_t pool = 0;
  };

  /// An app's name, and for Web Push a host.
  using lane_name = std::pair<std::string, std::string>;

  struct lane : push_lane {
    lane_name name;
    time used_at{};
    bool by_user = false;      ///< Only users have named its host.
    bool has_answered = false; ///< Until then such a lane does not pause: its host may be made up.
    uint64_t asking = 0;       ///< The number of its request for a credential; 0: there is none.
  };

  /// A job, or a request for a credential. It keeps its lane from being forgotten.
  struct task {
    std::optional<push_job> job;
    lane* in = nullptr;
    push_lane::place place{};
    time deadline{};
    std::shared_ptr<push_protocol> sent_by{}; ///< Null while it is queued.
    uint64_t epoch = 0;
    uint64_t credential = 0;
  };

  /// Returns why the app sends nothing, or an empty text.
  std::string why_not_app(const std::string& name) const;

  /// Returns null if there are too many lanes.
  lane* lane_for(const push_app& of, const std::string& host);
  bool make_room_for_lane();

  void send_from(lane& x, const moment& now, push_actions& out);
  void send_first(lane& x, const app& by, const moment& now, push_actions& out);
  void send(uint64_t number, push_request&& x, const app& by, const moment& now, push_actions& out);

  void end_job(const push_answer& x, bool is_current, const moment& now, push_actions& out);
  void end_asking(const push_answer& x, bool is_current, const moment& now, push_actions& out);

  /// Gives a job its result, and forgets it.
  void finish(uint64_t number, push_verdict x, const moment& now, push_actions& out);

  void pause(lane& x, const std::string& reason, const moment& now, push_actions& out);
  void resume(lane& x, push_actions& out);

  /// Adapts the lane's limit of requests to an answer of its provider.
  void adapt(lane& x, const push_verdict& verdict, const moment& now, push_actions& out);

  /// Ends the pause and the throttling of a lane whose app has changed, or that is unused.
  void reset(lane& x, push_actions& out);

  void note_unthrottled(const lane& x, push_actions& out);

  void set_deadline(uint64_t number, time at);
  void forget(uint64_t number);

  /// Sends probes, forgets unused lanes, and computes the age of the oldest job.
  void look_after(const moment& now, push_actions& out);

  std::map<std::string, app> apps_;
  std::map<lane_name, lane> lanes_;
  std::unordered_map<uint64_t, task> tasks_;
  std::set<std::pair<time, uint64_t>> deadlines_;
  uint64_t last_number_ = 0;
  time look_at_ = never;
  returned_jobs returned_;
  push_figures figures_;
};

} // namespace parley::core
