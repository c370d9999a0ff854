#include "tools/parley/script/script.hpp"

#include "schema/limits/requests.hpp"

// Contacts, presence, profiles.

namespace parley::chat {

status script::contacts() {
  wire::list_contacts first{{}, static_cast<uint32_t>(limits::page_rows), how_.contacts};
  return ask_pages<wire::contacts_page>(first, [this](const auto& page, auto& next) {
    for (auto& x : page.contacts) {
      print_value(x);
      next.after = x.user;
    }
    return page.more && !page.contacts.empty();
  });
}

status script::change_contact() {
  return ask<wire::change>(wire::change_contact{how_.to, how_.change, how_.text});
}

status script::presence() {
  wire::ask_presence what{{how_.names.begin(), how_.names.end()}};
  return ask<wire::presences>(what, [this](const wire::presences& all) {
    for (auto& x : all.found)
      print_value(x);
  });
}

status script::visibility() {
  if (how_.visibility)
    return ask<wire::done>(wire::set_presence{wire::presence_change::visibility, *how_.visibility});
  return ask<wire::presences>(wire::ask_presence{}, [](const wire::presences& x) {
    std::cout << name_of(x.visibility) << "\n";
  });
}

status script::profile() {
  if (how_.display_name || how_.avatar)
    return ask<wire::done>(wire::set_profile{how_.display_name, how_.avatar});
  return ask<wire::user_profile>(wire::ask_profile{how_.to},
                                 [&](const wire::user_profile& found) { print_value(found); });
}

status script::online() {
  wire::read_online_times what{how_.to, how_.since, how_.until};
  return ask<wire::online_times>(what, [this](const wire::online_times& found) {
    for (auto& x : found.days)
      print_value(x);
    if (how_.json)
      for (auto& x : found.sessions)
        std::cout << to_line(to_json(x)) << "\n";
  });
}

} // namespace parley::chat
