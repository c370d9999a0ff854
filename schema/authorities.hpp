#pragma once

#include <filesystem>
#include <system_error>

namespace parley {

inline constexpr auto debian_authorities = "/etc/ssl/certs/ca-certificates.crt";

/// Returns the file of the certificates that the system trusts; null if it is in no usual place.
inline const char* system_authorities() {
  std::error_code ignored;
  for (auto file : {debian_authorities, "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"})
    if (std::filesystem::exists(file, ignored))
      return file;
  return nullptr;
}

} // namespace parley
