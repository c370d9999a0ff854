#include "actors/core/inbox/people/profile.hpp"

#include "actors/core/inbox/people/finder.hpp"
#include "actors/core/mail/before_send.hpp"
#include "actors/core/policy/judged_text.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/avatar.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/people.hpp"

namespace parley::core {

profile::profile(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people) {
  // nop
}

void profile::decide(const waiting_request& x, const wire::set_profile& body) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  auto& shown = state_.account->profile;
  auto display_name = body.display_name.value_or(shown.display_name);
  auto is_news = display_name != shown.display_name;
  if (auto code = state_.settings && is_news
                    ? verdict_on(*state_.settings, *x.from, {}, x.what.body)
                    : ec::none;
      code != ec::none)
    return io_.refuse(x, {code, x.from->refusal});
  auto is_judged = is_news && !x.from->is_service();
  auto app = is_judged && has_app_words(state_.settings) ? state_.app_policy.get() : nullptr;
  if (app != nullptr && app->has_failed())
    return io_.refuse(x, app->failure());
  auto name = judge_text(
    display_name, cut_to(x.from->replacement, is_news ? limits::display_name_bytes : 0),
    {is_judged ? state_.tenant_policy.words() : nullptr, app != nullptr ? app->words() : nullptr});
  if (name.refused || !name.flagged.empty()) // A case needs a message.
    return io_.refuse(x, {ec::refused, std::string{has_listed_word}});
  if (is_news)
    shown.display_name = name.text;
  if (body.avatar && *body.avatar != shown.avatar)
    shown.set_avatar(*body.avatar, x.from->is_service());
  io_.commit_for(x, state_.account_row(), [this, x] { io_.answer(x, wire::done{}); });
}

void profile::decide(const waiting_request& x, const wire::ask_profile&) {
  if (!is_shown(x))
    return;
  auto shown = profile_of(state_.id, *state_.account, x.from->is_service());
  shown.data = state_.account->data;
  if (x.from->user == state_.id && !x.from->is_service())
    shown.can = names_in(user_rights, ~state_.denied());
  io_.answer_from_memory(x, shown);
}

void profile::decide(const waiting_request& x, const wire::get_avatar& body) {
  if (!is_shown(x))
    return;
  auto named = avatar_file(state_.account->profile.avatar);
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

/// Who tries many names gets one answer for all strangers, whether there is such a user or not.
bool profile::is_shown(const waiting_request& x) {
  auto known = people_.find(x.from->user);
  auto chats = state_.list.contains(direct_conversation(state_.id, x.from->user));
  auto stranger = x.from->user != state_.id && !chats && (known == nullptr || !known->contact);
  if (x.what.probing && stranger) {
    refuse_probing(x, io_);
    return false;
  }
  if (!state_.is_open())
    io_.commit_for(x, {}, [this, x] {
      state_.out->count(ec::unknown_user, x.from->tenant, state_.now);
      io_.answer(x, wire::make_error(ec::unknown_user));
      ++state_.out->parcel_for(x.from->session).misses;
    });
  return state_.is_open();
}

} // namespace parley::core
