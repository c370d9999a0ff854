#include "actors/core/session/app_fields.hpp"

#include "actors/core/policy/word_filter.hpp"
#include "actors/core/session/additions_check.hpp"
#include "actors/core/session/requests.hpp"
#include "actors/core/session/rich_check.hpp"
#include "schema/client/moved_state.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

namespace {

static_assert(record::format_with_sealing == record::format_with_apps
                && record::format_with_rich_messages == record::format_with_apps
                && record::format_with_push == record::format_with_apps,
              "one format has them all");

bool is_new_content(const wire::content& x) {
  return x.has_data() || x.as_sealed() != nullptr || is_rich(x);
}

struct has_app_field {
  bool operator()(const wire::create_room& x) const {
    return x.managed || !x.key.empty() || x.history != wire::history_access::joined
           || x.has_app_fields();
  }

  bool operator()(const wire::change_room& x) const {
    return x.what >= wire::room_change::history;
  }

  bool operator()(const wire::change_members& x) const {
    return x.what == wire::member_change::data;
  }

  bool operator()(const wire::import_account& x) const {
    return x.temporary || !x.id.empty();
  }

  bool operator()(const wire::revise& x) const {
    return is_new_content(x.what.content);
  }

  bool operator()(const wire::grow& x) const {
    return x.stoppable || is_new_content(x.content);
  }

  bool operator()(const wire::list_conversations& x) const {
    return !x.tag.empty() || x.unread;
  }

  bool operator()(const wire::change_conversation& x) const {
    return x.what >= wire::conversation_change::mark_unread;
  }

  bool operator()(const wire::read_history& x) const {
    return x.thread != 0 || x.pinned;
  }

  bool operator()(const wire::search& x) const {
    return x.prefix;
  }

  bool operator()(const wire::report& x) const {
    return !x.secrets.empty();
  }

  bool operator()(const wire::set_privacy& x) const {
    return x.what == wire::privacy_change::listed;
  }

  template <class T>
  bool operator()(const T& x) const {
    if constexpr (requires { x.content; })
      return is_new_content(x.content);
    if constexpr (requires { x.thumbnail; })
      return x.index != 0 || x.thumbnail;
    return false;
  }
};

struct has_policy_field {
  bool operator()(const wire::create_room& x) const {
    return !x.type.empty();
  }

  bool operator()(const wire::change_room& x) const {
    return x.what == wire::room_change::type;
  }

  bool operator()(const wire::change_members& x) const {
    return x.what == wire::member_change::app_role;
  }

  bool operator()(const wire::put_user& x) const {
    return x.changes.rights;
  }

  bool operator()(const wire::import_batch& x) const {
    auto has_role = [](const wire::member_state& y) { return !y.app_role.empty(); };
    return (x.head && !x.head->type.empty()) || !x.outsiders.empty()
           || std::ranges::any_of(x.members, has_role);
  }

  template <class T>
  bool operator()(const T& x) const {
    if constexpr (requires { x.tenant; })
      return !x.tenant.empty();
    return false;
  }
};

struct has_exact_list_field {
  bool operator()(const wire::list_conversations& x) const {
    return x.current || x.previews || x.compact;
  }

  bool operator()(const wire::read_history& x) const {
    return x.folded;
  }

  template <class T>
  bool operator()(const T& x) const {
    if constexpr (requires { x.unseen_from; })
      return x.unseen_from != 0;
    return false;
  }
};

/// Older nodes answer a list without `by_sort_time`, and their page says so.
struct has_channel_field {
  bool operator()(const wire::room_type& x) const {
    return !x.watcher_role.empty();
  }

  bool operator()(const wire::read_history& x) const {
    return x.skip != wire::skipped_events::none;
  }

  bool operator()(const wire::list_members& x) const {
    return !x.prefix.empty();
  }

  bool operator()(const wire::put_user& x) const {
    return x.changes.moderator;
  }

  bool operator()(const wire::set_push& x) const {
    return x.thread_mentions == true;
  }

  template <class T>
  bool operator()(const T&) const {
    return false;
  }
};

struct has_settings_field {
  bool operator()(const wire::room_type& x) const {
    return !x.preset.empty();
  }

  bool operator()(const wire::change_room& x) const {
    return x.if_changed;
  }

  /// An older node would refuse the words that a list exempts.
  bool operator()(const wire::put_words& x) const {
    return std::ranges::any_of(entries_of(x.lines), is_exemption);
  }

  template <class T>
  bool operator()(const T&) const {
    return false;
  }
};

struct needs_safe_defaults {
  bool operator()(const wire::put_user& x) const {
    return x.adopt;
  }

