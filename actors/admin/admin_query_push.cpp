#include "actors/admin/admin_query.hpp"
#include "actors/core/push/credentials.hpp"
#include "actors/core/settings/push_changes.hpp"

#include <utility>

// Push apps. They stand in the row of webhooks, and so shard 0 decides a change and all shards copy
// it; so do the operators' settings. The credentials are checked here, because inboxes have no code
// for keys.

namespace parley {

namespace {

bool changes_credentials(const change_push& x) {
  return x.what == change_push::verb::change
         && (x.sets & ~(change_push::off | change_push::text)) != 0;
}

/// Returns what is wrong with the app as the change would leave it. Shard 0 refuses all else.
std::string check_changed_app(const change_push& x, push_app app) {
  auto replaces_web_key =
    app.provider == wire::push_provider::web && (x.sets & change_push::key) != 0;
  if (x.values.provider != app.provider || replaces_web_key)
    return {};
  core::set_app_values(x, app);
  return core::check_app(app);
}

} // namespace

/// If not, the operator is told why.
bool admin_query_state::has_push() {
  auto code = dir_->refusal_for(record::format_with_push);
  if (code != ec::none)
    refuse(code, "push notifications need disk format " + std::to_string(record::format_with_push)
                   + " on all nodes");
  return code == ec::none;
}

void admin_query_state::command_settings(admin::give_command& x) {
  auto change = std::get_if<change_push>(&x.what);
  std::string wrong;
  if (change != nullptr && change->what == change_push::verb::add) {
    core::complete_app(change->values);
    wrong = core::check_app(change->values);
  } else if (change != nullptr && changes_credentials(*change)) {
    if (!knows_settings())
      return;
    auto known = dir_->settings.get();
    auto app = known ? known->push.find(change->values.name) : nullptr;
    if (app == nullptr)
      return refuse(ec::no_request, "this node has no push app of that name: see `push list`");
    wrong = check_changed_app(*change, *app);
  }
  if (!wrong.empty())
    return refuse(ec::malformed, wrong);
  send_to_inbox(nobody_in({0}), x.what, record_with_change());
}

void admin_query_state::show_settings_outcomes(const admin::give_command& x) {
  if (second_round_)
    return show_webhooks_so_far(x);
  if (refusal_ != ec::none) {
    auto reason = found_.empty() ? nullptr : std::get_if<std::string>(&found_.front().value);
    return refuse(refusal_, reason != nullptr ? std::string_view{*reason} : "");
  }
  if (is_any<show_push, show_setup>(x.what))
    return answer(std::move(found_));
  copy_to_every_shard();
}

} // namespace parley
