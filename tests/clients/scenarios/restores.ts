import assert from "node:assert/strict";

import { startJwtNode, User } from "../../../web/test/users.js";
import { becomes, eventually } from "../../../web/test/wait.js";
import type { Call } from "../adapter.js";
import { allStored } from "../client.js";
import { createRoom, refusal, write, type Scenario, type Stage } from "../scenario.js";

/** ada writes a message and goes offline. She queues each kind of entry that names its seq, and then a plain text. */
async function queueAboutLostMessage({ ada, bob }: Stage): Promise<Call<object>[]> {
  const { conversation: to, seq } = await ada.send(bob, "lost");
  await ada.goOffline();
  const calls = [
    await ada.enqueue("edit", { to, seq, text: "edited" }),
    await ada.enqueue("react", { to, seq, reaction: "yes" }),
    await ada.enqueue("send", { to, text: "quote", reply_to: seq }),
    await ada.enqueue("send", { to, text: "reply", thread: seq }),
    await ada.enqueue("recall", { to, seq }),
  ];
  await ada.queue(bob, "plain");
  return calls;
}

/** Another message of ada takes the lost one's seq, before her device returns. `texts` are all that the chat gets. */
async function hitsNothing({ ada }: Stage, calls: Call<object>[], tablet: User, bob: User,
  texts = ["from the tablet", "plain"]) {
  await write(tablet, bob, "from the tablet");
  await ada.goOnline();
  for (const call of calls) // The C++ library has only the node's codes.
    await assert.rejects(call.done, { code: /^(restored|unknown_message)$/ });
  await ada.send(bob, "last");
  assert.deepEqual(await bob.textsWith(ada), [...texts, "last"]);
}

