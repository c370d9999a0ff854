#pragma once

#include "actors/core/timeline/spread_page.hpp"
#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// Reads the latest rows of any shards for a request, which gets `retry` if that fails.
inline void read_anywhere(writer_io& io, const waiting_request& x, std::vector<query> queries,
                          std::function<void(const rows&)> then) {
  if (queries.empty())
    return then({});
  auto go_on = [&io, x, then = std::move(then)](const rows& found) {
    found.code == ec::none ? then(found) : io.refuse(x, ec::retry);
  };
  io.load_elsewhere(std::move(queries), go_on, true);
}

/// The same for a spread_page.
inline void read_spread(writer_io& io, const waiting_request& x, const key& prefix,
                        const key& after, size_t most,
                        std::function<void(const spread_page&)> then) {
  read_anywhere(io, x, spread_page::queries(prefix, after, most),
                [most, then = std::move(then)](const rows& found) { then({found.results, most}); });
}

} // namespace parley::core
