#include "actors/core/room/moderation/case_book.hpp"

#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/timeline/shown_cases.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"
#include "schema/rows/derived_keys.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

case_book::case_book(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads) {
  // nop
}

void case_book::find(seq_t seq, const std::function<void(record::report_case)>& then,
                     bool holds_up) {
  auto take = [this, seq, then](const rows& found) {
    record::report_case result;
    for (auto& row : found.results[0])
      result = record::decode<record::report_case>(row.value.bytes()).value_or(result);
    if (auto newer = changed_.find(seq); newer != changed_.end())
      result = newer->second;
    then(std::move(result));
  };
  std::vector<query> row{{keys::with_prefix(keys::report_case(room_.id, seq))}};
  holds_up ? reads_.load(std::move(row), take) : reads_.look_up(std::move(row), take);
}

void case_book::open(seq_t seq, record::report_case x, const record::evidence& evidence) {
  for (auto& bytes : evidence.records) {
    auto stored = wire::decode_server(bytes);
    auto& message = std::get<wire::message>(stored->body);
    for (auto& file : files_in(message))
      x.files.push_back({message.sender, message.seq, file});
  }
  put_evidence(seq, evidence);
  x.tenant = room_.tenant;
  if (room_.conversation && !x.title.empty())
    x.titled_by = room_.conversation->titled_by;
  if (!x.tenant.empty())
    log_.rows().put(keys::case_entry(tenant_owner(x.tenant), room_.id, seq),
                    record::encode(record::counter{1}));
  name_files(seq, x, {.named = true});
  change(seq, x);
}

void case_book::put_evidence(seq_t seq, const record::evidence& x) {
  log_.rows().put(keys::evidence(room_.id, seq), record::encode(x));
}

void case_book::change(seq_t seq, record::report_case& x) {
  ++x.version;
  log_.rows().put(keys::report_case(room_.id, seq), record::encode(x));
  log_.expect(x.until);
  remember(seq, x);
}

void case_book::erase(seq_t seq, const record::report_case& x, bool with_tenant) {
  log_.rows().erase(keys::report_case(room_.id, seq));
  log_.rows().erase(keys::evidence(room_.id, seq));
  log_.mark_for_purge();
  if (!x.tenant.empty())
    log_.rows().erase(keys::case_entry(tenant_owner(x.tenant), room_.id, seq));
  name_files(seq, x, {.forget = with_tenant});
  remember(seq, {});
}

void case_book::flag(const stored_message& x, std::string words) {
  constexpr std::chrono::microseconds open_for = limits::open_case_for;
  auto stored = wire::decode_server(x.bytes);
  auto& message = std::get<wire::message>(stored->body);
  auto event = std::get_if<wire::event>(&message.body);
  record::report_case made{
    .user = std::string{message.sender_name},
    .title = room_.conversation->title,
    .opened = room_.now.wall,
    .until = room_.now.trusted() + open_for.count(),
    .count = 1,
    .reports{{{}, room_.now.wall, wire::report_reason::other, std::move(words)}}};
  if (event != nullptr && event->kind != wire::event_kind::announced)
    made.about = record::case_subject::room;
  else
    made.seqs = {x.seq};
  tell_webhooks(event_type::report_created, x.seq, made);
  open(x.seq, std::move(made), {{x.bytes}});
}

/// The event has no names and no words, so that erasing need not find it.
void case_book::tell_webhooks(event_type type, seq_t seq, const record::report_case& x) {
  if (room_.rules.format >= record::format_with_policy)
    log_.tell_webhooks(type, event_facts_of(room_.id, seq, x, room_.tenant));
}

void case_book::remember(seq_t seq, const record::report_case& x) {
  changed_[seq] = {x, log_.last(), room_.now.steady};
  forget_oldest(changed_, limits::revised_in_memory, log_.durable());
}

void case_book::name_files(seq_t seq, const record::report_case& x, naming how) {
  std::map<user_id, std::vector<record::named_file>> by_keeper;
  for (auto& file : x.files)
    by_keeper[file.keeper].push_back(
      {naming_place(seq, file.seq), file.what, how.named, how.forget});
  for (auto& [keeper, files] : by_keeper)
    put_namings(room_, log_, keeper, log_.next_version(), std::move(files));
}

} // namespace parley::core
