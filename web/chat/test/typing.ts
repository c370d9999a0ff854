// Measures how long a key takes in the composer, before and after scrolling through a long conversation. It is a
// benchmark, and fails on no time. Run it on a quiet machine:
//
//   [MESSAGES=50000] web/test/run.sh chat/test/typing.ts

import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { Fixture, times } from "./fixture.js";
import type { Visitor } from "./visitor.js";

const messages = Number(process.env.MESSAGES ?? 50_000);
const batch = 500;
const keys = 200;

const fixture = await Fixture.start(["--user-rate", "0"]);

/** The time is that of the page's thread for real keys, with layout and paint, so it counts no waiting for a frame. */
async function measure(name: string, { page, box }: Visitor): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const metrics = async () =>
    Object.fromEntries((await devtools.send("Performance.getMetrics")).metrics.map(x => [x.name, x.value]));
  await box.fill("");
  const results: number[] = [];
  while (results.length < keys) {
    const before = (await metrics()).TaskDuration!;
    await page.keyboard.press(results.length % 6 ? "a" : "Space");
    await page.evaluate(() => new Promise(done => requestAnimationFrame(() => setTimeout(done))));
    results.push(((await metrics()).TaskDuration! - before) * 1000);
  }
  results.sort((a, b) => a - b);
  await devtools.send("HeapProfiler.collectGarbage");
  const { JSHeapUsedSize = 0 } = await metrics();
  console.log(`${name}: a key takes ${results[keys / 2]!.toFixed(1)} ms (p95 ${results[keys * 0.95]!.toFixed(1)} ms), `
    + `with ${await page.locator("[data-seq]").count()} rows and a heap of ${(JSHeapUsedSize / 1e6).toFixed(1)} MB`);
  await devtools.detach();
}

suite("typing", fixture.stop, () => {
  test(`is measured before and after ${messages} messages`, async () => {
    const [bob, own] = await Promise.all([fixture.client("bob"), fixture.client("ada")]);
    const room = await bob.createRoom("Long", ["ada"]);
    await own.close();
    for (let sent = 0; sent < messages; sent += batch)
      await times(batch, number => room.send(`Message ${sent + number}, with **a word** and https://example.org`));
    const other = await fixture.client("ada");
    await other.conversation(room.id).read();
    await Promise.all([bob.close(), other.close()]);

    const ada = await fixture.signedIn("ada");
    await ada.openChat("Long");
    await measure("warming up", ada);
    await measure("before", ada);
    await ada.page.locator(".timeline .scroller").evaluate(async box => {
      while (!box.querySelector('[data-seq="1"]')) {
        box.scrollTop = 0;
        await new Promise(requestAnimationFrame);
      }
    });
    await measure("after", ada);
  });
});
