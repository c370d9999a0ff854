#pragma once

#include "persistence/objects/object_store.hpp"
#include "persistence/objects/retrier.hpp"
#include "persistence/objects/s3_renewal.hpp"
#include "persistence/objects/s3_request.hpp"
#include "persistence/objects/s3_settings.hpp"

#include <mutex>
#include <vector>

namespace parley {

/// Keeps objects in a bucket, which it addresses by path. A request is retried after a timeout, 429
/// or 5xx.
class s3_store final : public object_store {
public:
  /// `place` is BUCKET or BUCKET/PREFIX.
  s3_store(s3_settings how, const std::string& place, std::shared_ptr<s3_renewal> credentials,
           std::stop_token stop, retry_options retries);

  status put(const std::string& name, std::string_view bytes) override;
  status put_marker(const std::string& name, std::string_view bytes) override;
  status get(const std::string& name, std::string& out) override;
  status list(const std::string& prefix, std::vector<std::string>& out) override;
  status remove(const std::string& name) override;
  status remove_all(std::span<const std::string> names) override;
  std::string warning_of_versions() override;

private:
  struct operation {
    std::string_view method;
    std::string_view right; ///< The action that a policy of AWS must allow.
    std::string path;       ///< BUCKET/KEY.
    std::string query{};
    std::string_view body{};
  };

  std::string path_of(const std::string& name) const;
  status remove_batch(std::span<const std::string> names, std::vector<std::string>& left);
  status call(const operation& x, std::string& body);
  attempt_result call_once(const operation& x, std::string& body);
  status send(const operation& x, const s3_credentials& credentials, s3_answer& out);
  status explain(const operation& x, const s3_answer& refusal, const s3_credentials& used);

  s3_settings how_;
  std::string bucket_;
  std::string prefix_; ///< It is empty, or ends in a slash.
  std::stop_token stop_;
  std::shared_ptr<s3_renewal> credentials_;
  retrier retrier_;
  std::mutex mutex_;
  std::vector<s3_connection> idle_; ///< At most one for each thread that calls.
};

} // namespace parley
