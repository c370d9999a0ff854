#include "node/log/log.hpp"

#include "actors/audit.hpp"
#include "actors/log.hpp"
#include "node/log/last_lines.hpp"
#include "node/log/log_file.hpp"
#include "node/log/log_queue.hpp"
#include "schema/limits/operators.hpp"
#include "schema/text/logfmt.hpp"

#include <spdlog/details/periodic_worker.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_sinks.h>

#include <atomic>
#include <cstdlib>

namespace parley {

namespace {

constexpr auto pattern = "time=%Y-%m-%dT%H:%M:%S.%e%z level=%l %v";

/// Makes an object of each line.
class json_formatter final : public spdlog::formatter {
public:
  void format(const spdlog::details::log_msg& x, spdlog::memory_buf_t& out) override {
    spdlog::memory_buf_t line;
    plain_.format(x, line);
    auto object = logfmt::as_json({line.data(), line.size()}) + "\n";
    out.append(object.data(), object.data() + object.size());
  }

  std::unique_ptr<spdlog::formatter> clone() const override {
    return std::make_unique<json_formatter>();
  }

private:
  spdlog::pattern_formatter plain_{pattern, spdlog::pattern_time_type::local, ""};
};

std::unique_ptr<spdlog::formatter> formatter_of(const node_options& how) {
  if (how.log_format == "json")
    return std::make_unique<json_formatter>();
  return std::make_unique<spdlog::pattern_formatter>(pattern);
}

/// Of this process, once it is open. Never destroyed: others log for as long as there is
/// a process.
log_queue* lines = nullptr;

/// Of this process, if the operator wants one.
std::shared_ptr<log_file> file;

const last_lines newest_lines;

/// Lines that a full disk, say, has refused since it was told.
std::atomic<size_t> not_written{0};

void begin_second() {
  for (auto& [event, count] : log::seconds.renew())
    log::warn("event=log-left-out of={} count={}", event, count);
  if (auto count = lines->let_go(); count > 0)
    log::warn("event=log-dropped count={}", count);
  if (auto count = not_written.exchange(0); count > 0)
    log::error("event=log-not-written count={}", count);
  lines->logger()->flush();
}

} // namespace

status open_log(const node_options& how) {
  try {
    std::vector<spdlog::sink_ptr> sinks{std::make_shared<spdlog::sinks::stderr_sink_st>(),
                                        newest_lines.sink()};
    if (!how.log_file.empty())
      sinks.push_back(file = std::make_shared<log_file>(how.log_file.string(),
                                                        limits::log_file_bytes, limits::log_files));
    lines = new log_queue{"parleyd", sinks, limits::log_lines};
    lines->logger()->set_formatter(formatter_of(how));
    lines->logger()->set_error_handler([](const std::string&) { ++not_written; });
    lines->logger()->flush_on(spdlog::level::err);
    spdlog::set_default_logger(lines->logger());
    flush_audit_log = [] { return lines->flush(); }; // Until audit.log is opened.
    log::set_level(how.log_level);
    [[maybe_unused]] static auto clock =
      new spdlog::details::periodic_worker{begin_second, std::chrono::seconds{1}};
    std::at_quick_exit(finish_log);
    return {};
  } catch (const spdlog::spdlog_ex& failed) {
    return {ec::storage_failed, std::string{"cannot log: "} + failed.what()};
  }
}

status reopen_log() {
  try {
    if (file)
      file->reopen();
    return {};
  } catch (const spdlog::spdlog_ex& failed) {
    return {ec::storage_failed, failed.what()};
  }
}

std::vector<std::string> last_log_lines() {
  return newest_lines.read();
}

void finish_log() {
  lines->finish();
}

} // namespace parley
