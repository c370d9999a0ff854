// `run.sh LIBRARY bench` runs this. With 2,000 chats, it measures the bytes of a reconnect and of a return, and the CPU
// for queuing. It counts the TCP payload between app and node, with the library's compression and without.

import { Backend } from "../../../web/client/src/backend.js";
import { startJwtNode, User } from "../../../web/test/users.js";
import { chosenLibraries } from "../libraries.js";
import { App } from "./app.js";
import { Writer } from "./writer.js";

const node = await startJwtNode();
const [ada, bob] = [await User.create(node), await User.create(node)];
const backend = new Backend(node.url, await node.addKey("app", "users", "act"));
const writer = await Writer.start(bob);
const apps = await Promise.all(chosenLibraries.flatMap(library =>
  [true, false].map(compression => App.create(library, ada, backend, compression))));

async function reportBytes(app: App, what: string, action: () => Promise<void>): Promise<void> {
  const { sent, received } = await app.count(action);
  const kB = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;
  console.log(`${app.library}, ${what}, ${app.proxy.compression ? "on the wire" : "uncompressed"}: `
    + `${kB(sent + received)} (${kB(sent)} sent, ${kB(received)} received)`);
}

async function withEachApp(measure: (app: App) => Promise<void>, some = apps): Promise<void> {
  for (const app of some) {
    await measure(app);
    await app.stop();
  }
}

try {
  await withEachApp(app => app.start()); // The devices exist before their chats, so they get a message of each.
  const rooms = await writer.createRooms(2000, ada);
  await writer.write(rooms, 1);
  await withEachApp(async app => {
    await app.start();
    await app.reconnect();
    await reportBytes(app, "reconnect without changes", () => app.reconnect());
  });
  for (const [chats, messages] of [[100, 200], [2000, 10]] as const) {
    await writer.write(rooms.slice(0, chats), messages);
    await withEachApp(app =>
      reportBytes(app, `return after ${messages} messages in each of ${chats} chats`, () => app.start(rooms[0])));
  }
  await withEachApp(async app => {
    await app.start();
    await app.loadAndDisconnect();
    const queue = (count: number) => app.queue(rooms[0]!, count);
    const [first, middle, last] = [await queue(200), await queue(1600), await queue(200)];
    const all = first + middle + last;
    console.log(`${app.library}, CPU for queuing: ${first} ms for 200 messages, ${all} ms for 2,000 `
      + `(${(all / first).toFixed(1)} times), ${last} ms for the last 200`);
  }, apps.filter(app => app.proxy.compression));
} finally {
  writer.close();
  await Promise.all([...apps.map(app => app.remove()), node.remove()]);
}
