import assert from "node:assert/strict";

import { becomes } from "../../../web/test/wait.js";
import type { Client } from "../client.js";
import { createRoom, expire, numbered, write, type Scenario } from "../scenario.js";

const textsIn = async (ada: Client, to: string) => (await ada.view(to)).flatMap(x => x.text || []);

export const views: Scenario[] = [{
  rule: "V1", claim: "a view shows edits, recalls and reactions in their targets", needs: "views",
  async run({ ada, proxy, bob }) {
    const { conversation } = await write(bob, ada, "a", "b", "c");
    await becomes(() => textsIn(ada, conversation), ["a", "b", "c"]);
    proxy.rewrite("< message", message => proxy.insert({ message })); // Each revision comes twice.
    const messages = `conversations/${conversation}/messages`;
    await bob.http("PATCH", `${messages}/1`, { text: "edited" });
    await bob.http("DELETE", `${messages}/2`);
    await bob.http("PUT", `${messages}/3/reactions?reaction=no`);
    await bob.http("PUT", `${messages}/3/reactions?reaction=yes`);
    await bob.http("DELETE", `${messages}/3/reactions?reaction=no`);
    await ada.user.http("PUT", `${messages}/3/reactions?reaction=yes`);
    await becomes(async () => (await ada.view(conversation)).map(x => [x.seq, x.type, x.text || "", x.reactions ?? {}]),
      [[1, "message", "edited", {}], [2, "tombstone", "", {}], [3, "message", "c", { yes: 2 }]]);
  },
}, {
  rule: "V1", claim: "a new device knows the user's own reaction, however old its record is", needs: "windows",
  async run({ ada, bob, another }) {
    const { conversation: to, seq } = await write(bob, ada, "liked", ...numbered(1, 30));
    await ada.user.http("PUT", `conversations/${to}/messages/1/reactions?reaction=yes`);
    await write(bob, ada, ...numbered(seq, 60));
    const phone = await another();
    await phone.open();
    await phone.online();
    await phone.call("window", { to, at: 1 });
    await phone.sees(to, x => [x.messages[0]?.text, x.messages[0]?.reacted], ["liked", ["yes"]]);
  },
}, {
  rule: "V2", claim: "the list counts messages and no edits, until the user writes", needs: "views",
  async run({ ada, proxy, bob }) {
    const counts = async () => (await ada.call("list", {})).conversations.map(x => x.unread);
    const { conversation } = await write(bob, ada, "1");
    await becomes(counts, [1]);
    await ada.gets("1");
    await ada.roundTrip();
    proxy.hold("> read");
    proxy.hold("> conversations");
    await write(bob, ada, "2");
    await bob.http("PATCH", `conversations/${conversation}/messages/1`, { text: "edited" });
    await write(bob, ada, "3");
    await ada.gets("1", "2", "3");
    await becomes(counts, [3]);
    await ada.send(bob, "own");
    await becomes(counts, [0]);
  },
}, {
  rule: "V2", claim: "the list counts a mention until it is recalled", needs: "views",
  async run({ ada, bob }) {
    const counts = async () => (await ada.call("list", {})).conversations.map(x => x.mentions);
    await becomes(counts, []);
    const messages = `conversations/@${ada.name}/messages`;
    await bob.http("POST", messages, { text: "look", mentions: [ada.name] });
    await becomes(counts, [1]);
    await bob.http("DELETE", `${messages}/1`);
    await becomes(counts, [0]);
  },
}, {
  rule: "V2", claim: "the list counts no mention from a blocked user", needs: "cache",
  async run({ ada, bob }) {
    const counts = async () => (await ada.call("list", {})).conversations.map(x => [x.unread, x.mentions]);
    const room = await createRoom(bob, [ada]);
    await ada.user.http("POST", `contacts/@${bob.name}/block`, {});
    await write(bob, room, "hello");
    await becomes(counts, [[1, 0]]);
    await bob.http("POST", `conversations/${room}/messages`, { text: "look", mentions: [ada.name] });
    await becomes(counts, [[2, 0]]);
  },
}, {
  rule: "V3", claim: "the list shows the last message, also the user's own", needs: "views",
  async run({ ada, bob }) {
    const lastTexts = async () => (await ada.call("list", {})).conversations.map(x => x.last?.text);
    await becomes(lastTexts, []);
    await ada.send(bob, "opens the chat");
    await becomes(lastTexts, ["opens the chat"]);
    await write(bob, ada, "theirs");
    await becomes(lastTexts, ["theirs"]);
    await Promise.all([ada.send(bob, "own"), ada.send(bob, "own again")]);
    await becomes(lastTexts, ["own again"]);
  },
}, {
  rule: "V3", claim: "an old and a new device show the last message that is left, and no reaction", needs: "cache",
  async run({ ada, bob, another }) {
    const { conversation, seq } = await write(bob, ada, "stays", "recalled");
    const lastTexts = async (client: Client) => (await client.list()).map(x => x.last?.text);
    await becomes(() => lastTexts(ada), ["recalled"]);
    await bob.http("DELETE", `conversations/${conversation}/messages/${seq}`);
    await bob.http("PUT", `conversations/${conversation}/messages/1/reactions?reaction=yes`);
    const phone = await another();
    await phone.open();
    for (const client of [ada, phone])
      await becomes(() => lastTexts(client), ["stays"]);
  },
}];

export const disappearing: Scenario[] = [{
  rule: "E1", claim: "a message that arrives after its time is not delivered",
  async run(stage) {
    expire(stage, "late", -60_000);
    await write(stage.bob, stage.ada, "late", "stays");
    await stage.ada.gets("stays");
  },
}, {
  rule: "E1", claim: "a message leaves a view at its time", needs: "views",
  async run(stage) {
    const { ada, bob } = stage;
    const { conversation } = await write(bob, ada, "first");
    await becomes(() => textsIn(ada, conversation), ["first"]);
    expire(stage, "brief", 700);
    await write(bob, ada, "brief", "last");
    await becomes(() => textsIn(ada, conversation), ["first", "last"]);
  },
}, {
  rule: "E2", claim: "an own message disappears, also after a repeated answer", needs: "views",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const { conversation } = await write(bob, ada, "first");
    await becomes(() => textsIn(ada, conversation), ["first"]);
    for (const [text, repeated] of [["answered", false], ["repeated", true]] as const) {
      expire(stage, text, 300);
      const stop = proxy.rewrite("< sent", x => Object.assign(x, repeated ? { repeated } : { expires: x.time + 3e5 }));
      assert.ok((await ada.send(bob, text)).seq);
      stop();
    }
    await write(bob, ada, "last");
    await becomes(() => textsIn(ada, conversation), ["first", "last"]);
  },
}];
