#pragma once

#include "tools/client/sealed/mls/commit.hpp"
#include "tools/client/sealed/mls/welcome.hpp"

namespace parley::test {

/// A device with a package, for tests of MLS alone. The same number gives the same device key.
struct mls_device {
  explicit mls_device(uint64_t number)
      : key(sealing::hash(sealing::u64(number))),
        self{key,
             sealing::user_secrets{{1, number}, "a recovery key"}.credential_for(key.public_key())},
        package(sealing::own_package::make(self, {100, 200})) {
    // nop
  }

  sealing::key_package offer() const {
    return sealing::key_package::decode(package.encoded);
  }

  sealing::signer key;
  sealing::author self;
  sealing::own_package package;
};

} // namespace parley::test
