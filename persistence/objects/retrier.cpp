#include "persistence/objects/retrier.hpp"

#include "schema/limits/backups.hpp"

#include <utility>

namespace parley {

retrier::retrier(retry_options how, timekeeper clock, std::function<uint64_t()> random)
    : how_(std::move(how)), clock_(std::move(clock)), random_(std::move(random)),
      limit_(limits::s3_requests) {
  // nop
}

status retrier::run(const std::function<attempt_result()>& attempt) {
  auto began = now();
  for (unsigned tries = 0;;) {
    time pause = limits::s3_limit_polled_every;
    auto has_tries_left = false;
    status failure;
    if (auto result = try_once(attempt); !result) {
      std::lock_guard lock{mutex_};
      if (!limit_.is_throttled())
        began = now(); // Waiting behind healthy requests costs no budget.
      failure = {ec::retry, last_throttling_};
    } else if (result->done.code != ec::retry) {
      return result->done;
    } else {
      pause = retry_pause(doubled(limits::s3_first_pause, tries, limits::s3_longest_pause),
                          result->retry_after, random_());
      // A timeout takes longer than the default budget, and still deserves a retry.
      has_tries_left = ++tries < limits::s3_tries && result->retry_after.count() == 0;
      failure = std::move(result->done);
      if (result->retry_after > budget())
        failure.text += "; it asks for a longer pause than this request may wait";
    }
    auto spent = now() + pause - began;
    if (spent > budget() && !has_tries_left)
      return failure;
    if (spent > limits::s3_retry_budget)
      report(failure);
    if (!clock_.pause(pause))
      return {ec::stopping, "the request to S3 was cancelled"};
  }
}

std::optional<attempt_result> retrier::try_once(const std::function<attempt_result()>& attempt) {
  std::unique_lock lock{mutex_};
  if (!limit_.allows(in_flight_, now()))
    return std::nullopt;
  limit_.on_start(now());
  ++in_flight_;
  lock.unlock();
  auto result = attempt();
  lock.lock();
  --in_flight_;
  auto is_accepted = result.done.ok() || result.done.code == ec::unknown_file;
  has_answered_ = has_answered_ || is_accepted || result.is_throttled;
  if (is_accepted)
    limit_.on_accepted(now());
  if (result.is_throttled) {
    limit_.on_throttled(now());
    last_throttling_ = result.done.text;
  }
  return result;
}

retrier::time retrier::budget() {
  std::lock_guard lock{mutex_};
  return has_answered_ ? how_.budget : limits::s3_retry_budget;
}

void retrier::report(const status& why) {
  std::lock_guard lock{mutex_};
  if (!how_.on_delay || why.text.empty() || now() < report_at_)
    return;
  report_at_ = now() + limits::s3_delay_reported_every;
  how_.on_delay(why.text);
}

} // namespace parley
