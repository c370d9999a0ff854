#include "persistence/objects/interruptible_store.hpp"

#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace parley {

/// The reads, or the writes, of one target.
struct interruptible_store::lane {
  std::mutex mutex;
  std::condition_variable_any call_ended;
  size_t abandoned = 0; ///< Calls that still run.

  /// Each job opens its own store, and an abandoned call outlives that.
  static std::shared_ptr<lane> named(const std::string& name) {
    static std::mutex all_mutex;
    static std::map<std::string, std::weak_ptr<lane>> all;
    std::lock_guard lock{all_mutex};
    std::erase_if(all, [](const auto& x) { return x.second.expired(); });
    auto result = all[name].lock();
    if (!result)
      all[name] = result = std::make_shared<lane>();
    return result;
  }
};

interruptible_store::interruptible_store(std::shared_ptr<object_store> inner, std::string target,
                                         std::stop_token stop, std::chrono::seconds timeout)
    : inner_(std::move(inner)), target_(std::move(target)), stop_(std::move(stop)),
      timeout_(timeout), reads_(lane::named("read " + target_)),
      writes_(lane::named("write " + target_)) {
  // nop
}

status interruptible_store::put(const std::string& name, std::string_view bytes) {
  return run(writes_,
             [inner = inner_, name, copy = std::string{bytes}] { return inner->put(name, copy); });
}

status interruptible_store::get(const std::string& name, std::string& out) {
  auto found = std::make_shared<std::string>();
  auto done = run(reads_, [inner = inner_, name, found] { return inner->get(name, *found); });
  if (done.ok())
    out = std::move(*found);
  return done;
}

status interruptible_store::list(const std::string& prefix, std::vector<std::string>& out) {
  auto found = std::make_shared<std::vector<std::string>>();
  auto done = run(reads_, [inner = inner_, prefix, found] { return inner->list(prefix, *found); });
  out = done.ok() ? std::move(*found) : std::vector<std::string>{};
  return done;
}

status interruptible_store::remove(const std::string& name) {
  return run(writes_, [inner = inner_, name] { return inner->remove(name); });
}

status interruptible_store::run(const std::shared_ptr<lane>& in,
                                std::function<status()> call) const {
  struct progress {
    std::optional<status> result;
    bool is_abandoned = false;
  };
  auto given_up = [this] {
    return stop_.stop_requested()
             ? status{ec::stopping, "the request to " + target_ + " was cancelled"}
             : status{ec::retry,
                      target_ + " has not answered for " + std::to_string(timeout_.count()) + " s"};
  };
  std::unique_lock lock{in->mutex};
  if (!in->call_ended.wait_for(lock, stop_, timeout_, [&in] { return in->abandoned == 0; })
      || stop_.stop_requested())
    return given_up();
  auto shared = std::make_shared<progress>();
  try {
    std::thread{[in, shared, call = std::move(call)] {
      auto result = call();
      std::lock_guard ending{in->mutex};
      shared->result = std::move(result);
      in->abandoned -= shared->is_abandoned ? 1 : 0;
      in->call_ended.notify_all();
    }}.detach();
  } catch (const std::system_error& why) {
    return {ec::retry, "cannot start a thread for " + target_ + ": " + why.what()};
  }
  if (in->call_ended.wait_for(lock, stop_, timeout_,
                              [&shared] { return shared->result.has_value(); }))
    return *shared->result;
  shared->is_abandoned = true;
  ++in->abandoned;
  return given_up();
}

} // namespace parley
