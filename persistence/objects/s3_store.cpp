#include "persistence/objects/s3_store.hpp"

#include "persistence/objects/pause.hpp"
#include "persistence/objects/s3_signature.hpp"
#include "persistence/objects/s3_sources.hpp"
#include "persistence/objects/s3_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <optional>
#include <utility>

namespace parley {

namespace {

bool is_among(std::string_view code, std::initializer_list<std::string_view> codes) {
  return std::ranges::find(codes, code) != codes.end();
}

time_us time_of_system() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(now).count();
}

time_us steady_time() {
  auto now = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(now).count();
}

} // namespace

s3_store::s3_store(s3_settings how, const std::string& place,
                   std::shared_ptr<s3_renewal> credentials, std::stop_token stop,
                   retry_options retries)
    : how_(std::move(how)), bucket_(place.substr(0, place.find('/'))),
      prefix_(place.substr(std::min(bucket_.size() + 1, place.size()))), stop_(std::move(stop)),
      credentials_(std::move(credentials)),
      retrier_(std::move(retries),
               {steady_time, [this](auto time) { return pause_for(time, stop_); }}, random_number) {
  if (!prefix_.empty() && !prefix_.ends_with('/'))
    prefix_ += '/';
}

std::string s3_store::path_of(const std::string& name) const {
  return bucket_ + "/" + prefix_ + name;
}

status s3_store::put(const std::string& name, std::string_view bytes) {
  std::string unused;
  return call({"PUT", "s3:PutObject", path_of(name), {}, bytes}, unused);
}

status s3_store::put_marker(const std::string& name, std::string_view bytes) {
  return retrier_.run([&] {
    std::string unused;
    auto written = call_once({"PUT", "s3:PutObject", path_of(name), {}, bytes}, unused);
    auto exists =
      written.is_throttled && call_once({"GET", "s3:GetObject", path_of(name)}, unused).done.ok();
    return exists ? attempt_result{} : written;
  });
}

status s3_store::get(const std::string& name, std::string& out) {
  return call({"GET", "s3:GetObject", path_of(name)}, out);
}

status s3_store::remove(const std::string& name) {
  std::string unused;
  auto done = call({"DELETE", "s3:DeleteObject", path_of(name)}, unused);
  return done.code == ec::unknown_file ? status{} : done;
}

/// Some stores lack DeleteObjects. Single requests then do the work, or tell why they cannot.
status s3_store::remove_all(std::span<const std::string> names) {
  std::vector<std::string> left;
  for (size_t count = 0; !names.empty(); names = names.subspan(count)) {
    count = std::min(names.size(), limits::objects_removed_at_once);
    if (auto removed = remove_batch(names.first(count), left); !removed.ok())
      return removed;
  }
  std::vector<std::future<status>> running;
  auto share = left.size() / limits::s3_parallel_removals + 1;
  for (std::span rest{left}; !rest.empty(); rest = rest.subspan(std::min(share, rest.size())))
    running.push_back(
      std::async(std::launch::async, [this, some = rest.first(std::min(share, rest.size()))] {
        return object_store::remove_all(some);
      }));
  status done;
  for (auto& x : running)
    if (auto removed = x.get(); done.ok())
      done = removed;
  return done;
}

/// Adds all names to `left` unless the store confirms the whole batch. Names need no escaping.
status s3_store::remove_batch(std::span<const std::string> names, std::vector<std::string>& left) {
  std::string request = "<Delete><Quiet>true</Quiet>";
  for (auto& name : names)
    request += "<Object><Key>" + prefix_ + name + "</Key></Object>";
  request += "</Delete>";
  std::string body;
  auto done = call({"POST", "s3:DeleteObject", bucket_, "delete=", request}, body);
  if (done.code == ec::stopping)
    return done;
  auto tree = parse_xml(body);
  auto result = tree.get_child_optional("DeleteResult");
  if (!result || result->count("Error") != 0)
    left.insert(left.end(), names.begin(), names.end());
  return {};
}

