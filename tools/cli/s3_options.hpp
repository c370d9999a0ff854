#pragma once

#include <CLI/CLI.hpp>

#include <array>
#include <utility>

namespace parley::cli {

/// Adds the options that parleyd and parleyctl share for an s3_options. Returns each with the
/// variable from which parleyd reads it.
template <class S3>
auto add_s3_options(CLI::App& to, S3& out) {
  auto add = [&to](const char* name, auto& value, const char* type, const char* help) {
    return to.add_option(name, value, help)->type_name(type);
  };
  return std::array{
    std::pair{
      add("--s3-url", out.url, "URL", "Address of the S3 store, as in https://s3.example.org"),
      "PARLEY_S3_URL"},
    std::pair{add("--s3-region", out.region, "TEXT",
                  "S3 region; with --s3-credentials, AWS_REGION overrides the default")
                ->default_str("us-east-1"),
              "PARLEY_S3_REGION"},
    std::pair{add("--s3-key-file", out.key_file, "FILE",
                  "File with ACCESS-KEY-ID:SECRET, and any session token on a second line")
                ->check(CLI::ExistingFile),
              "PARLEY_S3_KEY_FILE"},
    std::pair{add("--s3-credentials", out.credentials, "SOURCE",
                  "Takes credentials from environment, web-identity, container or instance, "
                  "instead of a file"),
              "PARLEY_S3_CREDENTIALS"},
    std::pair{add("--s3-role", out.role, "ARN", "Assumes this role with the key or credentials"),
              "PARLEY_S3_ROLE"},
    std::pair{
      add("--s3-external-id", out.external_id, "TEXT", "External id that --s3-role requires"),
      "PARLEY_S3_EXTERNAL_ID"},
    std::pair{add("--s3-ca", out.authorities, "FILE",
                  "CA certificates for verifying the S3 store, instead of the system's")
                ->check(CLI::ExistingFile),
              "PARLEY_S3_CA_FILE"}};
}

} // namespace parley::cli
