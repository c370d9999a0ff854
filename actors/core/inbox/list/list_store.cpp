#include "actors/core/inbox/list/list_store.hpp"

#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "actors/core/inbox/push/pushes.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// A mobile client's round trip. Its missed messages wait so long at most.
constexpr std::chrono::milliseconds list_expected_within{250};

std::vector<query> note_queries(user_id user, shard_mask shards) {
  std::vector<query> result;
  for (uint8_t i = 0; i < shard_count; ++i)
    if ((shards & mask_of({i})) != 0)
      result.push_back({keys::change_notes(user, {i}), limits::conversations_at_once});
  return result;
}

} // namespace

std::vector<conversation_id> conversations_in(const std::vector<row>& found) {
  std::vector<conversation_id> result;
  result.reserve(found.size());
  for (auto& x : found)
    result.push_back(keys::conversation_at_end(x.key.bytes()));
  return result;
}

// -- when the inbox starts --------------------------------------------------------------------

uint32_t list_store::incarnation() const {
  return static_cast<uint32_t>(digest_of("list", state_.signing->incarnation)) | 1;
}

query list_store::first_query() const {
  return {keys::mailboxes(state_.id), limits::resting_list};
}

void list_store::load(const std::vector<row>& first, const continuation& then) {
  if (auto index = state_.is_open() ? &state_.account->list_index : nullptr;
      index != nullptr && index->incarnation != 0 && index->incarnation == incarnation()) {
    state_.list.indexed = true;
    index->places.resize(list_places::kinds);
    for (uint16_t i = 0; i < list_places::kinds; ++i)
      state_.places[record::list_place{i}] = index->places[i];
    return load_marked(keys::list_view(state_.id, list_layout::active), then);
  }
  take_mailboxes(first);
  if (first.size() < limits::resting_list)
    return then();
  io_.read_pages(
    behind(first, keys::mailboxes(state_.id)), [this](auto& page) { take_mailboxes(page); }, then);
}

void list_store::take_mailboxes(const std::vector<row>& found) {
  for (auto& row : found)
    if (auto box = record::decode<record::mailbox>(row.value.bytes())) {
      if (auto rest = state_.indexed_rest(*box))
        --state_.places[rest->place];
      state_.places.count(*box);
      auto& x = state_.list.try_emplace(keys::conversation_at_end(row.key.bytes())).first->second;
      x.box = *std::move(box);
      x.marked = state_.list.indexed;
    }
}

void list_store::load_marked(const key_range& range, const continuation& then) {
  read({{range, limits::conversations_at_once}}, [this, range, then](const rows& marks) {
    std::vector<query> queries;
    for (auto id : conversations_in(marks.results[0]))
      queries.push_back(query::of_row(keys::mailbox(state_.id, id)));
    read(std::move(queries),
         [this, rest = inbox_io::rest_of(range, marks.results[0]), then](const rows& found) {
           for (auto& one : found.results)
             take_mailboxes(one);
           rest ? load_marked(rest->range, then) : then();
         });
  });
}

// -- reads and writes of the index ------------------------------------------------------------

void list_store::read(std::vector<query> queries, std::function<void(const rows&)> then) {
  if (queries.empty())
    return then({});
  if (writes_ == 0)
    return io_.load_unconfirmed(std::move(queries), std::move(then));
  ++waiting_reads_;
  io_.commit({}, [this, queries = std::move(queries), then = std::move(then)]() mutable {
    --waiting_reads_;
    io_.load_unconfirmed(std::move(queries), std::move(then));
  });
}

void list_store::write(effect change, continuation then) {
  ++writes_;
  io_.commit_in_background(std::move(change), [this, then = std::move(then)] {
    --writes_;
    then();
  });
}

// -- activation -------------------------------------------------------------------------------

void list_store::activate(ids which, continuation then) {
  load_entries(std::move(which), {}, [this, job = begin_job(), then = std::move(then)] {
    end_job(job);
    then();
  });
}

