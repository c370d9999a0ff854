#include "actors/core/room/moderation/conversation_end.hpp"

#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/conversation_deletion.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/policy.hpp"
#include "schema/limits/requests.hpp"

#include <map>

namespace parley::core {

namespace {

// The results of each read.
constexpr size_t outbox_result = 0;
constexpr size_t messages_result = 1;
constexpr size_t other_results = 2;

/// Returns the name of the deletion's result, or 0 if none is stored: only a direct chat can get
/// later messages. It differs from that of a send with the same key.
uint64_t result_name(const room_state& room, const origin& from,
                     const wire::delete_conversation& body) {
  constexpr uint64_t of_deletions = 0x9e37'79b9'7f4a'7c15; // DO NOT CHANGE: names are stored.
  return room.is_direct() && from.quiet && body.counter != 0 ? body.counter ^ of_deletions : 0;
}

} // namespace

bool conversation_end::ready(const waiting_request& x, const wire::delete_conversation& body) {
  auto name = result_name(room_, *x.from, body);
  return name == 0 || results_.know(*x.from, name);
}

void conversation_end::decide(const waiting_request& x, const wire::delete_conversation& body) {
  if (room_.is_vacant())
    return room_.conversation && room_.conversation->dissolved
             ? log_.answer(x, wire::change{room_.id})
             : log_.refuse(x, ec::unknown_conversation);
  auto name = result_name(room_, *x.from, body);
  if (name != 0 && results_.has_digest(x.from->user, name, 0))
    return log_.answer(x, wire::change{room_.id});
  log_.flush(); // The deletion's record must be alone in its row, because that row stays.
  if (name != 0)
    results_.remember_done(*x.from, name);
  conversation_deletion::begin(room_, log_, x);
  resume_deletion();
}

const wire::delete_conversation* conversation_end::repeat_in(const waiting_request& x) const {
  return work_->by_backend && x.from->tenant == room_.tenant
           ? std::get_if<wire::delete_conversation>(&x.what.body)
           : nullptr;
}

uint64_t conversation_end::name_to_store(const waiting_request& x) const {
  auto body = repeat_in(x);
  return body != nullptr ? result_name(room_, *x.from, *body) : 0;
}

wire::server_body conversation_end::answer_to(const waiting_request& x) const {
  if (repeat_in(x) != nullptr)
    return wire::change{room_.id, 0, true};
  return wire::make_error(refusal());
}

void conversation_end::answer(const waiting_request& x) {
  if (auto name = name_to_store(x); name != 0) {
    results_.remember_done(*x.from, name);
    log_.rows().frees = true;
  }
  log_.answer(x, answer_to(x));
  log_.flush_if_complete();
}

void conversation_end::resume_deletion() {
  work_ = std::make_unique<work>(
    work{.confirms{room_.id, room_.conversation->deletion, as_confirmer(room_.id)},
         .ranges = conversation_deletion::rows_of(room_),
         .by_backend = true});
}

/// The order of a backend's deletion that is over must not keep the outbox from becoming empty.
void conversation_end::begin(const tenant_news& order) {
  if (order.what.what == record::tenant_order::verb::delete_conversation) {
    if (order.confirms.version != room_.conversation.value_or(record::conversation{}).deletion
        && work_->next != stage::done)
      room_.out->tell_relay(shard_of(room_.id), order.confirms);
    return;
  }
  if (!work_)
    work_ = std::make_unique<work>(work{.confirms{}, .ranges = keys::lesser_rows_of(room_.id)});
  if (!work_->by_backend)
    work_->confirms = order.confirms;
}

void conversation_end::go_on() {
  if (work_->by_backend && work_->next != stage::done)
    kept_.go_on();
  auto waits = work_->look_at != never && room_.now.steady < work_->look_at;
  if (waits || work_->next == stage::done || !log_.is_settled() || reads_.size() != 0)
    return;
  work_->look_at = never;
  auto page = [](key_range x) { return query{x, limits::page_rows, limits::page_bytes}; };
  auto last = work_->by_backend ? room_.head - 1 : UINT64_MAX;
  std::vector<query> queries{{keys::outbox(room_.id), 2}};
  if (work_->next == stage::files || work_->next == stage::rows)
    queries.push_back(page(keys::messages(room_.id, work_->from, last)));
  if (work_->next == stage::files)
    queries.push_back(page(keys::cases(room_.id)));
  if (work_->next == stage::rows)
    std::ranges::transform(work_->ranges, std::back_inserter(queries), page);
  reads_.look_up(std::move(queries), [this](const rows& found) { step(found); });
}

void conversation_end::step(const rows& found) {
  auto is_own_order = [this](const row& x) {
    return work_->by_backend && x.key == keys::outbox(room_.id, work_->confirms.version);
  };
  auto tells_lists = work_->next == stage::leave || work_->next == stage::forget;
  if (!std::ranges::all_of(found.results[outbox_result], is_own_order)
      || (tells_lists && work_->by_backend && room_.rules.writes_fail))
    work_->look_at = room_.now.steady + limits::tenant_job_looks_every;
  else if (tells_lists)
    tell_lists();
  else if (work_->next == stage::files)
    let_files_go(found.results[messages_result], found.results[other_results]);
  else if (work_->next == stage::rows)
    erase_rows(found);
  else
    erase_own_row();
  log_.flush();
}

void conversation_end::tell_lists() {
  auto leaves = work_->next == stage::leave;
  work_->next = leaves ? stage::forget : work_->by_backend ? stage::rows : stage::files;
  if (!work_->by_backend)
    tell_outsiders(leaves);
  else if (leaves)
    conversation_deletion::end_memberships(room_, log_);
  else
    conversation_deletion::order_forgetting(room_, log_);
}

/// The lists of the tenant's own users are deleted with those. In a direct chat a service of no
/// tenant may be a member, and is not marked.
void conversation_end::tell_outsiders(bool leaves) {
  room_.members.erase_notes(log_.rows());
  for (auto& [user, member] : room_.members.members()) {
    if (!member.outsider && (!room_.is_direct() || is_derived_name(member.name)))
      continue;
    record::outbox news{room_.id, log_.next_version(), room_.conversation->kind, {}};
    if (leaves) {
      auto& told = news.members.emplace_back(listed_as(room_, user, std::string{deleted_name}));
      told.left = told.left != 0 ? told.left : std::max(room_.head, told.joined);
    } else {
      news.order = {record::tenant_order::verb::forget_conversation, room_.tenant};
      news.ordered = {user};
    }
    log_.put_outbox({std::move(news), {}, 0});
    log_.flush_if_complete();
  }
}

/// No message is erased before all files are let go, because a row may have several.
void conversation_end::let_files_go(const std::vector<row>& messages,
                                    const std::vector<row>& cases) {
  for (auto& row : cases) {
    auto found = record::decode<record::report_case>(row.value.bytes());
    cases_.erase(keys::seq_at_end(row.key.bytes()), found.value_or(record::report_case{}), true);
    log_.flush_if_complete();
  }
  std::map<user_id, std::vector<record::named_file>> by_keeper;
  for (auto& row : messages) {
    work_->from = keys::seq_at_end(row.key.bytes()) + 1;
    auto stored = wire::decode_server(row.value);
    if (auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr)
      for (auto& file : files_in(*message))
        by_keeper[message->sender].push_back({message->seq, file, false, true});
  }
  for (auto& [keeper, files] : by_keeper) {
    put_namings(room_, log_, keeper, log_.next_version(), std::move(files));
    log_.flush_if_complete();
  }
  if (messages.empty() && cases.empty()) {
    work_->next = stage::rows;
    work_->from = 0;
  }
}

void conversation_end::erase_rows(const rows& found) {
  for (auto& page : std::span{found.results}.subspan(messages_result)) {
    for (auto& row : page)
      work_->by_backend ? conversation_deletion::erase(room_, log_, row)
                        : log_.rows().erase(row.key);
    if (!page.empty())
      log_.rows().frees = true;
    log_.flush_if_complete();
  }
  auto& messages = found.results[messages_result];
  if (!messages.empty())
    work_->from = keys::seq_at_end(messages.back().key.bytes()) + 1;
  std::vector<key_range> rest;
  for (size_t i = 0; i < work_->ranges.size(); ++i)
    if (auto& page = found.results[other_results + i]; !page.empty())
      rest.push_back(behind(page, work_->ranges[i]));
  work_->ranges = std::move(rest);
  if (messages.empty() && work_->ranges.empty())
    work_->next = stage::own_row;
}

void conversation_end::erase_own_row() {
  auto& rows = log_.rows();
  if (work_->by_backend) {
    conversation_deletion::finish(room_, log_);
  } else {
    room_.listed.follow(room_.id, record::conversation{}, room_.rules.format, rows);
    room_.ordered.follow(room_.id, {}, rows);
    room_.cataloged.update(same_bits<user_id>(room_.id), {}, room_.rules.format, rows);
    if (room_.timer() != 0)
      rows.erase(keys::timer(room_.id, room_.timer()));
    rows.erase(log_.tenant_entry());
    rows.erase(keys::conversation(room_.id));
  }
  log_.mark_for_purge();
  rows.frees = true;
  log_.building().confirmed.push_back(work_->confirms);
  work_->next = stage::done;
}

} // namespace parley::core
