#include "persistence/objects/directory_store.hpp"

#include "persistence/mount_check.hpp"
#include "persistence/open_file.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <system_error>

#include <fcntl.h>

namespace parley {

namespace {

status cannot(std::string_view verb, const std::filesystem::path& path, std::error_code why) {
  return {why == std::errc::no_space_on_device ? ec::storage_full : ec::storage_failed,
          "cannot " + std::string{verb} + " " + path.string() + ": " + why.message()};
}

status make_folder(const std::filesystem::path& path) {
  std::error_code error;
  if (std::filesystem::create_directory(path, error))
    return sync_directory(path / "..");
  return error ? cannot("make", path, error) : status{};
}

status write_synced(const std::filesystem::path& path, std::string_view bytes) {
  open_file file{path, O_WRONLY | O_CREAT | O_EXCL};
  if (!file)
    return file.failure("open");
  auto written = file.write(0, bytes);
  return written.ok() ? file.sync() : written;
}

} // namespace

status directory_store::make_folders_for(const std::string& name) const {
  if (auto mounted = check_mounted(root_); !mounted.ok())
    return mounted;
  auto folder = root_;
  auto made = make_folder(folder);
  for (auto& part : std::filesystem::path{name}.parent_path())
    if (made.ok())
      made = make_folder(folder /= part);
  return made;
}

/// A crash leaves a file that ends in .partial. Listings show it, so that it is cleared away.
status directory_store::put(const std::string& name, std::string_view bytes) {
  if (auto made = make_folders_for(name); !made.ok())
    return made;
  auto path = root_ / name;
  auto partial = path.parent_path() / (std::to_string(random_number()) + ".partial");
  auto done = write_synced(partial, bytes);
  std::error_code error;
  if (done.ok())
    std::filesystem::rename(partial, path, error);
  if (error)
    done = cannot("write", path, error);
  if (done.ok())
    return sync_directory(path.parent_path());
  std::filesystem::remove(partial, error);
  return done;
}

status directory_store::get(const std::string& name, std::string& out) {
  auto path = root_ / name;
  open_file file{path, O_RDONLY};
  if (file)
    return file.read(0, file.size(), out);
  if (errno != ENOENT)
    return file.failure("open");
  auto mounted = check_mounted(root_);
  return mounted.ok() ? status{ec::unknown_file, path.string() + " is missing"} : mounted;
}

status directory_store::list(const std::string& prefix, std::vector<std::string>& out) {
  out.clear();
  auto folder = prefix.substr(0, prefix.rfind('/') + 1);
  std::error_code error;
  for (std::filesystem::directory_iterator at{root_ / folder, error};
       !error && at != std::filesystem::directory_iterator{}; at.increment(error))
    if (auto name = folder + at->path().filename().string();
        name.starts_with(prefix) && !at->is_directory(error))
      out.push_back(std::move(name));
  std::ranges::sort(out);
  if (error && error != std::errc::no_such_file_or_directory)
    return cannot("read", root_ / folder, error);
  return out.empty() ? check_mounted(root_) : status{};
}

status directory_store::remove(const std::string& name) {
  std::error_code error;
  std::filesystem::remove(root_ / name, error);
  return error ? cannot("remove", root_ / name, error) : status{};
}

} // namespace parley
