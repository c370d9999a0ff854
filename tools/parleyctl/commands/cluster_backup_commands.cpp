#include "tools/parleyctl/commands/cluster_backup_commands.hpp"

#include "persistence/backup/cluster/access_review.hpp"
#include "persistence/backup/cluster/restore_checkpoint.hpp"
#include "persistence/backup/cluster/restore_job.hpp"
#include "persistence/data_directory.hpp"
#include "persistence/data_key.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/admin.hpp"
#include "schema/limits/backups.hpp"
#include "schema/text/utc.hpp"
#include "tools/parleyctl/commands/data_key_option.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"
#include "tools/parleyctl/s3_retries.hpp"

#include <cstdlib>
#include <set>
#include <thread>
#include <utility>

#include <sys/stat.h>

namespace parley::ctl {

namespace {

void or_fail(const status& x) {
  if (!x.ok())
    throw command_failed{failed, x.text};
}

std::string target_in(const backup_words& words) {
  if (words.directory.empty() || is_s3(words.directory))
    return words.directory;
  return std::filesystem::absolute(words.directory).lexically_normal().string();
}

backup_plan plan_in(const backup_words& words) {
  return {target_in(words),          words.every,     words.keep, words.rate << 20,
          words.allow_missing_files, words.continuous};
}

int show_facts(const options& how, const facts& x) {
  return how.json ? print(facts_json(x)) : print(facts_lines(x, width()));
}

fact row_of(const made_backup& x) {
  return {"time",
          fact::moment{x.time},
          {{"bytes", fact::bytes{x.bytes}},
           {"uploaded", fact::bytes{x.uploaded}},
           {"files", x.files},
           {"missing-files", x.missing_files}}};
}

/// Prints "the backup of TIME in TARGET VERB: SIZES".
int show_backup(const options& how, const made_backup& x, const std::string& verb) {
  auto row = row_of(x);
  row.facts.insert(row.facts.begin(), {{"time", fact::moment{x.time}}, {"target", x.target}});
  if (how.json)
    return print(facts_json(row.facts));
  return print("the backup of " + in_utc(x.time) + " in " + x.target + " " + verb + ": "
               + in_bytes(x.bytes) + " with " + std::to_string(x.files) + " files of users"
               + (x.missing_files == 0 ? "" : "; it lacks " + std::to_string(x.missing_files))
               + "\n");
}

int run_on_node(const options& how, admin::cluster_backup::verb what, const backup_words& words) {
  auto ended =
    follow_backup(how, admin::cluster_backup{what, plan_in(words)}, admin::cluster_backup{});
  if (how.json)
    return print(reply_json(ended));
  made_backup made{ended.directory, ended.time,  ended.bytes,
                   ended.copied,    ended.files, ended.missing_files};
  return show_backup(how, made,
                     ended.verifies ? "restores"
                                    : "is made, with " + in_bytes(made.uploaded) + " uploaded");
}

std::unique_ptr<backup_target> open_target(const backup_words& words, retry_options retries = {}) {
  object_place place{target_in(words), words.s3, {}, std::move(retries)};
  or_fail(read_key(words.backup_key, place.key));
  std::unique_ptr<backup_target> result;
  or_fail(backup_target::open(place, {}, result));
  return result;
}

restore_wish wish_in(const backup_words& words) {
  if (words.number != 0)
    throw command_failed{bad_usage, "cluster backups have no numbers: give --before"};
  return {words.before, words.moment};
}

fact spans_in(backup_target& target, const std::vector<listed_backup>& backups) {
  std::vector<restore_span> spans;
  or_fail(find_spans(target, backups, spans));
  facts rows;
  for (auto at = spans.rbegin(); at != spans.rend(); ++at)
    rows.push_back(
      {"from",
       fact::moment{at->from},
       {{"until", fact::moment{at->until}}, {"incarnation", in_hex(at->incarnation)}}});
  return {"spans", fact::list{spans.size()}, std::move(rows)};
}

fact timelines_in(backup_target& target) {
  std::vector<timeline> all;
  uint64_t unused = 0;
  or_fail(read_timelines(target, all, unused));
  facts rows;
  for (auto at = all.rbegin(); at != all.rend(); ++at)
    rows.push_back({"began",
                    fact::moment{at->record.began},
                    {{"incarnation", in_hex(at->id)},
                     {"parent", in_hex(at->record.parent)},
                     {"restored-from", fact::moment{at->record.moment}}}});
  return {"timelines", fact::list{all.size()}, std::move(rows)};
}

restore_progress shown_on(progress_line& line, const stored_backup& x) {
  return [&line, all = x.manifest.total(&shard_backup::bytes),
          so_far = uint64_t{0}](uint64_t bytes) mutable {
    line.show(std::min(so_far += bytes, all), all); // The size of shipped changes is not known.
    return status{};
  };
}

bool has_unfinished_restore(const std::filesystem::path& dir, const std::string& data_key) {
  rocks_options options;
  std::unique_ptr<const row_view> rows;
  auto is_marked = false;
  return unlock_to_read(dir, data_key, options.cipher).ok() && open_to_read(dir, options, rows).ok()
         && rows->get(keys::restoring(), [&is_marked](auto, auto) { return is_marked = true; }).ok()
         && is_marked;
}

struct restore_counts {
  std::set<file_ref> files;
  size_t shards = 0; ///< Those that a further restore would keep, if the load has failed.
};

status restore_into(const std::filesystem::path& dir, restore_job& job, restore_as choice,
                    const std::string& data_key, restore_counts& loaded) {
  rocks_options options;
  std::unique_ptr<store> rows;
  std::unique_ptr<file_store> files;
  auto done = unlock_data_directory(dir, data_key, options.cipher);
  if (done.ok())
    done = open_rocks_store(dir, options, rows);
  if (done.ok())
    done = file_store::open(dir, options.reserve_bytes, options.cipher, files);
  if (done.ok())
    done = discard_files_of_other_restore(*rows, job.source(), shard_set{}.set(), dir);
  auto take_file = [&files, &loaded](shard_id, const file_ref& file, const part_reader& read) {
    loaded.files.insert(file);
    return files->has(file) ? status{} : write_to_disk(*files, file, read);
  };
  progress_line line{"restore"};
  if (!done.ok())
    return done;
  restore_site site{shard_set{}.set(), *rows, take_file, shown_on(line, job.source())};
  if (auto kept = job.loaded_shards(*rows, site.shards); kept != 0)
    warn("an earlier attempt has loaded " + std::to_string(kept) + " shards, which are kept");
  done = job.load(site);
  if (done.ok() && choice == restore_as::takeover)
    done = job.fence_and_catch_up({});
  if (done.ok())
    done = job.finish();
  if (done.ok())
    done = job.write_service_token(dir);
  loaded.shards = job.loaded_shards(*rows, site.shards);
  auto ending = end_of_restore();
  return done.ok() ? rows->write({&ending, 1}) : done;
}

void warn_of(const access_review& x) {
  for (auto& finding : x.findings)
    warn("the restore undoes a later revocation or erasure: " + in_words(finding));
  std::ranges::for_each(x.gaps, warn);
}

bool flag_in(const facts& in, std::string_view name) {
  auto found = find_fact(in, name);
  auto flag = found != nullptr ? std::get_if<bool>(&found->value) : nullptr;
  return flag != nullptr && *flag;
}

bool has_cancelled(const admin::reply_body& x) {
  auto found = std::get_if<facts>(&x);
  return found != nullptr && flag_in(*found, "cancelled");
}

/// The node has only hidden the messages and files of a review.
void purge_repeated(patient_connection& node, const facts& review) {
  node.wait_for({random_number() | 1});
  if (auto undone = find_fact(review, "undone"))
    for (auto& finding : undone->facts)
      if (auto hash = from_hex(text_in(finding.facts, "sha256")); hash && !hash->empty())
        node.wait_for({random_number() | 1, *hash});
}

} // namespace

bool names_cluster_backups(const backup_words& words) {
  std::error_code ignored;
  std::filesystem::path dir{words.directory};
  return words.cluster || dir.empty() || is_s3(words.directory)
         || (std::filesystem::is_directory(dir / "backups", ignored)
             && std::filesystem::is_directory(dir / "shards", ignored));
}

int create_cluster_backup(const options& how, const backup_words& words) {
  auto result = run_on_node(how, admin::cluster_backup::verb::create, words);
  if (words.keep != 0 && !words.directory.empty())
    warn("--keep drops all but the newest " + std::to_string(words.keep) + " backups in "
         + target_in(words) + ", scheduled ones too, with the recovery points before them");
  return result;
}

int schedule_cluster_backups(const options& how, const backup_words& words) {
  if (words.off != words.directory.empty() || words.off != (words.every == 0))
    return fail(bad_usage, "give a TARGET and --every, or only --off");
  change_operations change{.what = change_operations::verb::schedule,
                           .plan = words.off ? backup_plan{} : plan_in(words),
                           .omitted = words.omitted};
  return show_facts(how,
                    patient_connection{how}.ask(admin::give_command{admin::every_shard{}, change}));
}

int list_cluster_backups(const options& how, const backup_words& words) {
  if (words.directory.empty())
    return show_facts(how, patient_connection{how}.ask(admin::ask_backups{}));
  auto target = open_target(words);
  std::vector<listed_backup> all;
  or_fail(target->read_all(backup_target::current, all));
  facts rows;
  facts unreadable;
  for (auto at = all.rbegin(); at != all.rend(); ++at) {
    if (!at->state.ok()) {
      unreadable.push_back({"object", at->name, {{"text", at->state.text}}});
      continue;
    }
    auto& manifest = at->manifest;
    auto& row = rows.emplace_back(row_of(summary_of(manifest, {})));
    row.facts.emplace_back("incarnation", in_hex(manifest.incarnation.id));
    if (manifest.time > wall_clock())
      warn(at->name + " is from the future: a clock is wrong, or was");
  }
  if (rows.empty() && !all.empty())
    or_fail(all.back().state);
  facts shown{{"backups", fact::list{rows.size()}, rows}};
  if (std::ranges::any_of(all, [](const listed_backup& x) { return x.manifest.after != 0; }))
    shown.push_back(spans_in(*target, all));
  if (auto timelines = timelines_in(*target); !timelines.facts.empty())
    shown.push_back(std::move(timelines));
  if (fact::list count{unreadable.size()}; count.count != 0)
    shown.emplace_back("unreadable", count, std::move(unreadable));
  return show_facts(how, shown);
}

int verify_cluster_backup(const options& how, const backup_words& words) {
  if (words.directory.empty() && (words.before != 0 || words.moment != 0))
    return fail(bad_usage, std::string{words.before != 0 ? "--before" : "--moment"}
                             + " needs a TARGET: a node verifies the newest backup");
  if (words.directory.empty())
    return run_on_node(how, admin::cluster_backup::verb::verify, words);
  auto target = open_target(words, retries_with_warnings());
  auto wish = wish_in(words);
  stored_backup backup;
  auto scratch = (words.scratch.empty() ? "/var/tmp" : words.scratch) + "/parley-verify-XXXXXX";
  if (::mkdtemp(scratch.data()) == nullptr)
    return fail(failed, "cannot make " + scratch + ": " + std::strerror(errno) + " (--scratch)");
  {
    progress_line line{"verify"};
    auto whole = verify_backup(*target, wish, scratch + "/shard", backup,
                               [&line, &backup] { return shown_on(line, backup); });
    std::error_code ignored;
    std::filesystem::remove_all(scratch, ignored);
    or_fail(whole);
  }
  auto made = summary_of(backup.manifest, target_in(words));
  if (made.missing_files != 0 && !words.allow_missing_files)
    return fail(failed, "the backup of " + in_utc(made.time) + " lacks "
                          + std::to_string(made.missing_files)
                          + " files of users. The rest can be restored; make a new backup, or give"
                            " --allow-missing-files");
  return show_backup(how, made, "restores");
}

int restore_cluster_backup(const options& how, const backup_words& words) {
  ::umask(077); // A node's data is nobody else's.
  std::string data_key;
  or_fail(read_key(words.data_key, data_key));
  auto target = open_target(words, retries_with_warnings());
  std::vector<std::string> skipped;
  restore_job job{*target, {wish_in(words), words.choice}};
  or_fail(job.choose(skipped));
  for (auto& why : skipped)
    warn(why + ", so an earlier backup is restored");
  auto there = contents_of(words.to);
  if (!there.empty() && !has_unfinished_restore(words.to, data_key))
    return fail(failed, words.to + " is not empty (" + there.front().filename().string()
                          + "); give an empty directory, or resume an interrupted restore with the "
                            "--data-key that it had");
  if (auto why = job.warning_of_loss(); !why.empty())
    warn(why);
  std::ranges::for_each(job.abandoned_changes(), warn);
  restore_counts loaded;
  if (auto restored = restore_into(words.to, job, words.choice, data_key, loaded); !restored.ok()) {
    std::error_code ignored;
    if (loaded.shards != 0 && !is_damage_in_backup(restored))
      restored.text += "; " + words.to + " keeps " + std::to_string(loaded.shards)
                       + " loaded shards, so repeat the command to continue";
    else if (there.empty())
      for (auto& x : contents_of(words.to))
        std::filesystem::remove_all(x, ignored);
    return fail(failed,
                restored.text
                  + (job.has_fenced() ? "; the old deployment is fenced, so restore again" : ""));
  }
  warn_of(job.note().review);
  advise_on(words.choice);
  if (words.choice == restore_as::takeover)
    warn("the old deployment is fenced in " + target_in(words) + ", so start the new one now");
  auto summary = summary_of(job.source().manifest, target_in(words));
  summary.files = loaded.files.size(); // The manifest lacks those that were shipped later.
  return show_backup(how, summary, "is restored into " + words.to);
}

void advise_on(restore_as choice) {
  if (choice == restore_as::undecided)
    warn(
      "if this restore replaces its original, run parleyctl backup take-over once it has started;"
      " if it runs beside the original, restore again with --as copy");
}

int cancel_backups(const options& how) {
  std::string key;
  or_fail(read_admin_key(how, key));
  auto said =
    admin_connection{how, key}.ask_all(admin::cluster_backup{admin::cluster_backup::verb::cancel});
  if (said.status != done)
    return fail(said.status, said.text);
  auto cancelled = has_cancelled(said.body);
  if (auto answers = std::get_if<admin::node_answers>(&said.body))
    for (auto& x : answers->items) {
      auto body = admin::decode_reply(x.reply).value_or(admin::reply{}).body;
      auto error = std::get_if<admin::error>(&body);
      if (error != nullptr && error->code == ec::forbidden)
        return fail(failed, std::string{error->text});
      if (error != nullptr)
        warn(std::string{error->text});
      cancelled = cancelled || has_cancelled(body);
    }
  if (how.json)
    return print(nlohmann::json{{"cancelled", cancelled}});
  return print(
    std::string{cancelled ? "the job is cancelled\n" : "no backup is being made or verified\n"});
}

int review_restore(const options& how, const backup_words& words) {
  using verb = admin::cluster_backup::verb;
  patient_connection node{how};
  auto look = [&node](bool with_erasures) {
    auto known = node.ask(admin::ask_backups{});
    auto found = find_fact(known, "review");
    if (found == nullptr && with_erasures)
      found = find_fact(known, "erasure-review");
    return found != nullptr ? found->facts : facts{};
  };
  auto review = look(true);
  for (; find_fact(review, "reading") != nullptr; review = look(true))
    std::this_thread::sleep_for(limits::takeover_noticed_within);
  auto ends_all = words.accept || words.repeat_erasures;
  if (!review.empty() && (words.revoke || ends_all)) {
    if (words.repeat_erasures)
      confirm(facts_lines(review, width())
                + "This revokes the listed access, and deletes the listed users, conversations,"
                  " tenants, messages and files for good, with what was added to them since.\n",
              words.yes);
    auto decision = words.repeat_erasures ? verb::repeat_erasures
                    : words.revoke        ? verb::revoke_access
                                          : verb::keep_access;
    std::string key;
    or_fail(read_admin_key(how, key));
    auto said = admin_connection{how, key}.ask(admin::cluster_backup{decision});
    if (said.status != done)
      return fail(said.status, said.text);
    for (facts state; !(state = look(ends_all)).empty();
         std::this_thread::sleep_for(limits::takeover_noticed_within))
      if (auto why = text_in(state, "failure"); !why.empty())
        return fail(failed, why + "; run this command again");
    if (words.repeat_erasures)
      purge_repeated(node, review);
    std::erase_if(review, [](const fact& x) { return x.name == "failure"; });
    review.emplace_back("revoked", !words.accept);
  }
  auto is_pending = !look(false).empty();
  auto has_erasures = !is_pending && !look(true).empty();
  if (is_pending)
    warn("give --revoke to end the revocable access again, --repeat-erasures to also delete the"
         " erased data again, or --accept to keep both");
  else if (has_erasures)
    warn("erased data is still back: give --repeat-erasures to delete it again, or --accept to keep"
         " it");
  review.emplace_back("pending", is_pending);
  if (has_erasures)
    review.emplace_back("erasures-pending", true);
  return show_facts(how, review);
}

int take_over(const options& how, const backup_words& words) {
  patient_connection node{how};
  auto look = [&node] {
    auto known = node.ask(admin::ask_backups{});
    auto found = find_fact(known, "incarnation");
    if (found == nullptr)
      throw command_failed{failed, "the node is older than this parleyctl, and knows no takeover"};
    return found->facts;
  };
  if (text_in(look(), "role") == "undecided")
    confirm(
      "This deployment replaces the one whose backup it was restored from. The nodes of that"
      " one exit"
      " and cannot start again. Webhooks, push apps and the schedule of backups resume here.\n"
      "Everything that the other one has written since that backup is lost, and the keys and"
      " passwords that it has revoked work again until parleyctl backup review --revoke. To keep"
      " what it has shipped, restore into an empty directory with --restore-as takeover instead.\n",
      words.yes);
  node.ask(admin::give_command{admin::every_shard{},
                               change_operations{change_operations::verb::take_over}});
  for (;; std::this_thread::sleep_for(limits::takeover_noticed_within)) {
    auto state = look();
    if (auto why = text_in(state, "failure"); !why.empty())
      return fail(failed, "the takeover has failed, and the node tries again: " + why);
    if (text_in(state, "role") == "successor")
      return show_facts(how, state);
  }
}

} // namespace parley::ctl
