#pragma once

#include <caf/detail/simple_actor_clock.hpp>

#include <condition_variable>
#include <memory>
#include <mutex>
#include <vector>

namespace parley {

/// CAF's schedule of timeouts and delayed messages, for any thread. CAF's own clock wakes its
/// thread for each entry and cancellation; this one only for a deadline before all others.
class timer_clock final : public caf::detail::simple_actor_clock {
public:
  /// Delivers what is due, until stop().
  void run();
  void stop();

  void set_ordinary_timeout(time_point at, caf::abstract_actor* self, caf::atom_value type,
                            uint64_t id) override;
  void set_multi_timeout(time_point at, caf::abstract_actor* self, caf::atom_value type,
                         uint64_t id) override;
  void set_request_timeout(time_point at, caf::abstract_actor* self, caf::message_id id) override;
  void cancel_ordinary_timeout(caf::abstract_actor* self, caf::atom_value type) override;
  void cancel_request_timeout(caf::abstract_actor* self, caf::message_id id) override;
  void cancel_timeouts(caf::abstract_actor* self) override;
  void schedule_message(time_point at, caf::strong_actor_ptr receiver,
                        caf::mailbox_element_ptr content) override;
  void schedule_message(time_point at, caf::group target, caf::strong_actor_ptr sender,
                        caf::message content) override;
  void cancel_all() override;

private:
  /// They are delivered and destroyed outside the lock: an actor that ends cancels its timeouts.
  using events = std::vector<std::unique_ptr<delayed_event>>;

  template <class Change>
  void locked(Change change);

  bool wait_for_due(events& out);
  events take_until(time_point until);

  std::mutex mutex_;
  std::condition_variable changed_;
  time_point wakes_at_ = time_point::max();
  bool stopped_ = false;
};

} // namespace parley
