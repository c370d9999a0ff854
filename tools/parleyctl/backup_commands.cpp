#include "tools/parleyctl/backup_commands.hpp"

#include "persistence/backup/backup_reader.hpp"
#include "schema/limits.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/data_key_option.hpp"
#include "tools/parleyctl/render.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <memory>
#include <thread>
#include <utility>

#include <sys/stat.h>

namespace parley::ctl {

namespace {

namespace fs = std::filesystem;

/// What stands behind the command.
struct backup_words {
  std::string directory;
  std::string to;
  std::string data_key;
  uint64_t number = 0; ///< The last one.
  uint64_t rate = limits::backup_rate >> 20;
  uint32_t keep = 0;
  bool alone = false;
  bool allow_missing_files = false;
};

/// What is done soon is told soon; of the rest nobody wants to know more often.
constexpr auto first_pause = std::chrono::milliseconds{20};
constexpr auto longest_pause = std::chrono::milliseconds{500};

std::string in_utc(time_us time) {
  auto seconds = static_cast<std::time_t>(time / 1'000'000);
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  char text[32];
  std::strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts);
  return text;
}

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

/// Of the one that was begun as the `count`th.
int show_made(const options& how, const admin::backup_status& x, uint64_t count) {
  if (x.is != admin::backup_status::state::made || x.count != count)
    return fail(failed,
                x.text.empty() ? "another backup was begun since; see the node's log" : x.text);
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
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  auto directory = fs::absolute(words.directory).lexically_normal().string();
  progress_line line{"backup"};
  admin_connection node{how, key};
  uint64_t count = 0; // Of ours.
  admin::make_backup question{directory, words.rate << 20, words.keep, words.allow_missing_files};
  for (auto pause = first_pause;; pause = std::min(2 * pause, longest_pause)) {
    auto answer = node.ask(question);
    if (answer.status != done)
      return fail(answer.status, answer.text);
    auto now = std::get_if<admin::backup_status>(&answer.body);
    if (now == nullptr)
      return fail(failed, how.node_text + ": that is no answer to the question");
    count = count == 0 ? now->count : count;
    if (now->count != count || now->is != admin::backup_status::state::running)
      return show_made(how, *now, count);
    line.show(now->done, now->bytes);
    std::this_thread::sleep_for(pause);
    question = {}; // How does it stand?
  }
}

std::string check_keep(const std::string& text) {
  auto is_count = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
  if (!is_count)
    return "\"" + text + "\" is no count: this is a number of backups, not a period";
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
    restored = backup->restore(words.to, words.alone,
                               [&line](uint64_t so_far, uint64_t of) { line.show(so_far, of); });
  }
  absent_files absent;
  if (restored.ok())
    restored = backup->count_absent(absent);
  if (!restored.ok())
    return fail(failed, restored.text);
  return how.json ? print(to_json(*backup, absent))
                  : print(name_of(backup->number(), words.directory) + " of "
                          + in_utc(backup->record().time) + " is restored: start parleyd with "
                          + "--data-dir " + words.to + lacking(absent.count()) + "\n");
}

} // namespace

void add_backup_commands(CLI::App& to, options& out) {
  auto words = std::make_shared<backup_words>();
  auto backup = to.add_subcommand("backup", "Makes, checks and restores backups");
  backup->fallthrough();
  backup->require_subcommand(1);
  auto add = [&](const char* name, const char* help, auto run) {
    auto command = backup->add_subcommand(name, help)->fallthrough()->callback([&out, words, run] {
      out.job = [words, run](const options& how) { return run(how, *words); };
    });
    command->add_option("DIRECTORY", words->directory, "Where backups are kept")->required();
    return command;
  };
  auto choose = [&](CLI::App* command) {
    command->add_option("--number", words->number, "Which one; the last unless it is given");
    add_data_key(*command, words->data_key);
  };
  auto made = add("create", "Makes one while the node works; DIRECTORY is on its machine", create);
  made->add_option("--rate", words->rate, "MiB a second that are copied at most; 0: any")
    ->capture_default_str();
  made->add_option("--keep", words->keep, "Then deletes all but so many of the newest; 0 keeps all")
    ->check(check_keep)
    ->capture_default_str();
  made->add_flag("--allow-missing-files", words->allow_missing_files,
                 "Makes it even if files of users are lost");
  add("list", "Shows what there is", list);
  auto verified =
    add("verify", "Checks that it is as written, and has all shards and files of users", verify);
  verified->add_flag("--allow-missing-files", words->allow_missing_files,
                     "Accepts it even if it lacks files of users");
  choose(verified);
  auto restored = add("restore", "Puts one into an empty directory, and checks it there", restore);
  restored->add_option("DATA-DIR", words->to, "For a node to start in")->required();
  restored->add_flag("--alone", words->alone,
                     "Of a node of a cluster: makes a node on its own of it");
  choose(restored);
}

} // namespace parley::ctl
