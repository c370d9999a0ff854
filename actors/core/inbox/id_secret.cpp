#include "actors/core/inbox/id_secret.hpp"

#include "schema/identity.hpp"

namespace parley::core {

void id_secret::decide(const waiting_request& x, const wire::resolve&) {
  io_.load({query::of_row(keys::id_secret())}, [this, x](const rows& found) {
    effect change;
    for (auto& row : found.results[0]) {
      auto stored = record::decode<record::id_secret>(row.value.bytes());
      if (!stored || stored->bytes.empty())
        return io_.refuse(x, {ec::storage_failed, "the id secret is damaged"});
      known_ = std::make_unique<std::string>(stored->bytes);
    }
    if (!known_) {
      known_ = std::make_unique<std::string>(make_token());
      change.put(keys::id_secret(), record::encode(record::id_secret{*known_}));
    }
    io_.commit_for(x, std::move(change), [this, to = x.from->session] {
      state_.out->parcel_for(to).id_secret = *known_;
    });
  });
}

} // namespace parley::core
