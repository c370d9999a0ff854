#include "node/options/options_shared.hpp"

#include "schema/identity.hpp"

#include <set>

namespace parley {

shared_setting setting_of(const std::string& name, std::string_view value, bool applies) {
  return {name, applies ? digest_of(name, hash_token(value)) | 1 : 0};
}

namespace {

shared_setting number_of(const std::string& name, auto value) {
  return parley::setting_of(name, std::to_string(static_cast<uint64_t>(value)));
}

} // namespace

std::vector<shared_setting> shared_settings_of(const node_options& x, const std::string& files_key,
                                               const std::string& backup_key) {
  auto files = x.objects.files;
  while (files.ends_with('/'))
    files.pop_back();
  auto& jwt = x.issuer.rules;
  auto has_issuer = x.issuer.is_given();
  std::string second_logins;
  for (auto rule : x.logins.second)
    second_logins += static_cast<char>(rule);
  std::string parties;
  for (auto& party : std::set(jwt.parties.begin(), jwt.parties.end()))
    parties += party + '\n';
  return {
    setting_of("--files", files, !files.empty()),
    setting_of("--files-key", files_key, !files.empty()),
    setting_of("--jwt-issuer", jwt.issuer, has_issuer),
    setting_of("--jwt-audience", jwt.audience, has_issuer),
    setting_of("--jwt-party", parties, has_issuer),
    setting_of("--jwt-claim", jwt.claim, has_issuer),
    setting_of("--jwt-ids", jwt.ids ? "yes" : "no", has_issuer),
    setting_of("--jwt-tenant-claim", x.issuer.tenant_claim, has_issuer),
    setting_of("--backup-key", backup_key),
    setting_of("--second-login", second_logins),
    number_of("--token-days", x.logins.token_life.count()),
    number_of("--confine", x.strangers.confine),
    number_of("--directory", x.strangers.directory),
    number_of("--writing", x.writing),
    number_of("--sealed", x.sealed),
    number_of("--search", x.search),
    number_of("--search-prefixes", x.search_prefixes),
    number_of("--notices", x.notices),
    number_of("--keep-for", x.keep.seconds),
    number_of("--keep-messages", x.keep.messages),
    number_of("--keep-dissolved", x.keep_dissolved),
    number_of("--keep-reports", x.keep_reports),
    number_of("--file-grace", x.file_grace_seconds),
    number_of("--file-limit", x.file_mib),
    number_of("--file-quota", x.user_files_mib),
    number_of("--link-previews", x.link_previews),
  };
}

} // namespace parley
