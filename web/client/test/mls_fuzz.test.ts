// Mutates commits, Welcomes, packages, bodies and files, also under right signatures. The outcome must be a Refusal,
// or a result that does no harm. The seed fixes the mutations; a failure prints the input, because keys are random.
//
//   PARLEY_SEED=7 PARLEY_MUTATIONS=5000 web/test/run.sh client/test/mls_fuzz.test.ts

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";

import { open, seal, secretOf } from "../src/sealed/mls/body.js";
import { type Bytes, equal, hex, join, randomBytes, Refusal, split } from "../src/sealed/mls/bytes.js";
import { decryptFile, encryptFile } from "../src/sealed/mls/files.js";
import * as group from "../src/sealed/mls/group.js";
import { link, makeCopy, openCopy } from "../src/sealed/mls/identity.js";
import { checkPackage } from "../src/sealed/mls/packages.js";
import { decrypt, deriveSecret, encrypt, labelled, sign } from "../src/sealed/mls/primitives.js";
import {
  begin, type Change, conversation, devices, editingTree, forgeCommit, forgePackage, forgeWelcome,
} from "./support/devices.js";

const seed = Number(process.env.PARLEY_SEED ?? 1);
const mutations = Number(process.env.PARLEY_MUTATIONS ?? 150);

let draws = 0;
const below = (n: number) => createHash("sha256").update(`${seed} ${++draws}`).digest().readUInt32BE() % n;
const oneOf = <T>(all: T[]) => all[below(all.length)]!;

function mutateOnce(x: Bytes): Bytes {
  const at = below(x.length + 1);
  const [head, tail] = split(x, at);
  const size = 1 + below(40);
  return oneOf([
    () => join(head, Uint8Array.of(tail[0]! ^ 1 << below(8)), tail.slice(1)),
    () => join(head, Uint8Array.of(oneOf([0, 1, 2, 3, 0x3f, 0x40, 0x7f, 0x80, 0xc0, 0xff])), tail.slice(1)),
    () => join(head, new Uint8Array(size), tail.slice(size)),
    () => join(head, tail.slice(size)),
    () => join(head, tail.slice(0, size), tail),
    () => join(head, x.slice(below(x.length + 1)).slice(0, 32), tail.slice(32)),
    () => head,
  ])();
}

/** Never returns its input. */
const mutate: Change = x => {
  const y = mutateOnce(below(4) ? x : mutateOnce(x));
  return equal(x, y) ? mutate(x) : y;
};

/** Gives each input to `use`, and what that accepts to `check`. Without `check` all must be refused. */
async function fuzz<T>(make: () => Bytes, use: (x: Bytes) => T | Promise<T>, check?: (result: T) => unknown) {
  for (let i = 0; i < mutations; ++i) {
    const input = make();
    const about = `mutation ${i} of seed ${seed}: ${hex(input).slice(0, 20_000)}`;
    const [outcome] = await Promise.allSettled([Promise.resolve(input).then(use)]);
    if (outcome.status === "rejected")
      assert.ok(outcome.reason instanceof Refusal, `${String(outcome.reason)} for ${about}`);
    else
      await (check ?? assert.fail(`accepted ${about}`))(outcome.value);
  }
}

/** Ada replaces a device by a new one, in a tree that has parents and an unmerged leaf. */
async function scene() {
  const [ada, bob, cyd, dot, eve, added] = await devices("ada", "bob", "cyd", "dot", "eve", "added");
  await begin(ada, bob, cyd);
  for (const { commit } of [await cyd.commit(), await cyd.commit({ add: [dot, eve] })])
    await Promise.all([ada.apply(commit), bob.apply(commit)]);
  const { state } = ada;
  return { ada, bob, added, state, ...await ada.commit({ remove: [eve], add: [added] }) };
}

test("no mutated commit is applied, even with a right signature", async () => {
  const { bob, state, commit } = await scene();
  const apply = (x: Bytes) => group.apply(bob.group, x);
  await fuzz(() => mutate(commit), apply);
  await fuzz(() => forgeCommit(state, commit, mutate), apply);
  await apply(commit);
});

test("a mutated Welcome gives the group's true key or none, even with a right signature", async () => {
  const { ada, added, welcome } = await scene();
  const enter = (x: Bytes) => group.join(added.keys, [added.own], conversation, x);
  const hasTrueKey = (x: group.Group) => assert.equal(hex(group.epochKey(x)), ada.epochKey);
  const reshaped = editingTree(tree => oneOf([
    () => tree[below(tree.length)] = oneOf(tree),
    () => tree.splice(below(tree.length), 1),
    () => oneOf(tree)?.parent?.unmergedLeaves.push(oneOf([below(8), 2 ** below(32)])),
  ])());
  await fuzz(() => mutate(welcome), enter);
  for (const change of [{ info: mutate }, { secrets: mutate }, { info: reshaped }])
    await fuzz(() => forgeWelcome(ada, added, welcome, change), enter, hasTrueKey);
  hasTrueKey(await enter(welcome));
});

test("a mutated package is refused, or else every member accepts its commit", async () => {
  const [ada, bob, eve] = await devices("ada", "bob", "eve");
  await begin(ada, bob);
  const check = (x: Bytes) => checkPackage(x, Date.now()).then(() => x);
  const add = async (x: Bytes) =>
    group.apply(bob.group, (await group.commit(ada.group, { remove: [], add: [x] })).commit);
  await fuzz(() => mutate(eve.own.encoded), check);
  for (const change of [{ leaf: mutate }, { whole: mutate }])
    await fuzz(() => forgePackage(eve, change), check, add);
});

test("no mutated body opens, and one with a right signature keeps its author", async () => {
  const { device, owner } = link(randomBytes(16), randomBytes(20));
  const epochKey = randomBytes(32);
  const place = { conversation, target: 3, sender: owner.user };
  const body = seal(epochKey, device, place, join("hello"));
  const [salt, check, encrypted] = split(body, 32, 32);
  const cipher = [deriveSecret(secretOf(epochKey, body), "key"), new Uint8Array(12)] as const;
  const plain = decrypt(...cipher, encrypted);
  const bodyOf = (x: Bytes) => join(salt, check, encrypt(...cipher, x));
  const signed = (said: Bytes) =>
    join(sign(device.seed, labelled("parley message", join(conversation, check, said))), said);
  const read = (x: Bytes) => open(epochKey, x, place);
  await fuzz(() => mutate(body), read);
  await fuzz(() => bodyOf(mutate(plain)), read);
  await fuzz(() => bodyOf(signed(mutate(plain.slice(64)))), read,
    ({ author }) => assert.deepEqual(author, { ...owner, key: device.key }));
});

test("no mutated file or history copy decrypts", async () => {
  const { key, cipher } = await encryptFile(new Blob([new Uint8Array(65536 + 3000)]));
  const bytes = new Uint8Array(await cipher.arrayBuffer());
  const decrypting = (withKey: Bytes, x: Bytes) => decryptFile(withKey, new Blob([x.slice()]));
  await fuzz(() => mutate(bytes), x => decrypting(key, x));
  await fuzz(() => mutate(key), x => decrypting(x, bytes));
  const { owner, historySecret } = link(randomBytes(16), randomBytes(20));
  const copy = makeCopy(owner.history, conversation, key);
  await fuzz(() => mutate(copy), x => openCopy(historySecret, conversation, x));
});
