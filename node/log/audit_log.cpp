#include "node/log/audit_log.hpp"

#include "actors/audit.hpp"
#include "node/log/last_lines.hpp"
#include "node/log/log_file.hpp"
#include "node/log/log_queue.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/operators.hpp"

#include <array>
#include <cstdlib>
#include <ctime>
#include <memory>

namespace parley {

namespace {

constexpr auto audit_line_pattern = "time=%Y-%m-%dT%H:%M:%S.%e%z %v";

struct opened_log {
  std::unique_ptr<log_queue> queue;
  std::shared_ptr<log_file> file;
  last_lines newest;

  void open(const std::string& name, const std::filesystem::path& dir) {
    file = std::make_shared<log_file>((dir / (name + ".log")).string(), limits::audit_file_bytes,
                                      limits::audit_files);
    spdlog::drop(name);
    queue = std::make_unique<log_queue>(name, std::vector<spdlog::sink_ptr>{file, newest.sink()},
                                        limits::audit_lines);
    queue->logger()->set_pattern(audit_line_pattern);
    queue->logger()->flush_on(spdlog::level::info);
    spdlog::register_logger(queue->logger());
  }
};

/// A process has one of each. Opening them again moves them to another data directory.
opened_log audit_lines;
opened_log read_lines;
std::shared_ptr<spdlog::logger> reads_in_log; ///< In the place of reads.log.

void finish_audit_logs() {
  for (auto log : {&audit_lines, &read_lines})
    if (log->queue)
      log->queue->finish();
}

template <class... Values>
void write_read(log::line<std::type_identity_t<Values>...> what, const Values&... values) {
  auto& lines = read_lines.queue ? read_lines.queue->logger() : reads_in_log;
  (lines ? lines.get() : spdlog::default_logger_raw())
    ->info(fmt::format(what.words, log::shown(values)...));
}

} // namespace

status open_audit_logs(const std::filesystem::path& dir) {
  try {
    if (!audit_lines.queue)
      std::at_quick_exit(finish_audit_logs);
    audit_lines.open(audit_log, dir);
    read_lines.open("reads", dir);
    flush_audit_log = [] { return audit_lines.queue->flush(); };
    return {};
  } catch (const spdlog::spdlog_ex& failed) {
    return {ec::storage_failed, failed.what()};
  }
}

/// A clone shares the thread and the outputs of the node's log, and has its own level.
void send_audit_lines_to_log() {
  auto lines = spdlog::default_logger_raw()->clone(audit_log);
  lines->set_level(spdlog::level::info);
  audit_lines.newest.sink()->set_pattern(audit_line_pattern);
  lines->sinks().push_back(audit_lines.newest.sink());
  spdlog::drop(audit_log);
  spdlog::register_logger(lines);
  reads_in_log = spdlog::default_logger_raw()->clone("reads");
  reads_in_log->set_level(spdlog::level::info);
}

bool log_read(const core::read_line& x) {
  if (read_lines.queue && read_lines.queue->size() >= limits::audit_lines)
    return false;
  auto key = x.key.empty() ? std::string{"-"} : x.key;
  if (x.conversation)
    write_read("event=read conversation={} by={} key={}", in_hex(x.conversation), x.service, key);
  else if (!x.user.empty())
    write_read("event=act-for user={} by={} key={}", x.user, x.service, key);
  else
    write_read("event=read-feed feed={} by={} key={}", x.feed, x.service, key);
  return true;
}

std::vector<std::string> last_audit_lines() {
  return audit_lines.newest.read();
}

void expire_audit_logs(std::chrono::system_clock::time_point oldest) {
  auto seconds = std::chrono::system_clock::to_time_t(oldest);
  std::tm parts{};
  ::localtime_r(&seconds, &parts);
  std::array<char, 32> day{};
  std::strftime(day.data(), day.size(), "time=%Y-%m-%d", &parts);
  for (auto& file : {audit_lines.file, read_lines.file})
    if (auto dropped = file ? file->drop_before(day.data()) : status{}; !dropped.ok())
      log::warn("event=audit-not-expired text={}", dropped.text);
}

} // namespace parley
