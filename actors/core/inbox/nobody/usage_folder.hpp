#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <vector>

namespace parley::core {

/// The only writer of a shard's daily and total usage (core/timeline/usage_rows.hpp). It adds the
/// rows of ended periods to them and deletes those rows, in one append. It also deletes the usage
/// of a deleted tenant. An order that comes while it works is dropped, and comes again.
class usage_folder {
public:
  usage_folder(inbox_state& state, inbox_io& io) : state_(state), io_(io) {}

  /// Takes `fold_usage` and `end_usage`.
  void take(const tenant_news& x);

private:
  void find_due();
  void read_due(uint64_t period, const std::vector<uint64_t>& tenants);
  void fold(uint64_t period, uint64_t tenant, std::span<const std::vector<row>> found,
            effect& to) const;
  void erase_page(uint64_t tenant, const outbox_confirmed& confirms);

  inbox_state& state_;
  inbox_io& io_;
  bool is_working_ = false;
};

} // namespace parley::core
