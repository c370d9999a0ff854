#include "actors/core/inbox/list/index_writer.hpp"

#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/list/list_changes.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

std::vector<uint64_t> scopes_changed_by(const inbox_state& state, const list_entry& x) {
  auto result = list_layout::rest_of(x, 0).scopes;
  if (auto before = state.indexed_rest(x.box))
    result.insert(result.end(), before->scopes.begin(), before->scopes.end());
  return result;
}

} // namespace

namespace {

void erase_list_index(const inbox_state& state, inbox_io& io, std::function<void()> then) {
  io.erase_range(keys::list_views(state.id), [&state, &io, then = std::move(then)] {
    io.erase_range(keys::list_totals(state.id), then);
  });
}

} // namespace

/// The account comes last, so the index counts only when all conversations are marked.
void index_writer::create() {
  if (std::exchange(is_creating_, true))
    return;
  erase_list_index(state_, io_, [this] {
    is_creating_ = false;
    if (!state_.is_open())
      return;
    auto& index = state_.account->list_index;
    for (auto& [id, x] : state_.list)
      index.last_rest = std::max(index.last_rest, x.box.rest ? x.box.rest->number : 0);
    index = {.incarnation = store_.incarnation(),
             .first_rest = index.last_rest + 1,
             .last_rest = index.last_rest,
             .places = std::vector<uint64_t>(list_places::kinds)};
    state_.list.indexed = state_.list.receipts_changed = true;
    effect rows;
    for (auto& [id, x] : state_.list)
      state_.put_active(rows, id);
    rows.put(keys::account(state_.id), record::encode(*state_.account));
    store_.write(std::move(rows));
  });
}

void index_writer::add(conversation_id id, check may) {
  enqueue({id, std::move(may)});
}

void index_writer::remove(conversation_id id, check may, std::function<void()> then) {
  auto at = state_.list.find(id);
  if (at != state_.list.end() && state_.list.indexed) {
    at->second.rest_ticket = 0;
    return enqueue({id, std::move(may), std::move(then)});
  }
  effect rows;
  if (at != state_.list.end() && state_.account && may(at->second, rows))
    put_removal(id, at->second, rows);
  io_.commit(std::move(rows), std::move(then));
}

/// A change joins the batch whose totals are being read if it needs no others, which saves a sync.
void index_writer::enqueue(change x) {
  if (!work_)
    work_ = std::make_unique<work>();
  auto is_read = [this](uint64_t scope) { return work_->totals.contains(scope); };
  if (auto& batch = work_->batch;
      !batch.empty() && batch.size() < limits::conversations_at_once && work_->queue.empty()
      && std::ranges::all_of(scopes_changed_by(state_, state_.list.at(x.id)), is_read))
    batch.push_back(std::move(x));
  else
    work_->queue.push_back(std::move(x));
}

void index_writer::resume() {
  if (!work_->batch.empty() && store_.may_write())
    write_batch();
  if (!work_->batch.empty())
    return;
  if (work_->queue.empty())
    work_.reset();
  else
    read_totals();
}

void index_writer::read_totals() {
  auto& [queue, batch, totals, unwritten] = *work_;
  totals = {{0, {}}};
  for (; !queue.empty() && batch.size() < limits::conversations_at_once; queue.pop_front()) {
    auto& x = state_.list.at(batch.emplace_back(std::move(queue.front())).id);
    for (auto scope : scopes_changed_by(state_, x))
      totals.try_emplace(scope);
  }
  std::vector<query> queries;
  queries.reserve(totals.size());
  for (auto& [scope, sums] : totals)
    queries.push_back(query::of_row(keys::list_totals(state_.id, scope)));
  store_.read(std::move(queries), [this](const rows& found) {
    for (auto next = found.results.begin(); auto& [scope, sums] : work_->totals)
      sums = list_layout::totals_in(*next++);
  });
}

