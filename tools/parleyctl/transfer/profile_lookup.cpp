#include "tools/parleyctl/transfer/profile_lookup.hpp"

#include <algorithm>
#include <numeric>
#include <thread>

namespace parley::ctl::transfer {

namespace {

/// Together far longer than an election.
constexpr int profile_attempts = 100;
constexpr std::chrono::milliseconds profile_pause{200};

} // namespace

bool has_account(node_session& node, std::string_view name) {
  try {
    node.ask<wire::contacts_page>(wire::list_blocks{name, {}, 1});
    return true;
  } catch (const refused& why) {
    if (why.code != ec::unknown_user)
      throw;
    return false;
  }
}

void look_up_profiles(node_session& node, const std::vector<std::string_view>& names,
                      const std::function<bool(size_t)>& matters,
                      const std::function<void(size_t, const wire::user_profile&)>& found) {
  std::vector<size_t> open(names.size());
  std::iota(open.begin(), open.end(), 0);
  for (int attempt = 0; !open.empty(); ++attempt) {
    if (attempt == profile_attempts)
      throw command_failed{failed, "the node cannot read the profile of "
                                     + std::string{names[open.front()]}};
    if (attempt != 0)
      std::this_thread::sleep_for(profile_pause);
    auto page = node.ask<wire::profiles>(wire::ask_people{names, {wire::with_data}});
    std::erase_if(open, [&](size_t i) {
      auto at = std::ranges::find(page.people, names[i], &wire::user_profile::name);
      if (at != page.people.end())
        found(i, *at);
      return at != page.people.end() || !matters(i) || !has_account(node, names[i]);
    });
  }
}

} // namespace parley::ctl::transfer
