#pragma once

#include "schema/error.hpp"
#include "schema/limits/backups.hpp"

#include <filesystem>
#include <functional>
#include <future>
#include <memory>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace parley {

class s3_renewal;

/// Says how an S3 store is reached, as the operator gave it. s3_settings.hpp completes it.
struct s3_options {
  std::string url;
  std::string region;
  std::filesystem::path key_file;    ///< It is read for each request, so it may be replaced.
  std::filesystem::path authorities; ///< Empty: those of the system.
  std::string credentials;           ///< The name of their source. Empty: `key_file`.
  std::string role;                  ///< The ARN of a role to assume with those credentials.
  std::string external_id;

  /// The temporary credentials of all stores with these options. Null: each store has its own.
  std::shared_ptr<s3_renewal> renewal{};
};

/// Says how long a request to S3 is retried.
struct retry_options {
  std::chrono::seconds budget = limits::s3_retry_budget;

  /// Is told the error, at a bounded rate, while retries take longer than the default budget.
  std::function<void(const std::string& why)> on_delay{};

  /// Returns the options for a backup, a verification or a restore.
  static retry_options for_job(std::function<void(const std::string&)> on_delay) {
    return {limits::s3_job_retry_budget, std::move(on_delay)};
  }
};

/// Named byte strings in a directory or in S3. A name is a relative path of letters, digits and
/// `./-`. Each call blocks, and any thread may make it.
///
/// Errors are one line for the operator. `retry` means that the store is slow, busy or down.
class object_store {
public:
  virtual ~object_store() = default;

  /// Stores the object durably, whole or not at all.
  virtual status put(const std::string& name, std::string_view bytes) = 0;

  /// Stores an object of which only the existence counts, and which others may be writing too. Some
  /// stores allow one write a second for each name.
  virtual status put_marker(const std::string& name, std::string_view bytes) {
    return put(name, bytes);
  }

  /// Returns `unknown_file` if there is no such object.
  virtual status get(const std::string& name, std::string& out) = 0;

  /// Sets `out` to the sorted names that begin with `prefix` and have no further slash.
  virtual status list(const std::string& prefix, std::vector<std::string>& out) = 0;

  /// Succeeds also if there is no such object.
  virtual status remove(const std::string& name) = 0;

  /// Removes several objects, in any order. After an error, some may be gone.
  virtual status remove_all(std::span<const std::string> names);

  /// Returns how callers should start requests that may overlap. A simulated store defers them.
  virtual std::launch launch_policy() const {
    return std::launch::async;
  }

  /// Returns a warning if the store keeps removed objects as old versions, or does not say whether
  /// it does. Returns an empty text otherwise.
  virtual std::string warning_of_versions() = 0;
};

bool is_s3(std::string_view target) noexcept;

/// Returns why `target` is neither s3://BUCKET[/PREFIX] nor a directory named from the root, or an
/// empty text.
std::string why_not_target(std::string_view target);

/// Makes all stores that are opened with these options share their temporary credentials. After
/// `stop`, none are fetched. Options that are incomplete stay as they are.
void share_s3_credentials(s3_options& s3, const std::stop_token& stop);

/// Sends no request yet. After `stop`, waiting calls end with `stopping`. A directory has a timeout
/// only if `stop` can be requested: a restore waits for a slow disk.
status open_object_store(const std::string& target, const s3_options& s3, std::stop_token stop,
                         std::unique_ptr<object_store>& out, const retry_options& retries = {});

} // namespace parley
