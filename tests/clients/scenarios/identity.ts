import assert from "node:assert/strict";

import { User } from "../../../web/test/users.js";
import { becomes } from "../../../web/test/wait.js";
import { logOutElsewhere, refusal, write, type Scenario } from "../scenario.js";
import { catchesUp, roomWithPins } from "./cached.js";

export const identity: Scenario[] = [{
  rule: "D5", claim: "the store of another user is refused, and stays whole", needs: "store",
  async run({ ada, proxy, bob, node }) {
    const eve = await User.create(node);
    await ada.goOffline();
    await ada.queue(bob, "by ada");
    await ada.call("close", {});
    proxy.down = false;
    ada.opening = { user: eve.name, jwt: eve.jwt };
    await ada.open().catch(() => undefined);
    await becomes(() => ada.storeFailed, true);
    ada.opening = {};
    await ada.reopen();
    await becomes(() => bob.textsWith(ada), ["by ada"]);
    assert.deepEqual(proxy.frames("> login").filter(x => x.value.name === eve.name), []);
  },
}, {
  rule: "C3", claim: "a short token that a logout has ended on its way is replaced", needs: "store",
  async run({ bob, another, addBackend }) {
    const phone = await another();
    const { tokens } = await addBackend(phone);
    const { issue } = tokens;
    tokens.issue = async device => {
      tokens.issue = issue;
      const token = await issue(device);
      await logOutElsewhere(phone.user);
      return token;
    };
    await phone.open();
    await phone.send(bob, "logged in");
  },
}, {
  rule: "C3", claim: "a backend whose tokens are all wrong is not asked for ever", needs: "store",
  async run({ another, addBackend }) {
    const phone = await another();
    (await addBackend(phone)).tokens.issue = () => Promise.resolve({ token: "ab".repeat(32) });
    await phone.open();
    await becomes(() => [phone.state?.name, phone.state?.code], ["refused", "wrong_credentials"]);
  },
}, {
  rule: "C3", claim: "a logout on another device costs neither the chat nor a message", needs: "store",
  shortTokens: true,
  async run({ ada, bob }) {
    await write(bob, ada, "1");
    await ada.gets("1");
    await logOutElsewhere(ada.user);
    await ada.reconnects();
    await write(bob, ada, "2");
    await ada.gets("1", "2");
    assert.ok(!ada.lines.some(x => x.state?.name === "refused"));
  },
}, {
  rule: "C3", claim: "a login that ends with its API key is renewed, and keeps the cache and the outbox",
  needs: "store",
  async run(stage) {
    const { bob, node, another, addBackend } = stage;
    const phone = await another();
    const { proxy } = phone;
    const { tokens: next } = await addBackend(phone);
    const { tokens, service } = await addBackend(phone);
    await phone.open();
    await phone.online();
    const cached = phone.has("cache") && await roomWithPins({ ...stage, ada: phone });
    if (cached)
      await phone.call("close_window", { to: cached.room });
    const lost = proxy.hold("> send");
    await phone.queue(bob, "before");
    await lost.count(1);
    tokens.issue = () => Promise.reject(new Error("the backend has no key"));
    await node.parleyctl("key", "remove", service, "test");
    await proxy.seen("< error", 1, x => x.value.still_logged_in);
    lost.drop();
    await phone.queue(bob, "meanwhile");
    if (cached)
      proxy.refuse("> history", refusal("retry", 60_000));
    tokens.issue = next.issue;
    await becomes(() => bob.textsWith(phone), ["before", "meanwhile"]);
    assert.ok(!phone.lines.some(x => x.state?.name === "refused"));
    assert.equal(new Set(proxy.frames("< session").map(x => x.value.device)).size, 1);
    if (cached) {
      await phone.reopenOffline();
      await phone.shows(cached.room, "stays", "needle");
    }
  },
}, {
  rule: "D4", claim: "a revoked device refuses new sends, and its next login delivers only the earlier ones",
  needs: "store",
  async run({ ada, proxy, bob }) {
    const lost = proxy.hold("> send");
    await ada.queue(bob, "before");
    await lost.count(1);
    const stopForging = proxy.rewrite("> login", login => login.jwt &&= "not.the.owner"); // `closing` may be lost.
    await ada.user.revokeDevices();
    await becomes(() => ada.state?.name, "refused");
    const late = ada.begin(bob, "after");
    assert.equal(await late.queued, false, "the message is queued");
    await assert.rejects(late.done, { code: /^(revoked|wrong_credentials)$/ });
    lost.drop();
    stopForging();
    await ada.online();
    await ada.send(bob, "last");
    assert.deepEqual(await bob.textsWith(ada), ["before", "last"]);
  },
}, {
  rule: "D4", claim: "a device that was revoked while offline refuses new sends until a login succeeds",
  needs: "store",
  async run({ bob, another, addBackend }) {
    const phone = await another();
    const { tokens } = await addBackend(phone);
    await phone.open();
    await phone.online();
    await phone.goOffline();
    await phone.queue(bob, "before");
    await phone.user.revokeDevices();
    const { issue } = tokens;
    let attempts = 0;
    tokens.issue = () => Promise.reject(new Error(`attempt ${++attempts} has no session`));
    phone.proxy.down = false;
    await becomes(() => attempts > 1, true);
    const late = phone.begin(bob, "after");
    assert.equal(await late.queued, false, "the message is queued");
    await assert.rejects(late.done, { code: "revoked" });
    tokens.issue = issue;
    await phone.online();
    await phone.send(bob, "last");
    assert.deepEqual(await bob.textsWith(phone), ["before", "last"]);
  },
}, {
  rule: "K7", claim: "a logout on another device leaves the cache", needs: "cache", shortTokens: true,
  async run(stage) {
    const { ada, proxy } = stage;
    const { room } = await roomWithPins(stage);
    await ada.call("close_window", { to: room });
    await ada.goOffline();
    await logOutElsewhere(ada.user);
    proxy.refuse("> history", refusal("retry", 60_000));
    await catchesUp(stage, () => ada.goOnline());
    await ada.reopenOffline();
    await ada.shows(room, "stays", "needle");
  },
}, {
  rule: "K7", claim: "a device with short tokens that was revoked after a logout elsewhere drops its cache",
  needs: "cache", shortTokens: true,
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const { room } = await roomWithPins(stage);
    await ada.call("close_window", { to: room });
    await ada.goOffline();
    await write(bob, room, "the new preview");
    await logOutElsewhere(ada.user);
    await ada.user.revokeDevices();
    proxy.hold("> history");
    await ada.goOnline();
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}];
