#pragma once

#include "persistence/objects/object_store.hpp"

#include <chrono>
#include <functional>

namespace parley {

/// Adds a timeout and a stop token to a store whose calls can hang in the kernel, as on a dead NFS
/// mount. Each call runs on a thread of its own, which the caller abandons at the timeout (`retry`)
/// or at a stop (`stopping`).
///
/// An abandoned call may still take effect. So no write to a target begins while an abandoned one
/// runs in this process. Reads wait for each other in the same way, which bounds the threads.
class interruptible_store final : public object_store {
public:
  interruptible_store(std::shared_ptr<object_store> inner, std::string target, std::stop_token stop,
                      std::chrono::seconds timeout);

  status put(const std::string& name, std::string_view bytes) override;
  status get(const std::string& name, std::string& out) override;
  status list(const std::string& prefix, std::vector<std::string>& out) override;
  status remove(const std::string& name) override;

  std::string warning_of_versions() override {
    return inner_->warning_of_versions();
  }

private:
  struct lane;

  /// `call` must own all that it uses.
  status run(const std::shared_ptr<lane>& in, std::function<status()> call) const;

  std::shared_ptr<object_store> inner_;
  std::string target_;
  std::stop_token stop_;
  std::chrono::seconds timeout_;
  std::shared_ptr<lane> reads_;
  std::shared_ptr<lane> writes_;
};

} // namespace parley
