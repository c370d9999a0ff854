#include "actors/core/inbox/list/list_answers.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/list/list_page.hpp"
#include "actors/core/inbox/queries/room_query.hpp"
#include "actors/core/inbox/queries/wide_probes.hpp"
#include "schema/codec.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

list_query query_of(const wire::list_conversations& x, uint64_t tenant) {
  list_query result{.tenant = tenant,
                    .order = list_order::id,
                    .limit = rows_of_page(x.limit),
                    .unread = x.unread,
                    .current = x.current,
                    .tags = {x.tags.begin(), x.tags.end()},
                    .title = std::string{x.title},
                    .by_sort_time = x.by_sort_time};
  if (!x.tag.empty())
    result.tags.emplace(result.tags.begin(), x.tag);
  if (x.after)
    result.after = {x.after, x.active, x.pinned};
  if (x.which != wire::conversation_list::all) {
    result.order = list_order::pinned_first;
    result.hidden = x.which == wire::conversation_list::hidden;
  }
  return result;
}

void drop_last_records(wire::conversations_page& page) {
  for (auto& x : page.conversations)
    x.last = {};
}

} // namespace

/// On a single node, the inbox of a connected device is told of each message before its sender is.
/// Otherwise, and for the count of revisions, the rooms are asked.
void list_answers::when_current(const waiting_request& x, std::function<void(start)> then) {
  auto list = std::get_if<wire::list_conversations>(&x.what.body);
  auto is_told = !state_.in_cluster && state_.device_of(x.from->session) != nullptr;
  prepare(!is_told || (list != nullptr && list->wants_cursor()),
          [this, x, began = state_.list.absent.now(), then = std::move(then)](bool ok) {
            ok ? then(began) : io_.refuse(x, ec::retry);
          });
}

void list_answers::when_complete(const waiting_request& x, std::function<void()> then) {
  when_current(x, [this, x, then = std::move(then)](start began) {
    state_.list.absent.since(began) == 0 ? then() : io_.refuse(x, ec::retry);
  });
}

void list_answers::prepare(bool asks_rooms, const std::function<void(bool)>& then) {
  if (asks_rooms)
    store_.read_notes();
  store_.when_loaded([this, asks_rooms, then] {
    auto all = state_.list.ids();
    auto outdated = all;
    if (!asks_rooms)
      std::erase_if(outdated, [this](auto id) { return !state_.list.at(id).outdated; });
    heads_.ask(outdated);
    heads_.when_known(std::move(all), [this, then] { counter_.count(state_.list.ids(), then); });
  });
}

// -- pages ------------------------------------------------------------------------------------

void list_answers::decide(const waiting_request& x, const wire::list_conversations& body) {
  if (!body.changed_since.empty() && !is_list_cursor(body.changed_since))
    return io_.refuse(x, {ec::malformed, "'changed_since' must be the 'cursor' of an answer"});
  when_current(x, [this, asked = x, arrived = io_.last_token()](start began) mutable {
    asked.leader_confirmed = io_.has_confirmed_leader_since(arrived);
    show(asked, began);
  });
}

void list_answers::show(const waiting_request& x, start began) {
  std::get<wire::list_conversations>(x.what.body).wants_cursor() ? show_changes(x, began)
                                                                 : show_list(x, began);
}

void list_answers::show_list(const waiting_request& x, start began) {
  select_rows(
    state_, store_,
    query_of(std::get<wire::list_conversations>(x.what.body), state_.listed_tenant(*x.from)),
    [this, x, began](const list_selection& found) { answer(x, began, found, nullptr); });
}

/// The answer waits for the stamps, as every answer from memory waits for earlier appends.
void list_answers::show_changes(const waiting_request& x, start began) {
  auto& asked = std::get<wire::list_conversations>(x.what.body);
  auto what = query_of(asked, state_.listed_tenant(*x.from));
  effect stamps;
  auto changes = std::make_shared<list_changes>(state_, asked.changed_since, what.tenant, stamps);
  if (!stamps.empty())
    io_.commit_for(x, std::move(stamps), [] {});
  if (!changes->are_known())
    return select_rows(state_, store_, what, [this, x, began, changes](auto& found) {
      answer(x, began, found, changes);
    });
  auto limit = std::exchange(what.limit, 0);
  changes->select(state_, store_, limit, [this, x, began, changes, what](const list_rows& changed) {
    select_rows(state_, store_, what, [this, x, began, changes, changed](list_selection totals) {
      totals.rows = changed;
      answer(x, began, totals, changes);
    });
  });
}

