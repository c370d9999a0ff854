#include "node/dev/captures.hpp"

#include "actors/core/push/payload.hpp"
#include "actors/log.hpp"
#include "node/dev/dev_hosts.hpp"
#include "schema/limits/development.hpp"
#include "schema/text/utc.hpp"

namespace parley {

void capture_log::add(nlohmann::json item) {
  std::lock_guard guard{mutex_};
  item["number"] = dropped_ + items_.size() + 1;
  bytes_ += items_.emplace_back(core::payload::text_of(item)).size();
  for (; bytes_ > limits::captured_bytes; ++dropped_) {
    bytes_ -= items_.front().size();
    items_.pop_front();
  }
  changed_.notify_all();
}

std::string capture_log::page(uint64_t after, std::chrono::microseconds wait) {
  std::unique_lock lock{mutex_};
  changed_.wait_for(lock, wait,
                    [this, after] { return is_closed_ || dropped_ + items_.size() > after; });
  std::string items;
  for (auto i = after - std::min(after, dropped_); i < items_.size(); ++i)
    items.append(items.empty() ? "" : ",").append(items_[i]);
  return R"({"items":[)" + items + R"(],"last":)" + std::to_string(dropped_ + items_.size())
         + R"(,"dropped":)" + std::to_string(dropped_) + "}";
}

void capture_log::close() {
  std::lock_guard guard{mutex_};
  is_closed_ = true;
  changed_.notify_all();
}

http_result captures::take(const http_post& x, const std::function<http_result()>& send) {
  auto seconds = real_clock() / 1'000'000;
  auto result = is_dev_url(options_, x.url) ? send() : answer_instead(x);
  webhooks.add({{"webhook", x.webhook.value},
                {"url", x.url},
                {"headers",
                 {{"webhook-id", x.id},
                  {"webhook-timestamp", std::to_string(seconds)},
                  {"webhook-signature", core::signature_of(x, seconds)}}},
                {"body", x.body},
                {"status", result.status}});
  return result;
}

http_result captures::answer_instead(const http_post& x) {
  auto body = nlohmann::json::parse(x.body, nullptr, false);
  if (body.contains("type") && body["type"] == "before.send" && !has_warned_.exchange(true))
    log::warn("event=hook-not-called url={} text={}", x.url,
              "the before-send hook allows everything until --dev-host names its host");
  return {.number = x.number, .status = 200, .body = R"({"allow": true})"};
}

void captures::take(const push_job& x) {
  auto item = core::payload::facts_of(x, wall_clock());
  item.update({{"app", x.to.app},
               {"token", x.to.address},
               {"title", x.title},
               {"text", x.text},
               {"silent", !x.sounds},
               {"sound", x.sound}});
  pushes.add(std::move(item));
}

} // namespace parley
