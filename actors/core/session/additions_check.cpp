#include "actors/core/session/additions_check.hpp"

#include "actors/core/session/app_fields.hpp"
#include "actors/core/session/policy_check.hpp"
#include "actors/core/timeline/wide_cursor.hpp"
#include "schema/client/content.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <cctype>

namespace parley::core {

namespace {

complaint check_short_text(const std::string& field, std::string_view x, size_t most) {
  if (x.size() > most)
    return over(most, "bytes in '" + field + "'");
  return is_utf8(x) ? ec::none : ec::bad_text;
}

complaint check_label(const std::string& field, std::string_view x) {
  auto is_allowed = [](unsigned char y) {
    return std::isalnum(y) != 0 || y == '.' || y == ':' || y == '_' || y == '-';
  };
  if (!x.empty() && x.size() <= limits::label_bytes && std::ranges::all_of(x, is_allowed))
    return ec::none;
  return {ec::malformed, "'" + field + "' must be 1 to " + std::to_string(limits::label_bytes)
                           + " of a-z A-Z 0-9 . : _ -"};
}

complaint check_poll(const wire::content& x) {
  auto& poll = *x.as_poll();
  if (!x.is_text() || x.body.empty())
    return {ec::malformed, "a poll needs a 'text', which is its question"};
  if (poll.options.size() < 2 || poll.options.size() > limits::poll_options)
    return {ec::malformed,
            "a poll must have 2 to " + std::to_string(limits::poll_options) + " 'options'"};
  if (poll.votes > poll.options.size())
    return {ec::malformed, "'votes' must not exceed the number of 'options'"};
  for (auto option : poll.options) {
    if (option.size() > limits::poll_option_bytes)
      return over(limits::poll_option_bytes, "bytes in an option of a poll");
    if (option.empty() || !is_utf8(option))
      return {ec::bad_text, "an option of a poll must be UTF-8 and not empty"};
  }
  return ec::none;
}

complaint check_wide_page(std::string_view x) {
  if (auto cursor = wide_cursor::from(x);
      cursor && cursor->open.size() <= limits::conversations_asked)
    return ec::none;
  return {ec::malformed, "'page' must be the 'next' of an answer"};
}

complaint check_search_filters(const auto& x) {
  if (!x.sender.empty() && !normalize_name(x.sender))
    return ec::bad_name;
  return x.files <= wire::file_filter::others ? check_extras(x.with) : ec::malformed;
}

struct has_added_field {
  bool operator()(const wire::content& x) const {
    return x.extra && x.extra->has_additions();
  }

  bool operator()(const wire::revise& x) const {
    return (*this)(x.what.content);
  }

  bool operator()(const wire::imported_message& x) const {
    return (*this)(x.content) || !x.annotations.empty() || x.apart || x.remind != 0
           || x.continues != 0;
  }

  bool operator()(const wire::import_batch& x) const {
    return (x.head && !x.head->picture.empty()) || !x.scheduled.empty()
           || std::ranges::any_of(x.messages, *this);
  }

  bool operator()(const wire::change_room& x) const {
    return x.what == wire::room_change::picture;
  }

  bool operator()(const wire::get_file& x) const {
    return x.picture;
  }

  bool operator()(const wire::list_reactions& x) const {
    return x.votes;
  }

  bool operator()(const wire::list_threads& x) const {
    return x.unread;
  }

  bool operator()(const wire::change_thread& x) const {
    return x.root == 0;
  }

  bool operator()(const wire::list_conversations& x) const {
    return !x.tags.empty() || !x.title.empty();
  }

  bool operator()(const wire::search& x) const {
    return !x.sender.empty() || x.files != wire::file_filter::none;
  }

