#include "node/secrets/cluster_keys.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <utility>

namespace parley {

void cluster_secrets::derive_from(const std::string& key) {
  cluster = link_key_of(key);
  service_token = service_token_of(key);
  request_key = derive_secret(key, "requests");
}

status read_cluster_key(const std::filesystem::path& file, cluster_secrets& out) {
  key_list keys;
  if (auto read = read_keys(file, keys); !read.ok())
    return {read.code, "cannot read a cluster key: " + read.text};
  out.derive_from(keys.front());
  out.keys.set(std::move(keys));
  return {};
}

uint64_t link_key_of(const std::string& key) {
  uint64_t result = 0;
  for (auto c : derive_secret(key, "cluster").substr(0, sizeof result))
    result = result << 8 | static_cast<unsigned char>(c);
  return result | 1; // It is never 0.
}

void link_with(const key_list& keys, directory& dir) {
  std::vector<uint64_t> shown(keys.size());
  std::ranges::transform(keys, shown.begin(), link_key_of);
  dir.link_keys = std::make_shared<const std::vector<uint64_t>>(std::move(shown));
}

void sign_with(const key_list& keys, directory& dir) {
  auto signers = std::make_shared<std::vector<core::token_keys::signer>>();
  for (auto& key : keys)
    signers->push_back({key_name(key), derive_secret(derive_secret(key, "tokens"),
                                                     in_hex(dir.incarnation_id.load()))});
  dir.token_keys.signers.store(std::move(signers));
}

} // namespace parley
