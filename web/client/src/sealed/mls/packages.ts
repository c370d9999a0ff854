// Key packages. With one, others add a device to a group while it is offline.

import * as mls from "../../../../vendor/mls/mls.js";
import { type Bytes, join, need } from "./bytes.js";
import { type DeviceKeys, type Member, memberOf } from "./identity.js";
import { paced } from "./pace.js";
import { checkPublicKey } from "./primitives.js";
import { admitPackage, capabilities, readPackage } from "./profile.js";
import { suite } from "./suite.js";

export interface OwnPackage {
  encoded: Bytes;
  /** The private init key, then the private key of the leaf. */
  secrets: Bytes;
}

const daySeconds = 86400n;
const secondsOf = (ms: number) => BigInt(Math.floor(ms / 1000));

/** Valid for a year, and since yesterday because clocks differ. */
export async function makePackage({ seed, key, credential }: DeviceKeys, nowMs: number): Promise<OwnPackage> {
  const now = secondsOf(nowMs);
  const { publicPackage, privatePackage } = await mls.generateKeyPackageWithKey(
    { credentialType: "basic", identity: credential }, capabilities,
    { notBefore: now - daySeconds, notAfter: now + 365n * daySeconds }, [], { signKey: seed, publicKey: key }, suite);
  return {
    encoded: mls.encodeKeyPackage(publicPackage),
    secrets: join(privatePackage.initPrivateKey, privatePackage.hpkePrivateKey),
  };
}

/** Refuses a package that would make a commit fail, now or later. The caller checks whose it is. */
export async function checkPackage(encoded: Bytes, nowMs: number): Promise<Member> {
  const x = readPackage(encoded);
  const { lifetime, credential, signaturePublicKey, hpkePublicKey } = x.leafNode;
  admitPackage(x);
  need(lifetime.notBefore <= secondsOf(nowMs) && secondsOf(nowMs) <= lifetime.notAfter, "the package is out of date");
  need(await mls.verifyKeyPackage(x, suite.signature), "the package has a bad signature");
  need(await mls.verifyLeafNodeSignatureKeyPackage(x.leafNode, suite.signature), "the leaf has a bad signature");
  const member = await paced(memberOf)(credential.identity, signaturePublicKey);
  for (const key of [x.initKey, hpkePublicKey, member.history])
    await paced(checkPublicKey)(key);
  return member;
}
