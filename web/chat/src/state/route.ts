// The address selects the screen: #chat/ID, #chat/@NAME, #chat/ID/SEQ, #join/ID or #enter/ID/CODE.

import type { Conversation } from "../client.js";
import { deletedName } from "../people/names.js";
import { redraw } from "./redraw.js";

export interface Route {
  screen?: string;
  target: string;
  seq: number;
  /** Of a link into a room. */
  code?: string;
}

/** Finds the room and the code at the end of a link. */
export const enterPattern = /#enter\/([\da-f]{32})\/([\da-f]{32})$/;

export function route(): Route {
  const [, room, code] = enterPattern.exec(location.hash) ?? [];
  if (room)
    return { screen: "enter", target: room, seq: 0, code };
  const [, screen, target = "", seq = 0] = /^#(chat|join)\/(@?[\w.-]+)(?:\/(\d+))?$/.exec(location.hash) ?? [];
  return { screen, target, seq: Number(seq) };
}

export function chatPath({ peer, id }: Conversation): string {
  return `#chat/${peer && peer !== deletedName ? `@${peer}` : id}`;
}

export function absoluteLink(path: string): string {
  return location.origin + location.pathname + path;
}

export function navigate(path: string, method: "pushState" | "replaceState" = "pushState"): void {
  if (path !== location.hash)
    history[method](null, "", absoluteLink(path));
  redraw();
}

export function openChat(conversation: Conversation, seq = 0): void {
  navigate(chatPath(conversation) + (seq ? `/${seq}` : ""));
}
