#include "node/secrets/service_token_keeper.hpp"

#include "actors/admin_endpoint.hpp"
#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/log.hpp"
#include "node/ask_node.hpp"
#include "persistence/secrets.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <utility>

namespace parley {

service_token_keeper::service_token_keeper(std::filesystem::path file,
                                           std::shared_ptr<const store> disk, directory_ptr dir)
    : file_(std::move(file)), disk_(std::move(disk)), dir_(std::move(dir)) {
  // nop
}

status service_token_keeper::look(const std::vector<uint64_t>& keys,
                                  std::vector<uint64_t>& dropped) {
  auto row = dir_->agreed_format >= record::format_with_setup ? read_account() : std::nullopt;
  auto account = row ? record::decode<record::account>(*row) : std::nullopt;
  if (!account)
    return {};
  valid_ = core::valid_token_names(*account);
  auto is_valid = [this](uint64_t name) { return std::ranges::count(valid_, name) != 0; };
  std::erase_if(dropped, [&is_valid](uint64_t name) { return !is_valid(name); });
  for (auto name : dropped)
    order({.ends = true, .only = name});
  if (!core::has_renewed_token(*account)) {
    for (auto name : keys)
      if (name != keys.front() && is_valid(name))
        order({.only = name});
    return {};
  }
  if (read_hex(file_) == account->renewed_token)
    return {};
  auto written = write_secret(file_, account->renewed_token);
  if (written.ok())
    log::info("event=service-token-written");
  return written;
}

/// Returns nothing if the row is not to be had now.
std::optional<std::string> service_token_keeper::read_account() const {
  auto at = keys::account(user_of(service_name));
  auto& group = dir_->groups[keys::group_of(at).value];
  std::optional<std::string> result;
  if (dir_->replicas.empty() || group.current)
    return read_row(*disk_, at, result).ok() ? result : std::nullopt;
  if (group.leader == 0)
    return result;
  caf::scoped_actor self{dir_->fetcher->home_system()};
  self->send(dir_->fetcher, load{map_group, 1, {query::of_row(at)}});
  self->receive(
    [&result](const rows& x) {
      if (x.code == ec::none && !x.results.empty() && !x.results[0].empty())
        result = std::string{x.results[0][0].value.bytes()};
    },
    caf::after(limits::report_within) >> [] {});
  return result;
}

/// Each node repeats it until the row shows the change.
void service_token_keeper::order(const change_service_token& x) const {
  if (auto endpoint = dir_->operators.load().lock())
    (void)ask_node(endpoint,
                   admin::give_command{std::string{service_name}, x, "the cluster key changes"},
                   {"this node", admin::key_kind::node});
}

} // namespace parley
