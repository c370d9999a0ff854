#include "actors/core/inbox/owned_files.hpp"

#include "actors/core/inbox/erasing/erasing.hpp"
#include "schema/avatar.hpp"
#include "schema/codec.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/files.hpp"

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

/// Whether the user has the file, and it is not banned: `found` as rows_of() asks for them.
bool is_kept(const file_ref& file, const rows& found) {
  auto kept = first<record::kept_file>(found, 0);
  return kept && kept->file == file && found.results[2].empty();
}

query row_at(const key& x) {
  return {keys::with_prefix(x)};
}

} // namespace

owned_files::owned_files(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
  // nop
}

// -- who may have a file ----------------------------------------------------------------

void owned_files::decide(const waiting_request& x, const wire::put_file& body) {
  auto file = file_ref::of(body.hash, body.size);
  if (!file)
    return io_.refuse(x, ec::malformed);
  if (body.unnamed && body.size == limits::file_bytes_max) // A stream: what has come must fit.
    return admit({x.from->session, x.what.number}, {file->hash, body.offset + body.data.size()},
                 [this, x, file = *file](bool) { put(x, file, false); });
  if (admitted_.contains(*file))
    return put(x, *file, false);
  admit({x.from->session, x.what.number}, *file, [this, x, file = *file](bool kept) {
    if (admitted_.size() >= limits::uploads_per_user)
      admitted_.clear(); // They are admitted again.
    if (!kept)
      admitted_.insert(file);
    put(x, file, kept);
  });
}

void owned_files::put(const waiting_request& x, const file_ref& file, bool kept) {
  auto& body = std::get<wire::put_file>(x.what.body);
  auto end = body.offset + body.data.size();
  state_.out->files.push_back(put_piece{{x.from->session, x.what.number},
                                        state_.id,
                                        file,
                                        body.offset,
                                        body.data,
                                        x.what.bytes,
                                        kept,
                                        body.unnamed,
                                        file_ref::of(body.found, end)});
}

void owned_files::on(const take_file& x) {
  state_.use();
  admit(x.to, x.file, [this, x](bool kept) {
    if (kept)
      io_.commit({}, [this, x] { answer(x.to, x.file); });
    else
      state_.out->files.push_back(copy_file{x.to, state_.id, x.file, x.home});
  });
}

/// The file's row, the usage, and the ban of the file.
std::vector<query> owned_files::rows_of(file_id file) const {
  return {row_at(keys::kept_file(state_.id, file)), row_at(keys::file_usage(state_.id)),
          row_at(keys::banned_file(shard_of(state_.id), file))};
}

/// Answers if the user may not have it.
void owned_files::admit(const asker& from, const file_ref& file, std::function<void(bool)> then) {
  io_.load(rows_of(file.id()), [this, from, file, then = std::move(then)](const rows& found) {
    if (is_kept(file, found))
      then(true);
    else if (auto why = refusal_of(file, found); why.code != ec::none)
      refuse(from, why);
    else
      then(false);
  });
}

/// Why a file cannot be had, from its rows.
complaint owned_files::refusal_of(const file_ref& file, const rows& found) const {
  if (!found.results[2].empty())
    return {ec::bad_file, "an operator has banned this file"};
  if (!found.results[0].empty())
    return ec::conflict; // Another one whose hash begins alike.
  if (file.size > rules_.file_bytes)
    return over(rules_.file_bytes, "bytes in a file");
  auto used = first<record::file_usage>(found, 1).value_or(record::file_usage{});
  auto full = used.files >= limits::files_per_user || used.bytes + file.size > rules_.user_bytes;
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
  change_rows(rows_of(x.file.id()), [this, x](const rows& found) -> decision {
    admitted_.erase(x.file);
    if (is_kept(x.file, found))
      return {{}, [this, x] { answer(x.to, x.file); }};
    if (auto why = refusal_of(x.file, found); why.code != ec::none)
      return {{}, [this, x, why] { refuse(x.to, why); }};
    auto used = first<record::file_usage>(found, 1).value_or(record::file_usage{});
    effect change;
    change.put(keys::kept_file(state_.id, x.file.id()),
               record::encode(record::kept_file{x.file, 0, state_.now.trusted()}));
    change.put(keys::file_usage(state_.id),
               record::encode(record::file_usage{used.bytes + x.file.size, used.files + 1}));
    return {std::move(change), [this, x] { answer(x.to, x.file); }};
  });
}

/// Yes means that it will be here for long enough: if its grace is half over it begins
/// anew, before the answer. The conversation is noted before the ban is read, so an erasure that
/// comes after a yes finds it.
void owned_files::on(const check_file& x) {
  state_.use();
  if (is_foreign(x))
    return io_.commit({}, [this, x] { answer(x, false); });
  if (state_.list.find(x.asker) == state_.list.end()) {
    effect note;
    note_unlisted(state_, x.asker, note);
    io_.commit(std::move(note), [] {});
  }
  change_rows(rows_of(x.file.id()), [this, x](const rows& found) -> decision {
    auto kept = first<record::kept_file>(found, 0);
    auto known = is_kept(x.file, found);
    effect change;
    if (known && kept->names == 0
        && state_.now.trusted() > kept->since + rules_.grace.count() / 2) {
      kept->since = state_.now.trusted();
      change.put(keys::kept_file(state_.id, x.file.id()), record::encode(*kept));
    }
    return {std::move(change), [this, x, known] { answer(x, known); }};
  });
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
  // A user who is deleted with the tenant names no file again, so no grace is needed.
  auto user_goes = !state_.tenant().empty() && !x.files.empty() && x.files.front().forget;
  for (auto& [id, file] : files)
    if (user_goes && file.names == 0)
      change.erase(keys::kept_file(state_.id, id));
    else
      change.put(keys::kept_file(state_.id, id), record::encode(file));
  return change;
}

/// Also the row of a banned file has its grace: erasing finds messages by it.
void owned_files::on(const unneeded_file& x) {
  state_.use();
  change_rows(rows_of(x.file), [this, x](const rows& found) -> decision {
    auto kept = first<record::kept_file>(found, 0);
    effect change;
    change.frees = true;
    auto banned = !found.results[2].empty();
    if (kept && !banned && is_avatar(kept->file)) {
      kept->since = state_.now.trusted();
      change.put(keys::kept_file(state_.id, x.file), record::encode(*kept));
    } else if (kept && kept->names == 0
               && state_.now.trusted() >= kept->since + rules_.grace.count()) {
      erase(*kept, found, change);
    }
    return {std::move(change), [] {}};
  });
}

void owned_files::erase(const record::kept_file& x, const rows& found, effect& change) const {
  auto used = first<record::file_usage>(found, 1).value_or(record::file_usage{});
  used.bytes -= std::min(used.bytes, x.file.size);
  used.files -= std::min<uint64_t>(used.files, 1);
  change.erase(keys::kept_file(state_.id, x.file.id()));
  if (state_.account)
    change.put(keys::file_usage(state_.id), record::encode(used));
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

void owned_files::next_change() {
  io_.load_unconfirmed(changes_.front().read, [this](const rows& found) {
    auto [change, then] = changes_.front().decide(found);
    io_.commit(std::move(change), [this, then = std::move(then)] {
      then();
      changes_.pop_front();
      if (!changes_.empty())
        next_change();
    });
  });
}

} // namespace parley::core
