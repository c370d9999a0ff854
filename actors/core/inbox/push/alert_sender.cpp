#include "actors/core/inbox/push/alert_sender.hpp"

#include "actors/core/inbox/push/push_content.hpp"
#include "actors/core/inbox/push/quiet_hours.hpp"
#include "actors/core/inbox/push/token_check.hpp"
#include "schema/app_ids.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/push.hpp"
#include "schema/retry.hpp"

#include <algorithm>
#include <array>
#include <memory>

namespace parley::core {

namespace {

constexpr std::chrono::microseconds pushes_window = std::chrono::minutes{1};
constexpr rate push_rate{pushes_window / static_cast<int64_t>(limits::pushes_per_minute),
                         limits::pushes_per_minute};
constexpr std::array<std::string_view, 3> provider_names{"apns", "fcm", "web"};
constexpr std::array<std::string_view, 4> outcome_names{"sent", "gone", "refused", "later"};

/// The message points into `bytes`.
std::optional<wire::message> stored_message_of(const frame& bytes) {
  auto stored = wire::decode_server(bytes);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  return message != nullptr ? std::optional{std::move(*message)} : std::nullopt;
}

time_us expiry_of(push_kind kind, time_us since) {
  return since
         + std::chrono::microseconds{kind == push_kind::ring
                                       ? limits::ring_for
                                       : std::chrono::seconds{limits::push_life}}
             .count();
}

} // namespace

alert_sender::alert_sender(inbox_state& state, inbox_io& io, list_store& store, alert_book& book,
                           push_tokens& tokens)
    : state_(state), io_(io), store_(store), book_(book), tokens_(tokens), jobs_(random_number()),
      pace_(push_rate) {
  // nop
}

// -- who is next ------------------------------------------------------------------------------

std::chrono::microseconds alert_sender::deadline() const {
  return pace_.deadline(state_.now.steady);
}

void alert_sender::forget_rates() {
  pace_ = device_pace{push_rate};
  tokens_.reset_collapsible();
}

/// A review that is due may change the badge, which lists already show without the old share.
void alert_sender::go_on() {
  pace_.forget_rested(state_.now.steady);
  auto& schedule = book_.schedule();
  auto now = state_.now.trusted();
  if (!schedule.reviews().empty() && schedule.reviews().begin()->first <= now)
    return;
  auto is_free = [this](device_id x) {
    return !book_.course_of(x).sending && pace_.allows(x, state_.now.steady);
  };
  for (auto& next : schedule.due(now, is_free))
    begin(next);
}

// -- one attempt ------------------------------------------------------------------------------

const record::mailbox& alert_sender::box_of(const attempt& x) {
  return x.resting && !state_.list.is_active(x.conversation) ? *x.resting
                                                             : state_.list.at(x.conversation).box;
}

void alert_sender::begin(const alert_schedule::notification& next) {
  auto id = next.conversation;
  auto& now = *book_.find(id);
  book_.course_of(next.queue.device).sending = id;
  attempt x{id,
            next.queue.device,
            {.kind = next.queue.kind,
             .conversation = id,
             .seq = next.queue.kind == push_kind::withdrawal ? now.highest : now.shown,
             .sounds = next.queue.need == record::need::sound,
             .since = now.changed}};
  if (!state_.list.indexed || state_.list.is_active(id))
    return read_shown(std::move(x));
  store_.read({query::of_row(keys::mailbox(state_.id, id))}, [this, x](const rows& found) mutable {
    for (auto& row : found.results[0])
      if (auto box = record::decode<record::mailbox>(row.value.bytes()))
        x.resting = std::make_shared<const record::mailbox>(*std::move(box));
    read_shown(std::move(x));
  });
}

void alert_sender::read_shown(attempt x) {
  auto id = x.conversation;
  auto seq = x.job.seq;
  if (x.job.kind == push_kind::withdrawal && seq == 0) // A row of an older release lacks `highest`.
    x.job.seq = box_of(x).read_seq;
  if (x.job.kind == push_kind::withdrawal || x.job.kind == push_kind::badge
      || tokens_.token_for(x.device, x.job.kind) == nullptr)
    return send(std::move(x), nullptr, {});
  io_.load_elsewhere(
    {{keys::messages(id, seq, seq)}, query::of_row(keys::revised(id, seq))},
    [this, x](const rows& found) { read_message(x, found); }, true);
}

void alert_sender::read_message(attempt x, const rows& found) {
  auto bytes =
    found.code == ec::none && !found.results[0].empty() ? found.results[0][0].value : frame{};
  auto message = stored_message_of(bytes);
  if (!message)
    return end(x, {});
  std::vector<query> queries{query::of_row(keys::account(message->sender))};
  for (auto& row : found.results[1])
    if (auto now = record::decode<record::revised>(row.value.bytes());
        now && !now->edits.empty() && is_in_stay(box_of(x), now->edits.back()))
      queries.push_back({keys::messages(x.conversation, now->edits.back(), now->edits.back())});
  io_.load_elsewhere(
    std::move(queries),
    [this, x = std::move(x), bytes](const rows& more) { read_sender(x, bytes, more); }, true);
}

/// A sender whose shard does not answer is shown by the name in the message.
void alert_sender::read_sender(attempt x, const frame& message, const rows& found) {
  auto shown = stored_message_of(message).value_or(wire::message{});
  push_sender sender{std::string{shown.sender_name}, shown.sender_name == service_name};
  for (size_t i = 0; found.code == ec::none && i < found.results.size(); ++i)
    for (auto& row : found.results[i])
      if (i != 0) {
        shown.body = stored_message_of(row.value).value_or(shown).body;
      } else if (auto account = record::decode<record::account>(row.value.bytes())) {
        sender.is_service = account->role == record::role::service;
        if (!account->profile.display_name.empty())
          sender.name = account->profile.display_name;
      }
  read_mentioned(std::move(x), shown, std::move(sender));
}

/// Gives the text the current names of mentioned users. A name that can be guessed counts only for
/// a member, or else a sender could try which of them have an account.
void alert_sender::read_mentioned(attempt x, const wire::message& shown, push_sender sender) {
  auto content = wire::content_of(shown);
  std::vector<query> queries;
  if (content != nullptr)
    for (auto& span : wire::spans_of(*content)) {
      queries.push_back(query::of_row(keys::account(user_of(span.user))));
      queries.push_back(query::of_row(keys::member(x.conversation, user_of(span.user))));
    }
  if (queries.empty())
    return send(std::move(x), &shown, sender);
  io_.load_elsewhere(
    std::move(queries), [this, x = std::move(x), sender = std::move(sender),
                         bytes = wire::encode_answer(0, shown)](const rows& found) {
      std::map<std::string, std::string> names;
      for (size_t i = 0; found.code == ec::none && i < found.results.size(); i += 2)
        for (auto& row : found.results[i])
          if (auto account = record::decode<record::account>(row.value.bytes());
              account
              && ((is_derived_name(account->name) && account->tenant == state_.tenant())
                  || !found.results[i + 1].empty()))
            names[account->name] = account->profile.display_name;
      auto message = stored_message_of(bytes).value_or(wire::message{});
      auto named = *wire::content_of(message);
      auto text =
        wire::with_current_names(named, [&names](auto user) { return names[std::string{user}]; });
      named.body = text;
      message.body = named;
      send(x, &message, sender);
    });
}

/// The state, the token and the app may have changed during the reads.
void alert_sender::send(attempt x, const wire::message* shown, const push_sender& sender) {
  auto& job = x.job;
  auto& course = book_.course_of(x.device);
  auto now = book_.find(x.conversation);
  if (course.again || (now != nullptr && shown != nullptr && now->shown != job.seq)) {
    course = {course.failures, course.not_before};
    return;
  }
  auto content = shown != nullptr ? wire::content_of(*shown) : nullptr;
  if (shown != nullptr && content == nullptr)
    job.kind = push_kind::deleted;
  auto replaces_newer = now != nullptr && job.seq < now->highest; // Such as a recalled message.
  if (content != nullptr && !replaces_newer)
    job.since = shown->time;
  job.expires = expiry_of(job.kind, job.since);
  auto token = tokens_.token_for(x.device, job.kind);
  if (token == nullptr || now == nullptr || job.expires <= state_.now.trusted())
    return end(x, {.outcome = push_outcome::refused});
  job.to = *token;
  job.sounds =
    job.sounds && content != nullptr && !is_quiet(tokens_.all().quiet_hours, state_.now.trusted());
  job.others_remain = book_.shows_other_than(x.conversation);
  if (shown != nullptr
      && state_.has_ended(state_.known_device(x.device)->grant, limits::pushes_outlast_login_for))
    put_anonymous_words(job, content);
  else if (shown != nullptr)
    put_words(job, box_of(x), sender, content, tokens_.app_named(token->app)->text);
  pace_.count(x.device, state_.now.steady);
  x.to_apns = tokens_.app_named(token->app)->provider == wire::push_provider::apns;
  auto request = std::exchange(job, {.seq = content != nullptr ? job.seq : 0});
  send(x.device, std::move(request), [this, x](const push_result& result) { end(x, result); });
}

/// The job leaves when the book is durable. Otherwise a crash could make the inbox forget a
/// notification that a device shows, and nothing would withdraw it.
void alert_sender::send(device_id device, push_job job,
                        std::function<void(const push_result&)> then) {
  job.user = state_.id;
  job.user_name = state_.account->name;
  job.number = ++jobs_;
  job.badge = book_.badge(job.to.thread_mentions);
  under_way_[job.number] =
    [this, token = record::token_claim{id_of(job.to), state_.id, device, job.to.since},
     collapsible = tokens_.is_collapsible(&job.to, job.kind),
     then = std::move(then)](const push_result& result) {
      if (result.outcome == push_outcome::sent && collapsible)
        tokens_.count_collapsible(token.device);
      if (result.outcome == push_outcome::gone)
        tokens_.remove(token);
      then(result);
    };
  io_.commit(
    {}, [this, job = std::move(job)]() mutable { state_.out->pushes.push_back(std::move(job)); });
}

void alert_sender::take(const push_result& x) {
  if (auto waiting = under_way_.extract(x.number); !waiting.empty())
    waiting.mapped()(x);
}

/// After `gone` the device may have another token, so the next attempt decides. The wait after a
/// failure of Apple concerns only the payload that failed, so the device has its usual backoff.
void alert_sender::end(const attempt& x, const push_result& result) {
  auto& course = book_.course_of(x.device);
  auto again = course.again;
  auto apple_failed = x.to_apns && result.retry_after == limits::apns_retry_after;
  if (result.outcome == push_outcome::later) {
    auto wait =
      result.retry_after.count() > 0 && !apple_failed
        ? retry_pause({}, result.retry_after, random_number())
        : retry_pause(doubled(limits::push_retry_after, course.failures, limits::push_retry_max),
                      {}, random_number());
    course = {static_cast<uint8_t>(std::min(course.failures + 1, alert_book::waits_alone - 1)),
              state_.now.trusted() + wait.count()};
  } else {
    course = {};
  }
  auto now = book_.find(x.conversation);
  if (now == nullptr)
    return;
  auto lack = std::ranges::find(now->lacking, x.device, &record::lack::device);
  if (lack == now->lacking.end())
    return;
  if (x.job.seq != 0 && result.outcome == push_outcome::sent)
    now->accepted = std::max(now->accepted, x.job.seq);
  else if (x.job.seq != 0 && x.job.seq == now->shown && !result.reason.empty())
    now->failure = result.reason;
  auto is_done = result.outcome == push_outcome::sent || result.outcome == push_outcome::refused;
  auto has_expired = expiry_of(push_kind::message, now->changed) <= state_.now.trusted();
  if ((is_done && !again) || has_expired)
    now->lacking.erase(lack);
  else if (apple_failed && !again)
    *lack = {x.device, lack->need, alert_book::waits_alone,
             state_.now.trusted() + retry_pause({}, result.retry_after, random_number()).count()};
  else
    *lack = {x.device,
             result.outcome == push_outcome::sent ? again.value_or(lack->need) : lack->need,
             course.failures, course.not_before};
  book_.write(x.conversation);
}

// -- for operators ----------------------------------------------------------------------------

void alert_sender::test(uint64_t ticket) {
  struct report {
    facts all;
    size_t open = 1;
  };
  auto shared = std::make_shared<report>();
  auto close_one = [this, ticket, shared] {
    if (fact::list count{shared->all.size()}; --shared->open == 0)
      state_.out->outcomes.push_back(
        {ticket, ec::none, {{"notifications", count, std::move(shared->all)}}});
  };
  tokens_.follow_devices();
  for (auto& device : tokens_.all().devices)
    for (auto& token : device.tokens) {
      auto& label = state_.known_device(device.id)->label;
      auto app = tokens_.app_named(token.app);
      auto provider = app != nullptr ? provider_names.at(static_cast<size_t>(app->provider)) : "";
      shared->all.push_back({"device",
                             label.empty() ? in_hex(device.id) : label,
                             {{"app", token.app}, {"provider", provider}}});
      auto note = [shared, at = shared->all.size() - 1](std::string_view result,
                                                        std::string_view reason) {
        shared->all[at].facts.emplace_back("result", result);
        shared->all[at].facts.emplace_back("reason", reason);
      };
      if (auto why = token.voip ? "a VoIP token gets only rings"
                                : tokens_.why_unused(token, push_kind::test);
          !why.empty()) {
        note("unused", why);
        continue;
      }
      ++shared->open;
      auto now = state_.now.trusted();
      send(device.id,
           {.to = token,
            .kind = push_kind::test,
            .title = "Parley",
            .text = "This is a test.",
            .sounds = true,
            .since = now,
            .expires = expiry_of(push_kind::ring, now)},
           [note, close_one](const push_result& x) {
             note(outcome_names.at(static_cast<size_t>(x.outcome)), x.reason);
             close_one();
           });
    }
  close_one();
}

} // namespace parley::core
