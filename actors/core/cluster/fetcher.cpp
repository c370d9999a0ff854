#include "actors/core/cluster/fetcher.hpp"

#include "schema/assertion.hpp"
#include "schema/limits/cluster.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

fetcher::fetcher(std::function<row_place(group_id)> place_of) : place_of_(std::move(place_of)) {
  // nop
}

void fetcher::begin(fetch_ticket ticket, const load& x, time now, fetcher_actions& out) {
  fetch added{ticket, ++tokens_, x, {x.token, ec::none, {}}};
  auto& whole = fetches_.emplace(tokens_, std::move(added)).first->second;
  whole.result.results.resize(x.queries.size());
  whole.until = now + limits::fetch_within;
  std::map<group_id, std::vector<size_t>> by_group;
  for (size_t i = 0; i < x.queries.size(); ++i)
    by_group[keys::group_of(x.queries[i].range.from)].push_back(i);
  for (auto& [group, places] : by_group)
    whole.parts.push_back({group, std::move(places)});
  tokens_ += whole.parts.size();
  for (auto& piece : whole.parts) {
    ask(whole, piece, out);
    if (piece.state == progress::unasked && x.partial && is_down(piece.group, now))
      leave_out(whole, piece);
  }
  end_if_done(whole, out);
}

/// Returns the fetch that has this token, or a part with it.
fetcher::fetch* fetcher::find(uint64_t token) {
  auto after = fetches_.upper_bound(token);
  if (after == fetches_.begin())
    return nullptr;
  auto& whole = std::prev(after)->second;
  return token - whole.token <= whole.parts.size() ? &whole : nullptr;
}

void fetcher::ask(fetch& whole, part& x, fetcher_actions& out) {
  auto place = place_of_(x.group);
  auto here = whole.what.latest ? place.leads : place.here;
  x.state = here || place.leader ? progress::asked : progress::unasked;
  if (x.state == progress::unasked)
    return;
  auto token = whole.token + 1 + static_cast<uint64_t>(&x - whole.parts.data());
  load what{whole.what.group, token, {}, whole.what.latest};
  for (auto i : x.places)
    what.queries.push_back(whole.what.queries[i]);
  if (here)
    out.loads.emplace_back(x.group, std::move(what));
  else
    out.messages.push_back({place.leader,
                            {x.group, encode(read_request{token, std::move(what.queries)}),
                             node_message_kind::read_request}});
}

/// To be called for a group without a leader.
bool fetcher::is_down(group_id group, time now) {
  return now >= leaderless_since_.try_emplace(group, now).first->second + limits::fetch_within;
}

void fetcher::leave_out(fetch& whole, part& x) {
  PARLEY_ASSERT(x.group != map_group);
  x.state = progress::done;
  whole.result.absent |= mask_of({x.group.value});
}

void fetcher::add(rows&& x, fetcher_actions& out) {
  auto whole = find(x.token);
  if (whole == nullptr || x.token == whole->token)
    return;
  auto& piece = whole->parts[x.token - whole->token - 1];
  if (piece.state == progress::done)
    return;
  if (x.code == ec::retry) {
    piece.state = progress::unasked;
    return;
  }
  if (x.code != ec::none || x.results.size() != piece.places.size())
    return end(*whole, x.code == ec::none ? ec::retry : x.code, out);
  for (size_t i = 0; i < piece.places.size(); ++i)
    whole->result.results[piece.places[i]] = std::move(x.results[i]);
  piece.state = progress::done;
  end_if_done(*whole, out);
}

void fetcher::end_if_done(fetch& x, fetcher_actions& out) {
  if (std::ranges::all_of(x.parts, [](const part& y) { return y.state == progress::done; }))
    end(x, ec::none, out);
}

void fetcher::end(fetch& x, ec code, fetcher_actions& out) {
  x.result.code = code;
  out.answers.emplace_back(x.ticket, std::move(x.result));
  fetches_.erase(uint64_t{x.token});
}

void fetcher::tick(time now, fetcher_actions& out) {
  std::erase_if(leaderless_since_,
                [this](auto& x) { return static_cast<bool>(place_of_(x.first).leader); });
  for (auto at = fetches_.begin(); at != fetches_.end();) {
    auto& whole = (at++)->second;
    auto is_late = now >= whole.until;
    if (is_late && !whole.what.partial) {
      end(whole, ec::retry, out);
      continue;
    }
    for (auto& piece : whole.parts) {
      if (piece.state == progress::unasked && !is_late)
        ask(whole, piece, out);
      if (piece.state != progress::done && whole.what.partial
          && (is_late || (piece.state == progress::unasked && is_down(piece.group, now))))
        leave_out(whole, piece);
    }
    end_if_done(whole, out);
  }
}

} // namespace parley::core
