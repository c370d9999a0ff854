#include "node/secrets/key_watch.hpp"

#include "actors/log.hpp"
#include "node/options/options_shared.hpp"
#include "node/secrets/cluster_keys.hpp"
#include "persistence/objects/pause.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/raft.hpp"
#include "schema/limits/secrets.hpp"
#include "schema/peer/cluster_map.hpp"

#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <utility>

namespace parley {

namespace {

bool knows_other_nodes(const store& disk) {
  std::optional<std::string> row;
  auto map =
    read_row(disk, keys::known_map(), row).ok() && row ? decode_cluster_map(*row) : std::nullopt;
  return map && map->nodes.size() > 1;
}

} // namespace

key_watch::key_watch(const node_options& options, const node_keys& keys,
                     std::shared_ptr<file_bucket> bucket, std::shared_ptr<const store> disk,
                     uint64_t life, directory_ptr dir)
    : cluster_keys_(keys.cluster), life_(life), dir_(std::move(dir)),
      service_(options.data_dir / "service.token", disk, dir_) {
  if (std::optional<std::string> row; read_row(*disk, keys::identity(), row).ok() && row)
    noted_ = record::decode<record::node_identity>(*row);
  auto has_peers = knows_other_nodes(*disk);
  auto watch = [this](const char* option, const std::filesystem::path& file,
                      const shared_keys& used) {
    if (!used.empty())
      watched_.emplace_back(option, file, used,
                            noted_ ? noted_->writing_keys : std::vector<uint64_t>{});
  };
  watch("--cluster-key", options.cluster_key, keys.cluster);
  watch("--files-key", options.objects.files_key, keys.files);
  watch("--backup-key", options.objects.backup_key, keys.backups);
  if (!keys.files.empty())
    rekeyer_.emplace(std::move(bucket), keys.files, std::move(disk), dir_);
  if (!keys.backups.empty())
    backup_check_.emplace(options.objects.s3, keys.backups, dir_);
  publish();
  thread_ = std::jthread{[this, has_peers](const std::stop_token& stop) {
    // Until the controller has listed the peers, this node would take itself for a majority.
    while (has_peers && dir_->peers.all().empty())
      if (!pause_for(limits::raft_tick, stop))
        return;
    do
      look();
    while (pause_for(limits::keys_read_every, stop));
  }};
}

void key_watch::look() {
  std::string trouble;
  auto complain = [&trouble](const std::string& x) {
    trouble += (trouble.empty() ? "" : "; ") + x;
  };
  auto next = noted_.value_or(record::node_identity{});
  next.writing_keys.clear();
  for (auto& x : watched_) {
    if (auto why = x.follow(dir_->peers, need_of(x)); !why.empty())
      complain("the file of " + x.option() + " is not applied as it stands: " + why);
    next.writing_keys.push_back(key_name(x.used().front()));
  }
  publish();
  // A dropped key stays noted until the service token that follows from it has ended.
  auto names = key_names(cluster_keys_.get());
  std::erase_if(next.cluster_keys,
                [&names](uint64_t x) { return std::ranges::count(names, x) != 0; });
  if (auto kept = service_.look(names, next.cluster_keys); !kept.ok())
    complain(kept.text);
  next.cluster_keys.insert(next.cluster_keys.end(), names.begin(), names.end());
  if (noted_
      && (next.cluster_keys != noted_->cluster_keys || next.writing_keys != noted_->writing_keys))
    note_in_store(next);
  if (dir_->troubles.set(trouble_board::cause::key_files, trouble) && !trouble.empty())
    log::warn("event=keys-not-applied text={}", trouble);
}

std::string key_watch::need_of(const watched_keys& x) const {
  if (x.option() == "--backup-key")
    return backup_check_->need();
  return x.option() == "--files-key" ? rekeyer_->now().need() : "";
}

void key_watch::publish() const {
  if (auto keys = cluster_keys_.get(); !keys.empty()) {
    link_with(keys, *dir_);
    if (dir_->token_keys.signers.load())
      sign_with(keys, *dir_);
  }
  auto settings = *dir_->shared_settings.load();
  facts shown;
  for (auto& x : watched_) {
    auto at = std::ranges::find(settings, x.option(), &shared_setting::name);
    auto& own = at != settings.end() ? *at : settings.emplace_back();
    own = setting_of(x.option(), x.used().front());
    own.keys = key_names(x.used());
    if (x.option() == "--files-key")
      own.rekeyed = rekeyer_->now().shards;
    shown.push_back(x.describe(dir_->peers, need_of(x)));
  }
  shown.emplace_back("service-tokens", service_.valid_tokens());
  dir_->shared_settings = std::make_shared<const std::vector<shared_setting>>(std::move(settings));
  dir_->secrets = std::make_shared<const facts>(std::move(shown));
}

/// The next look repeats a write that fails.
void key_watch::note_in_store(const record::node_identity& next) {
  effect change;
  change.put(keys::identity(), record::encode(next));
  caf::scoped_actor self{dir_->journal->home_system()};
  self->send(dir_->journal, append{map_group, life_, dir_->next_writer(), 1, std::move(change)});
  self->receive(
    [this, &next](const committed& x) {
      if (x.code == ec::none)
        noted_ = next;
    },
    caf::after(limits::report_within) >> [] {});
}

} // namespace parley
