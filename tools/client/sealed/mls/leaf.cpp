#include "tools/client/sealed/mls/leaf.hpp"

namespace parley::sealing {

namespace {

constexpr uint16_t basic_credential = 1;

/// Versions, cipher suites, extensions, proposals and credentials.
constexpr size_t capability_lists = 5;

bytes our_capabilities() {
  return sized(u16(1)) + sized(u16(3)) + sized({}) + sized({}) + sized(u16(basic_credential));
}

bytes without_signature(const leaf& x) {
  auto result = sized(x.encryption_key) + sized(x.device_key) + u16(basic_credential)
                + sized(x.credential) + x.capabilities + u8(static_cast<uint8_t>(x.source));
  if (x.source == leaf_source::package)
    result += u64(x.valid.not_before) + u64(x.valid.not_after);
  if (x.source == leaf_source::commit)
    result += sized(x.parent_hash);
  return result + sized(x.extensions);
}

leaf unsigned_leaf(const author& by, view encryption_key, leaf_source source) {
  return {bytes{encryption_key}, bytes{by.key.public_key()}, by.credential, our_capabilities(),
          source};
}

} // namespace

leaf leaf::for_package(const author& by, view encryption_key, lifetime valid) {
  auto x = unsigned_leaf(by, encryption_key, leaf_source::package);
  x.valid = valid;
  x.signature = by.key.sign("LeafNodeTBS", x.to_be_signed({}, 0));
  return x;
}

leaf leaf::for_commit(const author& by, view encryption_key, view parent_hash, view group,
                      leaf_index at) {
  auto x = unsigned_leaf(by, encryption_key, leaf_source::commit);
  x.parent_hash = parent_hash;
  x.signature = by.key.sign("LeafNodeTBS", x.to_be_signed(group, at));
  return x;
}

leaf leaf::read(reader& in) {
  leaf x;
  x.encryption_key = in.sized();
  need(x.encryption_key.size() == key_bytes, "the key of a leaf has the wrong size");
  x.device_key = in.sized();
  need(in.u16() == basic_credential, "outside the profile: a credential is not basic");
  x.credential = in.sized();
  for (size_t i = 0; i < capability_lists; ++i)
    x.capabilities += sized(in.sized());
  x.source = leaf_source{in.u8()};
  need(x.source >= leaf_source::package && x.source <= leaf_source::commit,
       "a leaf has an unknown source");
  if (x.source == leaf_source::package)
    x.valid = {in.u64(), in.u64()};
  if (x.source == leaf_source::commit)
    x.parent_hash = in.sized();
  x.extensions = in.sized();
  x.signature = in.sized();
  return x;
}

bytes leaf::encoded() const {
  return without_signature(*this) + sized(signature);
}

bytes leaf::to_be_signed(view group, leaf_index at) const {
  auto fields = without_signature(*this);
  return source == leaf_source::package ? fields : fields + sized(group) + u32(at);
}

void leaf::verify_signature(view group, leaf_index at) const {
  verify(device_key, "LeafNodeTBS", to_be_signed(group, at), signature);
}

void check_profile(const leaf& x) {
  need(x.capabilities == our_capabilities(), "outside the profile: a leaf has other capabilities");
  need(x.extensions.empty(), "outside the profile: a leaf has extensions");
  need(x.source != leaf_source::update, "outside the profile: a leaf comes from an Update");
  verify_credential(x.credential, x.device_key);
}

} // namespace parley::sealing
