#include "actors/push/notifier.hpp"

#include "actors/carry.hpp"
#include "actors/log.hpp"

namespace parley {

namespace {

void log_push_news(const push_news& x) {
  switch (x.what) {
    case push_news::verb::paused:
      return log::warn("event=push-paused app={} host={} text={}", x.app, x.host, x.reason);
    case push_news::verb::resumed:
      return log::info("event=push-resumed app={} host={}", x.app, x.host);
    case push_news::verb::throttled:
      return log::warn("event=push-throttled app={} host={} text={}", x.app, x.host, x.reason);
    case push_news::verb::unthrottled:
      return log::info("event=push-unthrottled app={} host={}", x.app, x.host);
    case push_news::verb::refused:
      return log::info("event=push-refused app={} text={}", x.app, x.reason);
  }
}

} // namespace

void notifier_state::start(directory_ptr dir, push_client::options how, activity& shown) {
  dir_ = std::move(dir);
  how_ = std::move(how);
  shown_ = &shown;
}

template <class Work>
void notifier_state::guarded(push_actions& out, Work what) {
  try {
    what();
  } catch (const std::exception& defect) {
    log::error("event=notifier-crashed text={}", defect.what());
    out.requests.clear();
    core_.start_over(out);
    version_.reset();
  }
}

template <class Event>
void notifier_state::step(Event&& x, const moment& now, push_actions& out) {
  guarded(out, [&] { follow_apps(now, out); });
  guarded(out, [&] { core_.step(std::forward<Event>(x), now, out); });
}

void notifier_state::follow_apps(const moment& now, push_actions& out) {
  if (version_ == dir_->settings.version())
    return;
  auto newest = dir_->settings.get();
  version_ = version_of(newest);
  core_.step(newest ? newest->push : push_settings{}, now, out);
}

void notifier_state::carry_out(push_actions&& what, const moment& now) {
  if (!what.requests.empty())
    guarded(what, [&] {
      if (!client_)
        client_.emplace(how_, [weak = self->address()] {
          if (auto alive = caf::actor_cast<notifier_actor>(weak))
            caf::anon_send(alive, caf::unit);
        });
      client_->post(std::move(what.requests));
    });
  for (auto& x : what.news)
    log_push_news(x);
  dir_->push_meters.publish(core_.figures());
  dir_->push_meters.has_backlog = core_.has_backlog(now.steady);
  shown_->show(0, core_.figures().waiting);
  carry(self, *dir_, {}, std::move(what));
  alarm_.set(self, core_.next_deadline(), now.steady, tick{});
}

void notifier_state::take(push_jobs& x) {
  push_actions out;
  auto now = now_of(self);
  for (auto& job : x.items)
    if (dir_->capture_push) {
      dir_->capture_push(job);
      out.inboxes.push_back({job.user, push_result{job.number, push_outcome::sent}});
    } else {
      step(std::move(job), now, out);
    }
  carry_out(std::move(out), now);
}

void notifier_state::take_answers() {
  push_actions out;
  auto now = now_of(self);
  if (client_)
    for (auto& x : client_->take_answers())
      step(x, now, out);
  carry_out(std::move(out), now);
}

void notifier_state::ring() {
  auto now = now_of(self);
  if (!alarm_.rings(now.steady))
    return;
  push_actions out;
  step(tick{}, now, out);
  carry_out(std::move(out), now);
}

notifier_actor::behavior_type notifier(self_of<notifier_actor, notifier_state> self,
                                       directory_ptr dir, push_client::options how) {
  self->state.start(std::move(dir), std::move(how), *self);
  return {
    [self](push_jobs& x) { self->state.take(x); },
    [self](caf::unit_t) { self->state.take_answers(); },
    [self](tick) { self->state.ring(); },
  };
}

} // namespace parley
