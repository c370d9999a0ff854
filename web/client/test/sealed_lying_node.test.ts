// Tests a device against a node that lies. Ada's node does; the others have an honest one.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { toBase64 } from "../src/capnp/base64.js";
import { userId, type Said } from "../src/node.js";
import { newRecoveryKey } from "../src/sealed.js";
import { bytesOf } from "../src/sealed/bad_input.js";
import { join, unhex, type Bytes } from "../src/sealed/mls/bytes.js";
import { link, makeCopy, parseRecoveryKey } from "../src/sealed/mls/identity.js";
import { makePackage } from "../src/sealed/mls/packages.js";
import { open } from "../src/sealed/mls/body.js";
import type { UserKeys } from "../src/wire/json.js";
import { said, sealChat, shows, withKeys, withoutKeys } from "./support/sealing.js";
import { Tampering } from "./support/tampering.js";

const node = await startJwtNode("--sealed");

async function scene() {
  const lies = new Tampering();
  const [ada, bob, eve] = await Promise.all([withKeys(node, { socket: lies.socket }), withKeys(node), withKeys(node)]);
  const [toBob, toAda] = await sealChat(ada, bob);
  const room = await ada.chat.createRoom("three", [bob.name, eve.name]);
  await ada.sealing.seal(room);
  const [bobsRoom, evesRoom] = [bob.chat.conversation(room.id), eve.chat.conversation(room.id)];
  const changeKeysOf = (name: string, change: (x: UserKeys) => void) =>
    lies.frame = x => x.keys?.users.filter(y => y.name === name).forEach(change);
  return { lies, ada, bob, eve, toBob, toAda, room, bobsRoom, evesRoom, changeKeysOf };
}

/** A device of the node's own, under an identity that the node has made up for a user. */
async function impostor(name: string, credential?: (forged: Bytes) => Bytes) {
  const { device, owner } = link(unhex(userId(name)), randomBytes(20));
  const made = await makePackage({ ...device, credential: credential?.(device.credential) ?? device.credential },
    Date.now());
  return { identity: toBase64(owner.identity), key: toBase64(device.key), encoded: toBase64(made.encoded) };
}

