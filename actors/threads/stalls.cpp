#include "actors/threads/stalls.hpp"

#include "actors/log.hpp"
#include "actors/threads/run_queue.hpp"
#include "schema/text/utc.hpp"

#include <caf/actor_system.hpp>
#include <caf/detail/pretty_type_name.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/scheduled_actor.hpp>

#include <algorithm>
#include <array>
#include <string_view>

namespace parley {

namespace {

/// The steps of these actors are long by design, and each has a thread of its own.
constexpr std::array<std::string_view, 4> long_running_actors{"archiver", "connector", "hasher",
                                                              "purger"};

std::string without_namespaces(const std::string& name) {
  return name.substr(name.find_last_of(":.@") + 1);
}

} // namespace

core::stall_history& stalls() {
  static auto& all = *new core::stall_history; // Detached threads may outlive main().
  return all;
}

void record_stall(core::stall x, step_clock::time began, step_clock::time ended) {
  thread_local step_clock::time last_ended{};
  if (last_ended - began > limits::stall_after / 2) // Less is the error of the coarse clock.
    return;
  last_ended = ended;
  x.took = duration_cast<std::chrono::microseconds>(ended - began);
  x.ended_at = real_clock();
  if (auto skipped = stalls().add(x, ended))
    log::warn("event=stall kind={} actor={} of={} work={} ms={} skipped={}", x.kind_name(), x.actor,
              x.of, x.work, x.took / std::chrono::milliseconds{1}, *skipped);
}

void record_stalled_step(caf::scheduled_actor& actor, caf::mailbox_element& message,
                         step_clock::time began, step_describer describe) {
  if (queue_of(actor.home_system()) == nullptr) // Other schedulers do not restart the step clock.
    return;
  core::stall x{.what = core::stall::kind::step, .actor = actor.name()};
  if (std::ranges::count(long_running_actors, x.actor) != 0)
    return;
  if (auto& content = message.content(); !content.empty())
    x.work = without_namespaces(actor.home_system().types().portable_name(content.type(0)));
  if (describe != nullptr)
    describe(actor, message, x);
  record_stall(std::move(x), began, step_clock::last());
}

std::string short_name_of(const std::type_info& type) {
  return without_namespaces(caf::detail::pretty_type_name(type));
}

} // namespace parley
