// Profiles, presence and members.

import assert from "node:assert/strict";

import { addBackend } from "../../../web/test/backend.js";
import { User } from "../../../web/test/users.js";
import { becomes, until } from "../../../web/test/wait.js";
import { Client } from "../client.js";
import { FrameProxy } from "../frame_proxy.js";
import { follow, pictureOf, setAvatar } from "../pictures.js";
import type { Window } from "../protocol.js";
import { createRoom, write, type Scenario, type Stage } from "../scenario.js";
import { catchesUp, comesToRest, erases } from "./cached.js";

const names = ({ messages }: Window) => messages.filter(x => x.type === "message").map(x => x.name);

/** Makes a room in which ada has seen a user, who then is erased. */
async function roomWithZoe({ ada, bob, node }: Stage) {
  const zoe = await User.create(node, `zoe-${bob.name}-x`);
  await zoe.http("PATCH", "me", { display_name: "Zoe Hale" });
  await bob.http("PATCH", "me", { display_name: "Bob Stone" });
  await setAvatar(zoe, "her avatar");
  const to = await createRoom(bob, [ada, zoe]);
  const { seq } = await write(zoe, to, "her secret");
  await bob.http("POST", `conversations/${to}/messages`, { text: "welcome", mentions: [zoe.name] });
  await ada.sees(to, names, ["Zoe Hale", "Bob Stone"]);
  if (ada.has("media"))
    assert.ok((await ada.call("media", { to, seq, avatar: true })).base64);
  const erase = async () => {
    await (await addBackend(node, `backend_${bob.name}`, "users"))("POST", `users/@${zoe.name}/erasure`);
    await until(async () => !JSON.stringify(await bob.history(to)).includes(zoe.name));
  };
  return { to, zoe, erase, traces: [zoe.name, "Zoe Hale", "her secret", "her avatar"] };
}

