#pragma once

#include "persistence/objects/object_store.hpp"
#include "persistence/objects/s3_request.hpp"

#include <mutex>
#include <vector>

namespace parley {

/// Returns what is missing or wrong in the options, without sending a request.
status check_s3_options(const s3_options& x);

/// Keeps objects in a bucket, which it addresses by path. A request is repeated with growing pauses
/// after a timeout, 429 or 5xx.
class s3_store final : public object_store {
public:
  /// `place` is BUCKET or BUCKET/PREFIX.
  s3_store(s3_options how, const std::string& place, std::stop_token stop);

  status put(const std::string& name, std::string_view bytes) override;
  status get(const std::string& name, std::string& out) override;
  status list(const std::string& prefix, std::vector<std::string>& out) override;
  status remove(const std::string& name) override;
  bool keeps_versions() override;

private:
  std::string path_of(const std::string& name) const;
  status call(const s3_request& x, std::string& body);
  status call_once(const s3_request& x, std::string& body);
  status explain(const s3_request& x, const s3_answer& refusal) const;

  s3_options how_;
  std::string bucket_;
  std::string prefix_; ///< It is empty, or ends in a slash.
  std::stop_token stop_;
  std::mutex mutex_;
  std::vector<s3_connection> idle_; ///< At most one for each thread that calls.
};

} // namespace parley
