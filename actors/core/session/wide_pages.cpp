#include "actors/core/session/wide_pages.hpp"

#include "schema/codec.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

uint32_t hits_wanted(const wire::search_all& x) {
  constexpr uint32_t most = limits::found_across;
  return x.limit == 0 ? most : std::min(x.limit, most);
}

/// A conversation that the user no longer has counts as one without hits.
template <class Page>
Page page_in(std::string_view bytes) {
  auto said = wire::decode_server(bytes);
  auto page = said ? std::get_if<Page>(&said->body) : nullptr;
  return page != nullptr ? std::move(*page) : Page{};
}

/// The hits of one conversation, as they are taken from the newest on.
struct room_hits {
  wire::cursor at;
  wire::found page;
  size_t taken = 0;
  time_us time = 0; ///< That of the next hit.

  bool is_empty() const noexcept {
    return taken == page.records.size();
  }

  /// Hits that were not read yet may be the newest of all, so they end the page.
  void look_ahead() {
    if (is_empty()) {
      at.seq = page.next;
      time = page.next != 0 ? INT64_MAX : -1;
      return;
    }
    auto next = page_in<wire::message>(page.records[taken]);
    at.seq = next.seq + 1;
    time = next.time;
  }
};

wire::found_all merge_hits(size_t most, wide_cursor& cursor, const std::vector<frame>& parts) {
  std::vector<room_hits> rooms;
  for (auto part = parts.begin(); auto& at : std::exchange(cursor.open, {}))
    rooms.emplace_back(room_hits{at, page_in<wire::found>((part++)->bytes())}).look_ahead();
  wire::found_all result;
  for (size_t bytes = 0; result.records.size() < most && bytes < limits::page_bytes;) {
    auto newest = std::ranges::max_element(rooms, {}, &room_hits::time);
    if (newest == rooms.end() || newest->is_empty())
      break;
    bytes += result.records.emplace_back(newest->page.records[newest->taken++]).size();
    newest->look_ahead();
  }
  for (auto& room : rooms)
    if (room.at.seq != 0)
      cursor.open.push_back(room.at);
  return result;
}

wire::unread_threads_page merge_threads(wide_cursor& cursor, const std::vector<frame>& parts) {
  wire::unread_threads_page result;
  for (auto part = parts.begin(); auto& at : std::exchange(cursor.open, {})) {
    auto page = page_in<wire::threads_page>((part++)->bytes());
    std::ranges::sort(page.threads, std::greater<>{}, &wire::thread::last);
    result.threads.insert(result.threads.end(), page.threads.begin(), page.threads.end());
    if (page.next != 0)
      cursor.open.push_back({at.conversation, page.next});
  }
  return result;
}

wire::scheduled_page merge_scheduled(wide_cursor& cursor, const std::vector<frame>& parts) {
  wire::scheduled_page result;
  auto part = parts.begin();
  for (size_t bytes = 0; part != parts.end() && bytes < limits::page_bytes; ++part) {
    bytes += part->size_bytes();
    std::ranges::copy(page_in<wire::scheduled_page>(part->bytes()).scheduled,
                      std::back_inserter(result.scheduled));
  }
  cursor.open.erase(cursor.open.begin(), cursor.open.begin() + (part - parts.begin()));
  std::ranges::stable_sort(result.scheduled, {}, &wire::scheduled::at);
  return result;
}

} // namespace

wire::client_body request_to_room(const wire::client_body& asked, const wire::cursor& at) {
  auto [id, before] = at;
  if (auto x = std::get_if<wire::search_all>(&asked)) {
    if (x->text.empty())
      return wire::list_files{id, before, hits_wanted(*x), {}, x->sender, x->files};
    return wire::search{id, x->text, before, hits_wanted(*x), {}, x->prefix, x->sender, x->files};
  }
  if (wire::is_any<wire::unread_threads>(asked))
    return wire::list_threads{.conversation = id, .before = before, .unread = true};
  if (wire::is_any<wire::list_scheduled>(asked))
    return wire::list_scheduled{id};
  return wire::change_thread{.conversation = id, .read = UINT64_MAX};
}

frame merge_pages(const request& asked, wide_cursor cursor, const std::vector<frame>& parts) {
  auto with_next = [&](auto page) {
    auto next = cursor.next();
    page.next = next;
    page.partial = cursor.postponed != 0;
    return wire::encode_answer(asked.number, std::move(page));
  };
  if (auto search = std::get_if<wire::search_all>(&asked.body))
    return with_next(merge_hits(hits_wanted(*search), cursor, parts));
  if (wire::is_any<wire::unread_threads>(asked.body))
    return with_next(merge_threads(cursor, parts));
  if (wire::is_any<wire::list_scheduled>(asked.body))
    return with_next(merge_scheduled(cursor, parts));
  return wire::encode_answer(asked.number, wire::done{});
}

} // namespace parley::core
