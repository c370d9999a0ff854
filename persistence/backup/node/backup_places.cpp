#include "persistence/backup/node/backup_places.hpp"

#include "persistence/secrets.hpp"

#include <algorithm>
#include <fstream>

namespace parley {

namespace {

constexpr auto places_note = "backup-places";

} // namespace

status note_backup_place(const std::filesystem::path& data_dir, const std::string& place) {
  auto known = backup_places_of(data_dir);
  if (std::ranges::find(known, place) != known.end())
    return {};
  std::string text;
  for (auto& x : known)
    text += x + "\n";
  return replace_private(data_dir / places_note, text + place + "\n");
}

std::vector<std::string> backup_places_of(const std::filesystem::path& data_dir) {
  std::vector<std::string> result;
  std::ifstream in{data_dir / places_note};
  for (std::string line; std::getline(in, line);)
    result.push_back(line);
  return result;
}

} // namespace parley
