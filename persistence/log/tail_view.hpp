#pragma once

#include "persistence/log/tail.hpp"
#include "persistence/store.hpp"

#include <memory>
#include <span>
#include <vector>

namespace parley {

/// Shows the rows of tails over those of RocksDB: a change in a tail hides the row below it.
class tail_view final : public row_view {
public:
  /// `tails` has at least one, the oldest first; the last is seen as of `as_of`. They and `bottom`
  /// outlive the view.
  tail_view(std::span<const std::shared_ptr<const tail>> tails, tail::version as_of,
            const row_view& bottom);

  status get(const key& at, const visitor& visit) const override;
  status scan(const key_range& range, const visitor& visit) const override;
  status last(const key_range& range, const visitor& visit) const override;

private:
  /// Calls `read` with the view of all that lies below the newest tail.
  template <class Read>
  status below(Read read) const;

  const tail::cleared_range* cleared(std::string_view name, tail::version changed_in = 0) const;
  bool exists(const tail::entry& x) const;
  status last_below(key_range range, const visitor& visit, bool& shown) const;

  const tail& top_;
  tail::version as_of_;
  std::vector<tail::cleared_range> cleared_;
  std::span<const std::shared_ptr<const tail>> older_;
  const row_view& bottom_;
};

} // namespace parley
