#include "actors/core/webhooks/listeners.hpp"

#include "schema/limits/webhooks.hpp"

namespace parley::core {

void listeners::hold() {
  auto& posts = io_.out->posts;
  for (auto at = posts.begin(); at != posts.end();)
    if (at->url == listener_url) {
      auto number = at->number;
      requests_.emplace(number, held{std::move(*at), io_.now.steady});
      at = posts.erase(at);
    } else {
      ++at;
    }
}

void listeners::answer(uint64_t request, uint16_t status) {
  if (auto found = requests_.extract(request))
    io_.take(http_result{.number = request,
                         .status = status,
                         .trouble = "no answer in time",
                         .took = io_.now.steady - found.mapped().since});
}

facts listeners::hear(const ask_dispatcher& x) {
  heard_at_[x.id] = io_.now.steady;
  for (auto& given : x.answers)
    answer(given.request, given.status);
  auto seconds = io_.now.wall / 1'000'000;
  for (auto& [number, request] : requests_)
    if (request.what.webhook == x.id && !std::exchange(request.fetched, true))
      return {{"request",
               number,
               {{"id", request.what.id},
                {"timestamp", seconds},
                {"signature", signature_of(request.what, seconds)},
                {"body", std::move(request.what.body)}}}};
  return {};
}

/// Each question comes to the leader of shard 0, so that one knows who is gone.
void listeners::look_after(const cluster_settings& all) {
  auto now = io_.now.steady;
  while (!requests_.empty()
         && requests_.begin()->second.since + limits::webhook_answer_within <= now)
    answer(requests_.begin()->first, 0);
  std::erase_if(heard_at_, [&](auto& x) { return !io_.led[0] || all.find(x.first) == nullptr; });
  for (auto& hook : all.webhooks)
    if (io_.led[0] && hook.url == listener_url
        && heard_at_.try_emplace(hook.id, now).first->second + limits::listener_gone_after <= now)
      io_.command({0}, change_webhook{change_webhook::verb::remove, {.id = hook.id}});
}

} // namespace parley::core
