#include "schema/identity.hpp"
#include "tests/simulation/trouble.hpp"

#include <algorithm>
#include <memory>

// What operators and moderators do about trouble.

namespace parley::simulation {

/// As actors/admin/admin_query_cases.cpp does it.
void trouble::erase_all_of(device& one) {
  auto user = user_of(one.user());
  auto texts = texts_of(one.user(), [](conversation_id) { return true; });
  auto ordered = [this, texts](const outcome& x) {
    if (x.code == ec::none)
      eraser_.ordered(texts);
  };
  auto shards = scene_.all_shards();
  auto missing = std::make_shared<size_t>(shards.size());
  for (auto shard : shards)
    scene_.order(nobody_in(shard), erase_unlisted{user}, [=, this](const outcome& x) {
      if (x.code == ec::none && --*missing == 0)
        scene_.order(user, erase_user{}, ordered);
    });
}

void trouble::erase_some_text() {
  if (texts_.empty())
    return;
  auto& [text, x] = *std::next(texts_.begin(), scene_.roll(texts_.size()));
  if (x.stored.seq == 0)
    return;
  scene_.order(x.stored.conversation, erase_messages{{x.stored.seq}},
               [this, text = text](const outcome& done) {
                 if (done.code != ec::none)
                   return;
                 ++counted_["erased one by one"];
                 eraser_.ordered({text});
               });
}

/// As actors/admin/admin_query_cases.cpp does it. A lock lasts for half a second.
void trouble::decide_some_case() {
  using enum record::case_decision;
  if (reported_.empty())
    return;
  auto at = reported_[scene_.roll(reported_.size())];
  auto decision = std::array{dismissed, erased, locked}[scene_.roll(3)];
  auto until = scene_.wall() + 500'000;
  scene_.order(at.first, decide_case{at.second, 0, decision, until}, [=, this](const outcome& x) {
    if (x.code != ec::none)
      return;
    ++counted_["decided"];
    if (decision == erased)
      for (auto& [text, y] : texts_)
        if (at == std::pair{y.stored.conversation, y.stored.seq})
          eraser_.ordered({text});
    if (decision != locked)
      return;
    auto& author = std::get<std::string>(std::ranges::find(x.facts, "user", &fact::name)->value);
    scene_.order(user_of(author), suspend_account{until},
                 [this](const outcome& y) { counted_["locked"] += y.code == ec::none; });
  });
}

/// Not who is mentioned: the checker would take texts without the name for forged.
void trouble::depart(const std::string& user) {
  if (user == device::mentioned)
    return;
  auto own = devices_;
  std::erase_if(own, [&user](device* x) { return x->user() != user; });
  departure_.begin(std::move(own));
}

} // namespace parley::simulation
