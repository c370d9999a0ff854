#include "actors/core/room/requests/reaction_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

#include <map>
#include <utility>

namespace parley::core {

void reaction_requests::decide(const waiting_request& x, const wire::list_reactions& body) {
  if (body.seq > room_.committed_head || !room_.sees(*x.from, body.seq))
    return log_.refuse(x, ec::unknown_message);
  read_after(x, body.after, {});
}

/// Reads on until it has one user more than the page takes, or all.
void reaction_requests::read_after(const waiting_request& x, user_id after,
                                   std::vector<reactor> found) {
  auto& body = std::get<wire::list_reactions>(x.what.body);
  auto take = [this, x, body, found = std::move(found)](const rows& read) mutable {
    auto& page = read.results[0];
    size_t bytes = 0;
    for (auto& row : page) {
      auto seen = seen_by(*x.from, body.seq, row);
      body.votes ? seen.with.clear() : seen.chosen.clear();
      if (seen.with.empty() && seen.chosen.empty())
        continue;
      if (found.size() == rows_of_page(body.limit) || bytes > limits::page_bytes / 2)
        return answer(x, found, true);
      bytes += row.value.size_bytes();
      found.push_back({keys::user_at_end(row.key.bytes()), std::move(seen)});
    }
    if (page.size() < limits::page_rows)
      return answer(x, found, false);
    read_after(x, keys::user_at_end(page.back().key.bytes()), std::move(found));
  };
  reads_.load_for(x, {{keys::reactors(room_.id, body.seq, after), limits::page_rows}},
                  std::move(take));
}

/// Format 9 has no record of a reaction. Only a reader who has missed nothing gets such a one.
record::reacted reaction_requests::seen_by(const origin& reader, seq_t message,
                                           const row& stored) const {
  auto all = record::decode<record::reacted>(stored.value.bytes()).value_or(record::reacted{});
  auto view = room_.view_of(reader);
  record::reacted result;
  result.voted = all.voted;
  if (all.voted <= visible_end(view, room_.head))
    result.chosen = std::move(all.chosen);
  for (size_t i = 0; i < all.with.size(); ++i)
    if (auto at = all.records[i]; at != 0 ? is_in_stay(view, at) : sees_all_from(view, message)) {
      result.with.push_back(std::move(all.with[i]));
      result.records.push_back(at);
    }
  return result;
}

/// A service or an imported voter need not be a member, and then only its record has its name.
void reaction_requests::answer(const waiting_request& x, const std::vector<reactor>& found,
                               bool more) {
  std::vector<query> records;
  for (auto& one : found)
    if (auto seq = one.seen.with.empty() ? one.seen.voted : one.seen.records.front();
        room_.members.find(one.user) == nullptr)
      records.push_back({keys::messages(room_.id, seq, seq)});
  reads_.load_for(x, std::move(records), [this, x, found, more](const rows& read) {
    std::map<user_id, std::string_view> services;
    for (auto& result : read.results)
      if (auto stored = result.empty() ? std::nullopt : wire::decode_server(result[0].value)) {
        auto& record = std::get<wire::message>(stored->body);
        services[record.sender] = record.sender_name;
      }
    wire::reactions_page page{room_.id, std::get<wire::list_reactions>(x.what.body).seq, {}, more};
    for (auto& one : found) {
      auto member = room_.members.find(one.user);
      page.reactions.push_back(
        {one.user, member != nullptr ? std::string_view{member->name} : services[one.user],
         views_of(one.seen.with), one.seen.chosen});
    }
    log_.answer(x, std::move(page));
  });
}

} // namespace parley::core
