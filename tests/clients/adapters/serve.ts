// The adapter of the JavaScript library, for any platform.

import { EventEmitter, on } from "node:events";
import { createReadStream, statSync } from "node:fs";
import { basename } from "node:path";
import { createInterface } from "node:readline";

import { grow, Growing } from "../../../web/client/src/growing.js";
import type { Chat, Conversation, Options, ParleyError, Said, View } from "../../../web/client/src/index.js";
import { stateOf } from "../../../web/client/src/internal.js";
import { LiveList } from "../../../web/client/src/list.js";
import { fileFrom, followAppState, followNetInfo, placeOf, setPushToken } from "../../../web/client/src/native.js";
import type { JournalStore } from "../../../web/client/src/store.js";
import { getOrAdd, ignore } from "../../../web/client/src/util/basics.js";
import type { Commands, Feature, Line, MediaSource, Opening } from "../protocol.js";
import { Screen } from "./screen.js";

export interface Platform {
  name: string;
  connect(url: string, options: Options): Chat;
  openStore(path: string): Promise<JournalStore>;
}

type Handlers = {
  [C in Exclude<keyof Commands, "open" | "close" | "stall">]:
    (fields: Commands[C][0], id: number) => Commands[C][1] | Promise<Commands[C][1] | void> | void
};

const say = (line: Line) => void process.stdout.write(JSON.stringify(line) + "\n");

async function* piecesOf(events: AsyncIterable<(string | undefined)[]>): AsyncIterable<string> {
  for await (const [text] of events) {
    if (text === undefined)
      return;
    yield text;
  }
}

const fileAt = (path: string) => fileFrom({
  name: basename(path), type: "", size: statSync(path).size,
  read: async (start, length) =>
    Buffer.concat(await createReadStream(path, { start, end: start + length - 1 }).toArray() as Buffer[]),
});

function loginOf({ user, jwt, tokens }: Opening): Options["login"] {
  return async ({ device }) => {
    if (!tokens)
      return { jwt: jwt! };
    const response = await fetch(`${tokens}/${device}`);
    if (!response.ok)
      throw new Error(`the backend has answered with ${response.status}`);
    return { name: user, token: await response.text() };
  };
}

