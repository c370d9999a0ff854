#include "tools/parley/secrets.hpp"

#include "schema/text/text_file.hpp"
#include "tools/parley/ask_secret.hpp"

#include <cstdlib>

namespace parley::chat {

namespace {

status read_secret(const std::filesystem::path& file, secret& out) {
  text_file found;
  auto done = read_first_line(file, found);
  out = {found.text, found.bytes};
  return done;
}

status find_secret(const std::filesystem::path& file, const char* variable,
                   const std::string& prompt, const char* otherwise, secret& out) {
  if (!file.empty())
    return read_secret(file, out);
  std::optional<std::string> said;
  if (auto given = std::getenv(variable))
    said = given;
  else
    said = ask_secret(prompt);
  if (!said)
    return {ec::wrong_credentials, otherwise};
  out = {*said, *said};
  return {};
}

} // namespace

status find_password(const options& how, secret& out) {
  return find_secret(how.password_file, "PARLEY_PASSWORD", "Password of " + how.user,
                     "no password: use --password-file or PARLEY_PASSWORD", out);
}

status find_recovery_key(const options& how, secret& out) {
  return find_secret(how.recovery_key_file, "PARLEY_RECOVERY_KEY", "Recovery key of " + how.user,
                     "no recovery key: use --recovery-key-file or PARLEY_RECOVERY_KEY", out);
}

status find_new_password(const options& how, std::string& out) {
  if (!how.new_password_file.empty()) {
    secret found;
    auto done = read_secret(how.new_password_file, found);
    out = found.text;
    return done;
  }
  auto typed = ask_secret("New password");
  if (!typed)
    return {ec::wrong_credentials, "no new password: use --new-password-file"};
  if (ask_secret("Once more") != typed)
    return {ec::wrong_credentials, "the passwords do not match"};
  out = *std::move(typed);
  return {};
}

} // namespace parley::chat
