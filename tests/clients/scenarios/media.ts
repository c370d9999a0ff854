import assert from "node:assert/strict";

import { Backend } from "../../../web/client/src/backend.js";
import { addBackend } from "../../../web/test/backend.js";
import { becomes, eventually } from "../../../web/test/wait.js";
import { textsOf, type Client } from "../client.js";
import { follow, pictureOf, sendPhoto, setAvatar } from "../pictures.js";
import type { MediaSource } from "../protocol.js";
import { createRoom, logOutElsewhere, write, type Scenario, type Stage } from "../scenario.js";
import { catchesUp, erases } from "./cached.js";
import { remove } from "./deletion.js";

const contents = ["photo one", "thumbnail one", "the avatar", "the room's picture"];
const base64Of = (text: string) => pictureOf(text).toString("base64");
const load = async (ada: Client, source: MediaSource) => (await ada.call("media", source)).base64;

/** Makes a room with a picture, in which bob has sent a photo. ada shows it, and has all four in her cache. */
async function roomWithMedia({ ada, bob }: Stage) {
  await setAvatar(bob, "the avatar");
  const to = await createRoom(bob, [ada]);
  await bob.http("PATCH", `rooms/${to}`, { picture: base64Of("the room's picture") });
  const { seq } = await sendPhoto(bob, to, "one");
  const sources = [{ to, seq }, { to, seq, thumbnail: true }, { to, seq, avatar: true }, { to }];
  const loadsAll = () => eventually(async () => {
    await Promise.all([ada.list(), ada.call("window", { to })]);
    assert.deepEqual(await Promise.all(sources.map(x => load(ada, x))), contents.map(base64Of));
  });
  await loadsAll();
  return { to, seq, loadsAll };
}

/** Makes a room with a photo, which ada shows and has not loaded. */
async function shownPhoto({ ada, bob }: Stage): Promise<MediaSource> {
  const to = await createRoom(bob, [ada]);
  const { seq } = await sendPhoto(bob, to, "one");
  await ada.shows(to, "one");
  return { to, seq };
}

/** Logs another device out, and waits until the node refuses the short tokens from before. */
async function endShortTokens({ ada, bob, node }: Stage): Promise<void> {
  const backend = await addBackend(node, `tokens_${bob.name}`, "users", "act");
  const { token } = await backend<{ token: string }>("POST", `users/@${ada.name}/tokens`, {});
  await logOutElsewhere(ada.user);
  await eventually(() => assert.rejects(new Backend(node.url, `${ada.name}~${token}`).listDevices(), { status: 401 }));
}

