#include "schema/avatar.hpp"
#include "schema/client/content.hpp"
#include "schema/rows/derived_keys.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

namespace parley::ctl::rescue {

namespace {

/// Counts anew which messages and cases name each file of each user.
class file_count {
public:
  explicit file_count(const mending& x) : x_(x) {
    // nop
  }

  void mend() {
    spread_bans();
    x_.rows.each_value('z', [this](const key& at, const frame&) { x_.rows.erase(at); });
    x_.rows.each<record::kept_file>('y', [this](const key& at, const record::kept_file& kept) {
      names_.try_emplace({second_in<user_id>(at), kept.file});
    });
    x_.rows.each_value('t', [this](const key& at, const frame& value) {
      each_message(at, value, [this](const wire::message& message) { count(message); });
    });
    x_.rows.each<record::report_case>(
      'x', [this](const key& at, const record::report_case& report) {
        for (auto& file : report.files)
          add_name(file.keeper, file.what, owner_in<conversation_id>(at),
                   naming_place(keys::seq_at_end(at.bytes()), file.seq));
      });
    for (auto& [kept, names] : names_)
      settle(kept.first, kept.second, names);
  }

private:
  void spread_bans() {
    x_.rows.each_value('B', [this](const key& at, const frame& since) {
      bans_.try_emplace(owner_in<file_id>(at), since);
    });
    for (auto& [file, since] : bans_)
      for (uint8_t i = 0; i < shard_count; ++i)
        x_.rows.set(keys::banned_file({i}, file), since);
  }

  bool exists(user_id keeper, const file_ref& file) {
    auto [at, is_new] = exists_.try_emplace({shard_of(keeper), file});
    if (is_new)
      at->second = x_.take_file(shard_of(keeper), file);
    return at->second;
  }

  void count(const wire::message& message) {
    auto content = wire::content_of(message);
    auto files = content != nullptr ? wire::refs_of(*content) : std::vector<file_ref>{};
    auto id = message.conversation;
    if (files.empty() || message.seq < counter_at(x_.rows.disk(), keys::reclaimed(id)))
      return;
    for (auto& file : files) {
      auto is_banned = bans_.contains(file.id());
      if (add_name(message.sender, file, id, message.seq) && !is_banned)
        continue;
      x_.order_wipe(id, {.users = {message.sender},
                         .since = message.time,
                         .until = message.time,
                         .file = std::string{file.hash_bytes()}});
      x_.found.add(is_banned ? finding::kept_ban : finding::lost_file, to_hex(file.hash_bytes()));
    }
  }

  /// Returns false if the file is lost. The version is below that of any later news.
  bool add_name(user_id keeper, const file_ref& file, conversation_id in, seq_t seq) {
    if (!exists(keeper, file))
      return false;
    ++names_[{keeper, file}];
    x_.rows.put(keys::naming(keeper, in, seq), record::naming{keys::outbox_of_files, true});
    return true;
  }

  void settle(user_id keeper, const file_ref& file, uint64_t names) {
    auto at = keys::kept_file(keeper, file.id());
    auto before = x_.rows.get<record::kept_file>(at);
    auto is_banned = bans_.contains(file.id());
    auto stays = names != 0 || (!is_banned && exists(keeper, file));
    if (!stays)
      x_.rows.erase(at);
    else if (!before || before->names != names)
      x_.rows.put(at, record::kept_file{file, names, x_.now});
    if (!stays && !is_banned)
      x_.found.add(finding::lost_file, to_hex(file.hash_bytes()));
    if (!stays || is_banned)
      drop_avatar(keeper, file);
    if (stays != before.has_value())
      for (auto tenant : stays ? std::vector<uint64_t>{0} : drop_claims(keeper, file))
        count_usage(keys::file_usage(keeper, tenant), file, stays);
  }

  /// Returns the tags of the tenants in which the file has counted.
  std::vector<uint64_t> drop_claims(user_id keeper, const file_ref& file) const {
    std::vector<uint64_t> result;
    must(x_.rows.disk().scan(keys::file_claims(keeper, file.id()), [&result](auto at, auto) {
      result.push_back(keys::seq_at_end(at));
      return true;
    }));
    for (auto tenant : result)
      x_.rows.erase(keys::file_claim(keeper, file.id(), tenant));
    return result.empty() ? std::vector<uint64_t>{0} : result;
  }

  void count_usage(const key& at, const file_ref& file, bool is_added) const {
    auto used = x_.rows.get<record::file_usage>(at).value_or(record::file_usage{});
    if (is_added)
      x_.rows.put(at, record::file_usage{used.bytes + file.size, used.files + 1, used.metered});
    else if (used.files != 0)
      x_.rows.put(at, record::file_usage{used.bytes - std::min(used.bytes, file.size),
                                         used.files - 1, used.metered});
  }

  void drop_avatar(user_id keeper, const file_ref& file) const {
    auto account = x_.rows.get<record::account>(keys::account(keeper));
    auto picture = account ? avatar_file(account->profile.avatar) : std::nullopt;
    if (!picture || picture->hash != file.hash)
      return;
    account->profile.set_avatar({}, false);
    x_.rows.put(keys::account(keeper), *account);
  }

  const mending& x_;
  std::map<file_id, frame> bans_;
  std::map<std::pair<user_id, file_ref>, uint64_t> names_;
  std::map<std::pair<shard_id, file_ref>, bool> exists_;
};

} // namespace

void mend_files(const mending& x) {
  file_count{x}.mend();
}

} // namespace parley::ctl::rescue