/** Returns the commands of an open chat, and the function that closes it. */
async function open(platform: Platform, fields: Opening): Promise<[Handlers, () => Promise<void>]> {
  const store = await platform.openStore(fields.store);
  const { user, max_backlog: maxBacklog, media_cache_bytes: mediaCacheBytes } = fields;
  const chat = platform.connect(fields.url, { user, login: loginOf(fields), store, maxBacklog, mediaCacheBytes });
  const [app, views, lists] = [new EventEmitter(), new Map<Conversation, View>(), new Map<string, LiveList>()];
  const presences = new Map<string, string>();
  const growing = new Growing(chat);
  const find = (to: string) => to.startsWith("@") ? chat.with(to) : chat.conversation(to);
  const rowsOf = (to: string) => getOrAdd(views, find(to), () => find(to).view()).get();
  const screens = new Map<string, Screen>();
  const screenKey = (to: string, thread?: number) => `${find(to).id} ${thread}`;
  const screenOf = ({ to, thread, at, size = 20 }: Commands["window"][0]) => getOrAdd(screens, screenKey(to, thread),
    () => new Screen(chat, find(to), { thread, at, last: size }, window => say({ window })));
  const queue = <T>(id: number, stored: Promise<T>) => {
    const { refusal } = chat.outbox;
    stored.catch(ignore);
    return refusal ? stored : chat.saved().then(() => say({ id, queued: true })).then(() => stored);
  };
  const sourceOf = ({ to, thread, seq, index = 0, avatar }: MediaSource) => {
    const { peer } = find(to);
    if (!seq)
      return peer ? chat.profiles.get(peer) : find(to);
    const row = screens.get(screenKey(to, thread))?.view.get().find(x => x.seq === seq) as Said | undefined;
    return row && (avatar ? chat.profiles.get(row.sender) : row.file ?? row.attachments?.[index]);
  };
  let networks = 0;
  const stops = [
    chat.on("state", ({ name, code }) => say({ state: { name, code } })),
    chat.on("message", ({ conversation, seq, sender, text }) => say({ message: { conversation, seq, sender, text } })),
    followAppState(chat, {
      currentState: "active",
      addEventListener(event, listener) {
        app.on(event, listener);
        return { remove: () => app.off(event, listener) };
      },
    }),
    followNetInfo(chat, {
      addEventListener(listener) {
        app.on("network", listener);
        return () => app.off("network", listener);
      },
    }),
    () => growing.close(),
    chat.on("presence", ({ name, state }) => presences.set(name, state)),
    () => screens.forEach(screen => screen.close()),
  ];
  const handlers: Handlers = {
    send: ({ to, ...draft }, id) => queue(id, find(to).send(draft)),
    send_file: ({ to, path, text }, id) => queue(id, find(to).sendFile(fileAt(path), { text })),
    edit: ({ to, seq, text }, id) => queue(id, find(to).edit(seq, text)),
    recall: ({ to, seq }, id) => queue(id, find(to).recall(seq)),
    react: ({ to, seq, reaction, on = true }, id) => queue(id, find(to)[on ? "react" : "unreact"](seq, reaction)),
    vote: ({ to, seq, options }, id) => queue(id, find(to).vote(seq, options)),
    read: ({ to, seq }, id) => queue(id, find(to).read(seq)),
    cancel: async ({ key }) => ({ cancelled: await chat.cancel(key) }),
    retry: ({ to }) => find(to).refused.forEach(({ key }) => chat.retry(key)),
    outbox: () => ({ waiting: [...chat.outbox.entries.values()].filter(x => !x.refused).length }),
    window: fields => screenOf(fields).state(),
    close_window({ to, thread }) {
      screens.get(screenKey(to, thread))?.close();
      screens.delete(screenKey(to, thread));
    },
    async move({ where, ...fields }) {
      const { view } = screenOf(fields);
      await (where === "older" || where === "newer" ? view[where]() : view.jump(where === "end" ? undefined : where));
    },
    network: () => void app.emit("network", { type: ++networks % 2 ? "cellular" : "wifi", isConnected: true }),
    push_token: target => void stops.push(setPushToken(chat, target)),
    notification({ payload }) {
      const place = placeOf(chat, payload);
      return { conversation: place?.conversation.id, seq: place?.seq };
    },
    request: ({ name, fields }) => chat.request<object>(name, fields),
    logout: () => chat.logout(),
    refused: ({ to }) => ({ messages: find(to).refused.map(x => ({ text: x.fields.text, code: x.refused!.code })) }),
    discard: ({ to }) => find(to).refused.forEach(({ key }) => chat.drop(key)),
    view: ({ to }) => ({ messages: [...rowsOf(to)] }),
    async list({ all, filter = {} }) {
      const list = getOrAdd(lists, JSON.stringify(filter), () => {
        const created = new LiveList(chat, filter);
        stops.push(created.subscribe(ignore));
        return created;
      });
      while (all && await list.more(256));
      const { conversations, totals } = list.get();
      return {
        totals,
        conversations: conversations.map(row => {
          const { mentions, read, pinned, unread_from, last_seq, picture_url } = row.info!;
          return {
            conversation: row.id, title: stateOf(chat).people.titleOf(row), unread: row.unread, last: row.latest,
            mentions, read, pinned, unread_from, last_seq,
            picture: row.peer ? chat.profiles.get(row.peer)?.avatar_url : picture_url,
          };
        }),
      };
    },
    async can({ to }) {
      if (to)
        rowsOf(to);
      else if (!chat.can)
        await chat.profile();
      return { can: (to ? find(to) : chat).can };
    },
    async media(fields) {
      const source = sourceOf(fields);
      const blob = source && await chat.media(source, { thumbnail: fields.thumbnail });
      return { base64: blob && Buffer.from(await blob.arrayBuffer()).toString("base64") };
    },
    presence({ names }) {
      const added = names.filter(name => !presences.has(name));
      added.forEach(name => presences.set(name, "offline"));
      if (added[0])
        chat.watch(added).catch(ignore);
      return { states: Object.fromEntries(names.map(name => [name, presences.get(name)!])) };
    },
    watch: async ({ to }) => void await find(to).watch(),
    unwatch: ({ to }) => find(to).unwatch(),
    find_members: async ({ to, prefix }) =>
      ({ names: (await find(to).findMembers(prefix)).map(x => chat.profiles.get(x.name)!.display_name).sort() }),
    grow: ({ to }) => grow(chat, find(to), piecesOf(on(app, "piece"))),
    piece: ({ text }) => void app.emit("piece", text),
    growing: ({ to }) => ({ texts: growing.get().filter(x => x.conversation === find(to).id).map(x => x.text) }),
    background: ({ on }) => void app.emit("change", on ? "background" : "active"),
  };
  return [handlers, async () => {
    await chat.close();
    stops.forEach(stop => stop());
    await store.close();
  }];
}

export async function serve(platform: Platform): Promise<void> {
  let handlers: Handlers | undefined;
  let close: (() => Promise<void>) | undefined;
  const run = async (command: string, fields: never, id: number) => {
    if (command === "open")
      [handlers, close] = await open(platform, fields);
    else
      return command === "close" ? close?.() : handlers![command as keyof Handlers](fields, id);
  };
  const features: Feature[] = [
    "store", "views", "grow", "growing", "background", "surrogates", "can", "cache", "outbox", "windows", "life",
    "media", "filters", "presence", "watch",
  ];
  say({ adapter: { name: platform.name, features } });
  for await (const line of createInterface(process.stdin)) {
    const { id, ...rest } = JSON.parse(line) as { id: number };
    const [command, fields] = Object.entries(rest)[0] as [string, never];
    const answered = run(command, fields, id).then(ok => say({ id, ok: ok ?? {} }),
      ({ code, message }: ParleyError) => say({ id, error: { code, text: message } }));
    if (command === "open" || command === "close")
      await answered;
  }
  await close?.();
}
