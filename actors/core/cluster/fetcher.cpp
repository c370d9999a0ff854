#include "actors/core/cluster/fetcher.hpp"

#include "persistence/raft/configuration.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/cluster.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

fetcher::fetcher(std::function<row_place(group_id)> place_of, node_access nodes)
    : place_of_(std::move(place_of)), nodes_(std::move(nodes)), reader_(nodes_.view_of) {
  // nop
}

void fetcher::begin(fetch_ticket ticket, const load& x, time now, fetcher_actions& out) {
  fetch added{ticket, ++tokens_, x, {x.token, ec::none, {}}};
  auto& whole = fetches_.emplace(tokens_, std::move(added)).first->second;
  whole.result.results.resize(x.queries.size());
  whole.began = now;
  for (auto& [group, places] : places_by_group(x.queries))
    whole.parts.push_back({group, std::move(places)});
  tokens_ += whole.parts.size();
  node_reader_actions own;
  ask_nodes(whole, own, out);
  for (auto& piece : whole.parts) {
    if (piece.state == progress::unasked)
      ask(whole, piece, out);
    if (piece.state == progress::unasked && x.partial && is_down(piece.group, now))
      leave_out(whole, piece);
  }
  end_if_done(whole, out);
  carry_out(std::move(own), out);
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
  for (auto i : x.places)
    whole.result.results[i].clear(); // They may be unconfirmed.
  whole.result.absent |= mask_of({x.group.value});
}

void fetcher::add(rows&& x, fetcher_actions& out) {
  if (node_reader::has_asked(x.token)) {
    node_reader_actions own;
    reader_.add(std::move(x), own);
    return carry_out(std::move(own), out);
  }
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
  fetches_.erase(fetches_.find(x.token));
}

void fetcher::tick(time now, fetcher_actions& out) {
  std::erase_if(leaderless_since_,
                [this](auto& x) { return static_cast<bool>(place_of_(x.first).leader); });
  for (auto at = fetches_.begin(); at != fetches_.end();) {
    auto& whole = (at++)->second;
    auto is_late = now >= whole.began + limits::fetch_within;
    if (is_late && !whole.what.partial) {
      end(whole, ec::retry, out);
      continue;
    }
    if (now >= whole.began + limits::node_read_within)
      stop_asking_nodes(whole, out);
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

// -- asking each node once --------------------------------------------------------------------

/// The latest rows need the terms of all nodes. For a few groups, their own majorities are cheaper.
void fetcher::ask_nodes(fetch& x, node_reader_actions& own, fetcher_actions& out) {
  auto nodes = x.parts.size() < 2 ? std::vector<node_id>{} : nodes_.peers();
  if (nodes.empty() || (x.what.latest && 2 * x.parts.size() < nodes.size()))
    return;
  nodes.push_back(nodes_.self);
  std::map<node_id, read_request> requests;
  for (auto& piece : x.parts) {
    auto place = place_of_(piece.group);
    if ((place.here && !x.what.latest) || std::ranges::count(nodes, place.leader) == 0)
      continue;
    auto& queries = requests[place.leader].queries;
    piece.state = progress::asked_with_others;
    piece.leader = place.leader;
    piece.offset = queries.size();
    for (auto i : piece.places)
      queries.push_back(x.what.queries[i]);
  }
  if (x.what.latest && !requests.empty())
    for (auto node : nodes)
      requests.try_emplace(node);
  x.nodes_asked = requests.size();
  for (auto& [node, request] : requests) {
    request.token = x.token;
    if (node == nodes_.self)
      reader_.begin(node, request, own);
    else
      out.messages.push_back({node, {{}, encode(request), node_message_kind::node_read_request}});
  }
}

void fetcher::receive(node_id from, const node_message& x, fetcher_actions& out) {
  if (x.kind == node_message_kind::read_reply) {
    if (auto found = decode_rows(x.bytes.bytes()); found && !node_reader::has_asked(found->token))
      add(*std::move(found), out);
  } else if (x.kind == node_message_kind::node_read_reply) {
    if (auto found = decode_node_rows(x.bytes.bytes()))
      add(from, *std::move(found), out);
  } else if (auto asked = decode_read_request(x.bytes.bytes())) {
    node_reader_actions own;
    reader_.begin(from, *asked, own);
    carry_out(std::move(own), out);
  }
}

void fetcher::carry_out(node_reader_actions&& own, fetcher_actions& out) {
  std::ranges::move(own.loads, std::back_inserter(out.loads));
  for (auto& [to, reply] : own.replies)
    if (to == nodes_.self)
      add(to, std::move(reply), out);
    else
      out.messages.push_back({to, {{}, encode(reply), node_message_kind::node_read_reply}});
}

void fetcher::add(node_id from, node_rows&& x, fetcher_actions& out) {
  auto at = fetches_.find(x.found.token);
  if (at == fetches_.end() || x.terms.size() != group_count)
    return;
  auto& whole = at->second;
  whole.terms.try_emplace(from, std::move(x.terms));
  for (auto& piece : whole.parts) {
    if (piece.state == progress::asked_with_others && piece.leader == from) {
      take_rows(whole, piece, x);
      if (piece.state == progress::unasked)
        ask(whole, piece, out);
    }
    if (piece.state == progress::unconfirmed && (!whole.what.latest || is_confirmed(whole, piece)))
      piece.state = progress::done;
  }
  if (whole.terms.size() == whole.nodes_asked)
    stop_asking_nodes(whole, out);
  end_if_done(whole, out);
}

void fetcher::take_rows(fetch& whole, part& x, node_rows& from) {
  auto led = std::ranges::find(from.led, x.group, &led_group::group);
  auto& results = from.found.results;
  if (led == from.led.end() || x.offset + x.places.size() > results.size()) {
    x.state = progress::unasked;
    return;
  }
  for (size_t i = 0; i < x.places.size(); ++i)
    whole.result.results[x.places[i]] = std::move(results[x.offset + i]);
  x.servers = std::move(led->servers);
  x.state = progress::unconfirmed;
}

bool fetcher::is_confirmed(const fetch& whole, const part& x) {
  auto term = whole.terms.at(x.leader)[x.group.value];
  auto votes = std::ranges::count_if(whole.terms, [&](auto& node) {
    return node.second[x.group.value] == term && raft::is_voter(x.servers, node.first);
  });
  return static_cast<size_t>(votes) > raft::count_voters(x.servers) / 2;
}

void fetcher::stop_asking_nodes(fetch& x, fetcher_actions& out) {
  for (auto& piece : x.parts)
    if (piece.state == progress::asked_with_others || piece.state == progress::unconfirmed)
      ask(x, piece, out);
}

} // namespace parley::core
