#include "persistence/objects/s3_store.hpp"

#include "persistence/objects/pause.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"

#include <boost/property_tree/ptree.hpp>
#include <boost/property_tree/xml_parser.hpp>

#include <algorithm>
#include <optional>
#include <sstream>
#include <utility>

namespace parley {

namespace {

using xml = boost::property_tree::ptree;

/// Returns an empty tree for a text that is no XML.
xml parse_xml(const std::string& text) {
  xml result;
  std::istringstream in{text};
  try {
    boost::property_tree::read_xml(in, result);
  } catch (const boost::property_tree::ptree_error&) {
    result.clear();
  }
  return result;
}

std::string encode_for_query(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string result;
  for (unsigned char c : text)
    if (std::isalnum(c) != 0 || c == '-' || c == '.' || c == '_' || c == '~')
      result += static_cast<char>(c);
    else
      result += {'%', digits[c >> 4], digits[c & 15]};
  return result;
}

/// Makes a stranger's words fit into a line of a log.
std::string one_line(const std::string& text) {
  constexpr size_t longest = 160;
  std::string result{cut_to(text, longest)};
  std::ranges::replace_if(result, [](unsigned char c) { return c < ' '; }, ' ');
  return result;
}

} // namespace

status check_s3_options(const s3_options& x) {
  if (x.url.empty() || x.key_file.empty())
    return {ec::malformed, "S3 needs --s3-url and --s3-key-file"};
  if (!x.url.starts_with("https://") && !x.url.starts_with("http://"))
    return {ec::malformed, "--s3-url must begin with https:// or http://"};
  std::string key;
  return read_s3_key(x.key_file, key);
}

s3_store::s3_store(s3_options how, const std::string& place, std::stop_token stop)
    : how_(std::move(how)), bucket_(place.substr(0, place.find('/'))),
      prefix_(place.substr(std::min(bucket_.size() + 1, place.size()))), stop_(std::move(stop)) {
  if (!prefix_.empty() && !prefix_.ends_with('/'))
    prefix_ += '/';
}

std::string s3_store::path_of(const std::string& name) const {
  return bucket_ + "/" + prefix_ + name;
}

status s3_store::put(const std::string& name, std::string_view bytes) {
  std::string unused;
  return call({"PUT", path_of(name), {}, bytes}, unused);
}

status s3_store::get(const std::string& name, std::string& out) {
  return call({"GET", path_of(name)}, out);
}

status s3_store::remove(const std::string& name) {
  std::string unused;
  auto done = call({"DELETE", path_of(name)}, unused);
  return done.code == ec::unknown_file ? status{} : done;
}

status s3_store::list(const std::string& prefix, std::vector<std::string>& out) {
  out.clear();
  auto query = "delimiter=%2F&list-type=2&prefix=" + encode_for_query(prefix_ + prefix);
  std::string from;
  do {
    std::string body;
    if (auto listed = call({"GET", bucket_, from + query}, body); !listed.ok())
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

bool s3_store::keeps_versions() {
  std::string body;
  return call({"GET", bucket_, "versioning="}, body).ok()
         && !parse_xml(body).get("VersioningConfiguration.Status", "").empty();
}

status s3_store::call(const s3_request& x, std::string& body) {
  std::chrono::microseconds pause = limits::s3_first_pause;
  for (unsigned tries = 1;; ++tries, pause *= 4) {
    auto done = call_once(x, body);
    if (done.code != ec::retry || tries == limits::s3_tries || !pause_for(pause, stop_))
      return done;
  }
}

status s3_store::call_once(const s3_request& x, std::string& body) {
  std::optional<s3_connection> connection;
  if (std::lock_guard lock{mutex_}; !idle_.empty()) {
    connection = std::move(idle_.back());
    idle_.pop_back();
  }
  s3_answer answer;
  auto sent = (connection ? *connection : connection.emplace()).send(how_, x, stop_, answer);
  if (std::lock_guard lock{mutex_}; sent.ok())
    idle_.push_back(*std::move(connection));
  if (!sent.ok())
    return sent;
  if (answer.status / 100 != 2)
    return explain(x, answer);
  body = std::move(answer.body);
  return {};
}

status s3_store::explain(const s3_request& x, const s3_answer& refusal) const {
  auto tree = parse_xml(refusal.body);
  auto code = one_line(tree.get("Error.Code", ""));
  if (code == "NoSuchKey")
    return {ec::unknown_file, "s3://" + x.path + " is missing"};
  if (code == "NoSuchBucket")
    return {ec::storage_failed, "S3 at " + how_.url + " has no bucket " + bucket_ + ": create it"};
  auto text = "S3 at " + how_.url + " answers " + x.method + " " + x.path + " with "
              + std::to_string(refusal.status);
  if (!code.empty())
    text += " " + code + " (" + one_line(tree.get("Error.Message", "")) + ")";
  if (refusal.status >= 500 || refusal.status == 429 || code == "RequestTimeout")
    return {ec::retry, text};
  if (refusal.status == 401 || refusal.status == 403)
    return {ec::storage_failed, text + ": check the key in " + how_.key_file.string()
                                  + ", its rights, --s3-region and this machine's clock"};
  return {ec::storage_failed, text + ": check --s3-url and --s3-region"};
}

} // namespace parley
