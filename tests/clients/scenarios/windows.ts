import assert from "node:assert/strict";

import { User } from "../../../web/test/users.js";
import { becomes, eventually } from "../../../web/test/wait.js";
import { textsOf, type Client } from "../client.js";
import { createRoom, numbered, write, type Scenario } from "../scenario.js";

/** Waits until the window has these messages and no gap. Returns its first and its last number. */
const spans = (ada: Client, to: string, ...wanted: number[]) => eventually(async () => {
  const texts = textsOf(await ada.call("window", { to }));
  const [first, last] = [Number(texts[0]), Number(texts.at(-1))];
  assert.ok(wanted.every(x => first <= x && x <= last), `the window has ${first} to ${last}`);
  assert.deepEqual(texts, numbered(first, last));
  return [first, last] as const;
});

export const windows: Scenario[] = [{
  rule: "W1", claim: "a view opens at a message, pages both ways, and follows new messages only at the end",
  needs: "windows",
  async run({ ada, bob, another }) {
    const { conversation: to } = await write(bob, ada, ...numbered(1, 120));
    const phone = await another();
    await phone.open();
    await phone.online();
    await phone.call("window", { to, at: 50 });
    const [first, last] = await spans(phone, to, 49, 50, 51);
    assert.ok(first > 20 && last < 80, `the window has ${first} to ${last}`);
    await phone.call("move", { to, where: "older" });
    await spans(phone, to, first - 10, last);
    await write(bob, to, "121");
    await bob.http("PUT", `conversations/${to}/messages/50/reactions?reaction=yes`);
    await phone.sees(to, x => [x.at_end, textsOf(x).at(-1), x.messages.find(y => y.seq === 50)?.reactions],
      [false, `${last}`, { yes: 1 }]);
    for (let page = 0; page < 5; ++page)
      await phone.call("move", { to, where: "newer" });
    await write(bob, to, "122");
    await spans(phone, to, 50, 122);
    await phone.call("move", { to, where: 1 });
    await spans(phone, to, 1);
    await phone.call("move", { to, where: "end" });
    await spans(phone, to, 122);
    await phone.sees(to, x => x.at_end, true);
  },
}, {
  rule: "W1", claim: "a view that opens at a message without a network moves there when it can", needs: "windows",
  async run({ ada, bob, another }) {
    const { conversation: to } = await write(bob, ada, ...numbered(1, 60));
    await ada.gets(...numbered(1, 60));
    await ada.reopenOffline();
    await ada.call("window", { to, at: 5 });
    await spans(ada, to, 5);
    const empty = await another();
    empty.proxy.down = true;
    await empty.open();
    await empty.call("window", { to, at: 5 });
    await becomes(() => empty.proxy.attempts.length > 1, true);
    await empty.goOnline();
    await spans(empty, to, 5);
  },
}, {
  rule: "W1", claim: "a view gets a message that the head of its page has named already", needs: "windows",
  async run({ ada, bob, another }) {
    const { conversation: to } = await write(bob, ada, "in the page");
    const phone = await another();
    phone.proxy.rewrite("< history", page => page.messages[0] && ++page.head);
    await phone.open();
    await phone.shows(to, "in the page");
    await write(bob, to, "behind it", "last");
    await phone.shows(to, "in the page", "behind it", "last");
  },
}, {
  rule: "W2", claim: "a thread has its replies and those of the outbox, and its root counts them", needs: "windows",
  async run({ ada, bob }) {
    const to = await createRoom(bob, [ada]);
    const { seq: thread } = await write(bob, to, "root");
    const reply = (text: string) => bob.http("POST", `conversations/${to}/messages`, { text, thread });
    const replies = async () => textsOf(await ada.call("window", { to, thread }));
    await ada.shows(to, "root");
    await reply("first");
    await becomes(replies, ["first"]);
    await write(bob, to, "outside");
    await reply("second");
    await becomes(replies, ["first", "second"]);
    await ada.goOffline();
    await ada.queue(to, "own outside");
    const own = await ada.enqueue("send", { to, text: "own", thread });
    await becomes(replies, ["first", "second", "own"]);
    await ada.sees(to, x => x.messages.find(y => y.seq === thread)?.replies, 3);
    await ada.goOnline();
    await own.done;
    await ada.sees(to, x => x.messages.find(y => y.seq === thread)?.replies, 3);
    await ada.reopenOffline();
    await becomes(replies, ["first", "second", "own"]);
    await ada.sees(to, x => x.messages.find(y => y.seq === thread)?.replies, 3);
  },
}, {
  rule: "W3", claim: "a view shows how far the other user has read, and that the user is typing", needs: "windows",
  async run({ ada, bob }) {
    const { conversation: to } = await write(bob, ada, "hello");
    await ada.send(to, "one");
    await ada.send(to, "two");
    await ada.sees(to, x => x.messages.slice(1).map(y => y.receipt), ["sent", "sent"]);
    await bob.http("PUT", `conversations/${to}/read`, { seq: 2 });
    await ada.sees(to, x => x.messages.slice(1).map(y => y.receipt), ["read", "sent"]);
    await bob.http("POST", `conversations/${to}/typing`);
    await eventually(() => assert.ok(ada.lines.some(x => x.window?.typing[0] === bob.name), "nobody was typing"));
    await write(bob, to, "typed");
    await ada.shows(to, "hello", "one", "two", "typed");
    assert.deepEqual((await ada.call("window", { to })).typing, []);
  },
}, {
  rule: "W3", claim: "a view shows the typing and the receipt of a member beyond the first page", needs: "windows",
  async run({ ada, bob, node }) {
    const others: User[] = [];
    while (others.length < 40)
      others.push(await User.create(node));
    const to = await createRoom(bob, [ada, ...others]);
    const { members } = await bob.http<{ members: { name: string }[] }>("GET", `rooms/${to}/members?limit=32`);
    const last = others.find(x => !members.some(y => y.name === x.name))!;
    await ada.send(to, "one");
    await ada.sees(to, x => x.messages.at(-1)?.receipt, "sent");
    await eventually(async () => {
      await last.http("POST", `conversations/${to}/typing`);
      assert.ok(ada.lines.some(x => x.window?.typing[0] === last.name), "nobody was typing");
    });
    await last.http("POST", "read");
    await ada.sees(to, x => x.messages.at(-1)?.receipt, "read");
  },
}, {
  rule: "W4", claim: "a view has the name of a member who has just come", needs: "windows",
  async run({ ada, bob, node }) {
    const [to, cleo] = [await createRoom(bob, [ada]), await User.create(node)];
    await write(bob, to, "before");
    await ada.shows(to, "before");
    await cleo.http("PATCH", "me", { display_name: "Cleo C." });
    await bob.http("POST", `rooms/${to}/members`, { members: [cleo.name] });
    await eventually(() => write(cleo, to, "hello"));
    await ada.sees(to, x => [x.messages.at(-1)?.name, x.sealed], ["Cleo C.", false]);
  },
}, {
  rule: "W4", claim: "a view says that its room is sealed, also without a network", needs: "windows",
  nodeOptions: ["--sealed"],
  async run({ ada, bob }) {
    const to = await createRoom(bob, [ada], { sealed: true });
    await ada.sees(to, x => x.sealed, true);
    await ada.reopenOffline();
    await ada.sees(to, x => x.sealed, true);
  },
}];
