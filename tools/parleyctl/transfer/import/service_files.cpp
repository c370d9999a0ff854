#include "tools/parleyctl/transfer/import/service_files.hpp"

#include "tools/parleyctl/transfer/local_file.hpp"

namespace parley::ctl::transfer {

std::string advice_on_other_services(const import_plan& plan) {
  std::string names;
  for (auto& [name, user] : plan.users)
    if (user.is_other_service && user.file_at != 0)
      names += (names.empty() ? "" : ", ") + name;
  return names.empty() ? ""
                       : "only a service's own API key can upload its files; run the import once "
                         "with a key of each of these services: "
                           + names;
}

void upload_own_files(node_session& node, const import_plan& plan) {
  if (advice_on_other_services(plan).empty())
    return;
  for (auto& [name, user] : plan.users) {
    if (!user.is_service || user.is_other_service)
      continue;
    for (auto& path : user.files) {
      auto file = hash_file(path);
      if (!file)
        throw command_failed{failed, "cannot read the file " + path.string()};
      try {
        upload_file(node, {}, path, *file);
      } catch (const refused& why) {
        throw command_failed{failed,
                             "the node refuses the file " + path.string() + ": " + why.what()};
      }
    }
  }
}

} // namespace parley::ctl::transfer
