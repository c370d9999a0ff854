#include "actors/core/inbox/delivery/listed_tenants.hpp"

#include "schema/limits/requests.hpp"

#include <utility>

namespace parley::core {

void listed_tenants::when_known(const waiting_request& x, const std::function<void()>& then) {
  if (!applies_to(*x.from))
    return then();
  std::erase_if(*tenants_,
                [this](auto& y) { return state_.list.find(y.first) == state_.list.end(); });
  std::vector<conversation_id> unknown;
  for (auto& [id, entry] : state_.list)
    if (!tenants_->contains(id))
      unknown.push_back(id);
  if (unknown.empty())
    return then();
  load_batches(x, std::move(unknown), [this, x, then] { when_known(x, then); });
}

void listed_tenants::load_batches(const waiting_request& x, std::vector<conversation_id> ids,
                                  const std::function<void()>& then) {
  if (ids.empty())
    return then();
  std::vector<conversation_id> batch;
  std::vector<query> queries;
  for (; !ids.empty() && batch.size() < limits::page_rows; ids.pop_back()) {
    batch.push_back(ids.back());
    queries.push_back(query::of_row(keys::conversation(ids.back())));
  }
  auto take = [this, x, batch, rest = std::move(ids), then](const rows& found) {
    if (found.code != ec::none)
      return io_.refuse(x, ec::retry);
    for (size_t i = 0; i < batch.size(); ++i) {
      auto& tenant = (*tenants_)[batch[i]];
      for (auto& row : found.results[i])
        if (auto room = record::decode<record::conversation>(row.value.bytes()))
          tenant = room->tenant;
    }
    load_batches(x, rest, then);
  };
  io_.load_elsewhere(std::move(queries), std::move(take), true);
}

} // namespace parley::core
