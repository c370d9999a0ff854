#include "actors/core/inbox/erasing/user_deletion.hpp"

#include "actors/core/inbox/file_pages.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/purge.hpp"
#include "actors/core/jobs/steps.hpp"
#include "schema/avatar.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

namespace {

void note_for_tenant(const inbox_state& state, const file_ref& file, effect& change) {
  note_deleted_file(subject_of_tenant(tenant_tag(state.tenant())), state.id, file,
                    shard_of(state.id), state.now.trusted(), change);
}

} // namespace

void user_deletion::begin(const outbox_confirmed& order) {
  state_.is_being_deleted = true;
  jobs_.runner.cancel_all();
  jobs_.runner.start(
    {.kind = record::job_kind::delete_user,
     .of = in_hex(state_.id),
     .tenant = state_.account->tenant,
     .uses_reserve = true,
     .resumes = false,
     .steps =
       {
         once("close the account", [this](job_host& host) { close(host); }),
         note_files(),
         note_deleted_files(),
         erase_rows("delete rows", keys::rows_to_delete(state_.id)),
         once("delete the account", [this](job_host& host) { erase_account(host); }),
       }},
    order);
}

/// Push tokens, notices and dead letters have rows that do not begin with the user's id.
void user_deletion::close(job_host& host) {
  state_.account->closed = state_.now.wall;
  state_.account->keys.clear();
  pushes_.release_tokens();
  record::outbox copies{.wipe = all_traces_of(state_.id),
                        .holders = {nobody_in(shard_of(state_.id))}};
  copies.wipe.until = state_.now.wall; // See erased_words::of_event.
  copies.wipe.tenant = tenant_tag(state_.tenant());
  host.changes() = state_.account_row();
  host.order(std::move(copies));
}

/// The files that are left stay for their grace, unless the tenant is erased.
job_step user_deletion::note_files() const {
  auto run = [this](step_input in) {
    if (state_.format < record::format_with_jobs)
      return progress::next_step();
    file_page page{state_.id, in.cursor.after, in.found};
    for (auto& file : page.files)
      note_for_tenant(state_, file, in.host.changes());
    if (!page.next)
      return progress::next_step();
    in.cursor.after = page.next->bytes();
    return progress::again();
  };
  return {"note the files", run,
          [id = state_.id](const record::job& at) { return file_page::queries(id, at.after); }};
}

/// A pending erasure of the user still needs its own notes.
job_step user_deletion::note_deleted_files() const {
  auto hand_over = [this](job_host& host, const std::vector<row>& page) {
    for (auto& x : page) {
      if (auto kept = record::decode<record::kept_file>(x.value.bytes()))
        note_for_tenant(state_, kept->file, host.changes());
      if (!needs_purge(state_.account->erasure))
        host.changes().erase(x.key);
    }
  };
  return for_each_page(
    "note the deleted files",
    keys::with_prefix(keys::deleted_files_prefix(shard_of(state_.id), state_.id)), hand_over);
}

void user_deletion::erase_account(job_host& host) {
  auto& account = *state_.account;
  auto& change = host.changes();
  state_.listed.follow(state_.id, record::account{}, state_.format, change);
  state_.cataloged.update(state_.id, {}, state_.format, change);
  if (auto picture = avatar_file(account.profile.avatar))
    state_.erase_file_row(change, picture->id());
  if (pushes_.timer() != 0)
    change.erase(keys::timer(state_.id, pushes_.timer()));
  change.erase(keys::tenant_entry(tenant_owner(account.tenant), keys::entry_kind::user, state_.id));
  auto receipt = account.erasure;
  receipt.tenant = tenant_tag(account.tenant);
  if (state_.format >= record::format_with_lifecycle)
    change.put(keys::erasure_receipt(state_.id),
               receipt.requested != 0 ? record::encode(receipt) : frame{});
  change.erase(keys::account(state_.id));
  state_.mark_for_purge(change);
  jobs_.when_durable([this] { is_done_ = true; });
}

} // namespace parley::core