/// Reads each mailbox with the cursors of the devices that are online, and with its notification.
void list_store::load_entries(ids which, const lack_check& check, const continuation& then) {
  ids batch;
  std::vector<query> queries;
  auto devices = state_.devices_online();
  for (; !which.empty() && batch.size() < limits::conversations_at_once; which.pop_back()) {
    auto id = which.back();
    if (state_.list.is_active(id) && !check.marks)
      continue;
    batch.push_back(id);
    queries.push_back(query::of_row(keys::mailbox(state_.id, id)));
    for (auto device : devices)
      queries.push_back(query::of_row(keys::cursor(state_.id, device, id)));
  }
  if (batch.empty() || !state_.list.indexed)
    return then();
  if (pushes_.reads_with_list())
    for (auto id : batch)
      queries.push_back(query::of_row(keys::alerted(state_.id, id)));
  auto take = [this, batch, devices, rest = std::move(which), check,
               then](const rows& found) mutable {
    auto each = 1 + devices.size();
    for (auto& alert : std::span{found.results}.subspan(batch.size() * each))
      pushes_.take_rows(alert);
    if (devices != state_.devices_online()) {
      rest.insert(rest.end(), batch.begin(), batch.end());
      batch.clear();
    }
    for (size_t i = 0; i < batch.size(); ++i) {
      if (!state_.list.is_active(batch[i]))
        take_entry(batch[i], std::span{found.results}.subspan(i * each, each), check);
      if (check.marks)
        state_.put_active(*check.marks, batch[i], false);
    }
    load_entries(std::move(rest), check, then);
  };
  read(std::move(queries), std::move(take));
}

void list_store::take_entry(conversation_id id, std::span<const std::vector<row>> found,
                            const lack_check& check) {
  auto box =
    found[0].empty() ? std::nullopt : record::decode<record::mailbox>(found[0][0].value.bytes());
  if (!box) {
    state_.list.looked_up[id] = false;
    return;
  }
  auto entry = list_layout::entry_of(*std::move(box));
  for (size_t i = 0; i < state_.devices.size(); ++i)
    for (auto& row : found[i + 1])
      if (auto cursor = record::decode<record::cursor>(row.value.bytes()))
        state_.devices[i].conversations[id] = progress_at(*cursor, entry);
  if (auto to = state_.device_of(check.session);
      check.marks && (to == nullptr || is_settled_for(entry, progress_of(*to, id, entry)))) {
    for (auto& x : state_.devices)
      x.conversations.erase(id);
    return;
  }
  auto& active = state_.list.try_emplace(id).first->second = std::move(entry);
  for (auto& x : state_.devices)
    if (x.cursors_loaded)
      apply_resume(x, id, active);
  if (!state_.devices.empty())
    heads_.ask({id});
}

void list_store::look_up(const ids& which, continuation then) {
  std::vector<query> queries;
  queries.reserve(which.size());
  for (auto id : which)
    queries.push_back(query::of_row(keys::mailbox(state_.id, id)));
  read(std::move(queries), [this, which, then = std::move(then)](const rows& found) {
    for (size_t i = 0; i < which.size(); ++i)
      if (!state_.list.is_active(which[i]))
        state_.list.looked_up[which[i]] = !found.results[i].empty();
    then();
  });
}

void list_store::activate_view(const key_range& range, const continuation& then) {
  load_view(range, {}, then);
}

void list_store::load_view(const key_range& range, const lack_check& check,
                           const continuation& then) {
  read({{range, limits::conversations_at_once}}, [this, range, check, then](const rows& found) {
    load_entries(conversations_in(found.results[0]), check,
                 [this, rest = inbox_io::rest_of(range, found.results[0]), check, then] {
                   rest ? load_view(rest->range, check, then) : then();
                 });
  });
}

/// The groups with unread conversations are adjacent.
void list_store::activate_unread(uint64_t tenant, continuation then) {
  if (!state_.list.indexed)
    return then();
  auto view = [this, scope = list_layout::scope_of(tenant, {})](uint8_t group) {
    return keys::list_view(state_.id, list_layout::view_of(scope, group, true));
  };
  key_range all{view(list_layout::unread).from, view(list_layout::groups - 1).to};
  read_notes();
  when_loaded([this, all, then = std::move(then)] { activate_view(all, then); });
}

