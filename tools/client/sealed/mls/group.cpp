#include "tools/client/sealed/mls/group.hpp"

namespace parley::sealing {

namespace {

constexpr size_t random_id_bytes = 16;

} // namespace

group group::found(const author& by, conversation_id conversation) {
  group x{bytes_of(conversation) + random_bytes(random_id_bytes)};
  auto secret = random_bytes();
  x.tree.add(leaf::for_package(by, public_key_of(secret), {})); // The first commit replaces it.
  x.private_keys[0] = secret;
  x.secrets = epoch_secrets::of(random_bytes(), x.context());
  return x;
}

group group::restore(view saved) {
  reader in{saved};
  group x{bytes{in.sized()}, in.u64(), ratchet_tree::decode(in.sized()), bytes{in.sized()}};
  x.secrets = {bytes{in.sized()}, bytes{in.sized()}, bytes{in.sized()}, bytes{in.sized()}};
  x.own = in.u32();
  x.tree.leaf_at(x.own);
  while (in.more()) {
    auto node = in.u32();
    x.private_keys[node] = in.sized();
  }
  return x;
}

bytes group::saved() const {
  auto result = sized(id) + u64(epoch) + sized(tree.encoded()) + sized(transcript_hash)
                + sized(secrets.init) + sized(secrets.membership) + sized(secrets.exporter)
                + sized(secrets.confirmation) + u32(own);
  for (auto& [node, key] : private_keys)
    result += u32(node) + sized(key);
  return result;
}

bytes group::epoch_key() const {
  return secrets.exported("parley epoch", {});
}

bytes group::context() const {
  return bytes{version_and_suite} + sized(id) + u64(epoch) + sized(tree.hash_of(tree.root()))
         + sized(transcript_hash) + sized({});
}

bytes group::confirmation_tag() const {
  return mac(secrets.confirmation, transcript_hash);
}

bool group::belongs_to(conversation_id conversation) const {
  auto front = bytes_of(conversation);
  return id.size() == front.size() + random_id_bytes && id.starts_with(front);
}

} // namespace parley::sealing
