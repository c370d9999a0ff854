#include "persistence/objects/object_store.hpp"

#include "persistence/objects/directory_store.hpp"
#include "persistence/objects/interruptible_store.hpp"
#include "persistence/objects/s3_sources.hpp"
#include "persistence/objects/s3_store.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <utility>

namespace parley {

namespace {

constexpr std::string_view s3_scheme = "s3://";

bool is_safe_in_url(unsigned char c) {
  return std::isalnum(c) != 0 || c == '-' || c == '.' || c == '_' || c == '/';
}

std::shared_ptr<s3_renewal> renewal_for(const s3_settings& how, const std::stop_token& stop) {
  return std::make_shared<s3_renewal>(
    [how, stop](s3_credentials& out) { return fetch_s3_credentials(how, stop, out); });
}

} // namespace

status object_store::remove_all(std::span<const std::string> names) {
  for (auto& name : names)
    if (auto removed = remove(name); !removed.ok())
      return removed;
  return {};
}

bool is_s3(std::string_view target) noexcept {
  return target.starts_with(s3_scheme);
}

std::string why_not_target(std::string_view target) {
  if (target.size() > limits::target_bytes)
    return "a target can have at most " + std::to_string(limits::target_bytes) + " bytes";
  if (!is_s3(target))
    return target.starts_with('/')
               && std::ranges::none_of(target, [](unsigned char c) { return c < ' '; })
             ? ""
             : "a target must be s3://BUCKET/PREFIX or the absolute path of a directory";
  auto path = "/" + std::string{target.substr(s3_scheme.size())};
  if (path.size() == 1 || !std::ranges::all_of(path, is_safe_in_url) || path.find("//") != path.npos
      || path.find("/.") != path.npos)
    return "a target in S3 must be s3://BUCKET/PREFIX, with a-z, A-Z, digits and . _ - between "
           "slashes";
  return {};
}

void share_s3_credentials(s3_options& s3, const std::stop_token& stop) {
  if (s3_settings settings; settle_s3_options(s3, variable_of_process, settings).ok())
    s3.renewal = renewal_for(settings, stop);
}

status open_object_store(const std::string& target, const s3_options& s3, std::stop_token stop,
                         std::unique_ptr<object_store>& out, const retry_options& retries) {
  if (auto wrong = why_not_target(target); !wrong.empty())
    return {ec::malformed, wrong};
  if (!is_s3(target)) {
    out = std::make_unique<directory_store>(target);
    if (stop.stop_possible())
      out = std::make_unique<interruptible_store>(std::move(out), target, std::move(stop),
                                                  limits::directory_answers_within);
    return {};
  }
  s3_settings settings;
  if (auto usable = settle_s3_options(s3, variable_of_process, settings); !usable.ok())
    return usable;
  auto credentials = s3.renewal ? s3.renewal : renewal_for(settings, stop);
  out = std::make_unique<s3_store>(std::move(settings), target.substr(s3_scheme.size()),
                                   std::move(credentials), std::move(stop), retries);
  return {};
}

} // namespace parley
