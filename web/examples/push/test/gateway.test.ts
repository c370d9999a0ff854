// The gateway between signed batches and the stand-ins. Nothing here leaves loopback.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";

import { bundle } from "../../../test/site.js";
import { defer, suite } from "../../../test/suite.js";
import { startJwtNode, User } from "../../../test/users.js";
import { becomes, timeout, until } from "../../../test/wait.js";
import { addWebhook, batch, freePort, newSecret, post, sign, startReceiver } from "../../webhooks/test/support.js";
import type { Event } from "../../webhooks/test/support.js";
import { Apns } from "../apns.js";
import { devicesInFile, type Device } from "../devices.js";
import { Fcm } from "../fcm.js";
import { gateway } from "../gateway.js";
import { notificationOf, type Away } from "../notification.js";
import { ApnsStandIn } from "./apns_stand_in.js";
import { failure, FcmStandIn } from "./fcm_stand_in.js";
import { listen } from "./stand_in.js";

const minute = 60_000;
const conversation = "1848847733cd22c7585452d1670cc23e";
const iphone: Device = { provider: "apns", token: "0a".repeat(32) };
const android: Device = { provider: "fcm", token: "bob:android" };

/** Bob has a phone of each kind. */
class Setup {
  time = Date.now();
  secret = newSecret();
  url = "";
  readonly folder = mkdtempSync(join(tmpdir(), "parley-push-"));
  readonly devicesFile = this.write("devices.json", { bob: [iphone, android] });
  readonly devices = devicesInFile(this.devicesFile);
  readonly apns: ApnsStandIn;
  readonly fcm: FcmStandIn;
  /** The gateway's pauses before its own repeats. They last until the test ends them. */
  readonly pauses: { seconds: number; end: () => void }[] = [];

  constructor(readonly now: () => number = () => this.time) {
    defer(() => rmSync(this.folder, { recursive: true }));
    this.apns = new ApnsStandIn(now);
    this.fcm = new FcmStandIn(now);
    this.apns.devices.set(iphone.token, true);
    this.fcm.devices.set(android.token, true);
  }

  /** The gateway in this process, with a clock that the test sets. */
  async start(remember?: number): Promise<this> {
    await Promise.all([this.apns.start(), this.fcm.start()]);
    const { secret, devices, now } = this;
    const providers =
      { apns: new Apns(this.apns.settings, now, timeout), fcm: new Fcm(this.fcm.settings, now, timeout) };
    const pause = (seconds: number) => new Promise<void>(end => this.pauses.push({ seconds, end }));
    this.url =
      await listen(gateway({ secret, devices, providers, now, remember, pause, maxWaiting: 2, log: () => undefined }));
    return this;
  }

  /** The program, with the settings of the manual but for addresses and files. Returns its log. */
  async startProgram(port: number): Promise<string[]> {
    await Promise.all([this.apns.start(), this.fcm.start()]);
    const manual = /```json\n(.*?)```/s.exec(readFileSync("../docs/build/push.md", "utf8"))![1]!;
    const { apns, fcm, ...rest } = JSON.parse(manual) as { apns: object; fcm: object };
    const settings = this.write("settings.json", {
      ...rest, port, devicesFile: this.devicesFile,
      apns: { ...apns, url: this.apns.settings.url, keyFile: this.write("key", this.apns.settings.key), retryAfter: 1 },
      fcm: { ...fcm, url: this.fcm.settings.url, accountFile: this.write("account.json", this.fcm.settings.account) },
    });
    const program = this.write("push.mjs", bundle("examples/push/main.ts", "--platform=node"));
    this.url = `http://127.0.0.1:${port}`;
    return startReceiver([process.execPath, program, settings], port, this.secret);
  }

  write(name: string, content: string | object): string {
    writeFileSync(join(this.folder, name), typeof content === "string" ? content : JSON.stringify(content));
    return join(this.folder, name);
  }

