#include "node/backup/fence_target_file.hpp"

#include "persistence/secrets.hpp"

#include <fstream>

namespace parley {

fence_target_file::fence_target_file(const std::filesystem::path& data_dir)
    : path_(data_dir / "fence-target") {
  std::getline(std::ifstream{path_}, target_);
}

std::chrono::seconds fence_target_file::age() const {
  using namespace std::chrono;
  std::error_code error;
  auto written = std::filesystem::last_write_time(path_, error);
  return error ? seconds{} : abs(duration_cast<seconds>(file_clock::now() - written));
}

bool fence_target_file::is_deleted() const {
  std::error_code error;
  return !std::filesystem::exists(path_, error) && !error;
}

void fence_target_file::write(const std::string& target) {
  target_ = target;
  std::error_code ignored;
  if (target.empty() || !replace_private(path_, target + '\n').ok())
    std::filesystem::remove(path_, ignored);
}

void fence_target_file::touch() const {
  std::error_code ignored;
  std::filesystem::last_write_time(path_, std::chrono::file_clock::now(), ignored);
}

} // namespace parley
