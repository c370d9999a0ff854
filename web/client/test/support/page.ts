// The script of the page that browser tests open.

import * as library from "../../src/index.js";
import { Bot, tapped, type Observation } from "./bot.js";

declare global {
  var parley: typeof library;
  var bot: Bot;
  var options: library.Options;
  /** WebSockets of this page that are not closed. */
  var sockets: () => number;
  var setVisible: (visible: boolean) => void;
}

const { url, user, jwt } = Object.fromEntries(new URLSearchParams(location.search));
const opened: WebSocket[] = [];

/** sessionStorage is written at once and outlives a reload, so no observation is lost. */
function report(observation: Observation): void {
  const index = Number(sessionStorage.observations ?? 0);
  sessionStorage.observations = index + 1;
  sessionStorage[`observation ${index}`] = JSON.stringify(observation);
}

function open(address: string, protocol: string): library.Socket {
  opened.push(new WebSocket(address, protocol));
  return opened.at(-1) as library.Socket;
}

// All pages of a headless browser are visible.
Object.defineProperty(document, "hidden", { get: () => sessionStorage.getItem("visibility") === "hidden" });
globalThis.setVisible = visible => {
  sessionStorage.visibility = visible ? "visible" : "hidden";
  document.dispatchEvent(new Event("visibilitychange"));
};
globalThis.parley = library;
globalThis.sockets = () => opened.filter(x => x.readyState <= WebSocket.OPEN).length;
globalThis.options = { user: user!, login: () => ({ jwt: jwt! }), socket: tapped(open, user!, report) };
globalThis.bot = new Bot(library.connect(url!, options), report);
