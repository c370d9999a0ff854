#include "actors/core/telemetry/tracer.hpp"

#include "schema/limits/operators.hpp"

#include <algorithm>
#include <array>

namespace parley {

std::string_view name_of(passed x) noexcept {
  constexpr std::array<std::string_view, 8> names{"received",     "numbered", "durable",
                                                  "repeated",     "pushed",   "pushed-again",
                                                  "acknowledged", "read"};
  return names[static_cast<size_t>(x)];
}

bool tracer::follow(const trace_rule& x) {
  std::lock_guard guard{mutex_};
  std::erase_if(rules_, [&x](const trace_rule& y) { return y.whom == x.whom; });
  if (rules_.size() == limits::trace_rules)
    return false;
  rules_.push_back(x);
  on_ = true;
  return true;
}

void tracer::stop() {
  std::lock_guard guard{mutex_};
  rules_.clear();
  on_ = false;
}

std::vector<trace_rule> tracer::rules() const {
  std::lock_guard guard{mutex_};
  return rules_;
}

bool tracer::is_wanted(const trace_step& x) const {
  return std::any_of(rules_.begin(), rules_.end(), [&x](const trace_rule& rule) {
    auto room = std::get_if<conversation_id>(&rule.whom);
    auto about = room != nullptr
                   ? *room == x.conversation
                   : x.what <= passed::numbered && std::get<std::string>(rule.whom) == x.user;
    return about && x.seq % rule.every == 0;
  });
}

void tracer::end_rules(time_us now) {
  std::erase_if(rules_, [now](const trace_rule& x) { return x.until <= now; });
  on_ = !rules_.empty();
}

void tracer::note(const trace_step& x) {
  std::lock_guard guard{mutex_};
  end_rules(x.at);
  place at{x.conversation, x.seq};
  if (is_wanted(x))
    followed_.insert(at);
  if (followed_.contains(at))
    keep(x);
}

void tracer::note(const trace_step& x, seq_t first) {
  std::lock_guard guard{mutex_};
  end_rules(x.at);
  std::vector<place> passing{followed_.lower_bound({x.conversation, first}),
                             followed_.upper_bound({x.conversation, x.seq})};
  for (auto& [in, seq] : passing) {
    auto one = x;
    one.seq = seq;
    keep(one);
  }
}

void tracer::keep(const trace_step& x) {
  if (steps_.size() == limits::trace_steps) {
    followed_.erase({steps_.front().conversation, steps_.front().seq});
    steps_.pop_front();
  }
  steps_.push_back(x);
}

std::vector<trace_step> tracer::steps_of(conversation_id in, seq_t seq) const {
  std::lock_guard guard{mutex_};
  std::vector<trace_step> result;
  for (auto& x : steps_)
    if (x.conversation == in && (seq == 0 || x.seq == seq))
      result.push_back(x);
  std::stable_sort(result.begin(), result.end(),
                   [](const trace_step& a, const trace_step& b) { return a.at < b.at; });
  return result;
}

} // namespace parley