  bool operator()(const wire::set_profile& x) const {
    return !x.display_name || !x.avatar;
  }

  bool operator()(const wire::put_settings&) const {
    return true;
  }

  bool operator()(const wire::set_roster& x) const {
    return x.add_only || !x.title;
  }

  template <class T>
  bool operator()(const T&) const {
    return false;
  }
};

struct has_spans {
  bool operator()(const wire::revise& x) const {
    return x.what.content.has_mention_spans();
  }

  bool operator()(const wire::import_batch& x) const {
    return std::ranges::any_of(x.messages, *this);
  }

  template <class T>
  bool operator()(const T& x) const {
    if constexpr (requires { x.content; })
      return x.content.has_mention_spans();
    return false;
  }
};

} // namespace

uint16_t format_of(const wire::client_body& x) {
  if (x.visit(needs_safe_defaults{}))
    return record::format_with_safe_defaults;
  if (x.visit(has_settings_field{}))
    return record::format_with_app_settings;
  if (x.visit(has_channel_field{}))
    return record::format_with_channels;
  if (x.visit(has_exact_list_field{}))
    return record::format_with_list_index;
  if (auto type = std::get_if<wire::room_type>(&x); type != nullptr && type->push_every_message)
    return record::format_with_large_rooms;
  if (has_additions(x))
    return record::format_with_additions;
  if (x.visit(has_policy_field{}))
    return record::format_with_policy;
  if (x.visit(has_spans{}))
    return record::format_with_mention_spans;
  if (auto batch = std::get_if<wire::import_batch>(&x); batch != nullptr && has_moved_state(*batch))
    return record::format_with_whole_moves;
  if (auto user = std::get_if<wire::put_user>(&x); user != nullptr && user->locked_until != 0)
    return record::format_with_whole_moves;
  if (auto commit = std::get_if<wire::commit_keys>(&x);
      commit != nullptr && !commit->readers.empty())
    return record::format_with_readers;
  if (auto room = std::get_if<wire::create_room>(&x); room != nullptr && room->sealed)
    return record::format_with_readers;
  if (auto notices = std::get_if<wire::read_notices>(&x); notices != nullptr && notices->app_ids)
    return record::format_with_ids_for_backends;
  if (auto list = std::get_if<wire::list_conversations>(&x);
      list != nullptr && list->wants_cursor())
    return record::format_with_changes;
  auto extras = extras_of(x);
  auto is_new = (extras != nullptr && !extras->empty()) || x.visit(has_app_field{});
  return std::max(row_of(x).format, is_new ? record::format_with_apps : uint16_t{0});
}

const wire::extras* extras_of(const wire::client_body& x) {
  return x.visit([](const auto& y) -> const wire::extras* {
    if constexpr (requires { y.with; })
      return &y.with;
    return nullptr;
  });
}

complaint check_data(std::string_view x, size_t most) {
  if (x.size() > most)
    return over(most, "bytes in 'data'");
  if (x.empty() || wire::is_app_data(x))
    return ec::none;
  return {ec::malformed, "'data' must be a JSON object of at most "
                           + std::to_string(limits::data_nesting) + " levels"};
}

complaint check_patch(std::string_view x, size_t most) {
  return x.size() > 2 * most ? over(most, "bytes in 'data'") : check_data(x, 2 * most);
}

complaint check_directory(std::string_view x) {
  if (x.size() > limits::directory_bytes)
    return over(limits::directory_bytes, "bytes in the name of a directory");
  return is_utf8(x) ? ec::none : ec::bad_text;
}

complaint check_tags(const std::vector<std::string_view>& xs) {
  if (xs.size() > limits::tags_per_room)
    return over(limits::tags_per_room, "tags");
  for (auto x : xs) {
    if (x.size() > limits::tag_bytes)
      return over(limits::tag_bytes, "bytes in a tag");
    if (x.empty() || x.starts_with('@') || !is_utf8(x))
      return {ec::bad_text, "a tag must be non-empty UTF-8 and must not begin with @"};
  }
  return ec::none;
}

complaint check_extras(const wire::extras& xs) {
  for (auto x : xs)
    if (x != wire::with_people && x != wire::with_data)
      return {ec::malformed, "'with' can contain only people and data"};
  return ec::none;
}

complaint check_lease(uint32_t seconds) {
  if (std::chrono::seconds lease{seconds};
      seconds == 0 || (lease >= limits::feed_lease_min && lease <= limits::feed_lease_max))
    return ec::none;
  return {ec::malformed, "a lease must last " + std::to_string(limits::feed_lease_min.count())
                           + " to " + std::to_string(limits::feed_lease_max.count()) + " seconds"};
}

} // namespace parley::core