/// The changes since any cursor must have the stale rows again. Only an active conversation can be
/// marked for that, so this returns false if it has to activate some and begin the page again.
bool list_answers::keep_stale_rows(const waiting_request& x, start began,
                                   const wire::conversations_page& page) {
  if (!has_cursors(state_) || state_.writes_fail)
    return true;
  auto stale = state_.list.absent.since(began);
  std::vector<conversation_id> resting;
  for (auto& row : page.conversations)
    if (is_in(stale, row.id) && !state_.list.is_active(row.id))
      resting.push_back(row.id);
  if (!resting.empty()) {
    store_.activate(std::move(resting), [this, x, began] { show(x, began); });
    return false;
  }
  effect marks;
  note_stale_rows(state_, stale, marks);
  if (!marks.empty())
    io_.commit_for(x, std::move(marks), [] {});
  return true;
}

void list_answers::answer(const waiting_request& x, start began, const list_selection& found,
                          const std::shared_ptr<const list_changes>& changes) {
  auto& asked = std::get<wire::list_conversations>(x.what.body);
  page_options options{wire::has_extra(asked.with, wire::with_data),
                       asked.previews || asked.compact};
  if (changes && changes->are_known())
    options.revised_since = changes->since();
  auto send = [this, x, began, found, changes, which = asked.which, compact = asked.compact,
               by_sort_time = asked.by_sort_time](wire::conversations_page* page) {
    if (page == nullptr)
      return io_.refuse(x, ec::retry);
    page->partial = state_.list.absent.since(began) != 0;
    if (page->partial && !keep_stale_rows(x, began, *page))
      return;
    // A row that was read meanwhile has its new head, but the preview of the selected one.
    for (size_t i = 0; i < page->conversations.size(); ++i)
      if (const auto& row = (*found.rows)[i];
          row.entry.head_known && page->conversations[i].head != row.entry.visible_head())
        push_soon(row.id);
    page->more = page->more || found.more;
    page->by_sort_time = by_sort_time;
    auto totals = found;
    if (!changes || !changes->are_known()) // Changed rows are not selected with the totals.
      totals.follow(*page);
    add_totals(totals, which == wire::conversation_list::shown, *page);
    auto cursor = changes ? changes->complete(*page) : std::string{};
    page->cursor = cursor;
    if (compact)
      drop_last_records(*page);
    io_.answer_from_memory(x, std::move(*page));
    rests_.after_list();
  };
  read_page(state_, io_, found.rows, options, std::move(send));
}

void list_answers::add_totals(const list_selection& found, bool of_shown,
                              wire::conversations_page& to) const {
  to.total = static_cast<uint32_t>(found.total);
  if (!of_shown)
    return;
  to.unread = found.unread;
  to.muted_unread = found.muted_unread;
  to.mentions = static_cast<uint32_t>(found.mentions);
  to.thread_mentions = static_cast<uint32_t>(found.thread_mentions);
  to.badge = pushes_.badge();
}

// -- requests across conversations ------------------------------------------------------------

bool list_answers::admits_wide(const waiting_request& x) {
  auto most =
    x.from->is_trusted() ? limits::room_queries_per_second : limits::wide_requests_per_second;
  if (wide_rate_.take(per_second(most), state_.now.steady))
    return true;
  io_.refuse(x, {ec::too_fast,
                 "at most " + std::to_string(most) + " requests across conversations a second"});
  return false;
}

void list_answers::probe(const waiting_request& x, std::string_view page) {
  if (admits_wide(x))
    when_current(x, [this, x, page](start began) {
      probe_conversations(state_, io_, store_, x, page, began);
    });
}

void list_answers::decide(const waiting_request& x, const wire::search_all& body) {
  probe(x, body.page);
}

void list_answers::decide(const waiting_request& x, const wire::unread_threads& body) {
  probe(x, body.page);
}

void list_answers::decide(const waiting_request& x, const wire::list_scheduled& body) {
  probe(x, body.page);
}

void list_answers::decide(const waiting_request& x, const wire::query_rooms& body) {
  auto run = [this, x] { query_rooms(state_, io_, store_, x); };
  if (admits_wide(x))
    body.name.empty() ? run() : when_complete(x, run);
}

// -- row updates ------------------------------------------------------------------------------

bool list_answers::has_row_updates() const {
  return std::ranges::any_of(state_.devices, [](auto& x) { return x.who->row_updates; });
}

void list_answers::expect_end_of_mute(const list_entry& x) {
  if (x.box.is_muted(state_.now.trusted()) && !state_.devices.empty())
    unmute_at_ = std::min(unmute_at_, x.box.settings.muted_until);
}

void list_answers::push_unmuted() {
  auto since = std::exchange(unmute_at_, wire::for_ever);
  for (auto& [id, x] : state_.list)
    if (x.box.is_muted(state_.now.trusted()))
      expect_end_of_mute(x);
    else if (x.box.settings.muted_until >= since)
      push_soon(id);
}

void list_answers::push_soon(conversation_id id) {
  if (!has_row_updates())
    return;
  to_push_.insert(id);
  push_at_ = std::min(push_at_, state_.now.steady + limits::row_updates_every);
}

