#include "tools/parleyctl/transfer/transfer_commands.hpp"

#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/setup/apply_job.hpp"
#include "tools/parleyctl/transfer/export/export_job.hpp"
#include "tools/parleyctl/transfer/import/import_job.hpp"

#include <CLI/CLI.hpp>
#include <memory>

namespace parley::ctl {

namespace {

constexpr auto tenant_help = "Works in this tenant; by default in that of the API key, or in none";

/// Admin frames are too small for messages, so these commands use the client port.
CLI::Option* add_client_access(CLI::App& to, transfer::access_options& out, const char* scopes) {
  out.connect.add_to(to);
  to.get_option("--connect")
    ->description("Client addresses, HOST:PORT[,HOST:PORT...], with ws:// or wss:// for WebSocket; "
                  "by default that of the node of --node")
    ->default_str("")
    ->each([&out](const std::string&) { out.has_connect = true; });
  add_time(to, "--retry-for", out.retry_for, "How long to retry a failing request; by default 60s");
  return to
    .add_option("--api-key-file", out.api_key_file,
                std::string{"File with an API key that has the scopes "} + scopes + "; or set "
                  + transfer::api_key_variable)
    ->type_name("FILE")
    ->check([](const std::string& name) { // The text may be the key itself.
      std::error_code ignored;
      return std::filesystem::exists(name, ignored) ? "" : "there is no such file";
    });
}

void add_access_with_token(CLI::App& to, transfer::access_options& out, const char* scopes) {
  auto key = add_client_access(to, out, scopes);
  to.add_option("--service-token", out.service_token_file,
                "Service token file to use instead of an API key; by default "
                "service.token in the directory of --key-file")
    ->type_name("FILE")
    ->excludes(key);
}

void add_apply(CLI::App& to, options& out) {
  auto given = std::make_shared<setup::apply_options>();
  auto command =
    to.add_subcommand("apply", "Applies API keys, webhooks and other settings from a setup file");
  command->fallthrough()->callback([given, &out] {
    out.job = [given](const options& how) { return setup::run_apply(how, *given); };
  });
  command->add_option("FILE", given->file, "A setup file, such as parley-setup.toml")->required();
  command->add_flag("--check", given->only_check, "Shows the difference, and changes nothing");
  command->add_flag("--prune", given->prune, "Deletes what is not in the file, except tenants");
  command->add_flag("--prune-tenants", given->prune_tenants,
                    "Deletes the tenants that the file lacks, with their users and messages");
  command->add_flag("--yes", out.yes, "Skips the confirmation prompt");
  command->add_flag("--stand-ins", given->stand_ins)->group(""); // For parleyd --dev.
  add_access_with_token(*command, given->access, "configure and moderate");
}

void add_import(CLI::App& to, options& out) {
  auto given = std::make_shared<transfer::import_options>();
  auto command = to.add_subcommand("import", "Imports users and conversations from JSON Lines");
  command->fallthrough()->callback([given, &out] {
    out.job = [given](const options& how) { return transfer::run_import(how, *given); };
  });
  command
    ->add_option("FILE", given->file,
                 "File to import; it is validated first, and a second run resumes the import")
    ->required()
    ->check(CLI::ExistingFile);
  command
    ->add_option("--files", given->files, "Directory with the attachments; by default that of FILE")
    ->type_name("DIR")
    ->check(CLI::ExistingDirectory);
  command->add_flag("--check", given->only_check, "Only checks, and writes nothing");
  add_tenant(*command, given->access.tenant, tenant_help);
  add_access_with_token(*command, given->access, "import, users and act");
}

void add_export(CLI::App& to, options& out) {
  auto given = std::make_shared<transfer::export_options>();
  auto command =
    to.add_subcommand("export", "Exports users and conversations in the format of `import`");
  command->fallthrough()->callback([given, &out] {
    out.job = [given](const options& how) { return transfer::run_export(how, *given); };
  });
  command->add_option("--files", given->files, "Saves attachments in this directory")
    ->type_name("DIR");
  add_tenant(*command, given->access.tenant, tenant_help);
  add_client_access(*command, given->access, "users, rooms and read");
}

} // namespace

void add_transfer_commands(CLI::App& to, options& out) {
  add_apply(to, out);
  add_import(to, out);
  add_export(to, out);
}

} // namespace parley::ctl
