#include "persistence/objects/file_parts.hpp"

namespace parley {

part_reader parts_on_disk(file_store& files, const file_ref& x) {
  return [&files, x](uint64_t part, std::string& out) -> status {
    out.clear();
    std::string piece;
    do {
      if (auto read = files.read(x, part * limits::file_part_bytes + out.size(), piece); !read.ok())
        return read;
      out += piece;
    } while (out.size() < size_of_part(x, part));
    return {};
  };
}

status write_to_disk(file_store& files, const file_ref& x, const part_reader& read) {
  upload_key upload{{}, x};
  files.drop(upload);
  status done;
  std::string bytes;
  for (uint64_t part = 0; done.ok() && part < parts_of(x); ++part)
    if (done = read(part, bytes); done.ok())
      done = files.append(upload, part * limits::file_part_bytes, bytes);
  if (done.ok())
    for (auto check = files.complete_soon(upload); !check->step(done);)
      continue;
  files.drop(upload);
  return done;
}

} // namespace parley
