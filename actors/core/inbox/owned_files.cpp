#include "actors/core/inbox/owned_files.hpp"

#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/avatar.hpp"
#include "schema/codec.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/files.hpp"

#include "actors/core/jobs/purge.hpp"
#include "schema/tenants.hpp"
#include <algorithm>
#include <map>
#include <optional>

namespace parley::core {

namespace {

template <class T>
std::optional<T> first(const rows& found, size_t query) {
  auto& rows = found.results[query];
  return rows.empty() ? std::nullopt : record::decode<T>(rows[0].value.bytes());
}

/// The results of rows_of().
enum file_row : uint8_t {
  kept_row,
  usage_row,
  ban_row,
  first_claim_rows,
  own_claim_row,
  base_usage_row
};

uint64_t tenant_of_claim(const row& x) {
  return keys::seq_at_end(x.key.bytes());
}

/// Returns true if the user has the file in any tenant, and it is not banned.
bool is_kept_anywhere(const file_ref& file, const rows& found) {
  auto kept = first<record::kept_file>(found, kept_row);
  return kept && kept->file == file && found.results[ban_row].empty();
}

/// The same for the tenant whose rows were read.
bool is_kept(const file_ref& file, const rows& found) {
  auto& claims = found.results[first_claim_rows];
  return is_kept_anywhere(file, found)
         && (claims.empty() || tenant_of_claim(claims.front()) == 0
             || !found.results[own_claim_row].empty());
}

record::file_usage file_usage_in(const rows& found) {
  return first<record::file_usage>(found, usage_row).value_or(record::file_usage{});
}

record::file_usage without(record::file_usage used, const file_ref& file) {
  used.bytes -= std::min(used.bytes, file.size);
  used.files -= std::min<uint64_t>(used.files, 1);
  return used;
}

query row_at(const key& x) {
  return {keys::with_prefix(x)};
}

} // namespace

owned_files::owned_files(inbox_state& state, inbox_io& io)
    : state_(state), io_(io), quota_(state, io) {
  // nop
}

// -- who may have a file ----------------------------------------------------------------

void owned_files::decide(const waiting_request& x, const wire::put_file& body) {
  auto file = file_ref::of(body.hash, body.size);
  if (!file)
    return io_.refuse(x, ec::malformed);
  asker from{x.from->session, x.what.number, scope_of(tenant_tag(x.from->tenant))};
  if (body.unnamed && body.size == limits::file_bytes_max) // A stream: what has come must fit.
    return admit(from, x.from->tenant, {file->hash, body.offset + body.data.size()},
                 [this, x, from, file = *file](bool) { put(x, from, file, false); });
  if (admitted_.contains({from.tenant, *file}))
    return put(x, from, *file, false);
  admit(from, x.from->tenant, *file, [this, x, from, file = *file](bool kept) {
    if (admitted_.size() >= limits::uploads_per_user)
      admitted_.clear(); // They are admitted again.
    if (!kept)
      admitted_.emplace(from.tenant, file);
    put(x, from, file, kept);
  });
}

void owned_files::put(const waiting_request& x, const asker& from, const file_ref& file,
                      bool kept) {
  auto& body = std::get<wire::put_file>(x.what.body);
  auto end = body.offset + body.data.size();
  state_.out->files.push_back(put_piece{from, state_.id, file, body.offset, body.data, x.what.bytes,
                                        kept, body.unnamed, file_ref::of(body.found, end)});
}

void owned_files::on(const take_file& x) {
  state_.use();
  asker from{x.to.session, x.to.request, scope_of(x.to.tenant)};
  admit(from, std::string{state_.tenant()}, x.file, [this, x, from](bool kept) {
    if (kept)
      io_.commit({}, [this, x] { answer(x.to, x.file); });
    else
      state_.out->files.push_back(copy_file{from, state_.id, x.file, x.home});
  });
}

/// Returns the tag under which the files of a request in this tenant count.
uint64_t owned_files::scope_of(uint64_t tenant) const noexcept {
  return is_service() && state_.tenant().empty() ? tenant : 0;
}

bool owned_files::is_service() const noexcept {
  return state_.account && state_.account->role == record::role::service;
}

std::vector<query> owned_files::rows_of(file_id file, uint64_t tenant) const {
  return {query::of_row(keys::kept_file(state_.id, file)),
          query::of_row(keys::file_usage(state_.id, tenant)),
          query::of_row(keys::banned_file(shard_of(state_.id), file)),
          {keys::file_claims(state_.id, file), 2},
          query::of_row(keys::file_claim(state_.id, file, tenant)),
          query::of_row(keys::file_usage(state_.id))};
}

/// Answers if the user may not have it.
void owned_files::admit(const asker& from, const std::string& tenant, const file_ref& file,
                        std::function<void(bool)> then) {
  io_.load(rows_of(file.id(), from.tenant),
           [this, from, tenant, file, then = std::move(then)](const rows& found) {
             auto finish = [this, from, tenant, then](const complaint& why) {
               if (why == ec::none)
                 return then(false);
               state_.out->count(why.code, tenant, state_.now);
               refuse(from, why);
             };
             if (is_kept(file, found))
               then(true);
             else if (auto why = refusal_of(file, found); why != ec::none)
               finish(why);
             else
               quota_.check(tenant, file.size, finish);
           });
}

/// Why a file cannot be had, from its rows.
complaint owned_files::refusal_of(const file_ref& file, const rows& found) const {
  if (!found.results[ban_row].empty())
    return {ec::bad_file, "an operator has banned this file"};
  if (!found.results[kept_row].empty() && !is_kept_anywhere(file, found))
    return ec::conflict; // Another one whose hash begins alike.
  if (file.size > rules_.file_bytes)
    return over(rules_.file_bytes, "bytes in a file");
  auto used = file_usage_in(found);
  auto full = (used.files >= limits::files_per_user && !is_service())
              || used.bytes + file.size > rules_.user_bytes;
  return full ? ec::quota_exceeded : ec::none;
}

void owned_files::answer(const asker& to, const file_ref& file) {
  state_.out->answer(to.session, to.request,
                     wire::encode_answer(to.request, wire::file_state{file.size, true}));
}

void owned_files::refuse(const asker& to, const complaint& why) {
  state_.out->answer(to.session, to.request,
                     wire::encode_answer(to.request, wire::make_error(why.code, why.text)));
}

// -- what becomes of it --------------------------------------------------------------------

void owned_files::on(const file_held& x) {
  state_.use();
  change_rows(rows_of(x.file.id(), x.to.tenant), [this, x](const rows& found) -> decision {
    admitted_.erase({x.to.tenant, x.file});
    if (is_kept(x.file, found))
      return {{}, [this, x] { answer(x.to, x.file); }};
    if (auto why = refusal_of(x.file, found); why.code != ec::none)
      return {{}, [this, x, why] { refuse(x.to, why); }};
    return {added(x, found), [this, x] { answer(x.to, x.file); }};
  });
}

/// Older nodes leave the claims of a file that they release, and take the user's first usage row
/// for the one outside of tenants.
effect owned_files::added(const file_held& x, const rows& found) {
  auto kept = first<record::kept_file>(found, kept_row).value_or(record::kept_file{x.file});
  kept.since = state_.now.trusted();
  effect change;
  change.put(keys::kept_file(state_.id, x.file.id()), record::encode(kept));
  if (state_.format >= record::format_with_jobs) {
    change.put(keys::file_index(state_.id, x.file.id()), record::encode(record::kept_file{x.file}));
    if (x.to.tenant != 0) // If the service never sends it, nothing else ties it to the tenant.
      note_deleted_file(subject_of_tenant(x.to.tenant), state_.id, x.file, shard_of(state_.id),
                        kept.since, change);
  }
  if (!found.results[own_claim_row].empty())
    return change;
  auto tenant = x.to.tenant;
  auto used = file_usage_in(found);
  put_usage(change, tenant, {used.bytes + x.file.size, used.files + 1, used.metered});
  if (tenant != 0 || !found.results[first_claim_rows].empty())
    change.put(keys::file_claim(state_.id, x.file.id(), tenant),
               record::encode(record::file_usage{x.file.size, 1}));
  if (tenant != 0 && found.results[base_usage_row].empty())
    change.put(keys::file_usage(state_.id), record::encode(record::file_usage{}));
  return change;
}

/// The tenant's usage gets all bytes that it lacks, also those from before format 13.
void owned_files::put_usage(effect& to, uint64_t scope, record::file_usage used) {
  auto tenant = scope != 0 ? scope : tenant_tag(state_.tenant());
  if (tenant != 0 && state_.format >= record::format_with_lifecycle && used.bytes != used.metered) {
    record::usage change;
    (scope != 0 ? change.service_file_bytes : change.file_bytes) =
      static_cast<int64_t>(used.bytes - std::exchange(used.metered, used.bytes));
    state_.put_usage(to, tenant, change);
    quota_.expire();
  }
  to.put(keys::file_usage(state_.id, scope),
         scope != 0 && used.files == 0 ? frame{} : record::encode(used));
}

void owned_files::meter(std::function<void()> then) {
  change_rows({query::of_row(keys::file_usage(state_.id))}, [this, then = std::move(then)](
                                                              const rows& found) {
    decision result{{}, then};
    if (auto used = first<record::file_usage>(found, 0); used && used->bytes != used->metered)
      put_usage(result.what, 0, *used);
    return result;
  });
}

/// Yes means that it will be here for long enough: if its grace is half over it begins
/// anew, before the answer. The conversation is noted before the ban is read, so an erasure that
/// comes after a yes finds it.
void owned_files::on(const check_file& x) {
  state_.use();
  if (is_foreign(x))
    return io_.commit({}, [this, x] { answer(x, false); });
  if (!state_.list.contains(x.asker)) {
    effect note;
    note_unlisted(state_, x.asker, note);
    io_.commit(std::move(note), [] {});
  }
  auto tenant = x.tenant.value_or(0);
  auto is_outsider = tenant != 0 && state_.is_open() && state_.tenant().empty() && !is_service()
                     && state_.format >= record::format_with_lifecycle;
  auto read = rows_of(x.file.id(), is_outsider ? tenant : scope_of(tenant));
  change_rows(std::move(read), [this, x, tenant, is_outsider](const rows& found) -> decision {
    auto kept = first<record::kept_file>(found, kept_row);
    auto known = x.tenant ? is_kept(x.file, found) : is_kept_anywhere(x.file, found);
    effect change;
    if (known && is_outsider && found.results[own_claim_row].empty())
      claim_for(tenant, x.file, found, change);
    if (known && kept->names == 0
        && state_.now.trusted() > kept->since + rules_.grace.count() / 2) {
      kept->since = state_.now.trusted();
      change.put(keys::kept_file(state_.id, x.file.id()), record::encode(*kept));
    }
    return {std::move(change), [this, x, known] { answer(x, known); }};
  });
}

/// The claim 0 stands for the upload, which counts for the user's own quota.
void owned_files::claim_for(uint64_t tenant, const file_ref& file, const rows& found, effect& to) {
  for (auto scope : {uint64_t{0}, tenant})
    to.put(keys::file_claim(state_.id, file.id(), scope),
           record::encode(record::file_usage{file.size, 1}));
  auto used = file_usage_in(found);
  put_usage(to, tenant, {used.bytes + file.size, used.files + 1, used.metered});
}

/// An account of no tenant may write in several tenants, so a bound key cannot name its files.
bool owned_files::is_foreign(const check_file& x) const {
  auto own = tenant_tag(state_.tenant());
  return x.tenant.value_or(own) != own && (own != 0 || x.bound);
}

void owned_files::answer(const check_file& x, bool kept) {
  state_.out->rooms.push_back({x.asker, file_checked{state_.id, x.file, kept}});
}

void owned_files::on(const naming_change& x) {
  state_.use();
  if (std::ranges::any_of(x.files, &record::named_file::release))
    return release_for_erasure(x);
  std::vector<query> queries;
  for (auto& y : x.files) {
    queries.push_back(row_at(keys::naming(state_.id, x.conversation, y.seq)));
    queries.push_back(row_at(keys::kept_file(state_.id, y.file.id())));
  }
  change_rows(std::move(queries), [this, x](const rows& found) -> decision {
    auto confirm = [this, x] {
      state_.out->tell_relay(shard_of(x.conversation),
                             outbox_confirmed{x.conversation, x.version, state_.id});
    };
    return {renamed(x, found), confirm};
  });
}

/// The erasure of a conversation or a tenant deletes the bytes next.
void owned_files::release_for_erasure(const naming_change& x) {
  std::vector<file_ref> files;
  std::ranges::transform(x.files, std::back_inserter(files), &record::named_file::file);
  release_at_once(
    files, [](const auto&, effect&) {},
    [this, done = outbox_confirmed{x.conversation, x.version, state_.id}] {
      state_.confirm(done);
    });
}

/// The rows of a naming_change that is new.
effect owned_files::renamed(const naming_change& x, const rows& found) const {
  effect change;
  change.frees = std::ranges::none_of(x.files, [](const auto& y) { return y.named; });
  std::map<file_id, record::kept_file> files;
  for (size_t i = 0; i < x.files.size(); ++i) {
    auto& now = x.files[i];
    auto before = first<record::naming>(found, 2 * i).value_or(record::naming{});
    auto at = keys::naming(state_.id, x.conversation, now.seq);
    if (now.forget)
      change.erase(at);
    else if (before.version < x.version)
      change.put(at, record::encode(record::naming{x.version, now.named}));
    else
      continue;
    auto kept = first<record::kept_file>(found, 2 * i + 1);
    if (!kept || kept->file != now.file || before.named == now.named)
      continue;
    auto& file = files.try_emplace(now.file.id(), *kept).first->second;
    file.names += now.named ? 1 : -1;
    file.since = state_.now.trusted();
  }
  // A user who is deleted with the tenant names no file again, so no grace is needed. An
  // erasure still needs the row, to find the bytes.
  auto user_goes = !state_.tenant().empty() && !x.files.empty() && x.files.front().forget
                   && state_.account->erasure.requested == 0;
  for (auto& [id, file] : files)
    if (user_goes && file.names == 0)
      state_.erase_file_row(change, id);
    else
      change.put(keys::kept_file(state_.id, id), record::encode(file));
  return change;
}

void owned_files::on(const unneeded_file& x) {
  release(x.file, 0);
}

/// Also the row of a banned file has its grace: erasing finds messages by it.
void owned_files::release(file_id file, uint64_t tenant) {
  state_.use();
  change_rows(rows_of(file, tenant), [this, file, tenant](const rows& found) -> decision {
    auto kept = first<record::kept_file>(found, kept_row);
    decision result{{}, [] {}};
    if (kept && found.results[ban_row].empty() && is_avatar(kept->file)) {
      kept->since = state_.now.trusted();
      result.what.put(keys::kept_file(state_.id, file), record::encode(*kept));
    } else if (kept && kept->names == 0
               && state_.now.earliest() >= kept->since + rules_.grace.count()) {
      result = released(*kept, tenant, found);
    }
    result.what.frees = true;
    return result;
  });
}

/// Releases the file in one tenant, and continues with the next. Its row goes with the last claim.
owned_files::decision owned_files::released(const record::kept_file& x, uint64_t tenant,
                                            const rows& found) {
  auto file = x.file.id();
  auto& claims = found.results[first_claim_rows];
  auto is_claimed = !found.results[own_claim_row].empty();
  effect change;
  if (is_claimed)
    change.erase(keys::file_claim(state_.id, file, tenant));
  if (state_.account && (is_claimed || claims.empty())) {
    put_usage(change, tenant, without(file_usage_in(found), x.file));
  }
  for (auto& claim : claims)
    if (auto next = tenant_of_claim(claim); next != tenant)
      return {std::move(change), [this, file, next] { release(file, next); }};
  state_.erase_file_row(change, file);
  if (state_.format >= record::format_with_jobs)
    note_deleted_file(state_.id, state_.id, x.file, shard_of(state_.id), state_.now.trusted(),
                      change);
  return {std::move(change), [] {}};
}

/// The first read finds the tenants in which the files count. A closed account gets no new claim.
void owned_files::release_at_once(const std::vector<file_ref>& files, release_taker with,
                                  std::function<void()> then) {
  std::vector<query> queries;
  for (auto& file : std::set(files.begin(), files.end())) {
    queries.push_back(query::of_row(keys::kept_file(state_.id, file.id())));
    queries.push_back({keys::file_claims(state_.id, file.id())});
  }
  auto release_all = [this, queries, with = std::move(with),
                      then = std::move(then)](const rows& before) {
    std::set<uint64_t> tenants{0};
    for (size_t i = 1; i < before.results.size(); i += 2)
      for (auto& claim : before.results[i])
        tenants.insert(tenant_of_claim(claim));
    auto read = queries;
    for (auto tenant : tenants)
      read.push_back(query::of_row(keys::file_usage(state_.id, tenant)));
    change_rows(std::move(read), [this, tenants, with, then](const rows& found) {
      decision result{{}, then};
      result.what.frees = true;
      with(erase_unnamed(found, tenants, result.what), result.what);
      return result;
    });
  };
  io_.load(std::move(queries), std::move(release_all));
}

/// `found` has the row and the claims of each file, and then the usage in each of the tenants.
/// Returns the hashes of the erased files.
std::vector<std::string> owned_files::erase_unnamed(const rows& found,
                                                    const std::set<uint64_t>& tenants, effect& to) {
  auto of_files = found.results.size() - tenants.size();
  std::map<uint64_t, record::file_usage> used;
  for (auto at = of_files; auto tenant : tenants)
    used[tenant] = first<record::file_usage>(found, at++).value_or(record::file_usage{});
  std::vector<std::string> hashes;
  for (size_t i = 0; i < of_files; i += 2) {
    auto kept = first<record::kept_file>(found, i);
    if (!kept || kept->names != 0 || is_avatar(kept->file))
      continue;
    hashes.emplace_back(kept->file.hash_bytes());
    state_.erase_file_row(to, kept->file.id());
    if (found.results[i + 1].empty())
      used[0] = without(used[0], kept->file);
    for (auto& claim : found.results[i + 1]) {
      to.erase(claim.key);
      auto& in_tenant = used[tenant_of_claim(claim)];
      in_tenant = without(in_tenant, kept->file);
    }
  }
  if (state_.account && !hashes.empty())
    for (auto tenant : tenants)
      put_usage(to, tenant, used[tenant]);
  return hashes;
}

bool owned_files::is_avatar(const file_ref& file) const {
  auto named = state_.account ? avatar_file(state_.account->profile.avatar) : std::nullopt;
  return named && named->hash == file.hash;
}

// -- one change after the other ---------------------------------------------------------

void owned_files::change_rows(std::vector<query> read,
                              std::function<decision(const rows&)> decide) {
  if (state_.failed() || changes_.size() >= limits::backlog)
    return; // Whoever asked asks again.
  changes_.push_back({std::move(read), std::move(decide)});
  if (changes_.size() == 1)
    next_change();
}

/// The next change waits for this one's commit only if it could read what this one writes. Rooms
/// and relays resend what is late. At a round trip each, repeats would keep the queue growing.
void owned_files::next_change() {
  io_.load_unconfirmed(changes_.front().read, [this](const rows& found) {
    auto [change, then] = changes_.front().decide(found);
    auto advance = [this] {
      changes_.pop_front();
      if (!changes_.empty())
        next_change();
    };
    if (change.empty()) {
      io_.commit(std::move(change), std::move(then));
      return advance();
    }
    io_.commit(std::move(change), [then = std::move(then), advance] {
      then();
      advance();
    });
  });
}

} // namespace parley::core
