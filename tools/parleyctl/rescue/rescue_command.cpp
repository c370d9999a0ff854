#include "tools/parleyctl/rescue/rescue_command.hpp"

#include "schema/json/times.hpp"
#include "tools/cli/s3_options.hpp"
#include "tools/parleyctl/rescue/rescue_job.hpp"

#include <CLI/CLI.hpp>

namespace parley::ctl {

void add_rescue_command(CLI::App& to, options& out) {
  auto words = std::make_shared<rescue::rescue_words>();
  auto command = to.add_subcommand(
    "rescue", "Disaster recovery: rebuilds a cluster's data from surviving disks");
  command->fallthrough()->callback(
    [&out, words] { out.job = [words](const options& how) { return rescue::run(how, *words); }; });
  command
    ->add_option("DATA-DIR", words->survivors,
                 "Data directories of stopped nodes; they are not modified")
    ->required();
  command->add_option("--into", words->into, "An empty directory; without it, only shows the plan")
    ->type_name("DIR");
  command->add_option("--target", words->target, "Takes newer shards from these backups")
    ->type_name("TARGET");
  auto read_before = [words](const std::string& text) {
    if (auto wrong = wire::read_moment(text, words->before); !wrong.empty())
      throw CLI::ValidationError{"--before", wrong};
  };
  command
    ->add_option_function<std::string>("--before", read_before,
                                       "Reads a damaged target only up to this time")
    ->type_name("TIME")
    ->needs("--target");
  command
    ->add_option("--files", words->files, "The bucket of users' files, as in the nodes' --files")
    ->type_name("TARGET")
    ->envname("PARLEY_FILES");
  auto add_key = [command](const char* name, auto& file, const char* variable, const char* help) {
    return command->add_option(name, file, help)->type_name("FILE")->envname(variable);
  };
  add_key("--data-key", words->data_keys, "PARLEY_DATA_KEY_FILE",
          "Data key of encrypted nodes; may be repeated, and the first one encrypts the result")
    ->allow_extra_args(false);
  add_key("--backup-key", words->backup_key, "PARLEY_BACKUP_KEY_FILE", "The key of the backups");
  add_key("--files-key", words->files_key, "PARLEY_FILES_KEY_FILE", "The key of the bucket");
  for (auto [option, variable] : cli::add_s3_options(*command, words->s3))
    option->envname(variable);
  command->add_flag("--allow-missing-shards", words->allow_missing_shards,
                    "Continues without the shards that are missing from all sources");
  command->add_flag("--yes", words->yes, "Skips the confirmation prompt");
}

} // namespace parley::ctl
