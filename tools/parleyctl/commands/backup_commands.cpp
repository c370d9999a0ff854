#include "tools/parleyctl/commands/backup_commands.hpp"

#include "persistence/backup/node/backup_reader.hpp"
#include "schema/json/times.hpp"
#include "schema/text/utc.hpp"
#include "tools/cli/restore_choice.hpp"
#include "tools/cli/s3_options.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/commands/cluster_backup_commands.hpp"
#include "tools/parleyctl/commands/data_key_option.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <utility>

#include <sys/stat.h>

namespace parley::ctl {

namespace {

namespace fs = std::filesystem;

std::string in_seconds(uint64_t milliseconds) {
  char text[32];
  std::snprintf(text, sizeof text, "%.1f s", static_cast<double>(milliseconds) / 1000);
  return milliseconds < 60'000 ? text : in_time(milliseconds);
}

std::string name_of(uint64_t number, const std::string& directory) {
  return "backup " + std::to_string(number) + " in " + directory;
}

std::string lacking(uint64_t files) {
  return files == 0 ? "" : "; it lacks " + std::to_string(files) + " files of users";
}

// -- a running node makes one ------------------------------------------------------------

/// Whether the backup is in a temporary directory that only the node sees, as under systemd's
/// PrivateTmp or in a container.
bool is_in_private_tmp(const admin::backup_status& x) {
  std::error_code error;
  auto place = fs::weakly_canonical(x.directory, error).string() + "/";
  return (place.starts_with("/tmp/") || place.starts_with("/var/tmp/"))
         && fs::status(backup_path(x.directory, x.number), error).type()
              == fs::file_type::not_found;
}

int show_made(const options& how, const admin::backup_status& x) {
  if (is_in_private_tmp(x))
    return fail(failed,
                "the backup is not in " + x.directory
                  + ": the node has a /tmp and /var/tmp of its own, which are deleted when"
                    " it stops; give another directory (docs/operate/install.md, The service)");
  if (how.json)
    return print(nlohmann::json{{"number", x.number},
                                {"directory", x.directory},
                                {"bytes", x.bytes},
                                {"copied", x.copied},
                                {"missing_files", x.missing_files},
                                {"milliseconds", x.milliseconds}});
  return print(name_of(x.number, x.directory) + ": " + in_bytes(x.bytes) + ", of which "
               + in_bytes(x.copied) + " copied, in " + in_seconds(x.milliseconds)
               + lacking(x.missing_files) + "\n");
}

int create(const options& how, const backup_words& words) {
  auto directory = fs::absolute(words.directory).lexically_normal().string();
  admin::make_backup order{directory, words.rate << 20, words.keep, words.allow_missing_files};
  return show_made(how, follow_backup(how, order, admin::make_backup{}));
}

std::string check_keep(const std::string& text) {
  auto is_count = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
  if (!is_count)
    return "\"" + text + "\" is not a count: give a number of backups, not a duration";
  return {};
}

// -- without a node ----------------------------------------------------------------------

nlohmann::json to_json(const known_backup& x) {
  nlohmann::json result{{"number", x.number},
                        {"whole", x.whole && x.record && x.record->missing == 0}};
  if (x.record)
    result.update({{"time", x.record->time},
                   {"node", x.record->node.value},
                   {"clustered", x.record->clustered},
                   {"encrypted", x.record->encrypted},
                   {"files", x.record->files},
                   {"bytes", x.record->bytes},
                   {"copied", x.record->copied},
                   {"missing_files", x.record->missing}});
  return result;
}

std::string to_row(const known_backup& x) {
  if (!x.whole)
    return std::to_string(x.number)
           + " is half-made: it is being made, or the next one removes it\n";
  if (!x.record)
    return std::to_string(x.number) + " is damaged: BACKUP cannot be read\n";
  if (x.record->format > backup_record::known_format)
    return std::to_string(x.number) + " has format " + std::to_string(x.record->format)
           + "; this program knows " + std::to_string(backup_record::known_format) + "\n";
  char row[160];
  std::snprintf(row, sizeof row, "%-7llu %-21s %5llu %11s %11s%s%s\n",
                static_cast<unsigned long long>(x.number), in_utc(x.record->time).c_str(),
                static_cast<unsigned long long>(x.record->node.value),
                in_bytes(x.record->bytes).c_str(), in_bytes(x.record->copied).c_str(),
                x.record->encrypted ? "  encrypted" : "", lacking(x.record->missing).c_str());
  return row;
}

int list(const options& how, const backup_words& words) {
  std::vector<known_backup> known;
  if (auto listed = list_backups(words.directory, known); !listed.ok())
    return fail(failed, listed.text);
  auto rows = nlohmann::json::array();
  std::string text = "NUMBER  MADE                   NODE        SIZE      COPIED\n";
  for (auto& x : known) {
    rows.push_back(to_json(x));
    text += to_row(x);
  }
  return how.json ? print(nlohmann::json{{"backups", rows}}) : print(text);
}

status open(const backup_words& words, std::unique_ptr<backup_reader>& out) {
  std::string key;
  if (auto read = read_key(words.data_key, key); !read.ok())
    return read;
  return backup_reader::open(words.directory, words.number, key, out);
}

/// The record of a backup from before version 0.3.0 does not say what it lacks.
nlohmann::json to_json(const backup_reader& x, const absent_files& absent) {
  auto record = x.record();
  record.missing = absent.count();
  return to_json(known_backup{x.number(), true, record});
}

int verify(const options& how, const backup_words& words) {
  std::unique_ptr<backup_reader> backup;
  if (auto opened = open(words, backup); !opened.ok())
    return fail(failed, opened.text);
  status whole;
  {
    progress_line line{"verify"};
    whole = backup->verify([&line](uint64_t so_far, uint64_t of) { line.show(so_far, of); });
  }
  absent_files absent;
  if (whole.ok())
    whole = backup->count_absent(absent);
  if (!whole.ok())
    return fail(failed, whole.text);
  if (absent.count() != 0 && !words.allow_missing_files)
    return fail(failed, name_of(backup->number(), words.directory) + " lacks " + absent.in_words()
                          + ". The rest can be restored; make a new backup, or give"
                            " --allow-missing-files");
  return how.json ? print(to_json(*backup, absent))
                  : print(name_of(backup->number(), words.directory) + " of "
                          + in_utc(backup->record().time)
                          + (absent.count() == 0 ? " is whole: " : " is as it was written: ")
                          + std::to_string(backup->record().files) + " files, "
                          + in_bytes(backup->record().bytes) + lacking(absent.count()) + "\n");
}

int restore(const options& how, const backup_words& words) {
  ::umask(077); // What a node keeps is nobody else's.
  std::unique_ptr<backup_reader> backup;
  if (auto opened = open(words, backup); !opened.ok())
    return fail(failed, opened.text);
  status restored;
  {
    progress_line line{"restore"};
    restored = backup->restore(
      words.to, words.alone, [&line](uint64_t so_far, uint64_t of) { line.show(so_far, of); },
      words.choice);
  }
  absent_files absent;
  if (restored.ok())
    restored = backup->count_absent(absent);
  if (!restored.ok())
    return fail(failed, restored.text);
  advise_on(words.choice);
  return how.json ? print(to_json(*backup, absent))
                  : print(name_of(backup->number(), words.directory) + " of "
                          + in_utc(backup->record().time) + " is restored: start parleyd with "
                          + "--data-dir " + words.to + lacking(absent.count()) + "\n");
}

// -- the command line --------------------------------------------------------------------

void add_plan_options(CLI::App& to, backup_words& words) {
  to.add_option("--rate", words.rate, "Read rate limit per node, in MiB per second; 0: unlimited")
    ->check(CLI::Range(uint64_t{0}, uint64_t{1} << 20))
    ->capture_default_str();
  to.add_option("--keep", words.keep,
                "Keeps this many of the newest backups and deletes the rest; 0 keeps all")
    ->check(check_keep)
    ->capture_default_str();
  to.add_flag("--allow-missing-files", words.allow_missing_files,
              "Creates the backup even if users' files are missing");
}

/// Adds what parleyctl needs to read a target itself. The variables are those of parleyd.
void add_target_options(CLI::App& to, backup_words& words) {
  for (auto [option, variable] : cli::add_s3_options(to, words.s3))
    option->envname(variable);
  to.add_option("--backup-key", words.backup_key, "The key of encrypted cluster backups")
    ->type_name("FILE")
    ->envname("PARLEY_BACKUP_KEY_FILE");
}

void add_choice_options(CLI::App& to, backup_words& words) {
  to.add_option("--number", words.number, "Backup number; by default the latest");
  cli::add_restore_moments(to, "--", words.before, words.moment, wire::read_moment);
  add_data_key(to, words.data_key);
  add_target_options(to, words);
}

} // namespace

void add_backup_commands(CLI::App& to, options& out) {
  auto words = std::make_shared<backup_words>();
  auto backup = to.add_subcommand("backup", "Creates, verifies and restores backups");
  backup->fallthrough();
  backup->require_subcommand(1);
  using job = int (*)(const options&, const backup_words&);
  auto add = [&](const char* name, const char* help, job of_node, job of_cluster) {
    auto run = [words, of_node, of_cluster](const options& how) {
      if (names_cluster_backups(*words))
        return of_cluster(how, *words);
      return words->before != 0 || words->moment != 0
               ? fail(bad_usage, "backups of one node have numbers: give --number")
               : of_node(how, *words);
    };
    auto command = backup->add_subcommand(name, help)->fallthrough();
    command->callback([&out, run] { out.job = run; });
    command->add_option("TARGET", words->directory, "A directory, or s3://BUCKET/PREFIX");
    return command;
  };
  auto made =
    add("create", "Creates an online backup; a directory is a path on the nodes' machines", create,
        create_cluster_backup);
  made->add_flag("--cluster", words->cluster,
                 "Backs up the whole cluster; by default to the schedule's target");
  add_plan_options(*made, *words);
  auto scheduled = add("schedule", "Schedules automatic cluster backups", schedule_cluster_backups,
                       schedule_cluster_backups);
  add_time(*scheduled, "--every", words->every, "Interval between backups, such as 6h");
  scheduled->add_flag("--continuous", words->continuous,
                      "Also uploads all changes within seconds, for point-in-time recovery");
  scheduled->add_flag("--off", words->off, "Removes the schedule; existing backups are kept");
  add_plan_options(*scheduled, *words);
  scheduled->footer(
    "An existing schedule keeps the options that you omit. To turn a flag off, write "
    "--continuous=false.");
  for (auto [name, bit] : {std::pair{"--keep", change_operations::keep},
                           {"--rate", change_operations::rate},
                           {"--allow-missing-files", change_operations::allow_missing_files},
                           {"--continuous", change_operations::continuous}}) {
    words->omitted |= bit;
    scheduled->get_option(name)->each([words, bit](const std::string&) { words->omitted &= ~bit; });
  }
  add_target_options(*add("list", "Lists backups; without TARGET, those known to the cluster", list,
                          list_cluster_backups),
                     *words);
  auto verified =
    add("verify", "Verifies a backup's integrity; without TARGET, the node runs the check", verify,
        verify_cluster_backup);
  verified->add_flag("--allow-missing-files", words->allow_missing_files,
                     "Accepts the backup even if users' files are missing");
  verified
    ->add_option("--scratch", words->scratch,
                 "Temporary directory with space for one shard; by default /var/tmp")
    ->type_name("DIR");
  add_choice_options(*verified, *words);
  auto restored =
    add("restore", "Restores a backup into an empty directory and verifies the result", restore,
        restore_cluster_backup);
  restored->get_option("TARGET")->required();
  restored->add_option("DATA-DIR", words->to, "Data directory to restore into")->required();
  restored->add_flag("--alone", words->alone,
                     "Restores the backup of a cluster node as a standalone node");
  cli::add_restore_choice(*restored, "--as", words->choice);
  add_choice_options(*restored, *words);
  backup->add_subcommand("cancel", "Cancels running backups and verifications")
    ->fallthrough()
    ->callback([&out] { out.job = cancel_backups; });
  auto review = backup->add_subcommand(
    "review", "Lists the revocations and erasures that a restore to an earlier moment has undone");
  auto revoke = review->fallthrough()->add_flag(
    "--revoke", words->revoke, "Revokes the listed keys, passwords and devices again");
  auto repeat = review->add_flag("--repeat-erasures", words->repeat_erasures,
                                 "Like --revoke, and deletes the listed data again for good");
  review->add_flag("--yes", words->yes, "Skips the confirmation prompt of --repeat-erasures");
  review
    ->add_flag("--accept", words->accept,
               "Keeps the access and the data that are listed, and ends the alert")
    ->excludes(revoke)
    ->excludes(repeat);
  review->callback([&out, words] {
    out.job = [words](const options& how) { return review_restore(how, *words); };
  });
  auto takeover = backup->add_subcommand(
    "take-over", "Makes a restored deployment replace its original, and fences the original "
                 "(stops it from writing)");
  takeover->fallthrough()->add_flag("--yes", words->yes, "Skips the confirmation prompt");
  takeover->callback(
    [&out, words] { out.job = [words](const options& how) { return take_over(how, *words); }; });
}

} // namespace parley::ctl
