#include "actors/webhooks/screener.hpp"

#include "actors/webhooks/carry_posts.hpp"

#include <type_traits>

namespace parley {

void screener_state::start(directory_ptr dir, activity& shown) {
  dir_ = std::move(dir);
  shown_ = &shown;
  core_.emplace(dir_->webhook_meters);
}

template <class F>
void screener_state::step(F what) {
  webhook_actions out;
  out.meters = &dir_->meters;
  auto now = now_of(self);
  core_->follow(dir_->settings.get());
  try {
    what(now, out);
  } catch (const std::exception& defect) {
    log::error("event=screener-crashed text={}", defect.what());
    core_->start_over();
  }
  carry_with_posts<screener_actor>(self, *dir_, *dir_->http, {}, std::move(out));
  shown_->show(0, core_->open());
  alarm_.set(self, core_->next_deadline(), now.steady, tick{});
}

template <class Mails>
void screener_state::take(Mails& x) {
  step([this, &x](moment now, webhook_actions& out) {
    for (auto& mail : x.items) {
      conversation_id to;
      if constexpr (std::is_same_v<Mails, room_mails>)
        to = mail.to;
      core_->step(to, std::get<requests>(std::move(mail.what)), now, out);
    }
  });
}

void screener_state::take(const http_result& x) {
  step([this, &x](moment now, webhook_actions& out) { core_->step(x, now, out); });
}

void screener_state::take(const rows& x) {
  step([this, &x](moment now, webhook_actions& out) { core_->step(x, now, out); });
}

void screener_state::ring() {
  if (alarm_.rings(now_of(self).steady))
    step([this](moment now, webhook_actions& out) { core_->step(tick{}, now, out); });
}

screener_actor::behavior_type screener(self_of<screener_actor, screener_state> self,
                                       directory_ptr dir) {
  self->state.start(std::move(dir), *self);
  return {
    [self](room_mails& x) { self->state.take(x); },
    [self](inbox_mails& x) { self->state.take(x); },
    [self](const http_result& x) { self->state.take(x); },
    [self](const rows& x) { self->state.take(x); },
    [self](tick) { self->state.ring(); },
  };
}

} // namespace parley
