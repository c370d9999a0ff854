// The script of the page for tests of sealed conversations. It loads the library and the module as separate files.

import type * as Library from "../../src/index.js";
import type * as Sealed from "../../src/sealed.js";

const { url, user, jwt, peer, kind } = Object.fromEntries(new URLSearchParams(location.search));
const load = (path: string): Promise<unknown> => import(path);
let socket: WebSocket | undefined;
let hidden = false;

// All pages of a headless browser are visible.
Object.defineProperty(document, "hidden", { get: () => hidden });

function loadModule(): Promise<typeof Sealed> {
  ++page.loads;
  return load("/parley-sealed.js") as Promise<typeof Sealed>;
}

const { connect } = await load(kind === "sealing" ? "/parley.js" : "/earlier.js") as typeof Library;
const chat = connect(url!, {
  user: user!, login: () => ({ jwt: jwt! }), sealing: kind === "sealing" ? loadModule : undefined,
  socket: (address, protocol) => (socket = new WebSocket(address, protocol)) as Library.Socket,
});
const view = chat.with(peer!).view();
const stored = () => view.get().filter(x => !x.waiting) as Library.Said[];

const page = {
  chat,
  peer: chat.with(peer!),
  loads: 0,
  sealing: async () => new (await loadModule()).Sealing(chat),
  leads: () => socket?.readyState === WebSocket.OPEN && chat.state.name === "online",
  lines: () => stored().map(x => x.unreadable ? `(${x.unreadable.why})` : x.text ?? x.file?.name),
  lastFile: async () => (await chat.download(stored().at(-1)!.file!)).text(),
  setVisible(visible: boolean) {
    hidden = !visible;
    document.dispatchEvent(new Event("visibilitychange"));
  },
};

declare global {
  var tab: typeof page;
}

globalThis.tab = page;