/// A row that is being read may have older counts, and arrive after the new ones.
void list_answers::push_counts_soon(conversation_id id, session_id informed) {
  for (const auto& x : state_.devices) {
    if (!x.who->row_updates || (x.who->session == informed && !is_pushing_))
      continue;
    if (!x.who->compact || is_pushing_ || counts_to_push_.size() >= limits::page_rows)
      return push_soon(id);
    if (std::ranges::find(counts_to_push_, id) == counts_to_push_.end())
      counts_to_push_.push_back(id);
    push_at_ = std::min(push_at_, state_.now.steady + limits::row_updates_every);
  }
}

/// Counts that are not at hand go with their whole rows.
void list_answers::push_counts() {
  for (auto id : std::exchange(counts_to_push_, {})) {
    auto at = state_.list.find(id);
    if (at == state_.list.end() || !at->second.head_known || at->second.outdated
        || !at->second.is_counted() || state_.lists_tenants())
      to_push_.insert(id);
    else if (!to_push_.contains(id))
      io_.commit({}, [this, bytes = wire::encode_answer(0, counts_of(id, at->second))] {
        for (const auto& x : state_.devices)
          if (x.who->row_updates && x.who->compact && x.cursors_loaded)
            state_.out->answer(x.who->session, 0, bytes);
      });
  }
}

void list_answers::tick() {
  if (state_.now.trusted() >= unmute_at_)
    push_unmuted();
  if (is_pushing_ || state_.now.steady < push_at_)
    return;
  push_counts();
  std::vector<conversation_id> which;
  while (!to_push_.empty() && which.size() < limits::page_rows)
    which.push_back(to_push_.extract(to_push_.begin()).value());
  push_at_ = to_push_.empty() ? never : state_.now.steady + limits::row_updates_every;
  is_pushing_ = !which.empty();
  if (which.empty())
    return;
  store_.activate(which);
  prepare(false, [this, which, began = state_.list.absent.now()](bool) {
    std::set<uint64_t> tenants;
    for (auto& x : state_.devices)
      if (x.who->row_updates)
        tenants.insert(state_.listed_tenant(*x.who));
    push_rows(which, {tenants.begin(), tenants.end()}, began);
  });
}

/// A row that could not be counted or read, or did not fit, is part of the next batch. That of an
/// absent shard is pushed when the shard returns.
void list_answers::push_rows(const std::vector<conversation_id>& which,
                             std::vector<uint64_t> tenants, start began) {
  is_pushing_ = !tenants.empty();
  if (tenants.empty())
    return;
  auto tenant = tenants.back();
  tenants.pop_back();
  auto changed = std::make_shared<std::vector<list_row>>();
  for (auto id : which)
    if (auto at = state_.list.find(id); at != state_.list.end() && at->second.box.tenant == tenant
                                        && !state_.list.absent.contains(id)) {
      changed->push_back({id, at->second});
      if (at->second.head_known && !at->second.outdated) // The copy has all news up to now.
        to_push_.erase(id);
    }
  auto read = [this, which, tenants, began, tenant, changed](const list_selection& totals) {
    auto send = [this, which, tenants, began, tenant, changed,
                 totals](wire::conversations_page* page) {
      auto stale = state_.list.absent.since(began);
      auto count = page != nullptr ? page->conversations.size() : 0;
      for (size_t i = 0; i < changed->size(); ++i)
        if (auto& x = (*changed)[i]; i >= count || is_in(stale, x.id) || !x.entry.is_counted()
                                     || page->conversations[i].head != x.entry.visible_head())
          push_soon(x.id);
      if (page != nullptr)
        std::erase_if(page->conversations, [stale](auto& x) { return is_in(stale, x.id); });
      if (page != nullptr && !state_.lists_tenants()) // The tenant of a removed room is not known.
        std::ranges::copy_if(which, std::back_inserter(page->removed),
                             [this](conversation_id id) { return !state_.list.is_active(id); });
      if (page != nullptr && (!page->conversations.empty() || !page->removed.empty())) {
        page->more = false;
        page->partial = stale != 0;
        add_totals(totals, true, *page);
        push_page(tenant, *page);
      }
      push_rows(which, tenants, began);
    };
    read_page(state_, io_, changed, {.previews = true}, send);
  };
  select_rows(state_, store_, {.tenant = tenant, .hidden = false}, read);
}

/// The long form comes first, because the compact one changes the page.
void list_answers::push_page(uint64_t tenant, wire::conversations_page& page) {
  for (auto compact : {false, true}) {
    auto wants_it = [this, tenant, compact](const online_device& x) {
      return x.who->row_updates && x.who->compact == compact
             && state_.listed_tenant(*x.who) == tenant;
    };
    if (std::ranges::none_of(state_.devices, wants_it))
      continue;
    if (compact)
      drop_last_records(page);
    io_.commit({}, [this, wants_it, bytes = wire::encode_answer(0, page)] {
      for (const auto& x : state_.devices)
        if (wants_it(x) && x.cursors_loaded)
          state_.out->answer(x.who->session, 0, bytes);
    });
  }
}

} // namespace parley::core
