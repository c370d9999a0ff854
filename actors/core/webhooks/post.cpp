#include "actors/core/webhooks/post.hpp"

#include "schema/limits/webhooks.hpp"
#include "schema/webhook_signature.hpp"

namespace parley::core {

http_post make_post(uint64_t number, const webhook& to, std::string body, time_us now) {
  auto id = std::to_string(to.id.value) + "-" + std::to_string(now) + "-" + std::to_string(number);
  http_post result{number, to.id, to.url, to.by_key, std::move(id), std::move(body), {to.secret}};
  if (now < to.old_until)
    result.secrets.push_back(to.old_secret);
  result.within = to.before_send ? std::chrono::milliseconds{to.timeout_ms}
                                 : std::chrono::milliseconds{limits::webhook_answer_within};
  return result;
}

std::string signature_of(const http_post& x, int64_t seconds) {
  std::string result;
  for (auto& secret : x.secrets)
    result += (result.empty() ? "" : " ") + webhook_signature(secret, x.id, seconds, x.body);
  return result;
}

} // namespace parley::core