/// An append that is too large would be split, so each leaves room for its totals and the account.
void index_writer::write_batch() {
  effect rows;
  auto batch = std::exchange(work_->batch, {});
  for (auto& x : batch) {
    auto at = state_.list.find(x.id);
    if (at == state_.list.end() || !state_.is_open() || !x.may(at->second, rows))
      continue;
    x.removed ? put_removal(x.id, at->second, rows) : put_rest(x.id, at->second, rows);
    if (rows.weight() > limits::append_bytes / 8)
      commit(std::exchange(rows, {}));
  }
  if (!rows.empty())
    commit(std::move(rows));
  for (auto& x : batch)
    if (x.removed)
      io_.commit({}, std::move(x.removed));
}

void index_writer::put_rest(conversation_id id, list_entry& x, effect& to) {
  auto& account = *state_.account;
  update_stamp(account.list_log, x);
  std::erase_if(account.list_log.removed, [id](auto& y) { return y.conversation == id; });
  auto rest = list_layout::rest_of(x, state_.now.trusted());
  rest.number = ++account.list_index.last_rest;
  for (auto& device : account.devices) {
    if (auto start = start_of(x.box, device.id, device.seeded_at); start != 0)
      rest.starts.push_back({device.id, start});
    auto has_all = x.held_by == device.id && x.held_upto == x.head;
    if (state_.is_online(device.id) || (has_all && device.checked_upto + 1 == rest.number))
      device.checked_upto = rest.number;
  }
  replace(id, state_.indexed_rest(x.box), &rest, to);
  x.box.rest = std::make_shared<const record::rest>(std::move(rest));
  to.put(keys::mailbox(state_.id, id), record::encode(x.box));
  drop(id);
}

void index_writer::put_removal(conversation_id id, list_entry& x, effect& to) {
  if (state_.list.indexed)
    replace(id, state_.indexed_rest(x.box), nullptr, to);
  to.erase(keys::mailbox(state_.id, id));
  for (auto& device : state_.account->devices)
    to.erase(keys::cursor(state_.id, device.id, id));
  state_.places.discount(x.box);
  note_removal(state_, id, to);
  for (auto& online : state_.devices)
    if (!online.may_have_got(id))
      online.removed.push_back(id);
  drop(id);
}

void index_writer::replace(conversation_id id, const record::rest* before, const record::rest* now,
                           effect& to) {
  auto apply = [this, id](const record::rest* x, auto change_totals, int step) {
    if (x == nullptr)
      return std::vector<key>{};
    state_.account->list_index.places[static_cast<size_t>(x->place) % list_places::kinds] += step;
    for (auto scope : x->scopes) {
      change_totals(work_->totals.at(scope), *x);
      work_->unwritten.insert(scope);
    }
    return list_layout::keys_of(state_.id, id, *x);
  };
  auto old_keys = apply(before, list_layout::subtract, -1);
  auto new_keys = apply(now, list_layout::add, 1);
  for (auto& at : old_keys)
    if (std::ranges::count(new_keys, at) == 0)
      to.erase(at);
  for (auto& at : new_keys)
    if (std::ranges::count(old_keys, at) == 0)
      to.put(at, record::encode(record::counter{1}));
  to.erase(keys::list_entry(state_.id, list_layout::active, 0, id));
}

void index_writer::drop(conversation_id id) {
  for (auto& x : state_.devices)
    x.conversations.erase(id);
  state_.list.erase(id);
}

void index_writer::commit(effect what) {
  for (auto scope : std::exchange(work_->unwritten, {})) {
    auto& sums = work_->totals.at(scope);
    auto is_empty = std::ranges::max(sums.conversations) == 0;
    what.put(keys::list_totals(state_.id, scope), is_empty ? frame{} : record::encode(sums));
  }
  what.put(keys::account(state_.id), record::encode(*state_.account));
  store_.write(std::move(what));
}

} // namespace parley::core