export const people: Scenario[] = [{
  rule: "K5", claim: "a new display name reaches a view, the list and the store on the same connection", needs: "cache",
  async run({ ada, proxy, bob }) {
    const titles = async () => (await ada.list()).map(x => x.title);
    await bob.http("PATCH", "me", { display_name: "Before" });
    const { conversation } = await write(bob, ada, "hello");
    await ada.reopen();
    await ada.sees(conversation, names, ["Before"]);
    await becomes(titles, ["Before"]);
    await ada.online();
    const logins = proxy.frames("< session").length;
    await bob.http("PATCH", "me", { display_name: "After" });
    await ada.sees(conversation, names, ["After"]);
    await becomes(titles, ["After"]);
    assert.equal(proxy.frames("< session").length, logins);
    await ada.reopenOffline();
    await ada.sees(conversation, names, ["After"]);
  },
}, {
  rule: "K5", claim: "a pushed profile reaches the store while nothing shows it", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await bob.http("PATCH", "me", { display_name: "Before" });
    const { conversation } = await write(bob, ada, "hello");
    await ada.sees(conversation, names, ["Before"]);
    await catchesUp(stage, () => ada.reopen());
    await bob.http("PATCH", "me", { display_name: "After" });
    await write(bob, ada, "again");
    await proxy.seen("< people", 1, x => x.value.people.some(y => y.display_name === "After"));
    await comesToRest(ada);
    await ada.reopenOffline();
    await ada.sees(conversation, names, ["After", "After"]);
  },
}, {
  rule: "K5", claim: "the profiles of a view and of the list are read again after presence_forgotten", needs: "cache",
  async run({ ada, proxy, bob }) {
    const titles = async () => (await ada.list()).map(x => x.title);
    await bob.http("PATCH", "me", { display_name: "Before" });
    const { conversation } = await write(bob, ada, "hello");
    await ada.sees(conversation, names, ["Before"]);
    await becomes(titles, ["Before"]);
    await comesToRest(ada);
    proxy.intercept("< people", frame => !frame.id); // The new leader of the inbox pushes no changes.
    await bob.http("PATCH", "me", { display_name: "After" });
    proxy.insert({ presence_forgotten: {} });
    await ada.sees(conversation, names, ["After"]);
    await becomes(titles, ["After"]);
  },
}, {
  rule: "K5", claim: "a new avatar reaches an open view", needs: "media",
  async run({ ada, bob, node }) {
    const { conversation: to } = await write(bob, ada, "hello");
    for (const text of ["first avatar", "second avatar"]) {
      await setAvatar(bob, text);
      await becomes(async () => follow(node, (await ada.call("window", { to })).messages[0]?.avatar),
        pictureOf(text).toString("base64"));
    }
  },
}, {
  rule: "K9", claim: "an erased user leaves an open view and the store", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { to, erase, traces } = await roomWithZoe(stage);
    await erase();
    await ada.sees(to, x => traces.filter(text => JSON.stringify(x).includes(text)), []);
    await ada.call("close", {});
    await erases(stage, ...traces);
  },
}, {
  rule: "K9", claim: "a user who was erased while the app was closed leaves the store", needs: "cache",
  async run(stage) {
    const { erase, traces } = await roomWithZoe(stage);
    await stage.ada.call("close", {});
    await erase();
    await erases(stage, ...traces);
  },
}, {
  rule: "K9", claim: "a user whom only a former room names leaves the store", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const { to, traces } = await roomWithZoe(stage);
    await ada.call("close_window", { to });
    await bob.http("DELETE", `rooms/${to}/members/@${ada.name}`);
    await until(async () => (await ada.list())[0]?.last_seq);
    await ada.call("close", {});
    await erases(stage, ...traces);
  },
}, {
  rule: "K9", claim: "the stored profiles are checked once a day", needs: "cache",
  async run(stage) {
    const { ada, proxy } = stage;
    const { zoe } = await roomWithZoe(stage);
    await catchesUp(stage, () => ada.reopen());
    proxy.rewrite("< people", page => page.people = page.people.filter(x => x.name !== zoe.name));
    await catchesUp(stage, () => ada.reopen());
    assert.deepEqual(await ada.closeAndFind("Zoe Hale"), ["Zoe Hale"]);
    proxy.rewrite("< session", session => session.time += 25 * 3600e6);
    await erases(stage, "Zoe Hale");
    assert.deepEqual(await ada.closeAndFind("Bob Stone"), ["Bob Stone"]);
  },
}, {
  rule: "V8", claim: "a name that the node refuses does not keep others from being watched", needs: "presence",
  async run({ ada, bob, node }) {
    const state = async () => (await ada.call("presence", { names: [bob.name] })).states[bob.name];
    await bob.http("PATCH", "me", { visibility: "everyone" });
    await ada.call("presence", { names: ["no name!"] });
    await state();
    await ada.reconnects();
    const phone = new Client(ada.adapters, bob, await new FrameProxy(node.port).start());
    try {
      await phone.open();
      await becomes(state, "online");
    } finally {
      await phone.end(false);
    }
  },
}, {
  rule: "V8", claim: "presence follows a user across a reconnect and after presence_forgotten", needs: "presence",
  async run({ ada, proxy, bob, node }) {
    const is = (state: string) =>
      becomes(async () => (await ada.call("presence", { names: [bob.name] })).states, { [bob.name]: state });
    await bob.http("PATCH", "me", { visibility: "everyone" });
    const phone = new Client(ada.adapters, bob, await new FrameProxy(node.port).start());
    try {
      await is("offline");
      await phone.open();
      await is("online");
      await ada.reconnects();
      await phone.call("background", { on: true });
      await is("away");
      const asked = proxy.hold("> ask_presence");
      proxy.insert({ presence_forgotten: {} });
      await is("offline");
      await asked.count(1);
      asked.release();
      await is("away");
    } finally {
      await phone.end(false);
    }
  },
}, {
  rule: "V9", claim: "members are found by the beginnings of their display names", needs: "watch",
  async run({ ada, bob, node }) {
    const eve = await User.create(node);
    await bob.http("PATCH", "me", { display_name: "Bob Stone" });
    await eve.http("PATCH", "me", { display_name: "Eve Stark" });
    const to = await createRoom(bob, [ada, eve]);
    const find = async (prefix: string) => (await ada.call("find_members", { to, prefix })).names;
    await becomes(() => find("st"), ["Bob Stone", "Eve Stark"]);
    assert.deepEqual([await find("sto"), await find("zz")], [["Bob Stone"], []]);
  },
}, {
  rule: "W3", claim: "a member who has left no longer counts as a reader", needs: "windows",
  async run({ ada, bob, node }) {
    const eve = await User.create(node);
    const to = await createRoom(bob, [ada, eve]);
    const receipt = ({ messages }: Window) => messages.find(x => x.text === "hello")?.receipt;
    const { seq } = await ada.send(to, "hello");
    await eve.http("PUT", `conversations/${to}/read`, { seq });
    await ada.sees(to, receipt, "read");
    await eve.http("DELETE", `rooms/${to}/members/me`);
    await ada.sees(to, receipt, "sent");
  },
}];
