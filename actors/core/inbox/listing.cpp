#include "actors/core/inbox/listing.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/timeline/case_facts.hpp"
#include "actors/core/timeline/shown_rows.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <memory>

namespace parley::core {

namespace {

/// Behind a page of so many rows; nobody if that was all.
template <class Id>
Id next_after(const std::vector<row>& found, size_t asked, Id last) {
  if (found.size() >= asked)
    return last;
  auto shard = shard_of(last).value + 1u;
  return shard < shard_count ? Id{uint64_t{shard} << 58, 0} : Id{};
}

} // namespace

void listing::decide(const waiting_request& x, const wire::list_accounts& body) {
  if (!x.from->is_service())
    return io_.refuse(x, ec::forbidden);
  auto most = rows_of_page(body.limit);
  io_.load({{keys::accounts(shard_of(body.after), body.after), most}},
           [this, x, most, after = body.after](const rows& found) {
             std::deque<record::account> read;
             wire::accounts_page page;
             auto last = after;
             for (auto& row : found.results[0]) {
               last = keys::user_at_end(row.key.bytes());
               auto account = record::decode<record::account>(row.value.bytes());
               if (!account || account->closed != 0)
                 continue;
               auto& known = read.emplace_back(*std::move(account));
               page.accounts.push_back(
                 {last, known.name, known.role == record::role::service, known.created,
                  known.last_seen, known.locked_by_app || known.locked_until > state_.now.trusted(),
                  app_id_of(known), known.confined, known.directory});
             }
             page.next = next_after(found.results[0], most, last);
             io_.answer_from_memory(x, std::move(page));
           });
}

void listing::decide(const waiting_request& x, const wire::list_rooms& body) {
  list_conversations(x, body, false);
}

void listing::decide(const waiting_request& x, const wire::list_chats& body) {
  list_conversations(x, body, true);
}

void listing::list_conversations(const waiting_request& x, const wire::list_rooms& body,
                                 bool direct) {
  if (!x.from->is_service())
    return io_.refuse(x, ec::forbidden);
  auto most = rows_of_page(body.limit);
  io_.load({{keys::conversations(shard_of(body.after), body.after), most}},
           [this, x, most, direct, after = body.after](const rows& found) {
             std::deque<record::conversation> read;
             wire::rooms_page page;
             auto last = after;
             for (auto& row : found.results[0]) {
               last = keys::conversation_at_end(row.key.bytes());
               auto room = record::decode<record::conversation>(row.value.bytes());
               if (!room || room->created == 0
                   || (room->kind == wire::conversation_kind::direct) != direct
                   || (!direct && room->title.empty())) // That of a service's broadcasts has none.
                 continue;
               page.rooms.push_back(room_of(last, read.emplace_back(*std::move(room)), true));
             }
             page.next = next_after(found.results[0], most, last);
             io_.answer_from_memory(x, std::move(page));
           });
}

void listing::execute(uint64_t ticket, const list_cases& x) {
  struct tally {
    size_t count = 0;
    std::multimap<time_us, fact> oldest;
  };
  auto cases = std::make_shared<tally>();
  auto look_at = [this, x, cases](const std::vector<row>& page) {
    for (auto& row : page) {
      auto at = row.key.bytes();
      auto known = record::decode<record::report_case>(row.value.bytes());
      if (!known || known->until <= state_.now.trusted()
          || (!x.decided && known->decision != record::case_decision::open))
        continue;
      ++cases->count;
      cases->oldest.emplace(known->opened,
                            summary_of(keys::conversation_at_end(at.substr(0, owner_bytes)),
                                       keys::seq_at_end(at), *known));
      if (cases->oldest.size() > rows_of_page(x.limit))
        cases->oldest.erase(std::prev(cases->oldest.end()));
    }
  };
  io_.read_pages(keys::cases(shard_of(state_.id)), look_at, [this, ticket, cases] {
    fact result{"cases", fact::list{cases->count}};
    for (auto& [opened, summary] : cases->oldest)
      result.facts.push_back(std::move(summary));
    state_.out->outcomes.push_back({ticket, ec::none, {std::move(result)}});
  });
}

} // namespace parley::core
