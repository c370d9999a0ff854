#include "actors/core/push/notifier.hpp"

#include "actors/core/push/origin.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>
#include <array>
#include <tuple>

namespace parley::core {

namespace {

/// Chrome, Firefox and Safari have few hosts, unlike Edge.
constexpr std::array<std::string_view, 4> fixed_push_hosts{"fcm.googleapis.com", "jmt17.google.com",
                                                           "updates.push.services.mozilla.com",
                                                           "web.push.apple.com"};

auto credentials_in(const push_app& x) {
  return std::tie(x.provider, x.key, x.key_id, x.issuer, x.topic, x.url, x.token_url, x.public_key,
                  x.hosts);
}

/// Tests have no message, whose age would count.
bool has_age(const push_job& x) {
  return x.kind != push_kind::test && x.since != 0;
}

std::string seconds_in_words(std::chrono::seconds x) {
  return std::to_string(x.count()) + " s";
}

std::string why_still_queued(const push_lane& x) {
  if (x.is_paused())
    return x.trouble();
  return "it could not leave in " + seconds_in_words(limits::push_leaves_within)
         + (x.is_throttled() ? ", because the provider throttles" : "");
}

push_verdict verdict_without_answer(const push_answer& x) {
  return {.outcome =
            x.how == push_answer::ending::forbidden ? push_outcome::refused : push_outcome::later,
          .reason = x.trouble.empty() ? "no answer" : x.trouble,
          .pauses = x.how == push_answer::ending::unreachable};
}

} // namespace

// -- events ----------------------------------------------------------------------

void notifier::step(const push_settings& x, const moment& now, push_actions& out) {
  auto before = std::exchange(apps_, {});
  for (auto& settings : x.apps) {
    auto& made = apps_[settings.name];
    auto old = before.find(settings.name);
    if (old != before.end() && credentials_in(old->second.settings) == credentials_in(settings))
      made = {settings, old->second.protocol, old->second.pool};
    else
      made = {settings, push_protocol::of(settings), ++last_number_};
    figures_.apps.try_emplace(settings.name);
  }
  for (auto& [name, each] : lanes_) {
    if (why_not_app(name.first).empty() && before.contains(name.first)
        && before.at(name.first).pool == apps_.at(name.first).pool)
      continue;
    reset(each, out);
    each.asking = 0;
    send_from(each, now, out);
  }
  std::erase_if(figures_.apps, [this](auto& y) { return !apps_.contains(y.first); });
}

void notifier::step(push_job&& x, const moment& now, push_actions& out) {
  auto number = ++last_number_;
  auto& made = tasks_.emplace(number, task{std::move(x)}).first->second;
  auto& job = *made.job;
  ++figures_.waiting;
  look_at_ = std::min(look_at_, now.steady + limits::push_figures_every);
  if (job.expires == 0)
    job.expires = now.wall + time{limits::push_life}.count();
  if (auto wrong = why_not_app(job.to.app); !wrong.empty())
    return finish(number, {push_outcome::refused, std::move(wrong)}, now, out);
  auto& settings = apps_.at(job.to.app).settings;
  std::string host;
  if (settings.provider == wire::push_provider::web) {
    auto at = origin::of(job.to.address);
    if (!at || at->text.size() > limits::push_setting_bytes)
      return finish(number, {push_outcome::refused, "the subscription has no URL"}, now, out);
    if (auto wrong = why_not_endpoint(settings, job.to.address); !wrong.empty())
      return finish(number, {push_outcome::refused, std::move(wrong)}, now, out);
    host = at->authority();
  }
  auto in = made.in = lane_for(settings, host);
  if (in == nullptr)
    return finish(number, {push_outcome::later, "too many push services are in use"}, now, out);
  in->used_at = now.steady;
  set_deadline(number, now.steady + limits::push_leaves_within);
  made.place = in->queue(number, job, now.steady);
  if (auto last = in->overflow())
    finish(*last, {push_outcome::later, "too many notifications wait"}, now, out);
  send_from(*in, now, out);
}

void notifier::step(const push_answer& x, const moment& now, push_actions& out) {
  auto at = tasks_.find(x.number);
  if (at == tasks_.end() || !at->second.sent_by)
    return; // Its time was over.
  auto& in = *at->second.in;
  auto is_current = in.end(at->second.epoch);
  in.has_answered = in.has_answered || x.how == push_answer::ending::answered;
  if (at->second.job)
    end_job(x, is_current, now, out);
  else
    end_asking(x, is_current, now, out);
  send_from(in, now, out);
}

void notifier::step(tick, const moment& now, push_actions& out) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= now.steady) {
    auto number = deadlines_.begin()->second;
    auto& due = tasks_.at(number);
    if (due.sent_by)
      step(push_answer{.number = number,
                       .how = push_answer::ending::broken,
                       .trouble = "no answer in " + seconds_in_words(limits::push_answer_within)},
           now, out);
    else
      finish(number, {push_outcome::later, why_still_queued(*due.in)}, now, out);
  }
  if (now.steady >= look_at_)
    look_after(now, out);
}

