#include "node/options/options_objects.hpp"

#include "persistence/objects/s3_settings.hpp"
#include "schema/json/times.hpp"
#include "tools/cli/restore_choice.hpp"
#include "tools/cli/s3_options.hpp"

#include <CLI/CLI.hpp>

namespace parley {

void add_object_options(CLI::App& app, object_options& out) {
  auto is_target = [](const std::string& text) { return why_not_target(text); };
  cli::add_s3_options(app, out.s3);
  app
    .add_option(
      "--backup-key", out.backup_key,
      "Encryption key for cluster backups, in the format of --cluster-key; the same on all nodes")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--files", out.files,
                "Keeps users' files in s3://BUCKET/PREFIX, or in a directory that all nodes share; "
                "the same on all nodes of a cluster")
    ->type_name("TARGET")
    ->check(is_target);
  app
    .add_option(
      "--files-key", out.files_key,
      "Encryption key for the files in --files, in the format of --cluster-key; the same on all "
      "nodes")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--file-cache", out.file_cache_mib,
                "Size of the local disk cache for --files, in MiB")
    ->check(CLI::Range(uint64_t{0}, uint64_t{1} << 30))
    ->capture_default_str();
  app
    .add_option(
      "--restore", out.restore,
      "At the first start: restores this node's shards from the newest cluster backup in TARGET "
      "and any continuous backup after it; the same on all founding nodes")
    ->type_name("TARGET")
    ->check(is_target);
  cli::add_restore_moments(app, "--restore-", out.restore_before, out.restore_moment,
                           wire::read_moment);
  cli::add_restore_choice(app, "--restore-as", out.restore_choice);
}

std::string check_object_options(const object_options& x, bool is_encrypted) {
  if (!x.files.empty() && is_encrypted && x.files_key.empty())
    return "--files needs --files-key on a node with --data-key, or the files would be "
           "unencrypted";
  if (x.files.empty() && !x.files_key.empty())
    return "--files-key needs --files";
  if (x.restore.empty() && x.restore_before != 0)
    return "--restore-before needs --restore";
  if (x.restore.empty() && x.restore_moment != 0)
    return "--restore-moment needs --restore";
  if (x.restore.empty() && x.restore_choice != restore_as::undecided)
    return "--restore-as needs --restore";
  if (x.s3.credentials.empty() && x.s3.role.empty() && x.s3.external_id.empty())
    return {};
  s3_settings unused; // A missing variable shall not wait for the first backup to be noticed.
  return settle_s3_options(x.s3, variable_of_process, unused).text;
}

} // namespace parley
