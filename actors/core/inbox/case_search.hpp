#pragma once

#include "actors/core/inbox/inbox_io.hpp"

namespace parley::core {

/// Lists the cases of a tenant for a backend, from all shards.
class case_search {
public:
  case_search(inbox_state& state, inbox_io& io) : state_(state), io_(io) {}

  void decide(const waiting_request& x, const wire::find_cases& body);

private:
  void show_cases(const waiting_request& x, const rows& found, bool decided, std::string_view next);

  inbox_state& state_;
  inbox_io& io_;
};

} // namespace parley::core
