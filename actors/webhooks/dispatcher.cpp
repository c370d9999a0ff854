#include "actors/webhooks/dispatcher.hpp"

#include "actors/webhooks/carry_posts.hpp"
#include "schema/limits/webhooks.hpp"

#include <sys/resource.h>
#include <unistd.h>

namespace parley {

void dispatcher_state::start(directory_ptr dir, activity& shown) {
  dir_ = std::move(dir);
  shown_ = &shown;
  reader_ = dir_->next_writer();
  (void)::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), limits::webhook_niceness);
  http_ = std::make_shared<http_client>(dir_->http->how()); // Its threads are as nice as this one.
  core_.emplace(dir_->self, dir_->webhook_meters);
}

template <class Event>
void dispatcher_state::step(Event&& x) {
  webhook_actions out;
  auto now = now_of(self, *dir_);
  try {
    core_->step(std::forward<Event>(x), now, out);
  } catch (const std::exception& defect) {
    log::error("event=dispatcher-crashed text={}", defect.what());
    core_->start_over();
  }
  carry_with_posts<dispatcher_actor>(self, *dir_, *http_, reader_, std::move(out));
  shown_->show(0, core_->open());
  alarm_.set(self, core_->next_deadline(), now.steady, tick{});
}

void dispatcher_state::take(dispatcher_event&& x) {
  if (is_announcement(x))
    dir_->settings.note_announcement_taken();
  step(std::move(x));
}

void dispatcher_state::ring() {
  if (alarm_.rings(now_of(self).steady))
    step(tick{});
}

dispatcher_actor::behavior_type dispatcher(self_of<dispatcher_actor, dispatcher_state> self,
                                           directory_ptr dir) {
  self->state.start(std::move(dir), *self);
  return {
    [self](dispatcher_event& x) { self->state.take(std::move(x)); },
    [self](rows& x) { self->state.step(std::move(x)); },
    [self](const http_result& x) { self->state.step(x); },
    [self](tick) { self->state.ring(); },
  };
}

} // namespace parley
