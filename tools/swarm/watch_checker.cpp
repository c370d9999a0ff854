#include "tools/swarm/watch_checker.hpp"

#include <algorithm>
#include <string>

namespace parley::swarm {

namespace {

/// A seq that lies so far behind all known ones is not believed, because it would size a table.
constexpr seq_t farthest_jump = 10'000'000;

auto watcher_fault(size_t watcher, const char* what, seq_t seq) {
  return [watcher, what, seq] {
    return "watcher " + std::to_string(watcher) + " " + what + " " + std::to_string(seq);
  };
}

} // namespace

void watch_checker::acknowledged(seq_t seq) {
  place_at(seq).acknowledged = true;
  last_acknowledged_ = std::max(last_acknowledged_, seq);
}

void watch_checker::member_got(seq_t seq, uint64_t digest) {
  place_at(seq).member_got = true;
  compare(seq, digest);
}

void watch_checker::began(size_t watcher, seq_t head) {
  auto& x = watchers_[watcher];
  auto& faults = found_.faults;
  if (!x.head)
    x.head = x.last = head;
  else if (head < x.last)
    faults.add(faults.reordered, watcher_fault(watcher, "was already past the new head", head));
  else if (head > x.last)
    gap(watcher, x.last + 1, head);
}

void watch_checker::got(size_t watcher, seq_t seq, uint64_t digest) {
  auto& x = watchers_[watcher];
  auto& faults = found_.faults;
  ++found_.delivered;
  if (!x.head || seq <= *x.head || seq > places_.size() + farthest_jump)
    return faults.add(faults.forged, watcher_fault(watcher, "got, outside its watch, seq", seq));
  compare(seq, digest);
  if (seq > x.last) {
    pass(x, seq - 1, false);
    x.last = seq;
  } else if (fill(x, seq)) {
    faults.add(faults.reordered, watcher_fault(watcher, "got, after later ones, seq", seq));
  } else {
    faults.add(faults.duplicated, watcher_fault(watcher, "got, a second time, seq", seq));
  }
}

/// A mark excuses only what the stream has not passed yet.
void watch_checker::gap(size_t watcher, seq_t from, seq_t to) {
  auto& x = watchers_[watcher];
  ++found_.gaps;
  if (from > 0)
    pass(x, from - 1, false);
  pass(x, to, true);
}

bool watch_checker::drained() const {
  return std::ranges::all_of(watchers_, [this](auto& x) { return x.last >= last_acknowledged_; });
}

watch_checker::result watch_checker::finish() {
  for (size_t i = 0; i < watchers_.size(); ++i) {
    pass(watchers_[i], last_acknowledged_, false);
    for (auto& x : watchers_[i].holes)
      count(i, x);
  }
  auto& faults = found_.faults;
  for (seq_t seq = 0; seq < places_.size(); ++seq)
    if (auto& x = places_[seq]; x.digest && !x.member_got && !x.acknowledged)
      faults.add(faults.forged, [seq] { return "only watchers got seq " + std::to_string(seq); });
  return found_;
}

watch_checker::place& watch_checker::place_at(seq_t seq) {
  if (seq >= places_.size())
    places_.resize(seq + 1);
  return places_[seq];
}

void watch_checker::compare(seq_t seq, uint64_t digest) {
  auto& known = place_at(seq).digest;
  if (!known)
    known = digest;
  else if (*known != digest)
    found_.faults.add(found_.faults.forged, [seq] {
      return "two clients got different texts at seq " + std::to_string(seq);
    });
}

void watch_checker::pass(stream& x, seq_t to, bool marked) {
  if (to <= x.last)
    return;
  x.holes.push_back({x.last + 1, to, marked});
  x.last = to;
}

/// Takes `seq` out of its hole. Returns false if it is in none.
bool watch_checker::fill(stream& x, seq_t seq) {
  auto at = std::ranges::find_if(x.holes, [seq](auto& y) { return y.from <= seq && seq <= y.to; });
  if (at == x.holes.end())
    return false;
  hole rest{seq + 1, at->to, at->marked};
  at->to = seq - 1;
  x.holes.push_back(rest);
  return true;
}

void watch_checker::count(size_t watcher, const hole& x) {
  for (auto seq = x.from; seq <= std::min(x.to, last_acknowledged_); ++seq) {
    if (!places_[seq].acknowledged)
      continue;
    if (x.marked)
      ++found_.in_gaps;
    else
      found_.faults.add(found_.faults.lost,
                        watcher_fault(watcher, "got neither a gap nor seq", seq));
  }
}

} // namespace parley::swarm