status s3_store::list(const std::string& prefix, std::vector<std::string>& out) {
  out.clear();
  auto query = "delimiter=%2F&list-type=2&prefix=" + encode_for_query(prefix_ + prefix);
  std::string from;
  do {
    std::string body;
    auto listed = call({"GET", "s3:ListBucket", bucket_, from + query}, body);
    if (!listed.ok() && listed.code != ec::unknown_file) // A URL with a bucket gets NoSuchKey.
      return listed;
    auto tree = parse_xml(body);
    auto page = tree.get_child_optional("ListBucketResult");
    if (!page)
      return {ec::storage_failed, how_.url + " does not answer as S3 does (--s3-url)"};
    for (auto& [kind, item] : *page)
      if (auto key = item.get("Key", "");
          kind == "Contents" && key.starts_with(prefix_ + prefix) && !key.ends_with('/'))
        out.push_back(key.substr(prefix_.size()));
    auto token = page->get("NextContinuationToken", "");
    auto has_more = page->get("IsTruncated", "") == "true";
    if (has_more && token.empty())
      return {ec::storage_failed, how_.url + " cuts a listing short, and gives no way to go on"};
    from = has_more ? "continuation-token=" + encode_for_query(token) + "&" : "";
  } while (!from.empty());
  std::ranges::sort(out);
  return {};
}

std::string s3_store::warning_of_versions() {
  const std::string doubt = "the bucket may keep old versions of its objects; ";
  std::string body;
  if (auto asked = call({"GET", "s3:GetBucketVersioning", bucket_, "versioning="}, body);
      !asked.ok())
    return doubt + asked.text;
  auto tree = parse_xml(body);
  auto said = tree.get_child_optional("VersioningConfiguration");
  if (!said)
    return doubt + "S3 at " + how_.url + " does not say whether it does";
  return said->get("Status", "").empty() ? "" : "the bucket keeps old versions of its objects";
}

status s3_store::call(const operation& x, std::string& body) {
  return retrier_.run([&] { return call_once(x, body); });
}

attempt_result s3_store::call_once(const operation& x, std::string& body) {
  s3_credentials credentials;
  auto done = how_.asks_for_credentials() ? credentials_->get(time_of_system(), credentials)
                                          : fetch_s3_credentials(how_, stop_, credentials);
  s3_answer answer;
  if (done.ok())
    done = send(x, credentials, answer);
  if (!done.ok())
    return {done};
  if (!answer.is_success())
    return {explain(x, answer, credentials), answer.is_throttled(), answer.retry_after};
  body = std::move(answer.body);
  return {};
}

status s3_store::send(const operation& x, const s3_credentials& credentials, s3_answer& out) {
  s3_request request{"S3 at " + how_.url,
                     x.method,
                     how_.url + "/" + x.path + (x.query.empty() ? "" : "?" + x.query),
                     {"Content-Type: application/octet-stream"},
                     x.body,
                     s3_signer{credentials, how_.region}};
  if (x.method == "PUT" || x.method == "POST")
    request.headers.push_back(checksum_header(x.body));
  std::optional<s3_connection> connection;
  if (std::lock_guard lock{mutex_}; !idle_.empty()) {
    connection = std::move(idle_.back());
    idle_.pop_back();
  }
  if (!connection)
    connection.emplace(how_.authorities, stop_);
  auto sent = connection->send(request, out);
  if (std::lock_guard lock{mutex_}; sent.ok())
    idle_.push_back(*std::move(connection));
  return sent;
}

status s3_store::explain(const operation& x, const s3_answer& refusal, const s3_credentials& used) {
  auto tree = parse_xml(refusal.body);
  auto code = tree.get("Error.Code", "");
  if (code == "NoSuchKey")
    return {ec::unknown_file, "s3://" + x.path + " is missing"};
  if (code == "NoSuchBucket")
    return {ec::storage_failed, "S3 at " + how_.url + " has no bucket " + bucket_ + ": create it"};
  auto text = "S3 at " + how_.url + " answers " + std::string{x.method} + " " + x.path + " with "
              + refusal_in_words(refusal.status, code, tree.get("Error.Message", ""));
  if (refusal.may_pass() || is_among(code, {"RequestTimeout", "BadDigest", "OperationAborted"}))
    return {ec::retry, text};
  auto key = how_.credentials_in_words();
  if (is_among(code, {"ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired",
                      "InvalidAccessKeyId"})) {
    credentials_->forget(used);
    return {how_.asks_for_credentials() ? ec::retry : ec::storage_failed,
            text + ": the store does not accept " + key};
  }
  if (code == "AccessDenied")
    return {ec::storage_failed, text + ": check the right " + std::string{x.right} + " of " + key};
  if (refusal.status == 401 || refusal.status == 403)
    return {ec::storage_failed,
            text + ": check " + key + ", its rights, --s3-region and this machine's clock"};
  if (code.empty() || refusal.status / 100 == 3
      || is_among(code, {"AuthorizationHeaderMalformed", "IllegalLocationConstraintException",
                         "InvalidRegion", "InvalidRegionName"}))
    return {ec::storage_failed, text + ": check --s3-url and --s3-region"};
  return {ec::storage_failed, text};
}

} // namespace parley
