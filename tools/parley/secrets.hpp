#pragma once

#include "tools/parley/options.hpp"

#include <string>

namespace parley::chat {

struct secret {
  std::string text;
  std::string bytes; ///< As they stand in a file; `text` if it was none.

  /// Whether the file has a byte-order mark or a carriage return besides. Programs before
  /// took them for a part of the password.
  bool has_more() const {
    return bytes != text;
  }
};

/// From --password-file, PARLEY_PASSWORD, or the terminal. Blocks while somebody types.
status find_password(const options& how, secret& out);

/// From --recovery-key-file, PARLEY_RECOVERY_KEY, or the terminal.
status find_recovery_key(const options& how, secret& out);

/// A new password: from --new-password-file, or typed twice.
status find_new_password(const options& how, std::string& out);

} // namespace parley::chat
