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

} // namespace

void gather_evidence(const room_state& room, const row_reader& read, user_id reporter,
                     const std::vector<seq_t>& seqs,
                     const std::function<void(record::evidence)>& then) {
  auto member = room.members.find(reporter);
  if (member == nullptr)
    return then({});
  auto ends = seqs;
  if (seqs.empty())
    ends.push_back(visible_end(*member, room.committed_head) + 1);
  std::vector<query> changes;
  changes.reserve(ends.size());
  for (auto seq : ends)
    changes.push_back({keys::revised(room.id, seq, seq)});
  read(std::move(changes), [&room, read, reporter, seqs, ends, then](const rows& changed) {
    const origin who{.user = reporter};
    auto wanted = seqs;
    for (auto& found : changed.results)
      for (auto& row : found)
        if (auto now = room.revised_for(who, row))
          wanted.insert(wanted.end(), now->edits.rbegin(), now->edits.rend());
    for (seq_t back = 1; back <= limits::evidence_context; ++back)
      for (auto seq : ends)
        if (seq > back && room.sees(who, seq - back))
          wanted.push_back(seq - back);
    if (wanted.empty())
      return then({});
    std::vector<query> records;
    records.reserve(wanted.size());
    for (auto seq : wanted)
      records.push_back({keys::messages(room.id, seq, seq)});
    read(std::move(records), [wanted, then](const rows& found) { then(choose(wanted, found)); });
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
