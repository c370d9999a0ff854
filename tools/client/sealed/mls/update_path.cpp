#include "tools/client/sealed/mls/update_path.hpp"

namespace parley::sealing {

namespace {

bytes node_key_of(view path_secret) {
  return derive_private_key(derive(path_secret, "node"));
}

hpke_context path_context(const group& next) {
  return {"UpdatePathNode", next.context()};
}

bytes decrypt_path_secret(const group& next, leaf_index committer, const update_path& path,
                          const leaf_indices& added) {
  auto others = next.tree.copath(committer);
  bytes result;
  for (size_t step = 0; step < others.size(); ++step) {
    auto recipients = next.tree.resolution(others[step], added);
    need(recipients.size() == path.secrets[step].size(), "a path has the wrong number of secrets");
    for (size_t i = 0; i < recipients.size() && result.empty(); ++i)
      if (auto key = next.private_keys.find(recipients[i]); key != next.private_keys.end())
        result = path_context(next).decrypt(key->second, path.secrets[step][i]);
  }
  need(result.size() == key_bytes, "a path has no secret for this device");
  return result;
}

} // namespace

update_path update_path::read(reader& in) {
  update_path x{leaf::read(in)};
  for (auto nodes = in.list(); nodes.more();) {
    x.keys.emplace_back(nodes.sized());
    need(x.keys.back().size() == key_bytes, "the key of a parent has the wrong size");
    auto& secrets = x.secrets.emplace_back();
    for (auto list = nodes.list(); list.more();)
      secrets.push_back(hpke_ciphertext::read(list));
  }
  return x;
}

bytes update_path::encoded() const {
  bytes nodes;
  for (size_t step = 0; step < keys.size(); ++step) {
    bytes list;
    for (auto& x : secrets[step])
      list += x.encoded();
    nodes += sized(keys[step]) + sized(list);
  }
  return committer.encoded() + sized(nodes);
}

renewed_path renew_path(group& next, const author& by, const leaf_indices& added) {
  auto others = next.tree.copath(next.own);
  auto leaf_secret = random_bytes();
  next.private_keys = {{node_of_leaf(next.own), leaf_secret}};
  update_path sent;
  std::map<node_index, bytes> path_secrets;
  auto secret = random_bytes();
  for (auto other : others) {
    auto& key = next.private_keys[parent(other)] = node_key_of(secret);
    sent.keys.push_back(public_key_of(key));
    path_secrets[parent(other)] = secret;
    secret = derive(secret, "path");
  }
  auto parent_hash = next.tree.set_path(next.own, sent.keys);
  sent.committer = leaf::for_commit(by, public_key_of(leaf_secret), parent_hash, next.id, next.own);
  next.tree.replace(next.own, sent.committer);
  auto context = path_context(next);
  for (auto other : others) {
    auto& secrets = sent.secrets.emplace_back();
    for (auto recipient : next.tree.resolution(other, added))
      secrets.push_back(context.encrypt(next.tree.key_at(recipient), path_secrets[parent(other)]));
  }
  return {std::move(sent), std::move(path_secrets), std::move(secret)};
}

bytes merge_path(group& next, leaf_index committer, const update_path& path,
                 const leaf_indices& added) {
  need(path.committer.source == leaf_source::commit, "the leaf of a path has another source");
  path.committer.verify_signature(next.id, committer);
  need(!next.tree.has_key(path.committer.encryption_key), "a path has an old key");
  for (auto& key : path.keys)
    need(!next.tree.has_key(key), "a path has an old key");
  need(next.tree.set_path(committer, path.keys) == path.committer.parent_hash,
       "a parent hash is wrong");
  next.tree.replace(committer, path.committer);
  next.tree.check_keys_differ();
  std::erase_if(next.private_keys, [committer](auto& x) { return covers(x.first, committer); });
  return derive_shared_keys(next, committer, decrypt_path_secret(next, committer, path, added));
}

bytes derive_shared_keys(group& next, leaf_index committer, bytes path_secret) {
  for (auto other : next.tree.copath(committer)) {
    auto node = parent(other);
    if (!covers(node, next.own))
      continue;
    auto& key = next.private_keys[node] = node_key_of(path_secret);
    need(next.tree.key_at(node) == public_key_of(key), "a path secret belongs to another key");
    path_secret = derive(path_secret, "path");
  }
  return path_secret;
}

} // namespace parley::sealing
