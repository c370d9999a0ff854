#include "actors/storage/history.hpp"

#include "actors/actor_info.hpp"
#include "actors/log.hpp"
#include "persistence/query.hpp"
#include "persistence/rocks/rocks_metrics.hpp"

#include <caf/actor_cast.hpp>

namespace parley {

rows history_state::read(const load& x) const {
  rows result{x.token, ec::none, {}};
  result.results.resize(x.queries.size());
  for (size_t i = 0; i < x.queries.size(); ++i) {
    auto done = run_query(*disk, x.queries[i], result.results[i]);
    if (done.ok())
      continue;
    log::error("event=read-failed text={}", done.text);
    result.code = done.code;
    break;
  }
  return result;
}

store_report history_state::weigh() const {
  auto metrics = metrics_of(*disk);
  return {metrics.free_bytes, metrics.file_bytes, metrics.memtable_bytes, disk->condition().text};
}

history_actor::behavior_type history(self_of<history_actor, history_state> self,
                                     std::shared_ptr<const store> disk) {
  self->state.disk = std::move(disk);
  return {
    [self](const load& x) {
      if (auto reader = caf::actor_cast<reader_actor>(self->current_sender()))
        self->send(reader, self->state.read(x));
    },
    [self](const ask_report&) { answer_query(self, self->state.weigh()); },
  };
}

} // namespace parley
