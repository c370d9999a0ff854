#include "persistence/backup/cluster/founders_meeting.hpp"

#include "persistence/objects/agreement.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <utility>

namespace parley {

founders_meeting::founders_meeting(object_store& in, founders who, const std::string& subject,
                                   const timekeeper& clock)
    : in_(in), who_(std::move(who)),
      prefix_("takeovers/" + in_hex(digest_of("founders", who_.cluster + subject)) + "."),
      clock_(clock) {
  // nop
}

status founders_meeting::await_majority(incarnation& running,
                                        const std::function<status()>& may_wait) {
  status done;
  for (auto has_majority = who_.count == 1; !has_majority && done.ok();) {
    done = look_for_others(has_majority);
    if (!has_majority)
      running = who_.ask_peers();
    if (has_majority || running.restored_from != 0) {
      done = {};
      break;
    }
    if (done.ok())
      done = may_wait();
    if (done.ok() || done.code == ec::retry)
      done = clock_.pause(limits::founders_meet_every)
               ? status{}
               : status{ec::stopping, "stopped while waiting for the other founders"};
  }
  if (!announced_.empty())
    (void)in_.remove(announced_); // One that stays counts for no later meeting.
  return done;
}

/// Only an object that appears during the wait shows that its founder still runs.
status founders_meeting::look_for_others(bool& has_majority) {
  auto own = prefix_ + "n" + in_hex(who_.self);
  auto next = own + "-" + in_hex(static_cast<uint64_t>(clock_.now()));
  auto done = in_.put(next, {});
  if (!done.ok())
    return done;
  if (auto before = std::exchange(announced_, next); !before.empty() && before != next)
    (void)in_.remove(before);
  std::vector<std::string> names;
  if (done = in_.list(prefix_, names); !done.ok())
    return done;
  auto now = clock_.now();
  heard_at_[own] = now;
  for (auto& name : names)
    if (name.starts_with(prefix_ + "v"))
      has_majority = true;
    else if (seen_ && !std::ranges::binary_search(*seen_, name))
      heard_at_[name.substr(0, own.size())] = now;
  seen_ = std::move(names);
  std::erase_if(heard_at_,
                [now](auto& x) { return now - x.second > in_us(limits::founder_counts_for); });
  has_majority = has_majority || 2 * heard_at_.size() > who_.count;
  return {};
}

status founders_meeting::list_votes(std::vector<std::string>& out) const {
  return who_.count == 1 ? status{} : in_.list(prefix_ + "v", out);
}

status founders_meeting::agree_on(time_us& moment) const {
  auto value = static_cast<uint64_t>(moment);
  auto done = who_.count == 1 ? status{} : agree(in_, prefix_ + "v", value);
  moment = static_cast<time_us>(value);
  return done;
}

} // namespace parley
