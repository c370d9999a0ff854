#include "node/log/log_file.hpp"

#include "persistence/secrets.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <utility>

namespace parley {

namespace {

/// What stays of a file; nothing if all of it does.
std::optional<std::string> lines_from(const std::string& first, const std::string& file) {
  std::ifstream in{file};
  std::string line;
  if (!std::getline(in, line) || line >= first)
    return std::nullopt;
  while (std::getline(in, line))
    if (line >= first)
      return line + "\n" + std::string{std::istreambuf_iterator<char>{in}, {}};
  return in.bad() ? std::nullopt : std::optional{std::string{}};
}

} // namespace

log_file::log_file(std::string path, size_t bytes, size_t files)
    : path_(std::move(path)), bytes_(bytes), files_(files),
      file_(std::make_unique<opened>(path_, bytes_, files_)) {
  // nop
}

void log_file::reopen() {
  auto fresh = std::make_unique<opened>(path_, bytes_, files_);
  std::lock_guard lock{mutex_};
  fresh->set_formatter(formatter_->clone());
  file_ = std::move(fresh);
}

status log_file::drop_before(const std::string& first) try {
  std::lock_guard lock{mutex_};
  file_->flush();
  for (size_t i = 0; i <= files_; ++i) {
    auto name = opened::calc_filename(path_, i);
    auto rest = lines_from(first, name);
    if (!rest)
      continue;
    if (i != 0 && rest->empty()) {
      std::filesystem::remove(name);
    } else if (auto written = replace_private(name, *rest); !written.ok()) {
      return written;
    } else if (i == 0) {
      file_ = std::make_unique<opened>(path_, bytes_, files_);
      file_->set_formatter(formatter_->clone());
    }
  }
  return {};
} catch (const std::exception& failed) {
  return {ec::storage_failed, failed.what()};
}

void log_file::sink_it_(const spdlog::details::log_msg& x) {
  file_->log(x);
}

void log_file::flush_() {
  file_->flush();
}

void log_file::set_formatter_(std::unique_ptr<spdlog::formatter> x) {
  file_->set_formatter(x->clone());
  formatter_ = std::move(x);
}

} // namespace parley
