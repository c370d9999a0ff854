#pragma once

#include "tests/simulation/agenda.hpp"

#include <chrono>
#include <list>
#include <memory>

#include <ucontext.h>

namespace parley::simulation {

/// Runs blocking code under virtual time. Only one fiber runs at a time, until it sleeps, so a seed
/// decides every interleaving.
class fibers {
public:
  using duration = std::chrono::microseconds;

  duration now() const noexcept {
    return now_;
  }

  /// `body` must not throw.
  void spawn(std::function<void()> body);

  /// Only a fiber may call this.
  void sleep(duration time);

  /// Calls `what` outside of any fiber.
  void after(duration time, std::function<void()> what);

  void run_for(duration time);

  /// Runs until all fibers have returned.
  void finish();

private:
  struct fiber {
    std::function<void()> body;
    std::unique_ptr<char[]> stack;
    ucontext_t context{};
    bool has_ended = false;
  };

  static void enter();
  void resume(std::list<fiber>::iterator x);

  duration now_{};
  agenda<duration> agenda_;
  std::list<fiber> fibers_;
  std::list<fiber>::iterator running_;
  ucontext_t scheduler_{};
};

} // namespace parley::simulation
