// The app that runs in Hermes. The test calls its functions.

import { bridge, exported } from "./shims.js";

import { connect, type Chat, type View } from "../../client/src/index.js";
import { durationIn } from "../../client/src/internal.js";
import { LiveList } from "../../client/src/list.js";
import { fileFrom } from "../../client/src/native.js";
import { sqliteStore, type SqliteDatabase } from "../../client/src/store.js";

const exec = (source: string) => bridge.call("exec", source);

const database: SqliteDatabase = {
  databasePath: "chat.db",
  execAsync: exec,
  runAsync: (source, values) => bridge.call("run", source, values),
  getAllAsync: (source, values) => bridge.call("all", source, values),
  withTransactionAsync: task => exec("BEGIN").then(task).then(() => exec("COMMIT")),
};

let open: { chat: Chat; list: LiveList; view: View; room: string; close(): Promise<void> };

const app = {
  async open(url: string, credentials: { name: string; token: string }, room: string) {
    const store = await sqliteStore(database);
    const chat = connect(url, { user: credentials.name, login: () => credentials, store, kind: "mobile" });
    const [list, view] = [new LiveList(chat), chat.conversation(room).view()];
    [list, view].forEach(x => x.subscribe(() => undefined));
    open = { chat, list, view, room, close: () => chat.close().then(() => store.close()) };
  },
  close: () => open.close(),
  screen: () => ({
    isOnline: open.chat.state.name === "online",
    list: open.list.get().conversations.map(x => [x.unread, x.latest?.text]),
    texts: open.view.get().flatMap(x => x.text ?? []),
  }),
  queue(text: string) {
    open.chat.conversation(open.room).send(text).catch(() => undefined);
    return open.chat.saved();
  },
  async sendFile(bytes: Uint8Array, text: string) {
    const read = (from: number, length: number) => Promise.resolve(bytes.slice(from, from + length));
    const file = fileFrom({ name: "a.bin", type: "application/octet-stream", size: bytes.length, read });
    await open.chat.conversation(open.room).sendFile(file, { text });
  },
  duration: (seconds: number) => durationIn("en", seconds),
};

export type App = typeof app & { socketEvent: (socket: number, type: string, data?: string) => void };

Object.assign(exported, app);
