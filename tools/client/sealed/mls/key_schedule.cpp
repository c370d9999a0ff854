#include "tools/client/sealed/mls/key_schedule.hpp"

namespace parley::sealing {

bytes joiner_secret(view init_secret, view commit_secret, view context) {
  return expand_with_label(mac(init_secret, commit_secret), "joiner", context);
}

bytes member_secret(view joiner, view psk_secret) {
  return mac(joiner, psk_secret);
}

aead welcome_cipher(view member) {
  auto secret = derive(member, "welcome");
  return {expand_with_label(secret, "key", {}),
          expand_with_label(secret, "nonce", {}, nonce_bytes)};
}

epoch_secrets epoch_secrets::of(view member, view context) {
  auto secret = expand_with_label(member, "epoch", context);
  return {derive(secret, "init"), derive(secret, "membership"), derive(secret, "exporter"),
          derive(secret, "confirm")};
}

bytes epoch_secrets::exported(view label, view context, size_t size) const {
  return expand_with_label(derive(exporter, label), "exported", hash(context), size);
}

} // namespace parley::sealing