  away(changes?: Partial<Away>): Event & { data: Away } {
    const time = this.now() * 1000;
    return { id: randomUUID(), type: "user.away", time, data: {
      user: "bob", conversation, kind: "direct", title: "ada", sender: "ada", seq: 1, time, unread: 1, mentions: 0,
      mentioned: false, device_kinds: ["mobile"], ...changes,
    } };
  }

  /** The status, and Retry-After if there is one. */
  async feed(...events: Event[]): Promise<string> {
    const { status, headers } = await post(this.url, sign([this.secret], this.seconds, batch(...events)));
    return `${status} ${headers.get("Retry-After") ?? ""}`.trim();
  }

  get seconds(): number {
    return Math.floor(this.now() / 1000);
  }

  /** How many notifications APNs and FCM have accepted. */
  get rings(): number[] {
    return [this.apns.accepted.length, this.fcm.accepted.length];
  }

  /** What both were asked to show for their last notification. */
  get last(): unknown[] {
    const { headers, payload } = this.apns.accepted.at(-1)!;
    return [Object.fromEntries(Object.entries(headers).filter(([name]) => name.startsWith("apns-"))), payload,
      this.fcm.accepted.at(-1)];
  }
}

suite("push gateway", () => undefined, () => {
  for (const { what, changes, body, tag, level, channel } of [
    { what: "a message", changes: {}, body: "New message", tag: conversation, level: "active", channel: "messages" },
    { what: "a mention", changes: { kind: "room", mentioned: true, unread: 3 }, body: "ada mentioned you",
      tag: `${conversation}/7`, level: "time-sensitive", channel: "mentions" },
  ] as const)
    it(`${what} reaches both phones, and expires a day after it was written`, async () => {
      const x = await new Setup().start();
      const event = x.away({ seq: 7, ...changes });
      x.time += minute;
      assert.equal(await x.feed(event), "204");
      const alert = { title: "ada", body };
      assert.deepEqual(x.last, [{
        "apns-topic": "org.example.chat", "apns-push-type": "alert", "apns-priority": "10", "apns-collapse-id": tag,
        "apns-expiration": `${x.seconds + 86_340}`,
      }, {
        aps: { alert, "sound": "default", "thread-id": conversation, "interruption-level": level },
        conversation, seq: 7,
      }, {
        token: android.token, notification: alert, data: { conversation, seq: "7" },
        android: { priority: "HIGH", ttl: "86340s", notification: { tag, channel_id: channel } },
      }]);
    });

  it("long texts are cut to fit, between characters", async () => {
    const x = await new Setup().start();
    const long = (character: string) =>
      x.away({ kind: "room", title: character.repeat(5000), sender: character.repeat(5000) });
    assert.equal(await x.feed(long("\x01"), long("👋")), "204");
    assert.deepEqual(x.rings, [2, 2]);
    assert.equal(notificationOf(long("👋").data).title, `${"👋".repeat(199)}…`);
  });

  it("other events, users without phones and events of yesterday ring nothing", async () => {
    const x = await new Setup().start();
    const old = x.away();
    x.time += 24 * 60 * minute;
    assert.equal(await x.feed(old, { ...x.away(), type: "webhook.test" }, x.away({ user: "constructor" })), "204");
    assert.deepEqual(x.rings, [0, 0]);
  });

  it("only Parley's signature counts, for five minutes", async () => {
    const x = await new Setup().start();
    const body = batch(x.away());
    for (const request of [
      sign([newSecret()], x.seconds, body), sign([x.secret], x.seconds - 301, body), { headers: {}, body },
      sign([x.secret], x.seconds + 302, body), { ...sign([x.secret], x.seconds, body), body: batch(x.away()) },
      sign([x.secret], x.seconds, body + " ".repeat(1 << 20)),
    ])
      assert.equal((await post(x.url, request)).status, 401);
    assert.deepEqual(x.rings, [0, 0]);
    assert.equal((await post(x.url, sign([newSecret(), x.secret], x.seconds - 299, body))).status, 204);
    assert.throws(() => gateway({ secret: "", devices: x.devices, providers: {}, log: console.log }), /WEBHOOK_SECRET/);
  });

  it("a full batch shares one connection to APNs, and one token of each provider", async () => {
    const x = await new Setup().start();
    assert.equal(await x.feed(...Array.from({ length: 100 }, () => x.away())), "204");
    assert.deepEqual(x.rings, [100, 100]);
    assert.deepEqual([x.apns.sessions.length, x.apns.providerTokens.length, x.fcm.accessTokens.size], [1, 1, 1]);
  });

  it("tokens are renewed in time, and not too often", async () => {
    const x = await new Setup().start();
    for (let i = 0; i < 18; ++i, x.time += 10 * minute)
      assert.equal(await x.feed(x.away()), "204");
    assert.deepEqual([x.rings, x.apns.providerTokens.length, x.fcm.accessTokens.size], [[18, 18], 4, 3]);
  });

  it("an access token that Google has revoked is replaced", async () => {
    const x = await new Setup().start();
    await x.feed(x.away());
    x.fcm.accessTokens.clear();
    const event = x.away();
    assert.deepEqual([await x.feed(event), await x.feed(event), x.rings], ["503", "204", [2, 2]]);
  });

  it("a repeated event rings once, also if it overtakes the first", async () => {
    const x = await new Setup().start();
    const event = x.away();
    assert.deepEqual(await Promise.all([x.feed(event, event), x.feed(event)]), ["204", "204"]);
    assert.deepEqual([await x.feed(event, x.away()), x.rings], ["204", [2, 2]]);
  });

  it("only the last notifications are remembered", async () => {
    const x = await new Setup().start(2);
    const [first, second] = [x.away(), x.away()];
    for (const event of [first, second, second, first])
      await x.feed(event);
    assert.deepEqual(x.rings, [3, 3]);
  });

  it("dead device tokens are forgotten, and no others", async () => {
    const x = await new Setup().start();
    x.apns.devices.set("0b", false);
    x.fcm.devices.set("removed", false);
    const odd: Device = { provider: "fcm", token: "odd" };
    const dead = ["0b", "0c", "../x", ""].map(token => ({ provider: "apns", token }));
    x.write("devices.json", { ada: [iphone], bob: [...dead, iphone, { ...odd, token: "removed" }, odd, android] });
    assert.deepEqual([await x.feed(x.away()), x.rings], ["204", [1, 1]]);
    assert.deepEqual([x.devices.of("ada"), x.devices.of("bob")], [[iphone], [iphone, odd, android]]);
  });

  it("a refusal that concerns one device holds nobody up", async () => {
    const x = await new Setup().start();
    x.apns.trouble = [429, "TooManyRequests"];
    x.fcm.trouble = failure(403, "PERMISSION_DENIED", "SENDER_ID_MISMATCH");
    assert.deepEqual([await x.feed(x.away()), x.devices.of("bob")], ["204", [iphone, android]]);
  });

  it("a token that gets status 500 holds nobody up, and the gateway repeats it by itself", async () => {
    const x = await new Setup().start();
    x.fcm.trouble = failure(500, "INTERNAL", "INTERNAL");
    const event = x.away();
    assert.deepEqual([await x.feed(event), await x.feed(event), x.pauses.length], ["204", "204", 1]);
    x.pauses[0]!.end();
    await becomes(() => x.pauses.map(({ seconds }) => seconds), [10, 20]);
    x.fcm.trouble = undefined;
    x.pauses[1]!.end();
    await becomes(() => x.rings, [1, 1]);
  });

  it("only so many notifications wait for a repeat, and each is given up in the end", async () => {
    const x = await new Setup().start();
    x.fcm.trouble = failure(500, "INTERNAL", "INTERNAL");
    const third = x.away();
    assert.deepEqual([await x.feed(x.away(), x.away()), await x.feed(third)], ["204", "503 10"]);
    for (let repeats = 1; repeats <= 8; ++repeats) {
      await becomes(() => x.pauses.length, 1 + repeats);
      x.pauses.at(-1)!.end();
    }
    await becomes(() => x.feed(third), "204");
  });

  it("an outage or a wrong setting is 503, and the repeat rings only the phone that was left out", async () => {
    const x = await new Setup().start();
    const cases: [answer: string, apns: ApnsStandIn["trouble"], fcm?: FcmStandIn["trouble"]][] = [
      ["503 900", [503, "ServiceUnavailable"]],
      ["503", [403, "InvalidProviderToken"]],
      ["503", [400, "TopicDisallowed"]],
      ["503", "reset"],
      ["503 10", undefined, failure(503, "UNAVAILABLE", "UNAVAILABLE")],
      ["503 17", undefined, failure(503, "UNAVAILABLE", "UNAVAILABLE", { "Retry-After": "17" })],
      ["503 60", undefined, failure(429, "RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED")],
      ["503", undefined, failure(404, "NOT_FOUND")],
    ];
    for (const [done, [answer, apns, fcm]] of cases.entries()) {
      const event = x.away();
      [x.apns.trouble, x.fcm.trouble] = [apns, fcm];
      assert.deepEqual([await x.feed(event), x.rings], [answer, apns ? [done, done + 1] : [done + 1, done]]);
      x.apns.trouble = x.fcm.trouble = undefined;
      assert.deepEqual([await x.feed(event), x.rings], ["204", [done + 1, done + 1]]);
    }
    assert.deepEqual(x.devices.of("bob"), [iphone, android]);
  });

  it("a table of devices that cannot be read is 503", async () => {
    const x = await new Setup().start();
    x.write("devices.json", "{");
    assert.equal(await x.feed(x.away()), "503");
  });

  it("a connection that APNs ends is replaced, with the same provider token", async () => {
    const x = await new Setup().start();
    await x.feed(x.away());
    const session = x.apns.sessions[0]!;
    session.close();
    await once(session, "close");
    assert.deepEqual([await x.feed(x.away()), x.apns.sessions.length, x.apns.providerTokens.length], ["204", 2, 1]);
  });

  it("a silent provider is given up", async () => {
    const x = await new Setup().start();
    x.apns.trouble = x.fcm.trouble = "silence";
    const notification = notificationOf(x.away().data);
    await Promise.all([
      assert.rejects(new Apns(x.apns.settings, x.now, 50).send(iphone.token, notification), /no answer in time/),
      assert.rejects(new Fcm(x.fcm.settings, x.now, 50).send(android.token, notification), /abort/),
    ]);
  });

  it("the program runs with the settings of the manual", async () => {
    const x = new Setup(Date.now);
    const log = await x.startProgram(await freePort());
    assert.deepEqual([await x.feed(x.away()), x.rings], ["204", [1, 1]]);
    await until(() => log.includes("bob apns sent") && log.includes("bob fcm sent"));
  });

  it("a real node rings each phone once, through an outage", async () => {
    const node = await startJwtNode();
    defer(() => node.remove());
    const [ada, bob] = await Promise.all([User.create(node, "ada"), User.create(node, "bob")]);
    const x = new Setup(Date.now);
    const port = await freePort();
    x.secret = (await addWebhook(node, port, "--events", "user.away")).secret;
    const log = await x.startProgram(port);
    x.apns.trouble = [503, "ServiceUnavailable"];
    const { seq } = await ada.send(bob, "are you there?");
    await until(() => log.includes("bob apns retry: status 503"));
    x.apns.trouble = undefined;
    await becomes(() => x.rings, [1, 1]);
    const { conversation } = (await bob.history("@ada"))[0]!;
    const { notification, data } = x.fcm.accepted[0]!;
    assert.deepEqual([notification, data], [{ title: "ada", body: "New message" }, { conversation, seq: `${seq}` }]);
    assert.equal(x.apns.accepted[0]!.headers["apns-collapse-id"], conversation);
  });
});
