import assert from "node:assert/strict";

import { addBackend } from "../../../web/test/backend.js";
import { User } from "../../../web/test/users.js";
import { becomes } from "../../../web/test/wait.js";
import { createRoom, write, type Scenario, type Stage } from "../scenario.js";
import { erases } from "./cached.js";

/** Makes a public room of bob, which ada watches and shows. */
async function watchedRoom({ ada, bob, node }: Stage): Promise<string> {
  const backend = await addBackend(node, `backend_${bob.name}`, "rooms", "configure");
  const roles = [{ name: "audience", can: ["write"] }];
  await backend("PUT", "room-types/stream", { roles, watcher_role: "audience" });
  const to = await createRoom(bob, [], { access: "open", history: "shared" });
  await backend("PATCH", `rooms/${to}`, { type: "stream" });
  await write(bob, to, "needle");
  await ada.call("watch", { to });
  await ada.shows(to, "needle");
  await ada.sees(to, x => x.watching?.member, false);
  return to;
}

/** Lets a new member write in the room. `shown` returns those of her traces that ada's view has. */
async function zoeWrites({ ada, bob, node }: Stage, to: string) {
  const zoe = await User.create(node, `zoe-${bob.name}-x`);
  const traces = [zoe.name, "Zoe Hale", "her secret"];
  await zoe.http("PATCH", "me", { display_name: "Zoe Hale" });
  await bob.http("POST", `rooms/${to}/members`, { members: [zoe.name] });
  await write(zoe, to, "her secret");
  const shown = async () => {
    const window = JSON.stringify(await ada.call("window", { to }));
    return traces.filter(text => window.includes(text));
  };
  const erase = async () =>
    (await addBackend(node, `eraser_${bob.name}`, "users"))("POST", `users/@${zoe.name}/erasure`);
  return { traces, shown, erase };
}

export const watching: Scenario[] = [{
  rule: "T1", claim: "a watch goes on after a reconnect, with what happened meanwhile", needs: "watch",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await watchedRoom(stage);
    const { seq } = await write(bob, to, "live");
    await ada.shows(to, "needle", "live");
    await ada.goOffline();
    await bob.http("PATCH", `conversations/${to}/messages/${seq}`, { text: "edited" });
    await write(bob, to, "missed");
    await ada.goOnline();
    await ada.shows(to, "needle", "edited", "missed");
    await write(bob, to, "again");
    await ada.shows(to, "needle", "edited", "missed", "again");
    await ada.call("unwatch", { to });
    await proxy.seen("> unwatch");
  },
}, {
  rule: "T1", claim: "a watcher reads the history after watch_gap, and loses no push meanwhile", needs: "watch",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await watchedRoom(stage);
    const lost = proxy.hold("< watched");
    const { seq } = await write(bob, to, "missed");
    await lost.count(1);
    lost.drop();
    const pages = proxy.hold("< history");
    proxy.insert({ watch_gap: { conversation: to, from: seq, to: seq } });
    await pages.count(1);
    await write(bob, to, "pushed");
    await proxy.seen("< watched", 1, x => x.value.messages.some(y => y.seq > seq));
    pages.release();
    await ada.shows(to, "needle", "missed", "pushed");
  },
}, {
  rule: "T1", claim: "the view of a watcher goes on after the user has joined", needs: "watch",
  async run(stage) {
    const { ada, bob } = stage;
    const to = await watchedRoom(stage);
    await bob.http("POST", `rooms/${to}/members`, { members: [ada.name] });
    await ada.sees(to, x => x.watching?.member, true);
    await write(bob, to, "as a member");
    await ada.shows(to, "needle", "as a member");
    await ada.gets("as a member");
  },
}, {
  rule: "T2", claim: "watched records are shown once, and neither acknowledged, delivered nor stored", needs: "watch",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await watchedRoom(stage);
    await ada.send(to, "own");
    await write(bob, to, "pushed needle");
    await ada.shows(to, "needle", "own", "pushed needle");
    await ada.roundTrip();
    assert.deepEqual([proxy.frames("> ack"), ada.received, await ada.list()], [[], [], []]);
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}, {
  rule: "K9", claim: "a `closed` push takes an erased user out of the view of a watched room", needs: "watch",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await watchedRoom(stage);
    await ada.goOffline();
    const { traces, shown, erase } = await zoeWrites(stage, to);
    await ada.goOnline();
    await becomes(shown, traces);
    await erase();
    await proxy.seen("< people", 1, x => x.value.closed);
    await becomes(shown, []);
    await write(bob, to, "later");
    await ada.shows(to, "needle", "later");
    assert.deepEqual(await ada.closeAndFind(...traces), []);
  },
}, {
  rule: "K9", claim: "an erased user whose profile came in `watched` leaves no text, and nothing in the store",
  needs: "watch",
  async run(stage) {
    const to = await watchedRoom(stage);
    const { traces, shown, erase } = await zoeWrites(stage, to);
    await becomes(shown, traces);
    await erase();
    await stage.ada.shows(to, "needle");
    await stage.ada.call("close", {});
    await erases(stage, ...traces);
  },
}];
