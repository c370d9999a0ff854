#include "actors/core/jobs/purge_search.hpp"

#include "actors/core/jobs/orders.hpp"
#include "actors/core/timeline/involvement.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/jobs.hpp"
#include "schema/limits/requests.hpp"
#include "schema/record.hpp"
#include "schema/tenants.hpp"
#include "schema/webhook.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// One read returns at most so many pages.
constexpr size_t sources_at_once = 64;
constexpr size_t source_page_bytes = limits::page_bytes / 4;

/// Shards are not read at one moment. A recall frees a file by an order in another shard, which
/// the first pass may have read already.
constexpr unsigned passes_over_orders = 2;

conversation_id conversation_of(const key& x) {
  return keys::conversation_at_end(x.bytes().substr(0, owner_bytes));
}

/// A user who is deleted with the tenant leaves such an order. Release 0.5.0 names no tenant in it.
bool is_of_deleted_tenant(const record::outbox& x, user_id keeper) {
  return x.wipe.forget && x.wipe.until != wire::for_ever
         && (x.wipe.tenant == 0 || x.wipe.tenant == tenant_tag_of(keeper));
}

} // namespace

/// Dead letters follow events, so that an event that becomes one meanwhile is found.
purge_search::purge_search() {
  auto add = [this](key_range (*range_of)(shard_id), void (purge_search::*search)(const row&)) {
    for (uint8_t i = 0; i < shard_count; ++i)
      sources_.push_back({range_of({i}), search});
  };
  for (unsigned i = 0; i < passes_over_orders; ++i)
    add(keys::outbox, &purge_search::search_order);
  add(keys::cases, &purge_search::search_case);
  add(keys::evidence, &purge_search::search_evidence);
  add(keys::person_events, &purge_search::search_event);
  add(keys::dead_letters, &purge_search::search_event);
  unfinished_ = std::min(sources_.size(), sources_at_once);
}

void purge_search::look_for(const erasure_job& x) {
  found_.try_emplace(x.subject, subject{x.reply});
  if (x.reply == record::job_order::verb::conversation_purged)
    event_sources_.emplace(source_of_reports(same_bits<conversation_id>(x.subject)), x.subject);
}

std::vector<query> purge_search::queries() const {
  std::vector<query> result;
  for (auto& x : std::span{sources_}.first(unfinished_))
    result.push_back({x.rest, limits::page_rows, source_page_bytes});
  return result;
}

/// The next sources begin only when all of this read have ended.
void purge_search::take(const std::vector<std::vector<row>>& results) {
  for (size_t i = 0; i < results.size(); ++i)
    for (auto& x : results[i]) {
      (this->*sources_[i].search)(x);
      sources_[i].rest.from = key{x.key}.byte(0);
    }
  for (auto i = std::ssize(results); i-- > 0;)
    if (results[static_cast<size_t>(i)].empty()) {
      sources_.erase(sources_.begin() + i);
      --unfinished_;
    }
  if (unfinished_ == 0)
    unfinished_ = std::min(sources_.size(), sources_at_once);
}

void purge_search::search_order(const row& x) {
  using enum record::job_order::verb;
  auto order = record::decode<record::outbox>(x.value.bytes());
  if (!order || !is_erasure(*order))
    return;
  for (auto& [id, each] : found_)
    if (order->conversation == same_bits<conversation_id>(id)
        || (each.reply == account_purged && may_be_about(*order, id))
        || (each.reply == tenant_purged && is_of_deleted_tenant(*order, id)))
      each.what.busy = order->conversation;
}

void purge_search::search_case(const row& x) {
  constexpr auto place = record::erasure::in_evidence;
  note(same_bits<user_id>(conversation_of(x.key)), place, x.key);
  if (auto found = record::decode<record::report_case>(x.value.bytes())) {
    note(found->user, place, x.key);
    note(found->titled_by, place, x.key);
    for (auto& report : found->reports)
      note(report.by, place, x.key);
  }
}

void purge_search::search_evidence(const row& x) {
  constexpr auto place = record::erasure::in_evidence;
  auto its_case = keys::report_case(conversation_of(x.key), keys::seq_at_end(x.key.bytes()));
  auto evidence = record::decode<record::evidence>(x.value.bytes()).value_or(record::evidence{});
  for (auto& bytes : evidence.records) {
    auto stored = wire::decode_server(bytes);
    if (auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr) {
      note(message->sender_name, place, its_case);
      for (auto name : names_to_erase(*message))
        note(name, place, its_case);
    }
  }
}

void purge_search::search_event(const row& x) {
  constexpr auto place = record::erasure::in_events;
  if (auto at = event_sources_.find(same_bits<user_id>(conversation_of(x.key)));
      at != event_sources_.end())
    note(at->second, place, x.key);
  if (auto event = decode_stored_event(x.value.bytes()))
    for (auto& each : event->what)
      if (auto name = std::get_if<std::string>(&each.value); name != nullptr && each.name == "user")
        note(*name, place, x.key);
}

void purge_search::note(std::string_view name, uint8_t place, const key& holder) {
  if (auto normal = normalize_name(name))
    note(user_of(*normal), place, holder);
}

void purge_search::note(user_id id, uint8_t place, const key& holder) {
  auto at = found_.find(id);
  if (at == found_.end())
    return;
  auto& x = at->second.what;
  x.retained |= place;
  if (x.holders.size() < limits::erasure_holders
      && std::ranges::count(x.holders, holder.bytes()) == 0)
    x.holders.emplace_back(holder.bytes());
}

} // namespace parley::core
