#include "tools/checker/unread.hpp"

#include "tools/checker/words.hpp"

#include <algorithm>

namespace parley::checker {

void unread::stands(seq_t seq, user_id author, bool counts) {
  if (seq < base_)
    return;
  if (seq - base_ >= places_.size())
    places_.resize(seq - base_ + 1);
  auto& at = places_[seq - base_];
  if (at.kind != place::unknown)
    return;
  at = {counts ? place::counts : place::passes, author};
  std::erase_if(waiting_, [&](const claim& x) {
    if (count(x).unknown != 0)
      return false;
    judge(x);
    return true;
  });
}

void unread::may_go(seq_t seq) {
  if (seq >= base_ && seq - base_ < places_.size() && places_[seq - base_].kind != place::passes)
    places_[seq - base_].kind = place::either;
}

void unread::may_go_before(seq_t seq) {
  kept_from_ = std::max(kept_from_, seq);
}

void unread::told(device_id to, user_id user, seq_t head, seq_t read, uint64_t count_told) {
  claim now{to, user, head, read, count_told};
  if (count(now).unknown != 0)
    waiting_.push_back(now);
  else
    judge(now);
}

void unread::forget(seq_t read) {
  for (auto& x : waiting_)
    read = std::min(read, x.read);
  for (; base_ <= read && !places_.empty(); ++base_)
    places_.pop_front();
}

unread::sum unread::count(const claim& x) const {
  sum all;
  auto end = base_ + places_.size();
  for (auto seq = std::max(x.read + 1, base_); seq <= x.head && seq < end; ++seq) {
    auto [at, author] = places_[seq - base_];
    if (at == place::counts && author == x.user)
      at = place::either;
    (seq < kept_from_ ? all.either : all.counting) += at == place::counts;
    all.either += at == place::either;
    all.unknown += at == place::unknown;
  }
  if (x.head >= end)
    all.unknown += x.head - std::max(x.read + 1, end) + 1;
  return all;
}

void unread::judge(const claim& x) {
  auto all = count(x);
  if (x.read + 1 < base_ && x.read < x.head)
    return; // An answer of long ago.
  if (all.counting <= x.count && x.count <= all.counting + all.unknown + all.either)
    return;
  faults_.add(faults_.unread, [&] {
    return in_words(id_) + ": from " + std::to_string(x.read) + " to " + std::to_string(x.head)
           + ", " + in_words(x.to) + ": is told of " + std::to_string(x.count)
           + " unread where there are " + std::to_string(all.counting);
  });
}

void unread::finish() {
  for (auto& x : waiting_)
    judge(x);
}

} // namespace parley::checker
