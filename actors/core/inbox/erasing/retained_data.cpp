#include "actors/core/inbox/erasing/retained_data.hpp"

#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "schema/record.hpp"
#include "schema/webhook.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// One read returns at most so many pages.
constexpr size_t retained_sources_at_once = 16;

} // namespace

/// Dead letters follow events, so that an event that becomes one meanwhile is found.
retained_data::retained_data() {
  for (uint8_t i = 0; i < shard_count; ++i) {
    sources_.push_back({keys::person_events(shard_id{i}), &retained_data::search_event});
    sources_.push_back({keys::cases(shard_id{i}), &retained_data::search_case});
    sources_.push_back({keys::evidence(shard_id{i}), &retained_data::search_evidence});
  }
  for (uint8_t i = 0; i < shard_count; ++i)
    sources_.push_back({keys::dead_letters({i}), &retained_data::search_event});
}

void retained_data::look_for(user_id user) {
  found_.try_emplace(user);
}

uint8_t retained_data::of(user_id user) const {
  return found_.at(user);
}

std::vector<query> retained_data::queries() const {
  std::vector<query> result;
  for (auto& x : std::span{sources_}.first(std::min(sources_.size(), retained_sources_at_once)))
    result.push_back({x.rest, limits::page_rows, limits::page_bytes});
  return result;
}

/// The next sources begin only when all of this read have ended.
void retained_data::take(const std::vector<std::vector<row>>& results) {
  for (size_t i = 0; i < results.size(); ++i)
    for (auto& x : results[i]) {
      (this->*sources_[i].search)(x);
      sources_[i].rest.from = key{x.key}.byte(0);
    }
  if (std::ranges::all_of(results, &std::vector<row>::empty))
    sources_.erase(sources_.begin(), sources_.begin() + std::ssize(results));
}

void retained_data::search_case(const row& x) {
  if (auto found = record::decode<record::report_case>(x.value.bytes())) {
    note(found->user, record::erasure::in_evidence);
    for (auto& report : found->reports)
      note(report.by, record::erasure::in_evidence);
  }
}

void retained_data::search_evidence(const row& x) {
  constexpr auto place = record::erasure::in_evidence;
  auto evidence = record::decode<record::evidence>(x.value.bytes()).value_or(record::evidence{});
  for (auto& bytes : evidence.records) {
    auto stored = wire::decode_server(bytes);
    auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    if (message == nullptr)
      continue;
    note(message->sender_name, place);
    if (auto event = std::get_if<wire::event>(&message->body))
      for (auto name : event->members)
        note(name, place);
    if (auto content = wire::content_of(*message); content != nullptr && content->extra)
      for (auto& name : wire::mentioned_in(*content->extra))
        note(name, place);
  }
}

void retained_data::search_event(const row& x) {
  if (auto event = decode_stored_event(x.value.bytes()))
    for (auto& each : event->what)
      if (auto name = std::get_if<std::string>(&each.value); name != nullptr && each.name == "user")
        note(*name, record::erasure::in_events);
}

void retained_data::note(std::string_view name, uint8_t place) {
  if (auto normal = normalize_name(name))
    if (auto at = found_.find(user_of(*normal)); at != found_.end())
      at->second |= place;
}

} // namespace parley::core
