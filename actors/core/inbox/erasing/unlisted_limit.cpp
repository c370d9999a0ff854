#include "actors/core/inbox/erasing/unlisted_limit.hpp"

#include "schema/limits/delivery.hpp"

#include <memory>
#include <utility>

namespace parley::core {

void unlisted_limit::check(std::function<void(bool)> then) {
  if (counted_ >= limits::unlisted_per_user)
    return then(true);
  if (counted_ && *counted_ + state_.notes_added < limits::unlisted_per_user)
    return then(false);
  waiting_.push_back(std::move(then));
  if (waiting_.size() > 1)
    return;
  counted_.reset();
  state_.notes_added = 0;
  auto count = std::make_shared<size_t>(0);
  auto count_page = [count](const std::vector<row>& page) { *count += page.size(); };
  io_.read_pages(keys::unlisted(state_.id), count_page, [this, count] {
    counted_ = *count;
    for (auto& each : std::exchange(waiting_, {}))
      each(*count >= limits::unlisted_per_user);
  });
}

} // namespace parley::core
