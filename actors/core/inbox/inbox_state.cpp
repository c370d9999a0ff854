#include "actors/core/inbox/inbox_state.hpp"

#include <algorithm>

namespace parley::core {

online_device* inbox_state::device_of(session_id session) {
  for (auto& x : devices)
    if (x.who->session == session)
      return &x;
  return nullptr;
}

bool inbox_state::is_online(device_id id) const {
  return std::any_of(devices.begin(), devices.end(),
                     [id](const online_device& x) { return x.id == id; });
}

std::vector<device_id> inbox_state::devices_online() const {
  std::vector<device_id> result;
  for (auto& x : devices)
    result.push_back(x.id);
  return result;
}

record::device* inbox_state::known_device(device_id id) {
  if (!account)
    return nullptr;
  auto at = std::find_if(account->devices.begin(), account->devices.end(),
                         [id](const record::device& x) { return x.id == id; });
  return at == account->devices.end() ? nullptr : &*at;
}

bool inbox_state::is_locked() const {
  return account && (account->locked_by_app || account->locked_until > now.trusted());
}

effect inbox_state::account_row() {
  effect result;
  listed.follow(id, *account, result);
  result.put(keys::account(id), record::encode(*account));
  return result;
}

wire::visibility inbox_state::visibility() const noexcept {
  return account ? account->visibility : wire::visibility::nobody;
}

void inbox_state::show_everywhere(const show& x) const {
  for (auto& to : devices)
    if (x.live)
      out->push_live(to.who->session, x.bytes);
    else if (to.cursors_loaded && (!x.droppable || to.window.has_space_for_page()))
      out->answer(to.who->session, 0, x.bytes);
}

} // namespace parley::core
