#include "tools/parleyctl/transfer/scratch_file.hpp"

#include "tools/parleyctl/console.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <system_error>

#include <unistd.h>

namespace parley::ctl::transfer {

namespace {

std::string scratch_folder() {
  auto named = std::getenv("TMPDIR");
  return named != nullptr && *named != 0 ? named : "/tmp";
}

[[noreturn]] void fail_on_scratch() {
  auto why = std::generic_category().message(errno);
  throw command_failed{failed, "cannot use a temporary file in " + scratch_folder() + ": " + why};
}

} // namespace

scratch_file::scratch_file() {
  auto name = scratch_folder() + "/parleyctl-XXXXXX";
  auto fd = ::mkstemp(name.data());
  if (fd < 0)
    fail_on_scratch();
  ::unlink(name.c_str());
  file_.reset(::fdopen(fd, "r+"));
  if (!file_)
    fail_on_scratch();
}

void scratch_file::write(uint64_t offset, const void* bytes, size_t size) {
  for (size_t written = 0; written < size;) {
    auto count = ::pwrite(::fileno(file_.get()), static_cast<const char*>(bytes) + written,
                          size - written, static_cast<off_t>(offset + written));
    if (count < 0)
      fail_on_scratch();
    written += static_cast<size_t>(count);
  }
}

void scratch_file::read(uint64_t offset, void* bytes, size_t size) const {
  std::memset(bytes, 0, size);
  if (::pread(::fileno(file_.get()), bytes, size, static_cast<off_t>(offset)) < 0)
    fail_on_scratch();
}

} // namespace parley::ctl::transfer
