#include "node/secrets/backup_key_check.hpp"

#include "persistence/objects/pause.hpp"
#include "schema/limits/backups.hpp"

#include <utility>

namespace parley {

backup_key_check::backup_key_check(s3_options s3, shared_keys keys, directory_ptr dir)
    : s3_(std::move(s3)), keys_(std::move(keys)), dir_(std::move(dir)),
      thread_([this](const std::stop_token& stop) {
        while (pause_for(limits::fence_looked_for_every, stop))
          look(stop);
      }) {
  // nop
}

std::string backup_key_check::need() const {
  if (!dir_->settings_known().ok())
    return "this node has not read the schedule of backups yet";
  auto target = dir_->operations().schedule.target;
  std::lock_guard lock{mutex_};
  if (target.empty() || (target == opened_.target && keys_.first() == opened_.key.first()))
    return {};
  return "no backup with the new key was found in " + target + ": run `backup create --cluster`";
}

void backup_key_check::look(const std::stop_token& stop) {
  if (keys_.get().size() < 2 || need().empty())
    return;
  object_place place{dir_->operations().schedule.target, s3_, shared_keys{key_list{keys_.first()}}};
  std::unique_ptr<backup_target> target;
  backup_manifest newest;
  std::vector<std::string> skipped;
  if (place.target.empty() || !backup_target::open(place, stop, target).ok()
      || !target->read_newest(newest, skipped).ok() || !skipped.empty())
    return;
  std::lock_guard lock{mutex_};
  opened_ = std::move(place);
}

} // namespace parley
