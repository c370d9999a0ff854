#include "actors/core/webhooks/screening.hpp"

#include "actors/core/mail/before_send.hpp"
#include "schema/codec.hpp"
#include "schema/limits/webhooks.hpp"
#include <algorithm>

namespace parley::core {

bool screening::line::has_room_for(bool question) const noexcept {
  return items.size() < limits::before_send_line_requests && bytes < limits::before_send_line_bytes
         && (!question || questions <= limits::before_send_waiting);
}

void screening::line::push(item x) {
  questions += x.is_question;
  bytes += x.what.bytes.size_bytes();
  items.push_back(std::move(x));
}

screening::item screening::line::pop() {
  auto first = std::move(items.front());
  items.pop_front();
  questions -= first.is_question;
  bytes -= first.what.bytes.size_bytes();
  return first;
}

const webhook* screening::hook() const noexcept {
  return settings_ ? settings_->before_send() : nullptr;
}

void screening::step(conversation_id to, requests what, moment now, webhook_actions& out) {
  now_ = now;
  out_ = &out;
  auto& from = *what.from;
  for (auto& x : what.items) {
    auto is_question = hook() != nullptr && question_for(*hook(), from, to, x.body).has_value();
    auto& own = lines_[from.user];
    if (!own.has_room_for(is_question)) {
      out.count(ec::too_fast, from.tenant, now);
      wire::error why{ec::too_fast, "earlier messages are still being checked", true,
                      limits::before_send_pause.count()};
      out.answer(from.session, x.number, wire::encode_answer(x.number, why));
      continue;
    }
    own.push({to, what.from, std::move(x), what.read_at, is_question});
    if (own.items.size() == 1)
      advance(from.user);
  }
  ask_next();
}

void screening::step(const http_result& event, moment now, webhook_actions& out) {
  now_ = now;
  out_ = &out;
  --under_way_;
  decide(event.number, event);
  ask_next();
}

void screening::step(const rows& event, moment now, webhook_actions& out) {
  now_ = now;
  out_ = &out;
  auto found = open_.find(event.token);
  if (found == open_.end() || found->second.at != stage::reading)
    return;
  found->second.at = stage::queued;
  --under_way_;
  if (event.code != ec::none || found->second.until <= now.steady) {
    give_up(event.token);
  } else {
    auto context = named_rows::of(event);
    ask(event.token, &context);
  }
  ask_next();
}

void screening::step(tick, moment now, webhook_actions& out) {
  now_ = now;
  out_ = &out;
  while (next_deadline() <= now.steady)
    give_up(deadlines_.begin()->second);
  ask_next();
}

void screening::start_over() {
  for (auto& [number, open] : open_)
    under_way_ -= open.at == stage::reading ? 1 : 0;
  lines_.clear();
  open_.clear();
  deadlines_.clear();
  queued_.clear();
}

std::chrono::microseconds screening::next_deadline() const {
  return deadlines_.empty() ? never : deadlines_.begin()->first;
}

/// Lets all through that stands before the user's next question.
void screening::advance(user_id user) {
  for (auto& own = lines_.at(user); !own.items.empty();) {
    auto& first = own.items.front();
    if (first.is_question && hook() != nullptr && !first.from->end.gone()) {
      open_[++numbered_] = {user, now_.steady};
      set_deadline(numbered_, limits::before_send_queued_for);
      queued_.emplace(first.from->tenant, numbered_);
      return;
    }
    pass_on(own.pop(), verdict::none);
  }
  lines_.erase(user);
}

void screening::set_deadline(uint64_t number, std::chrono::microseconds within) {
  auto& until = open_.at(number).until;
  deadlines_.erase({until, number});
  until = now_.steady + within;
  deadlines_.emplace(until, number);
}

void screening::ask_next() {
  while (!queued_.empty() && under_way_ < limits::before_send_questions) {
    auto next = queued_.upper_bound({last_tenant_, UINT64_MAX});
    auto turn = queued_.extract(next != queued_.end() ? next : queued_.begin());
    last_tenant_ = std::move(turn.value().first);
    ask(turn.value().second, nullptr);
  }
}

/// Posts an open question. Without a context, it first reads the rows that the hook wants.
void screening::ask(uint64_t number, const event_context* context) {
  auto& open = open_.at(number);
  auto& x = lines_.at(open.user).items.front();
  auto asked = hook() != nullptr ? question_for(*hook(), *x.from, x.to, x.what.body) : std::nullopt;
  if (!asked) // The hook was changed meanwhile.
    return close(number, {});
  ++under_way_;
  std::chrono::microseconds timeout = std::chrono::milliseconds{hook()->timeout_ms};
  auto names = names_in(*asked, *x.from, x.what.body);
  named_ids named;
  if (context == nullptr)
    add_wanted(*hook(), names, x.to, named);
  if (auto queries = named.queries(); !queries.empty()) {
    open.at = stage::reading;
    set_deadline(number, std::min(timeout, open.until - now_.steady));
    return out_->loads.push_back({map_group, number, std::move(queries)});
  }
  auto extras =
    context != nullptr ? extras_for(*hook(), *context, names, x.to) : nlohmann::json::object();
  auto& post = out_->posts.emplace_back(make_post(
    number, *hook(), text_of(*asked, *x.from, x.to, x.what.body, extras, now_.wall), now_.wall));
  post.within = timeout;
  open.at = stage::sent;
  set_deadline(number, timeout);
}

/// Without a verdict the room answers `retry`, unless it has the message already.
void screening::decide(uint64_t number, const http_result& answer) {
  auto found = open_.find(number);
  if (found == open_.end())
    return;
  meters_.took(&webhook_figures::questions, now_.steady - found->second.since);
  auto said = read_verdict(answer);
  auto fails = said.what == verdict::none;
  if (hook() != nullptr && std::exchange(fails_, fails) != fails)
    out_->news.push_back({hook()->id, fails ? said.text : ""});
  if (fails) {
    auto is_open = hook() == nullptr || hook()->fails_open;
    meters_.add(is_open ? &webhook_figures::failed_open : &webhook_figures::failed_closed);
    said = {is_open ? verdict::allowed : verdict::none, {}};
  } else {
    meters_.add(said.what != verdict::refused ? &webhook_figures::allowed
                                              : &webhook_figures::not_allowed);
  }
  close(number, std::move(said));
}

void screening::give_up(uint64_t number) {
  if (open_.at(number).at == stage::sent)
    return decide(number, {.trouble = "no answer in time"});
  meters_.add(&webhook_figures::failed_unsent);
  close(number, {});
}

void screening::close(uint64_t number, hook_answer said) {
  auto open = open_.extract(number).mapped();
  auto user = open.user;
  under_way_ -= open.at == stage::reading ? 1 : 0;
  auto first = lines_.at(user).pop();
  deadlines_.erase({open.until, number});
  queued_.erase({first.from->tenant, number});
  pass_on(std::move(first), said.what, std::move(said.text));
  advance(user);
}

/// What a connection has left behind is repeated over another one, and must not come after that.
void screening::pass_on(item&& x, verdict what, std::string text) {
  if (x.from->end.gone())
    return;
  requests mail{x.from, {}, x.read_at};
  mail.items.push_back(std::move(x.what));
  if (what != verdict::none) {
    auto judged = *x.from;
    judged.verdict = what;
    (what == verdict::replaced ? judged.replacement : judged.refusal) = std::move(text);
    mail.from = std::make_shared<const origin>(std::move(judged));
  }
  if (x.to)
    out_->rooms.push_back({x.to, std::move(mail)});
  else
    out_->inboxes.push_back({x.from->user, std::move(mail)});
}

} // namespace parley::core