void notifier::start_over(push_actions& out) {
  for (auto& [number, x] : tasks_)
    if (x.job)
      out.inboxes.push_back(
        {x.job->user, push_result{x.job->number, push_outcome::later, {}, "the notifier failed"}});
  auto numbers = last_number_; // Answers may still come.
  *this = {};
  last_number_ = numbers;
}

notifier::time notifier::next_deadline() const noexcept {
  return deadlines_.empty() ? look_at_ : std::min(look_at_, deadlines_.begin()->first);
}

bool notifier::has_backlog(time now) const noexcept {
  return std::ranges::any_of(lanes_, [now](auto& x) { return x.second.has_backlog(now); });
}

// -- apps and lanes --------------------------------------------------------------

std::string notifier::why_not_app(const std::string& name) const {
  auto at = apps_.find(name);
  if (at == apps_.end())
    return "the token's app was removed";
  if (at->second.settings.off)
    return "the app is off";
  return at->second.protocol ? "" : "the app's key cannot be read";
}

notifier::lane* notifier::lane_for(const push_app& of, const std::string& host) {
  lane_name name{of.name, host};
  if (auto at = lanes_.find(name); at != lanes_.end())
    return &at->second;
  auto by_user = !host.empty() && std::ranges::count(fixed_push_hosts, host) == 0
                 && std::ranges::count(of.hosts, host) == 0;
  if (by_user && !make_room_for_lane())
    return nullptr;
  auto& made = lanes_[name];
  made.name = name;
  made.by_user = by_user;
  return &made;
}

bool notifier::make_room_for_lane() {
  size_t count = 0;
  const lane* least = nullptr;
  for (auto& [name, x] : lanes_) {
    count += x.by_user ? 1 : 0;
    if (x.by_user && x.is_idle() && !x.is_paused() && !x.is_throttled()
        && (least == nullptr
            || std::tie(x.has_answered, x.used_at) < std::tie(least->has_answered, least->used_at)))
      least = &x;
  }
  if (count < limits::push_user_lanes)
    return true;
  if (least != nullptr)
    lanes_.erase(lanes_.find(least->name));
  return least != nullptr;
}

void notifier::pause(lane& x, const std::string& reason, const moment& now, push_actions& out) {
  if (x.by_user && !x.has_answered)
    return;
  if (!x.is_paused()) {
    ++figures_.apps[x.name.first].paused_lanes;
    out.news.push_back({push_news::verb::paused, x.name.first, x.name.second, reason});
  }
  x.pause(reason, now.steady);
}

void notifier::resume(lane& x, push_actions& out) {
  if (x.is_paused()) {
    --figures_.apps[x.name.first].paused_lanes;
    out.news.push_back({push_news::verb::resumed, x.name.first, x.name.second});
  }
  x.resume();
}

void notifier::adapt(lane& x, const push_verdict& verdict, const moment& now, push_actions& out) {
  auto was_throttled = x.is_throttled();
  if (verdict.outcome != push_outcome::later)
    x.on_accepted(now.steady);
  else if (verdict.throttles)
    x.on_throttled(now.steady);
  if (was_throttled && !x.is_throttled())
    note_unthrottled(x, out);
  if (was_throttled || !x.is_throttled())
    return;
  ++figures_.apps[x.name.first].throttled_lanes;
  out.news.push_back({push_news::verb::throttled, x.name.first, x.name.second, verdict.reason});
}

void notifier::reset(lane& x, push_actions& out) {
  resume(x, out);
  if (x.is_throttled())
    note_unthrottled(x, out);
  x.end_throttling();
}

void notifier::note_unthrottled(const lane& x, push_actions& out) {
  --figures_.apps[x.name.first].throttled_lanes;
  out.news.push_back({push_news::verb::unthrottled, x.name.first, x.name.second});
}

// -- requests --------------------------------------------------------------------

void notifier::send_from(lane& x, const moment& now, push_actions& out) {
  if (auto wrong = why_not_app(x.name.first); !wrong.empty()) {
    while (x.has_queue())
      finish(x.first(), {push_outcome::refused, wrong}, now, out);
    return;
  }
  auto& by = apps_.at(x.name.first);
  while (x.may_send(now.steady)) {
    if (auto asked = x.asking == 0 ? by.protocol->ask_for_credential(now.wall) : std::nullopt) {
      x.asking = ++last_number_;
      tasks_.emplace(x.asking, task{std::nullopt, &x});
      send(x.asking, *std::move(asked), by, now, out);
    } else if (by.protocol->is_authorized(now.wall)) {
      send_first(x, by, now, out);
    } else {
      break;
    }
  }
  if (auto at = x.next_probe(); at && *at > now.steady)
    look_at_ = std::min(look_at_, *at);
}

