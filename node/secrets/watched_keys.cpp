#include "node/secrets/watched_keys.hpp"

#include "actors/log.hpp"
#include "persistence/data_key.hpp"
#include "schema/id_text.hpp"

#include <algorithm>
#include <utility>

namespace parley {

core::keys_of_others keys_of_peers(const peer_book& peers, const std::string& option) {
  core::keys_of_others result;
  for (auto& [node, peer] : peers.all()) {
    ++result.nodes;
    if (auto info = peers.info_of(node)) {
      auto at = std::ranges::find(info->settings, option, &shared_setting::name);
      result.heard[node] = at != info->settings.end() ? *at : shared_setting{};
    }
  }
  return result;
}

watched_keys::watched_keys(std::string option, std::filesystem::path file, shared_keys used,
                           const std::vector<uint64_t>& wrote_with)
    : option_(std::move(option)), file_(std::move(file)), used_(std::move(used)),
      listed_(used_.get()), last_read_(listed_) {
  auto keys = listed_;
  std::stable_partition(keys.begin(), keys.end(), [&wrote_with](const std::string& x) {
    return std::ranges::count(wrote_with, key_name(x)) != 0;
  });
  used_.set(std::move(keys));
}

/// An operator may give a pipe, or take the file away after the start.
void watched_keys::read() {
  if (std::error_code ignored; !std::filesystem::is_regular_file(file_, ignored))
    return;
  key_list keys;
  auto done = option_ == "--cluster-key" ? status{} : check_private(file_);
  if (done.ok())
    done = read_keys(file_, keys);
  if (!done.ok())
    keys.clear();
  if (std::exchange(last_read_, keys) != keys)
    return;
  failure_ = done.text;
  if (done.ok())
    listed_ = std::move(keys);
}

std::string watched_keys::follow(const peer_book& peers, const std::string& need) {
  read();
  auto known = used();
  if (known == listed_)
    return failure_;
  auto choice =
    core::choose_keys(key_names(listed_), key_names(known), keys_of_peers(peers, option_), need);
  if (choice.keys != key_names(known)) {
    known.insert(known.end(), listed_.begin(), listed_.end());
    key_list next;
    for (auto name : choice.keys)
      next.push_back(*std::ranges::find(known, name, key_name));
    used_.set(std::move(next));
    log::info("event=keys-changed option={} writes={} keys={}", option_,
              in_hex(choice.keys.front()), choice.keys.size());
  }
  return failure_.empty() ? choice.obstacle : failure_;
}

fact watched_keys::describe(const peer_book& peers, const std::string& need) const {
  auto names = key_names(used());
  auto others = names.size() > 1 ? keys_of_peers(peers, option_) : core::keys_of_others{};
  auto state_of = [&](uint64_t name) -> std::pair<std::string, std::string> {
    if (name == names.front())
      return {"writes", ""};
    if (name == key_name(listed_.front()))
      return {"waits", others.why_not_write_with(name)};
    if (auto why = others.why_not_drop(name); !why.empty())
      return {"needed", why};
    return {need.empty() ? "opens" : "needed", need};
  };
  fact result{option_.substr(2) + "s", fact::list{names.size()}};
  for (auto name : names) {
    auto [state, why] = state_of(name);
    result.facts.push_back({"key", in_hex(name), {{"state", state}, {"because", why}}});
  }
  return result;
}

} // namespace parley
