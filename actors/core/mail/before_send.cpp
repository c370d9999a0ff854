#include "actors/core/mail/before_send.hpp"

#include "schema/client/written_texts.hpp"

namespace parley {

namespace {

struct question_in {
  using result = std::optional<question>;

  static result of_text(std::string_view about, std::string_view text) {
    return text.empty() ? result{} : question{about, {{}, text}};
  }

  result operator()(const wire::send& x) const {
    return question{"message", x.content};
  }

  result operator()(const wire::schedule& x) const {
    return question{"message", x.content};
  }

  result operator()(const wire::revise& x) const {
    if (x.what.kind == wire::revision_kind::react)
      return of_text("reaction", x.what.reaction);
    return x.what.kind == wire::revision_kind::edit ? question{"edit", x.what.content} : result{};
  }

  result operator()(const wire::change_contact& x) const {
    return x.what == wire::contact_change::request ? of_text("greeting", x.text) : result{};
  }

  result operator()(const wire::create_room& x) const {
    return of_text("title", x.title);
  }

  result operator()(const wire::change_room& x) const {
    if (x.what == wire::room_change::announcement)
      return of_text("announcement", x.text);
    return x.what == wire::room_change::title ? of_text("title", x.text) : result{};
  }

  result operator()(const wire::set_profile& x) const {
    return x.display_name ? of_text("display_name", *x.display_name) : result{};
  }

  template <class T>
  result operator()(const T&) const {
    return {};
  }
};

/// A hook for texts also applies to a custom message that shows a text, such as its summary.
bool hook_applies_to(const webhook& hook, const wire::content& x) {
  auto has_text = false;
  wire::for_each_text(x, [&has_text](wire::text_field, std::string_view) { has_text = true; });
  return hook.covers(x) || (has_text && hook.covers(wire::content{}));
}

} // namespace

std::optional<question> question_for(const webhook& hook, const origin& from, conversation_id in,
                                     const wire::client_body& x) {
  if (from.is_service() || !hook.covers(in) || !hook.covers_tenant(from.tenant))
    return std::nullopt;
  auto asked = x.visit(question_in{});
  return asked && hook_applies_to(hook, asked->what) ? asked : std::nullopt;
}

ec verdict_on(const cluster_settings& all, const origin& from, conversation_id in,
              const wire::client_body& x) {
  if (from.verdict != verdict::none)
    return from.verdict == verdict::refused ? ec::refused : ec::none;
  auto hook = all.before_send();
  return hook != nullptr && question_for(*hook, from, in, x) ? ec::retry : ec::none;
}

} // namespace parley