void list_store::activate_all(continuation then) {
  activate_view(keys::list_view(state_.id, list_layout::rested), [this, then = std::move(then)] {
    state_.list.indexed = false;
    then();
  });
}

/// The device's position moves only together with the marks, by which a later life finds them.
void list_store::read_backlog(online_device& x) {
  auto known = state_.known_device(x.id);
  auto last = state_.list.indexed ? state_.account->list_index.last_rest : 0;
  x.backlog_read = known == nullptr || !x.seeded || known->checked_upto >= last;
  if (x.backlog_read)
    return;
  lack_check check{x.who->session, std::make_shared<effect>()};
  auto finish = [this, check, last, job = begin_job()] {
    auto online = state_.device_of(check.session);
    auto stored = online != nullptr ? state_.known_device(online->id) : nullptr;
    if (stored != nullptr && !state_.writes_fail) {
      if (!check.marks->empty())
        io_.commit(std::move(*check.marks), [] {});
      stored->checked_upto = last;
      online->backlog_read = true;
    }
    end_job(job);
  };
  load_view(keys::list_view(state_.id, list_layout::rested, known->checked_upto + 1), check,
            finish);
}

// -- change notes -----------------------------------------------------------------------------

void list_store::read_notes(shard_mask shards) {
  if (notes_job_ != 0)
    shards = UINT64_MAX;
  else if (!state_.list.indexed)
    return;
  notes_due_at_ = never;
  auto job = notes_job_ != 0 ? std::exchange(notes_job_, 0) : begin_job();
  shards &= state_.list.indexed ? state_.account->list_index.shards & ~state_.list.absent.all() : 0;
  if (shards != 0 && state_.in_cluster) // This spares the answer a round trip of its own.
    shards |= mask_of(shard_of(state_.id));
  load_notes(note_queries(state_.id, shards), shards, job);
}

void list_store::read_notes_with_list() {
  if (!state_.list.indexed || notes_job_ != 0)
    return;
  notes_job_ = begin_job();
  notes_due_at_ = state_.now.steady + list_expected_within;
}

void list_store::tick() {
  if (state_.now.steady >= notes_due_at_)
    read_notes();
}

void list_store::load_notes(std::vector<query> queries, shard_mask shards, uint64_t job) {
  if (queries.empty())
    return end_job(job);
  auto take = [this, shards, job](const rows& found) {
    if (found.code != ec::none) {
      state_.list.absent.add(shards);
      return end_job(job);
    }
    ids changed;
    std::vector<query> more;
    for (auto& notes : found.results) {
      if (notes.empty())
        continue;
      std::ranges::copy(conversations_in(notes), std::back_inserter(changed));
      if (auto rest =
            inbox_io::rest_of(keys::change_notes(state_.id, shard_of(changed.back())), notes))
        more.push_back(*rest);
    }
    for (auto id : changed) // The note may have ended a rest whose grant is on its way.
      if (auto at = state_.list.find(id); at != state_.list.end())
        at->second.rest_ticket = 0;
    load_entries(std::move(changed), {},
                 [this, more, shards, job] { load_notes(more, shards, job); });
  };
  io_.load_partial(std::move(queries), true, take);
}

uint64_t list_store::begin_job() {
  state_.list.loading = true;
  return *jobs_.insert(++last_job_).first;
}

void list_store::end_job(uint64_t job) {
  jobs_.erase(job);
  state_.list.loading = !jobs_.empty();
  if (jobs_.empty())
    loaded_();
  for (auto& x : std::exchange(waiters_, {}))
    if (jobs_.empty() || *jobs_.begin() > x.first)
      x.second();
    else
      waiters_.push_back(std::move(x));
}

void list_store::when_loaded(continuation then) {
  if (jobs_.empty())
    then();
  else
    waiters_.emplace_back(last_job_, std::move(then));
}

} // namespace parley::core
