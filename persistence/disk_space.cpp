#include "persistence/disk_space.hpp"

#include "schema/limits/disk.hpp"

#include <utility>

#include <sys/statvfs.h>

namespace parley {

namespace {

constexpr auto ask_every = std::chrono::milliseconds{100};
constexpr uint64_t ask_every_bytes = 8 << 20;

} // namespace

disk_space::disk_space(std::filesystem::path path, uint64_t reserve)
    : path_(std::move(path)), reserve_(reserve) {
  // nop
}

bool disk_space::allows(uint64_t bytes) {
  if (reserve_ == 0)
    return true;
  auto now = clock::now();
  if (written_ + bytes >= ask_every_bytes || now - asked_ >= ask_every) {
    free_ = ask();
    asked_ = now;
    written_ = 0;
  }
  written_ += bytes;
  return free_.bytes >= written_ && free_.bytes - written_ >= reserve_
         && free_.files >= limits::disk_reserve_files;
}

disk_space::room disk_space::ask() const {
  struct statvfs info{};
  room result;
  if (::statvfs(path_.c_str(), &info) != 0)
    return result; // The write itself will tell.
  result.bytes = static_cast<uint64_t>(info.f_bavail) * info.f_frsize;
  if (info.f_files != 0) // Or it makes them as they are needed.
    result.files = info.f_favail;
  return result;
}

uint64_t upload_reserve(const std::filesystem::path& path, uint64_t reserve) {
  std::error_code error;
  auto capacity = std::filesystem::space(path, error).capacity;
  if (reserve == 0 || error)
    return reserve;
  return reserve
         + std::min<uint64_t>(capacity / 100 * limits::upload_headroom_percent,
                              limits::upload_headroom_bytes);
}

} // namespace parley
