#include "tools/parley/console/commands.hpp"
#include "tools/render/render.hpp"

// How users want to be shown, and when one was online.

namespace parley::chat {

void commands::profile(const command& x) {
  auto who = x.words.empty() ? std::string_view{} : std::string_view{x.words[0]};
  ask<wire::user_profile>(wire::ask_profile{who}, [this](const wire::user_profile& found) {
    view_.say("  " + to_text(found));
  });
}

void commands::change_profile(const wire::set_profile& change) {
  ask<wire::done>(change, [this](const wire::done&) { view_.say("  changed"); });
}

void commands::display_name(const command& x) {
  change_profile({.display_name = x.line});
}

void commands::avatar(const command& x) {
  change_profile({.avatar = x.line});
}

void commands::online(const command&) {
  ask<wire::online_times>(wire::read_online_times{}, [this](const wire::online_times& found) {
    for (auto& x : found.days)
      view_.say("  " + to_text(x));
  });
}

} // namespace parley::chat