void notifier::send_first(lane& x, const app& by, const moment& now, push_actions& out) {
  auto number = x.first();
  auto& first = tasks_.at(number);
  if (first.deadline <= now.steady)
    return finish(number, {push_outcome::later, why_still_queued(x)}, now, out);
  if (first.job->expires <= now.wall)
    return finish(number, {push_outcome::refused, "the notification has expired"}, now, out);
  auto made = by.protocol->prepare(*first.job, now.wall);
  if (!made.request)
    return finish(number, std::move(made.instead), now, out);
  x.dequeue(first.place);
  first.credential = made.credential;
  send(number, *std::move(made.request), by, now, out);
}

void notifier::send(uint64_t number, push_request&& x, const app& by, const moment& now,
                    push_actions& out) {
  auto& leaving = tasks_.at(number);
  leaving.sent_by = by.protocol;
  leaving.epoch = leaving.in->begin(now.steady);
  set_deadline(number, now.steady + limits::push_answer_within);
  x.number = number;
  x.pool = by.pool;
  out.requests.push_back(std::move(x));
}

// -- results ---------------------------------------------------------------------

void notifier::end_job(const push_answer& x, bool is_current, const moment& now,
                       push_actions& out) {
  auto& ended = tasks_.at(x.number);
  auto verdict = x.how == push_answer::ending::answered
                   ? ended.sent_by->judge(*ended.job, x, ended.credential)
                   : verdict_without_answer(x);
  auto app = apps_.find(ended.job->to.app);
  if (x.how == push_answer::ending::answered && app != apps_.end()
      && app->second.protocol == ended.sent_by) // Else the app has changed since.
    adapt(*ended.in, verdict, now, out);
  if (is_current && verdict.pauses)
    pause(*ended.in, verdict.reason, now, out);
  else if (is_current && ended.in->is_paused())
    resume(*ended.in, out);
  finish(x.number, std::move(verdict), now, out);
}

void notifier::end_asking(const push_answer& x, bool is_current, const moment& now,
                          push_actions& out) {
  auto& in = *tasks_.at(x.number).in;
  auto protocol = tasks_.at(x.number).sent_by;
  forget(x.number);
  if (in.asking != x.number)
    return; // The app has changed.
  in.asking = 0;
  auto wrong = x.how == push_answer::ending::answered ? protocol->take_credential(x, now.wall)
                                                      : verdict_without_answer(x).reason;
  if (protocol->is_authorized(now.wall)) { // Perhaps by the old one, which has yet to end.
    if (is_current)
      in.continue_probe();
    return;
  }
  auto reason = "no access token: " + wrong;
  pause(in, reason, now, out);
  while (auto test = in.first_test())
    finish(*test, {push_outcome::later, reason}, now, out);
}

void notifier::finish(uint64_t number, push_verdict x, const moment& now, push_actions& out) {
  auto& ended = tasks_.at(number);
  auto& job = *ended.job;
  push_result result{job.number, x.outcome, x.retry_after, std::move(x.reason)};
  auto was_needless = x.outcome == push_outcome::sent && !ended.sent_by;
  if (auto app = figures_.apps.find(job.to.app); app != figures_.apps.end() && !was_needless)
    ++app->second.results.at(static_cast<size_t>(x.outcome));
  if (has_age(job))
    returned_.note(job, result, now);
  if (has_age(job) && x.outcome == push_outcome::sent && !was_needless) {
    auto us = static_cast<uint64_t>(std::max<time_us>(now.wall - job.since, 0));
    ++figures_.delays.counts.at(durations::bucket_of(us));
    figures_.delays.sum_us += us;
  }
  if (x.outcome == push_outcome::refused)
    out.news.push_back({push_news::verb::refused, job.to.app, {}, result.reason});
  if (ended.in != nullptr)
    ended.in->finish(ended.place, job);
  out.inboxes.push_back({job.user, std::move(result)});
  --figures_.waiting;
  forget(number);
}

// -- time ------------------------------------------------------------------------

void notifier::set_deadline(uint64_t number, time at) {
  deadlines_.erase({std::exchange(tasks_.at(number).deadline, at), number});
  deadlines_.emplace(at, number);
}

void notifier::forget(uint64_t number) {
  deadlines_.erase({tasks_.at(number).deadline, number});
  tasks_.erase(number);
}

void notifier::look_after(const moment& now, push_actions& out) {
  look_at_ = never;
  for (auto at = lanes_.begin(); at != lanes_.end();) {
    auto& x = at->second;
    send_from(x, now, out);
    auto unused_at = x.used_at + limits::push_lane_idle;
    if (x.is_idle() && now.steady >= unused_at) {
      reset(x, out);
      at = lanes_.erase(at);
      continue;
    }
    // A pause must end soon after its app has changed, and only a step brings that news.
    look_at_ = std::min(look_at_, x.is_idle() && !x.is_paused() && !x.is_throttled()
                                    ? unused_at
                                    : now.steady + limits::push_figures_every);
    ++at;
  }
  figures_.oldest = returned_.oldest(now.steady);
  for (auto& [number, x] : tasks_)
    if (x.job && has_age(*x.job))
      figures_.oldest = std::max(figures_.oldest, time{now.wall - x.job->since});
  if (!returned_.empty())
    look_at_ = std::min(look_at_, now.steady + limits::push_figures_every);
}

} // namespace parley::core