export const restores: Scenario[] = [{
  rule: "R14", claim: "after a restore the messages with used numbers arrive, and the outbox leaves once",
  ownNode: true,
  async run({ ada, proxy, bob, node }) {
    await write(bob, ada, "kept");
    await ada.gets("kept");
    await proxy.seen("> ack");
    await ada.roundTrip();
    await ada.reconnects(() => node.kill("SIGTERM").then(() => node.start())); // That writes the acknowledgement.
    await node.backUp();
    await write(bob, ada, "lost 2", "lost 3");
    await ada.gets("kept", "lost 2", "lost 3");
    await ada.goOffline();
    const waiting = await ada.queue(bob, "waiting");
    await node.restore();
    await write(bob, ada, "new 2");
    proxy.down = false;
    await allStored(waiting);
    await write(bob, ada, "new 4");
    await ada.gets("kept", "lost 2", "lost 3", "new 2", "new 4");
    assert.deepEqual(await bob.textsWith(ada), ["kept", "new 2", "waiting", "new 4"]);
    assert.ok(proxy.frames("> login").at(-1)!.value.token, "the device has not kept its token");
  },
}, {
  rule: "R14", claim: "a device from after the backup logs in anew, and gets what was written meanwhile",
  ownNode: true,
  async run({ ada, bob, node, another }) {
    await write(bob, ada, "kept");
    await node.backUp();
    const late = await another();
    await late.open();
    await late.online();
    await write(bob, ada, "lost");
    await late.gets("lost");
    await late.goOffline();
    await node.restore();
    await write(bob, ada, "new");
    await late.reconnects(() => late.proxy.down = false);
    await late.gets("lost", "new");
  },
}, {
  rule: "R14", claim: "views and lists show the restored state", needs: "views", ownNode: true,
  async run({ ada, bob, node }) {
    const shown = async () => [(await ada.view(bob)).map(x => x.text),
      (await ada.call("list", {})).conversations.map(x => [x.unread, x.last?.text])];
    await write(bob, ada, "kept");
    await node.backUp();
    await createRoom(bob, [ada]);
    await write(bob, ada, "lost 2", "lost 3");
    await becomes(async () => (await shown()).map(x => x.length), [3, 2]);
    await node.restore();
    await write(bob, ada, "new");
    await becomes(shown, [["kept", "new"], [[2, "new"]]]);
  },
}, {
  rule: "R14", claim: "after a restore, no waiting edit, recall, reaction or reply hits another message", ownNode: true,
  async run(stage) {
    const { ada, bob, node } = stage;
    await node.backUp();
    const waiting = await queueAboutLostMessage(stage);
    await node.restore();
    await hitsNothing(stage, waiting, ada.user, bob);
  },
}, {
  rule: "R14", claim: "after a restore, a bot's streamed reply quotes no other message", needs: "grow",
  only: ["Python", "C++"], ownNode: true,
  async run(stage) {
    const { ada, proxy, bob, node } = stage;
    await node.backUp();
    const { conversation: to, seq } = await write(bob, ada, "lost");
    const reply = ada.start("grow", { to, reply_to: seq });
    await ada.call("piece", { text: "an answer" });
    await proxy.seen("< grown");
    await ada.goOffline();
    await ada.call("piece", {});
    await ada.queue(bob, "plain");
    await node.restore();
    await hitsNothing(stage, [reply], ada.user, bob);
  },
}, {
  rule: "R14", claim: "after a restore, a request that has waited for a connection hides no other message",
  only: ["Python"], ownNode: true,
  async run(stage) {
    const { ada, bob, node } = stage;
    await node.backUp();
    const { conversation, seq } = await write(bob, ada, "lost");
    await ada.goOffline();
    const hiding = ada.start("request", { name: "hide", fields: { conversation, seqs: [seq] } });
    await ada.queue(bob, "plain");
    await node.restore();
    await hitsNothing(stage, [hiding], ada.user, bob);
  },
}, {
  rule: "R14", claim: "an account that was created again counts as restored",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await write(bob, ada, "old");
    await ada.gets("old");
    const waiting = await queueAboutLostMessage(stage);
    const other = await startJwtNode(); // With the first one's name, it is like that one after a tenant's deletion.
    try {
      const { deployment } = (await proxy.seen("< welcome")).value;
      proxy.rewrite("< welcome", welcome => welcome.deployment = deployment);
      proxy.port = other.port;
      const [newAda, newBob] = await Promise.all([User.create(other, ada.name), User.create(other, bob.name)]);
      await write(newBob, ada, "new");
      // A person's text must not reach whoever is in the new conversation. A bot's is sent, as after a restore.
      await hitsNothing(stage, waiting, newAda, newBob,
        ["new", "from the tablet", ...ada.has("cache") ? [] : ["plain"]]);
      await ada.gets("old", "new", "from the tablet");
    } finally {
      await other.remove();
    }
  },
}, {
  rule: "R14", claim: "a device whose tenant was deleted and created again starts afresh", needs: "store",
  ownNode: true,
  async run({ another, addBackend }) {
    const [phone, tenant] = [await another(), "north"];
    const { backend, tokens } = await addBackend(phone);
    const createUsers = () => Promise.all(["id:1", "id:2"].map(id => backend.putUser(id, {}, { tenant })));
    const say = (text: string) => backend.sendMessage("id:1", { text }, { tenant, as: "id:2" });
    tokens.issue = device => backend.issueToken("id:1", { device }, { tenant });
    phone.opening.user = (await createUsers())[0]!.name;
    await phone.open();
    await phone.online();
    await say("old 1");
    const { conversation } = await say("old 2");
    await phone.gets("old 1", "old 2");
    await phone.goOffline();
    await backend.deleteTenant(tenant);
    await eventually(() => assert.rejects(backend.getTenant(tenant), { status: 404 }));
    await backend.putTenant(tenant, {});
    await eventually(createUsers);
    await say("new 1");
    await phone.goOnline();
    await say("new 2");
    await phone.gets("old 1", "old 2", "new 1", "new 2");
    await becomes(async () => (await phone.view(conversation)).map(x => x.text), ["new 1", "new 2"]);
    assert.deepEqual(await phone.closeAndFind("old 1", "old 2"), []);
  },
}, {
  rule: "R14", claim: "an older node, which names no incarnation and refuses that field, counts as the original",
  async run({ ada, proxy, bob }) {
    await write(bob, ada, "1");
    await ada.gets("1");
    await write(bob, ada, "2"); // A library may resume only what it has handled.
    await ada.gets("1", "2");
    proxy.rewrite("< welcome", value => {
      delete value.incarnation;
      value.features = value.features.filter(x => !["exact_list", "compact"].includes(x));
    });
    proxy.intercept("> login", ({ value }) => "incarnation" in value);
    await ada.goOffline();
    await ada.queue(bob, "own");
    proxy.hold("> history", x => !!x.since); // A device that starts afresh would wait for this.
    await ada.goOnline();
    await write(bob, ada, "3");
    await ada.gets("1", "2", "3");
  },
}, {
  rule: "R14", claim: "a restored node that has not joined its cluster yet is asked again",
  async run({ ada, proxy }) {
    proxy.takeNext("> hello", hello => {
      proxy.intercept("> login", ({ link }) => link === hello.link);
      hello.answer("error", refusal("retry", 0));
    });
    const attempts = proxy.attempts.length;
    await ada.reconnects();
    assert.ok(proxy.attempts.length >= attempts + 2);
  },
}];
