#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/log.hpp"
#include "actors/storage/read_settings.hpp"
#include "node/log/audit_log.hpp"
#include "node/node.hpp"
#include "persistence/backup/node/backup_record.hpp"
#include "persistence/data_key.hpp"
#include "persistence/disk_space.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <utility>
#include <vector>

// What a node reads and writes in its store before it begins.

namespace parley {

namespace {

/// Rows in memory, those of Raft's log and recently read blocks have one of them each, where
/// there is so little; the rest is for clients.
constexpr uint64_t parts_of_memory = 8;

} // namespace

status node::open_disk(const node_options& options) {
  if (is_backup(options.data_dir))
    return {ec::forbidden, "data directory " + options.data_dir.string()
                             + " is a backup, or was not restored completely; give another "
                               "directory to parleyctl backup restore"};
  std::string key;
  std::string old_key;
  for (auto [file, out] : {std::pair{&options.data_key, &key}, {&options.old_data_key, &old_key}})
    if (!file->empty())
      if (auto read = read_data_key(*file, *out); !read.ok())
        return read;
  rocks_options disk_options;
  disk_options.reserve_bytes = options.disk_reserve_bytes;
  auto share = machine_.memory / parts_of_memory;
  disk_options.memtable_bytes = std::min<uint64_t>(disk_options.memtable_bytes, share);
  disk_options.cache_bytes = options.cache_mib << 20;
  if (!options.cache_chosen)
    disk_options.cache_bytes = std::min<uint64_t>(disk_options.cache_bytes, share);
  auto key_changed = false;
  if (!old_key.empty())
    if (auto done = change_data_key(options.data_dir, key, old_key, key_changed); !done.ok())
      return done;
  if (key_changed)
    log::info("event=data-key-changed text=\"the old key opens it no more\"");
  if (auto opened = unlock_data_directory(options.data_dir, key, cipher_); !opened.ok())
    return opened;
  disk_options.open_files = static_cast<int>(share_files(machine_.files).store);
  disk_options.cipher = cipher_;
  std::unique_ptr<store> disk;
  if (auto opened = open_rocks_store(options.data_dir, disk_options, disk); !opened.ok())
    return opened;
  disk_ = std::move(disk);
  std::unique_ptr<file_store> files;
  auto reserve = upload_reserve(options.data_dir, options.disk_reserve_bytes);
  if (auto opened = file_store::open(options.data_dir, reserve, cipher_, files); !opened.ok())
    return opened;
  files_ = std::move(files);
  if (!cipher_)
    return open_audit_logs(options.data_dir);
  send_audit_lines_to_log(); // They name users, and nothing in this directory may be plain text.
  return {};
}

status node::count_start(const node_options& options, effect change) {
  incarnation own;
  if (auto read = read_incarnation(options, own, change); !read.ok())
    return read;
  effect identity;
  if (auto ours = check_identity(*disk_, options, secrets_, own, cluster_start_, identity);
      !ours.ok())
    return ours;
  if (auto fits = check_ignored_restore(options, own); !fits.ok())
    return fits;
  if (options.clustered())
    dir_->incarnation = std::shared_ptr<const incarnation>{};
  else
    dir_->begin_incarnation(own);
  std::optional<std::string> before;
  if (auto read = read_row(*disk_, keys::starts(), before); !read.ok())
    return read;
  auto starts = before ? record::decode<record::counter>(*before) : record::counter{0};
  if (!starts)
    return {ec::storage_failed, "the start count is damaged"};
  epoch_ = starts->value + 1;
  change.put(keys::starts(), record::encode(record::counter{epoch_}));
  uint16_t agreed = 0;
  if (auto read = read_format(options, agreed, change); !read.ok())
    return read;
  if (auto read =
        rule_old_tokens(options.clustered() ? cluster_start_.map.incarnation : own, agreed, change);
      !read.ok())
    return read;
  if (!options.clustered())
    if (auto read = read_deployment(change); !read.ok())
      return read;
  auto joins_nodes = !identity.empty();
  std::vector<effect> batch{std::move(identity)};
  std::optional<std::string> service;
  if (auto read = read_row(*disk_, keys::account(user_of("service")), service); !read.ok())
    return read;
  auto is_new_copy = own.copy && !options.clustered()
                     && !std::filesystem::exists(options.data_dir / "service.token");
  if (!service || joins_nodes || is_new_copy) {
    effect account;
    if (auto made = make_service_account(options.data_dir, service, account); !made.ok())
      return made;
    batch.push_back(std::move(account));
  }
  batch.push_back(std::move(change));
  return disk_->write(batch, store::space::reserve); // Or a full disk could not even be read.
}

/// Shards give this node the settings while it leads one. Any current replica has them too.
void node::read_settings() {
  for (uint8_t i = 0; i < shard_count; ++i)
    if ((!cluster_ || dir_->groups[i].current)
        && parley::read_settings(*disk_, {i}, dir_->settings))
      return;
}

/// Of a node on its own, which keeps it from its first start on.
status node::read_deployment(effect& change) {
  std::optional<std::string> row;
  if (auto read = read_row(*disk_, keys::deployment(), row); !read.ok())
    return read;
  if (!row) {
    row = deployment_identity::make();
    change.put(keys::deployment(), frame{*row});
  }
  dir_->deployment = std::make_shared<const std::string>(*std::move(row));
  return {};
}

/// A node on its own marks its store with the newest format at once. In a cluster the controller
/// does it when all nodes know that one; what a release can read needs no agreement. Sets `agreed`
/// to the format that was in use before this start.
status node::read_format(const node_options& options, uint16_t& agreed, effect& change) {
  std::optional<std::string> row;
  if (auto read = read_row(*disk_, keys::format(), row); !read.ok())
    return read;
  auto found = row ? record::decode<record::counter>(*row) : std::nullopt;
  if (!found)
    return {ec::storage_failed, "the format version is damaged"};
  auto before = static_cast<uint16_t>(found->value);
  dir_->format =
    options.clustered() ? std::max(before, record::format_released) : record::format_version;
  if (dir_->format != before)
    change.put(keys::format(), record::encode(record::counter{dir_->format}));
  agreed = before;
  if (options.clustered()) {
    auto read = read_agreed_format();
    agreed = dir_->agreed_format;
    return read;
  }
  dir_->agreed_format = record::format_version;
  return {};
}

/// The row is missing if this node has not heard yet that all have marked theirs.
status node::read_agreed_format() {
  std::optional<std::string> row;
  if (auto read = read_row(*disk_, keys::agreed_format(), row); !read.ok())
    return read;
  auto found = row ? record::decode<record::counter>(*row) : record::counter{};
  if (!found)
    return {ec::storage_failed, "the agreed format version is damaged"};
  dir_->agreed_format = std::max(dir_->agreed_format.load(), static_cast<uint16_t>(found->value));
  return {};
}

/// An account that was made alone gets the token of the cluster as well, unless its own was
/// renewed.
status node::make_service_account(const std::filesystem::path& data_dir,
                                  const std::optional<std::string>& before, effect& out) {
  auto& shared = secrets_.service_token;
  auto token = shared.empty() ? make_token() : shared;
  record::account account{
    "service", record::role::service, {}, {}, shared.empty() ? wall_clock() : 0};
  if (before) {
    auto known = record::decode<record::account>(*before);
    if (!known)
      return {ec::storage_failed, "the service account is damaged"};
    account = *std::move(known);
  }
  if (core::has_renewed_token(account))
    return write_secret(data_dir / "service.token", account.renewed_token);
  auto device = shared.empty() ? random_number() : digest_of("device", token);
  account.devices.push_back({device_id{device}, hash_token(token), account.created, true});
  out.put(keys::account(user_of("service")), record::encode(account));
  // A node without the account's shard comes here again, when the token may have been renewed.
  if (!shared.empty() && !before && epoch_ > 1
      && std::filesystem::exists(data_dir / "service.token"))
    return {};
  return write_secret(data_dir / "service.token", token);
}

} // namespace parley
