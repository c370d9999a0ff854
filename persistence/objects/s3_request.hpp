#pragma once

#include "persistence/objects/object_store.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace parley {

struct s3_request {
  const char* method = "GET";
  std::string path;    ///< BUCKET/KEY.
  std::string query{}; ///< Sorted and encoded: libcurl 7.88 signs it as it is written.
  std::string_view body{};
};

struct s3_answer {
  long status = 0;
  std::string body;
};

/// Reads ID:SECRET, or the two on two lines, and returns them with a colon between.
status read_s3_key(const std::filesystem::path& file, std::string& out);

/// Sends one signed request after the other over a connection that it keeps. It follows no redirect
/// and uses no proxy.
class s3_connection {
public:
  s3_connection();

  /// Returns `retry` if no answer has come, and success for an answer of any status.
  status send(const s3_options& how, const s3_request& x, const std::stop_token& stop,
              s3_answer& out);

private:
  std::unique_ptr<void, void (*)(void*)> curl_;
};

} // namespace parley
