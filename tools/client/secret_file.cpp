#include "tools/client/secret_file.hpp"

#include "schema/identity.hpp"
#include "schema/text/text_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sstream>

namespace parley::client {

std::optional<std::string> read_token(const std::filesystem::path& file) {
  text_file found;
  if (!read_text_file(file, found).ok())
    return std::nullopt;
  std::string word;
  if (!(std::istringstream{found.text} >> word))
    return std::nullopt;
  return from_hex(word);
}

std::optional<std::string> first_line_of(const std::filesystem::path& file) {
  text_file found;
  if (!read_first_line(file, found).ok())
    return std::nullopt;
  return found.text;
}

bool write_token(const std::filesystem::path& file, std::string_view token, std::string_view more) {
  std::error_code ignored;
  if (std::filesystem::create_directories(file.parent_path(), ignored))
    ::chmod(file.parent_path().c_str(), 0700);
  auto fresh = file.string() + ".new";
  auto fd = ::open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  auto text = to_hex(token) + "\n" + std::string{more};
  auto written = ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size());
  ::close(fd);
  return written && ::rename(fresh.c_str(), file.c_str()) == 0;
}

} // namespace parley::client
