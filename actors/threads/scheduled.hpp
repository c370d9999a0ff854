#pragma once

#include "actors/threads/deferred_wakeup.hpp"
#include "actors/threads/held_wakeups.hpp"
#include "actors/threads/letters.hpp"
#include "actors/threads/parking.hpp"
#include "actors/threads/run_queue.hpp"
#include "actors/threads/step_clock.hpp"

#include <caf/actor_config.hpp>
#include <caf/detail/private_thread.hpp>
#include <caf/execution_unit.hpp>
#include <caf/intrusive/inbox_result.hpp>
#include <caf/io/fwd.hpp>
#include <caf/logger.hpp>
#include <caf/mailbox_element.hpp>

#include <atomic>
#include <type_traits>
#include <utility>

namespace parley {

/// How a message affects when its receiver runs (run_queue.hpp).
enum class urgency : uint8_t {
  low,   ///< A receiver that it wakes waits in the slow lane.
  usual, ///< A receiver that it wakes waits in the lane that the receiver has chosen.
  high,  ///< The receiver waits in the fast lane, also if it was in the slow one.
};

/// Any base of actors, fitted to Parley's threads: it waits in a lane of the run queue, takes
/// letters by the short way (letters.hpp), and a sender may hold back the wake-up of a detached
/// actor, as it does that of a worker.
template <class Base>
class scheduled : public Base {
public:
  using Base::enqueue;

  static constexpr bool is_broker = std::is_base_of_v<caf::io::abstract_broker, Base>;

  template <class... Arguments>
  explicit scheduled(caf::actor_config& config, Arguments&&... xs)
      : Base(config, std::forward<Arguments>(xs)...) {
    if constexpr (!is_broker)
      queue_ = queue_of(this->home_system());
  }

  void enqueue(caf::mailbox_element_ptr what, caf::execution_unit* on) override {
    auto is_detached = this->getf(Base::is_detached_flag);
    if ((queue_ != nullptr || is_detached) && !what->mid.is_request())
      deliver(std::move(what), urgency::usual);
    else
      Base::enqueue(std::move(what), on);
    if (is_detached && deferred_.claim())
      wake(urgency::usual);
  }

  /// For a message that is no request. A detached actor sleeps on until its next other message.
  void enqueue_deferred(caf::mailbox_element_ptr what) {
    if (!this->getf(Base::is_detached_flag))
      return enqueue(std::move(what), urgency::usual);
    auto version = deferred_.version();
    if (unblocks(std::move(what)) && !deferred_.try_defer(version))
      wake(urgency::usual);
  }

  /// For a message that is no request, to an actor that is not detached.
  void enqueue(caf::mailbox_element_ptr what, urgency how) {
    if (queue_ != nullptr)
      deliver(std::move(what), how);
    else
      Base::enqueue(std::move(what), nullptr);
  }

  /// Chooses the lane in which the actor waits from now on. Only the actor itself calls it.
  void use_slow_lane(bool yes) noexcept {
    uses_slow_lane_.store(yes, std::memory_order_relaxed);
  }

  /// For a broker that avoids CAF's lookup in each call. Null if the connection is closed.
  template <class Handle>
  caf::io::scribe* scribe_of(Handle connection) {
    auto found = this->by_id(connection);
    return found ? &*found : nullptr;
  }

  /// Only take_letters calls it.
  void open_letters_with(letter_opener x) noexcept {
    open_letter_ = x;
  }

  /// CAF's log is compiled out, but a thread that has a logger still tells it of every actor that
  /// it runs or sends to, under a lock that all threads share.
  void initialize() override {
    caf::logger::set_current_actor_system(nullptr);
    Base::initialize();
  }

  caf::resumable::resume_result resume(caf::execution_unit* on, size_t most) override {
    if (!this->getf(Base::is_detached_flag))
      return take_mail(on, most);
    step_clock::restart();
    parking_.announce();
    auto result = take_mail(on, most);
    if (result != caf::resumable::awaiting_message || !parking_.wait())
      return result;
    intrusive_ptr_release(this->ctrl()); // The sender has added a reference for the next run.
    return caf::resumable::resume_later;
  }

  caf::invoke_message_result consume(caf::mailbox_element& x) override {
    this->current_element_ = &x;
    if (open_letter_ != nullptr && x.mid.is_async() && x.stages.empty() && open_letter_(*this, x))
      return caf::invoke_message_result::consumed;
    return Base::consume(x);
  }

private:
  /// An actor that takes letters needs neither CAF's rounds over four queues nor its clock.
  caf::resumable::resume_result take_mail(caf::execution_unit* on, size_t most) {
    if (open_letter_ == nullptr || this->getf(Base::is_shutting_down_flag))
      return Base::resume(on, most);
    auto& mailbox = this->mailbox();
    auto& normal = std::get<Base::normal_queue_index>(mailbox.queue().queues());
    auto& urgent = std::get<Base::urgent_queue_index>(mailbox.queue().queues());
    this->context(on);
    for (; most != 0; --most) {
      if (normal.empty())
        mailbox.fetch_more();
      if (normal.empty() || !urgent.empty())
        return Base::resume(on, most);
      if (this->reactivate(*normal.take_front()) == Base::activation_result::terminated)
        return caf::resumable::done;
      if (mailbox.try_block())
        return caf::resumable::awaiting_message;
    }
    return caf::resumable::resume_later;
  }

  bool unblocks(caf::mailbox_element_ptr what) {
    return this->mailbox().push_back(std::move(what))
           == caf::intrusive::inbox_result::unblocked_reader;
  }

  void deliver(caf::mailbox_element_ptr what, urgency how) {
    if (unblocks(std::move(what)))
      wake(how);
    else if (how == urgency::high)
      queue_->hurry(this, slow_place_);
  }

  void wake(urgency how) {
    intrusive_ptr_add_ref(this->ctrl()); // The thread that runs it releases it.
    auto chosen = how == urgency::usual && uses_slow_lane_.load(std::memory_order_relaxed);
    if (this->getf(Base::is_detached_flag))
      held_wakeups::wake(this, [this] {
        if (!parking_.wake())
          this->private_thread_->resume();
      });
    else if (chosen || how == urgency::low)
      queue_->push_slow(this, slow_place_);
    else
      queue_->push(this);
  }

  run_queue* queue_ = nullptr; ///< Null for a broker, and under another scheduler.
  letter_opener open_letter_ = nullptr;
  run_queue::slow_place slow_place_;
  parking parking_;
  deferred_wakeup deferred_;
  std::atomic<bool> uses_slow_lane_{false};
};

} // namespace parley