  template <class T>
  bool operator()(const T& x) const {
    if constexpr (requires { x.content; })
      return (*this)(x.content);
    return false;
  }
};

} // namespace

complaint check_additions(const wire::content& x) {
  if (!x.extra || !x.extra->has_additions())
    return ec::none;
  auto& extra = *x.extra;
  if (x.as_sealed() != nullptr && (!extra.summary.empty() || !extra.push.empty() || extra.poll))
    return {
      ec::sealed_only,
      "a sealed message cannot have 'poll' or 'push', and its 'summary' must be inside its body"};
  return first_of(
    {check_short_text("summary", extra.summary, limits::summary_bytes),
     check_short_text("push.title", extra.push.title, limits::summary_bytes),
     check_short_text("push.text", extra.push.text, limits::summary_bytes),
     extra.push.sound.empty() ? ec::none : check_label("push.sound", extra.push.sound),
     extra.poll ? check_poll(x) : ec::none});
}

complaint check_picture(std::string_view bytes, size_t most) {
  if (bytes.size() > most)
    return over(most, "bytes in 'picture'");
  if (!bytes.empty() && wire::picture_type(bytes).empty())
    return {ec::malformed, "'picture' must be a PNG, JPEG, GIF or WebP"};
  return ec::none;
}

complaint check_additions(const wire::annotate& x) {
  if (!x.picture.empty() && (x.name != wire::link_preview || x.data.empty()))
    return {ec::malformed, "only the annotation 'preview' can have a 'picture', beside its 'data'"};
  return first_of({check_label("annotation", x.name), check_data(x.data, limits::annotation_bytes),
                   check_picture(x.picture, limits::link_picture_bytes)});
}

complaint check_additions(const wire::vote& x) {
  return x.options.size() > limits::poll_options ? over(limits::poll_options, "options") : ec::none;
}

complaint check_additions(const wire::send_signal& x) {
  return first_of({check_label("kind", x.kind), check_data(x.data, limits::signal_bytes)});
}

complaint check_additions(const wire::schedule& x) {
  if (x.content.as_sealed() != nullptr)
    return {ec::sealed_only, "a sealed message cannot be scheduled"};
  if (!wire::files_of(x.content).empty())
    return {ec::malformed, "a scheduled message cannot have files"};
  return x.at > 0 ? ec::none : complaint{ec::malformed, "'at' must be a time after 1970"};
}

complaint check_additions(const wire::list_scheduled& x) {
  return check_wide_page(x.page);
}

complaint check_additions(const wire::remind& x) {
  constexpr std::chrono::seconds most = limits::timer_ahead_max;
  return x.seconds > most.count() ? over(most.count(), "seconds before a reminder") : ec::none;
}

complaint check_additions(const wire::search& x) {
  return check_search_filters(x);
}

complaint check_additions(const wire::list_files& x) {
  return check_search_filters(x);
}

complaint check_additions(const wire::search_all& x) {
  if (x.text.empty() && x.files == wire::file_filter::none)
    return {ec::bad_text, "a search needs a 'text' or 'files'"};
  return first_of({check_short_text("text", x.text, limits::search_bytes), check_search_filters(x),
                   check_wide_page(x.page)});
}

complaint check_additions(const wire::unread_threads& x) {
  return check_wide_page(x.page);
}

complaint check_additions(const wire::query_rooms& x) {
  if (x.tags.empty() && x.type.empty() && x.name.empty())
    return {ec::malformed, "a query for rooms needs 'tags', a 'type' or a 'member'"};
  if (!x.name.empty() && !normalize_name(x.name))
    return ec::bad_name;
  return first_of(
    {check_tags(x.tags), check_rights_name_if_any(x.type, "room type"), check_wide_page(x.page)});
}

complaint check_additions(const wire::list_conversations& x) {
  if (x.wants_cursor() && has_added_field{}(x))
    return {ec::malformed, "a cursor is for the whole list: leave out 'tags' and 'title'"};
  return first_of({check_tags(x.tags), check_short_text("title", x.title, limits::title_bytes)});
}

bool has_additions(const wire::client_body& x) {
  return x.visit(has_added_field{});
}

} // namespace parley::core
