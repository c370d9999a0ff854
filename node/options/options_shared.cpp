#include "node/options/options_shared.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <set>

namespace parley {

shared_setting setting_of(const std::string& name, std::string_view value, bool applies) {
  return {name, applies ? digest_of(name, hash_token(value)) | 1 : 0};
}

namespace {

struct shared_option {
  std::string name;
  std::string compared; ///< Links carry its digest. DO NOT CHANGE: older nodes compare it.
  std::string recorded; ///< As in option_value.
  bool applies = true;  ///< False if the node lacks the option's feature.
};

std::string value_of_flag(bool is_set) {
  return is_set ? option_value::given : "";
}

shared_option flag_option(const char* name, bool is_set) {
  return {name, is_set ? "1" : "0", value_of_flag(is_set)};
}

shared_option number_option(const char* name, uint64_t value) {
  return {name, std::to_string(value), std::to_string(value)};
}

shared_option period_option(const char* name, uint64_t seconds) {
  shared_option result{name, std::to_string(seconds), {}};
  for (auto [unit, length] : {std::pair{'s', 1u}, {'m', 60u}, {'h', 3600u}, {'d', 86400u}})
    if (seconds != 0 && seconds % length == 0)
      result.recorded = std::to_string(seconds / length) + unit;
  return result;
}

shared_option text_option(const char* name, const std::string& value, bool applies) {
  return {name, value, value, applies};
}

shared_option second_login_option(const login_rules& x) {
  shared_option result{"--second-login", {}, {}};
  for (size_t i = 0; i < x.second.size(); ++i) {
    result.compared += static_cast<char>(x.second[i]);
    if (x.second[i] != second_login::coexist)
      result.recorded.append(result.recorded.empty() ? "" : ",")
        .append(wire::device_kind_names[i])
        .append("=")
        .append(second_login_names[static_cast<size_t>(x.second[i])]);
  }
  return result;
}

shared_option party_option(const issuer_options& x) {
  shared_option result{"--jwt-party", {}, {}, x.is_given()};
  for (auto& party : std::set(x.rules.parties.begin(), x.rules.parties.end())) {
    result.compared += party + '\n';
    result.recorded += (result.recorded.empty() ? "" : " --jwt-party ") + party;
  }
  return result;
}

std::vector<shared_option> shared_options_of(const node_options& x, const std::string& files_key,
                                             const std::string& backup_key) {
  auto files = x.objects.files;
  while (files.ends_with('/'))
    files.pop_back();
  auto& jwt = x.issuer.rules;
  auto has_issuer = x.issuer.is_given();
  auto token_life = x.logins.token_life;
  return {
    text_option("--files", files, !files.empty()),
    {"--files-key", files_key, value_of_flag(!x.objects.files_key.empty()), !files.empty()},
    text_option("--jwt-issuer", jwt.issuer, has_issuer),
    text_option("--jwt-audience", jwt.audience, has_issuer),
    party_option(x.issuer),
    text_option("--jwt-claim", jwt.claim, has_issuer),
    {"--jwt-ids", jwt.ids ? "yes" : "no", value_of_flag(jwt.ids), has_issuer},
    text_option("--jwt-tenant-claim", x.issuer.tenant_claim, has_issuer),
    {"--backup-key", backup_key, value_of_flag(!x.objects.backup_key.empty())},
    second_login_option(x.logins),
    {"--token-days", std::to_string(token_life.count()),
     std::to_string(token_life / std::chrono::days{1})},
    flag_option("--confine", x.strangers.confine),
    flag_option("--directory", x.strangers.directory),
    {"--writing", std::to_string(static_cast<int>(x.writing)),
     x.writing == writing::contacts ? "contacts" : "anyone"},
    flag_option("--sealed", x.sealed),
    flag_option("--search", x.search),
    flag_option("--search-prefixes", x.search_prefixes),
    flag_option("--notices", x.notices),
    period_option("--keep-for", x.keep.seconds),
    number_option("--keep-messages", x.keep.messages),
    period_option("--keep-dissolved", x.keep_dissolved),
    period_option("--keep-reports", x.keep_reports),
    number_option("--file-grace", x.file_grace_seconds),
    number_option("--file-limit", x.file_mib),
    number_option("--file-quota", x.user_files_mib),
    flag_option("--link-previews", x.link_previews),
  };
}

std::string with_or_without(const option_value& x) {
  if (x.value.empty())
    return "without " + x.name;
  return "with " + x.name + (x.value == option_value::given ? "" : " " + x.value);
}

} // namespace

std::vector<shared_setting> shared_settings_of(const node_options& x, const std::string& files_key,
                                               const std::string& backup_key) {
  std::vector<shared_setting> result;
  for (auto& option : shared_options_of(x, files_key, backup_key))
    result.push_back(parley::setting_of(option.name, option.compared, option.applies));
  return result;
}

option_values recorded_options_of(const node_options& x) {
  option_values result;
  for (auto& option : shared_options_of(x, {}, {}))
    result.push_back({option.name, option.applies ? option.recorded : ""});
  return result;
}

std::vector<std::string> describe_differences(const option_values& recorded,
                                              const option_values& own) {
  std::vector<std::string> result;
  for (auto& x : own)
    if (auto at = std::ranges::find(recorded, x.name, &option_value::name);
        at != recorded.end() && *at != x)
      result.push_back("the restored backup was made " + with_or_without(*at)
                       + ", but this node runs " + with_or_without(x));
  return result;
}

} // namespace parley
