#include "actors/core/room/moderation/evidence.hpp"

#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"
#include "schema/limits/safety.hpp"
#include "schema/sealed/body.hpp"

#include <algorithm>
#include <map>

namespace parley::core {

namespace {

/// Takes the records at `wanted`, the most important first, while there is place.
record::evidence choose(const std::vector<seq_t>& wanted, const rows& found) {
  std::map<seq_t, frame> chosen;
  record::evidence result;
  size_t bytes = 0;
  for (size_t i = 0; i < wanted.size(); ++i)
    for (auto& row : found.results[i]) {
      auto fits = bytes + row.value.size_bytes() <= limits::evidence_bytes;
      if (fits && chosen.emplace(wanted[i], row.value).second)
        bytes += row.value.size_bytes();
      result.cut |= !chosen.contains(wanted[i]);
    }
  for (auto& [seq, record] : chosen)
    result.records.push_back(std::move(record));
  return result;
}

/// Returns the bodies of the sealed records by their seqs. They point into `of`.
std::map<seq_t, std::string_view> sealed_bodies(const record::evidence& of) {
  std::map<seq_t, std::string_view> result;
  for (auto& bytes : of.records) {
    auto stored = wire::decode_server(bytes);
    auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    auto content = message != nullptr ? content_of(*message) : nullptr;
    if (auto sealed = content != nullptr ? content->as_sealed() : nullptr)
      result.emplace(message->seq, sealed->body);
  }
  return result;
}

bool is_revision(const frame& record) {
  auto stored = wire::decode_server(record);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  return message != nullptr && std::holds_alternative<wire::revision>(message->body);
}

/// Returns the last messages that the reporter sees in each window, the nearest of all first.
std::vector<seq_t> context_in(const room_state& room, const origin& who, const rows& windows) {
  std::multimap<size_t, seq_t> by_distance;
  for (auto& window : windows.results) {
    size_t count = 0;
    for (auto x = window.rbegin(); x != window.rend() && count < limits::evidence_context; ++x)
      if (auto seq = keys::seq_at_end(x->key.bytes());
          room.sees(who, seq) && !is_revision(x->value))
        by_distance.emplace(count++, seq);
  }
  std::vector<seq_t> result;
  result.reserve(by_distance.size());
  for (auto& [distance, seq] : by_distance)
    result.push_back(seq);
  return result;
}

/// Copies these messages with their edits. The first `reported` ones and their edits come first.
void copy_with_edits(const room_state& room, const row_reader& read, const origin& who,
                     const std::vector<seq_t>& messages, size_t reported,
                     const std::function<void(record::evidence)>& then) {
  if (messages.empty())
    return then({});
  std::vector<query> changes;
  changes.reserve(messages.size());
  for (auto seq : messages)
    changes.push_back({keys::revised(room.id, seq, seq)});
  read(std::move(changes), [&room, read, who, messages, reported, then](const rows& changed) {
    std::vector<seq_t> wanted;
    for (auto [from, to] : {std::pair{size_t{0}, reported}, std::pair{reported, messages.size()}}) {
      for (auto i = from; i < to; ++i)
        wanted.push_back(messages[i]);
      for (auto i = from; i < to; ++i)
        for (auto& row : changed.results[i])
          if (auto now = room.revised_for(who, row))
            wanted.insert(wanted.end(), now->edits.rbegin(), now->edits.rend());
    }
    std::vector<query> records;
    records.reserve(wanted.size());
    for (auto seq : wanted)
      records.push_back({keys::messages(room.id, seq, seq)});
    read(std::move(records), [wanted, then](const rows& found) { then(choose(wanted, found)); });
  });
}

} // namespace

void gather_evidence(const room_state& room, const row_reader& read, const origin& reporter,
                     const std::vector<seq_t>& seqs,
                     const std::function<void(record::evidence)>& then) {
  if (room.members.find(reporter.user) == nullptr && !room.is_watcher(reporter))
    return then({});
  auto ends = seqs;
  if (seqs.empty())
    ends.push_back(visible_end(room.view_of(reporter), room.committed_head) + 1);
  std::vector<query> windows;
  windows.reserve(ends.size());
  for (auto seq : ends)
    windows.push_back(
      {keys::messages(room.id, seq - std::min<seq_t>(seq, limits::evidence_window), seq - 1)});
  read(std::move(windows), [&room, read, who = reporter, seqs, then](const rows& found) {
    auto messages = seqs;
    for (auto seq : context_in(room, who, found))
      if (std::ranges::find(messages, seq) == messages.end())
        messages.push_back(seq);
    copy_with_edits(room, read, who, messages, seqs.size(), then);
  });
}

std::optional<wire::message> record_at(const record::evidence& of, seq_t seq) {
  for (auto& bytes : of.records) {
    auto stored = wire::decode_server(bytes);
    auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    if (message != nullptr && message->seq == seq
        && !std::holds_alternative<wire::tombstone>(message->body))
      return std::move(*message);
  }
  return std::nullopt;
}

bool has_edits(const record::evidence& x) {
  return std::ranges::any_of(x.records, is_revision);
}

bool add_edits(record::evidence& to, const record::evidence& later) {
  std::map<seq_t, frame> all;
  size_t bytes = 0;
  for (auto& record : to.records) {
    all.emplace(std::get<wire::message>(wire::decode_server(record)->body).seq, record);
    bytes += record.size_bytes();
  }
  for (auto record = later.records.rbegin(); record != later.records.rend(); ++record) {
    auto stored = wire::decode_server(*record);
    auto& message = std::get<wire::message>(stored->body);
    auto edit = std::get_if<wire::revision>(&message.body);
    if (edit != nullptr && all.contains(edit->target)
        && bytes + record->size_bytes() <= limits::evidence_bytes
        && all.emplace(message.seq, *record).second)
      bytes += record->size_bytes();
  }
  if (all.size() == to.records.size())
    return false;
  to.records.clear();
  for (auto& [seq, record] : all)
    to.records.push_back(std::move(record));
  return true;
}

seq_t first_wrong_secret(const record::evidence& of, const std::vector<wire::message_secret>& xs) {
  auto bodies = sealed_bodies(of);
  for (auto& x : xs)
    if (auto at = bodies.find(x.seq);
        at != bodies.end() && !sealing::is_secret_of(x.secret, at->second))
      return x.seq;
  return 0;
}

bool add_secrets(record::report_case& to, const record::evidence& of,
                 const std::vector<wire::message_secret>& xs) {
  auto unopened = sealed_bodies(of);
  for (auto& known : to.secrets)
    unopened.erase(known.seq);
  auto before = to.secrets.size();
  for (auto& x : xs)
    if (auto at = unopened.find(x.seq);
        at != unopened.end() && sealing::is_secret_of(x.secret, at->second)) {
      to.secrets.push_back({x.seq, std::string{x.secret}});
      unopened.erase(at);
    }
  return to.secrets.size() != before;
}

} // namespace parley::core
