// The example with a browser, for its test and its benchmark.

import assert from "node:assert/strict";

import type { Page } from "playwright-core";

import { openBrowser } from "../../../test/browser.js";
import { defer } from "../../../test/suite.js";
import { timeout } from "../../../test/wait.js";
import { openLiveEvent } from "../live.js";

export const [event, browser] = await Promise.all([openLiveEvent(["--user-rate", "0"]), openBrowser()]);
export const { app } = event;

export const stop = (): Promise<void> => browser.close().then(event.stop);

export const say = (room: string, user: string, text: string, more?: object): Promise<{ seq: number }> =>
  app.call("POST", `conversations/${room}/messages`, { text, ...more }, { "Parley-As": user });

export const addUser = (name: string, display_name = name): Promise<unknown> =>
  app.call("PUT", `users/@${name}`, { display_name, directory: "town" });

export const addRoom = async (title: string, fields: object): Promise<string> =>
  (await app.call<{ room: string }>("PUT", `rooms/key:${title.replaceAll(" ", "-")}`, { title, ...fields })).room;

export const rowOf = (page: Page, text: string) => page.locator("[data-seq]", { hasText: text });

const framesIn = (payload: string | Buffer) =>
  [JSON.parse(payload.toString()) as { id?: number; members?: { prefix?: string } }].flat();

/** Opens the example's page. `attributes` change its element. `traffic` has the bytes of the frames so far. */
export async function visit(user?: string, attributes: Record<string, string> = {}) {
  const context = await browser.newContext({ viewport: { width: 1200, height: 720 }, reducedMotion: "reduce" });
  const page = await context.newPage();
  const errors: string[] = [];
  const traffic = { bytes: 0, searches: 0, unanswered: new Set<number>() };
  page.on("pageerror", ({ message }) => errors.push(message)).setDefaultTimeout(timeout);
  page.on("websocket", socket => {
    socket.on("framesent", ({ payload }) => framesIn(payload).forEach(({ id, members }) => {
      traffic.searches += Number(!!members?.prefix);
      if (id)
        traffic.unanswered.add(id);
    }));
    socket.on("framereceived", ({ payload }) => {
      traffic.bytes += Buffer.byteLength(payload);
      framesIn(payload).forEach(({ id = 0 }) => traffic.unanswered.delete(id));
    });
  });
  defer(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(event.url + (user ? `/?user=${user}` : ""));
  await page.locator("parley-chat").evaluate((element, all) =>
    Object.entries(all).forEach(([name, value]) => element.setAttribute(name, value)), attributes);
  return { page, traffic };
}
