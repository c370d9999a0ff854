#pragma once

#include "schema/limits/operators.hpp"

#include <spdlog/sinks/ringbuffer_sink.h>

#include <memory>
#include <string>
#include <vector>

namespace parley {

/// Keeps the last lines of a log in memory, for operators who are not at this machine.
class last_lines {
public:
  const std::shared_ptr<spdlog::sinks::ringbuffer_sink_mt>& sink() const noexcept {
    return sink_;
  }

  /// Returns the lines without their ends, oldest first.
  std::vector<std::string> read() const {
    auto lines = sink_->last_formatted();
    for (auto& line : lines)
      line.resize(std::min(line.find('\n'), std::min(line.size(), limits::shown_line_bytes)));
    return lines;
  }

private:
  std::shared_ptr<spdlog::sinks::ringbuffer_sink_mt> sink_ =
    std::make_shared<spdlog::sinks::ringbuffer_sink_mt>(limits::shown_lines);
};

} // namespace parley
