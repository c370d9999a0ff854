// The primitives in the shape that ts-mls takes. It awaits each call, so pacing the calls paces all its work.

import type { Suite } from "../../../../vendor/mls/mls.js";
import { type Bytes, equal, randomBytes } from "./bytes.js";
import { paced } from "./pace.js";
import {
  decrypt, decryptWith, deriveKeyPair, encrypt, encryptTo, expandKey, extract, hash, newKeyPair, sign, verifies,
} from "./primitives.js";

const itself = (x: Bytes) => x;

export const suite: Suite = {
  name: "MLS_128_DHKEMX25519_CHACHA20POLY1305_SHA256_Ed25519",
  rng: { randomBytes },
  hash: { digest: paced(hash), mac: extract, verifyMac: (key, tag, x) => equal(tag, extract(key, x)) },
  kdf: { size: 32, extract, expand: paced(expandKey) },
  signature: { sign: paced(sign), verify: paced(verifies) },
  hpke: {
    keyLength: 32,
    nonceLength: 12,
    importPrivateKey: itself,
    importPublicKey: itself,
    exportPrivateKey: itself,
    exportPublicKey: itself,
    generateKeyPair: paced(newKeyPair),
    deriveKeyPair: paced(deriveKeyPair),
    // Only private messages have associated data.
    encryptAead: (key, nonce, _associated, x) => encrypt(key, nonce, x),
    decryptAead: (key, nonce, _associated, x) => decrypt(key, nonce, x),
    seal: paced(encryptTo),
    open: paced(decryptWith),
  },
};
