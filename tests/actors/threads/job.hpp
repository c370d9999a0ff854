#pragma once

#include "actors/threads/run_queue.hpp"
#include "schema/limits/connections.hpp"

#include <caf/resumable.hpp>

#include <chrono>
#include <functional>
#include <utility>

#include <poll.h>

namespace parley::testing {

/// Stands in for an actor.
struct job final : caf::resumable {
  explicit job(std::function<void()> does = [] {}) : body(std::move(does)) {
    // nop
  }

  resume_result resume(caf::execution_unit*, size_t) override {
    body();
    return ++runs < runs_wanted ? resume_later : awaiting_message;
  }

  void intrusive_ptr_add_ref_impl() override {
    // nop
  }

  void intrusive_ptr_release_impl() override {
    ++releases;
  }

  std::function<void()> body;
  int runs = 0;
  int runs_wanted = 1;
  int releases = 0;
};

/// Computes until a turn that began before is over.
inline void use_up_the_turn() {
  auto until = std::chrono::steady_clock::now() + limits::scheduler_turn;
  while (std::chrono::steady_clock::now() < until) {
    // Busy.
  }
}

inline bool has_rung(const run_queue::runner& x) {
  pollfd bell{x.bell(), POLLIN, 0};
  return ::poll(&bell, 1, 0) == 1;
}

} // namespace parley::testing