export const media: Scenario[] = [{
  rule: "M1", claim: "links outlast a logout elsewhere, and are signed again when a login ends them", needs: "media",
  shortTokens: true,
  async run(stage) {
    const { ada, proxy, node } = stage;
    const { to } = await roomWithMedia(stage);
    const links = async () => {
      const { links = [], avatar } = (await ada.call("window", { to })).messages.at(-1) ?? {};
      return [...links, avatar, (await ada.list())[0]?.picture];
    };
    const work = () => becomes(async () => Promise.all((await links()).map(x => follow(node, x))),
      contents.map(base64Of));
    await work();
    const [first] = await links();
    await endShortTokens(stage);
    await work();
    assert.deepEqual([await follow(node, first), proxy.frames("< session").length], [base64Of("photo one"), 1]);
    // A library may read the messages again, but must not depend on their tickets.
    for (const kind of ["< history", "< conversations", "< conversation", "< people"] as const)
      proxy.rewrite(kind, value =>
        Object.assign(value, JSON.parse(JSON.stringify(value).replace(/ticket=[^&"]*/g, "ticket=ended")) as object));
    await ada.reconnects();
    await becomes(() => follow(node, first), "HTTP 401");
    await work();
    await ada.call("close", {});
    await logOutElsewhere(ada.user);
    await ada.open();
    await work();
  },
}, {
  rule: "M2", claim: "a file loads after a logout elsewhere has ended the short token", needs: "media",
  shortTokens: true,
  async run(stage) {
    const { ada, node } = stage;
    const source = await shownPhoto(stage);
    await endShortTokens(stage);
    assert.equal(await load(ada, source), base64Of("photo one"));
    await becomes(async () => follow(node, (await ada.call("window", { to: source.to })).messages.at(-1)?.links?.[0]),
      base64Of("photo one"));
  },
}, {
  rule: "M2", claim: "a 401 is followed by a new login and a second request", needs: "media", shortTokens: true,
  async run(stage) {
    const { ada, proxy } = stage;
    const source = await shownPhoto(stage);
    await endShortTokens(stage); // An SDK need not repeat a request with the same token.
    proxy.failures.push([401, JSON.stringify({ code: "wrong_credentials", title: "it has ended", retryable: false })]);
    assert.equal(await load(ada, source), base64Of("photo one"));
    assert.deepEqual([proxy.requests.length, proxy.frames("< session").length], [2, 2]);
  },
}, {
  rule: "M2", claim: "calls for one file at the same time download it once", needs: "media",
  async run(stage) {
    const { ada, proxy } = stage;
    const source = await shownPhoto(stage);
    const loaded = await Promise.all([load(ada, source), load(ada, source), load(ada, source)]);
    assert.deepEqual([new Set(loaded), proxy.requests.length], [new Set([base64Of("photo one")]), 1]);
  },
}, {
  rule: "M2", claim: "files, thumbnails, avatars and room pictures load again without a network", needs: "media",
  async run(stage) {
    const { loadsAll } = await roomWithMedia(stage);
    await stage.ada.reopenOffline();
    await loadsAll();
  },
}, {
  rule: "M2", claim: "an avatar on another host is no media", needs: "media",
  async run({ ada, proxy, bob }) {
    await bob.http("PATCH", "me", { display_name: "Bob", avatar: `${proxy.url}/elsewhere.png` });
    const { conversation: to, seq } = await write(bob, ada, "hello");
    await ada.sees(to, x => x.messages[0]?.name, "Bob");
    assert.equal(await load(ada, { to, seq, avatar: true }), undefined);
    assert.deepEqual(proxy.requests, []);
  },
}, {
  rule: "M2", claim: "the least recently used file leaves a full cache", needs: "media",
  async run({ ada, bob }) {
    const [to, names, seqs] = [await createRoom(bob, [ada]), [..."abcde"], new Map<string, number>()];
    ada.opening.media_cache_bytes = 4 * pictureOf("photo a").length;
    await ada.reopen();
    for (const name of names)
      seqs.set(name, (await sendPhoto(bob, to, name)).seq);
    await ada.shows(to, ...names);
    for (const name of "abcdae")
      assert.equal(await load(ada, { to, seq: seqs.get(name) }), base64Of(`photo ${name}`));
    assert.deepEqual(await ada.closeAndFind(...names.map(x => `photo ${x}`)), [..."acde"].map(x => `photo ${x}`));
  },
}, {
  rule: "M3", claim: "a recall deletes a file and its thumbnail, and a logout all media", needs: "media",
  async run(stage) {
    const { ada, bob } = stage;
    const { to, seq } = await roomWithMedia(stage);
    await bob.http("DELETE", `conversations/${to}/messages/${seq}`);
    await ada.sees(to, textsOf, []);
    assert.deepEqual(await ada.closeAndFind(...contents), contents.slice(2));
    await ada.open();
    await ada.call("logout", {});
    assert.deepEqual(await ada.closeAndFind(...contents), []);
  },
}, {
  rule: "M3", claim: "a recall while the app was closed deletes the file", needs: "media",
  async run(stage) {
    const { to, seq } = await roomWithMedia(stage);
    await stage.ada.call("close", {});
    await stage.bob.http("DELETE", `conversations/${to}/messages/${seq}`);
    await erases(stage, ...contents.slice(0, 2));
  },
}, {
  rule: "M3", claim: "a deleted room takes its files and its picture along", needs: "media",
  async run(stage) {
    const { to } = await roomWithMedia(stage);
    await stage.ada.goOffline();
    await remove(stage, to);
    await catchesUp(stage, () => stage.ada.goOnline());
    assert.deepEqual(await stage.ada.closeAndFind(...contents.filter(x => x !== "the avatar")), []);
  },
}];
