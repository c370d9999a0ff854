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

} // namespace

status find_password(const options& how, secret& out) {
  if (!how.password_file.empty())
    return read_secret(how.password_file, out);
  std::optional<std::string> said;
  if (auto given = std::getenv("PARLEY_PASSWORD"))
    said = given;
  else
    said = ask_secret("Password of " + how.user);
  if (!said)
    return {ec::wrong_credentials, "no password: use --password-file or PARLEY_PASSWORD"};
  out = {*said, *said};
  return {};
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
    return {ec::wrong_credentials, "that was not twice the same"};
  out = *std::move(typed);
  return {};
}

} // namespace parley::chat
