#include "tools/parleyctl/commands/push_key_files.hpp"

#include "tools/parleyctl/console.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

namespace parley::ctl {

namespace {

/// A service account's file has some 2,400 bytes.
constexpr size_t key_file_bytes = 16 << 10;

constexpr std::string_view apns_key_source =
  "; --apns takes the .p8 file from \"Keys\" in Apple's developer account";
constexpr std::string_view fcm_key_source =
  "; --fcm takes the JSON file from \"Service accounts\" in Firebase's project settings";

[[noreturn]] void refuse_key_file(const std::string& path, const std::string& what,
                                  std::string_view advice = {}) {
  throw command_failed{failed, path + " " + what + std::string{advice}};
}

std::string read_key_file(const std::string& path, std::string_view advice) {
  std::ifstream in{path, std::ios::binary};
  std::string bytes(key_file_bytes + 1, '\0');
  in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (!in.is_open() || in.bad())
    throw command_failed{failed, "cannot read " + path + ": " + std::strerror(errno)};
  bytes.resize(static_cast<size_t>(in.gcount()));
  if (bytes.empty())
    refuse_key_file(path, "is empty", advice);
  if (bytes.size() > key_file_bytes)
    refuse_key_file(path, "is too large for a key", advice);
  return bytes;
}

bool has_pem(const std::string& bytes, const std::string& label) {
  return bytes.find(label + "-----") != std::string::npos;
}

} // namespace

void read_apns_key(const std::string& path, change_push& to) {
  take_apns_key(path, read_key_file(path, apns_key_source), to);
}

void read_service_account(const std::string& path, change_push& to) {
  take_service_account(path, read_key_file(path, fcm_key_source), to);
}

void take_apns_key(const std::string& path, std::string bytes, change_push& to) {
  if (auto json = nlohmann::json::parse(bytes, nullptr, false); json.contains("private_key"))
    refuse_key_file(path, "is the key of a Google service account: give it to --fcm");
  if (has_pem(bytes, "CERTIFICATE") || path.ends_with(".p12") || path.ends_with(".cer"))
    refuse_key_file(path, "is a certificate", apns_key_source);
  if (has_pem(bytes, "ENCRYPTED PRIVATE KEY"))
    refuse_key_file(path, "is encrypted with a password", apns_key_source);
  if (!has_pem(bytes, "PRIVATE KEY"))
    refuse_key_file(path, "has no private key", apns_key_source);
  to.values.provider = wire::push_provider::apns;
  to.values.key = std::move(bytes);
  to.sets |= change_push::key;
}

void take_service_account(const std::string& path, const std::string& bytes, change_push& to) {
  auto json = nlohmann::json::parse(bytes, nullptr, false);
  if (bytes.starts_with("-----BEGIN") && has_pem(bytes, "PRIVATE KEY"))
    refuse_key_file(path, "is a bare key, as Apple's are: give it to --apns");
  if (!json.is_object())
    refuse_key_file(path, "is not a JSON object", fcm_key_source);
  if (json.contains("project_info"))
    refuse_key_file(path, "is the Android app's google-services.json", fcm_key_source);
  auto take = [&](const char* name, std::string push_app::* member, uint16_t bit) {
    auto at = json.find(name);
    if (at == json.end() || !at->is_string())
      refuse_key_file(path, std::string{"has no \""} + name + '"', fcm_key_source);
    to.values.*member = at->get<std::string>();
    to.sets |= bit;
  };
  to.values.provider = wire::push_provider::fcm;
  take("private_key", &push_app::key, change_push::key);
  take("private_key_id", &push_app::key_id, change_push::key_id);
  take("client_email", &push_app::issuer, change_push::issuer);
  take("project_id", &push_app::topic, change_push::topic);
  take("token_uri", &push_app::token_url, change_push::token_url);
}

} // namespace parley::ctl