suite("a lying node", () => node.remove(), () => {
  it("cannot give a message another sender", async () => {
    const { lies, eve, room, bobsRoom } = await scene();
    const forgeries = [{ sender: eve.name, sender_id: userId(eve.name) }, { sender: eve.name }, { sender_id: "zz" }];
    const view = room.view();
    for (const [i, forgery] of forgeries.entries()) {
      lies.message = x => x.sealed && Object.assign(x, forgery);
      await bobsRoom.send("mine");
      await shows(view, Array<string>(i + 1).fill("(invalid)"));
    }
  });

  it("cannot move an edit to another message, or make a message of it", async () => {
    const { lies, toBob, toAda } = await scene();
    const view = toBob.view();
    const [one, two] = await Promise.all([toAda.send("one"), toAda.send("two")]);
    await shows(view, ["one", "two"]);
    lies.message = x => "target" in x && Object.assign(x, { target: two.seq });
    await toAda.edit(one.seq, "uno");
    await shows(view, ["one", "(invalid)"]);
    lies.message = x => "target" in x && Object.assign(x, { type: "message" });
    await toAda.edit(one.seq, "eins");
    await shows(view, ["one", "(invalid)", "(invalid)"]);
  });

  it("cannot let one member's edit speak for another", async () => {
    const { lies, bob, room, bobsRoom, evesRoom } = await scene();
    const view = room.view();
    const [bobs, eves] = [await bobsRoom.send("bob's"), await evesRoom.send("eve's")];
    await shows(view, ["bob's", "eve's"]);
    const [record] = (await bob.user.history(room.id)).filter(x => x.seq === bobs.seq);
    // A second view gets Bob's record in the place of Eve's, and then her edit of that place.
    lies.message = x => x.seq === eves.seq && Object.assign(x, { ...record, seq: x.seq, sealed: undefined, text: "x" });
    const deceived = room.view();
    await shows(deceived, ["bob's", "(plain) x"]);
    await evesRoom.edit(eves.seq, "said by bob");
    await shows(view, ["bob's", "said by bob"]);
    await shows(deceived, ["bob's", "(plain) x"]);
  });

  it("cannot repeat a message, also after a restart, or move it to another conversation", async () => {
    const { lies, ada, bob, room, toAda, bobsRoom } = await scene();
    await toAda.send("once");
    await becomes(() => ada.received, ["once"]);
    const [{ sealed }] = await bob.user.history(toAda.id) as [Said];
    await ada.chat.close();
    lies.message = x => x.sealed &&= sealed;
    ada.open();
    await Promise.all([toAda.send("other"), bobsRoom.send("other")]);
    await becomes(() => ada.received, ["once", undefined, undefined]);
    await shows(ada.chat.with(bob.name).view(), ["once", "(duplicate)"]);
    await shows(ada.chat.conversation(room.id).view(), ["(no_key)"]);
  });

  it("cannot pass plain content as sealed, or change the references or the file of a sealed one", async () => {
    const { lies, ada, toBob, toAda } = await scene();
    const view = toBob.view();
    await view.loaded;
    lies.message = x => Object.assign(x, x.seq === 1 ? { sealed: undefined, text: "forged", protection: "sealed" }
      : x.seq === 2 ? { text: "forged", reply_to: 1, mentions: [ada.name] }
        : { sealed: { ...x.sealed, files: [] } });
    await Promise.all([toAda.send("one"), toAda.send("two")]);
    await toAda.sendFile(new Blob(["three"]));
    await shows(view, ["(plain) forged", "two", "(invalid)"]);
    assert.deepEqual([said(view)[1]!.reply_to, said(view)[1]!.mentions], [undefined, undefined]);
  });

  it("cannot swap attachments, add one, or move a message into a thread", async () => {
    const { lies, toBob, toAda } = await scene();
    const view = toBob.view();
    await view.loaded;
    const attachments = [{ name: "forged", type: "", size: 1, sha256: "00".repeat(32) }];
    lies.message = x => x.seq === 1 ? x.sealed?.files?.reverse()
      : Object.assign(x, { attachments, fallback: 1, thread: 1, mention_all: true });
    await toAda.sendFiles([new Blob(["a"]), new Blob(["b"])]);
    await toAda.send("two");
    await shows(view, ["(invalid)", "two"]);
    assert.deepEqual(Object.keys(said(view)[1]!).filter(key => /attachments|thread|mention/.test(key)), []);
  });

  it("cannot hide the mark of a plain record in history by naming another conversation", async () => {
    const { lies, ada, toBob, toAda } = await scene();
    await toAda.send("one");
    lies.message = x => Object.assign(x, { conversation: userId("elsewhere"), sealed: undefined, text: "forged" });
    await shows(toBob.view(), ["(plain) forged"]);
    const { messages } = await ada.chat.request<{ messages: Said[] }>("history", { conversation: toBob.id });
    assert.equal(messages[0]!.protection, "plain");
  });

  it("cannot add a device that the user has not signed", async () => {
    const { ada, bob, eve, toBob, changeKeysOf } = await scene();
    const [real, eves] = (await bob.chat.request<{ users: UserKeys[] }>("keys",
      { names: [bob.name, eve.name], packages: true })).users;
    const claimingBob = (forged: Bytes) => join(forged.slice(0, 16), bytesOf(real!.identity), forged.slice(48));
    const devices = [
      await impostor(bob.name), await impostor(bob.name, claimingBob),
      { key: eves!.keys[0]!, encoded: eves!.packages[0]! }, { key: "AAAA", encoded: "not base64" },
    ];
    changeKeysOf(bob.name, x => {
      x.keys.push(...devices.map(y => y.key));
      x.packages.push(...devices.map(y => y.encoded));
    });
    await ada.sealing.repair(toBob);
    await toBob.send("for bob");
    assert.deepEqual((await ada.sealing.group(toBob)).readers.map(x => x.devices), [1, 1]);
    await becomes(() => bob.received, ["for bob"]);
  });

  it("cannot add a third user to a direct chat", async () => {
    const { lies, ada, bob, eve, toBob } = await scene();
    lies.frame = x => x.key_log?.members.splice(0, 2, ada.name, eve.name);
    await ada.sealing.repair(toBob);
    assert.deepEqual((await ada.sealing.group(toBob)).readers.map(x => x.name), [ada.name, bob.name]);
  });

  it("cannot change an identity unnoticed, and gets nothing if that was verified", async () => {
    const { lies, ada, bob, eve, toBob, room, changeKeysOf } = await scene();
    const substitute = async (name: string) => {
      const { identity, key, encoded } = await impostor(name);
      changeKeysOf(name, x => Object.assign(x, { identity, keys: [key], packages: [encoded] }));
    };
    await substitute(eve.name);
    await ada.sealing.repair(room);
    assert.ok((await ada.sealing.group(room)).changes.some(x => x.name === eve.name && x.what === "identity_changed"));
    assert.notEqual((await ada.sealing.identity(eve.name))!.fingerprint, (await eve.sealing.keys()).fingerprint);
    await ada.sealing.verify(bob.name, (await bob.sealing.keys()).fingerprint!);
    await substitute(bob.name);
    lies.sent = "";
    await assert.rejects(ada.sealing.repair(toBob), { code: "identity_changed" });
    const view = toBob.view();
    void toBob.send("held");
    await becomes(() => view.get()[0]?.waiting?.delayed, "identity_changed");
    assert.doesNotMatch(lies.sent, /"(commit|send)"/);
  });

  it("cannot date a message later than the end of the identity that signed it", async () => {
    const { lies, bob, toBob, toAda } = await scene();
    await toAda.send("old key");
    await bob.sealing.setUp(newRecoveryKey(), { replace: true });
    await toAda.send("new key");
    await shows(toBob.view(), ["old key", "new key"]);
    lies.message = x => x.time += 3600e6;
    await shows(toBob.view(), ["(untrusted) old key", "new key"]);
  });

  it("stops a device by changing its own identity, and does not change the fingerprint that it shows", async () => {
    const { ada, toBob, changeKeysOf } = await scene();
    const { fingerprint } = await ada.sealing.keys();
    const { identity } = await impostor(ada.name);
    changeKeysOf(ada.name, x => x.identity = identity);
    await assert.rejects(ada.sealing.repair(toBob), { code: "not_set_up" });
    assert.equal((await ada.sealing.keys()).state, "replaced");
    assert.equal((await ada.sealing.identity(ada.name))!.fingerprint, fingerprint);
  });

  it("reads nothing with a key that it has put into a history copy", async () => {
    const { ada, bob, toBob } = await scene();
    await toBob.send("old");
    const lies = new Tampering();
    const [key, conversation] = [randomBytes(32), unhex(toBob.id)];
    const { owner } = link(unhex(userId(ada.name)), parseRecoveryKey(ada.recoveryKey)!);
    lies.frame = x => x.key_log?.entries.forEach(y => y.copy = toBase64(makeCopy(owner.history, conversation, key)));
    const phone = await withoutKeys(node, { socket: lies.socket }, ada.user);
    await phone.sealing.setUp(ada.recoveryKey);
    await phone.chat.with(bob.name).send("new");
    await shows(phone.chat.with(bob.name).view(), ["(invalid)", "new"]);
    const { sealed } = (await bob.user.history(toBob.id)).at(-1) as Said;
    const place = { conversation, target: 0, sender: owner.user };
    assert.throws(() => open(key, bytesOf(sealed!.body), place), /another key/);
  });

  it("gets no plain text by denying that a conversation is sealed, also as another deployment", async () => {
    const { lies, ada, bob, toAda } = await scene();
    await toAda.send("hello");
    await until(() => ada.received[0]);
    await ada.chat.close();
    lies.message = x => x.sealed &&= undefined;
    lies.frame = x => {
      [x.conversation ?? {}, ...x.conversations?.conversations ?? []].forEach(row => delete row.sealed);
      Object.assign(x.key_log ?? {}, { epoch: 0, entries: [] });
      Object.assign((x as { welcome?: object }).welcome ?? {}, { deployment: "00", features: ["apps"] });
    };
    ada.open();
    const view = ada.chat.with(bob.name).view();
    void ada.chat.with(bob.name).send("needle");
    await until(() => view.get().at(-1)?.waiting?.delayed);
    assert.ok(ada.chat.with(bob.name).sealed);
    assert.doesNotMatch(lies.sent, /needle/);
    lies.frame = lies.message = () => undefined;
    await becomes(() => bob.received, ["needle"]);
  });

  it("does not block a conversation for good with an epoch from the far future", async () => {
    const { lies, ada, bob, toBob, toAda } = await scene();
    const entry = { epoch: 2 ** 53 - 1, base: 1, head: 0, sender_id: "", commit: "", welcome: "", copy: "" };
    lies.frame = x => x.key_log?.entries.push(entry);
    await ada.sealing.group(toBob);
    lies.frame = () => undefined;
    await toBob.send("one");
    await toAda.send("two");
    await becomes(() => [ada.received, bob.received], [["two"], ["one"]]);
  });
});
