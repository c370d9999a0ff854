#include "actors/core/session/load_shedding.hpp"

#include "actors/core/access/ends_access.hpp"
#include "actors/core/session/requests.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

namespace {

template <class... Ts>
consteval auto table_of_requests() {
  std::array<bool, request_table.size()> result{};
  ((result[index_of<Ts>] = true), ...);
  return result;
}

constexpr auto is_never_shed = table_of_requests<
  // They reduce the node's work, or decide whether a user gets notifications.
  wire::ack, wire::settle, wire::confirm_notices, wire::set_presence,
  // They have queues of their own, or wait on purpose.
  wire::login, wire::quiet_login, wire::ticket_login, wire::act_for, wire::prove,
  wire::register_account, wire::pull, wire::put_file, wire::get_file, wire::get_avatar>();

/// The clock's microseconds serve as jitter.
std::chrono::microseconds random_below(std::chrono::microseconds most,
                                       std::chrono::microseconds now) {
  return most * (now.count() % 1000) / 1000;
}

} // namespace

bool may_be_shed(const wire::client_body& x) {
  return !is_never_shed[x.index()] && !ends_access(x);
}

std::optional<std::chrono::milliseconds> load_shedding::refusal(admission_control& node,
                                                                admission_control::ticket x,
                                                                size_t unanswered, time now) {
  if (now >= paused_until_)
    paused_shards_ = 0;
  if (auto shard = uint64_t{1} << x.shard.value; (paused_shards_ & shard) == 0) {
    if (node.admits(x, unanswered, now))
      return std::nullopt;
    paused_shards_ |= shard;
    auto jitter = random_below(limits::overload_pause_max - limits::overload_pause_min, now);
    paused_until_ = std::max(paused_until_, now + limits::overload_pause_min + jitter);
    refused_at_ = now;
  } else if (now == refused_at_) { // Not a later attempt, or an impatient client would starve.
    auto share = random_below(node.refused_backlog() / int64_t{limits::credit_sends}, now);
    paused_until_ = std::min(paused_until_ + share, now + limits::longest_overload_pause);
  }
  node.count_refusal();
  return std::chrono::ceil<std::chrono::milliseconds>(paused_until_ - now);
}

} // namespace parley::core
