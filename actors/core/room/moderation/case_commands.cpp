#include "actors/core/room/moderation/case_commands.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/jobs/wipes.hpp"
#include "actors/core/room/moderation/recall_targets.hpp"
#include "actors/core/timeline/case_facts.hpp"
#include "actors/core/timeline/shown_cases.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"

#include <deque>
#include <set>

namespace parley::core {

constexpr std::string_view no_such_case = "there is no such case";

case_commands::case_commands(room_state& room, room_log& log, lookups& reads, case_book& cases)
    : room_(room), log_(log), reads_(reads), cases_(cases) {
  // nop
}

void case_commands::with_case(uint64_t ticket, seq_t seq,
                              std::function<void(record::report_case&)> then) {
  cases_.find(seq, [this, ticket, then = std::move(then)](record::report_case found) {
    if (!is_kept(found))
      return answer({ticket, ec::no_request});
    then(found);
  });
}

void case_commands::answer(outcome x) {
  log_.building().outcomes.push_back(std::move(x));
  log_.flush();
}

void case_commands::execute(uint64_t ticket, const show_case& x) {
  with_case(ticket, x.seq, [this, ticket, seq = x.seq](record::report_case& found) {
    reads_.look_up({{keys::with_prefix(keys::evidence(room_.id, seq))}},
                   [this, ticket, shown = facts_of(room_.id, seq, found),
                    secrets = found.secrets](const rows& copy) mutable {
                     for (auto& row : copy.results[0])
                       if (auto evidence = record::decode<record::evidence>(row.value.bytes()))
                         shown.push_back(fact_of(*evidence, secrets));
                     answer({ticket, ec::none, std::move(shown)});
                   });
  });
}

void case_commands::execute(uint64_t ticket, const read_case_file& x) {
  with_case(ticket, x.seq, [this, ticket, x](record::report_case& found) {
    auto file =
      std::ranges::find(found.files, x.hash, [](const auto& y) { return y.what.hash_bytes(); });
    if (file == found.files.end())
      return answer({ticket, ec::unknown_file});
    room_.out->files.push_back(
      get_piece{{{}, ticket}, file->what, shard_of(file->keeper), x.offset});
  });
}

void case_commands::execute(const command& order, const decide_case& x) {
  auto ticket = order.ticket;
  carry_out(x, [this, order, ticket, seq = x.seq](ec code, const record::report_case& found) {
    if (code == ec::none)
      log_.audit(order);
    answer({ticket, code, code == ec::no_request ? facts{} : facts_of(room_.id, seq, found)});
  });
}

void case_commands::decide(const waiting_request& x, const wire::get_case& body) {
  cases_.find(body.seq, [this, x, seq = body.seq](const record::report_case& found) {
    if (!is_kept(found))
      return log_.refuse(x, {ec::no_request, std::string{no_such_case}});
    reads_.load_for(x, {query::of_row(keys::evidence(room_.id, seq))},
                    [this, x, seq, found](const rows& copy) { show(x, seq, found, copy); });
  });
}

void case_commands::show(const waiting_request& x, seq_t seq, const record::report_case& of,
                         const rows& copy) {
  auto shown = shown_case(room_.id, seq, of);
  record::evidence evidence;
  for (auto& row : copy.results[0])
    evidence = record::decode<record::evidence>(row.value.bytes()).value_or(evidence);
  std::deque<std::string> texts;
  for (auto& bytes : evidence.records) {
    shown.records.push_back(bytes.bytes());
    auto stored = wire::decode_server(bytes);
    auto& message = std::get<wire::message>(stored->body);
    if (auto& text = texts.emplace_back(unsealed_text_of(message, of.secrets)); !text.empty())
      shown.unsealed.push_back({message.seq, text});
  }
  log_.answer(x, std::move(shown));
}

void case_commands::decide(const waiting_request& x, const wire::judge_case& body) {
  carry_out({body.seq, body.version, body.decision, 0, std::string{body.tell}},
            [this, x, seq = body.seq](ec code, const record::report_case& found) {
              if (code == ec::none) {
                log_.audit(x);
                return log_.answer(x, shown_case(room_.id, seq, found));
              }
              if (code == ec::no_request)
                log_.refuse(x, {code, std::string{no_such_case}});
              else if (code == ec::conflict)
                log_.refuse(x, {code, "the case was decided or has changed: read it again"});
              else
                log_.refuse(x,
                            {code, "only a case about messages can be erased; dismiss it instead"});
            });
}

void case_commands::decide(const waiting_request& x, const wire::delete_case& body) {
  cases_.find(body.seq, [this, x, seq = body.seq](const record::report_case& found) {
    if (!is_kept(found))
      return log_.refuse(x, {ec::no_request, std::string{no_such_case}});
    if (found.held)
      return log_.refuse(x, forbidden("an operator keeps this case",
                                      "they can delete it with parleyctl report delete"));
    log_.use_reserve(true);
    cases_.erase(seq, found);
    log_.audit(x);
    log_.answer(x, wire::done{});
    log_.use_reserve(false);
  });
}

bool case_commands::is_kept(const record::report_case& x) const noexcept {
  return x.version != 0 && x.until > room_.now.trusted();
}

void case_commands::carry_out(const decide_case& x, const conclusion& then) {
  auto decide_and_recall = [this, x, then](const std::vector<seq_t>& recalled) {
    cases_.find(x.seq, [this, x, then, recalled](record::report_case found) {
      log_.use_reserve(true); // A decision may shut somebody out.
      auto before = found.version;
      auto code = is_kept(found) ? apply(found, x) : ec::no_request;
      if (found.version != before && !recalled.empty())
        order_wipe(room_, log_, {.by = std::string{service_name}, .seqs = recalled});
      then(code, found);
      log_.use_reserve(false);
    });
  };
  if (x.decision != record::case_decision::erased)
    return decide_and_recall({});
  cases_.find(x.seq, [this, decide_and_recall](const record::report_case& found) {
    if (found.seqs.empty())
      return decide_and_recall({}); // To be refused.
    reads_.look_up(named_records(room_.id, found.seqs),
                   [decide_and_recall, seqs = found.seqs](const rows& records) {
                     decide_and_recall(targets_of(seqs, records).seqs);
                   });
  });
}

ec case_commands::apply(record::report_case& of, const decide_case& x) {
  using enum record::case_decision;
  if (of.decision == x.decision && (x.version == 0 || x.version + 1 == of.version))
    return ec::none; // A repeat.
  if (x.version == 0 ? of.decision != open : x.version != of.version)
    return ec::conflict;
  if (x.decision == open || (x.decision == erased && of.seqs.empty())
      || (x.decision == locked && (!normalize_name(of.user) || of.user == service_name)))
    return ec::forbidden;
  std::chrono::microseconds kept = room_.rules.keep_reports;
  of.decision = x.decision;
  of.decided = room_.now.wall;
  if (!of.held)
    of.until = room_.now.trusted() + kept.count();
  cases_.change(x.seq, of);
  cases_.tell_webhooks(event_type::report_decided, x.seq, of);
  if (!x.tell.empty())
    tell(of, x);
  return ec::none;
}

/// As messages of the service. The author hears only of a decision against them.
void case_commands::tell(const record::report_case& of, const decide_case& x) {
  std::set<std::string> names;
  for (auto& report : of.reports)
    if (!report.by.empty())
      names.insert(report.by);
  if (x.decision != record::case_decision::dismissed && normalize_name(of.user))
    names.insert(of.user);
  auto service = on_behalf_of(service_name, room_.tenant);
  service.quiet = true;
  service.device = device_id{1}; // Webhooks recognize scheduled messages by device 0.
  auto from = std::make_shared<const origin>(std::move(service));
  auto counter = digest_of(in_hex(room_.id), in_hex(x.seq) + in_hex(of.version)) | 1;
  for (auto& name : names) {
    auto bytes =
      wire::encode(wire::client_frame{0, wire::send{{}, name, counter, 0, {{}, x.tell}}});
    auto body = std::move(wire::decode_client(bytes)->body);
    log_.building().mails.push_back({direct_conversation(from->user, user_of(name)),
                                     requests{from, {{0, std::move(body), bytes}}}});
  }
}

void case_commands::execute(const command& order, const keep_case& x) {
  auto ticket = order.ticket;
  with_case(ticket, x.seq, [this, order, ticket, x](record::report_case& found) {
    if (x.until <= room_.now.trusted()) {
      log_.use_reserve(true);
      cases_.erase(x.seq, found);
      log_.audit(order);
      answer({ticket, ec::none, {{"deleted", true}}});
      return log_.use_reserve(false);
    }
    found.until = x.until;
    found.held = true;
    cases_.change(x.seq, found);
    log_.audit(order);
    answer({ticket, ec::none, facts_of(room_.id, x.seq, found)});
  });
}

} // namespace parley::core
