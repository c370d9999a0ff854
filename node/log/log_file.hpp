#pragma once

#include "schema/error.hpp"

#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/rotating_file_sink.h>

#include <cstddef>
#include <memory>
#include <mutex>
#include <string>

namespace parley {

/// A file of lines, and older ones with a number behind their name. Others may move it away,
/// as logrotate does, and call for a new one.
class log_file final : public spdlog::sinks::base_sink<std::mutex> {
public:
  /// Throws spdlog::spdlog_ex if it cannot be opened.
  log_file(std::string path, size_t bytes, size_t files);

  /// Opens it again by its name, or throws and goes on with what it has. Any thread.
  void reopen();

  /// Removes the lines at the beginning of each file that sort before `first`. Any thread.
  status drop_before(const std::string& first);

protected:
  void sink_it_(const spdlog::details::log_msg& x) override;
  void flush_() override;
  void set_formatter_(std::unique_ptr<spdlog::formatter> x) override;

private:
  using opened = spdlog::sinks::rotating_file_sink_st;

  std::string path_;
  size_t bytes_;
  size_t files_;
  std::unique_ptr<opened> file_;
};

} // namespace parley
