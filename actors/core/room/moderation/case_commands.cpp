#include "actors/core/room/moderation/case_commands.hpp"

#include "actors/core/room/moderation/recall_targets.hpp"
#include "actors/core/room/moderation/wipes.hpp"
#include "actors/core/timeline/case_facts.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"

#include <set>

namespace parley::core {

case_commands::case_commands(room_state& room, room_log& log, lookups& reads, case_book& cases)
    : room_(room), log_(log), reads_(reads), cases_(cases) {
  // nop
}

void case_commands::with_case(uint64_t ticket, seq_t seq,
                              std::function<void(record::report_case&)> then) {
  cases_.find(seq, [this, ticket, then = std::move(then)](record::report_case found) {
    if (found.version == 0 || found.until <= room_.now.trusted())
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

void case_commands::execute(uint64_t ticket, const decide_case& x) {
  auto decide_and_recall = [this, ticket, x](const std::vector<seq_t>& recalled) {
    with_case(ticket, x.seq, [this, ticket, x, recalled](record::report_case& found) {
      auto before = found.version;
      auto code = decide(found, x);
      if (found.version != before && !recalled.empty())
        order_wipe(room_, log_, {.by = std::string{service_name}, .seqs = recalled});
      answer({ticket, code, facts_of(room_.id, x.seq, found)});
    });
  };
  if (x.decision != record::case_decision::erased)
    return decide_and_recall({});
  with_case(ticket, x.seq, [this, decide_and_recall](record::report_case& found) {
    if (found.seqs.empty())
      return decide_and_recall({}); // To be refused.
    reads_.look_up(named_records(room_.id, found.seqs),
                   [decide_and_recall, seqs = found.seqs](const rows& records) {
                     decide_and_recall(targets_of(seqs, records).seqs);
                   });
  });
}

ec case_commands::decide(record::report_case& of, const decide_case& x) {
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
  if (!x.tell.empty())
    tell(of, x);
  return ec::none;
}

/// As messages of the service. The author hears only of a decision against them.
void case_commands::tell(const record::report_case& of, const decide_case& x) {
  std::set<std::string> names;
  for (auto& report : of.reports)
    names.insert(report.by);
  if (x.decision != record::case_decision::dismissed && normalize_name(of.user))
    names.insert(of.user);
  auto service = on_behalf_of(service_name);
  service.quiet = true;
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

void case_commands::execute(uint64_t ticket, const keep_case& x) {
  with_case(ticket, x.seq, [this, ticket, x](record::report_case& found) {
    if (x.until <= room_.now.trusted()) {
      cases_.erase(x.seq, found);
      return answer({ticket, ec::none, {{"deleted", true}}});
    }
    found.until = x.until;
    found.held = true;
    cases_.change(x.seq, found);
    answer({ticket, ec::none, facts_of(room_.id, x.seq, found)});
  });
}

} // namespace parley::core
