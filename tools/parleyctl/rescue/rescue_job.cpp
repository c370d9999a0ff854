#include "tools/parleyctl/rescue/rescue_job.hpp"

#include "persistence/backup/cluster/access_review.hpp"
#include "persistence/backup/restored_state.hpp"
#include "persistence/data_directory.hpp"
#include "persistence/data_key.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "persistence/store_check.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/rescue/gathering.hpp"
#include "tools/parleyctl/rescue/mending.hpp"
#include "tools/parleyctl/rescue/rescued_backup.hpp"
#include "tools/parleyctl/s3_retries.hpp"

#include <sys/stat.h>

namespace parley::ctl::rescue {

namespace {

namespace fs = std::filesystem;

std::string key_in(const std::string& file) {
  std::string result;
  if (!file.empty())
    must(read_data_key(file, result));
  return result;
}

object_place place_of(const std::string& name, const std::string& key_file, const s3_options& s3) {
  shared_keys opening;
  must(read_private_keys(key_file, opening));
  return {is_s3(name) ? name : fs::absolute(name).lexically_normal().string(), s3, opening,
          retries_with_warnings()};
}

void check_destination(const rescue_words& words) {
  if (!contents_of(words.into).empty())
    throw command_failed{failed, words.into + " is not empty; give an empty directory"};
  std::error_code ignored;
  for (auto& dir : words.survivors)
    if (auto way = fs::relative(fs::absolute(words.into), dir, ignored);
        !way.empty() && *way.begin() != "..")
      throw command_failed{failed, words.into + " lies in " + dir + ", which must not change"};
}

/// Without its bucket every file of a node would count as lost.
std::unique_ptr<file_bucket> open_bucket(const rescue_words& words, const rescue_plan& plan) {
  if (words.files.empty()) {
    for (auto& x : plan.survivors)
      if (!x.bucket.empty())
        throw command_failed{failed, x.directory.string() + " kept users' files in " + x.bucket
                                       + ": give --files"};
    return nullptr;
  }
  if (!words.data_keys.empty() && words.files_key.empty())
    throw command_failed{bad_usage, "--files needs --files-key with --data-key"};
  std::unique_ptr<checked_objects> objects;
  must(checked_objects::open(place_of(words.files, words.files_key, words.s3), {}, objects));
  auto result = std::make_unique<file_bucket>(std::move(objects));
  must(result->owner().begin_restore({plan.origin.deployment}, 1));
  return result;
}

/// The mending has looked for every file.
void check_result(const row_view& rows) {
  std::string wrong;
  store_check check{rows, true, [](const file_ref&) { return true; },
                    [&wrong](const std::string& what) { wrong = what; }};
  check.read_node();
  for (uint8_t i = 0; i < shard_count; ++i)
    check.read({i});
  for (uint8_t i = 0; i < shard_count; ++i)
    check.compare({i});
  if (!wrong.empty())
    throw command_failed{failed, "the rescued data is damaged: " + wrong
                                   + "; run parleyctl store check on each surviving directory"};
}

void gather_and_mend(const gathering& from) {
  if (from.plan.backup != nullptr)
    from.take_target();
  progress_line line{"shards", [](uint64_t x) { return std::to_string(x); }};
  for (uint8_t i = 0; i < shard_count; ++i) {
    from.take_replica({i});
    line.show(i + 1u, shard_count);
  }
  mend({from.rows, from.found, from.plan.origin.time,
        [&from](shard_id shard, const file_ref& file) { return from.take_file(shard, file); }});
}

std::chrono::microseconds patience_of(const options& how) {
  return std::chrono::ceil<std::chrono::microseconds>(std::chrono::duration<double>{how.timeout});
}

/// Returns the note by which the new cluster records its timeline in the target.
restore_note back_up_result(const rescue_plan& plan, const incarnation& next,
                            const cluster_settings& settings, const row_view& rows,
                            file_store& files, file_bucket* bucket) {
  auto& target = *plan.backup->target;
  restore_note note{plan.origin.time, target.objects().target(), plan.backup->last_timeline};
  note.review =
    review_access(target, settings.operations.unreviewed, [](uint64_t) { return status{}; });
  note.options = plan.backup->manifest.options;
  note.restored_at = wall_clock();
  auto manifest = plan.origin;
  manifest.options = note.options;
  manifest.incarnation = next;
  manifest.extra = true;
  auto done = upload_rescued(rows, files, bucket, target, manifest);
  if (done.ok())
    done = target.write(manifest);
  if (done.ok())
    note.path = {next.id, manifest.time};
  else
    warn("the rescued data is not backed up, so the new cluster's changes are safe only after its"
         " first backup: "
         + done.text);
  return note;
}

/// A later timeline without a state of its own does not hide that of the disks.
void choose_backup(backup_target& in, restore_wish wish, uint64_t of_disks, stored_backup& out,
                   std::vector<std::string>& skipped) {
  must_read_target(choose_restore(in, wish, out, skipped));
  if (out.live == of_disks || out.live == out.manifest.incarnation.id)
    return;
  wish.live = of_disks;
  skipped.clear();
  must_read_target(choose_restore(in, wish, out, skipped));
}

findings carry_out(const options& how, const rescue_words& words, rescue_plan plan,
                   file_bucket* bucket) {
  rocks_options options;
  std::unique_ptr<store> disk;
  std::unique_ptr<file_store> files;
  must(unlock_data_directory(words.into, words.data_keys.empty() ? "" : key_in(words.data_keys[0]),
                             options.cipher));
  must(open_rocks_store(words.into, options, disk));
  typed_rows rows{*disk};
  rows.apply(beginning_of_restore());
  rows.flush();
  must(file_store::open(words.into, options.reserve_bytes, options.cipher, files));
  findings found;
  gather_and_mend({plan, rows, *files, bucket, found});

  auto& origin = plan.origin;
  standing next{origin.deployment, origin.incarnation.child(origin.time, false), origin.time};
  auto settings = settings_after_restore(newest_settings(rows),
                                         {restore_as::takeover, origin.time, origin.until});
  if (plan.backup == nullptr) // The takeover would fence whoever uses that target by now.
    settings.operations.takeover.paused_schedule = {};
  rows.apply(rows_of_node(origin, next.self, shard_set{}.set(), encode(settings)));
  rows.flush();
  if (!origin.service_token.empty())
    must(write_secret(fs::path{words.into} / "service.token", origin.service_token));
  if (plan.backup != nullptr) // The target's rows may have words that were erased since.
    must(compact(*disk));
  check_result(*disk);

  confirm(found.text(), words.yes || !found.has_losses());
  plan.check_old_nodes(patience_of(how)); // They may have come back meanwhile.
  if (plan.backup != nullptr)
    must(put_fence(plan.backup->target->objects(), next, next.self.parent));
  if (bucket != nullptr)
    must(bucket->owner().fence_parent(next));
  if (plan.backup != nullptr)
    rows.set(keys::restore_note(),
             encode(back_up_result(plan, next.self, settings, *disk, *files, bucket)));
  rows.apply(end_of_restore());
  rows.flush();
  return found;
}

int follow(const options& how, const rescue_words& words, const rescue_plan& plan) {
  auto bucket = open_bucket(words, plan);
  if (auto count = plan.missing_shards(); count != 0 && !words.allow_missing_shards)
    return fail(failed, "no source has " + std::to_string(count)
                          + " of the shards: give more directories, --target, or"
                            " --allow-missing-shards");
  check_destination(words);
  confirm(plan.text(), words.yes);
  auto result = plan.json();
  try {
    result["findings"] = carry_out(how, words, plan, bucket.get()).json();
  } catch (const command_failed&) {
    std::error_code ignored;
    for (auto& x : contents_of(words.into))
      fs::remove_all(x, ignored);
    throw;
  }
  return how.json ? print(result)
                  : print(words.into
                          + " has the rescued data: start one node in it, or copy it to"
                            " each founder of a new cluster\n");
}

} // namespace

int run(const options& how, const rescue_words& words) {
  ::umask(077); // A node's data is nobody else's.
  std::vector<std::string> data_keys;
  std::ranges::transform(words.data_keys, std::back_inserter(data_keys), key_in);
  std::vector<survivor> survivors;
  survivors.reserve(words.survivors.size());
  for (auto& dir : words.survivors)
    survivors.emplace_back(dir, data_keys);
  std::unique_ptr<backup_target> target;
  std::optional<stored_backup> backup;
  std::vector<std::string> skipped;
  if (!words.target.empty()) {
    must(backup_target::open(place_of(words.target, words.backup_key, words.s3), {}, target));
    choose_backup(*target, {.before = words.before, .ragged = true},
                  survivors.front().origin.incarnation.id, backup.emplace(), skipped);
  }
  rescue_plan plan{survivors, backup ? &*backup : nullptr};
  plan.warnings.insert(plan.warnings.end(), skipped.begin(), skipped.end());
  plan.check_old_nodes(patience_of(how));
  if (words.into.empty())
    return how.json ? print(plan.json()) : print(plan.text());
  return follow(how, words, plan);
}

} // namespace parley::ctl::rescue
