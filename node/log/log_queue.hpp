#pragma once

#include <spdlog/async_logger.h>

#include <cstddef>
#include <future>
#include <memory>
#include <string>
#include <vector>

namespace parley {

/// A log that a thread of its own writes, so that nobody who has clients waits for a disk
/// or a terminal. Of more lines than fit the oldest are let go, and counted.
class log_queue {
public:
  /// Holds up to `lines`.
  log_queue(std::string name, const std::vector<spdlog::sink_ptr>& sinks, size_t lines);

  const std::shared_ptr<spdlog::logger>& logger() const noexcept {
    return logger_;
  }

  /// The lines that wait to be written.
  size_t size() const;

  /// Lines that were let go since this was asked last. One thread asks.
  size_t let_go();

  /// Returns a future that is ready once all earlier lines are written, or dropped.
  std::future<void> flush();

  /// Waits until what was said so far is written, but not for ever. Before the process
  /// ends.
  void finish();

private:
  std::shared_ptr<spdlog::details::thread_pool> thread_;
  std::shared_ptr<spdlog::logger> logger_;
  size_t told_ = 0;
};

} // namespace parley
