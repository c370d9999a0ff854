#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/tenants/file_quota.hpp"

#include <functional>
#include <set>
#include <vector>

namespace parley::core {

/// The user's files: how much there may be, which they are, and which of them messages name. The
/// bytes are those of file_replicator.
///
///   putFile --allowed?--> put_piece --> file replicator ... file_held --> row --> stored
///   room: check_file ---------> kept? ------------------------> file_checked
///   relay: naming_change -----> names + 1, or - 1; 0: the grace begins
///   file replicator: unneeded_file ----> the grace is over: no row any more
///
/// The grace of the user's picture begins anew whenever it is over. A banned file has none: it goes
/// once neither a message nor a case names it.
///
/// A service of no tenant has its files, its uploads and its quota in each tenant separately. A
/// claim is a row that records that it has a file in one tenant. A file without claims, or with the
/// claim 0, was uploaded outside of tenants, and exists in all. The claims end with the file's row.
/// An outsider's file gets a claim in each tenant in which it is sent, and so counts in its usage.
///
/// A change reads the rows that it changes first, so one follows the other.
class owned_files {
public:
  owned_files(inbox_state& state, inbox_io& io);

  /// What the operator allows.
  void allow(const file_rules& x) noexcept {
    rules_ = x;
  }

  void decide(const waiting_request& x, const wire::put_file& body);
  void on(const file_held& x);
  void on(const take_file& x);
  void on(const check_file& x);
  void on(const naming_change& x);
  void on(const unneeded_file& x);

  /// Adds files of earlier formats to the usage of the user's tenant.
  void meter(std::function<void()> then);

  /// Releases those of the files that nothing names, without their grace. `with` gets their hashes,
  /// and adds rows to the same append.
  using release_taker = std::function<void(std::vector<std::string>, effect&)>;
  void release_at_once(const std::vector<file_ref>& files, release_taker with,
                       std::function<void()> then);

  bool idle() const noexcept {
    return changes_.empty();
  }

private:
  /// What becomes of the rows, and what follows once it is durable.
  struct decision {
    effect what;
    std::function<void()> then;
  };

  struct change {
    std::vector<query> read;
    std::function<decision(const rows&)> decide;
  };

  void put(const waiting_request& x, const asker& from, const file_ref& file, bool kept);
  void admit(const asker& from, const std::string& tenant, const file_ref& file,
             std::function<void(bool)> then);
  uint64_t scope_of(uint64_t tenant) const noexcept;
  bool is_service() const noexcept;
  std::vector<query> rows_of(file_id file, uint64_t tenant) const;
  effect added(const file_held& x, const rows& found);
  void put_usage(effect& to, uint64_t scope, record::file_usage used);
  void claim_for(uint64_t tenant, const file_ref& file, const rows& found, effect& to);
  std::vector<std::string> erase_unnamed(const rows& found, const std::set<uint64_t>& tenants,
                                         effect& to);
  void release_for_erasure(const naming_change& x);
  void release(file_id file, uint64_t tenant);
  decision released(const record::kept_file& x, uint64_t tenant, const rows& found);
  complaint refusal_of(const file_ref& file, const rows& found) const;
  void answer(const asker& to, const file_ref& file);
  bool is_foreign(const check_file& x) const;
  void answer(const check_file& x, bool kept);
  void refuse(const asker& to, const complaint& why);
  effect renamed(const naming_change& x, const rows& found) const;
  bool is_avatar(const file_ref& file) const;
  void change_rows(std::vector<query> read, std::function<decision(const rows&)> decide);
  void next_change();

  inbox_state& state_;
  inbox_io& io_;
  file_rules rules_;
  file_quota quota_;
  std::set<std::pair<uint64_t, file_ref>> admitted_; ///< By tenant: allowed, and not stored yet.
  fifo<change> changes_;
};

} // namespace parley::core
