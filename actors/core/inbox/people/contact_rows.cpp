#include "actors/core/inbox/people/contact_rows.hpp"

#include "actors/core/base/ended_request.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace parley::core {

namespace {

void for_each_contact(const std::vector<row>& found, auto take) {
  for (const auto& x : found)
    if (auto contact = record::decode<record::contact>(x.value.bytes()))
      take(*std::move(contact));
}

/// Returns up to `count` of the sorted users, beginning at `from`.
auto first_from(const std::vector<user_id>& users, user_id from, size_t count) {
  auto first = std::ranges::lower_bound(users, from);
  auto taken = std::min(count, static_cast<size_t>(users.end() - first));
  return std::ranges::subrange{first, first + static_cast<std::ptrdiff_t>(taken)};
}

} // namespace

contact_rows::contact_rows(inbox_state& state, inbox_io& io, presence& people,
                           std::function<void()> opened)
    : state_(state), io_(io), people_(people), opened_(std::move(opened)) {
  // nop
}

// -- waking ---------------------------------------------------------------------------------

query contact_rows::first_query() const {
  return {keys::contacts(state_.id), limits::contacts_indexed_from};
}

void contact_rows::start(const std::vector<row>& first, std::function<void()> then) {
  if (first.size() == limits::contacts_indexed_from)
    return state_.is_open() ? load_index(std::move(then)) : rebuild_index(std::move(then));
  for_each_contact(first, [this](const record::contact& x) {
    people_.on(x);
    if (readers_.empty() && is_to_forget(x, state_.now.earliest()))
      read({}, 0, [] {}); // Opening the book deletes it.
  });
  then();
}

void contact_rows::load_index(std::function<void()> then) {
  auto take_index = [this, then = std::move(then)](const rows& found) {
    auto plain = long_->index.load(state_, found.results[0]);
    if (!plain)
      return rebuild_index(then);
    long_->unloaded = *std::move(plain);
    load_exceptions(then);
  };
  io_.load_unconfirmed({contact_index::query_of(state_.id)}, take_index);
}

void contact_rows::load_exceptions(std::function<void()> then) {
  std::vector<query> queries;
  for (auto user : long_->index.exceptions())
    queries.push_back(query::of_row(keys::contact(state_.id, user)));
  if (queries.empty())
    return open_indexed(then);
  io_.load_unconfirmed(std::move(queries), [this, then = std::move(then)](const rows& found) {
    for (const auto& one : found.results)
      for_each_contact(one, [this](record::contact&& x) { book_->load(std::move(x)); });
    auto is_exception = [](const auto& x) { return !contact_index::is_plain(x.second); };
    auto needed = static_cast<size_t>(std::ranges::count_if(*book_, is_exception));
    if (found.results.size() - needed >= limits::contacts_indexed_from)
      write_index();
    open_indexed(then);
  });
}

void contact_rows::rebuild_index(std::function<void()> then) {
  auto take_page = [this](const std::vector<row>& page) {
    for_each_contact(page, [this](record::contact&& x) {
      if (contact_index::is_plain(x))
        long_->unloaded.push_back(x.user);
      else
        book_->load(std::move(x));
    });
  };
  io_.read_pages(keys::contacts(state_.id), take_page, [this, then = std::move(then)] {
    if (state_.is_open())
      write_index();
    open_indexed(then);
  });
}

void contact_rows::write_index() {
  auto plain = long_->unloaded;
  std::vector<user_id> exceptions;
  for (const auto& [user, x] : *book_)
    (contact_index::is_plain(x) ? plain : exceptions).push_back(user);
  std::ranges::inplace_merge(plain, plain.begin() + std::ssize(long_->unloaded));
  effect index;
  long_->index.create(state_, plain, std::move(exceptions), index);
  io_.write_droppable(std::move(index));
}

void contact_rows::open_indexed(const std::function<void()>& then) {
  for (const auto& [user, x] : *book_)
    people_.on(x);
  people_.add_contacts(long_->unloaded);
  is_open_ = true;
  opened_();
  then();
}

// -- reading on demand ----------------------------------------------------------------------

void contact_rows::read(user_id from, size_t count, std::function<void()> then) {
  readers_.push_back({from, count, std::move(then)});
  if (!is_serving_)
    serve_readers();
}

void contact_rows::serve_readers() {
  is_serving_ = true;
  while (!readers_.empty()) {
    if (auto missing = query_for(readers_.front()))
      return io_.load_unconfirmed({*missing}, [this](const rows& found) {
        take(found.results[0]);
        serve_readers();
      });
    auto then = std::move(readers_.front().then);
    readers_.pop_front();
    then();
  }
  is_serving_ = false;
}

std::optional<query> contact_rows::query_for(const reader& x) const {
  if (!is_open_)
    return query{keys::contacts(state_.id)};
  auto wanted = first_from(long_->unloaded, x.from, x.count);
  if (wanted.empty())
    return std::nullopt;
  auto last = query::of_row(keys::contact(state_.id, wanted.back()));
  return query{{keys::contact(state_.id, wanted.front()), last.range.to}};
}

/// The book's rows may be newer than the store's.
void contact_rows::take(const std::vector<row>& found) {
  for_each_contact(found, [this](record::contact&& x) {
    if (!is_open_ || std::ranges::binary_search(std::as_const(long_)->unloaded, x.user))
      book_->load(std::move(x));
  });
  if (!std::exchange(is_open_, true))
    return opened_();
  auto loaded = first_from(long_->unloaded, readers_.front().from, readers_.front().count);
  long_->unloaded.erase(loaded.begin(), loaded.end());
  readers_.front().count = 0;
}

// -- writing --------------------------------------------------------------------------------

void contact_rows::put(const std::vector<user_id>& users, effect& to) {
  if (users.empty())
    return;
  if (state_.is_open() && std::as_const(long_)->index.exists())
    long_->index.add_exceptions(state_, users, to);
  else // The list may have been long before.
    contact_index::invalidate(state_.id, to);
  for (auto user : users)
    if (const auto* x = book_->find(user))
      to.put(keys::contact(state_.id, user), record::encode(*x));
}

size_t contact_rows::count(wire::contact_list which) const {
  return book_->count(which) + (which == wire::contact_list::contacts ? long_->unloaded.size() : 0);
}

} // namespace parley::core
