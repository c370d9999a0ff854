// Measures the page's CPU time for a message after 100 and after 5,000 messages. It is a benchmark, and fails on no
// time. Run it with web/test/run.sh.

import { test } from "node:test";

import { suite } from "../../../test/suite.js";
import { addRoom, rowOf, say, stop, visit } from "./support.js";

const measured = 60;

const rooms = {
  watched: { type: "stream", access: "open", history: "shared", members: ["ada"] },
  live: { live: true, members: ["ada", "bob"] },
};

suite("the cost of a message", stop, () => {
  for (const [kind, fields] of Object.entries(rooms))
    test(`in a ${kind} room is measured`, async t => {
      const conversation = await addRoom(kind, fields);
      const { page } = await visit("bob", { conversation });
      const devtools = await page.context().newCDPSession(page);
      await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
      const cpuMs = async () =>
        1000 * (await devtools.send("Performance.getMetrics")).metrics.find(x => x.name === "TaskDuration")!.value;
      let sent = 0;
      const sendUpTo = async (count: number) => {
        while (sent < count) {
          await Promise.all(Array.from({ length: 20 }, () => say(conversation, "ada", `line ${++sent}.`)));
          await rowOf(page, `line ${sent}.`).waitFor();
        }
      };
      /** Each message gets a frame of its own. Locators would add the cost of their search. */
      const costOfOne = async () => {
        const before = await cpuMs();
        for (let count = 0; count < measured; ++count) {
          await say(conversation, "ada", `line ${++sent}.`);
          await page.evaluate(async text => {
            const list = document.querySelector("parley-chat")!.shadowRoot!.querySelector(".timeline ol")!;
            do
              await new Promise(requestAnimationFrame);
            while (!list.lastElementChild!.textContent.includes(text));
            await new Promise(requestAnimationFrame);
          }, `line ${sent}.`);
        }
        return (await cpuMs() - before) / measured;
      };
      await page.getByText(/\d members?/).waitFor();
      await sendUpTo(100);
      const early = await costOfOne();
      await sendUpTo(5000);
      const late = await costOfOne();
      t.diagnostic(`${early.toFixed(2)} ms after 100, ${late.toFixed(2)} ms after 5,000: ${(late / early).toFixed(2)}`);
    });
});
