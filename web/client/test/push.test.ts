// Tokens, quiet hours, levels, alerts and the badge, with a node that sends to a push service on loopback.

import assert from "node:assert/strict";
import { it } from "node:test";

import { PushService } from "../../test/push/service.js";
import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import type { Chat } from "../src/node.js";
import { Client } from "./support/clients.js";
import { named } from "./support/files.js";
import { said, sealChat, withKeys } from "./support/sealing.js";
import { transports, withoutFeature } from "./support/transports.js";

const service = await new PushService().start();
const node = await startJwtNode("--sealed", ...service.nodeOptions);
await service.addApp(node);
await node.parleyctl("push", "delay", "0");

/** Returns the function that waits for some fields of the device's next push. */
async function subscribed(chat: Chat) {
  const subscription = service.subscribe();
  await until(async () => (await chat.pushState()).apps[0]);
  await chat.setPush({ app: "web", subscription, words: { message: "Neu", call: "Anruf" } });
  return async (...fields: string[]) => {
    const payload = await service.next(subscription);
    return fields.map(name => payload[name]);
  };
}

const hourFromNow = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);

suite("push", () => node.remove(), () => {
  for (const way of ["json", "tcp"]) {
    const options = { socket: transports[way] };
    const two = () => Promise.all([withKeys(node, options), withKeys(node, options)]);

    it(`a device sets and removes a browser's subscription (${way})`, async () => {
      const { chat } = await Client.online(node, options);
      const { apps: [app] } = await chat.pushState();
      assert.deepEqual({ ...app, public_key: app!.public_key!.length },
        { name: "web", provider: "web", public_key: 87, registered: false });
      const subscription = { toJSON: () => service.subscribe() };
      assert.deepEqual(await chat.setPush({ app: "web", subscription }), { apps: [{ ...app, registered: true }] });
      await assert.rejects(chat.setPush({ app: "web", token: "0a1b" }), { code: "malformed", message: /subscription/ });
      assert.deepEqual(await chat.setPush(), { apps: [app] });
    });

    it(`an unread message notifies and counts for the badge until it is read (${way})`, async () => {
      const [ada, bob] = await two();
      const next = await subscribed(ada.chat);
      const { conversation, seq } = await bob.chat.with(ada.name).send("lunch?");
      assert.deepEqual(await next("conversation", "seq", "text", "badge"), [conversation, seq, "lunch?", 1]);
      assert.equal(await ada.chat.badge(), 1);
      await ada.chat.with(bob.name).read(seq);
      await becomes(() => ada.chat.badge(), 0);
    });

    it(`an omitted option stays, and an empty one is cleared (${way})`, async () => {
      const [ada, bob] = await two();
      const subscription = service.subscribe();
      for (const [options, text] of [[{ hide_text: true, words: { message: "Neu" } }, "Neu"], [{}, "Neu"],
        [{ words: {} }, "New message"], [{ hide_text: false }, "lunch?"]] as const) {
        await ada.chat.setPush({ app: "web", subscription, ...options });
        const { seq } = await bob.chat.with(ada.name).send("lunch?");
        assert.equal((await service.next(subscription)).text, text);
        await ada.chat.with(bob.name).read(seq);
      }
    });

    it(`quiet hours make notifications silent (${way})`, async () => {
      const [ada, bob] = await two();
      const next = await subscribed(ada.chat);
      const hours = { from: hourFromNow(-1), to: hourFromNow(1), zone: "UTC" };
      assert.deepEqual((await ada.chat.setQuietHours(hours)).quiet_hours, hours);
      await bob.chat.with(ada.name).send("psst");
      assert.deepEqual(await next("text", "silent"), ["psst", true]);
      assert.equal((await ada.chat.setQuietHours()).quiet_hours, undefined);
      await bob.chat.with(ada.name).send("hey");
      assert.deepEqual(await next("text", "silent"), ["hey", false]);
    });

    it(`at the level mentions only these notify (${way})`, async () => {
      const [ada, bob] = await two();
      const room = await ada.chat.createRoom("noise", [bob.name]);
      await room.change({ notify: "mentions" });
      await becomes(() => room.info?.notify, "mentions");
      const next = await subscribed(ada.chat);
      const { seq } = await bob.chat.conversation(room.id).send({ text: "you", mentions: [ada.name] });
      await bob.chat.conversation(room.id).send("anybody");
      assert.deepEqual(await next("kind", "seq", "badge"), ["mention", seq, 1]);
      await room.change({ notify: "all" });
      await becomes(() => room.info?.notify, undefined);
    });

    for (const sealed of [false, true])
      it(`a ${sealed ? "sealed" : "plain"} message has its alert, also after an edit (${way})`, async () => {
        const [ada, bob] = await two();
        const [toAda, toBob] = sealed ? await sealChat(bob, ada) : [bob.chat.with(ada.name), ada.chat.with(bob.name)];
        const next = await subscribed(ada.chat);
        const live = [toAda.view(), toBob.view()];
        const first = await toAda.send({ text: "usual", alert: "normal" });
        assert.deepEqual(await next("kind", "seq", "text"), ["message", first.seq, sealed ? "Neu" : "usual"]);
        const quiet = await toAda.send({ text: "quiet", alert: "none" });
        await toAda.sendFile(named("a"), { alert: "none" });
        await toAda.edit(quiet.seq, { text: "edited", alert: "ring" });
        const call = await toAda.send({ text: "call", alert: "ring" });
        assert.deepEqual(await next("kind", "seq", "text"), ["ring", call.seq, "Anruf"]);
        const expected = [["usual", undefined], ["edited", "none"], [undefined, "none"], ["call", "ring"]];
        for (const view of live)
          await becomes(() => said(view).map(x => [x.text, x.alert]), expected);
        const loaded = await Promise.all([quiet, call].map(({ seq }) => toBob.load(seq)));
        assert.deepEqual(loaded.map(x => x?.type === "message" && x.alert), ["none", "ring"]);
        await assert.rejects(toAda.send({ text: "a", alert: "loud" as "ring" }), { code: "malformed" });
      });
  }

  it("a node without the feature gets nothing of it", async () => {
    const { chat } = await Client.online(node, { socket: withoutFeature("push") });
    const room = await chat.createRoom("old");
    await room.send({ text: "as ever", alert: "normal" });
    for (const attempt of [
      () => chat.pushState(), () => chat.setPush(), () => chat.setQuietHours(),
      () => room.change({ notify: "none" }), () => room.send({ text: "a", alert: "none" }),
    ])
      await assert.rejects(attempt, { code: "unsupported", message: /push/ });
  });
});
