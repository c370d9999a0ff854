#include "tools/swarm/app_screen.hpp"

#include "tools/client/app_requests.hpp"

namespace parley::swarm {

namespace {

constexpr auto ignore = [](const wire::error&, const auto&) {};

} // namespace

void app_screen::start() {
  if (!client_.has_feature(wire::feature_exact_list))
    return;
  open_.clear();
  client_.request<wire::conversations_page>(
    client::as_app::changes(cursor_, client_.has_feature(wire::feature_compact)),
    [this](const wire::error& error, const wire::conversations_page& page) {
      if (error.code == ec::none)
        take(page);
    });
}

void app_screen::take(const wire::conversations_page& page) {
  cursor_ = page.cursor;
  for (const auto& x : page.conversations)
    if (x.kind == wire::conversation_kind::direct && peers_.size() < client::as_app::rows_per_page)
      peers_.emplace(x.title);
  if (!peers_.empty())
    client_.request<wire::profiles>(wire::ask_people{{peers_.begin(), peers_.end()}}, ignore);
}

void app_screen::show(const wire::message& x) {
  if (open_.insert(x.conversation).second) {
    client_.request<wire::history_page>(client::as_app::last_page(x.conversation), ignore);
    client_.request<wire::members_page>(client::as_app::first_members(x.conversation), ignore);
  }
  client_.request<wire::counts>(
    client::as_app::mark({x.conversation, x.seq}, client_.has_feature(wire::feature_compact)),
    ignore);
}

} // namespace parley::swarm
