#include "actors/core/room/requests/report_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/moderation/evidence.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Several messages in one report are a case of the first.
seq_t case_of(const wire::report& x) {
  return x.seqs.empty() ? 0 : x.seqs.front();
}

/// The reporter's inbox must not hear of it: its list of reports would show that the name exists.
bool is_probe(const waiting_request& x, const wire::report& body) {
  return !body.conversation && x.what.probing;
}

} // namespace

report_requests::report_requests(room_state& room, room_log& log, lookups& reads,
                                 inbox_checks& checks, case_book& cases)
    : room_(room), log_(log), reads_(reads), checks_(checks), cases_(cases) {
  // nop
}

/// The case is read last, so that no moderator changes it while the request waits for more.
bool report_requests::ready(const waiting_request& x, const wire::report& body) {
  auto from = x.from->user;
  if (is_probe(x, body))
    return true;
  if (reads_.hold_up())
    return false;
  if (!evidence_) {
    auto read = [this](auto what, auto then) { reads_.load(std::move(what), std::move(then)); };
    auto seen = std::ranges::all_of(body.seqs, [&](seq_t seq) { return room_.sees(*x.from, seq); });
    if (!seen)
      return true;
    if (std::ranges::any_of(body.seqs, [this](seq_t seq) { return seq > room_.committed_head; }))
      return false;
    gather_evidence(room_, read, *x.from, body.seqs,
                    [this](auto found) { evidence_ = std::move(found); });
    if (!evidence_)
      return false;
  }
  if (!body.conversation && !checks_.know_users({body.user}, from))
    return false;
  if (check(x, body) != ec::none || first_wrong_secret(*evidence_, body.secrets) != 0)
    return true;
  auto name = normalize_name(body.user).value_or("");
  if (!checks_.know_host(from, {}, {0, room_.id, case_of(body), name, body.reason}))
    return false;
  if (!know_kept_evidence(body))
    return false;
  if (!known_)
    cases_.find(case_of(body), [this](auto found) { known_ = std::move(found); }, true);
  return known_.has_value();
}

/// A case keeps the evidence of its first report. Later ones add edits, and secrets that open it.
bool report_requests::know_kept_evidence(const wire::report& body) {
  if (kept_ || (body.secrets.empty() && !has_edits(*evidence_)))
    return true;
  if (log_.is_settled())
    reads_.load(
      {query::of_row(keys::evidence(room_.id, case_of(body)))}, [this](const rows& found) {
        kept_.emplace();
        for (auto& row : found.results[0])
          kept_ = record::decode<record::evidence>(row.value.bytes()).value_or(record::evidence{});
      });
  return false;
}

complaint report_requests::check(const waiting_request& x, const wire::report& body) const {
  if (!evidence_ || (!body.seqs.empty() && !record_at(*evidence_, case_of(body))))
    return ec::unknown_message;
  if (body.conversation)
    return ec::none;
  auto user = user_of(*normalize_name(body.user));
  if (user == x.from->user)
    return forbidden("you cannot report yourself", "name another user");
  return checks_.of(user).exists ? ec::none : ec::unknown_user;
}

void report_requests::decide(const waiting_request& x, const wire::report& body) {
  constexpr std::chrono::microseconds open_for = limits::open_case_for;
  if (is_probe(x, body))
    return refuse_probe(x, log_);
  auto code = check(x, body);
  auto evidence = std::exchange(evidence_, std::nullopt);
  auto known = std::exchange(known_, std::nullopt);
  auto kept = std::exchange(kept_, std::nullopt).value_or(record::evidence{});
  if (code != ec::none)
    return log_.refuse(x, code);
  if (auto seq = first_wrong_secret(*evidence, body.secrets); seq != 0)
    return log_.refuse(x, forbidden("this is not the secret of message " + std::to_string(seq),
                                    "send the secret that decrypts it"));
  if (auto wait = checks_.of(x.from->user).wait_ms; wait != 0)
    return log_.postpone(x, time_us{wait} * 1000,
                         "this account has reached its daily limit of reports");
  auto is_new = known->version == 0;
  auto now = is_new ? new_case(body, *evidence) : *std::move(known);
  auto is_edited = !is_new && add_edits(kept, *evidence);
  if (is_edited)
    cases_.put_evidence(case_of(body), kept);
  auto says_the_same = [&](const record::report_case::report& y) {
    auto same = y.reason == body.reason && y.text == body.text;
    return y.by == x.from->name && (same || now.decision == record::case_decision::open);
  };
  auto is_repeat = !is_edited && std::ranges::any_of(now.reports, says_the_same);
  auto opens_more = add_secrets(now, is_new ? *evidence : kept, body.secrets);
  if (is_repeat && opens_more)
    cases_.change(case_of(body), now);
  if (!is_repeat) {
    ++now.count;
    if (now.reports.size() < limits::reporters_per_case)
      now.reports.push_back({x.from->name, room_.now.wall, body.reason, std::string{body.text}});
    auto reopens =
      std::exchange(now.decision, record::case_decision::open) != record::case_decision::open;
    if ((is_new || reopens) && !now.held)
      now.until = room_.now.trusted() + open_for.count();
    now.decided = 0;
    cases_.tell_webhooks(event_type::report_created, case_of(body), now);
    is_new ? cases_.open(case_of(body), std::move(now), *evidence)
           : cases_.change(case_of(body), now);
  }
  log_.answer(x, wire::done{});
}

record::report_case report_requests::new_case(const wire::report& body,
                                              const record::evidence& evidence) const {
  using enum record::case_subject;
  record::report_case result{.seqs = body.seqs, .opened = room_.now.wall};
  if (room_.conversation)
    result.title = room_.conversation->title;
  if (!body.seqs.empty()) {
    result.user = record_at(evidence, case_of(body))->sender_name;
  } else if (!body.conversation || room_.is_live()) {
    result.about = body.conversation ? live : user;
    result.user = normalize_name(body.user).value_or("");
  } else {
    result.about = room;
  }
  return result;
}

} // namespace parley::core
