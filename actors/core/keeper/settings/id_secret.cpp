#include "actors/core/keeper/settings/id_secret.hpp"

#include "schema/app_ids.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

namespace parley::core {

std::optional<effect> id_secret::learn(const rows& found) {
  effect change;
  for (auto& row : found.results[0]) {
    auto stored = record::decode<record::id_secret>(row.value.bytes());
    if (!stored || stored->bytes.empty())
      return std::nullopt;
    known_ = std::make_unique<std::string>(stored->bytes);
  }
  if (!known_) {
    known_ = std::make_unique<std::string>(make_token());
    change.put(keys::id_secret(), record::encode(record::id_secret{*known_}));
  }
  return change;
}

void id_secret::decide(const waiting_request& x, const wire::resolve&) {
  io_.load({query::of_row(keys::id_secret())}, [this, x](const rows& found) {
    auto change = learn(found);
    if (!change)
      return io_.refuse(x, {ec::storage_failed, "the id secret is damaged"});
    io_.commit_for(x, *std::move(change), [this, to = x.from->session] {
      state_.out->parcel_for(to).id_secret = *known_;
    });
  });
}

void id_secret::execute(uint64_t ticket, const resolve_name& x) {
  auto refuse = [this, ticket](ec code) { state_.out->outcomes.push_back({ticket, code}); };
  auto answer = [this, ticket](const std::string& name) {
    state_.out->outcomes.push_back({ticket, ec::none, {{"name", name}}});
  };
  if (state_.id != nobody_in({0}) || !is_marked(x.text))
    return refuse(ec::malformed);
  if (state_.format < record::format_with_apps)
    return refuse(ec::unsupported);
  io_.load({query::of_row(keys::id_secret())}, [=, this, text = x.text](const rows& found) {
    auto change = learn(found);
    if (!change)
      return refuse(ec::storage_failed);
    io_.commit(*std::move(change), [=, this] { answer(resolved_text(*known_, text)); });
  });
}

} // namespace parley::core
