#include "actors/core/room/timeline/named_results.hpp"
#include "schema/limits/messages.hpp"

#include <type_traits>

namespace parley::core {

namespace {

/// The name of a request that has one; 0 for others.
uint64_t name_of_request(const wire::client_body& x) {
  return x.visit([](const auto& y) -> uint64_t {
    if constexpr (requires { y.counter; })
      return y.counter;
    return 0;
  });
}

} // namespace

named_results::named_results(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads) {
  // nop
}

/// Of a conversation that has no row, or is live, nothing is stored.
bool named_results::reads_rows() const noexcept {
  return room_.has_row() && !room_.is_live();
}

void named_results::add_queries(const which& x, std::vector<query>& out) const {
  auto today = day_of(room_.now.trusted());
  for (auto day : {today, static_cast<day_t>(today - 1)})
    out.push_back(query::of_row(keys::named_result(room_.id, x.first, day, x.second)));
}

bool named_results::has_all_of(user_id user) const noexcept {
  return user == complete_for_ && day_of(room_.now.trusted()) == scanned_day_;
}

/// Reads all results of a user, so that a new name needs no read. Most rooms have one such sender.
void named_results::scan(user_id user) {
  auto today = scanned_day_ = day_of(room_.now.trusted());
  complete_for_ = {};
  has_evicted_ = false;
  key_range days{keys::named_result(room_.id, user, static_cast<day_t>(today - 1), 0),
                 keys::named_result(room_.id, user, static_cast<day_t>(today + 1), 0)};
  reads_.look_ahead({{days, limits::named_results_scanned}},
                    [this, user, today](const rows& found) {
                      if (found.results[0].size() == limits::named_results_scanned || has_evicted_
                          || today != scanned_day_)
                        return;
                      for (auto& row : found.results[0])
                        for (auto& result : record::decode_client_ids(row.value.bytes()))
                          if (auto& known = results_[{user, result.counter}]; !known.is)
                            known.is = result;
                      complete_for_ = user;
                    });
}

void named_results::evict() {
  if (results_.size() <= limits::named_results_in_memory)
    return;
  complete_for_ = {};
  has_evicted_ = true;
  forget_oldest(results_, limits::named_results_in_memory, log_.durable());
}

void named_results::look_up(const requests& x) {
  if (!reads_rows() || has_all_of(x.from->user))
    return;
  if (!results_.empty() && day_of(room_.now.trusted()) != scanned_day_)
    scan(x.from->user);
  std::vector<which> asked;
  std::vector<query> queries;
  for (auto& item : x.items)
    if (which one{x.from->user, name_of_request(item.body)};
        one.second != 0 && !results_.contains(one)) {
      asked.push_back(one);
      add_queries(one, queries);
    }
  if (!asked.empty())
    reads_.look_ahead(std::move(queries),
                      [this, asked = std::move(asked)](const rows& found) { learn(asked, found); });
}

bool named_results::know(user_id user, uint64_t name) {
  which one{user, name};
  if (auto at = results_.find(one); at != results_.end()) {
    at->second.last_used = room_.now.steady;
    return true;
  }
  if (!reads_rows() || has_all_of(user))
    return true;
  if (reads_.size() != 0)
    return false; // It is among what comes, perhaps.
  std::vector<query> queries;
  add_queries(one, queries);
  reads_.load(std::move(queries), [this, one](const rows& found) { learn({one}, found); });
  return false;
}

/// What was stored meanwhile is newer than what was read.
void named_results::learn(const std::vector<which>& asked, const rows& found) {
  constexpr size_t days = 2;
  for (size_t i = 0; i < asked.size(); ++i) {
    auto [at, fresh] = results_.try_emplace(asked[i]);
    at->second.last_used = room_.now.steady;
    for (size_t day = 0; fresh && day < days; ++day)
      for (auto& row : found.results[days * i + day])
        for (auto& result : record::decode_client_ids(row.value.bytes()))
          at->second.is = result;
  }
  evict();
}

client_ids::finding named_results::check(user_id user, uint64_t name, uint64_t digest) {
  auto at = results_.find({user, name});
  if (at == results_.end() || !at->second.is)
    return {client_ids::verdict::fresh, {}};
  auto& known = *at->second.is;
  auto same = known.digest == digest || known.digest == 0; // 0: what it said was recalled.
  return {same ? client_ids::verdict::duplicate : client_ids::verdict::conflict, known};
}

void named_results::add(const origin& from, record::client_id result) {
  auto user = from.user;
  auto& pending = log_.building();
  auto row = keys::named_result(room_.id, user, day_of(room_.now.trusted()), result.counter);
  pending.what.put(row, record::encode({&result, 1}));
  if (result.seq != 0 && !result.apart) {
    record::client_id last{0, 0, result.seq, result.ordinal, result.time};
    pending.what.put(keys::client_id(room_.id, user, from.sender(), 0), record::encode({&last, 1}));
  }
  auto& known = results_[{user, result.counter}];
  known.is = result;
  known.last_append = pending.number;
  known.last_used = room_.now.steady;
  evict();
}

void named_results::add_live(user_id user, const record::client_id& result) {
  auto& known = results_[{user, result.counter}];
  known.is = result;
  known.last_used = room_.now.steady;
  evict();
}

seq_t named_results::find(uint64_t name) const {
  for (auto& [one, x] : results_)
    if (one.second == name && x.is)
      return x.is->seq;
  return 0;
}

} // namespace parley::core
