// Measures the time from the start of the navigation to the first view, on a CPU that is slowed four times.
// Each run has a new tab and no HTTP cache. It is a benchmark, and fails on no time. Run it on a quiet machine.

import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";

import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";
import type { Visitor } from "./visitor.js";

const runs = 9;
const slowdown = 4;
const chats = 200;

type Timed = Window & { firstView?: Promise<number> };

const fixture = await Fixture.start();

/** Runs in the page. The time is taken after the first frame that has the element. */
function watchFor(selector: string): void {
  (window as Timed).firstView = new Promise(resolve => {
    const look = () => document.querySelector(selector)
      ? setTimeout(() => resolve(performance.now())) : requestAnimationFrame(look);
    look();
  });
}

/** A new window keeps the browser busy for a while. That is over before somebody has typed an address. */
async function untilBrowserIsIdle(): Promise<void> {
  const devtools = await fixture.browser.newBrowserCDPSession();
  const cpuSeconds = async () =>
    (await devtools.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, x) => sum + x.cpuTime, 0);
  await until(async () => {
    const before = await cpuSeconds();
    await delay(200);
    return Math.abs(await cpuSeconds() - before) < 0.03;
  });
  await devtools.detach();
}

async function measure(name: string, visitor: Visitor, selector: string): Promise<void> {
  const context = visitor.page.context();
  await visitor.page.close();
  await context.addInitScript(watchFor, selector);
  const results: number[] = [];
  while (results.length < runs) {
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send("Network.clearBrowserCache");
    await untilBrowserIsIdle();
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
    await page.goto(fixture.node.url);
    results.push(Math.round(await page.evaluate(() => (window as Timed).firstView!)));
    await page.close();
  }
  const median = results.sort((a, b) => a - b)[runs >> 1]!;
  console.log(`${name}: median ${median} ms of ${results.join(" ")}`);
}

suite("the first view", fixture.stop, () => {
  test("of the sign-in page is measured", async () => {
    await measure("sign-in page", await fixture.visit(), "[name=password]");
  });

  test("of a returning user is measured", async () => {
    const [ada, bob] = await Promise.all([fixture.signedIn("ada"), fixture.client("bob")]);
    await times(chats, async number => (await bob.createRoom(`Room ${number}`, ["ada"])).send(`Message ${number}`));
    await becomes(() => ada.page.title(), `(${chats}) Parley`);
    await measure(`list of ${chats} chats`, ada, ".sidebar li:nth-child(20)");
  });
});
