#pragma once

#include "persistence/data_key.hpp"
#include "persistence/key_file.hpp"

#include <CLI/CLI.hpp>

#include <string>

namespace parley::ctl {

/// Where the key of an encrypted node is, as parleyd takes it.
inline void add_data_key(CLI::App& to, std::string& file) {
  to.add_option("--data-key", file, "The key of a node that is encrypted")
    ->type_name("FILE")
    ->envname("PARLEY_DATA_KEY_FILE");
}

/// Its bytes; none where there is no file.
inline status read_key(const std::string& file, std::string& out) {
  return file.empty() ? status{} : read_data_key(file, out);
}

inline status read_key(const std::string& file, shared_keys& out) {
  return read_private_keys(file, out);
}

} // namespace parley::ctl
