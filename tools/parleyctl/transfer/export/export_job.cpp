#include "tools/parleyctl/transfer/export/export_job.hpp"

#include "tools/parleyctl/transfer/export/export_conversation.hpp"
#include "tools/parleyctl/transfer/export/export_policy.hpp"
#include "tools/parleyctl/transfer/scope_check.hpp"
#include "tools/parleyctl/transfer/shared_progress.hpp"

#include <condition_variable>
#include <cstdio>

namespace parley::ctl::transfer {

namespace {

constexpr auto output_failed = "cannot write the export to standard output";

void write_out(std::string_view text) {
  if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size())
    throw command_failed{failed, output_failed};
}

/// Prints conversations in the order of their numbers, whichever is read first.
class ordered_output {
public:
  /// Waits for the turn of `number`.
  void print(size_t number, const std::optional<exported_conversation>& x) {
    std::unique_lock lock{mutex_};
    changed_.wait(lock, [&] { return turn_ == number || has_failed_; });
    if (x && !has_failed_) {
      write_out(x->head);
      x->messages.lines.write_to(write_out);
      write_out(x->people);
      write_out(x->messages.scheduled);
      ++conversations;
      messages += x->messages.seqs.size();
      files += x->messages.files;
      lost_files += x->messages.lost_files;
      sealed += x->messages.sealed;
      disappearing += x->messages.disappearing;
    }
    ++turn_;
    changed_.notify_all();
  }

  /// Nothing more is printed, and nobody waits.
  void give_up() {
    std::scoped_lock lock{mutex_};
    has_failed_ = true;
    changed_.notify_all();
  }

  uint64_t conversations = 0;
  uint64_t messages = 0;
  uint64_t files = 0;
  uint64_t lost_files = 0;
  uint64_t sealed = 0;
  uint64_t disappearing = 0;

private:
  std::mutex mutex_;
  std::condition_variable changed_;
  size_t turn_ = 0;
  bool has_failed_ = false;
};

void make_folder(const std::filesystem::path& path) {
  std::error_code wrong;
  if (std::filesystem::create_directories(path, wrong))
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, wrong);
  if (wrong)
    throw command_failed{failed,
                         "cannot make the folder " + path.string() + ": " + wrong.message()};
}

void print_conversations(session_pool& pool, const std::vector<listed_conversation>& all,
                         const export_accounts& accounts, const export_options& given,
                         ordered_output& out) {
  shared_progress progress{"conversations", all.size()};
  pool.for_each(all.size(), [&](node_session& node, size_t i) {
    try {
      out.print(i, export_conversation(node, all[i], accounts, given.files));
    } catch (...) {
      out.give_up();
      throw;
    }
    progress.add();
  });
}

/// A key that may not ask, and a tenant without a row, give no reason to refuse.
void refuse_if_deleting(node_session& node, const std::string& tenant) try {
  node_session::outside of_tenants{node, true};
  if (node.ask<wire::tenant>(wire::get_tenant{tenant}).state == wire::tenant_state::deleting)
    throw command_failed{failed,
                         "the tenant " + tenant + " is being deleted, and is no longer whole"};
} catch (const refused&) {
  return;
}

} // namespace

int run_export(const options& how, const export_options& given) {
  session_pool pool{read_access(given.access, how, false)};
  auto where = tenancy_of(pool);
  require_scopes(pool, scope::users | scope::rooms | scope::read);
  if (where.in_tenant && !where.is_bound)
    refuse_if_deleting(pool.one(), pool.access().tenant);
  if (!given.files.empty())
    make_folder(given.files);
  auto policy = export_policy(pool.one(), where);
  export_accounts accounts{pool, where.in_tenant};
  uint64_t closed_chats = 0;
  auto conversations = list_conversations(pool, accounts, closed_chats);
  auto users = accounts.user_lines();
  auto blocks = accounts.block_lines();
  ordered_output out;
  write_out(policy.lines);
  std::ranges::for_each(users, write_out);
  print_conversations(pool, conversations, accounts, given, out);
  std::ranges::for_each(blocks, write_out);
  if (std::fflush(stdout) != 0)
    throw command_failed{failed, output_failed};

  auto summary = "exported " + counted(users.size(), "user") + ", "
                 + counted(out.conversations, "conversation") + ", "
                 + counted(out.messages, "message") + ", " + counted(out.files, "file") + " and "
                 + counted(blocks.size(), "block") + "\n";
  if (out.files != 0 && given.files.empty())
    summary += "the files are only named; --files DIR saves them\n";
  if (out.lost_files != 0)
    summary += "left out " + counted(out.lost_files, "message") + " whose file the node lacks\n";
  if (out.sealed != 0)
    summary += "left out " + counted(out.sealed, "sealed message") + ", which no node can read\n";
  if (out.disappearing != 0)
    summary += "left out " + counted(out.disappearing, "disappearing message") + "\n";
  if (closed_chats != 0)
    summary += "left out " + counted(closed_chats, "direct chat") + " with a closed account\n";
  if (where.in_tenant && users.empty())
    summary += "the tenant has no users, or does not exist\n";
  summary += policy.left_out;
  std::fputs(summary.c_str(), stderr);
  return done;
}

} // namespace parley::ctl::transfer
