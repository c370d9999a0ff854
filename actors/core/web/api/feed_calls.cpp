#include "actors/core/web/api/feed_calls.hpp"

#include "actors/core/session/request_check.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/limits/webhooks.hpp"
#include "schema/webhook.hpp"

#include <algorithm>
#include <memory>

namespace parley::core {

namespace {

constexpr uint64_t all_shards = UINT64_MAX;

struct feed_call {
  wire::pull next;
  std::chrono::milliseconds wait{}; ///< That is left.
  uint64_t asked = 0;               ///< The shards of this round, a bit for each.
  size_t unsettled = 0;
  complaint refusal = ec::none;
  nlohmann::json conflicts = nlohmann::json::array();
};

using feed_call_ptr = std::shared_ptr<feed_call>;

void reply_pulled(http_call& x, const feed_call& call, const wire::feed_batches& found = {}) {
  auto out = x.writer();
  out.object([&] {
    wire::write_batches(out, found);
    out.key("conflicts").tree(call.conflicts);
  });
  x.reply_json(200, std::move(out));
}

/// Each round asks all nodes once. A shard without a leader ends the pull; the next begins
/// elsewhere.
void pull_next(http_call& x, const feed_call_ptr& call) {
  if (call->asked == all_shards && call->wait.count() <= 0)
    return reply_pulled(x, *call);
  if (call->asked == all_shards)
    call->asked = 0;
  auto& next = call->next;
  while ((call->asked >> next.shard & 1) != 0)
    next.shard = static_cast<uint8_t>((next.shard + 1) % shard_count);
  call->asked |= uint64_t{1} << next.shard;
  next.wait_ms = static_cast<uint32_t>(std::max<int64_t>(call->wait.count(), 0));
  x.try_to(next, [&x, call](const wire::server_body& said) {
    if (auto refused = std::get_if<wire::error>(&said))
      return refused->code == ec::retry ? reply_pulled(x, *call) : x.refuse(*refused);
    auto& found = std::get<wire::feed_batches>(said);
    if (!found.batches.empty())
      return reply_pulled(x, *call, found);
    call->asked |= found.shards;
    call->wait -= std::chrono::milliseconds{std::max<uint32_t>(found.waited_ms, 1)};
    x.log_in([&x, call] { pull_next(x, call); }); // The key may have been revoked meanwhile.
  });
}

/// A conversation that was deleted has no lease any more.
void note_settled(feed_call& call, const std::string& cursor, const wire::server_body& said) {
  auto refused = std::get_if<wire::error>(&said);
  if (refused == nullptr)
    return;
  if (refused->code == ec::conflict || refused->code == ec::unknown_conversation)
    call.conflicts.push_back(cursor);
  else
    call.refusal = {refused->code, std::string{refused->text}};
}

/// Reads the body, and settles its cursors side by side. `then` follows unless one was refused.
void settle_cursors(http_call& x, bool pulls,
                    const std::function<void(const feed_call_ptr&)>& then) {
  wire::json_context context{x.by()};
  wire::fields in{x.arguments(), context};
  auto call = std::make_shared<feed_call>();
  call->next = {in.need<uint64_t>("feed"), static_cast<uint8_t>(random_number() % shard_count), 0,
                in.get<uint32_t>("lease"), pulls ? in.get<uint32_t>("limit") : 0};
  call->wait = std::chrono::seconds{pulls ? in.get<uint32_t>("wait") : 0};
  if (call->wait > limits::feed_wait_max)
    in.refuse("wait", "at most " + std::to_string(limits::feed_wait_max.count()) + " seconds");
  auto lease =
    call->next.lease != 0 ? call->next.lease : static_cast<uint32_t>(limits::feed_lease.count());
  std::vector<std::pair<std::string, uint32_t>> cursors;
  for (auto [name, keep] : {std::pair{"done", uint32_t{0}}, {"keep", lease}})
    for (auto text : in.get<std::vector<std::string_view>>(name)) {
      auto bytes = from_hex(text);
      if (!bytes || !feed_cursor::from(*bytes))
        wire::refuse_value(name, "a list of the cursors of batches", std::string{text});
      cursors.emplace_back(*std::move(bytes), keep);
    }
  in.end();
  if (cursors.size() > limits::feed_cursors)
    return x.refuse(ec::too_large,
                    "at most " + std::to_string(limits::feed_cursors) + " cursors in a request");
  if (auto wrong = check_request(call->next); wrong != ec::none)
    return x.refuse(wrong.code, wrong.text);
  call->unsettled = cursors.size();
  if (cursors.empty())
    return then(call);
  for (auto& [bytes, keep] : cursors)
    x.try_to(wire::settle{call->next.feed, bytes, keep},
             [&x, call, then, cursor = to_hex(bytes)](const wire::server_body& said) {
               note_settled(*call, cursor, said);
               if (--call->unsettled == 0)
                 call->refusal != ec::none ? x.refuse(call->refusal.code, call->refusal.text)
                                           : then(call);
             });
}

} // namespace

void pull_feed(http_call& x) {
  settle_cursors(x, true, [&x](const feed_call_ptr& call) { pull_next(x, call); });
}

void settle_feed(http_call& x) {
  settle_cursors(
    x, false, [&x](const feed_call_ptr& call) { x.reply(200, {{"conflicts", call->conflicts}}); });
}

} // namespace parley::core
