#pragma once

#include "node/options/options.hpp"
#include "node/secrets/backup_key_check.hpp"
#include "node/secrets/file_rekeyer.hpp"
#include "node/secrets/service_token_keeper.hpp"
#include "node/secrets/watched_keys.hpp"

#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace parley {

/// Keeps a running node in step with its key files and with the service token, on a thread of its
/// own (docs/operate/secrets.md). It tells the other nodes which keys this one has, and notes their
/// names in the store for the next start.
class key_watch {
public:
  /// The keys that the node has read at its start.
  struct node_keys {
    shared_keys cluster;
    shared_keys files;
    shared_keys backups;
  };

  /// Make it before the node links to others. `life` is the node's start count.
  key_watch(const node_options& options, const node_keys& keys, std::shared_ptr<file_bucket> bucket,
            std::shared_ptr<const store> disk, uint64_t life, directory_ptr dir);

private:
  void look();
  std::string need_of(const watched_keys& x) const;
  void publish() const;
  void note_in_store(const record::node_identity& next);

  shared_keys cluster_keys_;
  uint64_t life_;
  directory_ptr dir_;
  std::optional<record::node_identity> noted_; ///< A single node has none.
  std::vector<watched_keys> watched_;
  service_token_keeper service_;
  std::optional<file_rekeyer> rekeyer_;
  std::optional<backup_key_check> backup_check_;
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
