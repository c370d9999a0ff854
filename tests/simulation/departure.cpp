#include "tests/simulation/departure.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/simulation/eraser.hpp"
#include "tests/support/read_row.hpp"

#include <algorithm>
#include <utility>

namespace parley::simulation {

void departure::begin(std::vector<device*> devices) {
  if (!user_.empty())
    return;
  devices_ = std::move(devices);
  user_ = devices_.front()->user();
  for (auto one : devices_)
    one->retire();
  if (scene_.roll(2) == 0)
    devices_.front()->ask(wire::close_account{}, [this] { closed_ = true; });
}

/// Who is told that there is no such user takes it for closed.
void departure::order() {
  scene_.order(user_of(user_), close_for_good{}, [this](const outcome& x) {
    closed_ |= x.code == ec::none || x.code == ec::unknown_user;
  });
}

void departure::look_after() {
  if (user_.empty() || !again_.is_due(scene_.time()))
    return;
  if (!closed_)
    order();
  for (auto one : devices_) {
    one->retire();
    if (closed_ && !one->online() && !one->is_shut_out()) {
      one->disconnect();
      one->connect();
    }
  }
}

bool departure::is_over() const {
  auto over = user_.empty() || closed_;
  scene_.look_at_disks([&](const store& disk) {
    for (auto shard : scene_.all_shards())
      (void)disk.scan(keys::outbox(shard), [&over](auto, auto) { return over = false; });
  });
  return over;
}

bool departure::is_unheard_of(const store& disk, user_id owner, const record::contact& row) const {
  auto has_heard = [owner](const device* one) { return one->has_heard_of(owner); };
  return (row.state == wire::contact_state::none || row.state == wire::contact_state::asking)
         && !read_row(disk, keys::member(direct_conversation(owner, row.user), row.user))
         && std::ranges::none_of(devices_, has_heard);
}

std::string departure::traces_of_user(const store& disk) const {
  auto user = user_of(user_);
  auto may_stay = [&](std::string_view at, std::string_view value) {
    return at[1] == 'x' || at[1] == 'E'
           || (at[1] == 'k'
               && is_unheard_of(disk, keys::user_at_end(at.substr(0, at.size() - 16)),
                                *record::decode<record::contact>(value)));
  };
  std::string why;
  (void)disk.scan({key{}.byte(0), key{}.byte(shard_count)}, [&](auto at, auto value) {
    if (has_text(value, user_) && !may_stay(at, value))
      why += "the name " + user_ + " is in a row " + at[1] + "\n";
    return true;
  });
  for (auto& own :
       {keys::mailboxes(user), keys::contacts(user), keys::invitations(user), keys::unlisted(user)})
    (void)disk.scan(own, [&](auto at, auto) {
      why += user_ + " still has a row " + at[1] + "\n";
      return true;
    });
  return why;
}

std::string departure::broken_promises(const std::set<std::string>& texts, tally& counted) const {
  if (user_.empty())
    return {};
  ++counted["closed accounts"];
  std::string why = closed_ ? "" : "the account of " + user_ + " is never closed\n";
  for (auto one : devices_)
    if (one->online() || !one->is_shut_out())
      why += "a device of " + user_ + (one->online() ? " stays connected\n" : " is not refused\n");
  auto count_notice = [&counted](auto, std::string_view value) {
    counted["notices without a name"] += has_text(value, std::string{deleted_name});
    return true;
  };
  scene_.look_at_disks([&](const store& disk) {
    why += traces_of(texts, disk, false) + traces_of_user(disk);
    for (auto shard : scene_.all_shards())
      (void)disk.scan(keys::notices(shard), count_notice);
  });
  return why;
}

} // namespace parley::simulation
