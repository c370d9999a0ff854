#include "node/log/audit_log.hpp"

#include "actors/audit.hpp"
#include "node/log/log_file.hpp"
#include "node/log/log_queue.hpp"
#include "schema/limits.hpp"

#include <array>
#include <cstdlib>
#include <ctime>
#include <memory>

namespace parley {

namespace {

/// Of this process. Who opens one again has another data directory.
std::unique_ptr<log_queue> opened;
std::shared_ptr<log_file> lines_on_disk;

} // namespace

status open_audit_log(const std::filesystem::path& file) {
  try {
    auto sink =
      std::make_shared<log_file>(file.string(), limits::audit_file_bytes, limits::audit_files);
    spdlog::drop(audit_log);
    lines_on_disk = sink;
    if (!opened)
      std::at_quick_exit([] { opened->finish(); });
    opened = std::make_unique<log_queue>(audit_log, std::vector<spdlog::sink_ptr>{std::move(sink)},
                                         limits::audit_lines);
    opened->logger()->set_pattern("time=%Y-%m-%dT%H:%M:%S.%e%z %v");
    opened->logger()->flush_on(spdlog::level::info);
    spdlog::register_logger(opened->logger());
    return {};
  } catch (const spdlog::spdlog_ex& failed) {
    return {ec::storage_failed, failed.what()};
  }
}

void expire_audit_log(std::chrono::system_clock::time_point oldest) {
  if (!lines_on_disk)
    return;
  auto seconds = std::chrono::system_clock::to_time_t(oldest);
  std::tm parts{};
  ::localtime_r(&seconds, &parts);
  std::array<char, 32> day{};
  std::strftime(day.data(), day.size(), "time=%Y-%m-%d", &parts);
  if (auto dropped = lines_on_disk->drop_before(day.data()); !dropped.ok())
    log::warn("event=audit-not-expired text={}", dropped.text);
}

} // namespace parley
