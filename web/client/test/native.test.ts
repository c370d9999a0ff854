// Files and sign-in without the functions that React Native may lack. The conformance suite runs the rest that way.

import "./support/like_native.js";

import assert from "node:assert/strict";
import { createHash, randomBytes, randomFillSync } from "node:crypto";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { signIn, type Chat, type Said } from "../src/index.js";
import { Composer, prepareMedia, stateOf } from "../src/internal.js";
import { fileFrom, placeOf } from "../src/native.js";
import * as sealed from "../src/sealed.js";

Object.assign(globalThis, { crypto: { getRandomValues: randomFillSync } }); // An app that seals adds this function.

const node = await startJwtNode("--sealed");

async function signedIn(): Promise<Chat> {
  const { jwt } = await User.create(node);
  const chat = await signIn(node.url, { login: () => ({ jwt }), kind: "mobile", sealing: () => sealed });
  defer(() => chat.close());
  return chat;
}

const bytes = randomBytes(1_500_000);
const about = { name: "film.mp4", type: "video/mp4", size: bytes.length };
const film = fileFrom({ ...about, read: (from, length) => Promise.resolve(bytes.subarray(from, from + length)) });

suite("as in React Native", () => node.remove(), () => {
  it("a file is sent from a function that reads its bytes", async () => {
    const [chat, bob] = [await signedIn(), await User.create(node)];
    await chat.with(bob.name).sendFile(film, { signal: new AbortController().signal });
    const [{ file }] = await bob.history(`@${chat.user}`) as [Said];
    assert.deepEqual([file!.name, file!.sha256], [about.name, createHash("sha256").update(bytes).digest("hex")]);
  });

  it("the composer of the hooks sends a file with a mention", async () => {
    const [chat, bob] = [await signedIn(), await User.create(node)];
    const [state, conversation] = [stateOf(chat), chat.with(bob.name)];
    const composer = new Composer(state, state.room(conversation), { prepareFile: prepareMedia });
    defer(composer.subscribe(() => undefined));
    composer.setText("for @");
    composer.complete(composer.suggestions[0]!);
    composer.attach([{ file: film }]);
    await composer.send();
    await becomes(() => conversation.last?.text, `for @${bob.name}`);
    const { attachments, mentions } = conversation.last as Said;
    assert.deepEqual([attachments![0]!.size, mentions], [bytes.length, [bob.name]]);
  });

  it("the composer removes the position from a photo, unless the user wants the original", async () => {
    const [chat, bob] = [await signedIn(), await User.create(node)];
    const [state, conversation] = [stateOf(chat), chat.with(bob.name)];
    const composer = new Composer(state, state.room(conversation), { prepareFile: prepareMedia });
    const [start, picture] = ["\xff\xd8", "\xff\xda\0\x04\0\0pixels\xff\xd9"];
    const photo = `${start}\xff\xe1\0\x14Exif\0\0GPS 51N 12E.${picture}`;
    const read = (from: number, length: number) =>
      Promise.resolve(Buffer.from(photo, "latin1").subarray(from, from + length));
    for (const [original, expected] of [[false, start + picture], [true, photo]] as const) {
      composer.draft.set({ original });
      composer.setText(`original: ${original}`);
      composer.attach([{ file: fileFrom({ name: "a.jpg", type: "image/jpeg", size: photo.length, read }) }]);
      await composer.send();
      await becomes(() => conversation.last?.text, `original: ${original}`);
      const file = (conversation.last as Said).attachments![0]!;
      const sent = Buffer.from(await (await chat.download(file, { bytes: true })).arrayBuffer()).toString("latin1");
      assert.deepEqual([file.name, file.type, sent], ["a.jpg", "image/jpeg", expected]);
    }
  });

  it("a file is forwarded into a sealed room and out of it, and comes down with its bytes", async () => {
    const chat = await signedIn();
    await new sealed.Sealing(chat).setUp(sealed.newRecoveryKey());
    const [plain, secret] = [await chat.createRoom("plain"), await chat.createRoom("secret", [], { sealed: true })];
    let { seq } = await plain.sendFile(film);
    for (const [from, to] of [[plain, secret], [secret, plain]] as const) {
      ({ seq } = await from.forward(await from.load(seq) as Said, to));
      const file = (await to.load(seq) as Said).file!;
      assert.deepEqual([file.name, !!file.key], [about.name, to.sealed]);
      assert.ok(bytes.equals(Buffer.from(await (await chat.download(file, { bytes: true })).arrayBuffer())));
    }
  });

  it("a file that changes between two reads is not encrypted again", async () => {
    const changing = fileFrom({ ...about, read: (_, length) => Promise.resolve(randomBytes(length)) });
    const { cipher } = await sealed.sealFile(changing, true);
    await cipher.arrayBuffer();
    await assert.rejects(cipher.arrayBuffer(), /has changed/);
  });

  it("a push leads to its message in each form of Expo, and the text of a message leads nowhere", async () => {
    const chat = await signedIn();
    const conversation = chat.with("bob");
    const data = { user: chat.user, conversation: conversation.id, seq: "7" };
    const tapped = (request: object) => ({ actionIdentifier: "default", notification: { request } });
    for (const given of [tapped({ content: { data } }), tapped({ content: { data: null }, trigger: { payload: data } }),
      tapped({ trigger: { remoteMessage: { data } } }), { data: { dataString: JSON.stringify(data) } }])
      assert.deepEqual(placeOf(chat, given), { conversation, seq: 7 });
    for (const given of [null, "text", { dataString: "{" }, tapped({ content: { body: JSON.stringify(data) } })])
      assert.equal(placeOf(chat, given), undefined);
  });

  it("an upload that the platform always refuses fails with the cause", async () => {
    const [chat, { fetch }] = [await signedIn(), globalThis];
    defer(() => globalThis.fetch = fetch);
    globalThis.fetch = () => Promise.reject(new TypeError("Network request failed"));
    await assert.rejects(chat.upload(film), { code: "retry", message: /Network request failed/ });
  });

  it("an upload ends with its signal, or when the file is shorter than its size", async () => {
    const chat = await signedIn();
    await assert.rejects(chat.upload(film, { signal: AbortSignal.abort() }), { name: "AbortError" });
    const short = fileFrom({ ...about, read: () => Promise.resolve(bytes.subarray(0, 7)) });
    await assert.rejects(chat.upload(short), /read gave 7 bytes of film.mp4/);
  });
});
