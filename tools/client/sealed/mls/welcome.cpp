#include "tools/client/sealed/mls/welcome.hpp"

#include "tools/client/sealed/mls/update_path.hpp"

namespace parley::sealing {

namespace {

constexpr view welcome_header{"\0\1\0\3\0\3", 6}; ///< Version, wire format and cipher suite.
constexpr uint16_t tree_extension = 2;

leaf_index find_leaf(const ratchet_tree& tree, const leaf& wanted) {
  auto encoded = wanted.encoded();
  auto& all = tree.leaves();
  for (leaf_index i = 0; i < all.size(); ++i)
    if (all[i] && all[i]->encoded() == encoded)
      return i;
  throw refusal{"the tree of a Welcome lacks this device"};
}

} // namespace

bytes make_welcome(const group& next, const author& by, view joiner,
                   const std::vector<newcomer>& newcomers) {
  auto info = next.context() + sized(u16(tree_extension) + sized(next.tree.encoded()))
              + sized(next.confirmation_tag()) + u32(next.own);
  auto encrypted_info =
    welcome_cipher(member_secret(joiner)).encrypt(info + sized(by.key.sign("GroupInfoTBS", info)));
  hpke_context context{"Welcome", encrypted_info};
  bytes list;
  for (auto& x : newcomers) {
    auto secrets = sized(joiner) + u8(1) + sized(x.path_secret) + sized({});
    list += sized(x.package->reference()) + context.encrypt(x.package->init_key, secrets).encoded();
  }
  return bytes{welcome_header} + sized(list) + sized(encrypted_info);
}

group join_group(view welcome, const own_package& mine, conversation_id conversation) {
  auto secrets = welcome_secrets::open(welcome, mine);
  need(secrets.pre_shared_keys.empty(), "outside the profile: a Welcome names pre-shared keys");
  auto member = member_secret(secrets.joiner);
  auto info = group_info::decode(welcome_cipher(member).decrypt(secrets.encrypted_info));
  need(info.described.belongs_to(conversation), "a Welcome is for another conversation");
  return info.enter(mine, member, secrets.path_secret, check_profile);
}

welcome_secrets welcome_secrets::open(view welcome, const own_package& mine) {
  reader in{welcome};
  need(in.take(welcome_header.size()) == welcome_header, "a Welcome has another format or suite");
  auto list = in.list();
  auto encrypted_info = in.sized();
  in.end();
  auto reference = key_package::decode(mine.encoded).reference();
  std::optional<hpke_ciphertext> ours;
  while (list.more()) {
    auto is_ours = list.sized() == reference;
    if (auto x = hpke_ciphertext::read(list); is_ours && !ours)
      ours = std::move(x);
  }
  need(ours.has_value(), "a Welcome is not for this package");
  auto plain = hpke_context{"Welcome", encrypted_info}.decrypt(mine.init_secret, *ours);
  reader secrets{plain};
  welcome_secrets x{bytes{secrets.sized()}, bytes{secrets.flag() ? secrets.sized() : view{}},
                    bytes{secrets.sized()}, bytes{encrypted_info}};
  secrets.end();
  return x;
}

group_info group_info::decode(view encoded) {
  reader in{encoded};
  group_info x;
  need(in.take(4) == version_and_suite, "outside the profile: a group has another cipher suite");
  x.described.id = in.sized();
  x.described.epoch = in.u64();
  in.sized(); // The tree hash, which `enter` compares as part of the context.
  x.described.transcript_hash = in.sized();
  need(in.sized().empty(), "outside the profile: a group has extensions");
  x.context = in.since(0);
  if (auto extensions = in.list(); extensions.more()) {
    need(extensions.u16() == tree_extension, "outside the profile: a Welcome has an extension");
    x.tree = extensions.sized();
    need(!extensions.more(), "outside the profile: a Welcome has an extension");
  }
  x.confirmation_tag = in.sized();
  x.committer = in.u32();
  x.signed_part = in.since(0);
  x.signature = in.sized();
  in.end();
  return x;
}

group group_info::enter(const own_package& mine, view member, view path_secret,
                        leaf_check accept) const {
  auto x = described;
  x.tree = ratchet_tree::decode(tree);
  verify(x.tree.leaf_at(committer).device_key, "GroupInfoTBS", signed_part, signature);
  need(x.context() == context, "a tree hash is wrong");
  x.tree.verify(x.id, accept);
  x.own = find_leaf(x.tree, key_package::decode(mine.encoded).device);
  need(x.own != committer, "a Welcome is from this device");
  x.private_keys[node_of_leaf(x.own)] = mine.leaf_secret;
  if (!path_secret.empty())
    derive_shared_keys(x, committer, bytes{path_secret});
  x.secrets = epoch_secrets::of(member, context);
  need(same(x.confirmation_tag(), confirmation_tag), "a confirmation tag is wrong");
  return x;
}

} // namespace parley::sealing
