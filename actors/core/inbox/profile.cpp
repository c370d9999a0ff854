#include "actors/core/inbox/profile.hpp"

#include "schema/avatar.hpp"

namespace parley::core {

profile::profile(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people) {
  // nop
}

void profile::decide(const waiting_request& x, const wire::set_profile& body) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  state_.account->profile = {std::string{body.shown.display_name}, std::string{body.shown.avatar}};
  io_.commit_for(x, state_.account_row(), [this, x] { io_.answer(x, wire::done{}); });
}

void profile::decide(const waiting_request& x, const wire::ask_profile&) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  auto& account = *state_.account;
  io_.answer_from_memory(x, wire::user_profile{state_.id, account.name, shown_to(x.from->user),
                                               account.role == record::role::service});
}

void profile::decide(const waiting_request& x, const wire::get_avatar& body) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  auto named = avatar_file(shown_to(x.from->user).avatar);
  if (!named || named->hash_bytes() != body.hash)
    return io_.refuse(x, ec::unknown_file);
  query row{keys::with_prefix(keys::kept_file(state_.id, named->id()))};
  io_.load({row}, [this, x, body](const rows& found) {
    auto& all = found.results[0];
    auto kept =
      all.empty() ? std::nullopt : record::decode<record::kept_file>(all[0].value.bytes());
    if (!kept || kept->file.hash_bytes() != body.hash)
      return io_.refuse(x, ec::unknown_file); // A hash opens nobody else's file.
    if (kept->file.size > limits::avatar_file_bytes)
      return io_.refuse(x, ec::too_large);
    state_.out->files.push_back(
      get_piece{{x.from->session, x.what.number}, kept->file, shard_of(state_.id), body.offset});
  });
}

wire::profile profile::shown_to(user_id asker) const {
  if (auto known = people_.find(asker); known != nullptr && known->blocked)
    return {};
  return {state_.account->profile.display_name, state_.account->profile.avatar};
}

} // namespace parley::core
