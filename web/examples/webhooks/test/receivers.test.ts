// The receivers of docs/build/webhooks.md.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { it } from "node:test";

import { takePort } from "../../../test/ports.js";
import { defer, suite } from "../../../test/suite.js";
import { startJwtFixture, User } from "../../../test/users.js";
import { becomes, eventually } from "../../../test/wait.js";
import { addWebhook, batch, newSecret, parleyctl, post, sign, startReceiver } from "./support.js";
import type { Event, Signed } from "./support.js";

// The test vector that Standard Webhooks publishes. Receivers that are fed by hand run at its time.
const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const now = 1614265330;
const vector: Signed = {
  headers: {
    "webhook-id": "msg_p5jXN8AQM9LWM0D4loKWxJek",
    "webhook-timestamp": `${now}`,
    "webhook-signature": "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
  },
  body: `{"test": 2432232314}`,
};

const receivers = [{
  file: "examples/webhooks/receiver.py",
  isPrinted: true,
  interpreter: "python3",
  stopClock: ["-c",
    `import runpy, sys, time; time.time = lambda: ${now}; del sys.argv[0]; runpy.run_path(sys.argv[0])`],
}, {
  file: "examples/webhooks/receiver.mjs",
  isPrinted: false,
  interpreter: process.execPath,
  stopClock: ["--import", `data:text/javascript,Date.now = () => ${now * 1000}`],
}];

const event = (id: string): Event => ({ id, type: "message.created", time: now * 1e6, data: { text: "grüß dich 👋" } });
const parse = (lines: string[]) => lines.map(line => JSON.parse(line) as Event);

suite("webhook receivers", () => undefined, () => {
  for (const { file, isPrinted, interpreter, stopClock } of receivers) {
    const start = async (key = secret) => {
      const port = await takePort();
      const lines = await startReceiver([interpreter, ...stopClock, file, `${port}`], port, key);
      const status = async (request: Signed) => (await post(`http://127.0.0.1:${port}`, request)).status;
      return { port, lines, status };
    };

    it(`${file} has at most 15 lines, and the manual prints it or links to it`, () => {
      const text = readFileSync(file, "utf8");
      assert.ok(text.trimEnd().split("\n").length <= 15);
      const expected = isPrinted ? "\n" + text + "```" : `(../../web/${file})`;
      assert.ok(readFileSync("../docs/build/webhooks.md", "utf8").includes(expected));
    });

    it(`${file} accepts the published vector, either of two signatures, and five minutes of skew`, async () => {
      const { lines, status } = await start();
      assert.equal(await status(vector), 204);
      assert.equal(await status(sign([secret, newSecret()], now - 300, batch(event("1"), event("2")))), 204);
      assert.equal(await status(sign([newSecret(), secret], now + 300, batch(event("3")))), 204);
      await becomes(() => parse(lines), ["1", "2", "3"].map(event));
    });

    it(`${file} prints nothing that does not verify, and goes on`, async () => {
      const { port, lines, status } = await start();
      const good = sign([secret], now, batch(event("refused")));
      const changed = (name: string, value: string) => ({ ...good, headers: { ...good.headers, [name]: value } });
      for (const [what, request] of Object.entries({
        "another secret": sign([newSecret()], now, good.body),
        "too old": sign([secret], now - 301, good.body),
        "too new": sign([secret], now + 301, good.body),
        "another body": { ...good, body: `${good.body} ` },
        "another id": changed("webhook-id", "other"),
        "another time": changed("webhook-timestamp", `${now + 1}`),
        "no number": changed("webhook-timestamp", "soon"),
        "another version": changed("webhook-signature", good.headers["webhook-signature"]!.replace("v1,", "v2,")),
        "a short signature": changed("webhook-signature", "v1,"),
        "no ASCII": changed("webhook-signature", `v1,${"é".repeat(44)}`),
        "no headers": { headers: {}, body: "no JSON" },
      }))
        assert.equal(await status(request), 401, what);
      const cut = connect(port, "127.0.0.1").end("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n{");
      await once(cut.resume(), "close");
      assert.equal(await status(sign([secret], now, batch(event("last")))), 204);
      await becomes(() => parse(lines), [event("last")]);
    });

    it(`${file} does not start without a secret`, () => assert.rejects(start(""), /did not start/));
  }

  it("both print the events of a real node", async () => {
    const node = await startJwtFixture();
    defer(() => node.close());
    const [ada, bob] = await Promise.all([User.create(node), User.create(node)]);
    const printed: string[][] = [];
    for (const { file, interpreter } of receivers) {
      const port = await takePort(); // The receiver needs the secret, which comes with a webhook for this port.
      const { id, secret } = await addWebhook(node, port, "--events", "message.*");
      printed.push(await startReceiver([interpreter, file, `${port}`], port, secret));
      await parleyctl(node, "webhook", "test", `${id}`);
    }
    await ada.send(bob, "grüß dich 👋");
    for (const lines of printed)
      await eventually(() => {
        const events = new Map(parse(lines).map(x => [x.type, x.data]));
        assert.deepEqual([...events.keys()].sort(), ["message.created", "webhook.test"]);
        const { sender, to, text } = events.get("message.created")!;
        assert.deepEqual([sender, to, text], [ada.name, bob.name, "grüß dich 👋"]);
      });
  });
});
