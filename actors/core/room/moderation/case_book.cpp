#include "actors/core/room/moderation/case_book.hpp"

#include "actors/core/room/timeline/file_names.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"

namespace parley::core {

namespace {

/// What stands for the seq in the naming rows of a case: no message has it, and no other case.
seq_t naming_place(seq_t of_case, seq_t record) {
  return keys::outbox_of_files | (of_case << 24 ^ record);
}

} // namespace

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
  log_.rows().put(keys::evidence(room_.id, seq), record::encode(evidence));
  name_files(seq, x, true);
  change(seq, x);
}

void case_book::change(seq_t seq, record::report_case& x) {
  ++x.version;
  log_.rows().put(keys::report_case(room_.id, seq), record::encode(x));
  log_.expect(x.until);
  remember(seq, x);
}

void case_book::erase(seq_t seq, const record::report_case& x) {
  log_.rows().erase(keys::report_case(room_.id, seq));
  log_.rows().erase(keys::evidence(room_.id, seq));
  name_files(seq, x, false);
  remember(seq, {});
}

void case_book::remember(seq_t seq, const record::report_case& x) {
  changed_[seq] = {x, log_.last(), room_.now.steady};
  forget_oldest(changed_, limits::revised_in_memory, log_.durable());
}

void case_book::name_files(seq_t seq, const record::report_case& x, bool named) {
  std::map<user_id, std::vector<record::named_file>> by_keeper;
  for (auto& file : x.files)
    by_keeper[file.keeper].push_back({naming_place(seq, file.seq), file.what, named});
  for (auto& [keeper, files] : by_keeper)
    put_namings(room_, log_, keeper, log_.next_version(), std::move(files));
}

} // namespace parley::core
