#pragma once

#include <CLI/CLI.hpp>

#include <array>

namespace parley::cli {

/// Adds the options that parleyd and parleyctl share for an s3_options, and returns them.
template <class S3>
std::array<CLI::Option*, 4> add_s3_options(CLI::App& to, S3& out) {
  return {
    to.add_option("--s3-url", out.url, "Address of the S3 store, as in https://s3.example.org")
      ->type_name("URL"),
    to.add_option("--s3-region", out.region, "Its region")->capture_default_str(),
    to.add_option("--s3-key-file", out.key_file, "File with ACCESS-KEY-ID:SECRET")
      ->type_name("FILE")
      ->check(CLI::ExistingFile),
    to.add_option("--s3-ca", out.authorities,
                  "Certificates that vouch for the store, instead of the system's")
      ->type_name("FILE")
      ->check(CLI::ExistingFile)};
}

} // namespace parley::cli
