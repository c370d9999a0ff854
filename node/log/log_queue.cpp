#include "node/log/log_queue.hpp"

#include <spdlog/async.h>
#include <spdlog/sinks/sink.h>

#include <chrono>
#include <future>

namespace parley {

namespace {

constexpr auto patience = std::chrono::seconds{1};

/// Rings when its line is written, and so everything that was said before.
class bell final : public spdlog::sinks::sink {
public:
  void log(const spdlog::details::log_msg&) override {
    rung_.set_value();
  }

  void flush() override {}
  void set_pattern(const std::string&) override {}
  void set_formatter(std::unique_ptr<spdlog::formatter>) override {}

  std::future<void> rung() {
    return rung_.get_future();
  }

private:
  std::promise<void> rung_;
};

std::shared_ptr<spdlog::logger>
make_logger(std::string name, const std::vector<spdlog::sink_ptr>& sinks,
            const std::shared_ptr<spdlog::details::thread_pool>& thread) {
  return std::make_shared<spdlog::async_logger>(std::move(name), sinks.begin(), sinks.end(), thread,
                                                spdlog::async_overflow_policy::overrun_oldest);
}

} // namespace

log_queue::log_queue(std::string name, const std::vector<spdlog::sink_ptr>& sinks, size_t lines)
    : thread_(std::make_shared<spdlog::details::thread_pool>(lines, 1)),
      logger_(make_logger(std::move(name), sinks, thread_)) {
  // nop
}

size_t log_queue::size() const {
  return thread_->queue_size();
}

size_t log_queue::let_go() {
  auto all = thread_->overrun_counter();
  return all - std::exchange(told_, all);
}

std::future<void> log_queue::flush() {
  logger_->flush();
  auto last = std::make_shared<bell>();
  auto result = last->rung();
  make_logger("bell", std::vector<spdlog::sink_ptr>{last}, thread_)->info("");
  return result;
}

void log_queue::finish() {
  flush().wait_for(patience);
}

} // namespace parley
