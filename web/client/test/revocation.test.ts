// A store in memory answers within one turn, so its device ends while a page is still being opened.

import { test } from "node:test";

import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { connect, memory, type OpenSocket } from "../src/node.js";
import { botTransports } from "./support/transports.js";

/** Puts work for the cache before the first page of history, and a revocation behind it. */
const revokingAtPage: OpenSocket = (url, protocol) => {
  const socket = botTransports[0]!(url, protocol);
  queueMicrotask(() => {
    const take = socket.onmessage!;
    socket.onmessage = event => {
      const frames = [JSON.parse(event.data as string) as object].flat();
      const work = Array<object>(20).fill({ hidden: { conversation: "f".repeat(32), seqs: [1] } });
      const closing = { code: "revoked", text: "revoked", retryable: false, elsewhere: [] };
      const data = JSON.stringify(frames.some(x => "history" in x) ? [...work, ...frames, { closing }] : frames);
      take({ ...event, data });
    };
  });
  return socket;
};

test("the messages of a page that comes with a revocation reach the next chat", async t => {
  const node = await startJwtNode();
  t.after(() => node.remove());
  const [ada, bob, store] = [await User.create(node), await User.create(node), memory()];
  const texts = Array.from({ length: 30 }, (_, i) => `text ${i}`);
  const received: unknown[] = [];
  const open = async (state: string, socket = botTransports[0]) => {
    const chat = connect(node.url, { user: ada.name, login: () => ({ jwt: ada.jwt }), store, socket });
    t.after(() => chat.close());
    chat.on("message", ({ text }) => received.push(text));
    await becomes(() => chat.state.name, state);
    return chat;
  };
  await (await open("online")).close();
  await ada.revokeDevices();
  for (const text of texts)
    await bob.send(ada, text);
  await (await open("refused", revokingAtPage)).close();
  await open("online");
  await becomes(() => received, texts);
});
