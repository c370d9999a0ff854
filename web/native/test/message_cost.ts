// Measures the page's CPU time for a new message, after 100 and after 10,000 messages have come to an open timeline.
// It is a benchmark, and fails on no time. After test.sh:
//
//   NODE_ENV=production web/test/run.sh native/test/message_cost.ts

import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { inTimeline, open, person, stop } from "./support.js";

const [measured, rounds] = [20, 5];

async function roomWith(count: number) {
  const [ada, bob] = await Promise.all([person("Ada"), person("Bob")]);
  const room = await bob.createRoom("Garden", [ada.user]);
  const page = await open(ada, { room: room.id });
  await page.getByRole("textbox").waitFor();
  let sent = 0;
  while (sent < count) {
    await Promise.all(Array.from({ length: 100 }, () => room.send(`line ${++sent}.`)));
    await inTimeline(page, `line ${sent}.`).waitFor();
  }
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const cpuMs = async () =>
    1000 * (await devtools.send("Performance.getMetrics")).metrics.find(x => x.name === "TaskDuration")!.value;
  /** Each message gets a frame of its own. Locators would add the cost of their search. */
  return async function costOfOne(): Promise<number> {
    const before = await cpuMs();
    for (let i = 0; i < measured; ++i) {
      await room.send(`line ${++sent}.`);
      await page.evaluate(async text => {
        do
          await new Promise(requestAnimationFrame);
        while (!document.querySelector("[role=log]")!.textContent.includes(text));
        await new Promise(requestAnimationFrame);
      }, `line ${sent}.`);
    }
    return (await cpuMs() - before) / measured;
  };
}

suite("the cost of a message", stop, () => {
  test("is measured", async t => {
    const long = await roomWith(10_000);
    const [few, many]: number[][] = [[], []];
    for (let round = 0; round < rounds; ++round) {
      few!.push(await (await roomWith(100))());
      many!.push(await long());
    }
    const [early, late] = [few!, many!].map(all => all.sort((a, b) => a - b)[rounds >> 1]!) as [number, number];
    t.diagnostic(`${early.toFixed(2)} ms after 100, ${late.toFixed(2)} ms after 10,000: ${(late / early).toFixed(2)}`);
  });
});
